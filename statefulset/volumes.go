package statefulset

import (
	"cmp"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/planner/owners"
	"github.com/kubeplan/kubeplan/internal/planner/reservations"
	"github.com/kubeplan/kubeplan/plan"
)

// bindClaims binds the claims of the pods that have no volume, if the policy asks for it. Each gets
// the volume that is reserved for it, or else the smallest volume that fits.
func bindClaims(set statefulSet, found observedPods, volumes []*corev1.PersistentVolume) plan.Result {
	if !set.policy.BindClaims {
		return plan.Result{}
	}
	taken := map[string]bool{}
	for _, claim := range found.claims {
		taken[claim.Spec.VolumeName] = true
	}
	volumes = slices.SortedFunc(slices.Values(volumes), func(a, b *corev1.PersistentVolume) int {
		return cmp.Or(a.Spec.Capacity.Storage().Cmp(*b.Spec.Capacity.Storage()), cmp.Compare(a.Name, b.Name))
	})
	var binds []plan.Action
	for _, pod := range found.replicas {
		for _, claim := range claimsOf(set, found, pod.Name) {
			if claim.Spec.VolumeName != "" || claim.DeletionTimestamp != nil || hasUnexpectedController(set, claim, owners.IDOf(pod)) {
				continue
			}
			suits := func(v *corev1.PersistentVolume) bool { return !taken[v.Name] && isFreeFor(v, claim) && fits(v, claim) }
			at := slices.IndexFunc(volumes, func(v *corev1.PersistentVolume) bool { return v.Spec.ClaimRef != nil && suits(v) })
			if at < 0 {
				at = slices.IndexFunc(volumes, suits)
			}
			if at >= 0 {
				taken[volumes[at].Name] = true
				binds = append(binds, plan.Bind{Object: plan.RefTo(claim), To: plan.RefTo(volumes[at])})
			}
		}
	}
	return plan.Result{Actions: binds}
}

// isFreeFor reports whether no other claim has the volume, and the volume is not about to be
// deleted.
func isFreeFor(v *corev1.PersistentVolume, claim *corev1.PersistentVolumeClaim) bool {
	if v.Spec.ClaimRef != nil {
		return v.DeletionTimestamp == nil && reservations.IsFor(v, claim)
	}
	return v.DeletionTimestamp == nil && (v.Status.Phase == corev1.VolumeAvailable || v.Status.Phase == "")
}

// fits reports whether a free volume is what a claim, or a template of claims, asks for. As in the
// volume controller of Kubernetes, a reserved volume needs neither the class nor the labels.
func fits(v *corev1.PersistentVolume, claim *corev1.PersistentVolumeClaim) bool {
	const filesystem = corev1.PersistentVolumeFilesystem
	spec := &claim.Spec
	lacks := func(mode corev1.PersistentVolumeAccessMode) bool { return !slices.Contains(v.Spec.AccessModes, mode) }
	isUsable := v.Spec.Capacity.Storage().Cmp(*spec.Resources.Requests.Storage()) >= 0 &&
		generic.Deref(v.Spec.VolumeAttributesClassName, "") == generic.Deref(spec.VolumeAttributesClassName, "") &&
		generic.Deref(v.Spec.VolumeMode, filesystem) == generic.Deref(spec.VolumeMode, filesystem) &&
		!slices.ContainsFunc(spec.AccessModes, lacks)
	if !isUsable || v.Spec.ClaimRef != nil {
		return isUsable
	}
	selector, err := metav1.LabelSelectorAsSelector(spec.Selector)
	return v.Spec.StorageClassName == generic.Deref(spec.StorageClassName, "") &&
		(spec.Selector == nil || err == nil && selector.Matches(labels.Set(v.Labels)))
}
