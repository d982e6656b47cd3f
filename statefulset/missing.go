package statefulset

import (
	"slices"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/plan"
)

// This file limits what a Parallel StatefulSet deletes while a pod is missing. Kubernetes deletes
// nothing after a creation has failed. A plan cannot know whether its creations will fail, so its
// deletions have to be safe even if the API server refuses all new pods forever.

// awaitsCreation reports whether a Parallel StatefulSet has yet to create a pod or a claim, or the
// revision for a missing pod. A Wait counts, too: a pod whose name is taken, or whose claim is being
// deleted, may never come either. This does not depend on Undone, which is empty before the first
// attempt and after a restart. OrderedReady waits for a missing pod anyway.
func awaitsCreation(set statefulSet, found observedPods, history revisionHistory, creations plan.Result) bool {
	lacksRevision := history.update == nil && len(found.replicas) < set.end-set.start
	isPending := lacksRevision || slices.ContainsFunc(creations.Actions, func(a plan.Action) bool {
		wait, _ := a.(plan.Wait)
		return wait.For != plan.WaitNamespace // its deletion takes all pods and claims anyway
	})
	return isPending && !set.ordered && !isRecreating(set, found, history)
}

// safeToDelete returns the candidates that a plan may delete while it awaits a creation. It leaves
// replicas - maxUnavailable pods that may serve, since a pod that is down can recover. To delete
// none would never free a full quota. But no claim is given up for that.
//
// Surplus pods stand in for missing pods. For example, 5 replicas with maxUnavailable 1 need 4 pods.
// If 2 pods in range and 3 surplus pods may serve, the plan can delete 1 surplus pod, and no other.
func safeToDelete(set statefulSet, found observedPods, candidates []podToDelete) (safe []podToDelete) {
	needed := set.end - set.start - set.maxUnavailable
	budgetInRange := len(generic.Filter(found.replicas, mayServe)) - needed
	budgetOfSurplus := budgetInRange + len(generic.Filter(found.surplus, mayServe))
	for _, pod := range candidates {
		if takesClaimsAlong(set, pod.member) && len(set.Spec.VolumeClaimTemplates) > 0 {
			continue
		}
		budget := &budgetInRange
		if !set.inRange(pod.ordinal) {
			budget = &budgetOfSurplus
		}
		switch {
		case !mayServe(pod.member):
			safe = append(safe, pod)
		case *budget > 0:
			safe = append(safe, pod)
			*budget--
		}
	}
	return safe
}

func mayServe(pod member) bool { return pods.IsActive(pod.Pod) && pods.MayServe(pod.Pod) }
