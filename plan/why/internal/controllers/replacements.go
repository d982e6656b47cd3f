package controllers

import (
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/objects"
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
		if p := cluster.PodOf(workload, cause.pod); isReplaced(p) && !willBeLostAgain(p) {
			cause.Transient = true
			cause.Add("a newer pod is not ready yet")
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

// willBeLostAgain reports whether the replacement of a failed pod will probably end in the same
// way. A pod that was ready gets more attempts than a pod that never was.
func willBeLostAgain(p subject.Pod) bool {
	lost := p.Cluster.Evidence(p.Workload).Lost
	unreadySince := pods.Condition(p.Pod, corev1.PodReady).LastTransitionTime
	wasReady := p.Status.StartTime.Before(&unreadySince)
	isOlder := func(other *corev1.Pod) bool { return other.CreationTimestamp.Before(&p.CreationTimestamp) }
	if !wasReady && slices.ContainsFunc(lost, isOlder) {
		return true
	}
	return len(lost) >= subject.ManyFailures*int(objects.Replicas(p.Workload))
}

// delaysReplacements reports whether the failed pods of an ordered StatefulSet only wait for their
// turn behind a live pod. If that pod is itself lost again and again, they show the cause.
func delaysReplacements(cluster *subject.Cluster, set *appsv1.StatefulSet, wait plan.Wait) bool {
	if set.Spec.PodManagementPolicy == appsv1.ParallelPodManagement || wait.Object.Kind != "Pod" {
		return false
	}
	isAwaited := func(pod *corev1.Pod) bool { return pod.Name == wait.Object.Name }
	return len(generic.Filter(cluster.Evidence(set).Lost, isAwaited)) < subject.ManyFailures
}
