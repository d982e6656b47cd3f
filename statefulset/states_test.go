package statefulset_test

import (
	"testing"

	appsv1 "k8s.io/api/apps/v1"

	"github.com/kubeplan/kubeplan/internal/plannertest"
	"github.com/kubeplan/kubeplan/plan/host"
	"github.com/kubeplan/kubeplan/plan/plantest"
)

// scopes are small clusters of which all states are visited.
var scopes = []plannertest.Search{
	{Name: "StatefulSet", Scope: plantest.Scope{
		Subject:   plantest.StatefulSets(appsv1.OrderedReadyPodManagement),
		Faults:    []plantest.Fault{plantest.Crash, plantest.LoseAnswer, plantest.PodFails, plantest.PodDeleted},
		Budget:    plantest.Budget{Faults: 1, Edits: 3},
		Sometimes: situations,
	}},
	{Name: "StatefulSet with old views", Scope: plantest.Scope{
		Subject:   plantest.StatefulSets(appsv1.OrderedReadyPodManagement),
		Faults:    []plantest.Fault{plantest.Crash, plantest.LoseAnswer, plantest.PodFails, plantest.PodDeleted},
		Budget:    plantest.Budget{Faults: 1, Edits: 2, Lags: 1},
		Sometimes: situations,
	}},
	{Name: "StatefulSet in Parallel", Scope: plantest.Scope{
		Subject:   plantest.StatefulSets(appsv1.ParallelPodManagement),
		Budget:    plantest.Budget{Edits: 3, Lags: 1},
		Sometimes: situations,
	}},
	{Name: "StatefulSet in Parallel with refused writes", Scope: plantest.Scope{
		Subject:   plantest.StatefulSets(appsv1.ParallelPodManagement),
		Faults:    []plantest.Fault{plantest.Refuse, plantest.LoseAnswer},
		Budget:    plantest.Budget{Faults: 2, Edits: 1},
		Sometimes: situations,
	}},
	{Name: "StatefulSet in Parallel with two faults", Scope: plantest.Scope{
		Subject:   plantest.StatefulSets(appsv1.ParallelPodManagement),
		Faults:    []plantest.Fault{plantest.Crash, plantest.LoseAnswer, plantest.PodFails, plantest.PodDeleted},
		Budget:    plantest.Budget{Faults: 2, Edits: 2},
		Sometimes: situations,
	}},
}

// situations are the situations that a search has to meet.
var situations = map[string]func(plantest.Snapshot) bool{
	"an old pod is ready beside an updated pod": func(at plantest.Snapshot) bool {
		return plannertest.ReadyPods(at, "web:1") == 1 && plannertest.ReadyPods(at, "web:2") == 1
	},
	"the update has ended": func(at plantest.Snapshot) bool {
		return plannertest.ReadyPods(at, "web:2") == 2
	},
	"a surplus pod owns its claim": func(at plantest.Snapshot) bool {
		claims := at.List("PersistentVolumeClaim")
		return len(claims) == 2 && ownerOf(claims[1]) == "web-1"
	},
}

func TestStates(t *testing.T) { plannertest.CheckStates(t, scopes) }

// The model checker finds what is wrong with these planners and hosts.
func TestStatesFindMutants(t *testing.T) {
	plannertest.CheckBrokenScopes(t, []plannertest.BrokenScope{
		{Name: "a host that does not see that a claim goes with its pod by now",
			Scope: plantest.Scope{
				Subject: plantest.StatefulSets(appsv1.ParallelPodManagement),
				Lagging: []string{"PersistentVolumeClaim"},
				Budget:  plantest.Budget{Edits: 3, Lags: 1},
			},
			Mutate: func(s *plantest.Scope) {
				s.Spoil = func(w *host.Workload) { w.Await, w.Reread = nil, nil }
			}},
	})
}
