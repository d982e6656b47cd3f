package workloadtest

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/plan/controllers/workloadtest/internal/operator"
)

const (
	// waiting is how long an operator may ask to be called again, or fail, while nothing changes.
	// Then all is at rest.
	waiting = time.Hour
	// mostChanges is how many calls may change something after an edit, until Search gives up.
	mostChanges = 300
	// mostRollouts is how often the operator may change the pod template of one workload after an
	// edit.
	mostRollouts = 15
	// mostCalls ends a phase in which the operator changes nothing, and still keeps the cluster
	// busy.
	mostCalls = 20_000
)

const (
	// periods is how many periods of a schedule a phase lasts, unless the scenario has a Duration.
	// It ends between two ticks, so that a small delay changes nothing.
	periods = 5.5
	// leastTicks is how many ticks in a row make a schedule.
	leastTicks = 10
	// overtime is how long pods may start and stop after the end of a phase.
	overtime = 10 * time.Second
)

// phase is the time from the start or from an edit until all is at rest. An operator that works on
// a schedule never comes to rest. Its phases last for a fixed time.
type phase struct {
	edit       int // the number of the last edit
	began      time.Time
	ends       time.Time // zero if the phase ends when all is at rest
	lastChange time.Time

	allCalls, changingCalls int
	rollouts                map[string]int // by workload
	expiries                map[string]int // by Job with a TTL: how often the cluster has removed it

	moves       map[generationMove]bool // since the last change
	isTimerMove bool                    // a call that only RequeueAfter has caused may have made one

	ticks       []time.Time // when a call that only RequeueAfter has caused has changed something
	activities  map[string]bool
	lastNovelty time.Time // when the operator has last done something for the first time
}

// newPhase begins a phase. Without a duration, it ends when all is at rest.
func newPhase(edit int, duration time.Duration) phase {
	now := time.Now()
	p := phase{
		edit: edit, began: now, lastChange: now, lastNovelty: now,
		rollouts: map[string]int{}, expiries: map[string]int{},
		moves: map[generationMove]bool{}, activities: map[string]bool{},
	}
	if duration > 0 {
		p.ends = now.Add(duration)
	}
	return p
}

func (p *phase) isTimed() bool { return !p.ends.IsZero() }

// horizon is the last time at which an item is called because it has asked for that.
func (p *phase) horizon(it *operator.Item) time.Time {
	if !p.isTimed() {
		return p.lastChange.Add(waiting)
	}
	if it.Err != nil { // an error at the end is retried, too
		return p.ends.Add(time.Minute)
	}
	return p.ends
}

// pollingPause is the least time between two calls of an operator that polls and changes nothing.
// It grows, since each call takes real time.
func (p *phase) pollingPause() time.Duration {
	pause := 4 * time.Since(p.lastChange)
	if p.isTimed() {
		return min(pause, p.ends.Sub(p.began)/100)
	}
	return pause
}

func (p *phase) tick() {
	if last := len(p.ticks) - 1; last < 0 || p.ticks[last].Before(time.Now()) {
		p.ticks = append(p.ticks, time.Now())
	}
	if p.isTimed() {
		p.changingCalls = 0 // the limits are for one tick
		clear(p.rollouts)
	}
}

// isTooLate reports whether a fault now would leave too little of the phase to recover from it, or
// only repeat a fault of an earlier tick.
func (p *phase) isTooLate() bool {
	isRepetition := len(p.ticks) > 2 && p.ticks[len(p.ticks)-3].After(p.lastNovelty)
	return p.isTimed() && (isRepetition || time.Until(p.ends) < p.ends.Sub(p.began)/4)
}

// noteChange notes that a request of the operator has changed something.
func (p *phase) noteChange(a *attempt) {
	p.lastChange = time.Now()
	clear(p.moves)
	activity := a.action
	for _, c := range a.changes {
		activity += " " + c.AnyItem()
	}
	if !p.activities[activity] {
		p.activities[activity], p.lastNovelty = true, time.Now()
	}
}

// generationMove is a write that only raises or observes the generation of an object.
type generationMove struct {
	object     types.UID
	isObserved bool // otherwise it is raised
}

// noteMove reports whether a move is the first of its kind since the last change. A time or an
// ignored field can raise a generation in each call, and that must not cause the next call.
func (p *phase) noteMove(move generationMove) (isFirst bool) {
	isFirst = !p.moves[move]
	p.moves[move] = true
	return isFirst
}

// countExpiry notes that the cluster has removed a Job with a TTL.
func (p *phase) countExpiry(job string) {
	if !p.began.IsZero() { // an initial Job can expire before the first phase
		p.expiries[job]++
	}
}

// countCall returns a problem if the operator does not come to rest.
func (p *phase) countCall(hasChanged, wasTimer bool) *problem {
	const title = "the operator does not come to rest: "
	p.allCalls++
	if hasChanged {
		p.changingCalls++
		if wasTimer || p.isTimerMove {
			p.tick()
		}
		p.isTimerMove = false
	} else if wasTimer && len(p.moves) > 0 {
		p.isTimerMove = true // the calls that the move wakes belong to the schedule
	}
	for workload, count := range p.rollouts {
		if count > mostRollouts {
			return &problem{title: title + "it changes the pod template of " + workload + " again and again"}
		}
	}
	if p.changingCalls > mostChanges || p.allCalls > mostCalls && !p.isTimed() {
		cause := fmt.Sprintf("it still changes something after %d calls", mostChanges)
		return &problem{title: title + cause, isRestless: true, advice: p.adviceOnTTL()}
	}
	return nil
}

// adviceOnTTL is empty unless the operator keeps creating a Job that has expired.
func (p *phase) adviceOnTTL() string {
	for _, job := range slices.Sorted(maps.Keys(p.expiries)) {
		if count := p.expiries[job]; count >= leastTicks {
			return fmt.Sprintf("\n%s has ttlSecondsAfterFinished. The cluster has removed it %d times in %s, and the operator "+
				"creates it again. With a manager, that happens in the next Reconcile, at the latest after a restart. "+
				"Record in the status that the Job has run, or remove the TTL. If the Job is meant to run again, set Duration.",
				job, count, time.Since(p.began).Round(time.Second))
		}
	}
	return ""
}

// schedule returns the period in which the operator repeats the same work by the clock, and how
// long a phase has to last to show that. The period is zero for an operator that fights with
// itself: each of its writes causes the next call, or replaces pods.
func (p *phase) schedule() (period, duration time.Duration) {
	ticks := slices.DeleteFunc(slices.Clone(p.ticks), func(at time.Time) bool { return !at.After(p.lastNovelty) })
	if p.isTimed() || len(ticks) < leastTicks {
		return 0, 0
	}
	period = ticks[len(ticks)-1].Sub(ticks[0]) / time.Duration(len(ticks)-1)
	untilRepetition := ticks[0].Sub(p.began) - period
	return period, max(0, untilRepetition) + time.Duration(periods*float64(period))
}
