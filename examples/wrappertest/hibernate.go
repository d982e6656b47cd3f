// Package wrappertest has wrappers that show a built-in planner changed copies. Each wrapper has
// its own file, and a test that you can copy with it.
package wrappertest

import (
	appsv1 "k8s.io/api/apps/v1"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// atMostTwo limits a ReplicaSet to two pods, whatever its spec says.
func atMostTwo(kind workloads.Kind) workloads.Kind {
	inner := kind.Plan
	kind.Plan = func(workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
		rs := workload.(*appsv1.ReplicaSet).DeepCopy()
		if rs.Spec.Replicas != nil && *rs.Spec.Replicas > 2 {
			rs.Spec.Replicas = new(int32(2))
		}
		return inner(rs, observed)
	}
	return kind
}
