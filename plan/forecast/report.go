package forecast

import (
	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/input/release"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/check"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/finding"
	"github.com/kubeplan/kubeplan/plan/why"
)

// Report is what happens if a whole change is applied.
type Report struct {
	// AppliedWith is the tool that was assumed, without its version and options: "kubectl",
	// "server-side", "helm", "argocd" or "flux".
	AppliedWith string
	// Findings are sorted by their severity, the worst first.
	Findings []Finding
	// Forecasts has one forecast for each workload of the change, in their order.
	Forecasts []*Forecast
	// Removed are the objects that the tool deletes.
	Removed []plan.Ref
	// NotChecked says what the report could not check, and what it assumes instead.
	NotChecked []string

	tool      string           // in a sentence
	services  []check.Followed // whose endpoints change
	unchecked []plan.Ref       // the changed objects that no check has looked at
}

// Finding is a problem that a change brings.
type Finding struct {
	Severity Severity `json:"severity"`
	// Reason is the stable name of the problem. All reasons are listed in
	// https://github.com/kubeplan/kubeplan/blob/main/docs/reasons.md.
	Reason  why.Reason `json:"reason"`
	Object  plan.Ref   `json:"object"`
	Message string     `json:"message"`
	Fix     string     `json:"fix,omitempty"`
	// Accepted is for the caller to set. An accepted finding does not count for the verdict.
	Accepted bool `json:"accepted,omitempty"`
}

// Severity says how bad a finding is.
type Severity string

const (
	Refusal Severity = "refusal" // the API server refuses an object
	Failure Severity = "failure" // a rollout does not end, or a limit is broken
	Warning Severity = "warning" // the change succeeds, and may do harm
	Note    Severity = "note"    // the change works as designed, and a reviewer should know how
)

var severities = []Severity{Refusal, Failure, Warning, Note}

// Worst returns the severity of the worst finding that is not accepted, or "" if there is none.
func (r *Report) Worst() Severity {
	for _, severity := range severities {
		if r.count(severity) > 0 {
			return severity
		}
	}
	return ""
}

func (r *Report) count(severity Severity) (number int) {
	for _, finding := range r.Findings {
		if finding.Severity == severity && !finding.Accepted {
			number++
		}
	}
	return number
}

// findingsOf returns the findings about a workload.
func (r *Report) findingsOf(f *Forecast) []Finding {
	return generic.Filter(r.Findings, func(finding Finding) bool { return release.Key(finding.Object) == release.Key(f.Workload) })
}

// otherFindings returns the findings about objects that have no forecast.
func (r *Report) otherFindings() []Finding {
	hasForecast := map[plan.Ref]bool{}
	for _, f := range r.Forecasts {
		hasForecast[release.Key(f.Workload)] = true
	}
	return generic.Without(r.Findings, func(finding Finding) bool { return hasForecast[release.Key(finding.Object)] })
}

// reportOf returns a report with nothing but some forecasts.
func reportOf(forecasts []*Forecast) *Report {
	r := &Report{Forecasts: forecasts}
	for _, f := range forecasts {
		if f.report != nil {
			r.Findings = append(r.Findings, f.report.findingsOf(f)...)
		}
		r.NotChecked = append(r.NotChecked, f.Assumptions...)
	}
	r.NotChecked = generic.Distinct(r.NotChecked)
	return r
}

// export returns the findings of the checks, the worst first, and apart from them the open
// questions.
func export(found finding.List) (findings []Finding, notChecked []string) {
	for _, f := range found.Sorted() {
		if f.Severity == finding.Unchecked {
			notChecked = append(notChecked, f.Message)
		}
		if f.Reason == "" {
			continue
		}
		findings = append(findings, Finding{
			Severity: Severity(f.Severity), Reason: f.Reason, Object: f.Object, Message: f.Message, Fix: f.Fix,
		})
	}
	return findings, notChecked
}
