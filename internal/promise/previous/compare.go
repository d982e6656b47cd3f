package main

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

const (
	readyAtEnd  = "ready pods at the end"
	lost        = "lost pods" // see countLoss
	fewestReady = "fewest ready pods"
	withdrawn   = "new withdrawn pods" // of other revisions, after a rollback to the first
	personWaits = "waits for a person"
	created     = "created pods"
	downtime    = "pod-minutes of downtime"
)

type measure struct {
	name    string
	isWorse func(before, after int) bool
}

func isLess(before, after int) bool { return after < before }
func isMore(before, after int) bool { return after > before }

// isMuchMore ignores what another order of a few writes can cause.
func isMuchMore(before, after int) bool { return after > before+3+before/10 }

// measures begins with the most important. A history is listed under the first that is worse.
var measures = []measure{
	{readyAtEnd, isLess},
	{lost, isMore},
	{fewestReady, isLess},
	{withdrawn, isMore},
	{personWaits, isMore},
	{created, isMuchMore},
	{downtime, isMuchMore},
}

// otherRevisions is no measure, since a reader has to say which revisions are right.
const otherRevisions = "other revisions at the end"

// comparison is one history in all versions. The new version is the last.
type comparison []outcome

func (c comparison) latest() outcome { return c[len(c)-1] }

// inAllBases reports whether something holds for each base and the new version.
func (c comparison) inAllBases(holds func(before, after outcome) bool) bool {
	return !slices.ContainsFunc(c[:len(c)-1], func(before outcome) bool { return !holds(before, c.latest()) })
}

func (c comparison) isWorse(m measure) bool {
	return c.inAllBases(func(before, after outcome) bool { return m.isWorse(before.Measures[m.name], after.Measures[m.name]) })
}

func (c comparison) isBetter(m measure) bool {
	return c.inAllBases(func(before, after outcome) bool { return m.isWorse(after.Measures[m.name], before.Measures[m.name]) })
}

// group names what is worse, and the event after which the pods first differ from the last base. It
// is empty if nothing is worse.
func (c comparison) group() string {
	base, latest := c[len(c)-2], c.latest()
	last := len(latest.Steps) - 1
	endsOtherwise := c.inAllBases(func(before, after outcome) bool {
		return before.Steps[last].Pods != after.Steps[last].Pods && after.Measures[readyAtEnd] <= before.Measures[readyAtEnd]
	})
	what := otherRevisions
	if i := slices.IndexFunc(measures, c.isWorse); i >= 0 {
		what = measures[i].name
	} else if !endsOtherwise {
		return ""
	}
	parts := append([]string{what}, latest.Traits...)
	for i, step := range latest.Steps {
		if step.Pods != base.Steps[i].Pods {
			parts = append(parts, fmt.Sprintf("from %q on", step.Event))
			break
		}
	}
	return strings.Join(parts, ", ")
}

// compareFiles reads the outcomes of each version from a file that is named after the version.
func compareFiles(out io.Writer, files []string) error {
	if len(files) < 2 {
		return errors.New("a comparison needs the file of a base and the file of the new version")
	}
	var versions []string
	var outcomes [][]outcome
	for _, file := range files {
		all, err := readOutcomes(file)
		if err != nil {
			return fmt.Errorf("%s: %w", file, err)
		}
		versions, outcomes = append(versions, filepath.Base(file)), append(outcomes, all)
		if !slices.EqualFunc(outcomes[0], all, hasSameEvents) {
			return fmt.Errorf("%s and %s have different histories", files[0], file)
		}
	}
	report(out, versions, outcomes)
	return nil
}

func readOutcomes(file string) (all []outcome, err error) {
	data, err := os.ReadFile(file)
	for line := range strings.Lines(string(data)) {
		var o outcome
		if err := json.Unmarshal([]byte(line), &o); err != nil {
			return nil, err
		}
		all = append(all, o)
	}
	return all, err
}

func hasSameEvents(a, b outcome) bool {
	isSame := func(a, b step) bool { return a.Event == b.Event && a.Details == b.Details }
	return a.Setup == b.Setup && slices.EqualFunc(a.Steps, b.Steps, isSame)
}

// report prints the groups of each kind, and then the totals.
func report(out io.Writer, versions []string, outcomes [][]outcome) {
	byKind := map[string][]comparison{}
	for i, o := range outcomes[0] {
		var c comparison
		for _, version := range outcomes {
			c = append(c, version[i])
		}
		byKind[o.Kind] = append(byKind[o.Kind], c)
	}
	kinds := slices.Sorted(maps.Keys(byKind))
	for _, kind := range kinds {
		groups := map[string][]comparison{}
		for _, c := range byKind[kind] {
			groups[c.group()] = append(groups[c.group()], c)
		}
		delete(groups, "")
		for _, group := range slices.SortedFunc(maps.Keys(groups), byImportance) {
			fmt.Fprintf(out, "%s: %s\n", kind, group)
			printGroup(out, versions, groups[group])
		}
	}
	for _, kind := range kinds {
		fmt.Fprintf(out, "%s, %d histories: %s\n", kind, len(byKind[kind]), strings.Join(versions, " -> "))
		printTotals(out, byKind[kind])
	}
}

func byImportance(a, b string) int {
	rank := func(group string) uint { // the largest for a group without a measure
		return uint(slices.IndexFunc(measures, func(m measure) bool { return strings.HasPrefix(group, m.name) }))
	}
	return cmp.Or(cmp.Compare(rank(a), rank(b)), cmp.Compare(a, b))
}

// printGroup prints the seeds of a group, and its shortest history.
func printGroup(out io.Writer, versions []string, group []comparison) {
	var seeds []uint64
	for _, c := range group {
		seeds = append(seeds, c.latest().Seed)
	}
	shortest := slices.MinFunc(group, func(a, b comparison) int { return len(a.latest().Steps) - len(b.latest().Steps) })
	example := shortest.latest()
	fmt.Fprintf(out, "  seeds %v. Seed %d: %s\n", seeds, example.Seed, example.Setup)
	for i, step := range example.Steps {
		fmt.Fprintf(out, "    %-56s %s\n", step.Event+step.Details, shortest.tell(func(o outcome) any { return o.Steps[i].Pods }))
	}
	for _, m := range measures {
		if shortest.isWorse(m) || shortest.isBetter(m) {
			fmt.Fprintf(out, "  %s: %s\n", m.name, shortest.tell(func(o outcome) any { return o.Measures[m.name] }))
		}
	}
	bases := strings.Join(versions[:len(versions)-1], " -base ")
	fmt.Fprintf(out, "  .ci/previous -base %s -kind %s -show %d\n\n", bases, example.Kind, example.Seed)
}

func printTotals(out io.Writer, all []comparison) {
	for _, m := range measures {
		totals, worse, better := make([]string, len(all[0])), 0, 0
		for i := range totals {
			total := 0
			for _, c := range all {
				total += c[i].Measures[m.name]
			}
			totals[i] = fmt.Sprint(total)
		}
		for _, c := range all {
			if c.isWorse(m) {
				worse++
			} else if c.isBetter(m) {
				better++
			}
		}
		fmt.Fprintf(out, "  %-24s %-28s worse in %d, better in %d\n", m.name, strings.Join(totals, " -> "), worse, better)
	}
}

// tell lists a value of all versions, or only once if they agree.
func (c comparison) tell(value func(outcome) any) string {
	var values []string
	for _, o := range c {
		values = append(values, fmt.Sprint(value(o)))
	}
	if len(slices.Compact(slices.Clone(values))) == 1 {
		return values[0]
	}
	return strings.Join(values, " -> ")
}
