package plantest

import (
	"slices"
	"time"

	batchv1 "k8s.io/api/batch/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// timer is when an idle host wants to plan a workload again.
type timer struct {
	host     int // the index in model.kinds
	workload plan.Object
	wake     time.Time
}

// firstWake is zero if there is no timer.
func firstWake(timers []timer) (wake time.Time) {
	for _, t := range timers {
		wake = plan.Earliest(wake, t.wake)
	}
	return wake
}

// clock moves to the next wake-up once nothing else is due.
func (m *model) clock(at state, timers []timer, due bool) (events []event) {
	moves := func(sort string, to time.Time, cost Budget) event {
		return event{sort, sort + " for " + to.Sub(at.now).String(), cost, func() (state, []logged, error) {
			next := at
			next.now = to
			return next, nil, nil
		}}
	}
	wake := firstWake(timers)
	if slices.Contains(m.Faults, Outage) {
		events = append(events, moves("fault: nothing happens", at.now.Add(30*time.Minute), Budget{Faults: 1}))
	}
	if m.Pause > 0 && !due && at.now.Add(m.Pause).Before(wake) {
		events = append(events, moves("the clock runs", at.now.Add(m.Pause), Budget{Faults: 1}))
	}
	switch {
	case wake.IsZero():
	case due || m.Calendar && !m.awaitsFiniteTimer(at, timers):
		events = append(events, moves("the clock runs", wake, Budget{Ticks: 1}))
	default:
		events = append(events, moves("the clock runs", wake, Budget{}))
	}
	return events
}

// awaitsFiniteTimer reports whether the clock may move for free in spite of Calendar. Otherwise a
// history without ticks would end in a back-off, or before a pod is available.
func (m *model) awaitsFiniteTimer(at state, timers []timer) bool {
	if m.snapshot(at).Workload == nil {
		return false
	}
	finite := generic.Filter(timers, func(t timer) bool {
		// The next run may come before a Job expires, and then there is always a Job that waits.
		job, isJob := t.workload.(*batchv1.Job)
		expiresLater := t.host > 0 && isJob && hasFinished(job) && t.wake.After(firstWake(timers))
		return !expiresLater && m.builtInPlannerWaits(at, t)
	})
	if slices.ContainsFunc(finite, m.isOfBuiltInSubject) {
		return true
	}
	// A CronJob or the user's code may start another such timer whenever one ends, with a new Job or
	// a new pod. So the clock stops once the history may end. DrawHistory needs no Goal.
	return len(finite) > 0 && m.Goal != nil && m.checkGoal(at) != nil
}

// isOfBuiltInSubject reports whether the host of a timer runs the Subject's own planner, and that
// planner is built in. The timers of a CronJob never end, so they are left out.
func (m *model) isOfBuiltInSubject(t timer) bool {
	kind := m.planner(m.Policy)
	return t.host == 0 && kind.IsBuiltIn() && kind.Name != "CronJob"
}

// builtInPlannerWaits reports whether a built-in planner waits for a time, such as the end of a
// back-off. The timer of the host does not show that, since it may be that of a wrapper.
func (m *model) builtInPlannerWaits(at state, t timer) (waits bool) {
	now := m.snapshot(at)
	now.Workload, now.Memory = t.workload, at.hosts[t.host].workloads[t.workload.GetUID()].Memory
	if m.wrapped != nil && m.isOfBuiltInSubject(t) {
		return m.wrapped.plannerWaits(now) // this also works if a wrapper drops Intercept
	}
	observed := now.observed()
	observed.Intercept = func(workload plan.Object, observed workloads.Observed, next planFunc) (workloads.Result, error) {
		result, err := next(workload, observed)
		_, isCronJob := workload.(*batchv1.CronJob)
		waits = waits || !isCronJob && !result.Wake.IsZero()
		return result, err
	}
	_, _ = guarded(m.kinds[t.host])(t.workload, observed) // the turn of the host reports an error
	return waits
}
