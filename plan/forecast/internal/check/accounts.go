package check

import (
	"cmp"
	"fmt"
	"maps"
	"reflect"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/input/release"
	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/finding"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/words"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/world"
	"github.com/kubeplan/kubeplan/plan/sim/apiserver"
)

// Each object that a change writes or deletes is simulated, checked, or named as not checked. The
// last group is not a list of kinds: it is what is left when the checks have said what they have
// looked at. Of an object that counts as checked, each changed field is read by a check, or named.

// edit is what a change does to an existing object.
type edit struct {
	before, after map[string]any
	differences   []objects.Difference // without the bookkeeping
}

// editOf compares two manifests, or else the live object with what the tool makes of it.
func editOf(step *release.Step) (e edit) {
	var before, after plan.Object
	switch {
	case step.Previous != nil:
		before, after = step.Previous, step.Manifest
	case step.Live != nil && !step.IsRecreated:
		before = step.Live
		after, _ = step.Merged() // an error is a refusal
	}
	if after == nil || reflect.DeepEqual(before, after) {
		return e
	}
	e.before, e.after = asStored(before), asStored(after)
	e.differences = generic.Without(objects.Differences(e.before, e.after), func(d objects.Difference) bool {
		// Charts add labels all the time. Only those of a Namespace switch something on.
		isNewLabel := d.Before == nil && strings.Contains(d.Path, ".labels.") && step.Ref.Kind != "Namespace"
		return isNewLabel || d.Path == ".apiVersion" || world.Bookkeeping.MatchString(d.Path)
	})
	return e
}

// asStored returns the fields of an object with their defaults, so that writing a default out is no
// change. That is not worth its time for workloads, whose fields all count as read.
func asStored(obj plan.Object) map[string]any {
	if ref := plan.RefTo(obj); world.IsStored(ref) && !world.IsWorkload(ref) {
		if decoded, err := release.Decode(obj); err == nil {
			apiserver.Default(decoded)
			obj = decoded
		}
	}
	return objects.Fields(obj)
}

// readFields matches the paths that the simulation or a check reads, each after its kind. Of a Role
// and a CustomResourceDefinition, checkSettings names what matters more than a path.
var readFields = regexp.MustCompile(`^(` + strings.Join([]string{
	`(Deployment|ReplicaSet|StatefulSet|DaemonSet|Job|CronJob)\.`,
	`(Secret|ConfigMap)\.(data|binaryData|type)`,
	`Service\.spec\.(selector|clusterIP|publishNotReady|allocateLoad|ports(\[[^.]*)?(\.(port|targetPort|protocol))?$)`,
	`Ingress\.spec\.(defaultBackend|rules.*(\.backend\.service|\.host$|\.paths?$|\.paths\[\d+\]$)|rules$)`,
	`HorizontalPodAutoscaler\.spec\.(minReplicas|maxReplicas|scaleTargetRef)`,
	`PodDisruptionBudget\.spec\.(minAvailable|maxUnavailable|selector)`,
	`(PersistentVolumeClaim|ResourceQuota|Node)\.spec`,
	`Namespace\.metadata\.labels\.pod-security`,
	`(Role|ClusterRole)\.rules`,
	`CustomResourceDefinition\.`,
}, "|") + `)`)

// unreadFields names the changed fields of an object that no check has read. It shows no values
// that may be secret, such as those of a custom resource.
func (p *change) unreadFields(step *release.Step, named []string) []string {
	names := p.unreadKeys(step, named)
	for _, d := range p.edits[step].differences {
		switch name := strings.TrimPrefix(d.Path[1:], "metadata."); {
		case slices.Contains(named, d.Path), !kinds.IsCustom(step.Ref) && readFields.MatchString(step.Ref.Kind+d.Path):
			continue
		case kinds.IsCustom(step.Ref) || !isShort(d.Before) || !isShort(d.After) || mayBeSecret.MatchString(name):
			names = append(names, name)
		default:
			names = append(names, name+" "+other(objects.Texts(d.Before, ""), objects.Texts(d.After, "")))
		}
	}
	return names
}

var mayBeSecret = regexp.MustCompile(`(?i)annotations|containers|url|parameters|options|attributes`)

// isShort is false for a certificate, and for a value that is or contains a map.
func isShort(value any) bool {
	text := fmt.Sprint(value)
	return len(text) <= 60 && !strings.Contains(text, "map[")
}

// accountFor returns the changed objects that are left, and the notes that name them.
func (p *change) accountFor(found finding.List) (unchecked []plan.Ref, notes finding.List) {
	isChecked, isRejected := map[plan.Ref]bool{}, map[plan.Ref]bool{}
	named := map[plan.Ref][]string{}
	for _, f := range found {
		key := release.Key(f.Object)
		if f.Severity == finding.Named {
			named[key] = append(named[key], f.Variant)
		}
		isChecked[key] = isChecked[key] || f.Severity == finding.Checked
		isRejected[key] = isRejected[key] || f.Severity == finding.Refusal
	}
	var whole, partly []plan.Ref
	fields := map[plan.Ref][]string{}
	for _, step := range p.Release.Steps {
		// People apply by hand the definitions that Helm leaves out.
		isLeftOut := step.Phase == release.Skipped && step.Ref.Kind != "CustomResourceDefinition"
		key := release.Key(step.Ref)
		fields[step.Ref] = p.unreadFields(step, named[key])
		switch {
		case isLeftOut || isRejected[key]:
		case !isChecked[key] && step.ChangesContent():
			unchecked = append(unchecked, step.Ref)
			if renderAdvice(step) == "" {
				whole = append(whole, step.Ref)
			}
		case fields[step.Ref] != nil:
			unchecked, partly = append(unchecked, step.Ref), append(partly, step.Ref)
		}
	}
	if len(partly) > 0 {
		notes.NotChecked("the effect of changed fields: %s", byKind(partly, fields))
	}
	if len(whole) > 0 {
		notes.NotChecked("the effect of new or changed objects that were not simulated: %s", byKind(whole, fields))
	}
	deleted := p.uncheckedDeletions()
	if len(deleted) > 0 {
		notes.NotChecked("the effect of deleting objects that were not simulated: %s", byKind(deleted, nil))
	}
	return generic.Distinct(append(unchecked, deleted...)), notes
}

// uncheckedDeletions returns the deleted objects whose effect no simulation shows. An operator can
// delete pods and data that have no ownerReference, and a storage driver can delete a disk.
func (p *change) uncheckedDeletions() (refs []plan.Ref) {
	for _, step := range p.deletions() {
		isSimulated := world.IsStored(step.Ref) && step.Ref.Kind != "PersistentVolume"
		isRoutine := step.IsRecreated && (step.IsNew() || step.WasHook()) // each release replaces its hooks
		if !isSimulated && !isRoutine {
			refs = append(refs, step.Ref)
		}
	}
	return generic.Distinct(refs)
}

// byKind names all objects, with their fields, as in "Role a, b; Service a (spec.type ...)".
func byKind(refs []plan.Ref, fields map[plan.Ref][]string) string {
	names := map[string][]string{}
	namespaces := sets.New[string]()
	for _, ref := range refs {
		namespaces.Insert(ref.Namespace)
	}
	spansNamespaces := len(namespaces.Delete("")) > 1
	for _, ref := range refs {
		name := cmp.Or(ref.Name, "(generated name)")
		if spansNamespaces && ref.Namespace != "" {
			name = ref.Namespace + "/" + name
		}
		if fields[ref] != nil {
			name += " (" + words.Some(fields[ref]) + ")"
		}
		names[ref.Kind] = append(names[ref.Kind], name)
	}
	var parts []string
	for _, kind := range slices.Sorted(maps.Keys(names)) {
		parts = append(parts, kind+" "+strings.Join(names[kind], ", "))
	}
	return strings.Join(parts, "; ")
}

// referable matches the paths that other objects may name or select.
var referable = regexp.MustCompile(`\.ports(\[[^.]*)?(\.(name|port|containerPort))?$|\.labels\.`)

// noteUnreadReferrers names what a change takes from a real cluster, and what other objects may
// refer to. Such objects are not listed: most users may not read webhooks or bindings.
func noteUnreadReferrers(p *change) (found finding.List) {
	isTaken := func(d objects.Difference) bool { return d.Before != nil && referable.MatchString(d.Path) }
	var targets []plan.Ref
	for _, step := range slices.Concat(p.Release.Steps, p.Release.Dropped) {
		isTarget := slices.Contains([]string{"Service", "ServiceAccount", "Role", "ClusterRole"}, step.Ref.Kind)
		isLost := isTarget && slices.Contains(p.Removed(), step.Ref) ||
			(isTarget || world.IsWorkload(step.Ref)) && slices.ContainsFunc(p.edits[step].differences, isTaken)
		if isLost && step.IsObserved() {
			targets = append(targets, step.Ref)
		}
	}
	if targets != nil {
		found.NotChecked("whether routes, webhooks, monitors, NetworkPolicies or bindings that were not read "+
			"refer to the old names, labels or ports of %s", byKind(targets, nil))
	}
	return found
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
		return "the source" + field("spec.source.chart", "spec.source.path") +
			" (helm template --include-crds, or kubectl kustomize)" + compare + "argocd"
	}
	return ""
}
