package pods

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
)

// This file says what the deletion of a pod that is not ready can lose. Such a pod is not dead: it
// may be sealed, replay its log, or have only a broken sidecar.

// DefaultBrokenAfter is how long a pod may be not ready until an update takes it for broken. It is
// the default progressDeadlineSeconds of a Deployment.
const DefaultBrokenAfter = 10 * time.Minute

// StillRuns reports whether a deletion would stop a container. An init container counts, since it
// may restore a backup. A native sidecar does not count, since it only serves the other containers.
func StillRuns(pod *corev1.Pod) bool {
	return slices.ContainsFunc(Statuses(pod), func(c corev1.ContainerStatus) bool {
		return c.State.Running != nil && !IsSidecar(pod, c.Name)
	})
}

// NeverRan reports whether no container of the pod has ever started, and no init container runs.
// The phase alone is no proof: a pod is Pending as long as one of its images cannot be pulled.
func NeverRan(pod *corev1.Pod) bool {
	hasRun := func(c corev1.ContainerStatus) bool {
		return c.RestartCount > 0 || c.State.Terminated != nil || c.LastTerminationState.Terminated != nil
	}
	return pod.Status.Phase == corev1.PodPending && !StillRuns(pod) &&
		!slices.ContainsFunc(pod.Status.ContainerStatuses, hasRun)
}

// RunningSince returns since when all containers and native sidecars of the pod have been running.
// It is zero if one of them does not run.
func RunningSince(pod *corev1.Pod) (since time.Time) {
	for i, c := range Statuses(pod) {
		if isInit := i < len(pod.Status.InitContainerStatuses); isInit && !IsSidecar(pod, c.Name) {
			continue
		}
		if c.State.Running == nil {
			return time.Time{}
		}
		since = Latest(since, c.State.Running.StartedAt.Time)
	}
	return since
}

// MainRunningSince returns since when the default container has been running, which is usually the
// first. It is zero if that container does not run.
func MainRunningSince(pod *corev1.Pod) time.Time {
	main := mainContainer(pod)
	for _, c := range pod.Status.ContainerStatuses {
		if c.State.Running != nil && (c.Name == main || main == "") {
			return c.State.Running.StartedAt.Time
		}
	}
	return time.Time{}
}

// DownSince returns since when a pod that is not ready has been down. A crashing container may be
// ready for a moment after each restart, so that the Ready condition always looks recent. Therefore
// the time in a crash loop counts, too.
func DownSince(pod *corev1.Pod) time.Time {
	unreadySince := Condition(pod, corev1.PodReady).LastTransitionTime.Time
	since := unreadySince
	for _, c := range Statuses(pod) {
		if loop := timeInCrashLoop(c); loop > 0 {
			// Count back from the last crash. If the pod was not ready in between, the condition
			// covers the same time, which must not count twice.
			lastCrash := Latest(unreadySince, c.LastTerminationState.Terminated.FinishedAt.Time)
			if began := lastCrash.Add(-loop); began.Before(since) {
				since = began
			}
		}
	}
	return Latest(since, pod.CreationTimestamp.Time)
}

// IsDisrupted reports whether the pod is about to be deleted, for example because its eviction has
// been granted. The API server sets the condition first, and the deletionTimestamp afterward.
func IsDisrupted(pod *corev1.Pod) bool {
	return Condition(pod, corev1.DisruptionTarget).Status == corev1.ConditionTrue
}
