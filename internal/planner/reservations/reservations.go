// Package reservations reads and writes spec.claimRef of a PersistentVolume. A user reserves a
// volume for the name of a claim. A controller adds the UID of the claim, so that no later claim of
// that name gets the data.
package reservations

import (
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/plan"
)

// To returns the claimRef for exactly this claim.
func To(claim *corev1.PersistentVolumeClaim) *corev1.ObjectReference {
	return &corev1.ObjectReference{
		APIVersion: "v1", Kind: "PersistentVolumeClaim", Namespace: claim.Namespace, Name: claim.Name, UID: claim.UID,
	}
}

// IsFor reports whether the claimRef of a volume names a claim.
func IsFor(volume *corev1.PersistentVolume, claim *corev1.PersistentVolumeClaim) bool {
	ref := volume.Spec.ClaimRef
	return ref != nil && ref.Namespace == claim.Namespace && ref.Name == claim.Name && (ref.UID == "" || ref.UID == claim.UID)
}

// IsNeeded reports whether a volume is reserved for no other claim, and still lacks the UID of this
// claim.
func IsNeeded(volume *corev1.PersistentVolume, claim *corev1.PersistentVolumeClaim) bool {
	return volume.Spec.ClaimRef == nil || IsFor(volume, claim) && volume.Spec.ClaimRef.UID != claim.UID
}

// ByController is the annotation that tells a controller's reservation from a user's. The volume
// controller of Kubernetes may choose another volume for the claim at the same time. It then frees
// the unused volume, but only if that volume has the annotation.
const ByController = "pv.kubernetes.io/bound-by-controller"

// Update reserves a volume for a claim. Of several updates of one resourceVersion, only one
// succeeds.
func Update(volume *corev1.PersistentVolume, claim *corev1.PersistentVolumeClaim) plan.Update {
	reserved := volume.DeepCopy()
	reserved.Spec.ClaimRef = To(claim)
	if volume.Spec.ClaimRef == nil && claim.Spec.VolumeName == "" {
		metav1.SetMetaDataAnnotation(&reserved.ObjectMeta, ByController, "yes")
	}
	return plan.Update{
		Before: volume.DeepCopy(),
		After:  reserved,
		Events: plan.Events{
			Refused: plan.Warning("FailedReserve", "cannot reserve PersistentVolume %s for claim %s: ", volume.Name, claim.Name),
		},
	}
}
