package controllers

import (
	"cmp"
	"math"
	"slices"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/kube/events"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/why/internal/finding"
	"github.com/kubeplan/kubeplan/plan/why/internal/fix"
	"github.com/kubeplan/kubeplan/plan/why/internal/subject"
	"github.com/kubeplan/kubeplan/plan/why/internal/words"
)

// The newest run of a CronJob is often too young to show anything. So this file looks at all runs
// since the last success.

// lastSuccess returns when a run last succeeded, or else when the CronJob was created.
func lastSuccess(cluster *subject.Cluster, cj *batchv1.CronJob) time.Time {
	at := cmp.Or(cj.Status.LastSuccessfulTime, &cj.CreationTimestamp).Time
	if job := newestJob(cluster, cj, hasSucceeded); job != nil {
		at = pods.Latest(at, job.Status.CompletionTime.Time)
	}
	return at
}

func hasSucceeded(job *batchv1.Job) bool { return job.Status.CompletionTime != nil }

// activeRuns returns the active Jobs that matter, the oldest first. An older Job tells how the newest
// will fare if it has the current template, and no later run has succeeded. A manual success does
// not excuse a Job that blocks the schedule.
func activeRuns(cluster *subject.Cluster, cj *batchv1.CronJob) (runs []*batchv1.Job) {
	good, last := newestJob(cluster, cj, hasSucceeded), lastJob(cluster, cj)
	older := generic.Filter(objects.OfType[*batchv1.Job](cluster.Owned()[cj.UID]), func(job *batchv1.Job) bool {
		if blocksLaterRuns(cj, job) && objects.HasEnded(last) {
			return true // also with an old template, since it cannot hide a failure of the newest run
		}
		isOvertaken := good != nil && job.CreationTimestamp.Before(&good.CreationTimestamp) && !blocksLaterRuns(cj, job)
		return job != last && !objects.HasEnded(job) && !isOvertaken && !subject.HasOtherJobs(cj, job)
	})
	slices.SortStableFunc(older, func(a, b *batchv1.Job) int { return a.CreationTimestamp.Compare(b.CreationTimestamp.Time) })
	const enough = 10 // each costs a plan, and stuck Jobs can pile up by the thousand
	runs = older[:min(len(older), enough)]
	if last != nil && !objects.HasEnded(last) {
		runs = append(runs, last)
	}
	return runs
}

// manyLostRuns is the number of runs without a success from which the next one will probably fail too.
const manyLostRuns = 2

// lostRuns counts the runs that were due since the last success and are not active, up to
// manyLostRuns. Their Jobs may be gone, so it asks the planner for the schedule.
func lostRuns(cluster *subject.Cluster, cj *batchv1.CronJob) int {
	at, due := lastSuccess(cluster, cj), 0
	if at.IsZero() || cj.Status.LastScheduleTime == nil || len(cj.Status.Active) == 0 {
		return 0
	}
	fresh := &batchv1.CronJob{TypeMeta: cj.TypeMeta, ObjectMeta: cj.ObjectMeta, Spec: cj.Spec}
	fresh.UID = "without-jobs"
	for ; due < len(cj.Status.Active)+manyLostRuns; due++ {
		fresh.CreationTimestamp.Time = at
		if at = nextRunAfter(cluster, fresh, at); at.IsZero() || at.After(cj.Status.LastScheduleTime.Time) {
			break
		}
	}
	return max(0, due-len(cj.Status.Active))
}

// WhyRunsKeepFailing says that the active run of a CronJob follows many that have not succeeded.
func WhyRunsKeepFailing(w Workload) *finding.Finding {
	cj, isCronJob := w.Object.(*batchv1.CronJob)
	if !isCronJob || lostRuns(w.Cluster, cj) < manyLostRuns {
		return nil
	}
	own := WhyPodsFail(w)
	if own != nil && !own.Transient {
		return own
	}
	failed, active := lastFailedRun(w.Cluster, cj), lastJob(w.Cluster, cj)
	// A CronJob that was edited may have been corrected, or may have been suspended.
	goesOn := cj.Generation == 1 || keepsReplacing(w.Cluster, cj)
	switch {
	case own != nil && active != nil && failed == nil:
		goesOn = !subject.HasOtherJobs(cj, active) && (goesOn || own.Reason != reasons.Pulling)
	case failed != nil:
		goesOn = !subject.HasOtherJobs(cj, failed) && (own != nil || !hasOutlived(w.Cluster, active, failed))
	}
	if !goesOn {
		return nil
	}
	found := WhyRunBeforeFailed(w.Cluster, cj)
	if own != nil && failed == nil {
		own.Add("%s", found.Text())
		found = own
	} else if own != nil && (own.BlockedFor > 0 || own.Reason == found.Reason) {
		own.Add("the previous run has failed too") // a pod that exists shows more than one that is gone
		found = own
	}
	found.Transient = false
	return found
}

// hasOutlived reports whether a Job has been running for much longer than a failed Job did.
func hasOutlived(cluster *subject.Cluster, job, failed *batchv1.Job) bool {
	run := &corev1.ContainerStateTerminated{
		StartedAt: failed.CreationTimestamp, FinishedAt: failed.Status.Conditions[len(failed.Status.Conditions)-1].LastTransitionTime,
	}
	return cluster.Since(job.CreationTimestamp.Time) > pods.RunToOutlive(run, pods.Patience, math.MaxInt64)
}

// keepsReplacing reports whether events show that many runs were replaced since the last success.
func keepsReplacing(cluster *subject.Cluster, cj *batchv1.CronJob) bool {
	since, deleted := lastSuccess(cluster, cj).Add(pods.Patience), 0 // a success trims the history
	for _, event := range cluster.Events(cj) {
		if event.Reason == "SuccessfulDelete" && events.FirstTime(event).After(since) {
			deleted += int(subject.TimesSeen(event))
		}
	}
	return deleted >= manyLostRuns
}

// lastFailedRun returns the newest Job that has ended, if it has failed.
func lastFailedRun(cluster *subject.Cluster, cj *batchv1.CronJob) *batchv1.Job {
	job := newestJob(cluster, cj, objects.HasEnded)
	if job == nil || !objects.JobIs(job, batchv1.JobFailed) {
		return nil
	}
	return job
}

// WhyRunBeforeFailed says that the run before the active one has not succeeded. The active one may.
func WhyRunBeforeFailed(cluster *subject.Cluster, cj *batchv1.CronJob) *finding.Finding {
	if failed := lastFailedRun(cluster, cj); failed != nil && len(cj.Status.Active) > 0 {
		if found := WhyJobFailed(cluster, failed); found != nil {
			found.Lead("a run is active, but the previous run has failed")
			found.Transient, found.State = true, ""
			return found
		}
	}
	if lostRuns(cluster, cj) == 0 {
		return nil
	}
	found := &finding.Finding{
		Reason:    reasons.JobFailed,
		Cause:     "a run is active, but no run has succeeded for " + words.Duration(cluster.Since(lastSuccess(cluster, cj))),
		Fixes:     fix.Look(cj.Namespace, "describe %s", plan.RefTo(cj)).With("the events show what became of earlier runs"),
		Transient: true,
	}
	if cj.Spec.ConcurrencyPolicy == batchv1.ReplaceConcurrent {
		found.Add("concurrencyPolicy Replace deletes a run that has not ended when the next one is due")
	}
	return found
}
