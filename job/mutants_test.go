package job_test

import (
	"slices"
	"testing"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/internal/plannertest"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/plantest"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

func TestCommonMutants(t *testing.T) {
	plannertest.Run(t, plannertest.CheckCommonMutants, "Job")
}

func TestJobMutants(t *testing.T) {
	const subsets, formulas, silence = "every subset is safe", "formulas hold", "never silent"
	plannertest.CheckMutants(t, plantest.Jobs(), []plannertest.RuleMutant{
		{Name: "lets go of finished pods before they are listed", Rule: subsets,
			Bug: plannertest.Spoil(func(w plan.Object, observed workloads.Observed, r *workloads.Result) {
				for _, obj := range observed.List("Pod") {
					if pod := obj.(*corev1.Pod); pod.Status.Phase == corev1.PodFailed && metav1.IsControlledBy(pod, w) {
						r.Actions = append(r.Actions, withoutFinalizers(pod, ""))
					}
				}
			})},
		{Name: "forgets completed indexes", Rule: subsets,
			Bug: jobStatuses(func(status *batchv1.JobStatus) { status.CompletedIndexes = "" })},
		{Name: "goes on with a finished Job", Rule: subsets,
			Bug: plannertest.Misreading(func(j *batchv1.Job) { j.Status.Conditions = nil })},
		{Name: "creates a pod for each that terminates", Rule: subsets,
			Bug: plannertest.Seeing(func(pod *corev1.Pod, _ plan.Object) {
				if pod.DeletionTimestamp != nil {
					pod.OwnerReferences = nil
				}
			})},
		{Name: "creates pods that nobody will count", Rule: formulas,
			Bug: plannertest.Actions(func(a plan.Action) plan.Action {
				if create, isCreate := a.(plan.Create); isCreate {
					create.Object.SetFinalizers(nil)
				}
				return a
			})},
		{Name: "counts indexes from 100", Rule: formulas,
			Bug: plannertest.Actions(func(a plan.Action) plan.Action {
				if create, isCreate := a.(plan.Create); isCreate {
					create.Object.SetAnnotations(map[string]string{batchv1.JobCompletionIndexAnnotation: "100"})
				}
				return a
			})},
		{Name: "ignores the announced end", Rule: formulas,
			Bug: plannertest.Misreading(func(j *batchv1.Job) {
				j.Status.Conditions = slices.DeleteFunc(j.Status.Conditions, func(c batchv1.JobCondition) bool { return c.Type == batchv1.JobFailureTarget })
			})},
		{Name: "never counts, and does not say so", Rule: silence,
			Bug: plannertest.Silently(func(a plan.Action) bool {
				update, isUpdate := a.(plan.Update)
				return isUpdate && update.Live == nil
			})},
		{Name: "does not say that the Job is being deleted", Rule: silence,
			Bug: plannertest.Silently(func(plan.Action) bool { return false })},
		{Name: "never announces an end", Rule: "plans come to an end",
			Bug: jobStatuses(func(status *batchv1.JobStatus) { status.Conditions = nil })},
		{Name: "misses the deadline by a second", Rule: "wake-ups are exact",
			Bug: plannertest.Waking(func(at time.Time) time.Time { return at.Add(time.Second) })},
		{Name: "creates pods only once its status is written", Rule: "a refusal delays nothing else",
			Bug: plannertest.Spoil(func(_ plan.Object, _ workloads.Observed, r *workloads.Result) {
				if len(plannertest.All[plan.UpdateStatus](r)) > 0 {
					r.Actions = slices.DeleteFunc(r.Actions, func(a plan.Action) bool { _, isCreate := a.(plan.Create); return isCreate })
				}
			})},
		{Name: "takes Jobs without parallelism for paused", Rule: "nil means the default",
			Bug: plannertest.Misreading(func(j *batchv1.Job) {
				if j.Spec.Parallelism == nil {
					j.Spec.Parallelism = new(int32(0))
				}
			})},
	})
}

// A pod that is to be removed may have finished since the host looked. Then it must be counted.
// Only a history with old views shows whether it is.
func TestJobHistoryMutant(t *testing.T) {
	careless := plannertest.Mutated(plantest.Jobs(), plannertest.Actions(func(a plan.Action) plan.Action {
		if update, isUpdate := a.(plan.Update); isUpdate && update.Live == nil && len(update.After.GetFinalizers()) < len(update.Before.GetFinalizers()) {
			return withoutFinalizers(update.Before.(*corev1.Pod), "")
		}
		return a
	}))
	rule := plantest.Histories(plantest.Scope{Subject: careless, Budget: plantest.Budget{Edits: 20, Lags: 20, Ticks: 20}})
	if !plannertest.Catches(t, rule, 5000) {
		t.Error("nothing is found")
	}
}

func withoutFinalizers(pod *corev1.Pod, version string) plan.Update {
	after := pod.DeepCopy()
	after.Finalizers, after.ResourceVersion = nil, version
	return plan.Update{Before: pod.DeepCopy(), After: after}
}

// jobStatuses makes a mutant that writes another status.
func jobStatuses(change func(*batchv1.JobStatus)) plannertest.Bug {
	return plannertest.Actions(func(a plan.Action) plan.Action {
		if update, isStatus := a.(plan.UpdateStatus); isStatus {
			change(&update.After.(*batchv1.Job).Status)
		}
		return a
	})
}
