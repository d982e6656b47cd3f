package plantest

import (
	"slices"
	"strings"
	"time"
)

// replaySettleSteps is after how many steps a replay counts as one that does not come to rest. It
// is less than maxSettleSteps, because shorten needs many replays.
const replaySettleSteps = 100

// shorten returns a history that fails, too, with the fewest faults that it finds, then the fewest
// edits and lags, and then the fewest steps. Rapid cannot do that: without one of its draws, all
// later draws choose other events. After the time limit, it returns the shortest history so far.
func (h *history) shorten(limit time.Duration) *history {
	s := &shortener{best: h, deadline: time.Now().Add(limit)}
	for before := (*history)(nil); before != s.best; {
		before = s.best
		s.dropFaults()
		s.dropSteps()
	}
	if s.best == h || !h.hasNoRest() {
		return s.best
	}
	if whole := h.replay(s.best.removable(), h.settleLimit()); whole.problem != nil {
		return whole
	}
	return h // the replays were only slow to come to rest
}

type shortener struct {
	best     *history
	deadline time.Time
}

// dropFaults tries the history without all faults and lags, and then without each of them.
func (s *shortener) dropFaults() {
	var calm []step
	for _, taken := range s.best.removable() {
		calm = append(calm, taken.withoutFault()...)
	}
	s.try(calm)
	for i := 0; i < len(s.best.removable()); i++ {
		if steps := s.best.removable(); steps[i].isFault() {
			s.try(slices.Concat(steps[:i], steps[i].withoutFault(), steps[i+1:]))
		}
	}
}

// dropSteps tries to leave out each half of the history, then each quarter, and at last each step.
func (s *shortener) dropSteps() {
	for size := (len(s.best.removable()) + 1) / 2; size > 0; size /= 2 {
		for i := 0; i < len(s.best.removable()); {
			steps := s.best.removable()
			if !s.try(slices.Concat(steps[:i], steps[min(i+size, len(steps)):])) {
				i += size
			}
		}
	}
}

// try keeps the replay of the steps if it fails, too, and is shorter.
func (s *shortener) try(steps []step) (isKept bool) {
	if !time.Now().Before(s.deadline) {
		return false
	}
	again := s.best.replay(steps, replaySettleSteps)
	failsAlike := again.problem != nil && again.hasNoRest() == s.best.hasNoRest()
	if !failsAlike || slices.Compare(again.size(), s.best.size()) >= 0 {
		return false
	}
	s.best = again
	return true
}

// removable are the steps that a shorter history may lack. If the cluster does not come to rest,
// those are only the first of the steps that follow the faults and edits.
func (h *history) removable() []step {
	if !h.hasNoRest() {
		return h.steps
	}
	if len(h.steps)-h.played > replaySettleSteps+1 { // in a random order, which may matter
		return h.steps[:h.played+replaySettleSteps]
	}
	return h.steps[:h.played]
}

func (h *history) size() []int {
	faults, others := 0, 0
	for _, s := range h.steps {
		faults, others = faults+s.cost.Faults, others+s.cost.Edits+s.cost.Lags+s.cost.Ticks
	}
	return []int{faults, others, len(h.steps)}
}

// replay takes the steps that are possible from the first state, and then settles.
func (h *history) replay(steps []step, settleSteps int) *history {
	again := newHistory(h.model, h.first)
	nextPossible := func(events []event) int {
		found := -1
		for ; found < 0 && len(steps) > 0; steps = steps[1:] {
			found = steps[0].find(events)
		}
		return found
	}
	for goesOn := true; goesOn && len(steps) > 0; {
		goesOn = again.next(nextPossible)
	}
	again.settle(lastEvent, settleSteps)
	return again
}

// lastEvent chooses without chance. The first event is the turn of a host, which could wait forever
// for its cache to catch up.
func lastEvent(events []event) int { return len(events) - 1 }

// find returns the index of the step among the events, or -1.
func (s step) find(events []event) int {
	for i, e := range events {
		if e.text == s.text && e.cost == s.cost && stepOf(events, i).nth == s.nth {
			return i
		}
	}
	return -1
}

func (s step) isFault() bool { return s.cost.Faults > 0 || s.cost.Lags > 0 }

// withoutFault is what stays of a step if nothing goes wrong.
func (s step) withoutFault() []step {
	if !s.isFault() {
		return []step{s}
	}
	if turn, _, isTurn := strings.Cut(s.text, withFault); isTurn {
		return []step{{text: turn}}
	}
	return nil
}
