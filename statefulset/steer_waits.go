package statefulset

import (
	"fmt"
	"maps"
	"slices"

	appsv1 "k8s.io/api/apps/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/internal/text"
	"github.com/kubeplan/kubeplan/plan"
)

// waitForStatus returns a Wait for each StatefulSet that is being deleted, or whose status is out
// of date. With an empty or old updateRevision, new pods would look outdated, or old pods would
// look updated.
func waitForStatus(sets []*appsv1.StatefulSet) plan.Result {
	var waits []plan.Action
	for _, sts := range sets {
		switch {
		case sts.DeletionTimestamp != nil:
			waits = append(waits, waitForDeletion(sts))
		case sts.Status.ObservedGeneration < sts.Generation || sts.Status.UpdateRevision == "":
			waits = append(waits, waitFor(plan.WaitController, sts,
				"the status of StatefulSet %s does not reflect its spec yet", sts.Name))
		}
	}
	return plan.Result{Actions: waits}
}

// waits returns the given Waits, and then those for the other pods that are down or surplus. Wake
// is the next time at which the plan can change even if no object changes.
func (s steering) waits(first ...plan.Result) plan.Result {
	result := plan.Assemble(first...)
	isNamed := map[plan.Ref]bool{}
	for _, wait := range result.Actions {
		isNamed[wait.Target()] = true
	}
	for _, p := range s.parts {
		result.Wake = plan.Earliest(result.Wake, s.wake, p.found.nextAvailable)
		for _, pod := range generic.Without(p.found.replicas, member.reliablyAvailable) {
			if wait := s.waitForPod(p, pod); !isNamed[wait.Object] {
				result.Actions = append(result.Actions, wait)
			}
			if facts := s.facts[pod.Pod]; pod.ready && (facts.Unknown || facts.Behind) {
				result.Wake = plan.Earliest(result.Wake, s.now.Add(factsPeriod))
			}
		}
		result.Actions = append(result.Actions, waitForScaling(p.set, p.found)...)
	}
	return pods.SummarizeWaits(result)
}

// waitForPod says why a pod is down.
func (s steering) waitForPod(p *part, pod member) plan.Wait {
	switch {
	case pod.DeletionTimestamp != nil:
		return waitFor(plan.WaitPodGone, pod.Pod, "pod %s is being deleted", pod.Name)
	case pods.IsFinished(pod.Pod):
		return waitFor(plan.WaitController, pod.Pod, "pod %s has finished, and is not replaced yet", pod.Name)
	case pod.ready && pods.IsDisrupted(pod.Pod):
		return waitFor(plan.WaitPodGone, pod.Pod, "pod %s is about to be evicted", pod.Name)
	case pod.ready && s.facts[pod.Pod].Unknown:
		return waitFor(plan.WaitPodAvailable, pod.Pod, "pod %s is ready, but its role is not known", pod.Name)
	case pod.ready && s.facts[pod.Pod].Behind:
		return waitFor(plan.WaitPodAvailable, pod.Pod, "pod %s is ready, but has not caught up yet", pod.Name)
	case pod.ready && pod.availableAt.IsZero() && s.mayCrashAgain(pod):
		wait := waitFor(plan.WaitPodAvailable, pod.Pod, "pod %s is ready, but has crashed and may crash again", pod.Name)
		wait.Until = steadyAt(pod)
		return wait
	}
	return waitUntilAvailable(p.set, p.found, pod)
}

// waitForResume names the first StatefulSet that has an outdated pod.
func (s steering) waitForResume(pause string) plan.Result {
	sts := s.firstOutdatedPart().set.StatefulSet
	return plan.Result{Actions: []plan.Action{waitFor(plan.WaitPaused, sts, "the update is paused: %s", pause)}}
}

// waitForVeto asks again soon, because no watch event reports the end of a veto.
func (s steering) waitForVeto(vetoes []plan.Action) plan.Result {
	if len(vetoes) == 0 {
		return plan.Result{}
	}
	return plan.Result{Actions: vetoes, Wake: s.now.Add(factsPeriod)}
}

// waitForScaling says that Kubernetes has yet to create or delete pods.
func waitForScaling(set statefulSet, found observedPods) (waits []plan.Action) {
	if desired := set.end - set.start; len(found.replicas) < desired {
		wait := waitFor(plan.WaitController, set.StatefulSet,
			"StatefulSet %s has only %d of its %s", set.Name, len(found.replicas), text.Count(desired, "pod"))
		if taken := generic.Filter(slices.Sorted(maps.Keys(found.nameConflicts)), set.inRange); len(taken) > 0 {
			wait.Reason += fmt.Sprintf(": pod %s exists, but its metadata.ownerReferences or labels "+
				"do not match the StatefulSet", set.podName(taken[0]))
		}
		waits = append(waits, wait)
	}
	if request, isStuck := askToScaleDown(set, found); isStuck {
		waits = append(waits, request)
	} else if len(found.surplus) > 0 {
		highest := found.surplus[0]
		waits = append(waits, waitFor(plan.WaitPodGone, highest.Pod,
			"StatefulSet %s is being scaled down, and pod %s still exists", set.Name, highest.Name))
	}
	return waits
}
