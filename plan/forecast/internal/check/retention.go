package check

import (
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/apply"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/finding"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/words"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/world"
	"github.com/kubeplan/kubeplan/plan/snapshot"
)

// This file has the checks and the advice for the persistentVolumeClaimRetentionPolicy.

// checkRecreatedSets finds a StatefulSet that the tool deletes with its claims, in order to create
// it again.
func checkRecreatedSets(p *change) (found finding.List) {
	for _, step := range p.Recreated {
		set, isSet := step.Live.(*appsv1.StatefulSet)
		if !isSet {
			continue
		}
		safeSteps := retainFirst(p.Observed, set)
		if len(safeSteps) == 0 {
			continue
		}
		for _, f := range p.checkRemovedSet(set) {
			f.Message = step.Tool.Title + " creates the StatefulSet again, so " + f.Message
			f.Fix = inOrder(safeSteps)
			found = append(found, f)
		}
	}
	return found
}

// checkScaledClaims finds the pods whose claims the change deletes through whenScaled.
func checkScaledClaims(p *change) (found finding.List) {
	for _, m := range p.Rollouts {
		next, isSet := m.Desired.(*appsv1.StatefulSet)
		if !isSet || !objects.DeletesWhenScaled(next) {
			continue
		}
		if scaler := p.AutoscalerOf(m.Ref); scaler != nil {
			next = next.DeepCopy()
			next.Spec.Replicas = new(min(objects.Replicas(next), scaler.Most)) // its minimum comes too late to save a claim
		}
		old, _ := m.Before().(*appsv1.StatefulSet)
		var names []string
		for _, pod := range p.inheritedPods(m, next) {
			isLostAnyway := old != nil && objects.IsScaledAwayWithClaims(old, pod.Name)
			if objects.IsScaledAwayWithClaims(next, pod.Name) && !isLostAnyway {
				names = append(names, pod.Name)
			}
		}
		if names != nil {
			found.Add(finding.Warning, reasons.DataDeleted, m.Ref,
				"whenScaled is Delete, so the change deletes the PVCs of %s", words.Some(names))
		}
	}
	return found.WithFix("To keep the data, first set persistentVolumeClaimRetentionPolicy.whenScaled to Retain, " +
		"in the cluster and in the manifest. Or do not scale down.")
}

// inheritedPods returns the existing pods that a StatefulSet controls after the change.
func (p *change) inheritedPods(m *apply.Rollout, next *appsv1.StatefulSet) []*corev1.Pod {
	if m.Before() == nil {
		isAdopted := func(pod *corev1.Pod) bool {
			return objects.ControllerOf(pod) == "" && objects.Selects(next.Spec.Selector, pod.Labels)
		}
		return generic.Filter(objects.List[*corev1.Pod](p.Observed, m.Ref.Namespace), isAdopted)
	}
	if m.Write.IsRecreated {
		return nil // they are deleted with the old StatefulSet
	}
	return m.Pods()
}

// retainFirst returns the steps that keep the claims of an object that is to be deleted. The object
// may be nil.
//
// The manifest alone is not enough, because a tool that always forces the replacement deletes the
// claims in that very change. The controller updates only the claims of pods that exist.
func retainFirst(observed *snapshot.Cluster, obj plan.Object) (steps []string) {
	set, isSet := obj.(*appsv1.StatefulSet)
	if !isSet {
		return nil
	}
	steps = retainVolumesFirst(observed, set)
	key := world.KeyOf(set)
	// The garbage collector deletes these claims, whatever the policy says now.
	owned := sortedNames(collectedClaims(observed, set.Namespace, key)[key])
	if !deletesClaims(set) && len(owned) == 0 {
		return steps
	}
	var fields []string
	if deletesClaims(set) {
		fields = append(fields, "whenDeleted")
	}
	isScaledAway := func(pod *corev1.Pod) bool { return objects.IsScaledAwayWithClaims(set, pod.Name) }
	if slices.ContainsFunc(objects.OfType[*corev1.Pod](observed.Below(set)), isScaledAway) {
		fields = append(fields, "whenScaled") // or the controller makes that pod the owner again
	}
	if len(fields) > 0 {
		steps = append(steps, "Set persistentVolumeClaimRetentionPolicy."+strings.Join(fields, " and ")+
			" to Retain in the cluster, with kubectl, and also in the manifest.")
	}
	return append(steps, "Remove the StatefulSet and its pods from the ownerReferences of each PVC that still names them"+
		onlyIf(len(owned) > 0, " (check "+words.Some(owned)+")")+". Otherwise the PVCs and their data are deleted with the StatefulSet.")
}

// terminatingClaims names the deleted claims that the pods of a StatefulSet still use.
func terminatingClaims(observed *snapshot.Cluster, set *appsv1.StatefulSet) (names []string) {
	isUsed := map[string]bool{}
	for _, pod := range objects.OfType[*corev1.Pod](observed.Below(set)) {
		for _, volume := range pod.Spec.Volumes {
			if volume.PersistentVolumeClaim != nil {
				isUsed[volume.PersistentVolumeClaim.ClaimName] = true
			}
		}
	}
	for _, claim := range objects.List[*corev1.PersistentVolumeClaim](observed, set.Namespace) {
		if claim.DeletionTimestamp != nil && isUsed[claim.Name] {
			names = append(names, claim.Name)
		}
	}
	slices.Sort(names)
	return names
}

// retainVolumesFirst returns the step that keeps the data of terminating claims, if there are any.
func retainVolumesFirst(observed *snapshot.Cluster, set *appsv1.StatefulSet) []string {
	terminating := terminatingClaims(observed, set)
	if len(terminating) == 0 {
		return nil
	}
	return []string{"Make sure that the volume of each terminating PVC (" + words.Some(terminating) +
		") has the reclaim policy Retain, because such a PVC is deleted when no pod uses it. " +
		"The next pod lacks that data until you bind the volume again."}
}

// keepReplicasFirst returns the steps that keep a new StatefulSet from removing pods. With --base,
// more pods may run than the old StatefulSet shows.
func keepReplicasFirst(next, old *appsv1.StatefulSet) (steps []string) {
	before, after := objects.Replicas(old), objects.Replicas(next)
	risksClaims := canAdoptPods(next, old) && objects.DeletesWhenScaled(next)
	if after < before {
		steps = append(steps, fmt.Sprintf("Set spec.replicas to %d in the manifest, or to the running number if that is higher. "+
			"Otherwise the StatefulSet scales down to %d%s.", before, after, onlyIf(risksClaims, " and deletes the PVCs of the other pods")))
	}
	coversAllPods := after < before && objects.FirstOrdinal(next) == objects.FirstOrdinal(old)
	if risksClaims && !coversAllPods {
		steps = append(steps, "Make sure that spec.replicas and spec.ordinals in the manifest cover all running pods. "+
			"With whenScaled: Delete, any other pod loses its PVCs.")
	}
	return steps
}

// deletesClaims reports whether the policy of a StatefulSet deletes its claims together with it.
func deletesClaims(set *appsv1.StatefulSet) bool {
	policy := set.Spec.PersistentVolumeClaimRetentionPolicy
	return len(set.Spec.VolumeClaimTemplates) > 0 &&
		policy != nil && policy.WhenDeleted == appsv1.DeletePersistentVolumeClaimRetentionPolicyType
}
