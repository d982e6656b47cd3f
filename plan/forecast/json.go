package forecast

import (
	"cmp"
	"encoding/json"
	"time"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/words"
)

// forecastData is a forecast in JSON.
type forecastData struct {
	Workload      plan.Ref     `json:"workload"`
	Done          bool         `json:"done"`
	Incomplete    bool         `json:"incomplete,omitempty"`
	Reasons       []string     `json:"reasons"`
	Seconds       float64      `json:"seconds"`
	MinAvailable  int          `json:"minAvailable"`
	MaxPods       int          `json:"maxPods"`
	Moments       []momentData `json:"moments"`
	Pods          []podData    `json:"pods"`
	Runs          []runData    `json:"runs,omitempty"`
	Assumptions   []string     `json:"assumptions,omitempty"`
	Change        string       `json:"change,omitempty"`
	AssumedTimes  bool         `json:"assumedTimes,omitempty"`
	DownSeconds   float64      `json:"downSeconds,omitempty"`
	Findings      []Finding    `json:"findings,omitempty"`
	OtherFindings []Finding    `json:"otherFindings,omitempty"`
}

type momentData struct {
	Seconds   float64       `json:"seconds"`
	Available int           `json:"available"`
	Versions  []versionData `json:"versions"`
}

type versionData struct {
	Name        string `json:"name"`
	Available   int    `json:"available"`
	Starting    int    `json:"starting"`
	Terminating int    `json:"terminating"`
	Succeeded   int    `json:"succeeded"`
	Failed      int    `json:"failed"`
}

type podData struct {
	Name    string `json:"name"`
	Version string `json:"version"`
	Node    string `json:"node"`
	Problem string `json:"problem,omitempty"`
}

type runData struct {
	Job       string    `json:"job"`
	Scheduled time.Time `json:"scheduled"`
	Started   time.Time `json:"started"`
	LateBy    float64   `json:"lateBySeconds"`
	Replaced  bool      `json:"replaced"`
}

// MarshalJSON returns the forecast as "kubeplan preview -o json" prints it.
func (f *Forecast) MarshalJSON() ([]byte, error) {
	data := f.data()
	if f.report != nil {
		data.Findings, data.OtherFindings = f.report.findingsOf(f), f.report.otherFindings()
	}
	return json.Marshal(data)
}

// MarshalJSON returns the report as "kubeplan preview -o report" prints it.
func (r *Report) MarshalJSON() ([]byte, error) {
	workloads := []forecastData{}
	for _, f := range r.Forecasts {
		workloads = append(workloads, f.data())
	}
	return json.Marshal(struct {
		Verdict     Severity        `json:"verdict"`
		Incomplete  bool            `json:"incomplete,omitempty"`
		AppliedWith string          `json:"appliedWith,omitempty"`
		Findings    []Finding       `json:"findings"`
		Workloads   []forecastData  `json:"workloads"`
		Removed     []plan.Ref      `json:"removed"`
		NotChecked  []string        `json:"notChecked"`
		Endpoints   []endpointsData `json:"endpoints,omitempty"`
		Unchecked   []plan.Ref      `json:"uncheckedObjects,omitempty"`
	}{
		cmp.Or(r.Worst(), "ok"), r.isCutOff(), r.AppliedWith, append([]Finding{}, r.Findings...), workloads,
		append([]plan.Ref{}, r.Removed...), append([]string{}, r.NotChecked...), endpointsAsData(r.services), r.unchecked,
	})
}

func (f *Forecast) data() forecastData {
	names := f.timeline.VersionNames()
	data := forecastData{
		Workload: f.Workload, Done: f.isDone(), Change: f.change, AssumedTimes: f.hasAssumedTimes, Reasons: []string{},
		Moments: []momentData{}, Pods: []podData{}, Assumptions: f.Assumptions, DownSeconds: f.timeline.Downtime().Seconds(),
		Incomplete: f.isCutOff,
	}
	if !f.isDone() {
		data.Reasons = []string{words.Diagnosis(f.End)}
	}
	if len(f.timeline.Moments) > 0 {
		data.Seconds, data.MinAvailable, data.MaxPods = f.Duration.Seconds(), f.Lowest, f.Highest
	}
	for _, m := range f.timeline.Moments {
		moment := momentData{Seconds: m.After.Seconds(), Available: m.Available, Versions: []versionData{}}
		for i, c := range m.Counts {
			moment.Versions = append(moment.Versions, versionData{names[i], c.Available, c.Starting, c.Terminating, c.Succeeded, c.Failed})
		}
		data.Moments = append(data.Moments, moment)
	}
	for _, l := range f.timeline.Lives {
		data.Pods = append(data.Pods, podData{l.Pod, names[l.Version], l.Node, l.Problem})
	}
	for _, r := range f.timeline.Runs {
		data.Runs = append(data.Runs, runData{r.Job, r.Scheduled, r.Started, f.timeline.LateBy(r).Seconds(), r.Replaced})
	}
	return data
}
