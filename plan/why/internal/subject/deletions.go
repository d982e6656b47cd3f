package subject

import (
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/owners"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/why/internal/fix"
	"github.com/kubeplan/kubeplan/plan/why/internal/words"
)

// DeletePods makes each command that deletes pods, so that none lacks the warnings about their data.
// The other arguments are those of [fix.Change].
func (cluster *Cluster) DeletePods(deleted []*corev1.Pod, namespace, format string, args ...any) fix.Commands {
	return fix.Change(namespace, format, args...).Warn(cluster.DataWarnings(deleted...))
}

// Delete returns the command that deletes a pod, or a Job or a node with its pods.
func (cluster *Cluster) Delete(object plan.Ref) fix.Commands {
	var deleted []*corev1.Pod
	switch obj := cluster.Get(object).(type) {
	case *corev1.Pod:
		deleted = []*corev1.Pod{obj}
	case *batchv1.Job:
		deleted = cluster.PodsOf(obj)
	case *corev1.Node:
		deleted = cluster.PodsAt()[obj.Name]
	}
	return cluster.DeletePods(deleted, object.Namespace, "delete %s %s", strings.ToLower(object.Kind), object.Name)
}

// Delete returns the command that deletes the pod.
func (p Pod) Delete() fix.Commands { return p.Cluster.Delete(p.Ref("Pod", p.Name)) }

// DataWarnings says how to keep the data that would be deleted together with some pods.
func (cluster *Cluster) DataWarnings(deleted ...*corev1.Pod) (warnings []string) {
	for _, pod := range deleted {
		p := cluster.Examine(pod)
		warnings = slices.Concat(warnings, p.TerminatingClaimWarnings(), p.ownedClaimWarnings())
	}
	return warnings
}

// RetainVolume is the safe step for a terminating claim, whose deletion nobody can take back.
const RetainVolume = "Back up the data first, and make sure that the reclaim policy of the volume is Retain"

// TerminatingClaimWarnings is about the claims that exist only as long as a pod uses them.
func (p Pod) TerminatingClaimWarnings() (warnings []string) {
	for _, claim := range p.claimsWithData() {
		if claim.DeletionTimestamp != nil {
			warnings = append(warnings, p.terminatingClaimWarning(claim))
		}
	}
	return warnings
}

func (p Pod) terminatingClaimWarning(claim *corev1.PersistentVolumeClaim) string {
	name := "the volume"
	if claim.Spec.VolumeName != "" {
		name = "volume " + claim.Spec.VolumeName
	}
	loss := "PVC " + claim.Name + " is terminating, and is deleted when no pod uses it"
	next := "the next pod needs a new PVC"
	if slices.Contains(p.templateClaims(), claim.Name) {
		next = "the next pod gets a new PVC"
	}
	next += ", so you have to bind " + name + " again to use its data"
	if sts, isStatefulSet := p.Workload.(*appsv1.StatefulSet); isStatefulSet && objects.DeletesWhenScaled(sts) {
		next = words.Sentences(next, "do not scale down for that, because whenScaled: Delete would delete the other PVCs")
	}

	volume, isKnown := p.Cluster.Get(p.Ref("PersistentVolume", claim.Spec.VolumeName)).(*corev1.PersistentVolume)
	if isKnown && volume.Spec.PersistentVolumeReclaimPolicy == corev1.PersistentVolumeReclaimRetain {
		return words.Sentences(loss, next)
	}
	return words.Sentences("first set the reclaim policy of "+name+" to Retain, because its "+loss, next)
}

// ownedClaimWarnings is about the claims that the garbage collector deletes after the pod. A pod
// can still own its claims after a canceled scale-down.
func (p Pod) ownedClaimWarnings() []string {
	if sts, isStatefulSet := p.Workload.(*appsv1.StatefulSet); isStatefulSet && objects.DeletesWhenScaled(sts) {
		if !objects.IsInRange(sts, p.Name) {
			return nil // a surplus pod is meant to own its claims
		}
		if _, isKnown := pods.OwnedClaim(p.Pod, sts, p.Claim); !isKnown {
			return []string{"first check that no PVC of StatefulSet " + sts.Name + " has a pod in its ownerReferences, " +
				"because deleting that pod also deletes the PVC"}
		}
	}
	var owned []string
	for _, claim := range p.claimsWithData() {
		if claim.DeletionTimestamp == nil && owners.BelongsTo(claim, p.Pod) {
			owned = append(owned, claim.Name)
		}
	}
	if owned == nil {
		return nil
	}
	return []string{fmt.Sprintf("first remove pod %s from the ownerReferences of its PVCs, because deleting the pod also deletes %s",
		p.Name, words.Named("PVC", owned))}
}

// claimsWithData returns the claims of the pod, unless they are known to wait for a volume. It
// leaves out ephemeral volumes, which are meant to be deleted with the pod.
func (p Pod) claimsWithData() (claims []*corev1.PersistentVolumeClaim) {
	names := p.templateClaims() // the input may lack the volumes of the pod
	for _, volume := range p.Spec.Volumes {
		if volume.PersistentVolumeClaim != nil {
			names = append(names, volume.PersistentVolumeClaim.ClaimName)
		}
	}
	for _, name := range generic.Distinct(names) {
		claim := p.Claim(name)
		if claim != nil && (claim.Status.Phase != corev1.ClaimPending || claim.Spec.VolumeName != "") {
			claims = append(claims, claim)
		}
	}
	return claims
}

// templateClaims names the claims that a StatefulSet creates for the pod.
func (p Pod) templateClaims() (names []string) {
	if sts, isStatefulSet := p.Workload.(*appsv1.StatefulSet); isStatefulSet {
		for _, template := range sts.Spec.VolumeClaimTemplates {
			names = append(names, template.Name+"-"+p.Name)
		}
	}
	return names
}
