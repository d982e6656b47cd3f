package workloadtest

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/kubeplan/kubeplan/plan/controllers/workloadtest/internal/state"
)

const (
	// mostHistories is how many problems a report tells with a history. The others get no history.
	mostHistories = 5
	// mostFields is how many differing fields of one object a report shows.
	mostFields = 3
)

// reportReference reports a run without faults that has failed.
func (s *search) reportReference(r *run) {
	if dropKnown(r, map[string]int{}) {
		s.note("No faults were tested, because the scenario already fails without a fault. "+
			"The problem is listed in Known: %s", r.problem)
		return
	}
	title, hint := "The scenario fails without any fault", ""
	if r != s.first {
		title += ", if it begins 1000 days later"
	}
	switch {
	case strings.Contains(r.problem.title, "nil pointer") && r.trace.notFound != "":
		hint = "\nThe last read of the operator has returned NotFound for " + r.trace.notFound + ". " +
			"Check whether the operator goes on with the empty object, or needs a field that the scenario lacks."
	case strings.Contains(r.problem.title, "nil pointer"):
		hint = "\nCheck for an unset field of the reconciler, " +
			"or a field that gets its default from the CustomResourceDefinition. Set that field in the scenario."
	case strings.Contains(r.problem.title, "no index with name"):
		hint = "\nAdd the index of the manager to the Client, with WithIndex."
	case isAboutScheme(r.problem.title):
		hint = "\nCall the AddToScheme of that type's package for the scheme of the Client. " +
			"For all built-in kinds, call clientgoscheme.AddToScheme."
	case r.problem.isRestless && r.problem.advice == "":
		hint = "\nSearch calls the operator after each change, and ignores its predicates. " +
			"If a field is meant to change in each call, add it to Ignore. " +
			"If the operator works on a schedule, set Duration."
	}
	s.Report = fmt.Sprintf("%s:\n\n%s%s", title, describeRun(r), hint)
	if r.operator.Life() != nil {
		s.Report += "\n\n" + s.howToReplay(r)
		// A pod that is on its way would count as stuck. But a timed scenario may never be idle.
		if r.phase.isTimed() || r.world.cluster.next().IsZero() {
			s.noteWaits(r)
		}
	}
}

// report tells the shortest history for each problem that is not known.
func (s *search) report(failed []*run) {
	hits := map[string]int{}
	failed = slices.DeleteFunc(failed, func(r *run) bool { return dropKnown(r, hits) })
	for _, known := range s.first.Known {
		if hits[known] == 0 {
			s.note("No run has the known problem %q. If it is fixed, remove it from Known.", known)
		} else {
			s.note("The known problem %q occurs in %d of the runs.", known, hits[known])
		}
	}
	if s.givenUp != "" {
		s.note("The operator reports an evicted pod, and does not replace it (%s). "+
			"Search assumes that this is intended.", s.givenUp)
	}
	if len(failed) == 0 {
		return
	}
	lengths := map[*run]int{}
	for _, r := range failed {
		lengths[r] = len(r.history.Blocks(r.fault.edit, r.problem.paths()))
	}
	slices.SortStableFunc(failed, func(a, b *run) int { return cmp.Compare(lengths[a], lengths[b]) })
	var text strings.Builder
	told, problems := map[string]bool{}, 0
	for _, r := range failed {
		keys := problemKeys(r)
		if !slices.ContainsFunc(keys, func(key string) bool { return !told[key] }) {
			continue
		}
		for _, key := range keys {
			told[key] = true
		}
		r.problem.shorten()
		problems++
		if problems <= mostHistories {
			fmt.Fprintf(&text, "\n\nrun %s:\n%s", r.fault.name, describeRun(r))
		} else {
			fmt.Fprintf(&text, "\n\nrun %s:\n%s", r.fault.name, r.world.names().Number(r.problem.String()))
		}
	}
	s.Report = fmt.Sprintf("%d of %d runs fail because of one fault:%s\n\n%s",
		len(failed), s.Runs, text.String(), s.howToReplay(failed[0]))
}

func (s *search) howToReplay(r *run) string {
	var parts []string
	for part := range strings.SplitSeq(s.t.Name()+"/"+r.fault.name, "/") {
		parts = append(parts, "^"+regexp.QuoteMeta(part)+"$")
	}
	pattern := strings.ReplaceAll(strings.Join(parts, "/"), "'", `'\''`)
	return fmt.Sprintf("To replay a run with the operator's log: go test -v -run '%s'", pattern)
}

// describeRun tells what has happened since the last edit before the fault, and the problem.
func describeRun(r *run) string {
	return r.world.names().Number(r.history.Describe(r.fault.edit, r.problem.paths()) + r.problem.String())
}

// paths returns the fields that differ.
func (p *problem) paths() map[string]bool {
	paths := map[string]bool{}
	for _, d := range p.differences {
		paths[d.Path] = true
	}
	return paths
}

var numbers = regexp.MustCompile(`\d+`)

// problemKeys say what is wrong, without values. A run is not told if others have shown all of
// that.
func problemKeys(r *run) (keys []string) {
	for _, d := range r.problem.differences {
		keys = append(keys, d.Object+" "+cmp.Or(d.Path, numbers.ReplaceAllString(d.Text, "")))
	}
	if keys != nil {
		return keys
	}
	title, _, _ := strings.Cut(r.problem.title, " is violated: ")
	return []string{numbers.ReplaceAllString(r.world.names().General(title), "")}
}

// shorten keeps the first differing fields of each object.
func (p *problem) shorten() {
	counts := map[string]int{}
	for _, d := range p.differences {
		counts[d.Object]++
	}
	var kept []state.Difference
	shown := map[string]int{}
	for _, d := range p.differences {
		shown[d.Object]++
		if shown[d.Object] <= mostFields || counts[d.Object] == mostFields+1 {
			kept = append(kept, d)
		} else if shown[d.Object] == mostFields+1 {
			text := fmt.Sprintf("%d more fields differ", counts[d.Object]-mostFields)
			kept = append(kept, state.Difference{Object: d.Object, Text: text})
		}
	}
	p.differences = kept
}

// dropKnown removes the known differences from the problem of a run. It reports whether nothing
// remains, and counts for each entry of Known the runs that it matches.
func dropKnown(r *run, hits map[string]int) bool {
	matched := map[string]bool{}
	defer func() {
		for known := range matched {
			hits[known]++
		}
	}()
	isKnown := func(line string) (found bool) {
		line = r.world.names().General(line)
		// Entries that were copied from the reports of earlier versions say that a stuck pod starts.
		earlier := strings.ReplaceAll(line, stageStuck, stageStarting)
		for _, known := range r.Known {
			// The numbers of generated names depend on the history that a report happens to show.
			general := numberedName.ReplaceAllString(known, "*")
			isPart := strings.Contains(line, general) || strings.Contains(earlier, general)
			if isPart && strings.TrimSpace(known) != "" {
				matched[known], found = true, true
			}
		}
		return found
	}
	if isKnown(r.fault.name) || len(r.problem.differences) == 0 && isKnown(r.problem.title) {
		return true
	}
	remaining := slices.DeleteFunc(slices.Clone(r.problem.differences), func(d state.Difference) bool {
		return isKnown(d.String())
	})
	if len(remaining) == 0 {
		return len(r.problem.differences) > 0
	}
	r.problem.differences = remaining
	return false
}

var numberedName = regexp.MustCompile(`#\d+`)
