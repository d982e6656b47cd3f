package cronjob_test

import (
	"math"
	"testing"

	"github.com/kubeplan/kubeplan/internal/plannertest"
	"github.com/kubeplan/kubeplan/plan/plantest"
)

func TestMain(m *testing.M) { plannertest.Main(m) }

func TestRules(t *testing.T) {
	plannertest.Run(t, plantest.CheckRules, "CronJob")
}

func TestAllProperties(t *testing.T) { world.CheckAll(t) }

func TestRulesWithinHistories(t *testing.T) {
	plannertest.Run(t, plannertest.CheckRulesWithinHistories, "CronJob")
}

func TestEdgeValuesOccur(t *testing.T) {
	const unset, set, most = plannertest.Unset, plannertest.Set, math.MaxInt32
	plannertest.CheckEdges(t, plannertest.Subjects["CronJob"], plannertest.Edges{
		"metadata.deletionTimestamp":      {unset, set},
		"spec.schedule":                   {"* * * * *", "@hourly", "0 0 31 2 *"},
		"spec.timeZone":                   {unset, "UTC", "Pacific/Kiritimati", "Asia/Kathmandu"},
		"spec.concurrencyPolicy":          {unset, "Allow", "Forbid", "Replace"},
		"spec.suspend":                    {unset, false, true},
		"spec.startingDeadlineSeconds":    {unset, 0, 1, int64(math.MaxInt64)},
		"spec.successfulJobsHistoryLimit": {unset, 0, 1, most},
		"spec.failedJobsHistoryLimit":     {unset, 0, most},
		"status.lastScheduleTime":         {unset, set},
		"policy.daylightSaving":           {unset, set},
		"Job.metadata.deletionTimestamp":  {set},
		"Job.status.conditions.type":      {"Complete", "Failed"},
	})
}

func TestTerminatingNamespace(t *testing.T) {
	plannertest.Run(t, plannertest.CheckTerminatingNamespace, "CronJob")
}
