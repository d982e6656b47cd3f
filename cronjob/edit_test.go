package cronjob_test

import (
	"slices"
	"testing"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/cronjob"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/plantest"
)

// The last run was at 06:00. At noon, the schedule is changed to 09:00.
func TestEditedScheduleStartsAPastRun(t *testing.T) {
	noon := time.Date(2026, 1, 2, 12, 0, 0, 0, time.UTC)
	for _, deadline := range []*int64{nil, new(int64(600))} {
		cronJob := plantest.CronJobs().Start[0].(*batchv1.CronJob)
		cronJob.Spec.Schedule, cronJob.Spec.StartingDeadlineSeconds = "0 9 * * *", deadline
		cronJob.Status.LastScheduleTime = &metav1.Time{Time: noon.Add(-6 * time.Hour)}
		result, err := cronjob.Plan(cronJob, cronjob.Observed{Now: noon}, cronjob.Policy{})
		starts := slices.ContainsFunc(result.Actions, func(a plan.Action) bool { return a.Target().Kind == "Job" })
		if err != nil || starts != (deadline == nil) {
			t.Errorf("with a deadline: %t. The plan is %v (%v)", deadline != nil, result.Actions, err)
		}
	}
}
