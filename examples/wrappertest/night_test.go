package wrappertest

import (
	"errors"
	"testing"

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
		if isNight(before) && len(after.List("ReplicaSet")) > len(before.List("ReplicaSet")) {
			return errors.New("a rollout begins at night")
		}
		return bounds(before, after)
	}
	scope.Goal = func(at plantest.Snapshot) error {
		if isNight(at) {
			return goalAsShown(at)
		}
		return plain.Goal(at)
	}
	scope.Sometimes = map[string]func(plantest.Snapshot) bool{
		"a new image waits for the morning": func(at plantest.Snapshot) bool {
			image := at.Workload.(*appsv1.Deployment).Spec.Template.Spec.Containers[0].Image
			return isNight(at) && image == "web:2" && len(at.List("ReplicaSet")) == 1
		},
	}
	return scope
}

// isNight does not call the code under test, or it would repeat its mistakes.
func isNight(at plantest.Snapshot) bool {
	hour := at.Now.UTC().Hour()
	return hour >= 22 || hour < 6
}
