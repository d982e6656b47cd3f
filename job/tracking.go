package job

import (
	"slices"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/planner/indexset"
	"github.com/kubeplan/kubeplan/internal/planner/owners"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/internal/planner/refusals"
	"github.com/kubeplan/kubeplan/plan"
)

// The package documentation describes the steps in which a pod is counted.

// maxUncounted is the maximum number of UIDs that Kubernetes lists in uncountedTerminatedPods. That
// many UIDs take about 20 KB.
const maxUncounted = 500

// podCounts is the progress of the Job. It includes the finished pods that the status does not
// count yet.
type podCounts struct {
	succeeded, failed int

	completed, failedIndexes indexset.Set // of an Indexed Job

	recorded indexset.Set // the indexes that the stored status has as completed or failed
}

func count(j job, found observedPods) podCounts {
	status := j.Status
	c := podCounts{
		succeeded: int(status.Succeeded) + len(status.UncountedTerminatedPods.Succeeded),
		failed:    int(status.Failed) + len(status.UncountedTerminatedPods.Failed),
	}
	if j.isIndexed() {
		c.completed, _ = indexset.Parse(status.CompletedIndexes, int(*j.Spec.Completions))
		if status.FailedIndexes != nil {
			c.failedIndexes, _ = indexset.Parse(*status.FailedIndexes, int(*j.Spec.Completions))
		}
		c.recorded = c.completed.Union(c.failedIndexes)
	}

	var completed, failedIndexes []int
	for _, p := range found.uncounted {
		if failsIndex(j, p) { // even if the status lists the pod already
			failedIndexes = append(failedIndexes, p.index)
		}
		switch {
		case !c.mustRecord(j, p):
		case p.succeeded():
			c.succeeded++
			completed = append(completed, p.index)
		default:
			c.failed++
		}
	}
	if j.isIndexed() {
		c.completed = c.completed.With(completed...)
		// An index is completed or failed, never both. If two of its pods finish at the same time,
		// the success counts.
		c.failedIndexes = c.failedIndexes.With(slices.DeleteFunc(failedIndexes, c.completed.Has)...)
		c.succeeded = c.completed.Size()
	}
	return c
}

// mustRecord reports whether the status still has to record how a pod ended. Until then the pod
// keeps its finalizer.
func (c podCounts) mustRecord(j job, p pod) bool {
	switch {
	case p.listed, j.isIndexed() && p.index == noIndex:
		return false
	case p.succeeded():
		return !c.recorded.Has(p.index)
	}
	return p.failed && !isIgnored(j, p)
}

// mustRecord is like podCounts.mustRecord, but also considers the outcome of the Job. If the Job
// fails, its unfinished pods count as failed.
func (s state) mustRecord(p pod) bool {
	p.failed = p.failed || s.end.fails()
	return s.counts.mustRecord(s.job, p)
}

// recordPods does steps 1 and 3 of counting. It moves the listed pods that have lost their
// finalizer from uncountedTerminatedPods to the counters. Then it adds newly finished pods to the
// list.
func recordPods(status *batchv1.JobStatus, s state, countable []pod) {
	list := status.UncountedTerminatedPods
	list.Succeeded = countUntracked(s, list.Succeeded, &status.Succeeded)
	list.Failed = countUntracked(s, list.Failed, &status.Failed)
	if s.end.fails() { // the active pods fail with the Job
		countable = slices.Concat(countable, slices.SortedFunc(slices.Values(s.found.active), byIndex))
	}
	listFinished(s, list, countable)
}

// countUntracked adds the listed pods that have lost their finalizer to a counter, and returns the
// other pods. A pod must stay in the list while it has the finalizer. Otherwise the next plan would
// list the pod again, and the Job would count it twice.
func countUntracked(s state, listed []types.UID, counter *int32) []types.UID {
	tracked := generic.Filter(listed, func(uid types.UID) bool { return s.found.tracked[uid] })
	*counter += int32(len(listed) - len(tracked))
	return tracked
}

// listFinished adds pods to the list until it is full. The other pods keep their finalizer, so a
// later plan lists them.
func listFinished(s state, list *batchv1.UncountedTerminatedPods, countable []pod) {
	for _, p := range countable {
		if len(list.Succeeded)+len(list.Failed) >= maxUncounted {
			return
		}
		if !p.tracked || !s.mustRecord(p) {
			continue
		}
		if !p.succeeded() {
			list.Failed = append(list.Failed, owners.IDOf(p))
		} else if !s.isIndexed() { // an Indexed Job records a success in completedIndexes
			list.Succeeded = append(list.Succeeded, owners.IDOf(p))
		}
	}
}

// untrackCounted removes the finalizer of finished pods, after the stored status records how they
// ended. In three more cases, a pod loses its finalizer before it has finished:
//
//   - The pod is terminating, and the stored status has FailureTarget or SuccessCriteriaMet.
//   - The last plan began to remove the pod, and another client deleted the pod at the same time.
//   - The Job is being deleted. The Job will soon be gone, and cannot count the pod later.
func untrackCounted(s state, countable []pod, undone []plan.Undone) plan.Result {
	if s.DeletionTimestamp != nil {
		countable = slices.Concat(countable, s.found.active)
	}
	unrefused := generic.Filter(undone, func(u plan.Undone) bool { return u.Refusal == nil })
	return updateEach(s.job, countable, undone, untrack, func(p pod) bool {
		isOver := p.succeeded() || p.failed || s.end.announced || s.DeletionTimestamp != nil || removalMetConflict(p, unrefused)
		return p.tracked && isOver && !s.mustRecord(p)
	})
}

// removalMetConflict reports whether the last plan tried to remove the finalizer of a pod that had
// changed in the meantime.
func removalMetConflict(p pod, unrefused []plan.Undone) bool {
	return slices.ContainsFunc(unrefused, func(u plan.Undone) bool {
		update, _ := u.Action.(plan.Update)
		after, isPod := update.After.(*corev1.Pod)
		return isPod && plan.Targets(p, update) && !hasFinalizer(after)
	})
}

// untrackAll removes the finalizer of all pods of a finished Job. Pods that the selector no longer
// matches keep the finalizer until they are deleted.
func untrackAll(j job, found observedPods, undone []plan.Undone) plan.Result {
	deleted := generic.Without(found.released, func(p pod) bool { return p.DeletionTimestamp == nil })
	all := slices.Concat(found.active, found.uncounted, deleted)
	return updateEach(j, all, undone, untrack, func(p pod) bool { return p.tracked })
}

// untrack removes the finalizer of a pod. For a finished pod, the update has no resourceVersion, so
// it cannot conflict. For an unfinished pod, the update keeps the resourceVersion. That pod may
// succeed before the update arrives. The update must then fail with a conflict, or the success
// would never be counted.
func untrack(p *corev1.Pod) plan.Update {
	after := p.DeepCopy()
	after.Finalizers = slices.DeleteFunc(after.Finalizers, func(f string) bool { return f == finalizer })
	if pods.IsFinished(p) {
		after.ResourceVersion = ""
	}
	return plan.Update{Before: p.DeepCopy(), After: after}
}

// trackAgain gives the finalizer back to active pods that are needed again. An earlier plan
// removed it to delete them, and then the Job was resumed or scaled up. Without the finalizer they
// would not be counted.
func trackAgain(j job, staying []pod, undone []plan.Undone) plan.Result {
	add := func(p *corev1.Pod) plan.Update {
		after := p.DeepCopy()
		after.Finalizers = append(after.Finalizers, finalizer)
		return plan.Update{Before: p.DeepCopy(), After: after}
	}
	return updateEach(j, staying, undone, add, func(p pod) bool { return !p.tracked })
}

// updateEach updates at most j.burst of the selected pods. It sorts the pods first, so the plan
// does not depend on the order of the list.
func updateEach(j job, list []pod, undone []plan.Undone, update func(*corev1.Pod) plan.Update, isSelected func(pod) bool) plan.Result {
	var updates []plan.Action
	selected := generic.Filter(list, isSelected)
	slices.SortFunc(selected, byIndex)
	selected = refusals.Last[plan.Action](selected, undone)
	for _, p := range selected[:min(len(selected), j.burst)] {
		updates = append(updates, update(p.Pod))
	}
	return plan.Result{Actions: updates}
}
