package job

import (
	"math"
	"slices"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/planner/pods"
)

// ending is the outcome of a Job: success or failure, with the reason. It is empty if the Job
// continues.
type ending struct {
	condition       batchv1.JobConditionType // FailureTarget or SuccessCriteriaMet
	reason, message string
	announced       bool // the stored status has the condition, so the outcome is final
}

func (e ending) isDecided() bool { return e.condition != "" }
func (e ending) fails() bool     { return e.condition == batchv1.JobFailureTarget }

// findEnd decides how the Job ends. The first rule that applies decides.
func findEnd(j job, found observedPods, counts podCounts, now time.Time) ending {
	if c := j.announcedEnd(); c != nil {
		return ending{c.Type, c.Reason, c.Message, true}
	}
	fail := func(reason, message string) ending { return ending{batchv1.JobFailureTarget, reason, message, false} }
	succeed := func(reason, message string) ending {
		return ending{batchv1.JobSuccessCriteriaMet, reason, message, false}
	}
	spec := j.Spec
	failedIndexes := counts.failedIndexes.Size()
	if message := failJobMessage(j, found); message != "" {
		return fail(batchv1.JobReasonPodFailurePolicy, message)
	}
	if counts.failed > int(*spec.BackoffLimit) || restarts(j, found) >= max(1, int(*spec.BackoffLimit)) {
		return fail(batchv1.JobReasonBackoffLimitExceeded, "Job has reached the specified backoff limit")
	}
	if deadline := j.deadline(now); !deadline.IsZero() && !now.Before(deadline) {
		return fail(batchv1.JobReasonDeadlineExceeded, "Job was active longer than specified deadline")
	}
	if spec.MaxFailedIndexes != nil && failedIndexes > int(*spec.MaxFailedIndexes) {
		return fail(batchv1.JobReasonMaxFailedIndexesExceeded, "Job has exceeded the specified maximal number of failed indexes")
	}
	if failedIndexes > 0 && failedIndexes+counts.succeeded >= int(*spec.Completions) {
		return fail(batchv1.JobReasonFailedIndexes, "Job has failed indexes")
	}
	if message := successPolicyMessage(j, counts.completed); message != "" {
		return succeed(batchv1.JobReasonSuccessPolicy, message)
	}
	// Without spec.completions, one succeeded pod is enough. The Job still waits for its other
	// active pods to finish.
	isComplete := counts.succeeded > 0
	if spec.Completions != nil {
		isComplete = counts.succeeded >= int(*spec.Completions)
	}
	if isComplete && len(found.active) == 0 {
		return succeed(batchv1.JobReasonCompletionsReached, "Reached expected number of succeeded pods")
	}
	return ending{}
}

// restarts returns how often the containers of unfinished pods have restarted. It returns 0 unless
// the restartPolicy is OnFailure.
func restarts(j job, found observedPods) (sum int) {
	if j.Spec.Template.Spec.RestartPolicy != corev1.RestartPolicyOnFailure {
		return 0
	}
	for _, p := range slices.Concat(found.active, found.terminating) {
		if p.Status.Phase != corev1.PodRunning && p.Status.Phase != corev1.PodPending {
			continue
		}
		for _, container := range pods.Statuses(p.Pod) {
			sum += int(container.RestartCount)
		}
	}
	return sum
}

// deadline is when the Job exceeds activeDeadlineSeconds. It is zero if the Job has no deadline or
// is suspended.
func (j job) deadline(now time.Time) time.Time {
	seconds := j.Spec.ActiveDeadlineSeconds
	if seconds == nil || *j.Spec.Suspend || *seconds > math.MaxInt64/int64(time.Second) {
		return time.Time{}
	}
	start := now
	if j.Status.StartTime != nil {
		start = j.Status.StartTime.Time
	}
	return start.Add(time.Duration(*seconds) * time.Second)
}
