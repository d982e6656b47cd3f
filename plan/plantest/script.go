package plantest

import (
	"fmt"
	"strings"
)

const scriptTitle = "The history as a script, to read and not to run:"

// script tells a history to a reader: the first cluster, the numbered events with the writes of
// the hosts, and the problem.
type script struct {
	lines []string
	steps int
}

// startScript begins with the cluster that has the objects of Subject.Start.
func startScript(first Snapshot) *script {
	title, objects, _ := strings.Cut(first.GoString(), "\n")
	return &script{lines: []string{title + ", from Subject.Start", objects}}
}

// step tells an event, and what a host has written in it.
func (s *script) step(text string, log []logged) {
	s.steps++
	s.note(fmt.Sprintf("%d. %s", s.steps, text))
	for _, write := range log {
		s.note("     " + write.String())
	}
}

func (s *script) tell(steps []step) {
	for _, taken := range steps {
		s.step(taken.text, taken.log)
	}
}

// omitStart counts the first steps without telling them.
func (s *script) omitStart(steps int) {
	s.steps += steps
	s.note(fmt.Sprintf("1. to %d. the workload starts, without a fault or an edit (-rapid.v shows these steps)", steps))
}

// omit counts steps without telling them.
func (s *script) omit(steps int) {
	s.steps += steps
	s.note(fmt.Sprintf("... %d more steps without a fault or an edit", steps))
}

func (s *script) note(line string) { s.lines = append(s.lines, line) }

// end returns the script. The problem may be nil.
func (s *script) end(problem error) string {
	if problem != nil {
		s.note("=> " + strings.ReplaceAll(problem.Error(), "\n", "\n   "))
	}
	return strings.Join(s.lines, "\n")
}

// String is the history as a script.
func (h *history) String() string {
	told := startScript(h.snapshot(h.first))
	if h.isDrawn {
		told = &script{lines: []string{h.snapshot(h.first).GoString()}}
	}
	for from := 0; from < len(h.steps); {
		if h.steps[from].cost != (Budget{}) {
			told.tell(h.steps[from : from+1])
			from++
			continue
		}
		to := from
		for to < len(h.steps) && h.steps[to].cost == (Budget{}) {
			to++
		}
		h.tellNormalSteps(told, from, to)
		from = to
	}
	return scriptTitle + "\n" + told.end(h.problem)
}

// tellNormalSteps tells a series of steps that cost no budget. It leaves out those that would hide
// the failure: the first rollout, and the middle of a series that is long or endless.
func (h *history) tellNormalSteps(told *script, from, to int) {
	const shown = 6 // so many steps at the end show what repeats
	steps, isLast := h.steps[from:to], to == len(h.steps)
	isEndless := isLast && (h.hasNoRest() || h.problem == errOutOfTime)
	isFolded := h.beginsCalmly && !isVerbose()
	switch {
	case isFolded && from == 0 && len(steps) > shown && !isLast && h.steps[to].cost.Edits > 0:
		told.omitStart(len(steps))
	case (isFolded || isEndless) && len(steps) > 3*shown:
		told.tell(steps[:shown])
		told.omit(len(steps) - 2*shown)
		told.tell(steps[len(steps)-shown:])
	default:
		told.tell(steps)
	}
}
