package steering

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"

	"github.com/kubeplan/kubeplan/plan"
)

// This file slows an update down while the labels may not show the real leader. If the node of the
// leader dies, its pod keeps its label and looks ready, and the application promotes another pod.
// Then two pods match updateLast, or a labeler moves the label to the new leader. In both cases, a
// further deletion could cost the quorum. In a switchover, no pod may match for a moment.

// leaderWait is how long the leader is unclear after a change. Kubernetes takes 50 seconds to
// notice a dead node.
const leaderWait = time.Minute

// leaders is what this process has seen of the pods of one group that match updateLast.
type leaders struct {
	selector string

	isSeen, hasMatched bool
	matching           []string // the sorted names of the pods
	changed            time.Time
	heldSince          time.Time // when the next deletion was first held back, or zero
}

// delay returns the plan of a step without the deletions of ready pods, while the leader is
// unclear. Other pods are still deleted, because a doubt must not stop a repair.
func (l *leaders) delay(step steeringStep, now time.Time) plan.Result {
	l.observe(step.leaderNames(), now)
	end := l.changed.Add(leaderWait)
	if !now.Before(end) || len(step.Actions) == 0 {
		l.heldSince = time.Time{}
	}
	if !l.heldSince.IsZero() { // labels that flap must not block the update
		end = plan.Earliest(end, l.heldSince.Add(2*leaderWait))
	}
	result := step.Result
	if !now.Before(end) {
		if len(l.matching) == 0 && step.hasOutdatedPod() {
			result.Events = append(result.Events, l.noLeader())
		}
		return result
	}
	result.Actions = slices.Clone(result.Actions)
	for i, action := range result.Actions {
		if deletion, isDeletion := action.(plan.Delete); isDeletion && isReady(step.pods[deletion.Object.Name]) {
			result.Actions[i] = l.waitForLeader(deletion.Object, end)
			l.heldSince = cmp.Or(l.heldSince, now)
		}
	}
	result.Wake = plan.Earliest(result.Wake, end)
	return result
}

// observe notes a change. A new process has seen none, so several leaders at first sight count as
// one.
func (l *leaders) observe(matching []string, now time.Time) {
	if l.isSeen && !slices.Equal(matching, l.matching) || !l.isSeen && len(matching) > 1 {
		l.changed = now
	}
	l.isSeen, l.matching = true, matching
	l.hasMatched = l.hasMatched || len(matching) > 0
}

// noteDeletion lets the next deletion wait for the whole time again.
func (l *leaders) noteDeletion() { l.heldSince = time.Time{} }

// waitForLeader names the end of the wait, so each change of the leader is a new event. "kubeplan
// why" relies on that: steering acts at most leaderWait after the newest one.
func (l *leaders) waitForLeader(pod plan.Ref, end time.Time) plan.Wait {
	matching := "no pod"
	if len(l.matching) == 1 {
		matching = "pod " + l.matching[0]
	} else if len(l.matching) > 1 {
		matching = "pods " + strings.Join(l.matching, ", ")
	}
	reason := fmt.Sprintf("the leader may have changed: updateLast %q now matches %s. "+
		"An old leader on a dead node still looks ready, so no ready pod is deleted before %s",
		l.selector, matching, end.UTC().Format(time.RFC3339))
	return plan.Wait{For: plan.WaitPodVetoed, Object: pod, Reason: reason}
}

func (l *leaders) noLeader() plan.Event {
	advice := "check the selector"
	if l.hasMatched {
		advice = "check that the application has a leader"
	}
	return plan.Warning(reasonNoLeader, "updateLast %q matches no pod, so the leader may be replaced first: %s", l.selector, advice)
}

// leaderNames does not use the facts of the plan, which has none while a status is out of date.
func (s steeringStep) leaderNames() (names []string) {
	for _, set := range s.app.StatefulSets {
		for _, pod := range controlledBy(set, s.app.Pods) {
			if pod.DeletionTimestamp == nil && s.app.Facts(pod).Leader {
				names = append(names, pod.Name)
			}
		}
	}
	slices.Sort(names)
	return names
}

// hasOutdatedPod reports whether a pod has yet to be deleted.
func (s steeringStep) hasOutdatedPod() bool {
	for name := range s.facts {
		revision := s.pods[name].Labels[appsv1.StatefulSetRevisionLabel]
		isWanted := func(set *appsv1.StatefulSet) bool { return set.Status.UpdateRevision == revision }
		if !slices.ContainsFunc(s.app.StatefulSets, isWanted) {
			return true
		}
	}
	return false
}
