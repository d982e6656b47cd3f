package play

import (
	"fmt"
	"math"
	"slices"

	corev1 "k8s.io/api/core/v1"
	schedulingv1 "k8s.io/api/scheduling/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/kube/scheduling"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/world"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// Each plan looks at all pods of a namespace in its simulation. So workloads are simulated together
// only if they can affect each other, and other pods take part only if they can be in the way. Then
// the work grows no faster than the change.

// groups sorts workloads into groups that share nothing. A CronJob is always alone.
func (p *Player) groups(members []*member) (groups [][]*member) {
	leader := make([]int, len(members)) // a union-find forest
	for i := range leader {
		leader[i] = i
	}
	leaderOf := func(i int) int {
		for leader[i] != i {
			leader[i], i = leader[leader[i]], leader[i]
		}
		return i
	}
	join := func(a, b int) {
		if !world.IsCronJob(members[a].Ref) && !world.IsCronJob(members[b].Ref) {
			leader[leaderOf(a)] = leaderOf(b)
		}
	}
	users, hasFiniteNodes := map[string]int{}, p.HasFiniteNodes()
	for i, m := range members {
		for _, shared := range p.sharedBy(m, hasFiniteNodes) {
			if other, isUsed := users[shared]; isUsed {
				join(i, other)
			} else if !world.IsCronJob(m.Ref) {
				users[shared] = i
			}
		}
		for _, selector := range neighborSelectors(m.Template()) {
			for j, other := range members {
				if selector.Matches(labels.Set(workloads.Template(other.Object()).Labels)) {
					join(i, j)
				}
			}
		}
	}
	places := map[int]int{}
	for i, m := range members {
		if _, isPlaced := places[leaderOf(i)]; !isPlaced {
			places[leaderOf(i)], groups = len(groups), append(groups, nil)
		}
		groups[places[leaderOf(i)]] = append(groups[places[leaderOf(i)]], m)
	}
	return groups
}

// sharedBy names what a workload may take away from others.
func (p *Player) sharedBy(m *member, hasFiniteNodes bool) (shared []string) {
	namespace := m.Ref.Namespace
	if hasFiniteNodes {
		return []string{"nodes"}
	}
	if len(p.Current.List("ResourceQuota", namespace)) > 0 {
		shared = append(shared, "quota "+namespace)
	}
	for _, pod := range m.Specs() {
		for _, port := range world.HostPorts(pod) {
			shared = append(shared, fmt.Sprint("port ", port))
		}
		for _, claim := range world.ClaimNames(pod) {
			shared = append(shared, "claim "+namespace+"/"+claim)
		}
		if p.needsDevices(pod) {
			shared = append(shared, "devices")
		}
	}
	if m.HasClaims() && p.Observed.Knows("PersistentVolume") {
		shared = append(shared, "volumes")
	}
	return append(shared, "workload "+world.KeyOf(m.Object()).String()) // a change may contain it twice
}

// neighbor is a running pod, with what may bring it into the scene of another workload. Each scene
// looks at all neighbors, so these facts are found only once.
type neighbor struct {
	*corev1.Pod
	selectors            []labels.Selector
	claims               []string
	hasPorts, hasDevices bool
}

// neighbors returns the pods of the current cluster that have not finished.
func (p *Player) neighbors() []neighbor {
	if p.neighborsOf != p.Current {
		p.neighborsOf, p.knownNeighbors = p.Current, nil
		for _, pod := range objects.List[*corev1.Pod](p.Current, "") {
			if !pods.IsFinished(pod) {
				p.knownNeighbors = append(p.knownNeighbors, neighbor{
					Pod: pod, selectors: neighborSelectors(&pod.Spec), claims: world.ClaimNames(&pod.Spec),
					hasPorts: len(scheduling.HostPorts(pod)) > 0, hasDevices: holdsDevices(pod),
				})
			}
		}
	}
	return p.knownNeighbors
}

// concerns returns a function that reports whether a pod of another workload matters to a group in
// another way than by the resources that it requests.
func (p *Player) concerns(members []*member) func(neighbor) bool {
	var selectors []labels.Selector
	var podLabels []labels.Set
	quotas, claims := map[string]bool{}, map[string]bool{}
	hasPorts, hasClaims, hasDevices, priority := false, false, false, int32(math.MinInt32)
	for _, m := range members {
		namespace := m.Ref.Namespace
		if len(p.Current.List("ResourceQuota", namespace)) > 0 {
			quotas[namespace] = true
		}
		podLabels = append(podLabels, workloads.Template(m.Object()).Labels)
		hasClaims = hasClaims || m.HasClaims() && p.Observed.Knows("CSINode") // a node attaches only so many volumes
		priority = max(priority, p.priorityOf(m.Template()))
		for _, pod := range m.Specs() {
			selectors = append(selectors, neighborSelectors(pod)...)
			hasPorts, hasDevices = hasPorts || len(world.HostPorts(pod)) > 0, hasDevices || p.needsDevices(pod)
			for _, claim := range world.ClaimNames(pod) {
				claims[namespace+"/"+claim] = true
			}
		}
	}
	mayPreempt := p.HasFiniteNodes()
	selects := func(selectors []labels.Selector, set labels.Set) bool {
		return slices.ContainsFunc(selectors, func(selector labels.Selector) bool { return selector.Matches(set) })
	}
	return func(pod neighbor) bool {
		isShared := func(claim string) bool { return hasClaims || claims[pod.Namespace+"/"+claim] }
		isSelected := func(set labels.Set) bool { return selects(pod.selectors, set) }
		// The first half of each condition does not touch the pod, which is slow among thousands.
		return len(quotas) > 0 && quotas[pod.Namespace] ||
			mayPreempt && generic.Deref(pod.Spec.Priority, 0) < priority ||
			hasPorts && pod.hasPorts || hasDevices && pod.hasDevices || slices.ContainsFunc(pod.claims, isShared) ||
			selectors != nil && selects(selectors, pod.Labels) ||
			pod.selectors != nil && slices.ContainsFunc(podLabels, isSelected)
	}
}

// priorityOf returns the priority that a new pod gets, or more if that is not known.
func (p *Player) priorityOf(pod *corev1.PodSpec) int32 {
	for _, class := range objects.Decoded[*schedulingv1.PriorityClass](p.Current.List("PriorityClass", "")) {
		if class.Name == pod.PriorityClassName || pod.PriorityClassName == "" && class.GlobalDefault {
			return class.Value
		}
	}
	if pod.PriorityClassName == "" {
		return 0
	}
	return math.MaxInt32
}

// neighborSelectors returns the selectors of the pods that decide where a pod runs. It leaves out
// the namespaces of the terms: a pod too many in a simulation does no harm.
func neighborSelectors(pod *corev1.PodSpec) (selectors []labels.Selector) {
	if pod.Affinity == nil && pod.TopologySpreadConstraints == nil { // most pods
		return nil
	}
	add := func(selector *metav1.LabelSelector) {
		if converted, err := metav1.LabelSelectorAsSelector(selector); err == nil {
			selectors = append(selectors, converted)
		}
	}
	together, apart := objects.RequiredTerms(pod)
	for _, term := range slices.Concat(together, apart) {
		add(term.LabelSelector)
	}
	if pod.Affinity != nil {
		preferred := slices.Concat(
			generic.Deref(pod.Affinity.PodAffinity, corev1.PodAffinity{}).PreferredDuringSchedulingIgnoredDuringExecution,
			generic.Deref(pod.Affinity.PodAntiAffinity, corev1.PodAntiAffinity{}).PreferredDuringSchedulingIgnoredDuringExecution)
		for _, term := range preferred {
			add(term.PodAffinityTerm.LabelSelector)
		}
	}
	for _, constraint := range pod.TopologySpreadConstraints {
		add(constraint.LabelSelector)
	}
	return selectors
}
