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
	const repeating = 6 // so many steps at the end show what repeats
	isEndless := h.hasNoRest() || h.problem == errOutOfTime
	for i, s := range h.steps {
		isOmitted := isEndless && i >= h.played+repeating && i < len(h.steps)-repeating
		if !isOmitted {
			told.step(s.text, s.log)
		} else if i == h.played+repeating {
			told.omit(len(h.steps) - repeating - i)
		}
	}
	return scriptTitle + "\n" + told.end(h.problem)
}
