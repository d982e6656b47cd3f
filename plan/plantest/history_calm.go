package plantest

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/kubeplan/kubeplan/plan"
)

// A calm history has no fault and no stale cache: Start comes to rest, and then gets one edit. A
// random history hardly ever does that, since it spends its budget while the first pods start.

// moments are the states of the calm histories, from which random histories go on.
type moments []history

const noSeed = "This history has no fault, and needs no seed: each run of this test repeats it."

// maxCalmPods is the advised size with a full surge. Whole updates of more pods could make a test
// ten times as slow.
const maxCalmPods = 2 * maxPods

// isTooLarge reports whether a history that begins calmly ends here, without a failure. The number
// of steps cannot tell a slow update of so many pods from a planner that creates pods forever.
func (h *history) isTooLarge() bool { return h.beginsCalmly && h.countPods() > maxCalmPods }

// hasEndedEarly reports whether the history has failed, or is too large.
func (h *history) hasEndedEarly() bool { return h.problem != nil || h.isTooLarge() }

// checkCalmHistories ends the test if a calm history fails.
func (s Scope) checkCalmHistories(t testing.TB) moments {
	t.Helper()
	var c calm
	if failed := c.playAll(s); failed != nil {
		failed = failed.withHint()
		t.Fatalf("%v\n%s\n%s", failed.problem, noSeed, failed)
	}
	if c.isIncomplete {
		t.Logf("the test checks less, because it plays each edit on Start at rest only in a cluster of at most %d pods: "+
			"lower the number of pods in Start and Edits", maxCalmPods)
	}
	return c.moments
}

// pick returns a history that goes on from a random moment. It allows one fault. Two failed pods
// can block the scale-down of a StatefulSet, as in Kubernetes, and a Goal that counts pods seldom
// allows for that.
func (m moments) pick(random *rand.Rand) *history {
	h := m[random.IntN(len(m))].fork()
	h.at.left.Faults = min(h.at.left.Faults, 1)
	return h
}

// fork copies a calm history. The copy gets its own planners: a wrapper may have a cache, and in
// the copy the same generation can have another spec.
func (h *history) fork() *history {
	forked := *h
	forked.model, _ = h.Scope.beginWith(h.snapshot(h.first))
	forked.beginsCalmly = true
	forked.steps = slices.Clip(h.steps)
	return &forked
}

// calm plays the calm histories of a Scope.
type calm struct {
	choose       chooser
	moments      moments
	isIncomplete bool // a history was too large
}

// playAll returns the first history that fails, or nil.
func (c *calm) playAll(s Scope) (failed *history) {
	c.choose = newSwarm(randomOf(nil)).choose // the order of the events is the same in each run
	running := newHistory(s.begin())
	running.beginsCalmly = true
	c.run(running)
	if len(ActivePods(running.snapshot(running.at))) == 0 { // a CronJob waits for its first run
		running.tick()
		c.run(running)
	}
	failed = c.forgetIfTooLarge(c.finish(running), 0)
	if failed != nil || running.hasEndedEarly() {
		return failed
	}
	return c.playEdits(running)
}

// playEdits plays each edit once. An edit that would change nothing, such as a rollback, follows
// the first edit after which it has an effect.
func (c *calm) playEdits(running *history) (failed *history) {
	isPlayed := make([]bool, len(running.Edits))
	for starts := []*history{running}; len(starts) > 0; starts = starts[1:] {
		for i := range isPlayed {
			if isPlayed[i] {
				continue
			}
			edited := starts[0].fork()
			isPlayed[i] = edited.edit(i)
			if !isPlayed[i] {
				continue
			}
			earlier := len(c.moments)
			c.run(edited)
			if failed := c.forgetIfTooLarge(c.finish(edited), earlier); failed != nil {
				return failed
			}
			if !edited.hasEndedEarly() {
				starts = append(starts, edited)
			}
		}
	}
	return nil
}

// forgetIfTooLarge returns the history if it has failed, or nil. If it is too large, only the
// moments of the earlier histories stay, since the cluster would grow from the others, too.
func (c *calm) forgetIfTooLarge(ended *history, earlier int) (failed *history) {
	if ended == nil || ended.problem != nil {
		return ended
	}
	c.moments, c.isIncomplete = c.moments[:earlier], true
	return nil
}

// run goes on until the cluster is at rest, but no pod succeeds. So a Job keeps running.
func (c *calm) run(h *history) {
	left := h.at.left
	h.at.left = Budget{}
	h.runUntilRest(c.keeping(h, left, without(podSucceeds, c.choose)), h.settleLimit())
	c.keep(h, left)
	h.at.left = left
}

// finish lets copies of a history end in two ways: at once, and after the next wake-up. An edit may
// take effect only then, as with the next run of a CronJob. It returns the first copy that has
// ended early, or nil.
func (c *calm) finish(h *history) (ended *history) {
	atOnce := h.fork()
	c.settle(atOnce)
	if atOnce.hasEndedEarly() {
		return atOnce
	}
	later := h.fork()
	hasMoved := later.tick()
	if !hasMoved { // with Forbid, a CronJob has no wake-up until its run has ended
		later = atOnce
		hasMoved = later.tick()
	}
	if !hasMoved {
		return nil
	}
	c.run(later)
	c.settle(later)
	if later.hasEndedEarly() {
		return later
	}
	return nil
}

func (c *calm) settle(h *history) {
	left := h.at.left
	h.settle(c.keeping(h, left, c.choose), h.settleLimit())
	h.at.left = left
}

// keeping keeps the moment before each choice. left is the budget for a history that goes on there.
func (c *calm) keeping(h *history, left Budget, choose chooser) chooser {
	return func(events []event) int {
		c.keep(h, left)
		return choose(events)
	}
}

func (c *calm) keep(h *history, left Budget) {
	moment := *h
	moment.at.left = left
	c.moments = append(c.moments, moment)
}

// edit lets an entry of Edits happen to the first object that it changes, and reports whether it
// has happened.
func (h *history) edit(index int) bool {
	targets := func(e Edit) []plan.Object { return e.targets(h.at.server, h.Start[0]) }
	nth := slices.IndexFunc(targets(h.Edits[index]), h.Edits[index].changes)
	if nth < 0 {
		return false
	}
	for _, earlier := range h.Edits[:index] { // their events may have the same text
		nth += len(targets(earlier))
	}
	return h.spend(Budget{Edits: 1}, nth)
}

// tick moves the clock to the next wake-up, and reports whether it has moved.
func (h *history) tick() bool { return h.spend(Budget{Ticks: 1}, 0) }

// spend lets the nth event with a cost happen, and reports whether the history has changed.
func (h *history) spend(cost Budget, nth int) bool {
	hasHappened := h.next(func(events []event) int {
		first := slices.IndexFunc(events, func(e event) bool { return e.cost == cost })
		if first < 0 {
			return -1
		}
		return first + nth
	})
	return hasHappened || h.problem != nil
}
