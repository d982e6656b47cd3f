package subject

import (
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/nodematch"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/why/internal/fix"
	"github.com/kubeplan/kubeplan/rollout"
)

// oldPods returns the running pods of the earlier revisions of a Deployment.
func (p Pod) oldPods() []*corev1.Pod {
	d, ok := p.Workload.(*appsv1.Deployment)
	if !ok || d.Spec.Strategy.Type == appsv1.RecreateDeploymentStrategyType {
		return nil
	}
	return generic.Filter(p.Cluster.PodsOf(d), func(pod *corev1.Pod) bool {
		return !p.HasSameController(pod) && pods.IsActive(pod) && pod.Spec.NodeName != ""
	})
}

// KeptPods returns the old pods if the rollout stops none of them before a new pod is available.
func (p Pod) KeptPods() []*corev1.Pod {
	if ds, isDaemonSet := p.Workload.(*appsv1.DaemonSet); isDaemonSet {
		return p.keptOnNode(ds)
	}
	old := p.oldPods()
	if len(old) == 0 || p.LastEvent("TriggeredScaleUp") != nil { // a new node would make room too
		return nil
	}
	d := p.Workload.(*appsv1.Deployment)
	if _, maxUnavailable := rollout.Limits(d); maxUnavailable > 0 && !p.runsBesideLastPod(d, old) {
		return nil
	}
	return old
}

// runsBesideLastPod reports whether the rollout keeps a single old pod, because no other pod is
// available. The new pod already has a node, but the old pod may still hold a lock.
func (p Pod) runsBesideLastPod(d *appsv1.Deployment, old []*corev1.Pod) bool {
	_, maxUnavailable := rollout.Limits(d)
	needsAvailablePod := maxUnavailable < objects.Replicas(d)
	isLastAvailable := len(old) == 1 && pods.IsReady(old[0]) && d.Status.AvailableReplicas == 1
	return p.Status.Phase == corev1.PodRunning && needsAvailablePod && isLastAvailable
}

// keptOnNode returns the old pod that a DaemonSet with maxSurge keeps on the node of a new pod.
func (p Pod) keptOnNode(ds *appsv1.DaemonSet) []*corev1.Pod {
	update := generic.Deref(ds.Spec.UpdateStrategy.RollingUpdate, appsv1.RollingUpdateDaemonSet{})
	surge, _ := intstr.GetScaledValueFromIntOrPercent(update.MaxSurge, 1, true) // 0 if it is not set
	node := nodematch.TargetNode(p.Pod)
	if surge == 0 || node == "" || objects.WorkloadOf(ds).IsOnDelete {
		return nil
	}
	const revision = appsv1.ControllerRevisionHashLabelKey
	return generic.Filter(p.Cluster.PodsAt()[node], func(pod *corev1.Pod) bool {
		return objects.ControllerOf(pod) == ds.UID && pod.Labels[revision] != p.Labels[revision] && objects.IsServing(pod)
	})
}

// MakeRoom lets an old pod end before the new one starts, and says the price.
func (p Pod) MakeRoom() fix.Commands {
	if _, isDaemonSet := p.Workload.(*appsv1.DaemonSet); isDaemonSet {
		return p.stopOldPodsFirst("updateStrategy", 1).
			With("the old pod then stops before the new pod starts, so each node is without a pod for a moment")
	}
	replicas := objects.Replicas(p.Workload)
	maxUnavailable := p.unavailableReplicas() + 1
	patch := p.stopOldPodsFirst("strategy", maxUnavailable)
	switch {
	case replicas == 1:
		return patch.With("the only pod then stops before the new pod starts, as with Recreate. This means downtime")
	case maxUnavailable == replicas:
		return patch.With("the last available pod then stops before a new pod starts, as with Recreate. This means downtime")
	case maxUnavailable > 1:
		return patch.With("pods that are already unavailable count against the limit, and may stay unavailable. "+
			"Each rollout then keeps only %d of %d pods available", replicas-maxUnavailable, replicas)
	}
	return patch.With("an old pod then stops before a new pod starts, so one fewer pod is available during a rollout")
}

// stopOldPodsFirst returns the patch for a rolling update without a surge.
func (p Pod) stopOldPodsFirst(strategyField string, maxUnavailable int32) fix.Commands {
	patch := fmt.Sprintf(`{"spec":{%q:{"rollingUpdate":{"maxSurge":0,"maxUnavailable":%d}}}}`, strategyField, maxUnavailable)
	return fix.ChangeSpec("patch", plan.RefTo(p.Workload), "--type=merge", "-p", patch)
}

// unavailableReplicas counts the replicas of a Deployment that use up maxUnavailable, and whose
// deletion does not help the new pod. For example, 2 of 3 replicas run, and the third has no node.
// A maxUnavailable of 1 then keeps both running pods, and only 2 lets one of them stop.
func (p Pod) unavailableReplicas() int32 {
	d, ok := p.Workload.(*appsv1.Deployment)
	if !ok || d.Status.AvailableReplicas == 0 {
		return 0
	}
	// The input may lack pods, and the status omits those that only wait for minReadySeconds.
	serving := generic.Filter(p.Cluster.PodsOf(d), objects.IsServing)
	unavailable := objects.Replicas(d) - max(int32(len(serving)), d.Status.AvailableReplicas)
	if p.Spec.NodeName == "" {
		// The rollout deletes unready old pods first, which frees their room for the new pod.
		unready := generic.Without(p.oldPods(), pods.IsReady)
		unavailable -= int32(len(unready))
	}
	return max(0, unavailable)
}

// OrAdd continues advice with the node that would help. No other node helps a pod of a DaemonSet.
func (p Pod) OrAdd(node string) string {
	if _, isDaemonSet := p.Workload.(*appsv1.DaemonSet); isDaemonSet {
		return ""
	}
	return ", or add " + node
}

// KeepsOldPods says why an old pod that is in the way of a new pod stays.
const KeepsOldPods = "the rollout stops an old pod only after a new pod is available"
