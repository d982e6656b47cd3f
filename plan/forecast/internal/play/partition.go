package play

import (
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/internal/text"
)

// notePartition says that Kubernetes 1.38 updates a StatefulSet at another pace than the forecast.
// It leaves the pods below the partition out of maxUnavailable: they do not count if they are down,
// and a percentage is that of the other pods.
func (s *scene) notePartition(m *member) {
	set, isSet := s.get(m.Ref).(*appsv1.StatefulSet)
	if !isSet || set.Spec.UpdateStrategy.RollingUpdate == nil {
		return
	}
	update, replicas := set.Spec.UpdateStrategy.RollingUpdate, int(objects.Replicas(set))
	partition := int(generic.Deref(update.Partition, 0))
	existing := generic.GroupBy(m.Pods(), (*corev1.Pod).GetName)
	var downBelow, downAbove, outdated int
	for i := range replicas {
		pod := existing[fmt.Sprint(set.Name, "-", i+objects.FirstOrdinal(set))]
		isDown := pod == nil || pod[0].DeletionTimestamp != nil || !pods.IsAvailable(pod[0], set.Spec.MinReadySeconds, s.Start)
		switch {
		case isDown && i < partition:
			downBelow++
		case isDown:
			downAbove++
		case i >= partition && pod[0].Labels[appsv1.ControllerRevisionHashLabelKey] != set.Status.UpdateRevision:
			outdated++
		}
	}
	if set.Spec.PodManagementPolicy != appsv1.ParallelPodManagement {
		if downBelow > 0 && !m.IsDone() {
			return // in both versions, OrderedReady waits until all pods are available
		}
		downBelow, downAbove = 0, 0
	}
	// downAtOnce is how many pods from the partition up can be down together.
	downAtOnce := func(counted, alreadyDown int) int {
		most, _ := intstr.GetScaledValueFromIntOrPercent(intstr.ValueOrDefault(update.MaxUnavailable, intstr.FromInt32(1)), counted, false)
		return min(max(1, most)-alreadyDown, downAbove+outdated)
	}
	if newer := downAtOnce(replicas-partition, 0); outdated > 0 && newer != downAtOnce(replicas, downBelow) {
		m.assume("whether the cluster runs Kubernetes 1.38 or newer, which counts maxUnavailable only from the partition up. "+
			"It would update %s of %s at a time. The forecast assumes Kubernetes 1.37, which counts all pods",
			text.Count(newer, "pod"), m.Ref)
	}
}
