package controllers

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/why/internal/subject"
)

// awaitReplacement makes the loss of a pod transient while its replacement may still become ready.
// Once a live pod is stuck, the loss counts again, since it is often the deeper cause.
func awaitReplacement(cluster *subject.Cluster, workload plan.Object, causes []podCause) {
	if slices.ContainsFunc(causes, func(c podCause) bool { return !c.Transient && !pods.IsFinished(c.pod) }) {
		return
	}
	for _, cause := range causes {
		if p := cluster.PodOf(workload, cause.pod); isReplaced(p) && !keepsLosingUnreadyPods(p) {
			cause.Transient = true
			cause.Add("a new pod replaces the failed pod")
		}
	}
}

// isReplaced reports whether a pod has failed, and its ReplicaSet has a newer pod. A StatefulSet
// and a DaemonSet delete a failed pod first. For a Job, see [addRetry].
func isReplaced(p subject.Pod) bool {
	owner := metav1.GetControllerOfNoCopy(p.Pod)
	if p.Status.Phase != corev1.PodFailed || owner == nil || owner.Kind != "ReplicaSet" {
		return false
	}
	return slices.ContainsFunc(p.Cluster.PodsOf(p.Workload), func(other *corev1.Pod) bool {
		// A node can reject a pod in the second of its creation.
		isNewer := !other.CreationTimestamp.Before(&p.CreationTimestamp)
		return isNewer && p.HasSameController(other) && pods.IsActive(other) && !pods.IsReady(other)
	})
}

// keepsLosingUnreadyPods reports whether a failed pod is not known to have been ready, and an
// older pod was lost, too. Then the next pod will probably end in the same way.
func keepsLosingUnreadyPods(p subject.Pod) bool {
	unreadySince := pods.Condition(p.Pod, corev1.PodReady).LastTransitionTime
	if wasReady := p.Status.StartTime.Before(&unreadySince); wasReady {
		return false
	}
	return slices.ContainsFunc(p.Cluster.Evidence(p.Workload).Lost, func(lost *corev1.Pod) bool {
		return lost.CreationTimestamp.Before(&p.CreationTimestamp)
	})
}
