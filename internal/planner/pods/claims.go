package pods

import (
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/planner/owners"
)

// OwnedClaim returns a claim from the volumeClaimTemplates that the garbage collector would delete
// together with the pod, or nil. find returns the claim of a name, or nil. isKnown is false if find
// lacks a claim that the pod may own.
func OwnedClaim(
	pod *corev1.Pod, sts *appsv1.StatefulSet, find func(name string) *corev1.PersistentVolumeClaim,
) (owned *corev1.PersistentVolumeClaim, isKnown bool) {
	isKnown = true
	for i := range sts.Spec.VolumeClaimTemplates {
		claim := find(sts.Spec.VolumeClaimTemplates[i].Name + "-" + pod.Name)
		if claim == nil {
			isKnown = false
		} else if owners.BelongsTo(claim, pod) {
			return claim, true
		}
	}
	return nil, isKnown
}
