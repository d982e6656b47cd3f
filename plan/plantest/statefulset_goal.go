package plantest

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/plan"
)

// statefulSetGoal: each ordinal in range has an available pod, made from the template of the spec
// unless it is below the partition or the strategy is OnDelete. No other pod exists, and the status
// says so. The retention policy holds for all claims, also for those without a pod. A held pod may
// keep the StatefulSet from this goal. A blocked scale-down may keep surplus pods and old pods.
func statefulSetGoal(s Snapshot) error {
	count := countStatefulSetPods(s)
	isBlocked := count.isScaleDownBlocked() && count.asStored().isScaleDownBlocked()
	switch {
	case count.sts.DeletionTimestamp != nil:
		return errors.New("the StatefulSet is being deleted")
	case len(count.orphans)+count.toRelease+count.nameConflicts > 0:
		return fmt.Errorf("%d pods are to be adopted, %d to be released, %d have a name that is needed",
			len(count.orphans), count.toRelease, count.nameConflicts)
	case count.waitsForHeldPod() && (count.available == count.end-count.start || count.isRecreating()):
		return count.compareStatus(count.sts.Status)
	case count.available < count.end-count.start:
		return fmt.Errorf("%d of %d pods are available", count.available, count.end-count.start)
	case len(count.pods) > count.end-count.start && !isBlocked:
		return fmt.Errorf("the number of pods is %d, and spec.replicas is %d", len(count.pods), count.end-count.start)
	case count.sts.Status.ObservedGeneration != count.sts.Generation:
		return errors.New("the status is of an earlier generation")
	case isBlocked: // an update waits for the scale-down
		return cmp.Or(count.checkRetention(), count.compareStatus(count.sts.Status))
	}
	isComplete := count.partition == count.start
	for ordinal := count.partition; ordinal < count.end; ordinal++ {
		if pod := count.pods[ordinal]; !count.isUpdated(pod) {
			// A wrapper may show OnDelete for too long.
			if updatesByItself(count.sts) || updatesByItself(s.unwrapped().Workload) {
				return fmt.Errorf("pod %s does not have the revision of the template", pod.Name)
			}
			isComplete = false
		}
	}
	if err := count.checkRetention(); err != nil {
		return err
	}
	if revision := count.sts.Status; isComplete && revision.CurrentRevision != revision.UpdateRevision {
		return errors.New("the status says that an update is under way")
	}
	return count.compareStatus(count.sts.Status)
}

func updatesByItself(workload plan.Object) bool {
	sts, isStatefulSet := workload.(*appsv1.StatefulSet)
	return isStatefulSet && sts.Spec.UpdateStrategy.Type != appsv1.OnDeleteStatefulSetStrategyType
}

func (c statefulSetPods) checkRetention() error {
	for _, claim := range All[*corev1.PersistentVolumeClaim](c.Snapshot) {
		if c.losesClaim(claim) {
			return fmt.Errorf("claim %s is deleted with the StatefulSet, and whenDeleted is Retain", claim.Name)
		}
	}
	return nil
}

// isScaleDownBlocked reports whether the highest surplus pod and another one have finished. As in
// Kubernetes, OrderedReady then waits until a user deletes a pod.
func (c statefulSetPods) isScaleDownBlocked() bool {
	if !c.isOrdered() || c.policy.ReplaceBrokenPods {
		return false
	}
	surplus := slices.DeleteFunc(slices.Collect(maps.Keys(c.pods)), c.inRange)
	finished := 0
	for _, ordinal := range surplus {
		if c.pods[ordinal].DeletionTimestamp != nil {
			return false // the scale-down has not come to rest
		}
		if isFinished(c.pods[ordinal]) {
			finished++
		}
	}
	// Recreate deletes old pods in any order.
	return finished >= 2 && isFinished(c.pods[slices.Max(surplus)]) && !c.isRecreating()
}

// asStored counts with the stored workload, policy and pods. If they would not block a scale-down,
// the wrapper has caused the stall.
func (c statefulSetPods) asStored() statefulSetPods {
	at, stored := c.Snapshot, c.unwrapped()
	at.Server = stored.Server
	at.Policy = annotatedPolicy("StatefulSet", stored.Policy, stored.Workload)
	if sts, isStatefulSet := stored.Workload.(*appsv1.StatefulSet); isStatefulSet {
		sts = sts.DeepCopy()
		sts.Spec.Template = c.sts.Spec.Template // with a sidecar, no pod has the stored template
		at.Workload = sts
	}
	return countStatefulSetPods(at)
}
