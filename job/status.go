package job

import (
	"slices"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/internal/planner/owners"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/internal/planner/speccheck"
	"github.com/kubeplan/kubeplan/plan"
)

func calculateStatus(s state, countable []pod, now time.Time) batchv1.JobStatus {
	status := *s.Status.DeepCopy()
	if status.StartTime == nil && !*s.Spec.Suspend {
		status.StartTime = &metav1.Time{Time: now}
	}
	ready, terminating := int32(0), int32(len(s.found.terminating))
	for _, p := range s.found.active {
		if pods.IsReady(p.Pod) {
			ready++
		}
	}
	status.Active, status.Ready, status.Terminating = int32(len(s.found.active)), &ready, &terminating
	recordPods(&status, s, countable)
	if s.isIndexed() {
		recordIndexes(&status, s)
	}
	switch {
	case s.end.isDecided():
		recordEnd(&status, s, now)
	case s.DeletionTimestamp == nil:
		recordSuspension(&status, s.job, now)
	}
	return status
}

func recordIndexes(status *batchv1.JobStatus, s state) {
	status.CompletedIndexes = s.counts.completed.String()
	if *s.Spec.Completions == *s.Spec.Parallelism {
		status.Succeeded = int32(s.counts.succeeded)
	} else { // the API server refuses a lower number, even if completions were lowered
		status.Succeeded = max(status.Succeeded, int32(s.counts.succeeded))
	}
	if s.Spec.BackoffLimitPerIndex != nil {
		status.FailedIndexes = new(s.counts.failedIndexes.String())
	}
}

// recordEnd ends a Job in two steps. First it sets FailureTarget or SuccessCriteriaMet. A later
// plan sets Failed or Complete, once the first condition is stored, all pods are counted, and no
// pod is active or terminating.
func recordEnd(status *batchv1.JobStatus, s state, now time.Time) {
	end := s.end
	if !end.announced {
		setCondition(status, end.condition, corev1.ConditionTrue, end.reason, end.message, now)
		return
	}
	uncounted := len(s.found.uncounted) + len(status.UncountedTerminatedPods.Succeeded) + len(status.UncountedTerminatedPods.Failed)
	if uncounted+len(s.found.active)+len(s.found.terminating) > 0 {
		return
	}
	// The API server requires a startTime, even if the Job was always suspended.
	if status.StartTime == nil && !(s.Spec.Completions != nil && *s.Spec.Completions == 0) {
		status.StartTime = &metav1.Time{Time: now}
	}
	if end.fails() {
		setCondition(status, batchv1.JobFailed, corev1.ConditionTrue, end.reason, end.message, now)
		return
	}
	setCondition(status, batchv1.JobComplete, corev1.ConditionTrue, end.reason, end.message, now)
	status.CompletionTime = &metav1.Time{Time: now}
	if status.CompletionTime.Before(status.StartTime) { // the clock went back
		status.CompletionTime = status.StartTime
	}
}

// recordSuspension sets the condition Suspended when the Job is suspended or resumed. It also
// resets status.startTime, so activeDeadlineSeconds counts from the time when the Job is resumed.
func recordSuspension(status *batchv1.JobStatus, j job, now time.Time) {
	wasSuspended := j.trueCondition(batchv1.JobSuspended) != nil
	switch {
	case *j.Spec.Suspend && !wasSuspended:
		setCondition(status, batchv1.JobSuspended, corev1.ConditionTrue, "JobSuspended", "Job suspended", now)
		status.StartTime = nil
	case !*j.Spec.Suspend && wasSuspended:
		setCondition(status, batchv1.JobSuspended, corev1.ConditionFalse, "JobResumed", "Job resumed", now)
		status.StartTime = &metav1.Time{Time: now}
	}
}

func setCondition(status *batchv1.JobStatus, kind batchv1.JobConditionType, value corev1.ConditionStatus, reason, message string, now time.Time) {
	status.Conditions = slices.DeleteFunc(status.Conditions, func(c batchv1.JobCondition) bool { return c.Type == kind })
	status.Conditions = append(status.Conditions, batchv1.JobCondition{
		Type: kind, Status: value, Reason: reason, Message: message,
		LastProbeTime: metav1.NewTime(now), LastTransitionTime: metav1.NewTime(now),
	})
}

func updateStatus(j job, status batchv1.JobStatus) plan.Result {
	stored := j.Status.DeepCopy()
	if stored.Ready != nil && stored.Terminating == nil {
		stored.Terminating = status.Terminating // an older API server does not store this field
	}
	if equality.Semantic.DeepEqual(*stored, status) {
		return plan.Result{}
	}
	update := owners.UpdateStatus(j.owner, j.given, func(after *batchv1.Job) { after.Status = *status.DeepCopy() })
	update.Events.Done = statusEvent(j, status)
	result := plan.Result{Actions: []plan.Action{update}}
	if j.Status.StartTime == nil && status.StartTime != nil {
		result.Events = speccheck.IgnoredScheduling(j.Spec)
	}
	if status.CompletionTime != nil && j.Spec.Completions != nil && status.Succeeded > *j.Spec.Completions {
		result.Events = append(result.Events, plan.Warning("TooManySucceededPods", "Too many succeeded pods running after completion count reached"))
	}
	return result
}

// statusEvent is the event for a condition that the new status adds to the stored status.
func statusEvent(j job, status batchv1.JobStatus) plan.Event {
	for _, c := range status.Conditions {
		if slices.ContainsFunc(j.Status.Conditions, func(old batchv1.JobCondition) bool { return old.Type == c.Type && old.Status == c.Status }) {
			continue
		}
		switch {
		case c.Type == batchv1.JobSuspended && c.Status == corev1.ConditionTrue:
			return plan.Normal("Suspended", "Job suspended")
		case c.Type == batchv1.JobSuspended:
			return plan.Normal("Resumed", "Job resumed")
		case c.Type == batchv1.JobComplete:
			return plan.Normal("Completed", "Job completed")
		case c.Type == batchv1.JobFailed:
			return plan.Warning(c.Reason, "%s", c.Message)
		}
	}
	return plan.Event{}
}
