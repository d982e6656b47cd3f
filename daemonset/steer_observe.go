package daemonset

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/planner/nodematch"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/internal/planner/revisions"
)

// joinTime is how long a new node may take to start its daemon pods.
const joinTime = 5 * time.Minute

// steering is a Fleet with its defaults filled in and its nodes classified.
type steering struct {
	Fleet
	budget int // MaxUnavailable as a number
	// began is the earliest time at which this update can have begun. The input may lack
	// managedFields, so the creation of the newest outdated pod counts, too.
	began         time.Time
	isRollback    bool // an outdated pod is newer than the revision
	templateWorks bool // a working node has an updated pod

	nodes      []*steeredNode // by name
	outdated   []*steeredNode
	down       []*steeredNode // count toward the first bound
	unfinished []*steeredNode // count toward both bounds

	failing      []*steeredNode // down or between two crashes, but not unfinished; the newest pod first
	firstFailing map[string]int // for each revision hash, its first index in failing
}

// steeredNode is a node that has a pod of the DaemonSet, or should have one.
type steeredNode struct {
	*daemonNode
	NodeFacts
	pod           *daemonPod // nil unless the node has exactly one pod, and that is active
	getsNewPod    bool       // a deleted pod would come back
	mayCrashAgain bool
	works         bool
	turn          time.Time // of an outdated pod on a node that is down, see pods.Turn
	isJoining     bool
	isIgnored     bool // because of IgnoreDownNodes
}

func (n *steeredNode) isOutdated() bool { return n.pod != nil && !n.pod.updated }

func newestPodFirst(a, b *steeredNode) int {
	return b.pods[0].CreationTimestamp.Compare(a.pods[0].CreationTimestamp.Time)
}

// recordedRevision returns the highest revision, or nil if Kubernetes or the input is behind. It
// does not search by template: this program may not know the field in which two templates differ.
func recordedRevision(ds daemonSet, observed []*appsv1.ControllerRevision) *appsv1.ControllerRevision {
	all := revisions.Of(ds.DaemonSet, ds.Spec.Selector, observed)
	if len(all) == 0 || ds.Status.ObservedGeneration < ds.Generation {
		return nil
	}
	data, err := revisions.Data(&ds.Spec.Template)
	if err != nil {
		return nil
	}
	return all[len(all)-1:].Matching(&ds.Spec.Template, data).Latest()
}

// currentSince returns when a revision got its number. A rollback renumbers an old revision.
func currentSince(revision *appsv1.ControllerRevision) time.Time {
	for _, entry := range revision.ManagedFields {
		if entry.Time != nil && strings.Contains(entry.FieldsV1.GetRawString(), `"f:revision"`) {
			return entry.Time.Time
		}
	}
	return revision.CreationTimestamp.Time
}

// observeFleet classifies the nodes, and asks for their facts.
func observeFleet(fleet Fleet, ds daemonSet, current *appsv1.ControllerRevision) steering {
	s := steering{Fleet: fleet, began: currentSince(current)}
	s.BrokenAfter = cmp.Or(s.BrokenAfter, pods.DefaultBrokenAfter)
	template := podSpec(ds.DaemonSet)
	found := observe(ds, Observed{Now: s.Now, Nodes: s.Nodes, Pods: s.Pods}, revisionHistory{current: current})
	for _, node := range found.nodes {
		if !node.belongsToFleet(&template) {
			continue
		}
		joined := node.node.CreationTimestamp.Time
		n := &steeredNode{daemonNode: node, getsNewPod: node.wouldGetNewPod(&template)}
		n.isJoining = joined.After(current.CreationTimestamp.Time) && s.Now.Sub(joined) < joinTime
		var active *corev1.Pod
		if len(n.pods) == 1 && pods.IsActive(n.pods[0].Pod) {
			n.pod, active = &n.pods[0], n.pods[0].Pod
			n.mayCrashAgain = s.steadyAt(n.pod).After(s.Now)
			if at := pods.SurelyAvailableAt(active, ds.Spec.MinReadySeconds, s.Now); at.After(s.Now) {
				n.pod.available, n.pod.availableAt = false, at
			}
		}
		if s.Facts != nil {
			n.NodeFacts = s.Facts(n.node, active)
		}
		if n.isOutdated() {
			s.outdated = append(s.outdated, n)
			s.began = pods.Latest(s.began, n.pod.CreationTimestamp.Time)
			s.isRollback = s.isRollback || n.pod.CreationTimestamp.After(current.CreationTimestamp.Time)
		}
		s.nodes = append(s.nodes, n)
	}
	witnesses := newestAvailable(s.nodes)
	for _, n := range s.nodes {
		s.assess(n, witnesses)
	}
	working := generic.Filter(s.nodes, func(n *steeredNode) bool { return n.works })
	s.budget = max(1, numberOf(len(working)+len(s.down), &s.MaxUnavailable, 1))
	s.failing = generic.Filter(s.nodes, func(n *steeredNode) bool {
		hasFailingPod := len(n.pods) > 0 && (!n.works || n.mayCrashAgain)
		return hasFailingPod && !n.isIgnored && !n.isJoining && !s.isReplacing(n)
	})
	slices.SortStableFunc(s.failing, newestPodFirst)
	s.firstFailing = map[string]int{}
	for i, n := range slices.Backward(s.failing) {
		s.firstFailing[n.pods[0].Labels[hashLabel]] = i
	}
	return s
}

// assess counts a node toward the bounds.
func (s *steering) assess(n *steeredNode, witnesses []*daemonNode) {
	since, isNotReady := n.downSince()
	if n.pod != nil && !isNotReady && !n.OutOfService {
		// An outdated pod between two crashes works. If all old pods crash now and then, their fix
		// would never begin otherwise.
		isOnTrial := n.mayCrashAgain && n.pod.updated && len(s.outdated) > 0
		n.works = n.pod.available && !pods.IsDisrupted(n.pod.Pod) && !isOnTrial
	}
	if n.works {
		s.templateWorks = s.templateWorks || n.pod.updated
		return
	}
	if n.isOutdated() {
		n.turn = pods.Turn(n.pod.Pod, s.BrokenAfter, s.Now)
	}
	isReplacing := s.isReplacing(n)
	isSuspect := func(p daemonPod) bool { // an earlier update may have broken the node with this pod
		foundNodeDead := !n.getsNewPod && p.CreationTimestamp.After(since)
		return !foundNodeDead && !p.isKnownToWork(witnesses)
	}
	n.isIgnored = s.IgnoreDownNodes && isNotReady && !isReplacing && !slices.ContainsFunc(n.pods, isSuspect)
	if n.isIgnored || n.isJoining {
		return
	}
	s.down = append(s.down, n)
	if isReplacing {
		s.unfinished = append(s.unfinished, n)
	}
}

// isReplacing reports whether this update may be the reason why a node is down. An updated pod from
// before the update does not count: it must not block the rollback to its own revision.
func (s steering) isReplacing(n *steeredNode) bool {
	since, isNotReady := n.downSince()
	isUntouched := !n.getsNewPod ||
		len(n.pods) > 0 && (lastStep(n.pods[0]).Before(s.began) || n.pods[0].wasDeletedBefore(s.began))
	switch {
	case isNotReady && since.Before(s.began) && isUntouched:
		return false
	case n.pod == nil:
		return true
	}
	return n.pod.updated && !n.pod.CreationTimestamp.Time.Before(s.began)
}

func (s steering) steadyAt(pod *daemonPod) time.Time {
	return pods.SteadyAtWith(pod.Pod, &s.DaemonSet.Spec.Template.Spec, pods.BackOffReset)
}

// newestAvailable returns, for each revision, the ready node with the newest available pod. These
// few nodes are all that isKnownToWork needs, so that a plan stays linear if many nodes are down.
func newestAvailable(nodes []*steeredNode) []*daemonNode {
	byHash := map[string]*daemonNode{}
	for _, n := range nodes {
		if _, isNotReady := n.downSince(); isNotReady || n.pod == nil || !n.pod.available {
			continue
		}
		hash := n.pod.Labels[hashLabel]
		if known := byHash[hash]; known == nil || known.pods[0].CreationTimestamp.Before(&n.pod.CreationTimestamp) {
			byHash[hash] = n.daemonNode
		}
	}
	return slices.Collect(maps.Values(byHash))
}

// failureTaints are the taints with which Kubernetes keeps new daemon pods off a failed node.
var failureTaints = []string{
	corev1.TaintNodeNotReady, corev1.TaintNodeUnreachable, corev1.TaintNodeNetworkUnavailable,
	"node.cloudprovider.kubernetes.io/shutdown",
}

// belongsToFleet reports whether the node keeps a pod, or would get one if it had not failed.
// Kubernetes does not count a failed node as desired, but the update may have caused the failure.
func (n *daemonNode) belongsToFleet(template *corev1.PodSpec) bool {
	switch {
	case n.node == nil:
		return false
	case n.shouldRun, n.shouldContinue && len(n.pods) > 0:
		return true
	}
	_, isNotReady := n.downSince()
	isPodStuck := isNotReady && len(n.pods) > 0 // no taint removes a pod from a dead node
	recovered := *n.node
	recovered.Spec.Taints = generic.Without(recovered.Spec.Taints, func(taint corev1.Taint) bool {
		return isPodStuck || slices.Contains(failureTaints, taint.Key)
	})
	return checkNode(template, &recovered).ShouldRun
}

// wouldGetNewPod reports whether a deleted pod would come back. The taint of a node follows its
// condition with a delay. On an unreachable node, the deletion itself would never finish.
func (n *daemonNode) wouldGetNewPod(template *corev1.PodSpec) bool {
	for _, c := range n.node.Status.Conditions {
		if c.Type == corev1.NodeReady && c.Status != corev1.ConditionTrue {
			taint := corev1.Taint{Key: corev1.TaintNodeNotReady, Effect: corev1.TaintEffectNoSchedule}
			return n.shouldRun && c.Status == corev1.ConditionFalse && nodematch.Toleration(template, &taint) != nil
		}
	}
	return n.shouldRun
}
