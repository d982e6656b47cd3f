package statefulset_test

import (
	"math"
	"testing"

	"github.com/kubeplan/kubeplan/internal/plannertest"
	"github.com/kubeplan/kubeplan/plan/plantest"
)

func TestMain(m *testing.M) { plannertest.Main(m) }

func TestRules(t *testing.T) {
	plannertest.Run(t, plantest.CheckRules, "StatefulSet", "StatefulSet in Parallel")
}

func TestAllProperties(t *testing.T) { world.CheckAll(t) }

func TestRulesWithinHistories(t *testing.T) {
	plannertest.Run(t, plannertest.CheckRulesWithinHistories, "StatefulSet", "StatefulSet in Parallel")
}

func TestEdgeValuesOccur(t *testing.T) {
	const unset, set, most = plannertest.Unset, plannertest.Set, math.MaxInt32
	plannertest.CheckEdges(t, plannertest.Subjects["StatefulSet"], plannertest.Edges{
		"metadata.deletionTimestamp": {unset, set},
		"spec.replicas":              {unset, 0, 1},
		"spec.ordinals.start":        {unset, 1, 9},
		"spec.minReadySeconds":       {unset, 1, most},
		"spec.revisionHistoryLimit":  {unset, -1, 0, 1, most},
		"spec.volumeClaimTemplates":  {unset, set},
		"spec.updateStrategy.type":   {unset, "RollingUpdate", "OnDelete", "Recreate"},

		"spec.updateStrategy.rollingUpdate.partition":           {unset, 0, 1, most},
		"spec.updateStrategy.rollingUpdate.maxUnavailable":      {unset, 1, most, "1%", "100%"},
		"spec.persistentVolumeClaimRetentionPolicy.whenScaled":  {unset, "Retain", "Delete"},
		"spec.persistentVolumeClaimRetentionPolicy.whenDeleted": {unset, "Retain", "Delete"},

		"policy.burst":                {unset, 1, math.MaxInt},
		"policy.hold":                 {unset, set},
		"policy.updateLast":           {unset, set},
		"policy.replaceBrokenPods":    {unset, set},
		"policy.ignoreMaxUnavailable": {unset, set},
		"policy.bindClaims":           {unset, set},

		"Pod.metadata.deletionTimestamp": {set},
		"Pod.status.phase":               {"Pending", "Running", "Succeeded", "Failed", "Unknown"},

		"PersistentVolumeClaim.metadata.deletionTimestamp":    {set},
		"PersistentVolumeClaim.metadata.ownerReferences.kind": {"Pod", "StatefulSet", "Deployment"},

		"PersistentVolume.spec.claimRef.uid": {"uid-of-data-web-0", "uid-of-a-former-claim"},
	})
}

func TestTerminatingNamespace(t *testing.T) {
	plannertest.Run(t, plannertest.CheckTerminatingNamespace, "StatefulSet", "StatefulSet in Parallel")
}
