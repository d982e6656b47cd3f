package check

import (
	"strconv"
	"strings"

	appsv1 "k8s.io/api/apps/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/finding"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/words"
)

// checkScaledClaims finds the pods whose claims the change deletes through whenScaled.
func checkScaledClaims(p *change) (found finding.List) {
	for _, m := range p.Rollouts {
		var names []string
		for _, pod := range m.Pods() {
			if !m.Write.IsRecreated && losesClaims(m.Desired, pod.Name) && !losesClaims(m.Before(), pod.Name) {
				names = append(names, pod.Name)
			}
		}
		if names != nil {
			found.Add(finding.Warning, reasons.DataDeleted, m.Ref, "whenScaled is Delete, so the change deletes the PVCs of %s", words.Some(names))
		}
	}
	return found.WithFix("To keep the data, keep these pods, or set persistentVolumeClaimRetentionPolicy.whenScaled to Retain.")
}

// losesClaims reports whether a workload removes a pod as surplus, together with its claims.
func losesClaims(workload plan.Object, pod string) bool {
	set, isSet := workload.(*appsv1.StatefulSet)
	if !isSet || !deletesWhenScaled(set) {
		return false
	}
	ordinal, err := strconv.Atoi(strings.TrimPrefix(pod, set.Name+"-"))
	index := int32(ordinal) - generic.Deref(set.Spec.Ordinals, appsv1.StatefulSetOrdinals{}).Start
	return err == nil && (index < 0 || index >= objects.Replicas(set))
}

func deletesWhenScaled(set *appsv1.StatefulSet) bool {
	policy := set.Spec.PersistentVolumeClaimRetentionPolicy
	return len(set.Spec.VolumeClaimTemplates) > 0 && policy != nil && policy.WhenScaled == appsv1.DeletePersistentVolumeClaimRetentionPolicyType
}

// deletesClaims reports whether the claims of a StatefulSet are deleted together with it.
func deletesClaims(set *appsv1.StatefulSet) bool {
	policy := set.Spec.PersistentVolumeClaimRetentionPolicy
	return policy != nil && policy.WhenDeleted == appsv1.DeletePersistentVolumeClaimRetentionPolicyType
}
