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

// maxHolds is far more than a wrapper with a few windows of time begins in one case. A wrapper that
// reaches it moves the timer along with the clock, so that the work is never due.
const maxHolds = 10

// beginsToHold reports whether the wake-up was right when it was set, and a wrapper has held the
// work back since. A planner cannot know what it will be shown later. empty is the plan for woken.
func (s Subject) beginsToHold(asked, woken Snapshot, empty workloads.Result) bool {
	if s.wrapped == nil {
		return false
	}
	planner, before := s.behindWrappers(asked)
	_, now := s.behindWrappers(woken)
	wasRightAt := func(instant time.Time) bool {
		unchanged := before
		unchanged.Now = instant
		return unchanged.isShown && planner.hasReasonToWake(unchanged)
	}
	if now.isShown {
		// Only the objects may have taken the work away: not the time, an error, or a dropped action.
		_, err := planner.Plan(now)
		return err == nil && !planner.hasReasonToWake(now) && wasRightAt(now.Now)
	}

	// The wrapper returns early. If it does so in silence, only the user can say that it is meant to.
	saysSo := len(empty.Actions) > 0 || !empty.Wake.IsZero()
	isIntended := saysSo || s.Goal(woken) == nil && planner.Goal(now) != nil
	// One function may apply two wrappers, and the early return then skips the other one, too.
	skipsOwnWake := s.wrapped.ownWake(asked).Equal(woken.Now) && !s.wrapped.defaultMayIdle(woken)
	clockOffset := before.Now.Sub(asked.Now).Truncate(time.Second) // the wrapper may show whole seconds
	return isIntended && (skipsOwnWake || wasRightAt(woken.Now.Add(clockOffset)))
}

func (s Subject) hasReasonToWake(at Snapshot) bool { return s.hasWork(at) || s.mayIdle(at) }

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
		"Call the previous MayIdle from yours, unless it is nil. Otherwise the wake-ups that it allows fail."
	if s.wrapped != nil {
		advice += " After Wrap, these include the wrapper's own wake-ups.\n" +
			"Without MayIdle, a wrapper may begin to hold back the work for which its planner wakes: " +
			"it shows objects that need no work, or returns early with a plan.Wait. " +
			"It may not drop the work from the plan, show an earlier time, or move the timer again and again."
	}
	return advice
}
