package plantest

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"pgregory.net/rapid"

	"github.com/kubeplan/kubeplan/cronjob"
	"github.com/kubeplan/kubeplan/plan"
)

// drawCronJob draws a CronJob around the time of a run, and up to six Jobs.
func drawCronJob(t *rapid.T) Snapshot {
	policy := cronjob.Policy{DaylightSaving: Pick(t, "daylight saving", cronjob.EveryMatch, cronjob.OncePerSlot)}
	c := &batchv1.CronJob{
		TypeMeta: metav1.TypeMeta{APIVersion: "batch/v1", Kind: "CronJob"},
		ObjectMeta: metav1.ObjectMeta{
			Namespace: metav1.NamespaceDefault, Name: "tick", UID: "uid-of-tick", Generation: 1, CreationTimestamp: Past(t, "created"),
		},
		Spec: batchv1.CronJobSpec{
			Schedule:                   Pick(t, "schedule", "* * * * *", "* * * * *", "*/2 * * * *", "59 11 * * *", "58,59 * * * *", "0 0 31 2 *"),
			TimeZone:                   Pick(t, "time zone", nil, nil, new("UTC"), new("Asia/Kolkata"), new("Europe/Berlin")),
			ConcurrencyPolicy:          Pick(t, "concurrency", "", batchv1.ForbidConcurrent, batchv1.ReplaceConcurrent, batchv1.AllowConcurrent),
			StartingDeadlineSeconds:    Pick(t, "deadline", nil, nil, nil, new(int64(60)), new(int64(5)), new(int64(0)), new(int64(1<<60))),
			SuccessfulJobsHistoryLimit: Pick(t, "successful Jobs kept", nil, new(int32(0)), new(int32(1))),
			FailedJobsHistoryLimit:     Pick(t, "failed Jobs kept", nil, new(int32(0)), new(int32(2))),
			JobTemplate:                tickTemplate(),
		},
	}
	if rapid.Bool().Draw(t, "any schedule") {
		c.Spec.Schedule = Pick(t, "schedule", append(slices.Sorted(maps.Keys(isDue)), "@every 1m", "@every 1m30s")...)
	}
	drawNotes(t, &c.ObjectMeta)
	drawTemplateNotes(t, &c.Spec.JobTemplate.ObjectMeta)
	drawNotes(t, &c.Spec.JobTemplate.Spec.Template.ObjectMeta)
	if Rarely(t, "template from a Job", 8) {
		c.Spec.JobTemplate.Name = "tick-1"
		const longAgo = "2020-01-01T00:00:00Z"
		metav1.SetMetaDataAnnotation(&c.Spec.JobTemplate.ObjectMeta, batchv1.CronJobScheduledTimestampAnnotation, longAgo)
	}
	c.Spec.JobTemplate.Spec.BackoffLimit = Pick(t, "backoffLimit", nil, new(int32(1)))
	if Rarely(t, "own kind", 6) {
		c.TypeMeta = metav1.TypeMeta{APIVersion: "example.com/v1", Kind: "Chime"}
	}
	if Rarely(t, "suspended", 8) {
		c.Spec.Suspend = new(true)
	}
	if !Rarely(t, "never ran", 4) {
		c.Status.LastScheduleTime = new(Past(t, "last run"))
	}
	if Rarely(t, "the clock went back", 12) {
		c.Status.LastScheduleTime = new(seconds(Epoch.Add(time.Minute)))
	}
	if Rarely(t, "succeeded before", 3) {
		c.Status.LastSuccessfulTime = new(Past(t, "last success"))
	}
	if Rarely(t, "deleted", 10) {
		c.DeletionTimestamp, c.Finalizers = new(Past(t, "deleted at")), []string{metav1.FinalizerDeleteDependents}
	}
	if Rarely(t, "missing", 6) {
		c.Status.Active = append(c.Status.Active, corev1.ObjectReference{Name: "tick-1", Namespace: metav1.NamespaceDefault, UID: "uid-gone"})
	}
	var others []plan.Object
	owner := *metav1.NewControllerRef(c, c.GroupVersionKind())
	for i := range rapid.IntRange(0, 6).Draw(t, "jobs") {
		j := drawTick(t, i, c, owner)
		if slices.ContainsFunc(others, func(other plan.Object) bool { return other.GetName() == j.Name }) {
			continue
		}
		// The next run of an interval may be later in this minute, and its Job cannot exist yet.
		if strings.HasPrefix(c.Spec.Schedule, "@every ") && j.Name == jobOf(c, Epoch) {
			continue
		}
		others = append(others, j)
		if (ending(j) == "") != Rarely(t, "the list is wrong", 6) {
			c.Status.Active = append(c.Status.Active, corev1.ObjectReference{
				APIVersion: "batch/v1", Kind: "Job", Namespace: j.Namespace, Name: j.Name, UID: j.UID, ResourceVersion: "5",
			})
			if Rarely(t, "the list names a predecessor", 8) {
				c.Status.Active[len(c.Status.Active)-1].UID = "uid-before-" + j.UID
			}
		}
	}
	return NewSnapshot(policy, c, others...)
}

// drawTick draws the Job of a run, or one that a person created.
func drawTick(t *rapid.T, i int, c *batchv1.CronJob, owner metav1.OwnerReference) *batchv1.Job {
	j := &batchv1.Job{ObjectMeta: DrawMetadata(t, fmt.Sprintf("by-hand-%d", i), owner, map[string]string{"app": "tick"}), Spec: *c.Spec.JobTemplate.Spec.DeepCopy()}
	if run := Past(t, "run").UTC().Truncate(time.Minute); !Rarely(t, "by hand", 6) {
		j.Name = jobOf(c, run)
		j.Annotations = map[string]string{batchv1.CronJobScheduledTimestampAnnotation: run.Format(time.RFC3339)}
	}
	if rapid.Bool().Draw(t, "started") {
		j.Status.StartTime = new(Past(t, "started at"))
	}
	switch how := Pick(t, "ending", "", batchv1.JobComplete, batchv1.JobFailed); how {
	case batchv1.JobComplete:
		j.Status.CompletionTime = new(Past(t, "completed at"))
		fallthrough
	case batchv1.JobFailed:
		j.Status.Conditions = []batchv1.JobCondition{{Type: how, Status: corev1.ConditionTrue}}
	default: // none of these is an end
		j.Status.Conditions = Pick(t, "conditions", nil, nil,
			[]batchv1.JobCondition{{Type: batchv1.JobFailed, Status: corev1.ConditionFalse}},
			[]batchv1.JobCondition{{Type: batchv1.JobFailureTarget, Status: corev1.ConditionTrue}},
			[]batchv1.JobCondition{{Type: batchv1.JobSuspended, Status: corev1.ConditionTrue}})
	}
	return j
}

const everyMinute = "* * * * *"

// drawMissedRuns draws a CronJob that has missed about 100 runs, with finished Jobs from before.
func drawMissedRuns(t *rapid.T, at Snapshot) Snapshot {
	c := at.Workload.(*batchv1.CronJob)
	c.Spec.Schedule = Pick(t, "schedule", everyMinute, everyMinute, "58,59 * * * *")
	missed := time.Duration(Pick(t, "missed runs", 100, 101, 102, 1))
	c.Status = batchv1.CronJobStatus{LastScheduleTime: new(seconds(Epoch.Add(-missed * time.Minute)))}
	var others []plan.Object
	for i := range Pick(t, "finished Jobs", 3, 2, 4, 0) {
		j := &batchv1.Job{ObjectMeta: ownedMeta(fmt.Sprintf("by-hand-%d", i), c, nil)}
		j.Spec = *c.Spec.JobTemplate.Spec.DeepCopy()
		j.Status.StartTime = new(Past(t, "started at"))
		how := Pick(t, "ending", batchv1.JobFailed, batchv1.JobComplete)
		j.Status.Conditions = []batchv1.JobCondition{{Type: how, Status: "True"}}
		others = append(others, j)
	}
	return NewSnapshot(at.Policy, c, others...)
}
