package guard

import (
	"context"
	"slices"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// keepRunningJobs holds the concurrencyPolicy Replace back if the API server would refuse the next
// Job. A CronJob has no revision, and replaces nothing else.
func (r *round) keepRunningJobs(ctx context.Context, result workloads.Result) workloads.Result {
	for _, c := range r.calls {
		cronJob, isCronJob := c.workload.(*batchv1.CronJob)
		status, hasStatus := c.status.(batchv1.CronJobStatus)
		replaces := func(action plan.Action) bool {
			_, deletes := action.(plan.Delete)
			isTarget := func(job corev1.ObjectReference) bool { return job.UID == action.Target().UID }
			return deletes && slices.ContainsFunc(status.Active, isTarget)
		}
		if !isCronJob || !hasStatus || !r.mayHold() || !slices.ContainsFunc(result.Actions, replaces) {
			continue
		}
		if err := r.dryRunNextJob(ctx, cronJob); err != nil {
			result.Actions = slices.DeleteFunc(result.Actions, replaces)
			result.Wake = plan.Earliest(result.Wake, time.Now().Add(retryInterval))
			result.Events = append(result.Events, plan.Warning(ReasonUpdateHeld, "%s. The running Job stays", err))
		}
	}
	return result
}

func (r *round) dryRunNextJob(ctx context.Context, cronJob *batchv1.CronJob) error {
	idle := cronJob.DeepCopy()
	idle.Status.Active = nil
	jobs := firstChildren[*batchv1.Job]("CronJob", idle)
	if len(jobs) == 0 {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, dryRunTimeout)
	defer cancel()
	return errorFor("Job", invalidFields(r.DryRun(ctx, r.throughWrappers(jobs[0]))))
}
