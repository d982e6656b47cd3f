package storage

import (
	"fmt"
	"slices"
	"strconv"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/kube/scheduling"
	"github.com/kubeplan/kubeplan/internal/planner/reservations"
	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/why/internal/finding"
	"github.com/kubeplan/kubeplan/plan/why/internal/fix"
	"github.com/kubeplan/kubeplan/plan/why/internal/subject"
	"github.com/kubeplan/kubeplan/plan/why/internal/words"
)

// This file is about volumes that have the data of a deleted claim. No advice removes a whole
// claimRef, because any claim could then take the volume, such as that of another replica.

// bindByHand is for a person who has to choose the volume, or to check it. The recipe of the manual
// has its own precondition. A deploy tool would bring the policy of a manifest back.
const bindByHand = "first set the reclaim policy of that volume to Retain, also in any manifest. Then follow the manual: " +
	"https://github.com/kubeplan/kubeplan/blob/main/docs/guarantees.md#bind-a-retained-volume-again"

// isReleased reports whether the claim of a volume is gone. The phase is Failed if Kubernetes could
// not delete the volume then. After a person has removed the UID, the phase is outdated.
func isReleased(volume *corev1.PersistentVolume) bool {
	ref, phase := volume.Spec.ClaimRef, volume.Status.Phase
	return ref != nil && ref.UID != "" && (phase == corev1.VolumeReleased || phase == corev1.VolumeFailed)
}

// hasNameOf reports whether the claimRef of a volume has the name of a claim, whatever its UID.
func hasNameOf(volume *corev1.PersistentVolume, claim *corev1.PersistentVolumeClaim) bool {
	ref := volume.Spec.ClaimRef
	return ref != nil && ref.Namespace == claim.Namespace && ref.Name == claim.Name
}

// claimOf returns the name in the claimRef of a volume, as "kubectl get pv" shows it.
func claimOf(volume *corev1.PersistentVolume) string {
	return volume.Spec.ClaimRef.Namespace + "/" + volume.Spec.ClaimRef.Name
}

// releasedFor returns the released volumes that match a claim in all but their claimRef.
func releasedFor(claim *corev1.PersistentVolumeClaim, volumes []*corev1.PersistentVolume) []*corev1.PersistentVolume {
	return generic.Filter(volumes, func(volume *corev1.PersistentVolume) bool {
		return isReleased(volume) && isOnlyTaken(scheduling.Mismatches(volume, claim))
	})
}

// whyOwnVolumeReleased looks for a released volume that names the claim, or that the claim names.
// It returns nil if none of them matches, or if a person has reserved a volume for the claim.
func whyOwnVolumeReleased(claim *corev1.PersistentVolumeClaim, volumes []*corev1.PersistentVolume) *finding.Finding {
	own := generic.Filter(volumes, func(v *corev1.PersistentVolume) bool {
		return isReleased(v) && (hasNameOf(v, claim) || v.Name == claim.Spec.VolumeName)
	})
	isReserved := func(v *corev1.PersistentVolume) bool { return reservations.IsFor(v, claim) }
	if len(releasedFor(claim, own)) == 0 || slices.ContainsFunc(volumes, isReserved) {
		return nil
	}
	// The newest volume, or the only one that matches, may be the empty one of a failed attempt.
	if len(own) > 1 {
		return &finding.Finding{
			Reason: reasons.NoMatchingVolume,
			Cause: fmt.Sprintf("%d volumes have the data of earlier PVCs named %s, so the new PVC cannot bind to them: %s",
				len(own), claim.Name, words.List(words.NamesOf(own))),
			Fixes: fix.Look("", "get pv").With("check which of these volumes has the data that you need. To use that data, %s", bindByHand),
		}
	}
	volume := own[0]
	return &finding.Finding{
		Reason: reasons.NoMatchingVolume,
		Cause: fmt.Sprintf("volume %s is %s, but still has a claimRef, so PVC %s cannot bind to the volume",
			volume.Name, volume.Status.Phase, claim.Name),
		Facts: []string{whoseData(volume)},
		Fixes: bindAgain(volume, claim),
	}
}

// releasedByOthers is for volumes whose claims had other names, as after the rename of a release.
// Only a person knows whether one of them is meant for this claim, so no command names a volume.
func releasedByOthers(claim *corev1.PersistentVolumeClaim, released []*corev1.PersistentVolume) *finding.Finding {
	var names []string
	for _, volume := range released {
		names = append(names, fmt.Sprintf("%s (%s)", volume.Name, claimOf(volume)))
	}
	return &finding.Finding{
		Reason: reasons.NoMatchingVolume,
		Cause:  fmt.Sprintf("no free volume matches PVC %s", claim.Name),
		Facts:  []string{"the data of other, earlier PVCs is still on " + words.Named("volume", names)},
		Fixes: fix.Look("", "get pv").With("the column CLAIM shows whose data each volume has. "+
			"To start empty, add a volume. If this PVC needs the data of a Released volume, %s", bindByHand),
	}
}

func whoseData(volume *corev1.PersistentVolume) string {
	return "the volume has the data of the earlier PVC " + claimOf(volume)
}

// bindAgain returns the commands that give a volume to this claim, and to no other.
func bindAgain(volume *corev1.PersistentVolume, claim *corev1.PersistentVolumeClaim) fix.Commands {
	describe := fix.Look("", "describe pv %s", volume.Name)
	// A wipe may have begun, and a new claimRef would not stop it.
	if policy := volume.Spec.PersistentVolumeReclaimPolicy; policy != "" && policy != corev1.PersistentVolumeReclaimRetain {
		return fix.Change("", "patch pv %s -p %s", volume.Name, `{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}`).
			With("if you need the data, run this at once, because the reclaim policy %s can wipe the volume. "+
				"Then check that the data is complete, and ask again", policy).
			Then(describe)
	}
	condition := fmt.Sprintf("if the new PVC %s should get the data of the earlier PVC %s", claim.Name, claimOf(volume))
	patch, isSafe := claimRefPatch(volume, claim)
	if !isSafe {
		return describe.With("%s, %s", condition, bindByHand)
	}
	note := "run this " + condition + ". After a conflict, ask again"
	if claim.Spec.VolumeName == "" {
		note += ". To start empty, add a volume instead"
	}
	return fix.Change("", "patch pv %s -p %s", volume.Name, patch).With("%s", note).Then(describe)
}

// claimRefPatch returns the patch that reserves a volume for a claim, if there is a safe one.
func claimRefPatch(volume *corev1.PersistentVolume, claim *corev1.PersistentVolumeClaim) (patch string, isSafe bool) {
	// A volumeName does not show whose data the volume has: the claim may be a copy of another one.
	if !hasNameOf(volume, claim) {
		return "", false
	}
	// Without this precondition, a late or repeated patch would take the volume from a bound claim.
	if volume.ResourceVersion == "" {
		return "", false
	}
	uid := "null"
	if claim.Status.Phase == corev1.ClaimLost { // Kubernetes compares only the UID of such a claim
		if claim.UID == "" {
			return "", false
		}
		uid = strconv.Quote(string(claim.UID))
	}
	return fmt.Sprintf(`{"metadata":{"resourceVersion":%q},"spec":{"claimRef":{"namespace":%q,"name":%q,"uid":%s}}}`,
		volume.ResourceVersion, claim.Namespace, claim.Name, uid), true
}

// lostVolume says why a claim has the phase Lost: its volume is gone, or does not have the UID of
// the claim. A claim that was restored from a backup has a new UID.
func lostVolume(cluster *subject.Cluster, claim *corev1.PersistentVolumeClaim) *finding.Finding {
	name := claim.Spec.VolumeName
	volume, exists := cluster.Get(plan.Ref{APIVersion: "v1", Kind: "PersistentVolume", Name: name}).(*corev1.PersistentVolume)
	found := &finding.Finding{
		Reason:  reasons.VolumeLost,
		Detail:  "the PVC has the phase Lost",
		Culprit: plan.RefTo(claim),
		Fixes:   fix.Look("", "describe pv %s", name),
	}
	var state string
	switch {
	case !exists:
		state = "no longer exists"
		if !cluster.Lists("PersistentVolume", "") {
			state += ", or its claimRef names another PVC"
		}
		found.Fixes = fix.Look("", "get pv").With("if the data of the volume is lost, restore a backup into a new PVC")
	case isFree(volume) || hasNameOf(volume, claim) && volume.Spec.ClaimRef.UID == claim.UID:
		state, found.Transient = "exists, and Kubernetes has not bound it again yet", true
	case hasNameOf(volume, claim) || isReleased(volume):
		state = "exists, but its claimRef does not have the UID of this PVC"
		found.Facts, found.Fixes = []string{whoseData(volume)}, bindAgain(volume, claim)
	default:
		state = fmt.Sprintf("belongs to another PVC (%s)", claimOf(volume))
		found.Fixes = found.Fixes.With("two PVCs cannot share a volume. Restore a backup into a new PVC")
	}
	found.Cause = fmt.Sprintf("volume %s of PVC %s %s", name, claim.Name, state)
	return found
}
