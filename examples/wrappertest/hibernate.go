package wrappertest

import (
	appsv1 "k8s.io/api/apps/v1"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

const hibernation = "example.com/hibernate"

// hibernate stops the pods of a ReplicaSet while its annotation is "true". spec.replicas stays, so
// the ReplicaSet wakes up with its former size.
func hibernate(kind workloads.Kind) workloads.Kind {
	inner := kind.Plan
	kind.Plan = func(workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
		if workload.GetAnnotations()[hibernation] != "true" {
			return inner(workload, observed)
		}
		rs := workload.(*appsv1.ReplicaSet).DeepCopy()
		rs.Spec.Replicas = new(int32(0))
		return inner(rs, observed)
	}
	return kind
}
