package daemonset_test

import (
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/plannertest/steertest"
	"github.com/kubeplan/kubeplan/plan"
)

// checkPlan has the conditions of the guarantees about one plan, which deletes the chosen pods.
func (w *fleetWorld) checkPlan(chosen []*machine) {
	budget := max(1, w.MaxUnavailable.IntValue())
	down := w.count(w.countsAsDown)
	unfinished := w.count(func(m *machine) bool { return m.isReplaced && w.countsAsDown(m) })
	newlyLost := 0
	for _, m := range chosen {
		if isViable(m.cached, w.Now) && !w.countsAsLost(m) {
			newlyLost++
			lost := w.count(func(other *machine) bool { return w.countsAsLost(other) && !hasReturnedTo(m.cached.Release, other) })
			w.require("SteerBadRelease", lost+newlyLost <= budget)
		}
		unfinished++
		if w.works(m) {
			down++
			w.require("SteerMaxUnavailable", down <= budget)
		}
		w.require("SteerNoSpread", unfinished <= budget || isBroken(m.cached, w.Now) && w.count(w.isDone) > 0)
		w.require("SteerHolds", m.Hold == "" && w.Pause == "")
		w.require("SteerComesBack", w.acceptsPod(m))
		w.require("SteerOnlyOutdated", w.isOutdated(m))
	}
	mayBeUnfinished := w.count(func(m *machine) bool { return !w.works(m) && !w.isOutdated(m) })
	if w.Pause == "" && mayBeUnfinished == 0 && w.count(w.needsRepair) > 0 {
		w.require("SteerRepair", len(chosen) > 0 || w.waitsFor(plan.WaitController, plan.WaitPodHeld))
	}
	if len(w.plan.Actions) == 0 {
		w.require("SteerConverges", w.count(w.isOutdated) == 0 && w.count(w.lacksReadyPod) == 0)
	}
}

func (w *fleetWorld) require(guarantee string, holds bool) {
	if !holds && !w.broken.Has(guarantee) {
		w.broken.Add(guarantee, fmt.Sprintf("with maxUnavailable %s and ignoreDownNodes %v, the plan at %s is %v",
			&w.MaxUnavailable, w.IgnoreDownNodes, w.Now.Format(time.TimeOnly), w.plan.Actions), slices.Concat(w.log, w.describe()))
	}
}

// describe says what is true of the pods that the host sees, and what their status says.
func (w *fleetWorld) describe() (lines []string) {
	for _, m := range w.machines {
		if m.cached.Pod != nil {
			lines = append(lines, fmt.Sprintf("now the pod on %s (Ready: %s) %s", m.node.Name, m.readiness(), m.cached.Describe()))
		}
	}
	return lines
}

func (w *fleetWorld) isOutdated(m *machine) bool {
	return m.cached.Pod != nil && m.cached.DeletionTimestamp == nil && m.cached.Release != w.wanted
}

func (w *fleetWorld) isDone(m *machine) bool { return w.works(m) && !w.isOutdated(m) }

// hasPod is false once the kubelet has stopped a terminating pod. Kubernetes no longer counts it.
func (m *machine) hasPod() bool {
	return m.cached.Pod != nil && m.cached.Status.Phase != corev1.PodFailed
}

func (w *fleetWorld) lacksReadyPod(m *machine) bool {
	if !m.hasPod() {
		isReserved := slices.ContainsFunc(m.node.Spec.Taints, func(taint corev1.Taint) bool { return taint.Key == "reserved" })
		return !isReserved || w.toleratesAll()
	}
	return m.cached.DeletionTimestamp != nil || !m.cached.IsReady()
}

func (w *fleetWorld) works(m *machine) bool {
	if !m.hasPod() || w.lacksReadyPod(m) || m.OutOfService || m.readiness() != corev1.ConditionTrue {
		return false
	}
	isAvailable := w.Now.Sub(m.cached.ReadySince) >= time.Duration(w.DaemonSet.Spec.MinReadySeconds)*time.Second
	return isAvailable && (w.isOutdated(m) || !m.cached.SteadyAt.After(w.Now))
}

func (w *fleetWorld) countsAsDown(m *machine) bool {
	needsNoPod := !m.hasPod() && !w.lacksReadyPod(m)
	isJoining := w.Now.Sub(m.node.CreationTimestamp.Time) < 5*time.Minute
	mayBeIgnored := w.IgnoreDownNodes && m.readiness() != corev1.ConditionTrue && !m.isReplaced
	return !w.works(m) && !needsNoPod && !isJoining && !mayBeIgnored
}

// countsAsLost reports whether a bad release has cost the pod of a node. Nothing shows that an
// earlier release has left a node without a new pod, which is a limit.
func (w *fleetWorld) countsAsLost(m *machine) bool {
	keepsOldPod := m.hasPod() && m.cached.DeletionTimestamp != nil && m.readiness() != corev1.ConditionTrue
	return m.isLost && w.countsAsDown(m) && (m.isReplaced || m.hasPod() && !keepsOldPod)
}

// hasReturnedTo reports whether an earlier rollback has given a node the release of an old pod. The
// pod there is no failed attempt: it fails as the other old pods do.
func hasReturnedTo(old steertest.Release, m *machine) bool {
	return !m.isReplaced && m.cached.Release == old
}

// needsRepair reports whether a ready node has an old pod that has long been unable to start.
func (w *fleetWorld) needsRepair(m *machine) bool {
	isUsable := m.readiness() == corev1.ConditionTrue && w.acceptsPod(m) && m.Hold == "" && w.countsAsDown(m)
	if !isUsable || !w.isOutdated(m) || m.cached.DownFor(w.Now) < 15*time.Minute {
		return false
	}
	waiting := m.cached.Status.ContainerStatuses[0].State.Waiting
	if waiting == nil || !m.cached.Release.NeverWorks() {
		return false
	}
	return waiting.Reason == "ImagePullBackOff" || waiting.Reason == "CrashLoopBackOff" && m.cached.HasLongestBackOff
}

func (w *fleetWorld) toleratesAll() bool { return len(w.DaemonSet.Spec.Template.Spec.Tolerations) > 0 }

func (w *fleetWorld) acceptsPod(m *machine) bool {
	if w.toleratesAll() {
		return m.readiness() != corev1.ConditionUnknown
	}
	return m.readiness() == corev1.ConditionTrue && len(m.node.Spec.Taints) == 0
}

// isBroken reports whether the kubelet has refused to start a pod, or the pod has long been
// crashing.
func isBroken(p steertest.State, now time.Time) bool {
	if !p.HasRun && p.Release != steertest.MissingCommand {
		return p.Status.ContainerStatuses[0].State.Waiting.Reason != "ContainerCreating"
	}
	if p.Release == steertest.BrokenSidecar && !p.Runs && p.HasLongestBackOff {
		return p.DownFor(now) >= 10*time.Minute // the main container has stopped, too
	}
	return staysInBackOff(p, now) || !p.Release.KeepsRunning() && (p.HasLongestBackOff || p.DownFor(now) >= 10*time.Minute)
}

// staysInBackOff reports whether a pod has long been down, and the status still shows its crash
// loop. The kubelet keeps that status during the hook of the next run.
func staysInBackOff(p steertest.State, now time.Time) bool {
	waiting := p.Status.ContainerStatuses[0].State.Waiting
	return waiting != nil && waiting.Reason == "CrashLoopBackOff" && p.HasCrashed && p.DownFor(now) >= 10*time.Minute
}

// isViable reports whether a pod runs or will run again, so that its deletion loses something. A pod
// that got a bad release from Kubernetes, for example on a new node, is only one more failed
// attempt.
func isViable(p steertest.State, at time.Time) bool {
	neverReady := []steertest.Release{steertest.NeverReady, steertest.HookHangs, steertest.BrokenSidecar, killsNode}
	isAttempt := slices.Contains(neverReady, p.Release) && !p.CreationTimestamp.Time.Before(now)
	return p.HasRun && p.Release.KeepsRunning() && !isAttempt && !staysInBackOff(p, at)
}
