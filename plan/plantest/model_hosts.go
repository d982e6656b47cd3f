package plantest

import (
	"maps"
	"math/bits"
	"reflect"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/host"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// views: the view of a kind becomes stale, or catches up.
func (m *model) views(at state, h int) (events []event) {
	look := func(text string, cost Budget, change func(map[string]stopped)) {
		events = append(events, event{"lag of " + m.kinds[h].Name, text, cost, func() (state, []logged, error) {
			next := at
			next.hosts = slices.Clone(at.hosts)
			next.hosts[h].stopped = maps.Clone(at.hosts[h].stopped)
			if next.hosts[h].stopped == nil {
				next.hosts[h].stopped = map[string]stopped{}
			}
			change(next.hosts[h].stopped)
			return next, nil, nil
		}})
	}
	for _, observed := range append([]string{m.kinds[h].Name}, m.kinds[h].Observes...) {
		kind := kinds.WithoutGroup(observed) // a host asks for the version of a kind by this name
		cache := "the " + kind + " cache of the " + m.kinds[h].Name + " host"
		if _, isStopped := at.hosts[h].stopped[kind]; isStopped {
			look(cache+" catches up", Budget{}, func(views map[string]stopped) { delete(views, kind) })
		} else if len(m.Lagging) == 0 || slices.Contains(m.Lagging, observed) {
			look("lag: "+cache+" gets no more updates", Budget{Lags: 1}, func(views map[string]stopped) {
				views[kind] = stopped{server: at.server}
			})
		}
	}
	return events
}

// withFault stands between the text of a host's turn and the fault in that turn.
const withFault = ", with a fault: "

// turns are the ways in which a host can take its turn with a workload. wake is when it wants to
// have the next turn.
func (m *model) turns(at state, h int, workload plan.Ref) (events []event, wake time.Time) {
	next, turn, round := m.take(at, h, guarded(m.kinds[h]), workload, nil)
	isIdle := turn.requests == 0 && len(at.hosts[h].workloads[workload.UID].Undone) == 0
	if (isIdle || m.isBlocked(next, h, turn)) && turn.problem() == nil {
		return nil, round.Plan.Wake
	}
	plain := "the " + m.kinds[h].Name + " host plans " + workload.Name
	events = append(events, event{"turn", plain, Budget{}, func() (state, []logged, error) { return next, turn.log, turn.problem() }})
	if at.left.Faults == 0 {
		return events, time.Time{}
	}

	// The plan is the same whatever becomes of it.
	planned := func(plan.Object, workloads.Observed) (workloads.Result, error) { return turn.result, nil }
	take := func(fault string, crashes bool, fate func(int) fate) event {
		return event{fault, plain + withFault + fault, Budget{Faults: 1}, func() (state, []logged, error) {
			next, turn, _ := m.take(at, h, planned, workload, fate)
			if h == 0 && (crashes || slices.ContainsFunc(turn.log, logged.isUnansweredCreation)) {
				next.hostHasLostTrack = true
			}
			if crashes {
				next.late = nil // the next host does not know the names, and could create the pods twice
				next.hosts[h] = hostState{workloads: map[types.UID]host.Workload{}}
				for _, obj := range next.server.List(m.kinds[h].Name, "") {
					next.hosts[h].workloads[obj.GetUID()] = restarted(m.kinds[h], next.server)
				}
			}
			return next, turn.log, turn.problem()
		}}
	}
	only := func(k int, what fate) func(int) fate {
		return func(i int) fate {
			if i == k {
				return what
			}
			return answered
		}
	}
	writes := len(turn.log)
	for k, write := range turn.log {
		request := verb(write.action) + " " + write.action.Target().Kind
		if slices.Contains(m.Faults, LoseAnswer) {
			events = append(events, take("the answer to "+request+" is lost", false, only(k, lost)),
				take(request+" is lost on its way", false, only(k, unsent)))
		}
		if slices.Contains(m.Faults, Refuse) {
			events = append(events, take(request+" is refused", false, only(k, refused)))
		}
	}
	for subset := range uint(1) << min(writes, 10) {
		// These are all subsets of up to three writes, and of more writes those that do or leave
		// out no more than one.
		if done := bits.OnesCount(subset); slices.Contains(m.Faults, Crash) && (done <= 1 || done >= writes-1) {
			events = append(events, take("the host crashes", true, func(i int) fate {
				if subset&(1<<i) != 0 {
					return answered
				}
				return ended
			}))
		}
	}
	return events, time.Time{}
}

// blockedTurns is after how many turns with only forbidden writes a host counts as blocked. A scope
// has so few objects that a host has tried all it will ever try by then.
const blockedTurns = 8

// isBlocked reports whether a host sends only forbidden writes, in its last turn and in the next
// ones. Such a host tries again for ever, so the cluster would never come to rest.
func (m *model) isBlocked(at state, h int, last *turn) bool {
	isAllowed := func(write logged) bool { return m.Forbidden == nil || !m.Forbidden(write.action) }
	for range blockedTurns {
		if len(last.log) == 0 || slices.ContainsFunc(last.log, isAllowed) {
			return false
		}
		if at, last, _ = m.take(at, h, guarded(m.kinds[h]), last.workload, nil); last.problem() != nil {
			return false
		}
	}
	return true
}

// verb is how scripts call an action.
func verb(a plan.Action) string {
	if _, isStatus := a.(plan.UpdateStatus); isStatus {
		return "update-status"
	}
	return strings.ToLower(reflect.TypeOf(a).Name())
}

// take has a host take its turn. fate says what becomes of each of its writes.
func (m *model) take(at state, h int, planner planFunc, workload plan.Ref, fateOf func(int) fate) (state, *turn, host.Round) {
	known := at.hosts[h]
	t := &turn{view: view{at.server, known.stopped}, plan: planner, workload: workload, now: m.snapshot(at)}
	t.retries = m.Retries
	missesOthers := false
	for _, view := range known.stopped {
		missesOthers = missesOthers || view.missesOthers
	}
	if t.now.Workload != nil {
		t.step = m.StaleStep
		if !missesOthers {
			t.step = m.Step
		}
	}
	isOwnPlan := h == 0 && t.now.Workload != nil && t.now.Workload.GetUID() == workload.UID
	if m.Order != nil && isOwnPlan && len(known.stopped) == 0 && fateOf == nil { // a fault has the same plan
		t.check = both(m.Formulas, m.Order)
	}
	t.fate = func(a plan.Action) fate {
		switch {
		case m.Forbidden != nil && m.Forbidden(a):
			return refused
		case fateOf != nil:
			return fateOf(len(t.log))
		}
		return answered
	}
	memory := copyOf(known.workloads[workload.UID])
	if m.Spoil != nil {
		m.Spoil(&memory)
	}
	round := t.run(&memory)
	memory.RefusedRounds, memory.RereadRounds = 0, 0 // the delay makes no difference here
	next := at
	for _, write := range t.log {
		if _, creates := write.action.(plan.Create); creates && write.fate == unsent {
			next.late = append(slices.Clip(next.late), write.action)
		}
	}
	next.server, next.uncounted = t.now.Server, generic.Without(at.uncounted, t.hasCounted)
	m.record(&next)
	next = next.noticed(at, h)
	next.hosts[h].workloads = with(known.workloads, workload.UID, memory)
	return next, t, round
}

// record keeps what Step has to know of the past.
func (m *model) record(at *state) {
	now := m.snapshot(*at)
	if m.Record == nil || now.Workload == nil {
		return
	}
	for _, obj := range m.Record(now) {
		if _, err := at.server.Get(plan.RefTo(obj)); err != nil {
			_ = at.server.Load(obj)
		}
	}
}
