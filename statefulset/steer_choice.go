package statefulset

import (
	"maps"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/plan"
)

// This file has the rules that only Steer applies. The type choice has the rules about holds and
// leaders that Steer shares with Plan.

// due returns the pods that the update replaces next, and a Wait for each pod that got a veto.
func (s steering) due() (due []podToDelete, vetoes []plan.Action) {
	next := choice{unavailable: s.unavailable, maxUnavailable: s.maxUnavailable}
	for _, p := range s.parts {
		next.outdated = append(next.outdated, p.outdated...)
	}
	// current is the StatefulSet that is being updated. It has the first outdated pod that is not a
	// leader, even if that pod is held. If only leaders are left, it has the first leader.
	firstFollower := slices.IndexFunc(next.outdated, func(pod podToDelete) bool { return !pod.leads })
	current := s.partOf[next.outdated[max(0, firstFollower)].Pod]
	// A leader that is Behind, for example because it was drained, must not wait for itself.
	if firstFollower < 0 && len(generic.Filter(next.outdated, isDown)) == s.unavailable {
		for i, pod := range next.outdated {
			next.outdated[i].leads = !isDown(pod)
		}
	}
	next.eligible = func(candidates []podToDelete) []podToDelete {
		var working []podToDelete
		working, vetoes = s.chooseWorking(generic.Without(candidates, isDown), current)
		return append(s.chooseDown(generic.Filter(candidates, isDown)), working...)
	}
	due = next.due()
	return due, vetoes
}

func isDown(pod podToDelete) bool { return !pod.available }

// chooseWorking returns as many working pods of one StatefulSet as the budget and Veto allow.
func (s steering) chooseWorking(candidates []podToDelete, current *part) (chosen []podToDelete, vetoes []plan.Action) {
	budget := s.maxUnavailable - s.unavailable
	// With OrderedReady, wait until all pods in range are available. While a pod is missing,
	// Kubernetes could not replace an unavailable pod with a higher ordinal.
	if budget <= 0 || current.unavailable < s.unavailable || s.scalingDown || !isSettled(current.set, current.found) {
		return nil, nil
	}
	var down []*corev1.Pod
	if s.veto != nil {
		down = podsForVeto(current)
	}
	for _, pod := range candidates {
		if s.partOf[pod.Pod] != current || len(chosen) == budget {
			continue
		}
		if s.veto != nil {
			if reason := s.veto(pod.Pod, slices.Clip(down)); reason != "" {
				vetoes = append(vetoes, waitFor(plan.WaitPodVetoed, pod.Pod, "pod %s has to stay: %s", pod.Name, reason))
				continue
			}
		}
		chosen, down = append(chosen, pod), append(down, pod.Pod)
	}
	return chosen, vetoes
}

// podsForVeto returns the pods of a StatefulSet that are down. A missing pod gets a placeholder.
// Otherwise Veto would give up the last replica of a shard between the deletion and the creation of
// another.
func podsForVeto(p *part) (down []*corev1.Pod) {
	for ordinal := p.set.start; ordinal < p.set.end; ordinal++ {
		at, exists := slices.BinarySearchFunc(p.found.replicas, ordinal, compareOrdinal)
		if !exists {
			down = append(down, &corev1.Pod{ObjectMeta: metav1.ObjectMeta{
				Namespace: p.set.Namespace, Name: p.set.podName(ordinal), Labels: maps.Clone(p.set.Spec.Template.Labels),
			}})
		} else if pod := p.found.replicas[at]; !pod.reliablyAvailable() {
			down = append(down, pod.Pod)
		}
	}
	return down
}

// chooseDown returns the pods that are down and may be replaced now.
func (s steering) chooseDown(candidates []podToDelete) (chosen []podToDelete) {
	chosenIn := map[*part]int{}
	choose := func(pod podToDelete) {
		chosen = append(chosen, pod)
		chosenIn[s.partOf[pod.Pod]]++
	}
	var inTurn []podToDelete
	turns := map[*corev1.Pod]time.Time{}
	for _, pod := range candidates {
		r := s.repair(pod.member)
		pod.reason += r.reason
		if s.isDue(r.anyway) {
			choose(pod)
		} else if s.isDue(r.inTurn) {
			inTurn, turns[pod.Pod] = append(inTurn, pod), pods.Turn(pod.Pod, s.brokenAfter, s.now)
		}
	}
	slices.SortStableFunc(inTurn, func(a, b podToDelete) int { return turns[a.Pod].Compare(turns[b.Pod]) })
	// Each deletion of this plan begins a replacement, too.
	for _, pod := range inTurn {
		if chosenIn[s.partOf[pod.Pod]] == len(chosen) && len(chosen) < s.roomFor(pod.member) {
			choose(pod)
		}
	}
	return chosen
}

// repair says when an outdated pod that is down may be replaced.
func (s steering) repair(pod member) repair {
	p, facts := s.partOf[pod.Pod], s.facts[pod.Pod]
	// An Unknown pod may be the leader. A ready pod that may own its claims waits for the other pods.
	if p.isStranded(pod) || pod.ready && (facts.Unknown || s.mayOwnClaims(pod)) {
		return repair{}
	}
	return s.repairOf(p, pod, facts.Leader)
}

// roomFor returns how many more replacements may begin, for a pod that waits for its turn. A pod
// that may still lead is the last of these pods, and is replaced alone.
func (s steering) roomFor(pod member) int {
	switch {
	case s.followsEarlierAttempt(pod):
		return 0
	case !s.mayLead(pod):
		return s.room(s.partOf[pod.Pod], pod)
	case s.hasFailingFollower || s.unfinished.countFor(pod) > 0:
		return 0
	}
	return 1
}

func (s steering) mayLead(pod member) bool { return s.facts[pod.Pod].Leader && !cannotLead(pod) }

// followsEarlierAttempt reports whether a newer outdated pod fails that may come from an earlier
// attempt at a fix. That pod goes first, or each attempt would stop one more of the original pods.
// A restart leaves no trace in the revision.
func (s steering) followsEarlierAttempt(pod member) bool {
	attempt := s.newestFailing
	return attempt.Pod != nil && attempt.CreationTimestamp.After(pod.CreationTimestamp.Time) &&
		(attempt.revision != pod.revision || s.facts[attempt.Pod].Restart)
}

// noteFollower records whether other outdated pods may have to wait for this one. They never wait
// for a leader or a stranded pod, because that pod may have to wait for them.
func (s *steering) noteFollower(pod member) {
	mayCrashAgain := s.mayCrashAgain(pod)
	if pod.available && !mayCrashAgain || s.mayLead(pod) || s.partOf[pod.Pod].isStranded(pod) {
		return
	}
	// A follower that is only Behind may need a new leader to catch up.
	s.hasFailingFollower = s.hasFailingFollower || !pod.ready || mayCrashAgain
	if s.newestFailing.Pod == nil || pod.CreationTimestamp.After(s.newestFailing.CreationTimestamp.Time) {
		s.newestFailing = pod
	}
}
