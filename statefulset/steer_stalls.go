package statefulset

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/plan"
)

// This file explains an update that deletes no pod: it waits for a timer, or it needs a person.

// waitForTimer names the next outdated pod that will count as broken, and will then be replaced.
func (s steering) waitForTimer() (result plan.Result) {
	var first plan.Wait
	for _, p := range s.parts {
		for _, pod := range p.outdated {
			r := s.repair(pod.member)
			steady := steadyAt(pod.member) // see noteFollower
			result.Wake = plan.Earliest(result.Wake, s.ifAhead(steady), s.ifAhead(r.inTurn), s.ifAhead(r.anyway))
			at := r.anyway
			if s.roomFor(pod.member) > 0 {
				at = plan.Earliest(at, r.inTurn)
			}
			stays := pod.held || s.mayOwnClaims(pod.member)
			if at.After(s.now) && !stays && (first.Until.IsZero() || at.Before(first.Until)) {
				first = waitUntilAvailable(p.set, p.found, pod.member)
				first.Until = at
			}
		}
	}
	if !first.Until.IsZero() {
		first.Reason += fmt.Sprintf("; it is replaced when it has been down for brokenAfter, which is %v", s.brokenAfter)
		result.Actions = []plan.Action{first}
	}
	return result
}

// waitForPerson asks for help when the pods that are down have blocked the update for BrokenAfter.
func (s steering) waitForPerson() plan.Result {
	var down []member
	for _, p := range s.parts {
		for _, pod := range p.outdated { // no timer helps such a pod, and an eviction would delete its data
			if owned, _ := s.claimRisk(pod.member); owned != nil && !pod.ready {
				return plan.Result{Actions: []plan.Action{s.waitForClaimOwners(pod.member)}}
			}
		}
		if p.creatable() > 0 {
			return s.askAboutMissingPod(p)
		}
		down = append(down, p.down()...)
	}
	if len(down) == 0 {
		return plan.Result{}
	}
	cause, at := s.firstFailure(down)
	if at.IsZero() {
		cause, at = likeliestCause(down), s.stallsAt(s.lastStep())
	}
	if at = plan.Earliest(at, s.deadline(down)); at.After(s.now) {
		return plan.Result{Wake: at}
	}
	return s.askAbout(cause)
}

// waitForLastOldPod asks for help if no pod is left to delete, but an old pod does not terminate.
func (s steering) waitForLastOldPod() plan.Result {
	var first member
	for _, p := range s.parts {
		for _, pod := range p.found.replicas {
			isLeft := pod.DeletionTimestamp != nil && !p.isUpdated(pod)
			if isLeft && (first.Pod == nil || pod.DeletionTimestamp.Before(first.DeletionTimestamp)) {
				first = pod
			}
		}
	}
	if first.Pod == nil {
		return plan.Result{}
	}
	if at := first.DeletionTimestamp.Add(s.brokenAfter); at.After(s.now) {
		return plan.Result{Wake: at}
	}
	return s.askAbout(first)
}

// deadline returns when the update has made no step for longer than all timers of a pod together.
// A pod that keeps failing and recovering resets those timers, so they may never expire. The time is
// zero if no object shows since when the update could have made a step.
func (s steering) deadline(down []member) time.Time {
	hasOwnTime := func(pod podToDelete) bool { return pod.held || s.facts[pod.Pod].Restart }
	var minReady time.Duration
	for _, p := range s.parts {
		if pods.LastWrite(p.set.StatefulSet, "").IsZero() || slices.ContainsFunc(p.outdated, hasOwnTime) {
			return time.Time{}
		}
		minReady = max(minReady, time.Duration(p.set.Spec.MinReadySeconds)*time.Second)
	}
	since := s.lastStep()
	for _, pod := range down {
		since = pods.Latest(since, pods.TrueSince(pod.Pod, corev1.DisruptionTarget))
		if pod.DeletionTimestamp != nil {
			since = pods.Latest(since, pod.DeletionTimestamp.Time)
		}
	}
	return since.Add(pods.LongestStep(s.brokenAfter, minReady))
}

// askAboutMissingPod asks for help if Kubernetes does not create a pod, for example because a webhook
// refuses the new template. Only the last write of the status shows since when the pod is missing.
func (s steering) askAboutMissingPod(p *part) plan.Result {
	since := pods.LastWrite(p.set.StatefulSet, "status")
	if since.IsZero() || int(p.set.Status.Replicas) != len(p.found.replicas)+len(p.found.surplus) {
		return plan.Result{}
	}
	for _, pod := range p.found.replicas { // OrderedReady may have waited for this pod until now
		since = pods.Latest(since, pods.AvailableAt(pod.Pod, p.set.Spec.MinReadySeconds))
	}
	if at := since.Add(s.brokenAfter); at.After(s.now) {
		return plan.Result{Wake: at}
	}
	next := s.firstOutdatedPart().outdated[0] // hosts rely on a WaitPerson to name a pod that exists
	return plan.Result{Actions: []plan.Action{waitFor(plan.WaitPerson, next.Pod,
		"the update has stalled: Kubernetes does not create a pod of StatefulSet %[1]s. "+
			"Find the cause with: %[2]s describe statefulset %[1]s", p.set.Name, kubectlFor(p.set))}}
}

func (s steering) firstOutdatedPart() *part {
	return s.parts[slices.IndexFunc(s.parts, func(p *part) bool { return len(p.outdated) > 0 })]
}

// firstFailure returns the first new pod that crashes or cannot start, and when it counts as broken.
// That pod is reported even while other pods fail and recover: they may do so because of it.
func (s steering) firstFailure(down []member) (first member, brokenAt time.Time) {
	newestOutdated := s.newestOutdated()
	for _, pod := range down {
		isNew := s.partOf[pod.Pod].isUpdated(pod) && !pod.CreationTimestamp.Time.Before(newestOutdated)
		fails := pods.IsActive(pod.Pod) && !pod.ready && pods.RunningSince(pod.Pod).IsZero()
		at := pods.DownSince(pod.Pod).Add(s.brokenAfter)
		if isNew && fails && (brokenAt.IsZero() || at.Before(brokenAt)) {
			first, brokenAt = pod, at
		}
	}
	return first, brokenAt
}

// likeliestCause prefers a pod that does not terminate, then one that does not run, and then the
// newest pod. Other pods may be down only because they need that one.
func likeliestCause(down []member) member {
	return slices.MaxFunc(down, func(a, b member) int {
		return cmp.Or(
			pods.FalseFirst(a.DeletionTimestamp != nil, b.DeletionTimestamp != nil),
			pods.FalseFirst(pods.RunningSince(a.Pod).IsZero(), pods.RunningSince(b.Pod).IsZero()),
			a.CreationTimestamp.Compare(b.CreationTimestamp.Time))
	})
}

// newestOutdated returns when the newest outdated pod was created. An updated pod that is older does
// not come from this update, which may be a rollback.
func (s steering) newestOutdated() (created time.Time) {
	for _, p := range s.parts {
		for _, pod := range p.outdated {
			created = pods.Latest(created, pod.CreationTimestamp.Time)
		}
	}
	return created
}

// lastStep returns when a pod was last created, or a StatefulSet was last edited. Without it, a pod
// that has been ready for months and misses one request would call for a person at once.
func (s steering) lastStep() (last time.Time) {
	for _, p := range s.parts {
		for _, pod := range p.found.replicas {
			last = pods.Latest(last, pod.CreationTimestamp.Time)
		}
		last = pods.Latest(last, pods.LastWrite(p.set.StatefulSet, ""))
	}
	return last
}

func kubectlFor(set statefulSet) string { return "kubectl -n " + cmp.Or(set.Namespace, "default") }

// askAbout tells a person what to do about a pod that blocks the update.
func (s steering) askAbout(pod member) plan.Result {
	p := s.partOf[pod.Pod]
	kubectl := kubectlFor(p.set)
	wait := s.waitForPod(p, pod)
	advice := fmt.Sprintf("Find the cause with: %s describe pod %s", kubectl, pod.Name)
	switch {
	case pod.DeletionTimestamp != nil:
		advice = fmt.Sprintf("Check its node and its finalizers: %s get pod %s -o yaml", kubectl, pod.Name)
	case p.isUpdated(pod):
		// A plain undo would restore the previous revision. After a rollback or a failed fix, that
		// is a bad release, and neither the pods nor the status always show it.
		advice += fmt.Sprintf(". If the template is the cause, correct it, or use rollout undo with --to-revision. "+
			"Choose a revision that worked from: %s rollout history statefulset/%s", kubectl, p.set.Name)
	case !pod.held && !s.facts[pod.Pod].Leader && !p.isStranded(pod) && !s.mayOwnClaims(pod) && s.roomFor(pod) > 0:
		advice = fmt.Sprintf("If that lasts, and the application can spare the pod, replace it: %s delete pod %s",
			kubectl, pod.Name)
		wait.Delete = wait.Object
	}
	wait.For, wait.Reason = plan.WaitPerson, fmt.Sprintf("the update has stalled: %s. %s", wait.Reason, advice)
	return plan.Result{Actions: []plan.Action{wait}}
}
