package check

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/kubeplan/kubeplan/internal/input/release"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/finding"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/world"
)

// Each object that a change writes is simulated, checked, or named as not checked. The last group
// is not a list of kinds: it is what is left when the checks have said what they have looked at.

// accountFor returns the changed objects that are left, and the notes that name them.
func (p *change) accountFor(found finding.List) (unchecked []plan.Ref, notes finding.List) {
	isChecked, isRejected := map[plan.Ref]bool{}, map[plan.Ref]bool{}
	for _, f := range found {
		key := release.Key(f.Object)
		isChecked[key] = isChecked[key] || f.Severity == finding.Checked
		isRejected[key] = isRejected[key] || f.Severity == finding.Refusal
	}
	var whole, annotated []plan.Ref
	for _, step := range p.Release.Steps {
		// People apply by hand the definitions that Helm leaves out.
		isLeftOut := step.Phase == release.Skipped && step.Ref.Kind != "CustomResourceDefinition"
		switch key := release.Key(step.Ref); {
		case isLeftOut || isRejected[key]:
		case !isChecked[key] && step.ChangesContent():
			unchecked = append(unchecked, step.Ref)
			if renderAdvice(step) == "" {
				whole = append(whole, step.Ref)
			}
		case changesSettings(step):
			unchecked, annotated = append(unchecked, step.Ref), append(annotated, step.Ref)
		}
	}
	if len(annotated) > 0 {
		notes.NotChecked("the effect of the changed annotations of %s", byKind(annotated))
	}
	if len(whole) > 0 {
		notes.NotChecked("the effect of new or changed objects that were not simulated: %s", byKind(whole))
	}
	return unchecked, notes
}

// byKind names all objects, as in "Role a, b; RoleBinding a".
func byKind(refs []plan.Ref) string {
	names := map[string][]string{}
	spansNamespaces := false
	namespace := ""
	for _, ref := range refs {
		namespace = cmp.Or(namespace, ref.Namespace)
		spansNamespaces = spansNamespaces || ref.Namespace != "" && ref.Namespace != namespace
	}
	for _, ref := range refs {
		name := cmp.Or(ref.Name, "(generated name)")
		if spansNamespaces && ref.Namespace != "" {
			name = ref.Namespace + "/" + name
		}
		names[ref.Kind] = append(names[ref.Kind], name)
	}
	var parts []string
	for _, kind := range slices.Sorted(maps.Keys(names)) {
		parts = append(parts, kind+" "+strings.Join(names[kind], ", "))
	}
	return strings.Join(parts, "; ")
}

// bookkeeping matches the annotations that configure nothing, and those that only the deploy tool
// reads.
var bookkeeping = regexp.MustCompile(`(?i)version|checksum|description|chart|helm\.sh/|argoproj\.io/|fluxcd\.io/|last-applied`)

// changesSettings reports whether annotations change on an object whose controller is not
// simulated. They configure Ingresses, load balancers and cloud identities.
func changesSettings(step *release.Step) bool {
	var changed []string
	switch next := step.Manifest.GetAnnotations(); {
	case world.IsWorkload(step.Ref):
	case step.Previous != nil:
		changed = world.ChangedKeys(step.Previous.GetAnnotations(), next)
	case step.Live != nil: // others may have added some
		changed = slices.DeleteFunc(world.ChangedKeys(step.Live.GetAnnotations(), next), func(key string) bool { return next[key] == "" })
	}
	return len(slices.DeleteFunc(changed, bookkeeping.MatchString)) > 0
}

// noteCharts names the changed objects that stand for other manifests, and says how to get those.
func noteCharts(p *change) (found finding.List) {
	for _, step := range p.Release.Steps {
		if advice := renderAdvice(step); advice != "" && step.Phase != release.Skipped && step.ChangesContent() {
			found.NotChecked("what %s deploys. To check this, render %s", step.Ref, advice)
		}
	}
	return found
}

// renderAdvice says what to render for an object of a GitOps tool. It is empty for other objects.
func renderAdvice(step *release.Step) string {
	const compare = " before and after the change, and preview the results with --apply-with "
	field := func(paths ...string) string {
		for _, path := range paths {
			if value := world.ValueAt(step.Manifest, path); value != nil {
				return fmt.Sprint(" ", value)
			}
		}
		return ""
	}
	switch key := release.Key(step.Ref); key.Kind + "." + key.APIVersion {
	case "HelmRelease.helm.toolkit.fluxcd.io", "HelmChart.helm.cattle.io":
		return "the chart" + field("spec.chart.spec.chart", "spec.chartRef.name", "spec.chart") + " with its values (helm template)" + compare + "helm-controller"
	case "Kustomization.kustomize.toolkit.fluxcd.io":
		return "the path" + field("spec.path") + " (kubectl kustomize)" + compare + "flux"
	case "Application.argoproj.io", "ApplicationSet.argoproj.io":
		return "the source" + field("spec.source.chart", "spec.source.path") + " (helm template or kubectl kustomize)" + compare + "argocd"
	}
	return ""
}
