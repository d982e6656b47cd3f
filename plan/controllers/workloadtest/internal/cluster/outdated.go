package cluster

import (
	"maps"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/sim/components"
)

// familyOf returns the objects that decide whether a workload stays rolled out: the workload with
// its ReplicaSets, and their pods. A complete Job and a CronJob depend on none.
func familyOf(view components.View, workload plan.Object) (owners []plan.Object, pods []*corev1.Pod) {
	if kind := plan.KindOf(workload).Kind; kind == "Job" || kind == "CronJob" {
		return nil, nil
	}
	owners = append(controlledBy(view, workload, "ReplicaSet"), workload)
	for _, owner := range owners {
		for _, pod := range controlledBy(view, owner, "Pod") {
			pods = append(pods, pod.(*corev1.Pod))
		}
	}
	return owners, pods
}

// PendingWrite describes a write that is due for a workload, its ReplicaSets or its pods. It is
// empty if there is none. others is the plan of the kubelets and the other components.
func PendingWrite(view View, workload plan.Object, others plan.Result, now time.Time) string {
	owners, pods := familyOf(view, workload)
	actions, family := slices.Clone(others.Actions), map[types.UID]bool{}
	for _, owner := range owners {
		result, _ := Plan(view, owner, now) // an invalid workload has no plan
		actions = append(actions, result.Actions...)
		family[owner.GetUID()] = true
	}
	for _, pod := range pods {
		family[pod.UID] = true
	}
	for _, action := range actions {
		if _, isWait := action.(plan.Wait); !isWait && family[action.Target().UID] {
			return action.String()
		}
	}
	return ""
}

// PendingReplacement describes a pod or a container that is replaced when it has stopped. Until
// then, it may count as ready. The result is empty if there is none.
func PendingReplacement(view View, workload plan.Object, now time.Time) string {
	_, pods := familyOf(view, workload)
	for _, pod := range pods {
		if pod.DeletionTimestamp != nil {
			if needsPodAfter(view, workload, pod, now) {
				return "replace the terminating pod " + pod.Name
			}
			continue
		}
		for _, status := range slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses) {
			if status.State.Running != nil && hasOldImage(pod, status) {
				return "start the new image of pod " + pod.Name
			}
		}
	}
	return ""
}

// needsPodAfter reports whether a workload creates a pod when another one is gone.
func needsPodAfter(view View, workload, gone plan.Object, now time.Time) bool {
	later := maps.Clone(view)
	later["Pod"] = slices.DeleteFunc(slices.Clone(view["Pod"]), func(pod plan.Object) bool { return pod == gone })
	result, _ := Plan(later, workload, now) // an invalid workload has no plan
	return slices.ContainsFunc(result.Actions, func(action plan.Action) bool {
		_, creates := action.(plan.Create)
		return creates && action.Target().Kind == "Pod"
	})
}
