// Package wrappertest has wrappers that show a built-in planner changed copies. Each wrapper has
// its own file, and a test that you can copy with it.
package wrappertest

import (
	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// smallSurge lets a rolling update add at most one pod, to save quota.
func smallSurge(kind workloads.Kind) workloads.Kind {
	inner := kind.Plan
	kind.Plan = func(workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
		d := workload.(*appsv1.Deployment).DeepCopy()
		if surgePods(d) > 1 {
			setMaxSurge(d, intstr.FromInt32(1))
		}
		return inner(d, observed)
	}
	return kind
}

// surgePods is maxSurge as a number of pods. Unset fields have the defaults of the API server.
func surgePods(d *appsv1.Deployment) int {
	maxSurge, replicas := intstr.FromString("25%"), 1
	if limits := d.Spec.Strategy.RollingUpdate; limits != nil && limits.MaxSurge != nil {
		maxSurge = *limits.MaxSurge
	}
	if d.Spec.Replicas != nil {
		replicas = int(*d.Spec.Replicas)
	}
	pods, _ := intstr.GetScaledValueFromIntOrPercent(&maxSurge, replicas, true) // the planner reports an invalid value
	return pods
}

// setMaxSurge changes nothing if the strategy is Recreate.
func setMaxSurge(d *appsv1.Deployment, maxSurge intstr.IntOrString) {
	strategy := &d.Spec.Strategy
	if strategy.Type == appsv1.RecreateDeploymentStrategyType {
		return
	}
	if strategy.RollingUpdate == nil {
		strategy.RollingUpdate = &appsv1.RollingUpdateDeployment{}
	}
	strategy.RollingUpdate.MaxSurge = &maxSurge
}
