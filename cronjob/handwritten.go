package cronjob

import (
	"slices"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/planner/handwritten"
	"github.com/kubeplan/kubeplan/plan"
)

// manualAnnotation marks the Jobs of "kubectl create job --from".
const manualAnnotation = "cronjob.kubernetes.io/instantiate"

// reportHandwritten names the fields that the planner needs, and that handwritten objects lack.
func reportHandwritten(cj cronJob, jobs observedJobs, status batchv1.CronJobStatus, observed Observed) plan.Result {
	unowned := handwritten.Unowned(cj.owner, jobs.doubtful)
	if policy := cj.Spec.ConcurrencyPolicy; policy != batchv1.ForbidConcurrent && policy != batchv1.ReplaceConcurrent {
		return unowned
	}
	return plan.Assemble(unowned, handwritten.Report(cj.owner, observed.Jobs, func(job *batchv1.Job) string {
		isJob := func(ref corev1.ObjectReference) bool { return ref.Name == job.Name }
		switch {
		case !handwritten.IsUnstored(job), outcome(job) != "", slices.ContainsFunc(status.Active, isJob):
			return ""
		case cj.owner.Controls(job) && job.Annotations[manualAnnotation] == "":
			return "does not count for concurrencyPolicy: list its name and UID in status.active of the CronJob, or add " +
				batchv1.CronJobScheduledTimestampAnnotation + " to its annotations"
		case len(job.OwnerReferences) == 0 && slices.ContainsFunc(cj.Status.Active, isJob):
			return "is ignored, although status.active lists it: name the CronJob as the controller in its ownerReferences"
		}
		return ""
	}))
}
