package plantest

import (
	"cmp"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
)

// criterion is one line of a documented order. The pod with the lower rank is deleted first.
type criterion struct {
	first string // describes the pod that is deleted first
	rank  func(*corev1.Pod) int64
}

// checkVictim fails if the first criterion in which two pods differ prefers the victim to stay.
func checkVictim(victim, survivor *corev1.Pod, order []criterion) error {
	for _, c := range order {
		switch cmp.Compare(c.rank(victim), c.rank(survivor)) {
		case -1:
			return nil
		case 1:
			return fmt.Errorf("pod %s is deleted before pod %s, which %s", victim.Name, survivor.Name, c.first)
		}
	}
	return nil
}

// healthOrder is how ReplicaSets and Jobs begin to compare their pods.
func healthOrder() []criterion {
	phases := map[corev1.PodPhase]int64{corev1.PodUnknown: 1, corev1.PodRunning: 2}
	return []criterion{
		{"has no node", func(pod *corev1.Pod) int64 { return oneIf(pod.Spec.NodeName != "") }},
		{"is in an earlier phase", func(pod *corev1.Pod) int64 { return phases[pod.Status.Phase] }},
		{"is not ready", func(pod *corev1.Pod) int64 { return oneIf(isReady(pod)) }},
	}
}

func byRestarts() criterion {
	return criterion{"has more restarts", func(pod *corev1.Pod) (rank int64) {
		for _, container := range pod.Status.ContainerStatuses {
			rank = min(rank, -int64(container.RestartCount))
		}
		return rank
	}}
}

func bySidecarRestarts() criterion {
	return criterion{"has more restarts of a sidecar", func(pod *corev1.Pod) (rank int64) {
		for _, status := range pod.Status.InitContainerStatuses {
			isSidecar := func(c corev1.Container) bool { return c.Name == status.Name && c.RestartPolicy != nil }
			if slices.ContainsFunc(pod.Spec.InitContainers, isSidecar) {
				rank = min(rank, -int64(status.RestartCount))
			}
		}
		return rank
	}}
}
