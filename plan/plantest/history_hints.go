package plantest

import (
	"errors"
	"fmt"
	"reflect"
)

// This file explains two failures that a correct wrapper can have. Each hint is tried out first, so
// that it does not distract from a bug.

var errClockKeepsRunning = guarantee("Converges", errors.New(
	"the cluster does not come to rest: it reaches the goal, but the plans keep setting Wake, so the clock keeps running.\n"+
		"If your code wakes regularly on purpose, for example at a time of day, set Calendar in the Subject before you wrap it.\n"+
		"But first read the last steps, which show what repeats. If each Wake starts a rollout, keep the time out of the pod template"))

const adviceOnPolicy = "The test has drawn the policy %s. A replay without that policy passes.\n" +
	"If your Goal does not hold for such a policy, skip your own check for it. " +
	"Read the policy from the Snapshot: policy, _ := at.Policy.(%T)"

// withHint returns a copy of a failed history, whose problem may also say what to do.
func (h *history) withHint() *history {
	hinted := *h
	_ = catchPanic(func() error { // a panic in a trial must not hide the failure
		switch {
		case h.problem == errNoRest && h.needsCalendar():
			hinted.problem = errClockKeepsRunning
		case errors.Is(h.problem, errMissedGoal) && h.isDueToDrawnPolicy():
			hinted.problem = errors.Join(h.problem, fmt.Errorf(adviceOnPolicy, compact(h.Policy), h.Policy))
		}
		return nil
	})
	return &hinted
}

// needsCalendar reports whether the cluster would rest at its goal with Calendar, and only then. A
// long rollout with minReadySeconds also moves the clock, but it needs no Calendar to end.
func (h *history) needsCalendar() bool {
	withCalendar := *h.model
	withCalendar.Calendar = true
	trial := &history{model: &withCalendar, at: h.at}
	trial.settle(lastEvent, replaySettleSteps)
	if trial.hasEndedEarly() {
		return false
	}
	wakesAgain := len(h.events(trial.at)) > 0
	end := h.snapshot(trial.at)
	return wakesAgain && end.Workload != nil && h.Goal(end) == nil
}

// isDueToDrawnPolicy reports whether the history passes without the policy that Draw has chosen.
func (h *history) isDueToDrawnPolicy() bool {
	if !h.isDrawn || h.Policy == nil || reflect.ValueOf(h.Policy).IsZero() {
		return false
	}
	if w := h.wrapped; w != nil && w.Goal(w.shown(h.snapshot(h.at))) != nil {
		return false // the planner's own Goal knows the policies, so the wrapper is wrong
	}
	scope := h.Scope
	scope.Policy = nil
	trial := &history{}
	trial.model, trial.first = scope.beginWith(h.snapshot(h.first))
	trial.isDrawn = true
	return trial.replay(h.steps, replaySettleSteps).problem == nil
}
