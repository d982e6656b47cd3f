package cronjob_test

import (
	"fmt"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/plan"
)

// clock is a time on Friday, 2 January 2026, in UTC.
func clock(hhmmss string) time.Time {
	t, err := time.Parse(time.DateTime, "2026-01-02 "+hhmmss)
	if err != nil {
		panic(err)
	}
	return t
}

// hello is due every five minutes and last ran at 10:00.
func hello(mutate ...func(*batchv1.CronJob)) *batchv1.CronJob {
	c := &batchv1.CronJob{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: "default", Name: "hello", UID: "hello", Generation: 1, ResourceVersion: "10",
			CreationTimestamp: metav1.NewTime(clock("08:59:00")),
		},
		Spec: batchv1.CronJobSpec{
			Schedule: "*/5 * * * *",
			JobTemplate: batchv1.JobTemplateSpec{
				ObjectMeta: metav1.ObjectMeta{
					Labels:      map[string]string{"app": "hello"},
					Annotations: map[string]string{"note": "x"},
					Finalizers:  []string{"example.com/not-copied"},
				},
				Spec: batchv1.JobSpec{Template: corev1.PodTemplateSpec{Spec: corev1.PodSpec{
					RestartPolicy: corev1.RestartPolicyOnFailure,
					Containers:    []corev1.Container{{Name: "hello", Image: "busybox"}},
				}}},
			},
		},
	}
	lastRun("10:00:00")(c)
	for _, m := range mutate {
		m(c)
	}
	return c
}

func schedule(text string) func(*batchv1.CronJob) {
	return func(c *batchv1.CronJob) { c.Spec.Schedule = text }
}

func lastRun(at string) func(*batchv1.CronJob) {
	return func(c *batchv1.CronJob) { c.Status.LastScheduleTime = &metav1.Time{Time: clock(at)} }
}

func neverRun(c *batchv1.CronJob) { c.Status.LastScheduleTime = nil }

func concurrency(policy batchv1.ConcurrencyPolicy) func(*batchv1.CronJob) {
	return func(c *batchv1.CronJob) { c.Spec.ConcurrencyPolicy = policy }
}

func deadline(seconds int64) func(*batchv1.CronJob) {
	return func(c *batchv1.CronJob) { c.Spec.StartingDeadlineSeconds = &seconds }
}

func history(successful, failed int32) func(*batchv1.CronJob) {
	return func(c *batchv1.CronJob) {
		c.Spec.SuccessfulJobsHistoryLimit, c.Spec.FailedJobsHistoryLimit = &successful, &failed
	}
}

func zone(name string) func(*batchv1.CronJob) {
	return func(c *batchv1.CronJob) { c.Spec.TimeZone = &name }
}

func suspended(c *batchv1.CronJob)    { yes := true; c.Spec.Suspend = &yes }
func beingDeleted(c *batchv1.CronJob) { c.DeletionTimestamp = &metav1.Time{Time: clock("10:01:00")} }

// active puts Jobs on the list of the stored status.
func active(jobs ...*batchv1.Job) func(*batchv1.CronJob) {
	return func(c *batchv1.CronJob) {
		for _, j := range jobs {
			c.Status.Active = append(c.Status.Active, corev1.ObjectReference{
				APIVersion: "batch/v1", Kind: "Job", Namespace: j.Namespace, Name: j.Name, UID: j.UID, ResourceVersion: "6",
			})
		}
	}
}

// job is the Job of a run of hello. It has started, and it has not finished.
func job(run string, mutate ...func(*batchv1.Job)) *batchv1.Job {
	controller, at := true, clock(run)
	j := &batchv1.Job{ObjectMeta: metav1.ObjectMeta{
		Namespace: "default", Name: jobName(run), UID: types.UID("uid-" + run), ResourceVersion: "7",
		Annotations:     map[string]string{batchv1.CronJobScheduledTimestampAnnotation: at.Format(time.RFC3339)},
		OwnerReferences: []metav1.OwnerReference{{APIVersion: "batch/v1", Kind: "CronJob", Name: "hello", UID: "hello", Controller: &controller}},
	}}
	j.Status.StartTime = &metav1.Time{Time: at}
	for _, m := range mutate {
		m(j)
	}
	return j
}

func jobName(run string) string { return fmt.Sprintf("hello-%d", clock(run).Unix()/60) }

// byHand makes it a Job of "kubectl create job --from".
func byHand(j *batchv1.Job) {
	j.Annotations = map[string]string{"note": "x", "cronjob.kubernetes.io/instantiate": "manual"}
}

func named(name string) func(*batchv1.Job) { return func(j *batchv1.Job) { j.Name = name } }

func complete(at string) func(*batchv1.Job) {
	return func(j *batchv1.Job) {
		j.Status.CompletionTime = &metav1.Time{Time: clock(at)}
		j.Status.Conditions = []batchv1.JobCondition{
			{Type: batchv1.JobSuspended, Status: corev1.ConditionFalse}, {Type: batchv1.JobComplete, Status: corev1.ConditionTrue},
		}
	}
}

func failed(j *batchv1.Job) {
	j.Status.Conditions = []batchv1.JobCondition{{Type: batchv1.JobFailed, Status: corev1.ConditionTrue}}
}

func deleting(j *batchv1.Job)      { j.DeletionTimestamp = &metav1.Time{Time: clock("10:01:00")} }
func ofNobody(j *batchv1.Job)      { j.OwnerReferences = nil }
func ofPredecessor(j *batchv1.Job) { j.OwnerReferences[0].UID = "an older hello" }
func neverStarted(j *batchv1.Job)  { j.Status.StartTime = nil }

func jobs(list ...*batchv1.Job) []*batchv1.Job { return list }

// The expected lines of a plan. Times are those of 2 January 2026.
func create(run string) string { return "create Job default/" + jobName(run) }
func remove(run, reason string) string {
	return fmt.Sprintf("delete Job default/%s (Background): %s", jobName(run), reason)
}
func status(changes string) string { return "update-status CronJob default/hello: " + changes }
func next(run string) string       { return "wait until " + show(clock(run)) + ": the next run is due" }

func lines(actions []plan.Action) []string {
	var list []string
	for _, a := range actions {
		line := a.String()
		if wait, ok := a.(plan.Wait); ok && wait.Delete.Name != "" {
			line += " [" + wait.Delete.Name + "]"
		}
		list = append(list, line)
	}
	return list
}
