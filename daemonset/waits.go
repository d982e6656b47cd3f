package daemonset

import (
	"fmt"
	"time"

	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/plan"
)

// waits says why some nodes have no updated and available pod. It also sets Wake to the time when
// the next pod becomes available. At that time the status may change, and the update may continue.
func waits(ds daemonSet, nodes []*daemonNode, memory Memory, undone []plan.Undone) plan.Result {
	var result plan.Result
	wait := func(blocker plan.Blocker, object plan.Ref, until time.Time, format string, args ...any) {
		result.Actions = append(result.Actions, plan.Wait{For: blocker, Object: object, Until: until, Reason: fmt.Sprintf(format, args...)})
	}
	if plan.NamespaceTerminating(undone...) {
		wait(plan.WaitNamespace, ds.owner.Ref(), time.Time{}, "the namespace is being deleted, so no pods are created")
	}
	for _, n := range nodes {
		for i := range n.pods {
			result.Wake = plan.Earliest(result.Wake, n.pods[i].availableAt)
			switch p := &n.pods[i]; {
			case p.fate == deleted:
				// The deletion in this plan already explains the pod.
			case p.DeletionTimestamp != nil:
				wait(plan.WaitPodGone, plan.RefTo(p.Pod), time.Time{}, "pod %s on node %s is being deleted", p.Name, n.name)
			case n.node == nil:
				wait(plan.WaitPodGone, plan.RefTo(p.Pod), time.Time{},
					"pod %s still exists, although node %s was removed", p.Name, n.name)
			case pods.IsFinished(p.Pod):
				retry := memory.Failures[n.name].Retry
				result.Wake = plan.Earliest(result.Wake, retry)
				wait(plan.WaitBackoff, plan.RefTo(p.Pod), retry,
					"pod %s on node %s has failed again, and is replaced after a delay", p.Name, n.name)
			case p.available && (p.updated || !ds.onDelete):
				// The pod is fine, or the rolling update will replace it.
			case p.available:
				result.Actions = append(result.Actions, plan.Wait{
					For: plan.WaitPerson, Object: plan.RefTo(p.Pod), Delete: plan.RefTo(p.Pod),
					Reason: fmt.Sprintf("delete pod %s to update it, since the update strategy is OnDelete", p.Name),
				})
			default:
				result.Actions = append(result.Actions, waitUntilAvailable(p, n.name, ds.Spec.MinReadySeconds))
			}
		}
	}
	return result
}

// waitUntilAvailable says why an active pod is not available.
func waitUntilAvailable(p *daemonPod, node string, minReadySeconds int32) plan.Wait {
	switch {
	case p.ready:
		wait := waitFor(plan.WaitPodAvailable, p.Pod,
			"pod %s on node %s is ready, but minReadySeconds (%d) has not passed", p.Name, node, minReadySeconds)
		wait.Until = p.availableAt
		return wait
	case p.Spec.NodeName == "":
		return waitFor(plan.WaitPodScheduled, p.Pod, "pod %s for node %s %s", p.Name, node, pods.Problem(p.Pod))
	}
	return waitFor(plan.WaitPodReady, p.Pod, "pod %s on node %s %s", p.Name, node, pods.Problem(p.Pod))
}

// waitForDeletion is the plan for a DaemonSet that is being deleted. Its revisions may be gone
// before its pods. Then the planner cannot tell which pods are up to date, so the status stays as
// stored.
func waitForDeletion(ds daemonSet, observed Observed) Result {
	wait := plan.Wait{For: plan.WaitDeletion, Object: ds.owner.Ref(), Reason: "the DaemonSet is being deleted"}
	return Result{
		Result: plan.Result{Actions: []plan.Action{wait}},
		Status: *ds.Status.DeepCopy(),
		Memory: observed.Memory.withoutExpired(ds, observed.Now),
	}
}
