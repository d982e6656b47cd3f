package wrappertest

import (
	"time"

	appsv1 "k8s.io/api/apps/v1"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// pauseAtNight pauses the rollouts of a Deployment between 22:00 and 6:00 UTC.
func pauseAtNight(kind workloads.Kind) workloads.Kind {
	inner := kind.Plan
	kind.Plan = func(workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
		isNight, until := night(observed.Now)
		d := workload.(*appsv1.Deployment).DeepCopy()
		d.Spec.Paused = d.Spec.Paused || isNight
		result, err := inner(d, observed)
		if err == nil {
			result.Wake = plan.Earliest(result.Wake, until)
		}
		return result, err
	}
	return kind
}

// night reports whether it is night, and when that changes.
func night(now time.Time) (isNight bool, until time.Time) {
	dusk := now.Add(2 * time.Hour).Truncate(24 * time.Hour).Add(-2 * time.Hour)
	if dawn := dusk.Add(8 * time.Hour); now.Before(dawn) {
		return true, dawn
	}
	return false, dusk.Add(24 * time.Hour)
}
