package plantest

import (
	"errors"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/plan"
)

// statefulSetGoal: each ordinal in range has an available pod, made from the template of the spec
// unless it is below the partition or the strategy is OnDelete. No other pod exists, and the status
// says so. The retention policy holds for all claims, also for those without a pod. A held pod may
// keep the StatefulSet from this goal.
func statefulSetGoal(s Snapshot) error {
	count := countStatefulSetPods(s)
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
	case len(count.pods) > count.end-count.start:
		return fmt.Errorf("the number of pods is %d, and spec.replicas is %d", len(count.pods), count.end-count.start)
	case count.sts.Status.ObservedGeneration != count.sts.Generation:
		return errors.New("the status is of an earlier generation")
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
	for _, claim := range All[*corev1.PersistentVolumeClaim](s) {
		if count.losesClaim(claim) {
			return fmt.Errorf("claim %s is deleted with the StatefulSet, and whenDeleted is Retain", claim.Name)
		}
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
