package check

import (
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/input/release"
	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/internal/text"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/finding"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/words"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/world"
)

// checkRemovals names what the change deletes, and says where data goes with it or stays behind.
func checkRemovals(p *change) (found finding.List) {
	for _, ref := range p.Removed() {
		switch live := p.FindObserved(ref).(type) {
		case *appsv1.StatefulSet:
			found = append(found, p.checkRemovedSet(live)...)
		case *corev1.PersistentVolumeClaim:
			found = append(found, p.checkRemovedClaim(live)...)
		}
		switch ref.Kind {
		case "Namespace":
			message := "the change deletes the namespace and all objects in it"
			if slices.ContainsFunc(p.Release.Steps, func(step *release.Step) bool { return step.Ref.Namespace == ref.Name }) {
				message += ". That includes the objects of this change, after they have been applied"
			}
			found.Add(finding.Warning, reasons.DataDeleted, ref, "%s", message)
		case "CustomResourceDefinition":
			found.Add(finding.Warning, reasons.DataDeleted, ref, "the change deletes the CustomResourceDefinition and all its custom resources")
		}
	}
	for _, step := range p.Release.Dropped {
		if step.NeedsConfirmation && p.IsToolNamed {
			found.Add(finding.Warning, reasons.ConfirmationRequired, step.Ref,
				"%s waits until somebody confirms that it may delete the object. The forecast shows what happens then",
				step.Tool.Title)
		}
	}
	if !p.IsToolNamed && len(p.Release.Dropped) > 0 {
		var names []string
		for _, step := range p.Release.Dropped {
			names = append(names, step.Ref.String())
		}
		found.NotChecked("what happens if %s deletes the objects that are no longer in the manifests (%s). To check this, add --apply-with %s",
			p.Release.Tool.Title, words.Some(names), p.Release.Tool.Name)
	}
	if p.IsToolNamed && p.Release.Tool.Prunes() && p.Previous == nil {
		found.NotChecked("which objects %s deletes. To check this, give the manifests of the last release with --last-release", p.Release.Tool.Title)
	}
	return found
}

// deletions returns the steps whose objects the tool deletes, for good or to create them again.
func (p *change) deletions() []*release.Step {
	steps := slices.Concat(p.Recreated, generic.Filter(p.Release.Steps, p.recreatesCustomResource))
	if p.IsToolNamed {
		steps = append(steps, p.Release.Dropped...)
	}
	return steps
}

// deletesNamespace reports whether the tool deletes a namespace. No policy or annotation then keeps
// a claim in it.
func (p *change) deletesNamespace(name string) bool {
	return p.deletionKeys.Has(release.Key(kinds.Ref("Namespace", "", name)))
}

// recreatesCustomResource finds what Recreated lacks, because custom resources are not simulated.
// Only a dry run shows that a forced update is invalid.
func (p *change) recreatesCustomResource(step *release.Step) bool {
	if !kinds.IsCustom(step.Ref) || step.Phase == release.Skipped || p.IsRefused(step) {
		return false
	}
	refusal, isRefused := p.Refused[release.Key(step.Ref)]
	isImmutable := isRefused && reasonOfRefusal(step, refusal) == reasons.FieldImmutable
	return step.IsRecreated || step.IsForced && isImmutable
}

// checkOwnedClaims finds the claims that the garbage collector deletes with an object of any kind.
func checkOwnedClaims(p *change) (found finding.List) {
	for _, step := range p.deletions() {
		if _, isSet := step.Live.(*appsv1.StatefulSet); isSet {
			continue // checkRemovedSet also reads the retention policy
		}
		byReason := map[reasons.Reason][]*corev1.PersistentVolumeClaim{}
		for _, claim := range p.collected[release.Key(step.Ref)] {
			for _, f := range p.checkRemovedClaim(claim) {
				byReason[f.Reason] = append(byReason[f.Reason], claim)
			}
		}
		report := func(reason reasons.Reason, fateOfData string) {
			if claims := byReason[reason]; claims != nil {
				found.Add(finding.Warning, reason, step.Ref, "the change deletes the %s and the PVCs that it owns: %s. %s%s",
					step.Ref.Kind, words.Some(sortedNames(claims)), fateOfData, assumptionAbout(step))
			}
		}
		report(reasons.DataDeleted, "The data is deleted too, unless the reclaim policy of the volume is Retain")
		report(reasons.DataLeftBehind, "The data stays in released PersistentVolumes")
	}
	return found.WithFix("Keep the object and its name. Do not make it a hook, and do not force its replacement.")
}

// assumptionAbout names what could still keep the claims of a deleted owner. A few operators remove
// their ownerReferences in a finalizer. Most do not, so a finalizer is no reason to be silent.
func assumptionAbout(owner *release.Step) string {
	switch {
	case owner.Live == nil:
		return ". The input lacks the " + owner.Ref.Kind + ", so the forecast assumes that no annotation or finalizer keeps the PVCs"
	case len(owner.Live.GetFinalizers()) > 0:
		return ". The forecast assumes that the finalizer of the " + owner.Ref.Kind + " does not keep the PVCs"
	}
	return ""
}

// checkRecreated finds a claim that the tool deletes in order to create it again.
func checkRecreated(p *change) (found finding.List) {
	const fix = "Update the PVC in place. Do not make it a hook, and do not force its replacement."
	for _, step := range p.Recreated {
		claim, isClaim := step.Live.(*corev1.PersistentVolumeClaim)
		if !isClaim {
			continue
		}
		for _, f := range p.checkRemovedClaim(claim) {
			f.Message, f.Fix = step.Tool.Title+" creates the PVC again, so "+f.Message, fix
			found = append(found, f)
		}
		isUser := func(pod *corev1.Pod) bool {
			return !pods.IsFinished(pod) && slices.Contains(world.ClaimNames(&pod.Spec), claim.Name)
		}
		if slices.ContainsFunc(objects.List[*corev1.Pod](p.Observed, claim.Namespace), isUser) {
			found.Add(finding.Failure, reasons.RolloutIncomplete, step.Ref,
				"%s waits until the old PVC is gone, but the PVC stays while a pod uses it", step.Tool.Title).Fix = fix
		}
	}
	return found
}

func (p *change) checkRemovedSet(set *appsv1.StatefulSet) (found finding.List) {
	owned, terminating := sortedNames(p.collected[world.KeyOf(set)]), terminatingClaims(p.Observed, set)
	running := text.Count(len(slices.DeleteFunc(objects.OfType[*corev1.Pod](p.Observed.Below(set)), pods.IsFinished)), "pod")
	successor := ""
	for _, m := range p.Rollouts {
		if m.Before() == nil && m.Ref.Kind == "StatefulSet" && m.Ref.Namespace == set.Namespace && m.HasClaims() {
			successor = ". The new StatefulSet " + m.Ref.Name + " starts with empty volumes"
		}
	}
	switch {
	case len(set.Spec.VolumeClaimTemplates) > 0 && p.deletesNamespace(set.Namespace):
		found.Add(finding.Warning, reasons.DataDeleted, plan.RefTo(set),
			"the change deletes the StatefulSet and its %s. Its PersistentVolumeClaims are deleted with the namespace", running)
	case deletesClaims(set):
		found.Add(finding.Warning, reasons.DataDeleted, plan.RefTo(set),
			"the change deletes the StatefulSet, its %s and its PersistentVolumeClaims%s", running, successor)
	case len(owned) > 0:
		found.Add(finding.Warning, reasons.DataDeleted, plan.RefTo(set),
			"the change deletes the StatefulSet, its %s and the PVCs that they still own: %s%s", running, words.Some(owned), successor)
	case len(terminating) > 0:
		found.Add(finding.Warning, reasons.DataDeleted, plan.RefTo(set),
			"the change deletes the StatefulSet and its %s, which keep terminating PVCs from being deleted: %s%s",
			running, words.Some(terminating), successor)
	case len(set.Spec.VolumeClaimTemplates) > 0:
		fateOfData := "The data stays in PersistentVolumeClaims that no pod uses"
		if p.mayDeleteClaims() { // that has its own finding
			fateOfData = "No pod uses those of its PersistentVolumeClaims that the change does not delete"
		}
		found.Add(finding.Warning, reasons.DataLeftBehind, plan.RefTo(set),
			"the change deletes the StatefulSet and its %s. %s%s", running, fateOfData, successor)
	}
	return found
}

// mayDeleteClaims reports whether the tool deletes a claim, the owner of a claim, or a whole kind.
func (p *change) mayDeleteClaims() bool {
	for key := range p.deletionKeys {
		if key.Kind == "PersistentVolumeClaim" || key.Kind == "CustomResourceDefinition" || len(p.collected[key]) > 0 {
			return true
		}
	}
	return false
}

func (p *change) checkRemovedClaim(claim *corev1.PersistentVolumeClaim) (found finding.List) {
	volume, _ := p.FindObserved(kinds.Ref("PersistentVolume", "", claim.Spec.VolumeName)).(*corev1.PersistentVolume)
	switch {
	case claim.Status.Phase != corev1.ClaimBound:
	case volume != nil && volume.Spec.PersistentVolumeReclaimPolicy == corev1.PersistentVolumeReclaimRetain:
		found.Add(finding.Warning, reasons.DataLeftBehind, plan.RefTo(claim),
			"the change deletes the PVC. The data stays in the released PersistentVolume %s", volume.Name)
	case volume != nil && volume.Spec.PersistentVolumeReclaimPolicy == corev1.PersistentVolumeReclaimDelete:
		found.Add(finding.Warning, reasons.DataDeleted, plan.RefTo(claim), "the change deletes the PVC, its PersistentVolume and its data")
	default:
		found.Add(finding.Warning, reasons.DataDeleted, plan.RefTo(claim),
			"the change deletes the PVC. The data is deleted too, unless the reclaim policy of the volume is Retain")
	}
	return found
}
