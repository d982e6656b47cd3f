package cluster

import (
	"maps"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/plan"
)

// keepsPods reports whether a workload can stop being rolled out. A complete Job stays complete.
func keepsPods(workload plan.Object) bool {
	return workload != nil && !slices.Contains([]string{"Job", "CronJob"}, plan.KindOf(workload).Kind)
}

// PendingWrite returns a write that is due for a workload, its ReplicaSets or its pods, or nil. Until
// there is none, the status of the workload may be outdated. others is the plan of the kubelets and
// the other components.
func PendingWrite(view View, ref plan.Ref, others plan.Result, now time.Time) plan.Action {
	workload := Find(view, ref)
	if !keepsPods(workload) {
		return nil
	}
	actions, family := slices.Clone(others.Actions), map[types.UID]bool{}
	for _, owner := range append(controlledBy(view, workload, "ReplicaSet"), workload) {
		result, _ := Plan(view, owner, now) // an invalid workload has no plan
		actions = append(actions, result.Actions...)
		family[owner.GetUID()] = true
		for _, pod := range controlledBy(view, owner, "Pod") {
			family[pod.GetUID()] = true
		}
	}
	for _, action := range actions {
		if _, isWait := action.(plan.Wait); !isWait && family[action.Target().UID] {
			return action
		}
	}
	return nil
}

// AwaitedReplacement says that a workload will create a pod as soon as its terminating pods are gone.
// It is empty otherwise. A StatefulSet and a DaemonSet count a terminating pod as ready until its
// containers have stopped.
func AwaitedReplacement(view View, ref plan.Ref, now time.Time) string {
	workload := Find(view, ref)
	isTerminating := func(pod plan.Object) bool { return pod.GetDeletionTimestamp() != nil }
	if !keepsPods(workload) || !slices.ContainsFunc(controlledBy(view, workload, "Pod"), isTerminating) {
		return ""
	}
	later := maps.Clone(view)
	later["Pod"] = slices.DeleteFunc(slices.Clone(view["Pod"]), isTerminating)
	result, _ := Plan(later, workload, now) // an invalid workload has no plan
	for _, action := range result.Actions {
		if _, creates := action.(plan.Create); creates && action.Target().Kind == "Pod" {
			return "a pod is terminating, and has no replacement yet"
		}
	}
	return ""
}
