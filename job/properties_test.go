package job_test

import (
	"math"
	"testing"

	"github.com/kubeplan/kubeplan/internal/plannertest"
	"github.com/kubeplan/kubeplan/plan/plantest"
)

func TestMain(m *testing.M) { plannertest.Main(m) }

func TestRules(t *testing.T) {
	plannertest.Run(t, plantest.CheckRules, "Job")
}

func TestAllProperties(t *testing.T) { world.CheckAll(t) }

func TestRulesWithinHistories(t *testing.T) {
	plannertest.Run(t, plannertest.CheckRulesWithinHistories, "Job")
}

func TestEdgeValuesOccur(t *testing.T) {
	const unset, set, most = plannertest.Unset, plannertest.Set, math.MaxInt32
	plannertest.CheckEdges(t, plannertest.Subjects["Job"], plannertest.Edges{
		"metadata.deletionTimestamp":   {unset, set},
		"spec.parallelism":             {unset, 0, 1, 100_000},
		"spec.completions":             {unset, 0, 1},
		"spec.completionMode":          {unset, "Indexed"},
		"spec.backoffLimit":            {unset, 0, 1, most},
		"spec.backoffLimitPerIndex":    {unset, 0, 1},
		"spec.maxFailedIndexes":        {unset, 0, 1},
		"spec.activeDeadlineSeconds":   {unset, 0, 1, int64(math.MaxInt64)},
		"spec.ttlSecondsAfterFinished": {unset, 0, most},
		"spec.suspend":                 {unset, false, true},
		"spec.manualSelector":          {unset, true},
		"spec.managedBy":               {unset, set},
		"spec.podReplacementPolicy":    {unset, "Failed", "TerminatingOrFailed"},

		"spec.podFailurePolicy.rules.action":      {"Ignore", "Count", "FailJob", "FailIndex"},
		"spec.successPolicy.rules.succeededCount": {0, 1},
		"spec.template.spec.restartPolicy":        {"Never", "OnFailure"},

		"policy.burst": {unset, 1, math.MaxInt},

		"Pod.metadata.deletionTimestamp": {set},
		"Pod.status.phase":               {"Pending", "Running", "Succeeded", "Failed", "Unknown"},
	})
}

func TestTerminatingNamespace(t *testing.T) {
	plannertest.Run(t, plannertest.CheckTerminatingNamespace, "Job")
}
