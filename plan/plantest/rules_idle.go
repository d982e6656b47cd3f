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

// ownWake returns the Wake that the wrapper sets if its planner sets none. It may be much later.
func (w wrapped) ownWake(at Snapshot) time.Time {
	withoutWake := func(planner planFunc, workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
		result, err := planner(workload, observed)
		result.Wake = time.Time{}
		return result, err
	}
	return w.planThrough(at, withoutWake).Wake
}

// maxHolds is far more than a wrapper with a few windows of time begins in one case. A wrapper that
// reaches it moves the timer along with the clock, so that the work is never due.
const maxHolds = 10

// beginsToHold reports whether the wake-up was right when it was set, and a wrapper has held the
// work back since. A planner cannot know what it will be shown later. empty is the plan for woken.
func (s Subject) beginsToHold(asked, woken Snapshot, empty workloads.Result) bool {
	if s.wrapped == nil {
		return false
	}
	planner, shown := s.behindWrappers(woken)
	if !shown.isShown {
		// If the wrapper returns in silence, only the user can say that it is meant to.
		saysSo := len(empty.Actions) > 0 || !empty.Wake.IsZero()
		isIntended := saysSo || s.Goal(woken) == nil && planner.Goal(shown) != nil
		return isIntended && s.skipsARightWakeUp(asked, woken)
	}
	// Only the objects may have taken the work away: not an error, a dropped action, or the time.
	result, err := planner.Plan(shown)
	return err == nil && result.Empty() && !planner.mayIdle(shown) && s.wasRightToWake(asked, shown.Now)
}

// skipsARightWakeUp is for a wrapper that returns early for woken, and so shows no time.
func (s Subject) skipsARightWakeUp(asked, woken Snapshot) bool {
	// One function may apply two wrappers. The early return of one then skips the other, too.
	if s.wrapped.ownWake(asked).Equal(woken.Now) && !s.wrapped.defaultMayIdle(woken) {
		return true
	}
	_, shown := s.behindWrappers(asked)
	offset := shown.Now.Sub(asked.Now)
	offset = max(offset, offset.Truncate(time.Second)) // the wrapper may only round the time down
	return s.wasRightToWake(asked, woken.Now.Add(offset))
}

// wasRightToWake reports whether the host would have got work if only the planner's clock had moved
// to an instant. A wrapper that holds back this work at any time, as by planning again, gives none.
func (s Subject) wasRightToWake(asked Snapshot, instant time.Time) bool {
	planner, unchanged := s.behindWrappers(asked)
	unchanged.Now = instant
	return unchanged.isShown && (planner.mayIdle(unchanged) || s.withPlannerAt(instant).hasWork(asked))
}

// withPlannerAt stops the clock of the planner behind all wrappers at an instant.
func (s Subject) withPlannerAt(instant time.Time) Subject {
	if s.wrapped != nil {
		w := *s.wrapped
		w.Subject = w.withPlannerAt(instant)
		return Subject{Kind: w.kind}
	}
	return Subject{Kind: func(policy any) workloads.Kind {
		kind := s.Kind(policy)
		planner := kind.Plan
		kind.Plan = func(workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
			observed.Now = instant
			return planner(workload, observed)
		}
		return kind
	}}
}

// behindWrappers returns the Subject behind each [Wrap], and what the wrappers show to its planner.
// The snapshot is not shown if one of them returns early.
func (s Subject) behindWrappers(at Snapshot) (planner Subject, shown Snapshot) {
	for at.isShown = true; s.wrapped != nil; s = s.wrapped.Subject {
		if at.isShown {
			at = s.wrapped.shown(at)
		}
	}
	return s, at
}

func (s Subject) adviceOnIdle() string {
	advice := "there is nothing to do at the wake-up: set Result.Wake to the time of the work, or allow it in Subject.MayIdle.\n" +
		"Save the previous MayIdle in a variable. Unless it is nil, call it from yours, and return true if it does."
	if s.wrapped != nil {
		advice += " It allows each wake-up while the wrapper has a Wake of its own.\n" +
			"You need not set MayIdle if the wrapper begins to hold back the work for which its planner wakes, " +
			"and shows objects that need no work, or returns a plan.Wait without calling the planner. " +
			"Set it only if the wrapper is meant to drop the planner's work, to plan again without it, or to stop the planner's clock."
	}
	return advice
}
