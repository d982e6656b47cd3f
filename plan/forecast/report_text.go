package forecast

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/input/release"
	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/internal/text"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/words"
)

// String returns the report as text.
func (r *Report) String() string { return r.Text(false) }

// manyForecasts is from how many changed workloads on a line for each is enough.
const manyForecasts = 5

// Text returns the report as text for a terminal, with or without colors: the verdict, the
// findings, the course of each workload that changes, and what was not checked.
func (r *Report) Text(isColored bool) string {
	var paragraphs []string
	if r.AppliedWith != "" || r.Worst() != "" && r.Worst() != Note {
		paragraphs = append(paragraphs, r.verdict()+"\n")
	}
	paragraphs = append(paragraphs, r.findingLines())
	changed, unchanged := r.split()
	lines := ""
	for _, f := range changed {
		switch {
		case len(changed) >= manyForecasts || len(f.timeline.Moments) == 0 && len(f.timeline.Runs) == 0:
			lines += words.OneLine(fmt.Sprintf("%s: %s", f.title(), r.summaryOf(f))) + "\n"
		case len(r.Forecasts) == 1 && r.AppliedWith == "" || f.timeline.Runs != nil: // the runs of a CronJob name it
			paragraphs = append(paragraphs, f.picture(isColored)+withNewline(f.bounds()))
		default:
			paragraphs = append(paragraphs, words.OneLine(f.title())+"\n"+f.picture(isColored)+withNewline(f.bounds()))
		}
	}
	paragraphs = append(paragraphs, lines)
	rest := ""
	for _, line := range append(r.footer(unchanged), r.assumedTimes()...) {
		rest += words.OneLine(line) + "\n"
	}
	return strings.Join(slices.DeleteFunc(append(paragraphs, rest), func(p string) bool { return p == "" }), "\n")
}

// findingLines returns the findings with their fixes.
func (r *Report) findingLines() string {
	var lines strings.Builder
	for _, group := range r.groups() {
		lines.WriteString(words.OneLine(group.lineAbout(listOf(group.objects))) + "\n")
		if group.fix != "" {
			fmt.Fprintf(&lines, "    fix: %s\n", group.fix)
		}
	}
	return lines.String()
}

// String returns the finding in one line, without its fix.
func (f Finding) String() string { return f.lineAbout(f.Object.String()) }

func (f Finding) lineAbout(objects string) string {
	label := string(f.Severity)
	if f.Accepted {
		label = "accepted"
	}
	return fmt.Sprintf("%s: %s: %s [%s]", label, objects, f.Message, f.Reason)
}

// split returns the workloads that change and those that do not. A refused workload is in neither,
// and nor is a hook that does not run.
func (r *Report) split() (changed, unchanged []*Forecast) {
	for _, f := range r.Forecasts {
		switch {
		case f.isRefused || f.isHook && len(f.timeline.Moments) == 0 && f.isUnchanged():
			continue
		case f.isUnchanged() && (len(r.Forecasts) > 1 || r.AppliedWith != ""):
			unchanged = append(unchanged, f)
		default:
			changed = append(changed, f)
		}
	}
	return changed, unchanged
}

// footer returns the lines about what stays, what goes, and what was not checked.
func (r *Report) footer(unchanged []*Forecast) (lines []string) {
	var names []string
	for _, f := range unchanged {
		isSame := func(ref plan.Ref) bool { return release.Key(ref) == release.Key(f.Workload) }
		if !slices.ContainsFunc(r.unchecked, isSame) {
			names = append(names, f.Workload.String())
		}
	}
	if names != nil {
		lines = append(lines, "no pod changes in "+words.Some(names))
	}
	if names = nil; len(r.Removed) > 0 {
		for _, ref := range r.Removed {
			names = append(names, ref.String())
		}
		lines = append(lines, "to be deleted: "+strings.Join(names, ", "))
	}
	for _, note := range r.NotChecked {
		lines = append(lines, "not checked: "+note)
	}
	return lines
}

func withNewline(line string) string {
	if line == "" {
		return ""
	}
	return text.Plain(line) + "\n"
}

// summaryOf returns a forecast in one line. It leaves out the cause if a finding has it already.
func (r *Report) summaryOf(f *Forecast) string {
	isFailure := func(finding Finding) bool { return finding.Severity == Failure && finding.Reason == f.End.Reason }
	if f.isDone() || !slices.ContainsFunc(r.findingsOf(f), isFailure) {
		return f.Summary()
	}
	outcome, _, _ := strings.Cut(f.summary(), "\n")
	return text.Plain(outcome)
}

// title names a workload, and what changes in it.
func (f *Forecast) title() string {
	if f.change == "" {
		return f.Workload.String()
	}
	return fmt.Sprintf("%s (%s)", f.Workload, f.change)
}

// verdict is the report in one sentence. It claims nothing about objects that were not checked.
func (r *Report) verdict() string { return r.verdictWith(func(*Forecast) bool { return true }) }

// verdictWith mentions the downtime of only some workloads.
func (r *Report) verdictWith(isMentioned func(*Forecast) bool) string {
	changed, _ := r.split()
	deleted := generic.Filter(r.Removed, kinds.IsWorkload)
	scope := "no pod changes"
	switch {
	case len(changed) > 0:
		scope = "pods change in " + text.Count(len(changed), "workload")
	case len(deleted) > 0:
		scope = "the change deletes " + text.Count(len(deleted), "workload")
	case len(r.unchecked) > 0:
		scope = "no finding in what was checked"
		if r.Worst() != "" {
			scope = "no simulated pod changes"
		}
	}
	verdict := "OK: " + scope
	switch r.Worst() {
	case Refusal:
		verdict = "Refused: the API server would refuse " + text.Count(r.count(Refusal), "object")
		if slices.ContainsFunc(r.Findings, isRefusedByTool) {
			verdict = "Refused: " + text.Count(r.count(Refusal), "object") + " cannot be applied"
		}
	case Failure:
		verdict = "Failed: the change would cause " + text.Count(r.count(Failure), "failure")
	case Warning:
		verdict = "OK with " + text.Count(r.count(Warning), "warning") + ": " + scope
	}
	if r.Worst() != Refusal && r.Worst() != Failure {
		if r.isCutOff() {
			verdict = "Incomplete: the simulation has ended before the change is rolled out"
		}
		verdict += downtimeOf(slices.DeleteFunc(changed, func(f *Forecast) bool { return f.timeline.Outage == 0 || !isMentioned(f) }))
		if restricted := restrictions(r.Findings); restricted > 0 {
			verdict += "; new settings restrict " + text.Count(restricted, "object")
		}
		if len(r.unchecked) > 0 {
			verdict += "; " + text.Count(len(r.unchecked), "changed object") + " not checked"
		}
	}
	if r.AppliedWith != "" {
		tool, _ := release.Parse(r.AppliedWith) // a caller may have set any name
		verdict += fmt.Sprintf(" (forecast for %s)", cmp.Or(r.tool, tool.Title))
	}
	return words.OneLine(verdict)
}

// restrictions counts the objects with a setting that takes something away.
func restrictions(findings []Finding) int {
	return len(generic.Filter(findings, func(f Finding) bool { return f.Reason == reasons.SettingRestricted && !f.Accepted }))
}

// isCutOff reports whether the end of some rollout is not known.
func (r *Report) isCutOff() bool {
	return slices.ContainsFunc(r.Forecasts, func(f *Forecast) bool { return f.isCutOff })
}

func isRefusedByTool(f Finding) bool {
	return f.Severity == Refusal && (f.Reason == reasons.RefusedByTool || f.Reason == reasons.ObjectExists)
}

// headline is the verdict without the downtime that every update has.
func (r *Report) headline() string {
	return r.verdictWith(func(f *Forecast) bool { return !r.isUsuallyDown(f) })
}

// downtimeOf continues a verdict.
func downtimeOf(down []*Forecast) string {
	if len(down) == 0 {
		return ""
	}
	longest := slices.MaxFunc(down, func(a, b *Forecast) int { return cmp.Compare(a.timeline.Outage, b.timeline.Outage) })
	subject, duration := longest.Workload.Name+" is", "about "+words.Roughly(longest.timeline.Outage)
	if len(down) > 1 {
		subject, duration = fmt.Sprint(len(down), " workloads are"), "up to "+words.Roughly(longest.timeline.Outage)
	}
	if longest.hasAssumedTimes {
		duration += " by assumed start times"
	}
	return fmt.Sprintf("; %s down for %s", subject, duration)
}
