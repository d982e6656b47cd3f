// Package history records what happens in a run of Search, and tells the part that explains a
// problem.
package history

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/kubeplan/kubeplan/plan/controllers/workloadtest/internal/state"
)

// History is what has happened in a run. Its zero value is ready for use.
type History struct {
	// Output gets each line at once, with its time and all changes. It may be nil.
	Output io.Writer

	lines     []line
	edit      int      // the number of the last edit
	podEvents []string // that the next line tells
	started   time.Time
}

// line is a line of the history. Its indentation says what it belongs to.
type line struct {
	edit    int
	text    string
	changes []state.Change
}

// BeginEdit notes that the following lines come after the next edit.
func (h *History) BeginEdit() { h.edit++ }

// Tell adds a line.
func (h *History) Tell(format string, args ...any) { h.add(fmt.Sprintf(format, args...), nil) }

// TellWrite adds a write of the operator.
func (h *History) TellWrite(text string, changes []state.Change) { h.add("    "+text, changes) }

// NotePod notes what has happened to a pod, for the next call of TellPods.
func (h *History) NotePod(name, event string) { h.podEvents = append(h.podEvents, name+" "+event) }

// ForgetPods drops what NotePod has noted.
func (h *History) ForgetPods() { h.podEvents = nil }

// TellPods tells what a step of the cluster has done to pods.
func (h *History) TellPods() {
	const most = 6
	if events := h.podEvents; len(events) > most {
		h.Tell("  pods: %s, and %d more", strings.Join(events[:most], ", "), len(events)-most)
	} else if len(events) > 0 {
		h.Tell("  pods: %s", strings.Join(events, ", "))
	}
	h.podEvents = nil
}

func (h *History) add(text string, changes []state.Change) {
	h.lines = append(h.lines, line{h.edit, text, changes})
	if h.Output == nil {
		return
	}
	if h.started.IsZero() {
		h.started = time.Now()
	}
	if !strings.HasPrefix(text, "    ") {
		text += fmt.Sprintf(" (at %s)", time.Since(h.started))
	}
	fmt.Fprintln(h.Output, text)
	for _, c := range changes {
		fmt.Fprintln(h.Output, "        "+c.Text)
	}
}

// A history shows this many blocks before the fault, after the fault, and at its end.
const blocksBefore, blocksAfter, blocksAtEnd = 5, 10, 6

// Describe tells what has happened since an edit, and leaves out the middle of long parts.
// differing are the paths of the fields that are wrong in the end.
func (h *History) Describe(edit int, differing map[string]bool) string {
	blocks := h.Blocks(edit, differing)
	at := slices.IndexFunc(blocks, func(block string) bool { return strings.Contains(block, " !! ") })
	skip := func(from, to int) {
		if to-from > 1 {
			blocks = slices.Replace(blocks, from, to, fmt.Sprintf("  (%d more steps)\n", to-from))
		}
	}
	skip(max(at, 0)+blocksAfter, len(blocks)-blocksAtEnd)
	skip(1, at-blocksBefore)
	return strings.Join(blocks, "")
}

// Blocks returns the calls since an edit with what they have done, and the other lines, without
// repetitions. A run that has ended before that edit is told from its start.
func (h *History) Blocks(edit int, differing map[string]bool) []string {
	var blocks []string
	for _, line := range h.lines {
		text := line.text + state.DescribeChanges(line.changes, differing) + "\n"
		switch {
		case line.edit < edit && h.edit >= edit:
		case strings.HasPrefix(text, "    ") && len(blocks) > 0:
			blocks[len(blocks)-1] += text
		default:
			blocks = append(blocks, text)
		}
	}
	blocks = slices.DeleteFunc(blocks, func(block string) bool { // these calls have done nothing
		return strings.HasPrefix(block, "  reconcile") && strings.Count(block, "\n") == 1
	})
	var distinct []string
	for i := 0; i < len(blocks); i++ {
		block, same := blocks[i], 0
		for ; i+1 < len(blocks) && blocks[i+1] == block; i++ {
			same++
		}
		if same == 1 {
			block += "  the same again\n"
		} else if same > 1 {
			block += fmt.Sprintf("  the same again, %d times\n", same)
		}
		distinct = append(distinct, block)
	}
	return distinct
}
