package objects

import (
	"strconv"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
)

// FirstOrdinal returns the ordinal of the first pod of a StatefulSet.
func FirstOrdinal(sts *appsv1.StatefulSet) int {
	if sts.Spec.Ordinals == nil {
		return 0
	}
	return int(sts.Spec.Ordinals.Start)
}

// IndexIn returns the place of a pod in its StatefulSet. The first is 0, whatever its ordinal is.
// A name without an ordinal counts as ordinal 0.
func IndexIn(sts *appsv1.StatefulSet, pod string) (index int32, hasOrdinal bool) {
	ordinal, err := strconv.Atoi(strings.TrimPrefix(pod, sts.Name+"-"))
	return int32(ordinal - FirstOrdinal(sts)), err == nil
}

// IsInRange reports whether a StatefulSet wants a pod of this name.
func IsInRange(sts *appsv1.StatefulSet, pod string) bool {
	index, _ := IndexIn(sts, pod)
	return index >= 0 && index < Replicas(sts)
}

// IsScaledAwayWithClaims reports whether a StatefulSet removes a pod as surplus, with its claims.
func IsScaledAwayWithClaims(sts *appsv1.StatefulSet, pod string) bool {
	_, hasOrdinal := IndexIn(sts, pod)
	return hasOrdinal && !IsInRange(sts, pod) && DeletesWhenScaled(sts)
}

// DeletesWhenScaled reports whether a surplus pod of a StatefulSet is deleted with its claims.
func DeletesWhenScaled(sts *appsv1.StatefulSet) bool {
	policy := sts.Spec.PersistentVolumeClaimRetentionPolicy
	return len(sts.Spec.VolumeClaimTemplates) > 0 &&
		policy != nil && policy.WhenScaled == appsv1.DeletePersistentVolumeClaimRetentionPolicyType
}
