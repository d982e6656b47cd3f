package cronjob_test

import (
	"fmt"
	"testing"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"pgregory.net/rapid"

	"github.com/kubeplan/kubeplan/internal/plannertest/plain"
	"github.com/kubeplan/kubeplan/plan"
)

// With the concurrencyPolicy Forbid, at most one Job runs at a time, however long a Job takes. The
// Job planner runs the pods.
func TestPlainForbid(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		minutes := rapid.SampledFrom([]int{1, 2, 5, 10}).Draw(t, "minutes between runs")
		schedule := fmt.Sprintf("0-30/%d 0 * * *", minutes) // from midnight to 00:30
		c := plain.NewCluster(t, plainCronJob(schedule, batchv1.ForbidConcurrent))

		c.AfterEachWrite = func(plan.Action) {
			if running := countUnfinished(c.List("Job")); running > 1 {
				t.Fatalf("%d Jobs run at the same time", running)
			}
		}

		c.RunWithFaults()
		c.Settle()
		last := c.Workload().(*batchv1.CronJob).Status.LastScheduleTime
		if last == nil || last.UTC().Format("15:04") != "00:30" {
			t.Fatalf("the last run is that of %v, want that of 00:30", last)
		}
		if running := countUnfinished(c.List("Job")); running > 0 {
			t.Fatalf("%d Jobs never finish", running)
		}
	})
}

func countUnfinished(jobs []plan.Object) (count int) {
	for _, job := range jobs {
		if job.(*batchv1.Job).Status.CompletionTime == nil { // no Job fails here
			count++
		}
	}
	return count
}

func plainCronJob(schedule string, concurrency batchv1.ConcurrencyPolicy) *batchv1.CronJob {
	template := plain.Template
	template.Spec.RestartPolicy = corev1.RestartPolicyNever
	return &batchv1.CronJob{ObjectMeta: plain.Web, Spec: batchv1.CronJobSpec{
		Schedule:          schedule,
		ConcurrencyPolicy: concurrency,
		JobTemplate:       batchv1.JobTemplateSpec{Spec: batchv1.JobSpec{Template: template}},
	}}
}
