package replicaset

import (
	"maps"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/kubeplan/kubeplan/internal/planner/handwritten"
	"github.com/kubeplan/kubeplan/internal/planner/owners"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/plan"
)

// observedPods are the pods that matter to one ReplicaSet. Finished pods count nowhere.
type observedPods struct {
	active   []*corev1.Pod // controlled and selected
	kept     []*corev1.Pod // the active pods that the policy Keep selects
	orphans  []*corev1.Pod // to be adopted
	released []*corev1.Pod // to be released
	doubtful []*corev1.Pod // may lack a field, even if they have finished

	fullyLabeled, ready, available, terminating int32

	nextAvailable time.Time // when the next ready pod becomes available
}

func observe(rs replicaSet, observed Observed) observedPods {
	found := observedPods{active: make([]*corev1.Pod, 0, len(observed.Pods))}
	otherLabels := labelsBeyondSelector(rs)
	for _, pod := range observed.Pods {
		relation := rs.owner.Classify(pod)
		if handwritten.IsDoubtful(pod, relation) || rs.Spec.MinReadySeconds > 0 {
			found.doubtful = append(found.doubtful, pod)
		}
		if pods.IsFinished(pod) {
			continue
		}
		switch relation {
		case owners.Orphan:
			found.orphans = append(found.orphans, pod)
		case owners.ToRelease:
			found.released = append(found.released, pod)
		case owners.Ours:
			if pod.DeletionTimestamp != nil {
				found.terminating++
				continue
			}
			found.active = append(found.active, pod)
			if rs.keeps(pod) {
				found.kept = append(found.kept, pod)
			}
			if otherLabels.Matches(labels.Set(pod.Labels)) {
				found.fullyLabeled++
			}
			switch {
			case pods.IsAvailable(pod, rs.Spec.MinReadySeconds, observed.Now):
				found.ready++
				found.available++
			case pods.IsReady(pod):
				found.ready++
				found.nextAvailable = plan.Earliest(found.nextAvailable, pods.AvailableAt(pod, rs.Spec.MinReadySeconds))
			}
		}
	}
	slices.SortFunc(found.orphans, pods.ByName)
	slices.SortFunc(found.released, pods.ByName)
	return found
}

// labelsBeyondSelector matches the labels of the template that a selected pod can still lack. A
// valid template has the same values as the selector.
func labelsBeyondSelector(rs replicaSet) labels.Selector {
	others := maps.Clone(rs.Spec.Template.Labels)
	for key := range rs.Spec.Selector.MatchLabels {
		delete(others, key)
	}
	return labels.SelectorFromSet(others)
}
