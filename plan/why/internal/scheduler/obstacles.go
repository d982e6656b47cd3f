package scheduler

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/kube/events"
	"github.com/kubeplan/kubeplan/internal/kube/scheduling"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/nodematch"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/internal/text"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/why/internal/finding"
	"github.com/kubeplan/kubeplan/plan/why/internal/fix"
	"github.com/kubeplan/kubeplan/plan/why/internal/subject"
	"github.com/kubeplan/kubeplan/plan/why/internal/words"
)

// describe puts an obstacle into words, and says what helps.
func (p pendingPod) describe(o obstacle) finding.Finding {
	switch o.rule {
	case scheduling.InsufficientResource:
		return p.whyNoRoom(o)
	case scheduling.UntoleratedTaint:
		return p.whyTainted(o)
	case scheduling.Cordoned:
		return p.whyCordoned(o)
	case scheduling.NodeSelector:
		return p.whySelectorFails(o)
	case scheduling.HostPortInUse:
		return p.whyNoPort(o)
	case scheduling.PodAntiAffinity, scheduling.AntiAffinityOfOthers:
		return p.whyAvoided(o)
	case scheduling.PodAffinity:
		return p.whyAlone(o)
	case scheduling.TopologyLabelMissing, scheduling.TopologySkew:
		return p.whyNotSpread(o)
	case scheduling.VolumeNodeAffinity:
		return p.whyOutOfReach(p.candidates())
	case scheduling.VolumeNotFound:
		return p.whyNoVolumeThere(o)
	case scheduling.StorageCapacity:
		return finding.Finding{
			Reason: reasons.ProvisioningFailed,
			Cause: fmt.Sprintf("there is not enough free storage for PVC %s on %s",
				strings.Join(p.Claims(), " or "), o.where()),
			Fixes: fix.Look("", "get csistoragecapacities -A").
				With("shows the free capacity. Free some storage, or create a smaller PVC"),
		}
	case scheduling.ClaimInUse, scheduling.DiskInUse:
		return withBlocker(o, finding.Finding{
			Reason: reasons.VolumeInUse,
			Cause:  "only one pod may use the volume, and another pod is using it",
			Fixes:  fix.Look(p.Namespace, "describe pvc").With("the line Used By shows which pod uses the PVC"),
		})
	case scheduling.AttachLimit:
		return finding.Finding{
			Reason: reasons.InsufficientResources,
			Cause:  "the limit of attached volumes is reached on " + o.where(),
			Fixes:  fix.Look("", "get csinodes -o yaml").With("allocatable.count shows the limit of each node"),
		}
	case scheduling.NoFreeDevice:
		return finding.Finding{
			Reason: reasons.InsufficientResources,
			Cause:  "no device is free for the ResourceClaims of the pod on " + o.where(),
			Fixes: fix.Look(p.Namespace, "get resourceclaims").
				Then(fix.Look("", "get resourceslices")),
		}
	}
	return finding.Finding{
		Reason: reasons.FailedScheduling,
		Cause:  fmt.Sprintf("the scheduler rejects %s%s", o.where(), words.Saying(o.message)),
		Fixes:  p.Describe(),
	}
}

// withBlocker adds the pod that is in the way, if it is known, and blames it.
func withBlocker(o obstacle, found finding.Finding) finding.Finding {
	if pod := o.blocker(); pod != nil {
		found.Add("pod %s/%s is in the way", pod.Namespace, pod.Name)
		found.Culprit = plan.RefTo(pod)
	}
	return found
}

func (p pendingPod) whyCordoned(o obstacle) finding.Finding {
	found := finding.Finding{
		Reason: reasons.NodeCordoned,
		Cause:  o.where() + words.IsOrAre(o.count) + "cordoned",
		Fixes:  fix.Look("", "get nodes"),
	}
	if len(o.nodes) > 0 {
		found.Culprit = plan.RefTo(o.nodes[0])
		found.Fixes = fix.Change("", "uncordon %s", o.nodes[0].Name).With("run this if the maintenance of the node is over")
	}
	if len(o.nodes) > 1 {
		found.Cause += ": " + words.List(words.NamesOf(o.nodes))
	}
	// A tool that reboots nodes uncordons a node soon after the node is back.
	for _, node := range o.nodes {
		ready := objects.NodeCondition(node, corev1.NodeReady)
		if ready.Status == corev1.ConditionTrue && p.Since(ready.LastTransitionTime.Time) < reasons.Settling {
			found.Transient = true
			found.Add("node %s has only just become ready", node.Name)
			break
		}
	}
	return found
}

// whyNoRoom says what the nodes lack.
func (p pendingPod) whyNoRoom(o obstacle) finding.Finding {
	requested := nodematch.Requests(&p.Spec)[o.resource]
	where := o.where()
	look := fix.Look("", "describe nodes").
		With("shows the requests of all pods. Lower the largest requests, or add a node")
	if node := p.target(); node != "" {
		where = "node " + node
		look = fix.DescribeNode(node).
			With("shows the requests of the pods on this node. Lower them or move pods away, because a DaemonSet pod cannot use another node")
	}
	found := finding.Finding{
		Reason: reasons.InsufficientResources,
		Cause:  fmt.Sprintf("Insufficient %s on %s", o.resource, where),
		Fixes:  look,
	}
	if o.resource == corev1.ResourcePods {
		found.Cause = "the limit of pods is reached on " + where
		differs := func(node *corev1.Node) bool {
			return !node.Status.Allocatable.Pods().Equal(*o.nodes[0].Status.Allocatable.Pods())
		}
		if len(o.nodes) > 0 && !o.nodes[0].Status.Allocatable.Pods().IsZero() &&
			!slices.ContainsFunc(o.nodes, differs) {
			found.Cause = fmt.Sprintf("%s%sat the limit of %s",
				where, words.IsOrAre(o.count), text.Count(int(o.nodes[0].Status.Allocatable.Pods().Value()), "pod"))
		}
		found.Fixes[0].Note = "remove pods, or raise maxPods of the kubelet"
		return found
	}
	if requested.IsZero() {
		return found
	}
	requests := "the pod requests " + requested.String()
	if o.resource == corev1.ResourceCPU || subject.IsDevice(o.resource) { // a bare number needs a unit
		requests += " " + string(o.resource)
	}
	found.Fixes = found.Fixes.Then(p.Correct("lower the " + string(o.resource) + " request"))
	if len(o.refusals) == 0 {
		found.Add("%s", requests)
		return found
	}
	var largest, mostFree resource.Quantity
	for _, r := range o.refusals {
		free := r.Limit.DeepCopy()
		free.Sub(r.Used)
		if r.Limit.Cmp(largest) > 0 {
			largest = r.Limit
		}
		if free.Cmp(mostFree) > 0 {
			mostFree = free
		}
	}
	switch {
	case largest.IsZero():
		found.Reason = reasons.RequestsExceedNode // a device plugin may be starting, so this need not last
		found.Cause = fmt.Sprintf("no node that the pod may use has any %s", o.resource)
		found.Add("%s", requests)
		found.Fixes = look.With("shows what nodes can allocate. A device needs a running device plugin. Huge pages must be reserved on the node")
	case requested.Cmp(largest) > 0:
		found.Reason, found.Permanent = reasons.RequestsExceedNode, true
		if o.count > 1 {
			where = "each of " + where
		}
		found.Cause = fmt.Sprintf("the pod requests %s %s, but %s can allocate at most %s",
			&requested, o.resource, where, amount(largest))
		found.Fixes = p.Correct("lower the request" + p.OrAdd("a larger node"))
	case strings.Contains(string(o.resource), "/") && o.blocker() != nil: // devices are few, so their users matter
		found.Add("%s, but pod %s is using the device", requests, o.blocker().Name)
	case mostFree.IsZero():
		found.Add("%s, but none is free", requests)
	default:
		found.Add("%s, but at most %s is free", requests, amount(mostFree))
	}
	return found
}

// amount rounds the bytes that nodes report, such as 7950812Ki, to mebibytes.
func amount(q resource.Quantity) string {
	if q.Value() < 10<<20 {
		return q.String()
	}
	return resource.NewQuantity(q.Value()>>20<<20, resource.BinarySI).String()
}

// target returns the node for which a DaemonSet has made the pod. It is empty for other pods.
func (p pendingPod) target() string {
	if required := nodematch.RequiredAffinity(&p.Spec); required != nil && len(required.NodeSelectorTerms) == 1 {
		return nodematch.TargetNode(p.Pod)
	}
	return ""
}

func (p pendingPod) whyNoPort(o obstacle) finding.Finding {
	ports := hostPorts(p.Pod)
	if len(o.refusals) > 0 {
		ports = []string{strconv.Itoa(int(o.refusals[0].Port.HostPort))}
	}
	found := finding.Finding{
		Reason: reasons.HostPortConflict,
		Cause:  fmt.Sprintf("hostPort %s is in use on %s", strings.Join(ports, " or "), o.where()),
		Fixes: fix.Look("", "get pods -A -o wide").
			With("shows the node of each pod. Two pods on one node cannot use the same hostPort").
			Then(p.Correct("use another hostPort")),
	}
	if pod := o.blocker(); pod != nil && p.Workload != nil && p.Cluster.Examine(pod).Workload == p.Workload && p.target() == "" {
		found.Cause += " by another pod of this workload"
		found.Add("each replica needs a node of its own")
		found.Fixes = fix.Look("", "get nodes").With("add a node, or run fewer replicas")
	} else if pod != nil {
		found.Cause = fmt.Sprintf("%s by pod %s/%s", found.Cause, pod.Namespace, pod.Name)
		found.Culprit = plan.RefTo(pod)
	}
	return found
}

func hostPorts(pod *corev1.Pod) (numbers []string) {
	for _, port := range scheduling.HostPorts(pod) {
		numbers = append(numbers, strconv.Itoa(int(port.HostPort)))
	}
	return numbers
}

func (p pendingPod) whyAvoided(o obstacle) finding.Finding {
	if p.lacksConflict(o) {
		return p.whyConflictIsMissing(o)
	}
	found := finding.Finding{Reason: reasons.PodAntiAffinityConflict}
	look := fix.Look("", "get pods -A -o wide --show-labels").
		With("find the conflicting pods by their labels. Move those pods%s", p.OrAdd("a node"))
	if o.rule == scheduling.AntiAffinityOfOthers {
		found.Cause, found.Fixes = "the anti-affinity of other pods excludes "+o.where(), look
		return withBlocker(o, found)
	}
	_, apart := objects.RequiredTerms(&p.Spec)
	var selectors, keys []string
	for _, term := range apart {
		selectors = append(selectors, metav1.FormatLabelSelector(term.LabelSelector))
		keys = append(keys, shortLabel(term.TopologyKey))
	}
	if len(o.refusals) > 0 {
		keys = []string{shortLabel(o.refusals[0].Key)}
	}
	found.Cause = fmt.Sprintf("pod anti-affinity excludes %s, because of pods with %s",
		o.where(), strings.Join(selectors, " or "))
	if blocker := o.blocker(); avoids(p.Pod, p.Pod) && p.target() == "" &&
		(blocker == nil || p.Cluster.Examine(blocker).Workload == p.Workload) {
		found.Cause = "pod anti-affinity allows one pod per " + strings.Join(keys, " and ")
		found.Add("this rule excludes %s, because other pods of this workload are already there", o.where())
		look = fix.Look("", "get nodes").With("add a node, or run fewer replicas")
	}
	found.Fixes = look.Then(p.Correct("change the anti-affinity from required to preferred"))
	return found
}

// lacksConflict reports whether the input has pods, but none that explains what the scheduler has
// said about anti-affinity.
func (p pendingPod) lacksConflict(o obstacle) bool {
	lacksOwnPods := p.Workload == nil || subject.Missing(p.Cluster, p.Workload) > 0
	if o.blocker() != nil || lacksOwnPods || !p.Cluster.Lists("Pod", p.Namespace) {
		return false
	}
	if o.rule == scheduling.PodAntiAffinity && p.avoidsOtherNamespace() { // its pods are seldom read
		return false
	}
	conflicts := func(other *corev1.Pod) bool {
		isPlaced := other.Spec.NodeName != "" && !pods.IsFinished(other)
		if o.rule == scheduling.AntiAffinityOfOthers {
			return isPlaced && avoids(other, p.Pod)
		}
		return isPlaced && avoids(p.Pod, other)
	}
	// A node can also seem free because the pods that fill it were not read. The scheduler counts a
	// node only for the first rule that the node breaks.
	excluded := generic.Filter(p.candidates(), func(c candidate) bool { return len(c.refusals) > 0 && c.refusals[0].Rule == o.rule })
	hasFreedNode := len(p.fit.Nodes()) > 0 && len(excluded) < o.count
	return hasFreedNode || !slices.ContainsFunc(objects.List[*corev1.Pod](p.Cluster, ""), conflicts)
}

// avoidsOtherNamespace reports whether the anti-affinity of the pod is about other workloads in
// other namespaces.
func (p pendingPod) avoidsOtherNamespace() bool {
	_, apart := objects.RequiredTerms(&p.Spec)
	return slices.ContainsFunc(apart, func(term corev1.PodAffinityTerm) bool {
		namesOther := slices.ContainsFunc(term.Namespaces, func(name string) bool { return name != p.Namespace })
		return (namesOther || term.NamespaceSelector != nil) && !objects.Selects(term.LabelSelector, p.Labels)
	})
}

// schedulerRetry is how long an unschedulable pod may wait for its next attempt. The scheduler
// checks twice a minute which pods have waited for five minutes.
const schedulerRetry = 5*time.Minute + 30*time.Second

// whyConflictIsMissing reports the last result of the scheduler, which may be out of date.
func (p pendingPod) whyConflictIsMissing(o obstacle) finding.Finding {
	rule := "pod anti-affinity"
	if o.rule == scheduling.AntiAffinityOfOthers {
		rule = "the anti-affinity of other pods"
	}
	found := finding.Finding{
		Reason: reasons.PodAntiAffinityConflict,
		Cause:  fmt.Sprintf("the scheduler last reported that %s excludes %s", rule, o.where()),
		Facts:  []string{"the input does not confirm that: a conflicting pod is gone, or was not read"},
		Fixes: fix.Look("", "get pods -A -o wide --show-labels").
			With("look for conflicting pods in all namespaces. If there are none, wait for the next attempt of the scheduler"),
	}
	lastAttempt := pods.Condition(p.Pod, corev1.PodScheduled).LastTransitionTime.Time
	if event := p.LastEvent("FailedScheduling"); event != nil {
		lastAttempt = events.Time(event)
	}
	since := pods.Latest(lastAttempt, p.Now().Add(-schedulerRetry))
	hasDeletedPod := func(controller plan.Object) bool {
		return events.Last(p.Cluster.Events(controller), since, "SuccessfulDelete") != nil
	}
	if hasDeletedPod(p.Workload) || slices.ContainsFunc(p.Cluster.Below(p.Workload), hasDeletedPod) {
		found.Transient = true
		found.Facts = []string{
			"a pod of this workload was deleted since then",
			"the scheduler can take five minutes to try again",
		}
	}
	return found
}

// avoids reports whether the anti-affinity of a pod selects the labels of another pod.
func avoids(pod, other *corev1.Pod) bool {
	_, apart := objects.RequiredTerms(&pod.Spec)
	return slices.ContainsFunc(apart, func(term corev1.PodAffinityTerm) bool {
		return objects.Selects(term.LabelSelector, other.Labels)
	})
}

// whyAlone says which pod the podAffinity requires, and where such a pod is.
func (p pendingPod) whyAlone(o obstacle) finding.Finding {
	found := finding.Finding{
		Reason: reasons.PodAffinityUnmet,
		Cause:  "podAffinity is not met on " + o.where(),
		Fixes: fix.Look("", "get pods -A -o wide --show-labels").
			Then(p.Correct("correct the podAffinity")),
	}
	together, _ := objects.RequiredTerms(&p.Spec)
	if len(together) != 1 {
		return found
	}
	term := together[0]
	selector, err := metav1.LabelSelectorAsSelector(term.LabelSelector)
	if err != nil {
		return found
	}
	found.Cause = fmt.Sprintf("podAffinity requires a pod with %s nearby, which excludes %s", selector, o.where())
	matching := generic.Filter(objects.List[*corev1.Pod](p.Cluster, ""), func(pod *corev1.Pod) bool {
		return pod != p.Pod && pods.IsActive(pod) && selector.Matches(labels.Set(pod.Labels))
	})
	isInScope := func(pod *corev1.Pod) bool {
		return term.NamespaceSelector != nil || slices.Contains(term.Namespaces, pod.Namespace) ||
			len(term.Namespaces) == 0 && pod.Namespace == p.Namespace
	}
	if len(matching) > 0 {
		pod := words.Narrow(matching, isInScope)[0]
		switch node := p.Cluster.Examine(pod).Node(); {
		case !isInScope(pod):
			found.Cause = fmt.Sprintf("podAffinity does not include namespace %s", pod.Namespace)
			found.Add("pod %s in that namespace matches the selector %q", pod.Name, selector)
		case pod.Spec.NodeName == "":
			found.Cause = fmt.Sprintf("podAffinity requires pod %s, which is not scheduled either", pod.Name)
		case node != nil && node.Labels[term.TopologyKey] == "":
			found.Cause = fmt.Sprintf("the podAffinity has the topologyKey %s, but node %s lacks this label. Pod %s, which the podAffinity requires, runs on that node",
				term.TopologyKey, node.Name, pod.Name)
		case node != nil && len(p.fit.On(node.Name)) > 0:
			refusals := group([]candidate{{node, p.fit.On(node.Name)}})
			if refusals[0].rule != scheduling.PodAffinity {
				there := p.describe(refusals[0])
				found.Cause, found.Facts = "podAffinity ties the pod to pod "+pod.Name, []string{there.Text()}
			}
		}
	}
	return found
}

func (p pendingPod) whyNotSpread(o obstacle) finding.Finding {
	var keys []string
	for _, c := range p.Spec.TopologySpreadConstraints {
		if c.WhenUnsatisfiable != corev1.ScheduleAnyway &&
			(len(o.refusals) == 0 || o.refusals[0].Key == c.TopologyKey) {
			keys = append(keys, c.TopologyKey)
		}
	}
	key, advice := strings.Join(keys, ","), "use whenUnsatisfiable: ScheduleAnyway"
	if p.countsTaintedNodes(o) {
		advice = honorTaints + ". Or " + advice
	}
	found := finding.Finding{
		Reason: reasons.TopologySpreadUnmet,
		Cause:  fmt.Sprintf("%s would violate topologySpreadConstraints by %s", o.where(), shortLabel(key)),
		Fixes: fix.Look("", "get nodes -L %s", cmp.Or(key, corev1.LabelTopologyZone)).
			Then(p.Correct(advice)),
	}
	if o.rule == scheduling.TopologyLabelMissing {
		found.Cause = fmt.Sprintf("the label %s is missing on %s, but topologySpreadConstraints require this label",
			key, o.where())
		found.Permanent = true
	}
	return found
}

const honorTaints = "set nodeTaintsPolicy: Honor in topologySpreadConstraints, so that tainted nodes do not count"

// countsTaintedNodes reports whether a node of the obstacle would take the pod if its spread left
// out the nodes whose taints it does not tolerate.
func (p pendingPod) countsTaintedNodes(o obstacle) bool {
	pod := p.DeepCopy()
	for i := range pod.Spec.TopologySpreadConstraints {
		pod.Spec.TopologySpreadConstraints[i].NodeTaintsPolicy = new(corev1.NodeInclusionPolicyHonor)
	}
	fit := p.Cluster.Scheduling().Fit(pod)
	return slices.ContainsFunc(o.nodes, func(node *corev1.Node) bool {
		return len(p.fit.On(node.Name)) > 0 && len(fit.On(node.Name)) == 0
	})
}

// shortLabel returns the word for a well-known label of nodes.
func shortLabel(key string) string {
	switch {
	case key == corev1.LabelHostname:
		return "node"
	case strings.HasSuffix(key, "/zone"): // also those of CSI drivers
		return "zone"
	}
	return key
}

// blockedBy says that an old pod holds what its successor needs.
func (p pendingPod) blockedBy(old *corev1.Pod, o obstacle) finding.Finding {
	found := finding.Finding{
		Reason:    reasons.OldPodBlocksNewPod,
		Culprit:   plan.RefTo(old),
		Fixes:     p.MakeRoom(),
		Permanent: true,
	}
	switch o.rule {
	case scheduling.InsufficientResource:
		found.Cause = fmt.Sprintf("the old pod holds the %s that the new pod needs", o.resource)
		if o.resource == corev1.ResourcePods {
			found.Cause = "the old pod holds the last pod slot of its node"
		} else if !strings.Contains(string(o.resource), "/") {
			requested := nodematch.Requests(&p.Spec)[o.resource]
			found.Fixes = found.Fixes.
				Then(p.EditTemplate()[:1].
					With("to keep the strategy, lower the %s request from %s%s", o.resource, &requested, p.OrAdd("a node")))
		}
	case scheduling.HostPortInUse:
		found.Cause = fmt.Sprintf("the old pod holds hostPort %s", strings.Join(hostPorts(old), ", "))
	case scheduling.TopologySkew:
		found.Cause = "with the old pods still running, each node would violate topologySpreadConstraints"
		if p.countsTaintedNodes(o) {
			found.Fixes = found.Fixes.Then(p.EditTemplate()[:1].With("to keep the strategy, %s", honorTaints))
		}
	case scheduling.PodAntiAffinity, scheduling.AntiAffinityOfOthers:
		found.Cause = "the old pods occupy all nodes that pod anti-affinity allows"
	default:
		found.Cause = "the old pod holds a volume or a device that the new pod needs"
	}
	found.Add(subject.KeepsOldPods)
	return found
}
