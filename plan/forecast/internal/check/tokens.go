package check

import (
	"cmp"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/input/release"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/owners"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/finding"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/words"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/world"
)

// noteRecreatedAccounts names the ServiceAccounts that the tool deletes and creates again while
// their pods keep running. A token has the UID of its account. Only a program knows whether it
// uses its token.
func noteRecreatedAccounts(p *change) (found finding.List) {
	for _, step := range p.Release.Steps {
		// Recreated lacks the accounts that the input lacks.
		isRecreated := step.IsRecreated || slices.Contains(p.Recreated, step)
		if step.Ref.Kind != "ServiceAccount" || !isRecreated || step.Phase == release.Skipped || p.IsRefused(step) {
			continue
		}
		var users []string
		for _, pod := range objects.List[*corev1.Pod](p.Current, step.Ref.Namespace) {
			if !pods.IsActive(pod) || !hasTokenOf(pod, step) {
				continue
			}
			if workload := owners.Top(pod, p.FindCurrent); p.startsBefore(pod, workload, step) {
				users = append(users, plan.RefTo(workload).String())
			}
		}
		if len(users) > 0 {
			found.NotChecked("whether the pods of %s use their token. %s deletes %s and creates it again while they run. "+
				"The API server then rejects the token until the kubelet renews it. To avoid that, update the ServiceAccount in place",
				words.Some(generic.Distinct(users)), step.Tool.Title, step.Ref)
		}
	}
	return found
}

// hasTokenOf reports whether a pod gets a token of a ServiceAccount.
func hasTokenOf(pod *corev1.Pod, account *release.Step) bool {
	if cmp.Or(pod.Spec.ServiceAccountName, "default") != account.Ref.Name {
		return false
	}
	isToken := func(source corev1.VolumeProjection) bool { return source.ServiceAccountToken != nil }
	hasToken := func(v corev1.Volume) bool {
		return v.Projected != nil && slices.ContainsFunc(v.Projected.Sources, isToken)
	}
	isDefault := world.ValueAt(account.Manifest, "automountServiceAccountToken") != false
	return generic.Deref(pod.Spec.AutomountServiceAccountToken, isDefault) || slices.ContainsFunc(pod.Spec.Volumes, hasToken)
}

// startsBefore reports whether a pod is created before the tool has last written a step.
func (p *change) startsBefore(pod *corev1.Pod, workload plan.Object, step *release.Step) bool {
	if old := p.FindObserved(plan.RefTo(pod)); old != nil && old.GetUID() == pod.UID {
		return true
	}
	ref := plan.RefTo(workload)
	ref.UID = "" // a step has none
	own := p.stepOf(ref)
	return step.RunsTwice() || own != nil && own.Precedes(step)
}
