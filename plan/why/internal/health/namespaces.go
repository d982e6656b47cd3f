package health

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/why/internal/subject"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// waitsForGracePeriod reports whether a deleted namespace reports no failure, and all its pods
// still have time to stop.
func waitsForGracePeriod(cluster *subject.Cluster, namespace plan.Object) bool {
	// The other conditions, such as NamespaceContentRemaining, are also true in a healthy deletion.
	isFailure := func(c Condition) bool { return c.Status == "true" && strings.HasSuffix(c.Type, "Failure") }
	if slices.ContainsFunc(Conditions(namespace), isFailure) {
		return false
	}
	remaining := objects.List[*corev1.Pod](cluster, namespace.GetName())
	if len(remaining) == 0 {
		return controllerMaySleep(cluster, namespace)
	}
	// The deletionTimestamp of a pod is the end of its grace period.
	isOverdue := func(pod *corev1.Pod) bool {
		return pod.DeletionTimestamp == nil || cluster.Since(pod.DeletionTimestamp.Time) > pods.Patience
	}
	return !slices.ContainsFunc(remaining, isOverdue)
}

// controllerMaySleep reports whether the namespace controller may not have noticed that the pods
// are gone. It looks again after half of their grace period, which only the remaining workloads
// show.
func controllerMaySleep(cluster *subject.Cluster, namespace plan.Object) bool {
	elapsedSeconds := int64(cluster.Since(namespace.GetDeletionTimestamp().Time).Seconds())
	return slices.ContainsFunc(cluster.List("", namespace.GetName()), func(obj plan.Object) bool {
		if !objects.IsWorkload(obj) {
			return false
		}
		return elapsedSeconds < generic.Deref(workloads.Template(obj).Spec.TerminationGracePeriodSeconds, 0)
	})
}
