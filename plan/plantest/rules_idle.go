package plantest

import (
	"time"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// This file has all reasons why the plan at a wake-up may be empty.

// allowsIdle reports whether the plan for this snapshot may be empty. An edit may switch on a
// wrapper that drops the work.
func (s Subject) allowsIdle(at Snapshot) bool {
	return s.mayIdle(at) || at.isEdited && s.wrapped.hasWork(s.wrapped.shown(at))
}

func (s Subject) mayIdle(at Snapshot) bool { return s.MayIdle != nil && s.MayIdle(at) }

func (s Subject) hasWork(at Snapshot) bool {
	result, _ := s.Plan(at)
	return !result.Empty()
}

// defaultMayIdle is the MayIdle that [Wrap] sets. It also allows the wake-ups of the wrapper
// itself. At dusk, there may be nothing to pause.
func (w wrapped) defaultMayIdle(at Snapshot) bool {
	if w.MayIdle != nil && w.MayIdle(w.shown(at)) {
		return true
	}
	at.Now = at.Now.Add(-time.Nanosecond)
	return !w.ownWake(at).IsZero()
}

// ownWake returns the Wake that the wrapper sets if its planner sets none.
func (w wrapped) ownWake(at Snapshot) time.Time {
	withoutWake := func(planner planFunc, workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
		result, err := planner(workload, observed)
		result.Wake = time.Time{}
		return result, err
	}
	return w.planThrough(at, withoutWake).Wake
}
