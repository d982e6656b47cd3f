package plantest

import (
	"fmt"
	"slices"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
)

// A host with a stale cache records a pod as it has last seen it. Meanwhile the pod may have become
// one that counts differently, or not at all:
//
//   - It has failed in a way that the podFailurePolicy ignores.
//   - It has succeeded, perhaps at an index that is already completed, or that fails now.
//   - It was evicted after its failure, so another rule of the podFailurePolicy matches it.
//   - The selector no longer matches it.
//
// Known limitation: The rule does not allow for an edit that removes the finalizer or the owner of
// a pod. A record of such a pod looks like that of a pod that is counted twice.
//
// Known limitation: A deleted pod that has completed its index may also be listed as failed. That
// is right if another pod has completed the index, and the status does not say which one has. The
// rule for a fresh cache refuses it.

// jobStaleStep accepts each new record that an earlier state of its pod explains. Then the counts
// have to agree. A plain allowance for such pods would also hide a pod that is counted twice.
func jobStaleStep(before, after Snapshot) error {
	has := countJobPods(after)
	recorded := before.Workload.(*batchv1.Job).DeepCopy()
	recorded.Status.UncountedTerminatedPods = new(uncountedOf(recorded))
	for _, pod := range All[*corev1.Pod](before) {
		// A pod without the finalizer is already counted, or must never be.
		if !isControlledBy(pod, recorded) || !hasJobFinalizer(pod) {
			continue
		}
		has.copyListing(pod, recorded)
		has.copyIndex(pod, recorded)
		if wasIgnored(recorded, pod) && hasLostFinalizer(pod, after) {
			_ = before.Server.Load(beforeEviction(pod)) // the server has stored this pod before
		}
	}
	before.Workload = recorded
	return guarantee("CountsOnce", compareJobCounts(countJobPods(before), has))
}

// copyListing lists a pod in the earlier status as in this one, if a host may have seen the reason.
func (c *jobPods) copyListing(pod *corev1.Pod, earlier *batchv1.Job) {
	if listedPods(earlier)[pod.UID] || isIndexed(earlier) && indexOf(earlier, pod) < 0 {
		return
	}
	list, earlierList := uncountedOf(c.job), earlier.Status.UncountedTerminatedPods
	failsWithJob := hasCondition(c.job, batchv1.JobFailureTarget)
	switch {
	case slices.Contains(list.Failed, pod.UID) && (failsWithJob || c.mayHaveLookedFailed(pod)):
		earlierList.Failed = append(earlierList.Failed, pod.UID)
	case slices.Contains(list.Succeeded, pod.UID) && pod.Status.Phase == corev1.PodSucceeded:
		earlierList.Succeeded = append(earlierList.Succeeded, pod.UID)
	}
}

// copyIndex is like copyListing, for the index of a pod. An index that is recorded never changes.
func (c *jobPods) copyIndex(pod *corev1.Pod, earlier *batchv1.Job) {
	index := indexOf(earlier, pod)
	if !isIndexed(earlier) || index < 0 {
		return
	}
	failedBefore := generic.Deref(earlier.Status.FailedIndexes, "")
	includes := func(indexes string) bool { return indexesOf(earlier, indexes)[index] }
	switch {
	case includes(generic.Deref(c.job.Status.FailedIndexes, "")) && c.mayHaveLookedFailed(pod):
		earlier.Status.FailedIndexes = new(fmt.Sprintf("%s,%d", failedBefore, index))
	case includes(c.job.Status.CompletedIndexes) && pod.Status.Phase == corev1.PodSucceeded && !includes(failedBefore):
		earlier.Status.CompletedIndexes += fmt.Sprintf(",%d", index)
	}
}

// mayHaveLookedFailed reports whether a pod has counted as failed at some time, even if its Job
// goes on.
func (c *jobPods) mayHaveLookedFailed(pod *corev1.Pod) bool {
	isAlwaysIgnored := ignoresFailure(c.job, pod) && wasIgnored(c.job, pod)
	return pod.Status.Phase == corev1.PodFailed && !isAlwaysIgnored || pod.DeletionTimestamp != nil && !c.replacesOnlyFailed()
}

func wasIgnored(j *batchv1.Job, pod *corev1.Pod) bool {
	return pod.Status.Phase == corev1.PodFailed && ignoresFailure(j, beforeEviction(pod))
}

// beforeEviction returns a pod without the condition DisruptionTarget. The Eviction API adds that
// condition also to a pod that has finished.
func beforeEviction(pod *corev1.Pod) *corev1.Pod {
	earlier := *pod
	earlier.Status.Conditions = generic.Without(pod.Status.Conditions, func(c corev1.PodCondition) bool {
		return c.Type == corev1.DisruptionTarget
	})
	return &earlier
}

func hasLostFinalizer(pod *corev1.Pod, after Snapshot) bool {
	current, exists := stored(after.Server, pod).(*corev1.Pod)
	return !exists || !hasJobFinalizer(current)
}

func uncountedOf(j *batchv1.Job) batchv1.UncountedTerminatedPods {
	return generic.Deref(j.Status.UncountedTerminatedPods, batchv1.UncountedTerminatedPods{})
}
