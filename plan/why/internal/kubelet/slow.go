package kubelet

import (
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/kube/events"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/why/internal/finding"
	"github.com/kubeplan/kubeplan/plan/why/internal/fix"
	"github.com/kubeplan/kubeplan/plan/why/internal/subject"
	"github.com/kubeplan/kubeplan/plan/why/internal/words"
)

// slowStart is how long a container may start without a sign of a fault. Only its age separates a
// program that loads its data from one that hangs.
const slowStart = 5 * time.Minute

// lastStep returns when a pod last came closer to being ready: it was scheduled, an image was
// pulled, a container started, or its node came back.
func lastStep(p subject.Pod) time.Time {
	last := pods.Latest(p.CreationTimestamp.Time, pods.TrueSince(p.Pod, corev1.PodScheduled))
	for _, status := range pods.Statuses(p.Pod) {
		if running := status.State.Running; running != nil {
			last = pods.Latest(last, running.StartedAt.Time)
		}
		if ended := status.State.Terminated; ended != nil && ended.ExitCode == 0 {
			last = pods.Latest(last, ended.FinishedAt.Time)
		}
	}
	for _, event := range p.Cluster.Events(p.Pod) {
		if event.Reason == "Pulled" || event.Reason == "Started" {
			last = pods.Latest(last, events.FirstTime(event))
		}
	}
	if node := p.Node(); node != nil {
		if ready := objects.NodeCondition(node, corev1.NodeReady); ready.Status == corev1.ConditionTrue {
			last = pods.Latest(last, ready.LastTransitionTime.Time)
		}
	}
	return last
}

// mayStartSlowly reports whether only time speaks against a pod, and not for long enough: it has
// not been ready since its last step, and no container has crashed. One kill by a probe is no crash.
func mayStartSlowly(p subject.Pod) bool {
	hasCrashed := func(status corev1.ContainerStatus) bool {
		last := status.LastTerminationState.Terminated
		isInitAgain := objects.IsInit(p.Pod, status.Name) && last == nil // after a reboot
		isFirstKill := status.RestartCount == 1 && last != nil && status.Name == p.Container.Name && killingProbe(p, last) != ""
		return status.RestartCount > 0 && !isInitAgain && !isFirstKill && !endedByReboot(p, status)
	}
	idle := p.Since(lastStep(p))
	wasReady := p.Status.Phase == corev1.PodRunning && p.UnreadyFor() < idle
	return idle < slowStart && !wasReady && !slices.ContainsFunc(pods.Statuses(p.Pod), hasCrashed) &&
		p.Cluster.Evidence(p.Workload).Replaced == 0
}

// allowSlowStart keeps a finding that rests on time alone from being Stuck too early.
func allowSlowStart(p subject.Pod, found *finding.Finding) *finding.Finding {
	if !found.Transient && mayStartSlowly(p) {
		found.Transient, found.MayBeSlow = true, true
	}
	return found
}

// slowestStart is how long a program may load its data. A pod that became ready later than that has
// probably been ready before.
const slowestStart = 2 * time.Hour

// addSlowStart says that a container whose probe has never succeeded may only be slow. The objects
// show that only if the container was as slow in all ready pods.
func addSlowStart(p subject.Pod, found *finding.Finding, age time.Duration) {
	if p.Workload == nil || age > slowestStart || p.Age()-p.UnreadyFor() > pods.Patience {
		return
	}
	var times []time.Duration
	for _, pod := range generic.Filter(p.Cluster.PodsOf(p.Workload), pods.IsReady) {
		if running := objects.StatusOf(pod, p.Container.Name).State.Running; running != nil &&
			!running.StartedAt.IsZero() {
			times = append(times, pods.ReadySince(pod).Sub(running.StartedAt.Time))
		}
	}
	isTooLate := objects.IsTooLate(p.Workload)
	if len(times) > 0 && age < slices.Min(times) && slices.Min(times) < slowestStart {
		found.Transient = true
		found.Add("the container started %s ago, and the ready pods needed at least %s",
			words.Duration(age), words.Duration(slices.Min(times)))
	} else if isTooLate && strings.Contains(found.Message, "statuscode: 503") {
		found.Add("the program has run for %s without a restart. If it only starts slowly, progressDeadlineSeconds is too short",
			words.Duration(age))
	} else {
		return
	}
	if isTooLate {
		found.Fixes = found.Fixes.Then(fix.Edit(plan.RefTo(p.Workload)).
			With("if the log shows progress, wait, and raise progressDeadlineSeconds"))
	}
}
