// Package reservations reads and writes spec.claimRef of a PersistentVolume. A user reserves a
// volume for the name of a claim. A controller adds the UID of the claim, so that no later claim of
// that name gets the data.
package reservations

import (
	corev1 "k8s.io/api/core/v1"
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
