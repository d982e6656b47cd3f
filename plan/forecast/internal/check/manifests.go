package check

import (
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/input/manifest"
	"github.com/kubeplan/kubeplan/internal/input/release"
	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/internal/text"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/apply"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/finding"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/words"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/world"
)

// removedAPI finds an API version that Kubernetes no longer serves. If the last release has it too,
// the cluster may be old enough.
func removedAPI(p *apply.Request, step *release.Step) finding.List {
	removal, isRemoved := kinds.Removed(step.Ref.APIVersion, step.Ref.Kind)
	if !isRemoved {
		return nil
	}
	message := fmt.Sprintf("Kubernetes %s and later do not serve %s in the API version %s", removal.Release, text.Plural(step.Ref.Kind), step.Ref.APIVersion)
	if removal.Successor != "" {
		message += ". Use " + removal.Successor
	}
	hasVersion := func(obj plan.Object) bool { return plan.KindOf(obj).APIVersion == step.Ref.APIVersion }
	// Without the last release, a workload in the successor shows that the cluster has moved on.
	isKnown := p.Previous != nil || world.IsWorkload(step.Ref)
	if isKnown && !slices.ContainsFunc(p.Previous, hasVersion) && (step.Live == nil || !hasVersion(step.Live)) {
		return refuse(p.Observed, step, reasons.APIVersionRemoved, message)
	}
	return warn(step, reasons.APIVersionRemoved, message)
}

// unknownFields finds the fields that the change adds and that the API does not have. kubectl and a
// server-side apply refuse them. Helm 3 and Argo CD send them, and the API server drops them.
func unknownFields(p *apply.Request, step *release.Step) (found finding.List) {
	if !world.IsSimulated(step.Ref) {
		return nil
	}
	var mistakes []string
	fields, before := manifest.UnknownFieldsOf(step.Manifest), []manifest.Field(nil)
	if len(fields) > 0 && step.Previous != nil {
		before = manifest.UnknownFieldsOf(step.Previous)
	}
	for _, f := range fields {
		isOld := slices.ContainsFunc(before, func(old manifest.Field) bool { return old.Path == f.Path })
		switch {
		case slices.Contains(before, f):
		case isOld || f.Exists(step.Live) || f.Exists(p.Stored[release.Key(step.Ref)]):
			found.NotChecked("the effect of the field %q in %s, which this build of kubeplan does not know. "+
				"A cluster without the field, or without its feature gate, refuses or drops it", f.Path, step.Ref)
		default:
			mistakes = append(mistakes, fmt.Sprintf("unknown field %q", f.Path))
		}
	}
	message := strings.Join(mistakes, "; ") + ". That is a typing error, or a field of a newer Kubernetes than this build of kubeplan knows"
	switch {
	case len(mistakes) == 0:
		return found
	case step.Tool.DropsUnknownFields:
		message += ". " + step.Tool.Title + " drops a field that it does not know"
		return append(found, warn(step, reasons.UnknownField, message)...)
	case dropsUnknownFields(step):
		message += ". A field that the API server does not know has no effect, and a server-side apply would refuse it"
		return append(found, warn(step, reasons.UnknownField, message)...)
	}
	return append(found, refuse(p.Observed, step, reasons.UnknownField, message)...)
}

func dropsUnknownFields(step *release.Step) bool {
	return step.Tool.DropsUnknownFields || step.Manager == "" && step.Tool.SendsUnknownFields
}

// conflicts finds what managedFields show of the conflicts of a server-side apply.
func conflicts(r *apply.Request, step *release.Step) finding.List {
	var owned []string
	for _, conflict := range step.Conflicts() {
		owned = append(owned, fmt.Sprintf("%s (owned by %s)", strings.TrimPrefix(conflict.Path, "."), conflict.Manager))
	}
	if len(owned) == 0 {
		return nil
	}
	return refuse(r.Observed, step, reasons.FieldConflict,
		"a server-side apply may not change the fields of other managers: "+words.Some(owned))
}

// invalidBeforeTakeover finds a manifest that does not go with the fields of the last manager.
func invalidBeforeTakeover(r *apply.Request, step *release.Step) finding.List {
	if !step.TakesOver() || step.IsForced {
		return nil
	}
	err := invalidity(step.MergedBeforeTakeover, step)
	if err == nil || invalidity(step.Merged, step) != nil { // the simulation reports the latter
		return nil
	}
	return refuse(r.Observed, step, reasonOfRefusal(step, err.Error()), err.Error()).WithFix(
		"The fields of the last field manager stay until the first server-side apply has succeeded. " +
			"Apply the old manifest first.")
}

// tooLong finds a manifest that is too large for a client-side apply. Only an explicit kubectl
// makes that certain: Argo CD may be set to server-side apply for the whole application.
func tooLong(p *apply.Request, step *release.Step) finding.List {
	if !p.IsToolNamed || !step.UsesKubectlApply() || !release.IsTooLong(step.Manifest) || step.Previous != nil && release.IsTooLong(step.Previous) {
		return nil
	}
	const message = "the manifest is too large for the last-applied-configuration annotation (limit: 256 KiB), so a client-side apply fails"
	if p.Release.Tool.Family == release.Kubectl {
		return refuse(p.Observed, step, reasons.ManifestTooLarge, message)
	}
	return warn(step, reasons.ManifestTooLarge, message)
}

// immutable are the fields that people trip over in kinds that the simulated API server does not
// validate. A field that one of the two versions lacks may have a default, so it is not compared,
// unless its name ends in "!".
var immutable = map[string][]string{
	"RoleBinding":              {"roleRef.kind", "roleRef.name"},
	"ClusterRoleBinding":       {"roleRef.kind", "roleRef.name"},
	"CustomResourceDefinition": {"spec.scope", "spec.names.kind"},
	"StorageClass":             {"provisioner", "parameters!", "reclaimPolicy", "volumeBindingMode"},
	"CSIDriver":                {"spec.attachRequired", "spec.volumeLifecycleModes"},
	"PriorityClass":            {"value", "preemptionPolicy"},
	"RuntimeClass":             {"handler"},
	"IngressClass":             {"spec.controller"},
}

// changedImmutable compares an object with its old version.
func changedImmutable(r *apply.Request, step *release.Step) (found finding.List) {
	old := step.Previous
	if !kinds.IsBuiltIn(step.Ref) || immutable[step.Ref.Kind] == nil || step.IsRecreated {
		return nil
	}
	if step.Live != nil {
		old, _ = manifest.Unstructured(step.Live)
	}
	if old == nil || step.Live == nil && step.WasHook() {
		return nil
	}
	var changed []string
	for _, field := range immutable[step.Ref.Kind] {
		field, hasNoDefault := strings.CutSuffix(field, "!")
		before, after := world.ValueAt(old, field), world.ValueAt(step.Manifest, field)
		if (hasNoDefault || before != nil && after != nil) && fmt.Sprint(before) != fmt.Sprint(after) {
			changed = append(changed, fmt.Sprintf("the %s field is immutable, but the update changes it from %v to %v", field, before, after))
		}
	}
	for _, version := range uncovered(storedVersions(old.Object), objects.Texts(step.Manifest.Object, "spec.versions.name")) {
		changed = append(changed, fmt.Sprintf("the update removes %s from spec.versions, but the cluster stores objects in that version", version))
	}
	switch {
	case changed == nil:
	case !step.IsForced:
		return refuse(r.Observed, step, reasons.FieldImmutable, strings.Join(changed, "; "))
	case step.Ref.Kind == "CustomResourceDefinition":
		found.Add(finding.Warning, reasons.DataDeleted, step.Ref,
			"%s. So %s deletes the CustomResourceDefinition and all its custom resources",
			strings.Join(changed, "; "), step.Tool.Title).Fix = keepData
	}
	return found
}

// namedClass finds a claim of a base that begins to name its StorageClass. The cluster has given
// the claim its default class, whose name is not known.
func namedClass(p *apply.Request, step *release.Step) (found finding.List) {
	live, isClaim := step.Live.(*corev1.PersistentVolumeClaim)
	class := world.ValueAt(step.Manifest, "spec.storageClassName")
	if !isClaim || class == nil || live.Spec.StorageClassName != nil || live.Status.Phase != corev1.ClaimBound || p.Observed.Knows("PersistentVolumeClaim") {
		return nil
	}
	f := found.Add(finding.Warning, reasons.FieldImmutable, step.Ref,
		"spec.storageClassName is immutable. The update is refused unless %v was the default StorageClass when the PVC was created", class)
	f.Fix = keepData
	return found
}

// gatedStrategy names the conditions of a strategy that most clusters do not have.
func gatedStrategy(_ *apply.Request, step *release.Step) (found finding.List) {
	live, isSet := step.Live.(*appsv1.StatefulSet)
	strategy := world.ValueAt(step.Manifest, "spec.updateStrategy.type")
	if isSet && live.Spec.UpdateStrategy.Type != "Recreate" && strategy == "Recreate" {
		found.NotChecked("whether the API server accepts the strategy Recreate for %s. "+
			"It needs the feature gate StatefulSetRecreateStrategy", step.Ref)
	}
	return found
}

// storedVersions returns the versions in which a CustomResourceDefinition has stored objects.
func storedVersions(definition map[string]any) []string {
	if stored := objects.Texts(definition, "status.storedVersions"); stored != nil {
		return stored
	}
	return objects.Texts(versionsWith(definition, "storage"), "name")
}

// versionsWith returns the versions of a CustomResourceDefinition that have a flag.
func versionsWith(definition map[string]any, flag string) []any {
	return generic.Filter(objects.At(definition, "spec.versions"), func(version any) bool {
		return slices.Contains(objects.Texts(version, flag), "true")
	})
}

// duplicateKeys finds an entry, such as a variable, that the change writes twice. The API server
// allows that, but the patches of kubectl and Helm may not, and a server-side apply never does.
func duplicateKeys(r *apply.Request, step *release.Step) finding.List {
	if !world.IsWorkload(step.Ref) || step.Manager == "" && (step.Live == nil || step.IsRecreated) {
		return nil
	}
	all := duplicatesIn(step.Manifest)
	if len(all) == 0 {
		return storedDuplicates(step)
	}
	found := all
	if step.Previous != nil {
		found = uncovered(all, duplicatesIn(step.Previous))
	}
	// Only Helm goes on in the way in which the last release was applied.
	isSurelyOnServer := !r.IsBase && step.Tool.Family != release.Helm
	switch {
	case step.Manager != "" && (len(found) > 0 || isSurelyOnServer):
		return refuse(r.Observed, step, reasons.DuplicateKey, words.Some(all))
	case step.Manager != "": // so the last release was applied in another way
		return warn(step, reasons.DuplicateKey, words.Some(all)+", as in the last release. A server-side apply refuses that")
	case len(found) == 0, step.Previous == nil: // without the last release, the live object may have them too
		return nil
	}
	return warn(step, reasons.DuplicateKey, words.Some(found)+". A server-side apply refuses duplicates, and a client-side patch may fail")
}

// storedDuplicates warns before a switch to "kubectl apply --server-side". The API server lets that
// command change the fields of a client-side apply only if the stored object has no duplicates.
func storedDuplicates(step *release.Step) finding.List {
	if step.Tool.Family != release.ServerSide || step.ForcesConflicts || step.Live == nil || duplicatesIn(step.Live) == nil {
		return nil
	}
	return warn(step, reasons.RefusedByTool, "the stored object has an entry twice, so kubectl may need --force-conflicts")
}

func duplicatesIn(workload plan.Object) (found []string) {
	count := map[string]int{}
	for _, e := range entriesOf(workload) {
		duplicate := e.owner + " has " + e.name + " twice"
		if count[duplicate]++; count[duplicate] == 2 {
			found = append(found, duplicate)
		}
	}
	return found
}

// checkRepeatedKeys finds a YAML key that the change writes twice.
func checkRepeatedKeys(p *change) (found finding.List) {
	for _, step := range p.Release.Steps {
		switch origin := p.Origins[release.Key(step.Ref)]; {
		case origin.RepeatedKeys == "":
			continue
		case step.Tool.RefusesRepeatedKeys && !step.IsHook && p.Release.IsCertain:
			found.Add(finding.Refusal, reasons.DuplicateKey, step.Ref,
				"%s, and %s refuses a duplicate key", origin.RepeatedKeys, step.Tool.Title)
		default:
			found.Add(finding.Warning, reasons.DuplicateKey, step.Ref,
				"%s: %s, and only the last value is used", origin.Place, origin.RepeatedKeys)
		}
	}
	return found.WithFix("Remove one of the two entries.")
}

// checkNamespaces reports the namespaces that neither the cluster nor the change has.
func checkNamespaces(p *change) (found finding.List) {
	if !p.Observed.HasAll("Namespace") {
		return nil
	}
	for _, name := range p.Namespaces() {
		ref := kinds.Ref("Namespace", "", name)
		isNeeded := slices.ContainsFunc(p.Release.Steps, func(s *release.Step) bool {
			return s.Ref.Namespace == name && kinds.IsBuiltIn(s.Ref) // a custom resource may have no namespace
		})
		exists := p.FindObserved(ref) != nil || len(p.Observed.List("", name)) > 0 || p.stepOf(ref) != nil
		const missing = "the namespace does not exist, and the change does not create it"
		switch tool := p.Release.Tool; {
		case exists || !isNeeded:
		case tool.CreatesNamespace:
			found.NotChecked("whether %s creates the namespace %s, which does not exist yet. The forecast assumes that the namespace is created",
				tool.Title, name)
		case p.IsToolNamed:
			found.Add(finding.Refusal, reasons.NamespaceNotFound, ref, missing)
		default: // it may be a chart without the usual labels
			found.Add(finding.Warning, reasons.NamespaceNotFound, ref, missing)
		}
	}
	return found
}
