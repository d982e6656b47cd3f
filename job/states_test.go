package job_test

import (
	"testing"
	_ "time/tzdata"

	"github.com/kubeplan/kubeplan/internal/plannertest"
	"github.com/kubeplan/kubeplan/plan/plantest"
)

// scopes are small clusters of which all states are visited.
var scopes = []plannertest.Search{
	{Name: "Job", Scope: plantest.Scope{
		Subject: plantest.Jobs(),
		Faults:  []plantest.Fault{plantest.Crash, plantest.LoseAnswer, plantest.PodFails},
		Budget:  plantest.Budget{Faults: 1, Edits: 1},
	}},
	{Name: "Job with two faults", Scope: plantest.Scope{
		Subject: plantest.Jobs(),
		Faults:  []plantest.Fault{plantest.Crash, plantest.LoseAnswer, plantest.PodFails},
		Budget:  plantest.Budget{Faults: 2, Edits: 2},
	}},
	{Name: "Job with refused writes", Scope: plantest.Scope{
		Subject: plantest.Jobs(),
		Faults:  []plantest.Fault{plantest.Refuse, plantest.LoseAnswer},
		Budget:  plantest.Budget{Faults: 2, Edits: 1},
	}},
	{Name: "Job with old views", Scope: plantest.Scope{
		Subject: plantest.Jobs(),
		Faults:  []plantest.Fault{plantest.Crash, plantest.LoseAnswer},
		Lagging: []string{"Pod"},
		Budget:  plantest.Budget{Faults: 1, Edits: 1, Lags: 1},
	}},
}

func TestStates(t *testing.T) { plannertest.CheckStates(t, scopes) }
