package components

import (
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/internal/planner/pods"
)

// addContainers fills in what a kubelet reports first.
func addContainers(pod *corev1.Pod, status *corev1.PodStatus, now time.Time) {
	status.StartTime = new(seconds(now))
	status.PodIPs = []corev1.PodIP{{IP: status.PodIP}}
	waiting := "ContainerCreating"
	if len(pod.Spec.InitContainers) > 0 {
		waiting = "PodInitializing"
	}
	for _, spec := range pod.Spec.InitContainers {
		status.InitContainerStatuses = append(status.InitContainerStatuses, newStatus(spec, waiting))
	}
	for _, spec := range pod.Spec.Containers {
		status.ContainerStatuses = append(status.ContainerStatuses, newStatus(spec, waiting))
	}
}

// completeStatus fills in what a saved pod may lack: people remove fields, and some programs keep
// only those that they need.
func completeStatus(status *corev1.PodStatus, now time.Time) {
	if status.StartTime == nil {
		start := seconds(now)
		for _, condition := range status.Conditions {
			if since := condition.LastTransitionTime; !since.IsZero() && since.Before(&start) {
				start = since
			}
		}
		status.StartTime = &start
	}
	complete := func(at *metav1.Time, missing metav1.Time) {
		if at.IsZero() {
			*at = missing
		}
	}
	for _, statuses := range [][]corev1.ContainerStatus{status.InitContainerStatuses, status.ContainerStatuses} {
		for i := range statuses {
			s := &statuses[i]
			switch {
			case s.State != corev1.ContainerState{}:
			case s.Ready:
				s.State.Running = &corev1.ContainerStateRunning{}
			default:
				s.State = waiting("ContainerCreating", "")
			}
			if running := s.State.Running; running != nil {
				complete(&running.StartedAt, *status.StartTime)
			}
			for _, ended := range []*corev1.ContainerStateTerminated{s.State.Terminated, s.LastTerminationState.Terminated} {
				if ended != nil {
					complete(&ended.FinishedAt, seconds(now))
					complete(&ended.StartedAt, ended.FinishedAt)
				}
			}
		}
	}
}

func newStatus(spec corev1.Container, reason string) corev1.ContainerStatus {
	return corev1.ContainerStatus{Name: spec.Name, Image: spec.Image, State: waiting(reason, "")}
}

// phase sums up the containers.
func phase(pod *corev1.Pod, status *corev1.PodStatus) corev1.PodPhase {
	for i := range status.InitContainerStatuses {
		s := &status.InitContainerStatuses[i]
		if ended := s.State.Terminated; ended != nil && ended.ExitCode != 0 && !pods.IsSidecar(pod, s.Name) && !restarts(pod, s, true) {
			return corev1.PodFailed
		}
	}
	all := len(status.ContainerStatuses)
	var begun, running, succeeded, ended int
	for i := range status.ContainerStatuses {
		s := &status.ContainerStatuses[i]
		if hasRun(*s) {
			begun++
		}
		if s.State.Running != nil {
			running++
		}
		if exit := s.State.Terminated; exit != nil && (pod.DeletionTimestamp != nil || !restarts(pod, s, false)) {
			ended++
			if exit.ExitCode == 0 {
				succeeded++
			}
		}
	}
	for _, s := range status.InitContainerStatuses {
		if s.State.Running != nil {
			running++
		}
	}
	switch {
	case running == 0 && succeeded == all:
		return corev1.PodSucceeded
	case running == 0 && (ended == all || pod.DeletionTimestamp != nil):
		return corev1.PodFailed
	case begun < all:
		return corev1.PodPending
	}
	return corev1.PodRunning
}

// setConditions derives the conditions from the phase and the containers.
func (k *Kubelets) setConditions(pod *corev1.Pod, status *corev1.PodStatus, isInitialized bool, now time.Time) {
	set := func(kind corev1.PodConditionType, reason string) {
		condition := corev1.PodCondition{Type: kind, Status: corev1.ConditionTrue}
		if reason != "" {
			condition.Status, condition.Reason = corev1.ConditionFalse, reason
		}
		setCondition(status, now, condition)
	}
	initialized, ready := "", ""
	if !isInitialized {
		initialized = "ContainersNotInitialized"
	}
	switch {
	case status.Phase == corev1.PodSucceeded:
		ready = "PodCompleted"
	case status.Phase == corev1.PodFailed:
		ready = "PodFailed"
	case !areReady(status):
		ready = "ContainersNotReady"
	}
	set(corev1.PodScheduled, "")
	setCondition(status, now, corev1.PodCondition{Type: corev1.PodReadyToStartContainers, Status: hasSandbox(status)})
	set(corev1.PodInitialized, initialized)
	set(corev1.ContainersReady, ready)
	if ready == "" && !areGatesOpen(pod) {
		ready = "ReadinessGatesNotReady"
	}
	set(corev1.PodReady, ready)
}

// hasSandbox reports whether the pod has its network and its volumes. It loses them when it ends.
func hasSandbox(status *corev1.PodStatus) corev1.ConditionStatus {
	isUnmounted := func(c corev1.ContainerStatus) bool {
		return c.State.Waiting != nil && strings.HasPrefix(c.State.Waiting.Message, unmounted)
	}
	if status.Phase == corev1.PodSucceeded || status.Phase == corev1.PodFailed || slices.ContainsFunc(status.ContainerStatuses, isUnmounted) {
		return corev1.ConditionFalse
	}
	return corev1.ConditionTrue
}

func areReady(status *corev1.PodStatus) bool {
	isUnready := func(s corev1.ContainerStatus) bool { return !s.Ready }
	return !slices.ContainsFunc(status.InitContainerStatuses, isUnready) && !slices.ContainsFunc(status.ContainerStatuses, isUnready)
}

func areGatesOpen(pod *corev1.Pod) bool {
	return !slices.ContainsFunc(pod.Spec.ReadinessGates, func(gate corev1.PodReadinessGate) bool {
		return pods.Condition(pod, gate.ConditionType).Status != corev1.ConditionTrue
	})
}
