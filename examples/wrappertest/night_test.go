package wrappertest

import (
	"errors"
	"fmt"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"

	"github.com/kubeplan/kubeplan/plan/plantest"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

func TestPauseAtNight(t *testing.T) {
	scope := nightScope(pauseAtNight)
	plantest.Check(t, scope)

	// Each tick multiplies the states, so the search gets one pod, and only the edit of the image.
	scope.Start[0].(*appsv1.Deployment).Spec.Replicas = new(int32(1))
	setImage := func(d *appsv1.Deployment) { d.Spec.Template.Spec.Containers[0].Image = "web:2" }
	scope.Edits = []plantest.Edit{plantest.EditOf("kubectl set image deploy web main=web:2", "web", setImage)}
	scope.Faults, scope.Budget = nil, plantest.Budget{Edits: 1, Ticks: 1}
	if report := plantest.CheckStates(t, scope, 100_000); !report.Complete {
		t.Errorf("the search has reached its limit: %v", report)
	}
}

func FuzzPauseAtNight(f *testing.F) { plantest.Fuzz(f, nightScope(pauseAtNight)) }

func nightScope(wrapper func(workloads.Kind) workloads.Kind) plantest.Scope {
	plain := plantest.Deployments()
	plain.Calendar = true // the wrapper reads the time
	scope := plantest.BoundedScope(plain, wrapper)

	// This is what the wrapper is meant to do: no rollout begins at night, and each one ends by day.
	bounds, goalAsShown := scope.Step, scope.Goal
	scope.Step = func(before, after plantest.Snapshot) error {
		begins := len(after.List("ReplicaSet")) > len(before.List("ReplicaSet"))
		if begins && isNight(before.Now) {
			return errors.New("a rollout begins at night")
		}
		if begins && before.Workload.(*appsv1.Deployment).Spec.Paused {
			return errors.New("a rollout begins although the user has paused it")
		}
		return bounds(before, after)
	}
	scope.Goal = func(at plantest.Snapshot) error {
		if isNight(at.Now) {
			return goalAsShown(at)
		}
		return plain.Goal(at)
	}

	// The clock of a history jumps to the Wake of the wrapper. So a night that begins or ends an hour
	// late would skip the hour in which the rules above fail.
	formulas := scope.Formulas
	scope.Formulas = func(at plantest.Snapshot, result workloads.Result) error {
		if !result.Wake.IsZero() && isNight(result.Wake.Add(-time.Nanosecond)) != isNight(at.Now) {
			return fmt.Errorf("the wrapper sleeps through dusk or dawn, until %v", result.Wake)
		}
		return formulas(at, result)
	}
	scope.Sometimes = map[string]func(plantest.Snapshot) bool{
		"a new image waits for the morning": func(at plantest.Snapshot) bool {
			image := at.Workload.(*appsv1.Deployment).Spec.Template.Spec.Containers[0].Image
			return isNight(at.Now) && image == "web:2" && len(at.List("ReplicaSet")) == 1
		},
	}
	return scope
}

// isNight does not call the code under test, or it would repeat its mistakes.
func isNight(now time.Time) bool {
	hour := now.UTC().Hour()
	return hour >= 22 || hour < 6
}
