package rollout

import (
	"cmp"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"

	"github.com/kubeplan/kubeplan/internal/planner/handwritten"
	"github.com/kubeplan/kubeplan/plan"
)

// reportHandwritten names the fields that the planner needs, and that handwritten objects lack.
func reportHandwritten(d deployment, sets replicaSets, observed Observed) plan.Result {
	return plan.Assemble(
		handwritten.Unowned(d.owner, observed.ReplicaSets),
		handwritten.Report(d.owner, sets.all(), func(rs *appsv1.ReplicaSet) string { return missingField(d, rs) }),
	)
}

func missingField(d deployment, rs *appsv1.ReplicaSet) string {
	isUnstored, status := handwritten.IsUnstored(rs), &rs.Status
	isAvailableAtOnce := d.Spec.MinReadySeconds == 0 && rs.Spec.MinReadySeconds == 0
	switch {
	// The status would count as out of date forever. A real ReplicaSet controller sets
	// observedGeneration whenever it counts pods.
	case isBehind(rs) && status.ObservedGeneration == 0 && (status.Replicas > 0 || isUnstored):
		return fmt.Sprintf("may have any number of pods, so no other ReplicaSet can grow: set its status.observedGeneration to %d",
			rs.Generation)
	case isUnstored && rs.Spec.Replicas == nil && reportedPods(rs) > 1:
		return "has the default size of 1, although its status counts more pods: set its spec.replicas"
	case isUnstored && isAvailableAtOnce && status.ReadyReplicas > 0 && status.AvailableReplicas == 0:
		return "has ready pods, but none counts as available: set its status.availableReplicas"
	}
	return ""
}

// reportedReady is status.readyReplicas. A handwritten status may count only the available pods.
func reportedReady(rs *appsv1.ReplicaSet) int {
	return int(cmp.Or(rs.Status.ReadyReplicas, rs.Status.AvailableReplicas))
}

// reportedPods is status.replicas. A handwritten status may count only the ready or available pods.
func reportedPods(rs *appsv1.ReplicaSet) int {
	return cmp.Or(int(rs.Status.Replicas), reportedReady(rs))
}
