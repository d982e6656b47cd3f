package cronjob_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/cronjob"
	"github.com/kubeplan/kubeplan/plan"
)

func TestPlan(t *testing.T) {
	quota := &metav1.Status{Reason: metav1.StatusReasonForbidden, Message: "exceeded quota"}
	terminating := &metav1.Status{Details: &metav1.StatusDetails{Causes: []metav1.StatusCause{{Type: corev1.NamespaceTerminatingCause}}}}
	creation := plan.Create{Object: job("10:05:00")}
	const (
		isRunning = "Normal JobAlreadyActive: Not starting job because prior execution is running and concurrency policy is Forbid"
		replaced  = "the next run is due"
	)
	for _, tc := range []struct {
		name    string
		cronJob *batchv1.CronJob
		now     string
		jobs    []*batchv1.Job
		memory  string // the last run
		undone  []plan.Undone
		want    []string
		events  []string
	}{
		// What is due.
		{name: "nothing is due", cronJob: hello(), now: "10:04:59", want: []string{next("10:05:00")}},
		{name: "a run is due", cronJob: hello(), now: "10:05:00", want: []string{create("10:05:00"), next("10:10:00")}},
		{name: "a run is late", cronJob: hello(), now: "10:09:59", want: []string{create("10:05:00"), next("10:10:00")}},
		{name: "only the latest missed run starts", cronJob: hello(lastRun("09:00:00")), now: "10:05:01", want: []string{create("10:05:00"), next("10:10:00")}},
		{name: "before the first run the creation counts", cronJob: hello(neverRun, schedule("58 * * * *")), now: "10:05:00",
			want: []string{create("09:58:00"), next("10:58:00")}},
		{name: "nothing was missed before the creation", cronJob: hello(neverRun, schedule("58 8,20 * * *")), now: "10:05:00", want: []string{next("20:58:00")}},
		{name: "a manifest was created now", cronJob: hello(neverRun, func(c *batchv1.CronJob) { c.ObjectMeta = metav1.ObjectMeta{Namespace: "default", Name: "hello"} }),
			now: "10:07:00", want: []string{next("10:10:00") + ", counted from now until metadata.creationTimestamp is set"}},
		{name: "an interval counts from the last run", cronJob: hello(lastRun("10:00:07"), schedule("@every 2m")), now: "10:05:00",
			want: []string{create("10:04:07"), next("10:06:07")}},
		{name: "an interval can be longer than the deadline", cronJob: hello(lastRun("09:05:00"), schedule("@every 1h"), deadline(3599)), now: "10:05:00",
			want: []string{create("10:05:00"), next("11:05:00")}},
		{name: "the second run of a minute has no Job of its own", cronJob: hello(lastRun("10:04:00"), schedule("@every 30s")), now: "10:04:30", jobs: jobs(job("10:04:00", failed)),
			want: []string{status("status.lastScheduleTime 2026-01-02T10:04:00Z -> 2026-01-02T10:04:30Z"), next("10:05:00")}},
		{name: "a time zone", cronJob: hello(zone("Europe/Berlin"), schedule("5 11,12 * * *")), now: "10:05:00", want: []string{create("10:05:00"), next("11:05:00")}},
		{name: "a time zone in an old schedule", cronJob: hello(schedule("CRON_TZ=Europe/Berlin 5 11,12 * * *")), now: "10:05:00",
			want: []string{create("10:05:00"), next("11:05:00")}},
		{name: "never due", cronJob: hello(schedule("0 0 31 2 *")), now: "10:05:00", want: []string{`blocked: correct spec.schedule: "0 0 31 2 *" is never due`},
			events: []string{"Warning InvalidSchedule: invalid schedule: 0 0 31 2 * : it is never due"}},
		{name: "suspended", cronJob: hello(suspended), now: "10:05:00", want: []string{"blocked: set spec.suspend to false to go on"}},
		{name: "being deleted", cronJob: hello(beingDeleted, history(0, 0)), now: "10:05:00", jobs: jobs(job("10:00:00", complete("10:00:30"))),
			want: []string{status("status.lastSuccessfulTime none -> 2026-01-02T10:00:30Z"), "wait: the CronJob is being deleted"}},

		// Missed runs.
		{name: "more than 100 runs were missed", cronJob: hello(lastRun("01:39:00")), now: "10:05:01", want: []string{create("10:05:00"), next("10:10:00")},
			events: []string{"Warning TooManyMissedTimes: too many missed start times. Set or decrease .spec.startingDeadlineSeconds or check clock skew"}},
		{name: "100 runs are not too many", cronJob: hello(lastRun("01:45:00")), now: "10:05:01", want: []string{create("10:05:00"), next("10:10:00")}},
		{name: "runs past the deadline do not count", cronJob: hello(lastRun("01:00:00"), deadline(30000)), now: "10:05:01", want: []string{create("10:05:00"), next("10:10:00")}},
		{name: "just within the deadline", cronJob: hello(deadline(60)), now: "10:05:59", want: []string{create("10:05:00"), next("10:10:00")}},
		{name: "past the deadline", cronJob: hello(deadline(60)), now: "10:06:00", want: []string{next("10:10:00")},
			events: []string{"Warning MissSchedule: Missed scheduled time to start a job: Fri, 02 Jan 2026 10:05:00 +0000"}},
		{name: "a deadline that no run can meet", cronJob: hello(deadline(0)), now: "10:04:00",
			want: []string{"blocked: increase spec.startingDeadlineSeconds: no run starts within 0 seconds"}},
		{name: "a deadline beyond all time", cronJob: hello(deadline(1 << 62)), now: "10:05:01", want: []string{create("10:05:00"), next("10:10:00")}},

		// Concurrency.
		{name: "Allow starts beside a running Job", cronJob: hello(active(job("10:00:00"))), now: "10:05:00", jobs: jobs(job("10:00:00")), want: []string{create("10:05:00"), next("10:10:00")}},
		{name: "Forbid waits for a running Job", cronJob: hello(concurrency("Forbid"), active(job("10:00:00"))), now: "10:05:00", jobs: jobs(job("10:00:00")),
			want: []string{"wait: the next run starts after Job hello-29455800 has finished"}, events: []string{isRunning}},
		{name: "Forbid does not wake for the next run", cronJob: hello(concurrency("Forbid"), active(job("10:00:00"))), now: "10:04:00", jobs: jobs(job("10:00:00")),
			want: []string{"wait: the next run starts after Job hello-29455800 has finished"}},
		{name: "Forbid waits for a Job that is being deleted", cronJob: hello(concurrency("Forbid"), active(job("10:00:00"))), now: "10:05:00", jobs: jobs(job("10:00:00", deleting)),
			want: []string{"wait: the next run starts after Job hello-29455800 has finished"}, events: []string{isRunning}},
		{name: "Forbid waits for a Job that is not on the list yet", cronJob: hello(concurrency("Forbid")), now: "10:05:00", jobs: jobs(job("09:55:00")),
			want: []string{status("status.active"), "wait: the next run starts after Job hello-29455795 has finished"}, events: []string{isRunning}},
		{name: "a Job that a person created delays no run", cronJob: hello(concurrency("Forbid")), now: "10:05:00", jobs: jobs(job("10:00:00", byHand, named("hello-again"))),
			want: []string{create("10:05:00"), next("10:10:00")}, events: []string{"Warning UnexpectedJob: Saw a job that the controller did not create or forgot: hello-again"}},
		{name: "nor is it replaced", cronJob: hello(concurrency("Replace")), now: "10:05:00", jobs: jobs(job("10:00:00", byHand)),
			want: []string{create("10:05:00"), next("10:10:00")}, events: []string{"Warning UnexpectedJob: Saw a job that the controller did not create or forgot: hello-29455800"}},
		{name: "Replace first deletes the running Jobs", cronJob: hello(concurrency("Replace"), active(job("10:00:00"))), now: "10:05:00", jobs: jobs(job("10:00:00"), job("09:55:00")),
			want: []string{remove("09:55:00", replaced), remove("10:00:00", replaced), status("status.active"), next("10:10:00")}},
		{name: "and starts the run once they are gone", cronJob: hello(concurrency("Replace"), active(job("10:00:00"))), now: "10:05:00",
			want: []string{create("10:05:00"), status("status.active"), next("10:10:00")}},
		{name: "or are being deleted", cronJob: hello(concurrency("Replace"), active(job("10:00:00"))), now: "10:05:00", jobs: jobs(job("10:00:00", deleting)),
			want: []string{create("10:05:00"), next("10:10:00")}},
		{name: "Replace deletes nothing for a run that cannot start", cronJob: hello(concurrency("Replace"), active(job("10:00:00"))), now: "10:05:00",
			jobs: jobs(job("10:00:00"), job("10:05:00", ofNobody)), want: []string{"blocked: delete Job hello-29455805 to go on: the run that is due needs this name [hello-29455805]", next("10:10:00")}},

		// Jobs that exist.
		{name: "a run starts once", cronJob: hello(), now: "10:05:00", jobs: jobs(job("10:05:00")),
			want: []string{status("status.active, status.lastScheduleTime 2026-01-02T10:00:00Z -> 2026-01-02T10:05:00Z"), next("10:10:00")}},
		{name: "even if its Job has finished", cronJob: hello(history(0, 0)), now: "10:05:00", jobs: jobs(job("10:05:00", failed)),
			want: []string{status("status.lastScheduleTime 2026-01-02T10:00:00Z -> 2026-01-02T10:05:00Z"), next("10:10:00")}},
		{name: "the Job may be deleted once the API server has stored the run", cronJob: hello(history(0, 0), lastRun("10:05:00")), now: "10:05:00", jobs: jobs(job("10:05:00", failed)),
			want: []string{remove("10:05:00", "1 failed Job exists, and the history keeps 0"), next("10:10:00")}},
		{name: "earlier Jobs do not wait for it", cronJob: hello(history(0, 0)), now: "10:10:00", jobs: jobs(job("10:05:00", failed), job("10:10:00", failed)),
			want: []string{status("status.lastScheduleTime 2026-01-02T10:00:00Z -> 2026-01-02T10:10:00Z"), remove("10:05:00", "2 failed Jobs exist, and the history keeps 0"), next("10:15:00")}},
		{name: "and it counts in the history", cronJob: hello(history(0, 1)), now: "10:10:00", jobs: jobs(job("10:05:00", failed), job("10:10:00", failed)),
			want: []string{status("status.lastScheduleTime 2026-01-02T10:00:00Z -> 2026-01-02T10:10:00Z"), remove("10:05:00", "2 failed Jobs exist, and the history keeps 1"), next("10:15:00")}},
		{name: "not if only the clock went back", cronJob: hello(history(0, 0)), now: "10:04:58", jobs: jobs(job("10:05:00", failed)), want: []string{next("10:05:00")}},
		{name: "even if its Job is gone before the status reports it", cronJob: hello(), now: "10:05:30", memory: "10:05:00",
			want: []string{status("status.lastScheduleTime 2026-01-02T10:00:00Z -> 2026-01-02T10:05:00Z"), next("10:10:00")}},
		{name: "unless the Job was not created", cronJob: hello(), now: "10:05:30", memory: "10:05:00", undone: []plan.Undone{{Action: creation}},
			want: []string{create("10:05:00"), next("10:10:00")}},
		{name: "lastScheduleTime never goes back", cronJob: hello(), now: "10:04:00", jobs: jobs(job("09:55:00", failed)), memory: "09:55:00",
			want: []string{next("10:05:00")}},
		{name: "a later Job does not hide a run that was missed", cronJob: hello(schedule("2 * * * *"), active(job("10:04:00"))), now: "10:05:00", jobs: jobs(job("10:04:00")),
			want: []string{create("10:02:00"), next("11:02:00")}},
		{name: "finished Jobs leave the list", cronJob: hello(active(job("10:00:00"), job("09:55:00"))), now: "10:04:00", jobs: jobs(job("10:00:00", complete("10:00:30")), job("09:55:00", failed)),
			want:   []string{status("status.active, status.lastSuccessfulTime none -> 2026-01-02T10:00:30Z"), next("10:05:00")},
			events: []string{"Normal SawCompletedJob: Saw completed job: hello-29455800, condition: Complete", "Normal SawCompletedJob: Saw completed job: hello-29455795, condition: Failed"}},
		{name: "missing Jobs leave the list", cronJob: hello(concurrency("Forbid"), active(job("10:00:00"))), now: "10:05:00",
			want: []string{create("10:05:00"), status("status.active"), next("10:10:00")}, events: []string{"Normal MissingJob: Active job went missing: hello-29455800"}},
		{name: "Jobs of others are left alone", cronJob: hello(history(0, 0)), now: "10:05:00", jobs: jobs(job("09:00:00", ofNobody), job("09:05:00", ofPredecessor, failed)),
			want: []string{create("10:05:00"), next("10:10:00")}},
		{name: "a Job of an earlier CronJob has the name", cronJob: hello(), now: "10:05:00", jobs: jobs(job("10:05:00", ofPredecessor)),
			want: []string{"blocked: delete Job hello-29455805 to go on: the run that is due needs this name [hello-29455805]", next("10:10:00")}},

		// The history.
		{name: "the oldest Jobs beyond the default limits are deleted", cronJob: hello(), now: "10:04:00",
			jobs: jobs(job("09:45:00", failed), job("09:40:00", failed), job("09:20:00", complete("09:21:00")), job("09:30:00", complete("09:31:00"), neverStarted),
				job("09:10:00", complete("09:11:00")), job("09:15:00", complete("09:16:00")), job("09:25:00", complete("09:26:00"))),
			want: []string{status("status.lastSuccessfulTime none -> 2026-01-02T09:31:00Z"),
				remove("09:10:00", "5 successful Jobs exist, and the history keeps 3"), remove("09:15:00", "5 successful Jobs exist, and the history keeps 3"),
				remove("09:40:00", "2 failed Jobs exist, and the history keeps 1"), next("10:05:00")}},
		{name: "Jobs that are being deleted are not in the history", cronJob: hello(history(0, 1)), now: "10:04:00", jobs: jobs(job("10:00:00", failed), job("09:55:00", failed, deleting)),
			want: []string{next("10:05:00")}},
		{name: "a suspended CronJob cleans up", cronJob: hello(history(0, 0), suspended), now: "10:05:00", jobs: jobs(job("10:00:00", failed)),
			want: []string{
				remove("10:00:00", "1 failed Job exists, and the history keeps 0"), "blocked: set spec.suspend to false to go on",
			}},

		// Refusals.
		{name: "a refused creation is tried again", cronJob: hello(), now: "10:05:01", undone: []plan.Undone{{Action: creation, Refusal: quota}}, want: []string{create("10:05:00"), next("10:10:00")}},
		{name: "a namespace that is being deleted accepts no Jobs", cronJob: hello(), now: "10:05:01", undone: []plan.Undone{{Action: creation, Refusal: terminating}},
			want: []string{"wait: a run is due, and the namespace is being deleted", next("10:10:00")}},
	} {
		t.Run(tc.name, func(t *testing.T) {
			observed := cronjob.Observed{Now: clock(tc.now), Jobs: tc.jobs, Undone: tc.undone}
			if name := cronjob.TimeZone(tc.cronJob); name != "" {
				observed.Zone = load(t, name)
			}
			if tc.memory != "" {
				observed.Memory.LastRun = clock(tc.memory)
			}
			before := tc.cronJob.DeepCopy()
			result, err := cronjob.Plan(tc.cronJob, observed, cronjob.Policy{})
			if err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(tc.want, lines(result.Actions)); diff != "" {
				t.Errorf("actions (-want +got):\n%s", diff)
			}
			var events []string
			for _, e := range result.Events {
				events = append(events, fmt.Sprintf("%s %s: %s", e.Type, e.Reason, e.Message))
			}
			if diff := cmp.Diff(tc.events, events); diff != "" {
				t.Errorf("events (-want +got):\n%s", diff)
			}
			if wait := result.Actions[len(result.Actions)-1].(plan.Wait); !wait.Until.Equal(result.Wake) {
				t.Errorf("wakes at %v, waits until %v", result.Wake, wait.Until)
			}
			if diff := cmp.Diff(before, tc.cronJob); diff != "" {
				t.Errorf("the CronJob was modified:\n%s", diff)
			}
			slices.Reverse(observed.Jobs)
			again, err := cronjob.Plan(tc.cronJob, observed, cronjob.Policy{})
			if diff := cmp.Diff(result, again); diff != "" || err != nil {
				t.Errorf("the order of the Jobs changes the plan: %v\n%s", err, diff)
			}
		})
	}
}

func TestCreatedJob(t *testing.T) {
	observed := cronjob.Observed{Now: clock("10:05:03"), Zone: load(t, "Asia/Kolkata")}
	chime := hello(zone("Asia/Kolkata"), schedule("@every 2s"))
	chime.TypeMeta = metav1.TypeMeta{APIVersion: "example.com/v1", Kind: "Chime"}
	result, err := cronjob.Plan(chime, observed, cronjob.Policy{})
	if err != nil {
		t.Fatal(err)
	}
	yes := true
	want := plan.Create{
		Object: &batchv1.Job{
			TypeMeta: metav1.TypeMeta{APIVersion: "batch/v1", Kind: "Job"},
			ObjectMeta: metav1.ObjectMeta{
				Namespace:   "default",
				Name:        "hello-29455805",
				Labels:      map[string]string{"app": "hello"},
				Annotations: map[string]string{"note": "x", "batch.kubernetes.io/cronjob-scheduled-timestamp": "2026-01-02T15:35:02+05:30"},
				OwnerReferences: []metav1.OwnerReference{{
					APIVersion: "example.com/v1", Kind: "Chime", Name: "hello", UID: "hello", Controller: &yes, BlockOwnerDeletion: &yes,
				}},
			},
			Spec: hello().Spec.JobTemplate.Spec,
		},
		Events: plan.Events{
			Done:    plan.Normal("SuccessfulCreate", "Created job hello-29455805"),
			Refused: plan.Warning("FailedCreate", "Error creating job: "),
		},
	}
	if diff := cmp.Diff(want, result.Actions[0]); diff != "" {
		t.Errorf("-want +got:\n%s", diff)
	}
}

// The next plan knows that a run has started, whatever the view shows by then.
func TestMemory(t *testing.T) {
	for now, want := range map[string]string{"10:04:00": "10:00:00", "10:05:00": "10:05:00"} {
		result, err := cronjob.Plan(hello(), cronjob.Observed{Now: clock(now)}, cronjob.Policy{})
		if err != nil || !result.Memory.LastRun.Equal(clock(want)) {
			t.Errorf("at %s the last run is %v, want %s: %v", now, result.Memory.LastRun, want, err)
		}
	}
}

func TestStatus(t *testing.T) {
	listed, added := job("10:00:00"), job("10:05:00")
	c := hello(active(listed))
	result, err := cronjob.Plan(c, cronjob.Observed{Now: clock("10:05:03"), Jobs: jobs(added, listed)}, cronjob.Policy{})
	if err != nil {
		t.Fatal(err)
	}
	want := batchv1.CronJobStatus{
		LastScheduleTime: &metav1.Time{Time: clock("10:05:00")},
		Active: []corev1.ObjectReference{c.Status.Active[0], {
			APIVersion: "batch/v1", Kind: "Job", Namespace: "default", Name: "hello-29455805", UID: "uid-10:05:00", ResourceVersion: "7",
		}},
	}
	if diff := cmp.Diff(want, result.Status); diff != "" {
		t.Errorf("-want +got:\n%s", diff)
	}
	written := result.Actions[0].(plan.UpdateStatus).After.(*batchv1.CronJob)
	if diff := cmp.Diff(want, written.Status); diff != "" {
		t.Errorf("written (-want +got):\n%s", diff)
	}
	again, err := cronjob.Plan(written, cronjob.Observed{Now: clock("10:05:03"), Jobs: jobs(added, listed)}, cronjob.Policy{})
	if err != nil || !again.Empty() {
		t.Errorf("written twice: %v, %v", again.Actions, err)
	}
}

func TestPlanRefuses(t *testing.T) {
	isNew := func(c *batchv1.CronJob) { c.UID = "" }
	template := func(change func(*batchv1.JobSpec)) func(*batchv1.CronJob) {
		return func(c *batchv1.CronJob) { change(&c.Spec.JobTemplate.Spec) }
	}
	for _, tc := range []struct {
		name    string
		cronJob *batchv1.CronJob
		zone    *time.Location
		policy  cronjob.Policy
		err     string
	}{
		{name: "no CronJob", err: "cronJob: Required value"},
		{name: "no name", cronJob: hello(func(c *batchv1.CronJob) { c.Name = "" }), err: "metadata.name: Required value: name or generateName is required"},
		{
			name: "a custom resource whose Jobs would have invalid names",
			cronJob: hello(func(c *batchv1.CronJob) {
				c.APIVersion, c.Kind, c.Name = "example.com/v1", "Schedule", strings.Repeat("x", 55)
			}),
			err: "metadata.name: Too long: may not be more than 52 bytes",
		},
		{name: "a new name that is too long", cronJob: hello(isNew, func(c *batchv1.CronJob) { c.Name = strings.Repeat("x", 53) }), err: "metadata.name: Too long: may not be more than 52 bytes"},
		{name: "a schedule that cannot be read", cronJob: hello(schedule("0 25 * * *")), err: `spec.schedule: Invalid value: "0 25 * * *": hour "25": must have values from 0 to 23, as in "2", "2-5" or "*/2"`},
		{name: "a time zone in a new schedule", cronJob: hello(isNew, schedule("TZ=UTC 0 5 * * *")), err: `spec.schedule: Invalid value: "TZ=UTC 0 5 * * *": use spec.timeZone for the time zone`},
		{name: "two time zones", cronJob: hello(schedule("TZ=UTC 0 5 * * *"), zone("UTC")), err: `spec.schedule: Invalid value: "TZ=UTC 0 5 * * *": use spec.timeZone for the time zone`},
		{name: "an empty time zone", cronJob: hello(zone("")), err: `spec.timeZone: Invalid value: "": unknown time zone, or it is not installed`},
		{name: "the time zone of the process", cronJob: hello(zone("Local")), zone: time.Local, err: `spec.timeZone: Invalid value: "Local": unknown time zone, or it is not installed`},
		{name: "a time zone that was not loaded", cronJob: hello(zone("Mars/Phobos")),
			err: `spec.timeZone: Invalid value: "Mars/Phobos": unknown time zone, ` +
				`or it is not installed, or the caller has not loaded it into Observed.Zone`},
		{name: "another time zone was loaded", cronJob: hello(zone("Europe/Berlin")), zone: time.UTC, err: `spec.timeZone: Invalid value: "Europe/Berlin": unknown time zone, or it is not installed`},
		{name: "a negative deadline", cronJob: hello(deadline(-1)), err: "spec.startingDeadlineSeconds: Invalid value: -1: must be greater than or equal to 0"},
		{name: "negative history limits", cronJob: hello(history(-1, -2)),
			err: "[spec.successfulJobsHistoryLimit: Invalid value: -1: must be greater than or equal to 0, spec.failedJobsHistoryLimit: Invalid value: -2: must be greater than or equal to 0]"},
		{name: "an unknown concurrency policy", cronJob: hello(concurrency("forbid")), err: `spec.concurrencyPolicy: Unsupported value: "forbid": supported values: "Allow", "Forbid", "Replace"`},
		{name: "pods that always restart", cronJob: hello(template(func(s *batchv1.JobSpec) { s.Template.Spec.RestartPolicy = "Always" })),
			err: `spec.jobTemplate.spec.template.spec.restartPolicy: Unsupported value: "Always": supported values: "OnFailure", "Never"`},
		{name: "a selector", cronJob: hello(template(func(s *batchv1.JobSpec) { s.Selector = &metav1.LabelSelector{} })), err: "spec.jobTemplate.spec.selector: Forbidden: each Job gets its own selector"},
		{name: "a manual selector", cronJob: hello(template(func(s *batchv1.JobSpec) { yes := true; s.ManualSelector = &yes })), err: "spec.jobTemplate.spec.selector: Forbidden: each Job gets its own selector"},
		{name: "an unknown policy", cronJob: hello(), policy: cronjob.Policy{DaylightSaving: "Never"}, err: `policy.daylightSaving: Unsupported value: "Never": supported values: "OncePerSlot"`},
	} {
		t.Run(tc.name, func(t *testing.T) {
			result, err := cronjob.Plan(tc.cronJob, cronjob.Observed{Now: clock("10:05:00"), Zone: tc.zone}, tc.policy)
			if err == nil || err.Error() != tc.err {
				t.Errorf("got  %v\nwant %s", err, tc.err)
			}
			if len(result.Actions) > 0 {
				t.Errorf("a plan came with the error: %v", result.Actions)
			}
		})
	}
}

// The API server accepted longer names before Kubernetes 1.32.
func TestOldNamesAreKept(t *testing.T) {
	old := hello(func(c *batchv1.CronJob) { c.Name = strings.Repeat("x", 53) })
	if _, err := cronjob.Plan(old, cronjob.Observed{Now: clock("10:05:00")}, cronjob.Policy{}); err != nil {
		t.Error(err)
	}
}

// In Berlin the clock shows 2:30 twice in the night of 25 October 2026.
func TestPolicyDaylightSaving(t *testing.T) {
	first := time.Date(2026, 10, 25, 0, 30, 0, 0, time.UTC)
	for saving, want := range map[cronjob.DaylightSaving]time.Time{
		cronjob.EveryMatch:  first.Add(time.Hour),
		cronjob.OncePerSlot: first.Add(25 * time.Hour),
	} {
		c := hello(zone("Europe/Berlin"), schedule("30 2 * * *"))
		c.Status.LastScheduleTime = &metav1.Time{Time: first}
		observed := cronjob.Observed{Now: first.Add(time.Second), Zone: load(t, "Europe/Berlin")}
		result, err := cronjob.Plan(c, observed, cronjob.Policy{DaylightSaving: saving})
		if err != nil || !result.Wake.Equal(want) {
			t.Errorf("%q: wakes at %v, want %v: %v", saving, result.Wake, want, err)
		}
	}
}
