package cluster

import (
	"cmp"
	"fmt"
	"slices"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/sim/components"
)

// LogUnchecked logs one line if a workload counts as rolled out, but may be broken. It does not
// fail, because a correct test can expect each of these states.
func LogUnchecked(t testing.TB, view components.View, ref plan.Ref, images map[string]components.Behavior) {
	t.Helper()
	workload := Find(view, ref)
	if workload == nil { // a complete Job after its TTL
		return
	}
	if line := cmp.Or(uncheckedInStatus(workload), uncheckedInPods(view, workload, images)); line != "" {
		t.Logf("workloadtest: %s: %s", ref, line)
	}
}

func uncheckedInStatus(workload plan.Object) string {
	if workload.GetDeletionTimestamp() != nil {
		return "it counts as rolled out, but it is being deleted. Check its finalizers"
	}
	const oldPods = "it counts as rolled out, but some pods have an old template. Check status."
	switch set := workload.(type) {
	case *batchv1.CronJob:
		return "a CronJob always counts as rolled out, even if each run fails. Check its Jobs with RolledOut"
	case *appsv1.DaemonSet:
		if set.Status.DesiredNumberScheduled == 0 {
			return "it counts as rolled out, but it selects no Node, so no pod runs. " +
				"Create a Node that matches, or check status.desiredNumberScheduled"
		}
		if set.Status.UpdatedNumberScheduled < set.Status.DesiredNumberScheduled {
			return oldPods + "updatedNumberScheduled"
		}
	case *appsv1.StatefulSet:
		if set.Spec.Replicas != nil && set.Status.Replicas > *set.Spec.Replicas {
			return "it counts as rolled out, but its ready pods may be surplus pods. Check status.replicas"
		}
		if set.Status.UpdatedReplicas < set.Status.Replicas {
			return oldPods + "updatedReplicas"
		}
	}
	return ""
}

// uncheckedInPods names a pod that is only ready for a while.
func uncheckedInPods(view components.View, workload plan.Object, images map[string]components.Behavior) string {
	_, pods := familyOf(view, workload)
	for _, pod := range pods {
		if pod.DeletionTimestamp != nil || pod.Status.Phase != corev1.PodRunning {
			continue
		}
		if Find(view, plan.Ref{Kind: "Node", Name: pod.Spec.NodeName}) == nil {
			return fmt.Sprintf("it counts as rolled out, but the Node of pod %s is gone. Delete that pod, and check again", pod.Name)
		}
		sidecars := slices.DeleteFunc(slices.Clone(pod.Spec.InitContainers), func(c corev1.Container) bool { return !isSidecar(c) })
		for _, container := range slices.Concat(sidecars, pod.Spec.Containers) {
			if run := behaviorOf(container, images).Run; run > 0 {
				return fmt.Sprintf("it counts as rolled out, but container %s exits after %s. Check the restartCount in its pods",
					container.Name, run)
			}
		}
	}
	return ""
}

// seemsBroken reports whether the cluster has a sign against a workload that counts as rolled out.
func seemsBroken(view components.View, workload plan.Object) bool {
	if ds, isDaemonSet := workload.(*appsv1.DaemonSet); isDaemonSet {
		return ds.Status.DesiredNumberScheduled == 0
	}
	isIncomplete := func(job plan.Object) bool { return !IsRolledOut(job) }
	return slices.ContainsFunc(controlledBy(view, workload, "Job"), isIncomplete)
}
