package statefulset

import (
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/plan"
)

// This file decides when an update may replace an outdated pod that is down. Steer and the policy
// ReplaceBrokenPods share it. The update has to replace such a pod eventually. Otherwise a broken
// pod blocks the template that would fix it. But the new template may be the faulty one, and must
// not spread until no pod works. So the rules ask what a deletion can lose, and what the new
// template has shown.

// repair says when an outdated pod that is down may be replaced.
type repair struct {
	at     time.Time // zero if no time is enough
	reason string    // why the pod may exceed the budget, if it does
	// isPaced says that the pod also waits until earlier replacements are finished.
	isPaced bool
}

func (r repair) isDue(now time.Time) bool { return !r.at.IsZero() && !r.at.After(now) }

// repairOf has the rules for an outdated pod that is down.
func (h health) repairOf(z *zone, pod member, isLeader bool) repair {
	runs := pods.StillRuns(pod.Pod)
	mayStillLead := isLeader && runs && !pod.ready
	switch {
	case h.fitsBudget(z, pod) && !mayStillLead:
		return repair{at: h.now}
	case pod.ready:
		return repair{}
	case pods.NeverRan(pod.Pod) && z.showsThatTemplateRuns(pod):
		return repair{at: h.now, reason: ", and has never run"}
	}
	return repair{
		at:      pods.DownSince(pod.Pod).Add(h.brokenAfter),
		reason:  fmt.Sprintf(", and counts as broken: it has been down for %v or more", h.brokenAfter),
		isPaced: runs,
	}
}

// fitsBudget reports whether at most maxUnavailable pods are down, all of them in the pod's zone.
func (h health) fitsBudget(z *zone, pod member) bool {
	unavailable := z.unavailable
	// OrderedReady creates no pod with a higher ordinal while this pod is unavailable. If this pod
	// has never been ready or is in a crash loop, it is the only cause of the missing pods, so they
	// do not count. For example, replicas is 3, and web-0 never starts because of a mistake in the
	// first template. Then 1 pod counts as unavailable, not 3.
	//
	// For a pod that may only have failed a probe, the missing pods do count: the update itself may
	// have deleted them.
	if z.set.ordered && (wasNeverReady(pod) || slices.ContainsFunc(pods.Statuses(pod.Pod), pods.IsBackingOff)) {
		unavailable -= z.missing()
	}
	return z.unavailable == h.unavailable && unavailable <= h.maxUnavailable
}

// wasNeverReady reports whether the pod is known to have never been ready. The kubelet sets
// status.startTime just after it reports the Ready condition for the first time. So if the
// lastTransitionTime of the condition is not after startTime, the condition has never changed.
func wasNeverReady(pod member) bool {
	changed, started := pods.Condition(pod.Pod, corev1.PodReady).LastTransitionTime, pod.Status.StartTime
	isAsStarted := started != nil && !changed.After(started.Time)
	return !pod.ready && (pod.Status.Phase == corev1.PodPending || changed.IsZero() || isAsStarted)
}

// room returns how many more replacements may begin, for a paced pod. There is no room while a
// replacement in another zone is unfinished.
func (h health) room(z *zone, pod member) int {
	unfinished := h.unfinished.countFor(pod)
	if unfinished > z.unfinished.countFor(pod) {
		return 0
	}
	return h.maxUnavailable - unfinished
}

// podToRepair applies the policy ReplaceBrokenPods to the pod that blocks an OrderedReady rollout.
// It returns that pod if its time has come, and otherwise what the pod waits for.
func podToRepair(set statefulSet, found observedPods, history revisionHistory) ([]podToDelete, plan.Result) {
	pod, isStuck := stuckPod(set, found, history)
	if !isStuck || !set.policy.ReplaceBrokenPods {
		return nil, plan.Result{}
	}
	found.replicas = slices.Clone(found.replicas) // assess changes them
	z := &zone{set: set, found: found, outdated: []podToDelete{{pod, "the pod is not ready and of an old revision"}}}
	z.isUpdated = func(pod member) bool { return pod.revision == history.update.Name }
	h := assess([]*zone{z}, found.now, set.maxUnavailable, pods.DefaultBrokenAfter)

	r := h.repairOf(z, pod, set.updateLast.Matches(labels.Set(pod.Labels)))
	if !r.isDue(h.now) {
		return nil, plan.Result{Wake: plan.Earliest(h.wake, r.at)}
	}
	if !r.isPaced || h.room(z, pod) > 0 {
		return z.outdated, plan.Result{}
	}
	stalls := h.stallsAt(time.Time{})
	waiting := plan.Result{Wake: plan.Earliest(h.wake, h.ifAhead(stalls))}
	if !stalls.After(h.now) {
		waiting.Actions = []plan.Action{waitFor(plan.WaitPerson, pod.Pod,
			"pod %s is not ready but still runs, so it stays while an earlier replacement does not become available: "+
				"repair one of the two pods, or correct the template", pod.Name)}
	}
	return nil, waiting
}
