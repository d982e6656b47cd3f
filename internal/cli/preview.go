package cli

import (
	"bytes"
	_ "embed"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/kubeplan/kubeplan/internal/input/manifest"
	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/internal/text"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/forecast"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// preview shows what happens if a change is applied.
func (p program) preview(o previewOptions) (int, error) {
	switch {
	case o.isDrain:
		return p.drain(o)
	case o.target == nil && len(o.manifests) == 0:
		return p.previewDemo(o)
	}
	c, err := p.readChange(o)
	if err != nil {
		return exitError, err
	}
	report, err := p.play(o, c)
	if err != nil {
		return exitError, err
	}
	c.complete(o, report)
	if err := p.print(o, report); err != nil {
		return exitError, err
	}
	status := map[forecast.Severity]int{forecast.Refusal: exitError, forecast.Failure: exitFound}[report.Worst()]
	if o.watch && status != exitError {
		for _, f := range report.Forecasts {
			p.watch(o, f)
		}
	}
	return status, nil
}

// play returns the report for a change.
func (p program) play(o previewOptions, c *change) (report *forecast.Report, err error) {
	settings := forecast.Options{Zone: o.zone, MinAvailable: o.minAvailable, Within: o.within}
	if settings.Kinds, err = p.kindsWithPolicy(o.policy, c.Manifests...); err != nil {
		return nil, err
	}
	q := p.newQuestions(o, c.missing)
	if o.asksServer() {
		settings.Admit, settings.Keys = q.admit, q.keysOf
	}
	meter, done := p.busy("simulating the change", "pods")
	defer done()
	settings.Progress = meter.set
	err = q.inTwoPasses(func() (err error) {
		report, err = forecast.Preview(c.cluster, c.Change, settings)
		return err
	})
	return report, err
}

// complete adds to a report what only the tool knows: what it could not read, and how the user
// weighs the findings.
func (c *change) complete(o previewOptions, report *forecast.Report) {
	report.NotChecked = append(c.notChecked, report.NotChecked...)
	if len(o.manifests) == 0 {
		report.AppliedWith = ""
	}
	o.weigh(report.Findings)
}

// weigh applies --accept and --fail-on to findings, and keeps the worst ones first.
func (o previewOptions) weigh(findings []forecast.Finding) {
	isMild := func(f forecast.Finding) bool { return f.Severity == forecast.Warning || f.Severity == forecast.Note }
	for i := range findings {
		f := &findings[i]
		covers := func(a selection) bool { return a.covers(*f) }
		f.Accepted = slices.ContainsFunc(o.accepted, covers)
		fails := o.failsOnWarnings && f.Severity == forecast.Warning || slices.ContainsFunc(o.failing, covers)
		if fails && isMild(*f) && !f.Accepted {
			f.Severity = forecast.Failure
		}
	}
	order := []forecast.Severity{forecast.Refusal, forecast.Failure, forecast.Warning, forecast.Note}
	slices.SortStableFunc(findings, func(a, b forecast.Finding) int {
		return slices.Index(order, a.Severity) - slices.Index(order, b.Severity)
	})
}

// selection is a value of --accept or --fail-on. Without a name it is for all objects.
type selection struct {
	reason                reasons.Reason
	kind, namespace, name string
}

func parseSelection(value string) (a selection, err error) {
	reason, object, hasObject := strings.Cut(value, "=")
	at := slices.IndexFunc(reasons.All(), func(known reasons.Reason) bool { return strings.EqualFold(string(known), reason) })
	if at < 0 {
		return a, fmt.Errorf("%q is not a known reason: use the word in brackets at the end of a finding, or see docs/reasons.md", reason)
	}
	a.reason = reasons.All()[at]
	switch parts := strings.Split(object, "/"); {
	case !hasObject:
		return a, nil
	case len(parts) == 2 && !slices.Contains(parts, ""):
		a.kind, a.name = parts[0], parts[1]
	case len(parts) == 3 && !slices.Contains(parts, ""):
		a.kind, a.namespace, a.name = parts[0], parts[1], parts[2]
	default:
		return a, errors.New("must be REASON or REASON=KIND/NAME, as in Downtime=deploy/web")
	}
	if kind, isBuiltIn := kinds.Find(a.kind); isBuiltIn {
		a.kind = kind.Name
	}
	return a, nil
}

func (a selection) covers(f forecast.Finding) bool {
	return a.reason == f.Reason &&
		(a.name == "" || a.name == f.Object.Name && strings.EqualFold(a.kind, f.Object.Kind) && (a.namespace == "" || a.namespace == f.Object.Namespace))
}

// print prints a report in the format that was asked for. A file or another program takes any
// format but text, so then the log of the pipeline gets the reasons for the exit status too.
func (p program) print(o previewOptions, report *forecast.Report) error {
	var output bytes.Buffer
	var err error
	switch o.output {
	case "json":
		for _, f := range report.Forecasts {
			err = errors.Join(err, json.NewEncoder(&output).Encode(f))
		}
	case "report":
		err = json.NewEncoder(&output).Encode(report)
	case "markdown":
		output.WriteString(report.Markdown())
	case "html":
		output.WriteString(report.HTML())
	case "svg":
		output.WriteString(report.SVG())
	default:
		_, err = io.WriteString(p.stdout, report.Text(p.stdoutTerminal))
		return err
	}
	isPartial := o.output == "json" || o.output == "svg" // they have no place for the rest of the report
	for _, f := range report.Findings {
		isNews := f.Severity == forecast.Warning || f.Reason == reasons.SettingRestricted
		if !f.Accepted && (f.Severity == forecast.Refusal || f.Severity == forecast.Failure || isPartial && isNews) {
			fmt.Fprintln(p.stderr, text.OneLine(f.String()))
		}
	}
	if isPartial {
		for _, ref := range report.Removed {
			fmt.Fprintln(p.stderr, "to be deleted:", text.OneLine(ref.String()))
		}
		for _, note := range report.NotChecked {
			fmt.Fprintln(p.stderr, "not checked:", text.OneLine(note))
		}
	}
	_, writeErr := output.WriteTo(p.stdout)
	return errors.Join(err, writeErr)
}

// kindsWithPolicy returns all kinds with the policies in a file. It warns if none of them is for
// the workloads that change. No file: nil.
func (p program) kindsWithPolicy(file string, change ...plan.Object) ([]workloads.Kind, error) {
	if file == "" {
		return nil, nil
	}
	policy, err := p.readPolicy(file)
	if err != nil {
		return nil, err
	}
	var changed []workloads.Kind
	for _, obj := range change {
		kind, _ := workloads.Find(plan.KindOf(obj).Kind)
		for _, name := range append([]string{kind.Name}, kind.Observes...) { // a Deployment has ReplicaSets
			if kind, found := workloads.Find(name); found {
				changed = append(changed, kind)
			}
		}
	}
	kinds, err := workloads.WithPolicies(file, policy, workloads.All()...)
	if err != nil || len(changed) == 0 {
		return kinds, err
	}
	if _, unused := workloads.WithPolicies(file, policy, changed...); unused != nil {
		fmt.Fprintf(p.stderr, "warning: %v, and the change contains no such workload\n", unused)
	}
	return kinds, nil
}

//go:embed demo.yaml
var demo []byte

const demoNotice = `This is an example on a simulated cluster: 6 pods get a new image.
Preview a change of your own: %[1]s preview -f FILE, or %[1]s preview deploy/NAME --image CONTAINER=IMAGE

`

// previewDemo previews a change in a cluster that exists only in memory.
func (p program) previewDemo(o previewOptions) (int, error) {
	fmt.Fprintf(p.stderr, demoNotice, p.name)
	before, after, _ := bytes.Cut(demo, []byte("\n---\n"))
	running, errBefore := manifest.Items(manifest.Input{Name: "demo.yaml", Data: before})
	changed, errAfter := manifest.Items(manifest.Input{Name: "demo.yaml", Data: after})
	if err := errors.Join(errBefore, errAfter); err != nil {
		return exitError, err
	}
	cluster, err := forecast.Running(p.now(), running[0].Object)
	if err != nil {
		return exitError, err
	}
	report, err := forecast.Preview(cluster, forecast.Change{Manifests: []plan.Object{changed[0].Object}}, forecast.Options{})
	if err != nil {
		return exitError, err
	}
	report.AppliedWith = ""
	return exitOK, p.print(o, report)
}
