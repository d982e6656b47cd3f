package statefulset_test

import (
	"maps"
	"slices"

	"github.com/kubeplan/kubeplan/internal/plannertest"
)

// This file has the conditions of the guarantees in steer_guarantees_test.go. The search and the
// histories both describe their pods as objects of the model, and are judged here.

// judge checks a plan against the objects from which it was made.
func (m *model) judge(o objects, d decision) {
	isObserved := !slices.ContainsFunc(o.sets[:m.zones], func(set modelSet) bool { return !set.isObserved })
	m.require("SteerDone", d.isDone == (isObserved && o.isDone()), "the plan is empty too early, or too late")
	chosen := d.deletes | d.names
	m.require("SteerHolds", !o.isPaused || chosen == 0, "a paused update goes on")
	lacksZone := o.sets[0].isGone || o.sets[1].isGone
	m.require("SteerMembers", !lacksZone || chosen == 0, "the update goes on without a zone")
	for i, pod := range o.pods {
		if !chosen.has(i) {
			if isObserved && !o.isPaused && !pod.held && !m.hasClaims && o.isOutdated(i) {
				m.judgePodThatStays(o, chosen, i)
			}
			continue
		}
		m.require("SteerOnlyOutdated", o.isOutdated(i), "an updated pod is deleted")
		m.require("SteerComesBack", !m.isStranded(o, i), "Kubernetes would not create the pod again")
		if o.down().has(i) {
			m.judgePodThatIsDown(o, chosen, i)
		} else {
			m.judgeWorkingPod(o, d, i)
		}
	}
}

func (m *model) judgeWorkingPod(o objects, d decision, i int) {
	pod, down, followers := o.pods[i], o.down(), o.followers()
	downAfterward := down | d.deletes | d.names
	m.require("SteerMaxUnavailable", m.fitsBudget(downAfterward), "too many pods are down")
	m.require("SteerLeaderLast", !pod.leads || down|followers == 0, "a working leader is deleted early")
	m.require("SteerHolds", !d.names.has(i) || down|d.deletes == 0, "a held pod is named early")
	m.require("SteerVeto", !m.hasShard || !shard.has(i) || downAfterward&shard != shard, "the whole shard is down")

	skipped := o.where(func(j int, other modelPod) bool {
		mayStay := other.held || down.has(j) || m.hasShard && shard.has(j) || pod.phase == isBetweenCrashes
		isBefore := j/slots < i/slots || j/slots == i/slots && j > i && !mayStay
		return isBefore && o.isOutdated(j) && followers.has(j) == followers.has(i) && !d.deletes.has(j)
	})
	m.require("SteerOrder", skipped == 0, "a pod is deleted before its turn")
}

func (m *model) judgePodThatIsDown(o objects, chosen podSet, i int) {
	pod := o.pods[i]
	down := o.down()
	if pod.phase != isFlapping {
		down &^= o.where(func(j int, other modelPod) bool { return other.phase == isMissing && m.isStranded(o, j) })
	}
	unfinished := m.unfinished(o, i)
	isInTurn := !m.ordered && !pod.isReady() && m.fitsBudget(unfinished|chosen)
	m.require("SteerBrokenAfter", m.fitsBudget(down) || isInTurn || pod.isBroken || o.losesNothing(i), "a pod is deleted too soon")
	if pod.isStuck() || o.losesNothing(i) {
		return
	}
	m.require("SteerNoSpread", m.fitsBudget(unfinished&^o.awaitingQuorum()|chosen), "too many replacements are unfinished")
	if pod.leads && !pod.isReady() && pod.isViable() {
		followers := o.where(func(j int, other modelPod) bool {
			return j != i && o.isOutdated(j) && !other.isReady() && !m.isStranded(o, j)
		})
		m.require("SteerLeaderLast", pod.isBroken && followers == 0, "a pod that may still lead is deleted early")
	}
}

// judgePodThatStays checks an outdated pod that no pause, hold or claim protects.
func (m *model) judgePodThatStays(o objects, chosen podSet, i int) {
	pod := o.pods[i]
	m.require("SteerRollback", m.isStranded(o, i) || !pod.isRefused() || !o.losesNothing(i), "a pod that cannot start stays")
	mayBeAttempts := o.outdated() & o.where(func(_ int, other modelPod) bool {
		return other.born > pod.born && (other.held || other.isReady() && other.phase != isWorking)
	})
	hasRoom := !m.ordered && m.unfinished(o, i)|mayBeAttempts == 0
	mayLead := pod.leads && (pod.phase != isCrashing || pod.hidesCrashLoop)
	m.require("SteerRollback", !hasRoom || pod.isReady() || mayLead || chosen != 0, "no pod is replaced, although there is room")
}

// judgeDeletion checks a deletion by the pod that it hits, which may have changed since the plan.
// Of the pods that are down, only those count that the operator took: it cannot foresee a failure.
func (m *model) judgeDeletion(s *modelState, i int) {
	pod := s.pods[i]
	m.require("SteerHolds", !pod.held && pod.phase != isSilent, "a pod that is held or does not answer is deleted")
	m.require("SteerClaims", !s.owners.has(i) || !s.inRange(i), "a pod is deleted together with its claims")
	m.require("SteerLeaderLast", !pod.leads || !pod.isReady() || s.lastLeaders.has(i), "a new leader is deleted")
	m.require("SteerMaxUnavailable", m.fitsBudget(s.takenDown), "the operator has taken down too many pods")
}

// judgeCost checks the deletion of a pod, and returns the pods that bad releases have cost
// afterward: they were viable, and a template that never works has taken their place.
func (m *model) judgeCost(o objects, lost podSet, i int) podSet {
	pod := o.pods[i]
	// The limits of SteerBadRelease and SteerNoSpread excuse a pod that has long been down.
	seemsSteady := func(j int, other modelPod) bool { return o.isUpdated(j) && other.seemsSteady }
	onlyReboots := pod.phase == isRebooting && !pod.cannotRecover
	strandsLostPod := !onlyReboots && lost&o.where(func(j int, _ modelPod) bool { return m.isStranded(o, j) }) != 0
	isExcused := pod.isBroken && (strandsLostPod || o.where(seemsSteady) != 0)
	// A pod of an earlier bad release has never been ready, so its deletion loses nothing more.
	isAttempt := pod.template != m.from && slices.Contains([]int8{neverReady, hookHangs, breaksSidecar}, pod.template)
	if pod.isViable() && !isAttempt && !isExcused && o.inRange(i) && releases[o.sets[i/slots].template].NeverWorks() {
		lost |= 1 << i
		leaders := o.where(func(j int, other modelPod) bool { return j != i && other.leads && o.isOutdated(j) })
		m.require("SteerBadRelease", m.fitsBudget(lost&^leaders), "a bad release costs too many pods")
	}
	return lost
}

// unrepaired returns the pods for which neither the pod nor the template can work.
func (o objects) unrepaired() podSet {
	return o.where(func(i int, pod modelPod) bool {
		isRepaired := pod.isActive() && !releases[pod.template].NeverWorks()
		return o.inRange(i) && !isRepaired && releases[o.sets[i/slots].template].NeverWorks()
	})
}

// judgeRest checks a state in which nothing more happens by itself.
func (m *model) judgeRest(o objects, d decision) {
	m.require("SteerStallAsks", o.outdated() == 0 || d.asksFor != 0, "the update has stalled, and nobody is asked")
	unready := o.where(func(i int, pod modelPod) bool { return pod.isUnready() && o.inRange(i) })
	fixable := o.where(func(i int, pod modelPod) bool {
		hasToWait := m.isStranded(o, i) || !pod.isStuck() && m.unfinished(o, i)&^o.awaitingQuorum() != 0
		return pod.isUnready() && o.isOutdated(i) && !hasToWait
	})
	if m.readsClaims {
		fixable &^= d.asksFor & o.owners
	} else if m.hasClaims {
		fixable &^= d.asksFor
	}
	m.require("SteerConverges", o.isDone() || unready != 0 && fixable == 0, "the update could go on, and does not")
}

// fitsBudget reports whether there are at most maxUnavailable pods, all in one zone.
func (m *model) fitsBudget(down podSet) bool {
	return down.count() <= m.maxUnavailable && (down&zoneOf(0) == 0 || down&^zoneOf(0) == 0)
}

// unfinished returns the replacements that an outdated pod has to wait for.
func (m *model) unfinished(o objects, outdated int) podSet {
	return o.down() & o.where(func(i int, pod modelPod) bool {
		switch pod.phase {
		case isMissing, isTerminating:
			return !m.isStranded(o, i)
		case isEvicted:
			return true
		}
		return o.isUpdated(i) && pod.born >= o.pods[outdated].born
	})
}

// awaitingQuorum returns the updated pods that have run for BrokenAfter without a crash.
func (o objects) awaitingQuorum() podSet {
	return o.where(func(i int, pod modelPod) bool {
		isSteady := pod.phase != isBetweenCrashes && pod.phase != hasBrokenSidecar && pod.phase != isEvicted
		return o.isUpdated(i) && (pod.hasRunLong && pod.runs() && isSteady || pod.seemsSteady)
	})
}

// losesNothing reports whether a pod never ran, and an updated pod of its zone works.
func (o objects) losesNothing(i int) bool {
	proofs := o.where(func(j int, other modelPod) bool { return o.isUpdated(j) && other.phase == isWorking })
	return o.pods[i].phase == isStarting && proofs&zoneOf(i) != 0
}

// isStranded reports whether OrderedReady waits for a pod below this one.
func (m *model) isStranded(o objects, i int) bool {
	isUnavailable := func(lower modelPod) bool { return !lower.isReady() }
	return m.ordered && slices.ContainsFunc(o.pods[i/slots*slots:i], isUnavailable)
}

func (m *model) require(guarantee string, holds bool, otherwise string) {
	if !holds {
		m.problems[guarantee] = otherwise
	}
}

// collect moves the latest problems to found, together with the history that led to them.
func (m *model) collect(found plannertest.Violations, history func() []string) {
	if len(m.problems) == 0 {
		return
	}
	for guarantee, problem := range maps.Clone(m.problems) { // to replay the history may add some
		if !found.Has(guarantee) {
			found.Add(guarantee, problem, append([]string{m.steeredScope.String()}, history()...))
		}
	}
	clear(m.problems)
}
