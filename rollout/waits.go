package rollout

import (
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/internal/text"
	"github.com/kubeplan/kubeplan/plan"
)

// waits says what the Deployment is waiting for.
func waits(
	d deployment, sets replicaSets, goal target, status appsv1.DeploymentStatus, refused plan.Undone,
) plan.Result {
	var result plan.Result
	if deadline := deadlineAt(d, sets, status); deadline.After(d.now) {
		result.Wake = deadline
	}
	available, updated, stopped := 0, goal.updated, goal.condition
	if sets.new != nil {
		available = int(sets.new.Status.AvailableReplicas)
	}
	isCanaryTooLarge := goal.stable != nil && sets.new != nil && replicas(sets.new) > updated
	wait := func(blocker plan.Blocker, format string, args ...any) {
		result.Actions = append(result.Actions, plan.Wait{For: blocker, Object: d.owner.Ref(), Reason: fmt.Sprintf(format, args...)})
	}
	switch {
	case d.DeletionTimestamp != nil:
		wait(plan.WaitDeletion, "the Deployment is being deleted")
	case sets.new == nil && plan.NamespaceTerminating(refused):
		wait(plan.WaitNamespace, "the new ReplicaSet does not exist, and the namespace is being deleted")
	case stopped != nil && stopped.wait.For != "":
		wait(stopped.wait.For, "%s", stopped.wait.Reason)
	case isComplete(d, sets, goal, status):
	case d.Spec.Paused && (sets.new == nil || sum(sets.old, replicas) > 0):
		wait(plan.WaitPerson, "the Deployment is paused: resume it to go on")
	case stopped.isPartitionReached() && int(status.Replicas) == goal.pods && int(status.AvailableReplicas) == goal.pods:
	case sets.awaitOldPods:
		wait(plan.WaitPodGone, "old pods still run: with the strategy Recreate, new pods start after they are gone")
	case sets.new != nil && isDeleted(sets.new):
		result.Actions = append(result.Actions, waitUntilGone(sets.new))
	case available < updated:
		wait(plan.WaitPodReady, "%d of %s available%s",
			available, text.Phrase(updated, "new pod is", "new pods are"), whyNotAvailable(d, sets.new, status, sets.pods))
	case isCanaryTooLarge && int(goal.stable.Status.AvailableReplicas) < replicas(goal.stable):
		wait(plan.WaitPodReady, "pods go back to the stable revision, and %d of its %s available%s",
			goal.stable.Status.AvailableReplicas, text.Phrase(replicas(goal.stable), "pod is", "pods are"),
			whyNotAvailable(d, goal.stable, status, sets.pods))
	default:
		wait(plan.WaitPodGone, "all new pods are available, but other pods still run")
	}
	return result
}

// whyNotAvailable says why new pods are not available. The result is empty if the cause is unknown.
func whyNotAvailable(d deployment, rs *appsv1.ReplicaSet, status appsv1.DeploymentStatus, observed []*corev1.Pod) string {
	if failure := findCondition(status, appsv1.DeploymentReplicaFailure); failure.Message != "" {
		return ": " + failure.Message
	}
	if rs == nil {
		return ""
	}
	why := pods.WhyNotReady(rs, observed)
	waiting := rs.Status.ReadyReplicas - rs.Status.AvailableReplicas
	if why == "" && waiting > 0 {
		return fmt.Sprintf(": %s ready, but minReadySeconds (%d) has not passed", text.Phrase(waiting, "is", "are"), d.Spec.MinReadySeconds)
	}
	return why
}

// waitUntilGone says why a terminating new ReplicaSet still exists. This ReplicaSet creates no more
// pods, and its replacement can be created only after the deletion.
func waitUntilGone(rs *appsv1.ReplicaSet) plan.Wait {
	wait := plan.Wait{For: plan.WaitPodGone, Object: plan.RefTo(rs), Reason: fmt.Sprintf("ReplicaSet %s is being deleted", rs.Name)}
	finalizers := generic.Without(rs.Finalizers, func(f string) bool { // the garbage collector removes its own
		return f == metav1.FinalizerDeleteDependents || f == metav1.FinalizerOrphanDependents
	})
	if len(finalizers) > 0 {
		wait.For = plan.WaitPerson
		wait.Reason += fmt.Sprintf(", and the finalizer %s holds it", finalizers[0])
	}
	return wait
}
