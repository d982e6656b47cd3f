package cronjob_test

import (
	"testing"

	batchv1 "k8s.io/api/batch/v1"

	"github.com/kubeplan/kubeplan/internal/plannertest"
	"github.com/kubeplan/kubeplan/plan/host"
	"github.com/kubeplan/kubeplan/plan/plantest"
)

// scopes are small clusters of which all states are visited.
var scopes = []plannertest.Search{
	{Name: "CronJob", Scope: plantest.Scope{
		Subject:   plantest.CronJobs(),
		Faults:    []plantest.Fault{plantest.Crash, plantest.LoseAnswer},
		Lagging:   []string{"Job"},
		Budget:    plantest.Budget{Faults: 1, Edits: 2, Lags: 1, Ticks: 2},
		Sometimes: situations,
	}},
	{Name: "CronJob with Forbid", Scope: plantest.Scope{
		Subject:   cronJobs(func(spec *batchv1.CronJobSpec) { spec.ConcurrencyPolicy = batchv1.ForbidConcurrent }),
		Faults:    []plantest.Fault{plantest.Crash, plantest.LoseAnswer, plantest.Refuse},
		Budget:    plantest.Budget{Faults: 1, Edits: 1, Ticks: 2},
		Sometimes: situations,
	}},
	{Name: "CronJob with Replace", Scope: plantest.Scope{
		Subject:   cronJobs(func(spec *batchv1.CronJobSpec) { spec.ConcurrencyPolicy = batchv1.ReplaceConcurrent }),
		Faults:    []plantest.Fault{plantest.Crash, plantest.Refuse},
		Budget:    plantest.Budget{Faults: 1, Ticks: 2},
		Sometimes: situations,
	}},
	{Name: "CronJob without old Jobs", Scope: withoutOldJobs},
}

// situations are the situations that a search has to meet.
var situations = map[string]func(plantest.Snapshot) bool{
	"a run is active": func(at plantest.Snapshot) bool {
		return len(at.Workload.(*batchv1.CronJob).Status.Active) > 0
	},
	"the Job of a run is gone": func(at plantest.Snapshot) bool {
		return at.Workload.(*batchv1.CronJob).Status.LastScheduleTime != nil && len(at.List("Job")) == 0
	},
}

func TestStates(t *testing.T) { plannertest.CheckStates(t, scopes) }

// The model checker finds what is wrong with these planners and hosts.
func TestStatesFindMutants(t *testing.T) {
	plannertest.CheckBrokenScopes(t, []plannertest.BrokenScope{
		{Name: "a host that forgets the last run of a CronJob",
			Scope: withoutOldJobs,
			Mutate: func(s *plantest.Scope) {
				s.Spoil = func(w *host.Workload) { w.Memory = nil }
			}},
	})
}

// withoutOldJobs is a CronJob whose Jobs are deleted as soon as they have finished. No host may
// crash here: if the Job is gone before the next host looks, the run starts again.
var withoutOldJobs = plantest.Scope{
	Subject:   cronJobs(func(spec *batchv1.CronJobSpec) { spec.JobTemplate.Spec.TTLSecondsAfterFinished = new(int32) }),
	Faults:    []plantest.Fault{plantest.Refuse},
	Budget:    plantest.Budget{Faults: 1, Lags: 1, Ticks: 1},
	Lagging:   []string{"Job"},
	Sometimes: situations,
}

func cronJobs(change func(*batchv1.CronJobSpec)) plantest.Subject {
	subject := plantest.CronJobs()
	change(&subject.Start[0].(*batchv1.CronJob).Spec)
	return subject
}
