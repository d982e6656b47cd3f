package replicaset

import (
	"fmt"
	"time"

	"github.com/kubeplan/kubeplan/internal/text"
	"github.com/kubeplan/kubeplan/plan"
)

// waits says what the ReplicaSet is waiting for.
func waits(rs replicaSet, found observedPods, undone []plan.Undone) plan.Result {
	result := plan.Result{Wake: found.nextAvailable}
	wait := func(blocker plan.Blocker, until time.Time, format string, args ...any) {
		result.Actions = append(result.Actions, plan.Wait{For: blocker, Object: rs.owner.Ref(), Until: until, Reason: fmt.Sprintf(format, args...)})
	}
	if rs.DeletionTimestamp != nil {
		wait(plan.WaitDeletion, time.Time{}, "the ReplicaSet is being deleted")
		return result
	}
	desired, exist, ready, available := rs.replicas, len(found.active), int(found.ready), int(found.available)
	if exist < desired && plan.NamespaceTerminating(undone...) {
		wait(plan.WaitNamespace, time.Time{}, "%d of %s, and the namespace is being deleted",
			exist, text.Phrase(desired, "pod exists", "pods exist"))
	}
	if ready < min(exist, desired) {
		wait(plan.WaitPodReady, time.Time{}, "%d of %s ready", ready, text.Phrase(desired, "pod is", "pods are"))
	}
	if available < min(ready, desired) {
		wait(plan.WaitPodAvailable, found.nextAvailable, "%d of %s available", available, text.Phrase(desired, "pod is", "pods are"))
	}
	return result
}
