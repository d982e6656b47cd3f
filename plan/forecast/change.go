package forecast

import (
	"errors"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/kubeplan/kubeplan/internal/input/manifest"
	"github.com/kubeplan/kubeplan/internal/input/release"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/apply"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/check"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/play"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/world"
	"github.com/kubeplan/kubeplan/plan/snapshot"
	"github.com/kubeplan/kubeplan/plan/why"
)

// Change is a set of manifests, and how they are applied.
type Change struct {
	// Manifests are the objects as their files have them: see [Manifests].
	Manifests []plan.Object
	// Previous are the manifests of the last release, if they are known. They tell which fields and
	// which objects the change removes.
	Previous []plan.Object
	// ApplyWith is a value of the flag --apply-with, such as "kubectl", "argocd" or "helm4,wait".
	// If it is empty, labels, annotations and field managers decide, and nothing is pruned. See
	// https://github.com/kubeplan/kubeplan/blob/main/docs/preview.md#how-the-change-is-applied.
	ApplyWith string

	// Stored and Refused are the answers of an API server to a dry run of the manifests: the
	// objects as it would store them, and its reasons for the others. The simulation decides on the
	// objects that are in neither.
	Stored  []plan.Object
	Refused map[plan.Ref]string

	// Origins say where the manifests are written: see [ReadChange]. They are optional.
	Origins map[plan.Ref]Origin
}

// Origin is what the text of a manifest shows, and the object does not. Place is the template of a
// chart, or else the file. RepeatedKeys names the YAML keys that the change writes twice.
type Origin = release.Origin

// ReadChange reads the new manifests and those of the last release, as [Manifests] does, and notes
// their origins. previous is nil if the last release is not known.
func ReadChange(namespace string, manifests, previous []byte) (Change, error) {
	items, err := manifest.Manifests(manifest.Input{Data: manifests})
	oldItems, errPrevious := manifest.Manifests(manifest.Input{Data: previous})
	change := Change{Manifests: manifest.Objects(items, namespace)}
	if previous != nil {
		change.Previous = append([]plan.Object{}, manifest.Objects(oldItems, namespace)...)
	}
	change.Origins = release.Origins(items, oldItems)
	return change, errors.Join(err, errPrevious)
}

// Manifests reads YAML or JSON, as "helm template" and "kubectl kustomize" print it. Objects that
// name no namespace get this one, or "default".
func Manifests(namespace string, data []byte) ([]plan.Object, error) {
	items, err := manifest.Manifests(manifest.Input{Data: data})
	return manifest.Objects(items, namespace), err
}

// Preview says what happens if a change is applied to a cluster. A refused object is a finding of
// the report. An error means that there is no report: the input is incomplete or exceeds a limit.
func Preview(cluster *snapshot.Cluster, change Change, options Options) (*Report, error) {
	r, err := newRequest(cluster, change, options)
	if err != nil {
		return nil, err
	}
	return reportOn(r, options)
}

func newRequest(cluster *snapshot.Cluster, change Change, options Options) (*apply.Request, error) {
	if limit := options.MinAvailable; limit != nil {
		if _, err := intstr.GetScaledValueFromIntOrPercent(limit, 1, true); err != nil {
			return nil, fmt.Errorf("MinAvailable: %q must be a number or a percentage", limit)
		}
	}
	r := &apply.Request{
		World:    world.New(world.WithPrevious(cluster, change.Previous), options.shared()),
		Previous: change.Previous, IsToolNamed: change.ApplyWith != "",
		Stored: map[plan.Ref]plan.Object{}, Refused: byKey(change.Refused), Origins: byKey(change.Origins),
	}
	r.Manifests = change.Manifests
	for _, obj := range change.Stored {
		r.Stored[world.KeyOf(obj)] = obj
	}
	var err error
	r.Release, err = release.Of(release.Input{
		ApplyWith: change.ApplyWith, Manifests: change.Manifests, Previous: change.Previous, Origins: change.Origins,
		Find: r.FindObserved,
	})
	return r, err
}

// byKey returns a map in which an object is found in any version of its API.
func byKey[T any](byRef map[plan.Ref]T) map[plan.Ref]T {
	found := map[plan.Ref]T{}
	for ref, value := range byRef {
		found[release.Key(ref)] = value
	}
	return found
}

// reportOn is the pipeline: it validates the manifests, simulates the valid ones, judges the
// outcome, and builds the report, which the other files of this package render.
func reportOn(r *apply.Request, options Options) (*Report, error) {
	found, invalid := check.Manifests(r)
	result, err := r.Run(invalid)
	if err != nil {
		return nil, err
	}
	judgment := check.Change(result, found, check.Limits{MinAvailable: options.MinAvailable, Within: options.Within})

	report := &Report{
		AppliedWith: string(r.Release.Tool.Family), Removed: r.Removed(),
		tool: r.Release.Tool.Title, services: judgment.Services, unchecked: judgment.Unchecked,
	}
	report.Findings, report.NotChecked = export(judgment.Findings)
	for _, step := range result.WorkloadSteps() {
		f := report.forecastOfStep(result, step)
		f.report = report
		report.Forecasts = append(report.Forecasts, f)
	}
	return report, nil
}

// forecastOfStep returns the forecast for a workload of the change, also if it was not simulated.
func (r *Report) forecastOfStep(result *apply.Result, step *release.Step) *Forecast {
	if m := result.RolloutOf(step); m != nil {
		f := forecastOf(m.Outcome)
		f.showServices(r.services, m.Outcome)
		f.change, f.isHook = changeOf(m.Outcome), m.Write.IsHook
		return f
	}
	f := &Forecast{Workload: step.Ref, isRefused: result.IsRefused(step), isHook: step.IsHook}
	switch {
	case f.isRefused:
		f.End = why.Answer{State: why.Stuck, Workload: step.Ref, Summary: r.findingsOf(f)[0].Message}
	case slices.ContainsFunc(result.Refusals, func(other apply.Refusal) bool { return other.Step == step }):
		f.End = play.DoneOnPurpose(step.Ref, "not simulated")
	default:
		f.End = play.DoneOnPurpose(step.Ref, result.Release.Tool.Title+" does not apply this workload in this change")
	}
	return f
}
