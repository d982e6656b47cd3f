package job_test

import (
	"testing"

	batchv1 "k8s.io/api/batch/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/plannertest"
	"github.com/kubeplan/kubeplan/plan/plantest"
)

// scopes are small clusters of which all states are visited.
var scopes = []plannertest.Search{
	{Name: "Job", Scope: plantest.Scope{
		Subject:   plantest.Jobs(),
		Faults:    []plantest.Fault{plantest.Crash, plantest.LoseAnswer, plantest.PodFails},
		Budget:    plantest.Budget{Faults: 1, Edits: 1},
		Sometimes: situations,
	}},
	{Name: "Job with two faults", Scope: plantest.Scope{
		Subject:   plantest.Jobs(),
		Faults:    []plantest.Fault{plantest.Crash, plantest.LoseAnswer, plantest.PodFails},
		Budget:    plantest.Budget{Faults: 2, Edits: 2},
		Sometimes: situations,
	}},
	{Name: "Job with refused writes", Scope: plantest.Scope{
		Subject:   plantest.Jobs(),
		Faults:    []plantest.Fault{plantest.Refuse, plantest.LoseAnswer},
		Budget:    plantest.Budget{Faults: 2, Edits: 1},
		Sometimes: situations,
	}},
	{Name: "Job with old views", Scope: plantest.Scope{
		Subject:   plantest.Jobs(),
		Faults:    []plantest.Fault{plantest.Crash, plantest.LoseAnswer},
		Lagging:   []string{"Pod"},
		Budget:    plantest.Budget{Faults: 1, Edits: 1, Lags: 1},
		Sometimes: situations,
	}},
}

// situations are the situations that a search has to meet.
var situations = map[string]func(plantest.Snapshot) bool{
	"the Job is complete": func(at plantest.Snapshot) bool {
		return at.Workload.(*batchv1.Job).Status.CompletionTime != nil
	},
	"the Job is suspended while a pod is still to be counted": func(at plantest.Snapshot) bool {
		j := at.Workload.(*batchv1.Job)
		uncounted := j.Status.UncountedTerminatedPods
		return generic.Deref(j.Spec.Suspend, false) && uncounted != nil && len(uncounted.Succeeded) > 0
	},
}

func TestStates(t *testing.T) { plannertest.CheckStates(t, scopes) }
