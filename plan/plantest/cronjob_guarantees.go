package plantest

import (
	"errors"
	"fmt"
	"slices"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/cronjob"
	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

func cronJobStep(before, after Snapshot) error {
	had, errs := countTicks(before), []error{cronJobStaleStep(before, after)}
	for _, j := range newJobs(before, after) {
		errs = append(errs,
			guarantee("Concurrency", had.checkConcurrency(j)),
			guarantee("Schedule", had.checkIsDue(j)),
		)
	}
	return errors.Join(errs...)
}

func cronJobStaleStep(before, after Snapshot) error {
	return guarantee("RunsOnce", runsOnce(before, after))
}

func cronJobFormulas(s Snapshot, result workloads.Result) error {
	count, deleted := countTicks(s), deletedBy(result, "Job")
	memory, _ := s.Memory.(cronjob.Memory)
	reported := generic.Deref(count.cronJob.Status.LastScheduleTime, metav1.Time{})
	if memory.LastRun.After(reported.Time) {
		return nil // the host knows of a run that the objects may not show: runsOnce checks that
	}
	return errors.Join(
		guarantee("Schedule", count.checkStart(result)),
		guarantee("Concurrency", count.checkReplaced(deleted)),
		guarantee("History", count.checkHistory(deleted)),
		guarantee("Status", ofResult(count.compareStatus(result.Status.(batchv1.CronJobStatus)))),
	)
}

func (c ticks) checkConcurrency(started *batchv1.Job) error {
	policy := c.cronJob.Spec.ConcurrencyPolicy
	isForbidden := policy == batchv1.ForbidConcurrent && len(c.active) > 0
	if isForbidden || policy == batchv1.ReplaceConcurrent && len(c.running) > 0 {
		return fmt.Errorf("%s starts beside another Job, and concurrencyPolicy is %s", started.Name, policy)
	}
	return nil
}

// checkReplaced: a running Job is deleted if, and only if, a run replaces it.
func (c ticks) checkReplaced(deleted map[types.UID]bool) error {
	replaces := !c.run.IsZero() && !c.startsNow()
	for _, uid := range c.running {
		if deleted[uid] != replaces {
			return fmt.Errorf("by the concurrencyPolicy %s, the running Job with the UID %s %s",
				c.cronJob.Spec.ConcurrencyPolicy, uid, deletedOrNot(replaces))
		}
	}
	return nil
}

func (c ticks) checkIsDue(started *batchv1.Job) error {
	if run := runOf(started); c.run.IsZero() || !run.Equal(c.run) {
		return fmt.Errorf("the run of %s starts, although it is not due, is too late, is suspended, or is forbidden", run)
	}
	return nil
}

// checkStart: a plan creates the Job of the run that is due, and nothing else.
func (c ticks) checkStart(result workloads.Result) error {
	var created, want []string
	for _, obj := range createdBy[plan.Object](result) {
		created = append(created, obj.GetName())
	}
	if c.startsNow() {
		want = []string{jobOf(c.cronJob, c.run)}
	}
	if !slices.Equal(created, want) {
		return fmt.Errorf("the plan creates %q, not %q", created, want)
	}
	return nil
}

// checkHistory: a plan deletes as many finished Jobs as the history has too many.
func (c ticks) checkHistory(deleted map[types.UID]bool) error {
	for how, surplus := range c.surplus() {
		gone := len(generic.Filter(c.finished[how], func(uid types.UID) bool { return deleted[uid] }))
		if (gone > surplus || gone < surplus-c.traces[how]) && c.cronJob.DeletionTimestamp == nil {
			return fmt.Errorf("of the Jobs that are %s, the plan deletes %d, and the history limit calls for %d", how, gone, surplus)
		}
	}
	return nil
}

// runsOnce: no run starts twice, and lastScheduleTime never goes back.
func runsOnce(before, after Snapshot) error {
	cronJob := before.Workload.(*batchv1.CronJob)
	was, is := cronJob.Status.LastScheduleTime, after.Workload.(*batchv1.CronJob).Status.LastScheduleTime
	for _, j := range newJobs(before, after) {
		record, err := before.Server.Get(plan.RefTo(recordOf(j)))
		if err != nil {
			continue
		}
		isReported := was != nil && !runOf(j).After(was.Time)
		// Replace can delete an unreported run, and an edited schedule can return to it.
		mayReturn := cronJob.Spec.ConcurrencyPolicy == batchv1.ReplaceConcurrent && cronJob.Generation > 1
		// Once its Job has expired, only the host knows of an unreported run.
		hasNoTrace := before.hostHasLostTrack && mayHaveExpired(record, before.Now.Sub(runOf(j)))
		if isReported || !mayReturn && !hasNoTrace {
			return fmt.Errorf("the run of %s starts a second time", runOf(j))
		}
	}
	if was != nil && (is == nil || is.Before(was)) {
		return fmt.Errorf("lastScheduleTime goes back from %s to %s", was, is)
	}
	return nil
}

func (c ticks) compareStatus(status batchv1.CronJobStatus) error {
	type summary struct {
		Active             []types.UID  `json:"active,omitempty"`
		LastScheduleTime   *metav1.Time `json:"lastScheduleTime"`
		LastSuccessfulTime *metav1.Time `json:"lastSuccessfulTime"`
	}
	got := summary{LastScheduleTime: status.LastScheduleTime, LastSuccessfulTime: status.LastSuccessfulTime}
	for _, ref := range status.Active {
		got.Active = append(got.Active, ref.UID)
	}
	slices.Sort(got.Active)
	return checkStatus(got, summary{slices.Sorted(slices.Values(c.active)), c.lastRun, c.lastSuccess})
}

// cronJobReports: the Job of a run has the time of the run in the zone of the CronJob. If more than
// 100 runs within the deadline were missed, a warning says so.
func cronJobReports(s Snapshot, result workloads.Result) error {
	c := s.Workload.(*batchv1.CronJob)
	zone, _ := time.LoadLocation(cronjob.TimeZone(c))
	for _, j := range createdBy[*batchv1.Job](result) {
		got, want := j.Annotations[batchv1.CronJobScheduledTimestampAnnotation], runOf(j).In(zone).Format(time.RFC3339)
		if got != want {
			return fmt.Errorf("the Job says that its run is at %s, not %s", got, want)
		}
		last := result.Status.(batchv1.CronJobStatus).LastScheduleTime // the stored status may lack the last run
		if c.Spec.Schedule != everyMinute || last == nil {
			continue
		}
		missed := int64(runOf(j).Sub(last.Truncate(time.Minute)) / time.Minute)
		if deadline := c.Spec.StartingDeadlineSeconds; deadline != nil {
			missed = min(missed, *deadline/60+1)
		}
		warns := slices.ContainsFunc(result.Events, func(e plan.Event) bool { return e.Reason == "TooManyMissedTimes" })
		if warns != (missed > 100) {
			return fmt.Errorf("%d runs were due, and the plan warns of too many: %t", missed, warns)
		}
	}
	return nil
}

// cronJobOrder: of the Jobs that ended in the same way, the history loses those that started first.
func cronJobOrder(s Snapshot, result workloads.Result) error {
	count, deleted := countTicks(s), deletedBy(result, "Job")
	jobs := All[*batchv1.Job](s)
	for _, victim := range jobs {
		for _, survivor := range jobs {
			areRivals := deleted[victim.UID] && !deleted[survivor.UID] &&
				slices.Contains(count.finished[ending(victim)], survivor.UID)
			if areRivals && survivor.Status.StartTime.Before(victim.Status.StartTime) {
				return fmt.Errorf("%s is deleted before %s, which started earlier", victim.Name, survivor.Name)
			}
		}
	}
	return nil
}

// cronJobGoal: no run is due, the history is within its limits, and the status reports the Jobs.
func cronJobGoal(s Snapshot) error {
	count := countTicks(s)
	switch {
	case count.cronJob.DeletionTimestamp != nil:
		return errors.New("the CronJob is being deleted")
	case !count.run.IsZero():
		return fmt.Errorf("the run of %s is due", count.run)
	}
	for how, surplus := range count.surplus() {
		if surplus > count.traces[how] {
			return fmt.Errorf("the history has %d Jobs too many that are %s", surplus, how)
		}
	}
	return count.compareStatus(count.cronJob.Status)
}

// isRunNameTaken reports whether the Job of another owner has the name for a run at this instant.
// The planner wakes for the run, and can then only wait.
func isRunNameTaken(s Snapshot) bool {
	j, err := s.Server.Get(plan.Ref{Kind: "Job", Namespace: s.Workload.GetNamespace(), Name: jobOf(s.Workload, s.Now)})
	return err == nil && !isControlledBy(j, s.Workload)
}

// cronJobFollows: until the status reports a run, its Job stays. With Replace, that report waits
// for the deletion of the Jobs that still run.
func cronJobFollows(at Snapshot, waiting, refused plan.Action) bool {
	deletesRunningJob := func(a plan.Action) bool {
		return slices.ContainsFunc(All[*batchv1.Job](at), func(j *batchv1.Job) bool { return plan.Targets(j, a) && ending(j) == "" })
	}
	_, deletes := waiting.(plan.Delete)
	_, isStatus := refused.(plan.UpdateStatus)
	return deletes && (isStatus || deletesRunningJob(refused) && !deletesRunningJob(waiting))
}
