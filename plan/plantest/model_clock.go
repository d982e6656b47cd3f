package plantest

import (
	"slices"
	"time"
)

// clock moves to the next wake-up once nothing else is due.
func (m *model) clock(at state, wake time.Time, due bool) (events []event) {
	moves := func(sort string, to time.Time, cost Budget) event {
		return event{sort, sort + " for " + to.Sub(at.now).String(), cost, func() (state, []logged, error) {
			next := at
			next.now = to
			return next, nil, nil
		}}
	}
	if slices.Contains(m.Faults, Outage) {
		events = append(events, moves("fault: nothing happens", at.now.Add(30*time.Minute), Budget{Faults: 1}))
	}
	if m.Pause > 0 && !due && at.now.Add(m.Pause).Before(wake) {
		events = append(events, moves("the clock runs", at.now.Add(m.Pause), Budget{Faults: 1}))
	}
	switch {
	case wake.IsZero():
	case due || m.Calendar && !m.awaitsFiniteTimer(at):
		events = append(events, moves("the clock runs", wake, Budget{Ticks: 1}))
	default:
		events = append(events, moves("the clock runs", wake, Budget{}))
	}
	return events
}

// awaitsFiniteTimer reports whether the clock may move for free in spite of Calendar. Otherwise a
// history of a wrapper without ticks would end in a back-off.
func (m *model) awaitsFiniteTimer(at state) bool {
	now := m.snapshot(at)
	if m.wrapped == nil || now.Workload == nil {
		return false
	}
	now.Memory = at.hosts[0].workloads[now.Workload.GetUID()].Memory
	return m.wrapped.plannerHasFiniteTimer(now)
}
