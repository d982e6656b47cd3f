package statefulset

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/internal/planner/refusals"
	"github.com/kubeplan/kubeplan/plan"
)

// podsToUpdate returns the pods that a rolling update replaces now, the highest ordinal first: all
// outdated pods that are not available, and as many available pods as maxUnavailable allows.
// OrderedReady first requires that no other pod is missing, unavailable, surplus or still to be
// adopted. The policy takes held pods and leaders out of this order.
func podsToUpdate(set statefulSet, found observedPods, history revisionHistory, undone []plan.Undone) []podToDelete {
	if set.strategy != rollingUpdate {
		return nil
	}
	if set.ordered && (!isSettled(set, found) || len(found.surplus) > 0) {
		due, _ := podToRepair(set, found, history)
		return due
	}
	next := newChoice(set, found, history)
	next.eligible = func(candidates []podToDelete) []podToDelete {
		if !set.ordered {
			if set.policy.IgnoreMaxUnavailable {
				candidates = belowNoUnavailablePod(set, found, candidates)
			}
			return inOrderOfRetries(set, found, candidates, undone)
		}
		for i, pod := range candidates {
			if !claimsAllowDeletion(set, found, pod.member) {
				return candidates[:i] // lower ordinals wait for this one
			}
		}
		return candidates
	}
	return next.due()
}

// inOrderOfRetries keeps a pod that the API server does not let go from using up maxUnavailable. A
// refused claim counts only if the deletion of its pod has to wait for a claim.
func inOrderOfRetries(set statefulSet, found observedPods, candidates []podToDelete, undone []plan.Undone) []podToDelete {
	if slices.ContainsFunc(candidates, isHeld) {
		return candidates // the plan only names one of these in a Wait, which a refusal must not change
	}
	places := refusals.Places(undone, func(a plan.Action) (pod string, counts bool) {
		target := a.Target()
		at := strings.LastIndex(target.Name, "-"+set.Name+"-")
		return target.Name[at+1:], at >= 0 && target.Kind == "PersistentVolumeClaim" && !isResize(a)
	})
	return refusals.Sorted(refusedLast(candidates, undone), func(pod podToDelete) int {
		if place := places[pod.Name]; place > 0 && !claimsAllowDeletion(set, found, pod.member) {
			return place
		}
		return 0
	})
}

// belowNoUnavailablePod drops the candidates below the highest ordinal that is not available.
// Kubernetes 1.36 waits there. So a bad template does not spread to pods that fail a probe.
func belowNoUnavailablePod(set statefulSet, found observedPods, candidates []podToDelete) []podToDelete {
	highest := set.end - 1
	for _, pod := range slices.Backward(found.replicas) {
		if pod.ordinal != highest || !pod.reliablyAvailable() {
			break
		}
		highest--
	}
	return generic.Filter(candidates, func(pod podToDelete) bool { return pod.ordinal >= highest })
}

// podsToAskFor returns the pods that a user may delete with the strategy OnDelete. The user decides
// how many pods to delete at once, so maxUnavailable does not apply. Only leaders and held pods
// have to wait.
func podsToAskFor(set statefulSet, found observedPods, history revisionHistory) map[*corev1.Pod]bool {
	if set.strategy != onDelete {
		return nil
	}
	next := newChoice(set, found, history)
	next.maxUnavailable = set.end - set.start
	due := map[*corev1.Pod]bool{}
	for _, pod := range next.due() {
		due[pod.Pod] = true
	}
	return due
}

func newChoice(set statefulSet, found observedPods, history revisionHistory) choice {
	next := choice{unavailable: countUnavailable(set, found), maxUnavailable: set.maxUnavailable}
	for _, pod := range slices.Backward(found.replicas) {
		if isOutdated(set, history, pod) {
			next.outdated = append(next.outdated, podToDelete{pod, oldRevision})
		}
	}
	return next
}

const oldRevision = "the pod is of an old revision"

// isOutdated reports whether a rolling update replaces the pod sooner or later.
func isOutdated(set statefulSet, history revisionHistory, pod member) bool {
	return history.update != nil && pod.revision != history.update.Name && set.partition <= pod.ordinal && pods.IsActive(pod.Pod)
}

// stuckPod returns the pod that blocks an OrderedReady rollout forever: the rollout waits until the
// pod is ready, and the pod can only become ready if the rollout replaces it.
func stuckPod(set statefulSet, found observedPods, history revisionHistory) (pod member, isStuck bool) {
	at, exists := slices.BinarySearchFunc(found.replicas, found.firstUnavailable, compareOrdinal)
	if !exists || !set.ordered || set.strategy != rollingUpdate {
		return member{}, false
	}
	pod = found.replicas[at]
	return pod, !pod.ready && isOutdated(set, history, pod)
}
