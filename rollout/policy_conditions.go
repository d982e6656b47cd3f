package rollout

import (
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/planner/owners"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/internal/planner/revisions"
	"github.com/kubeplan/kubeplan/internal/text"
	"github.com/kubeplan/kubeplan/plan"
)

// policyCondition says why a policy stops a rollout. It becomes a condition and an event.
type policyCondition struct {
	kind            appsv1.DeploymentConditionType
	reason, message string
	// wait replaces the usual Wait of the plan. It is empty if there is nothing to wait for.
	wait plan.Wait
}

func (c *policyCondition) isPartitionReached() bool {
	return c != nil && c.reason == revisions.PartitionReason
}

// abortCondition returns the condition for an aborted rollout.
func abortCondition(aborted *appsv1.ReplicaSet, goal target) *policyCondition {
	var outcome string
	switch {
	case goal.awaitStable:
		outcome = "and no pod starts until the stable ReplicaSet is adopted"
	case goal.stable == nil:
		outcome = "and the stable ReplicaSet was deleted, so no pod starts until the template changes"
	default:
		outcome = fmt.Sprintf("so ReplicaSet %q gets all pods", goal.stable.Name)
	}
	message := fmt.Sprintf("ReplicaSet %q made no progress for progressDeadlineSeconds, %s.", aborted.Name, outcome)
	if cause := goal.record.Cause; cause != "" {
		message += " Cause: " + cause
	}
	return &policyCondition{revisions.AbortedCondition, reasonDeadlineExceeded, message, plan.Wait{
		For:    plan.WaitPerson,
		Reason: "the rollout exceeded progressDeadlineSeconds and was aborted: change the template to try again",
	}}
}

// partitionCondition returns the condition that says that the partition is reached. It returns nil
// until all pods of the canary are available, and all surplus pods are gone. The stable pods do not
// have to be available, because their health does not depend on the rollout.
func partitionCondition(
	d deployment, sets replicaSets, stable *appsv1.ReplicaSet, kept int, observed Observed, policy Policy,
) *policyCondition {
	canary := d.desired - kept
	hasOthers := sum(sets.old, replicas) > replicas(stable)
	if kept == 0 || sets.new == nil || hasOthers {
		return nil
	}
	if replicas(sets.new) < canary || int(sets.new.Status.AvailableReplicas) < canary {
		return nil
	}
	c := &policyCondition{kind: revisions.HeldCondition, reason: revisions.PartitionReason}
	c.message = fmt.Sprintf("The partition %s keeps %d of %s at ReplicaSet %q, and ReplicaSet %q gets %d.",
		&policy.Partition, kept, text.Count(d.desired, "pod"), stable.Name, sets.new.Name, canary)
	most := canary
	if policy.SurgeOnDrain {
		most += countReplacements(d, []*appsv1.ReplicaSet{sets.new}, observed)
	}
	// After an eviction, the canary has one pod too many for a moment. Keep a condition that is
	// already stored, or it would flap.
	wasReached := findCondition(d.Status, c.kind).Message == c.message
	if max(replicas(sets.new), reportedPods(sets.new)) > most && !wasReached {
		return nil
	}
	switch available := int(stable.Status.AvailableReplicas); {
	case canary == 0:
		c.wait = plan.Wait{For: plan.WaitPerson, Reason: fmt.Sprintf(
			"the partition %s keeps every pod at the old revision, so the new revision does not run: lower the partition",
			&policy.Partition)}
	case available < kept:
		reason := fmt.Sprintf("%d of %s available", available, text.Phrase(kept, "old pod is", "old pods are"))
		c.wait = plan.Wait{For: plan.WaitPodReady, Reason: reason}
	}
	return c
}

// drainCondition returns the condition for a stuck rollout during a drain. An old ReplicaSet with
// available pods then uses maxSurge to replace the pods that will be evicted.
func drainCondition(sets replicaSets, working *appsv1.ReplicaSet) *policyCondition {
	message := fmt.Sprintf("ReplicaSet %q has timed out, so ReplicaSet %q replaces the pods on drained nodes first.",
		sets.new.Name, working.Name)
	return &policyCondition{revisions.HeldCondition, revisions.DrainReason, message, plan.Wait{
		For:    plan.WaitPerson,
		Reason: "the rollout exceeded progressDeadlineSeconds and waits for a node drain: finish the drain, or uncordon the node",
	}}
}

// terminationCondition returns nil unless the rollout has timed out while a pod is terminating for
// longer than its grace period. A pod on an unreachable node terminates until a user intervenes.
func terminationCondition(d deployment, sets replicaSets, goal target) *policyCondition {
	if sets.new == nil || int(sets.new.Status.AvailableReplicas) < replicas(sets.new) || !goal.isOverdue(d, sets) {
		return nil
	}
	timedOut := findCondition(d.Status, appsv1.DeploymentProgressing).LastTransitionTime.Time
	if !hasTimedOut(d.Status, sets.new) {
		timedOut = d.now
	}
	for _, pod := range slices.SortedFunc(slices.Values(sets.pods), pods.ByName) {
		isOurs := slices.ContainsFunc(sets.all(), func(rs *appsv1.ReplicaSet) bool { return owners.IsControlledBy(pod, rs) })
		if isOurs && pods.IsTerminating(pod) && pod.DeletionTimestamp.Time.Before(timedOut) {
			obstacle := fmt.Sprintf("pod %s on node %s is still terminating", pod.Name, pod.Spec.NodeName)
			return &policyCondition{revisions.HeldCondition, revisions.TerminatingReason,
				fmt.Sprintf("ReplicaSet %q waits because of TerminationComplete: %s.", sets.new.Name, obstacle),
				plan.Wait{For: plan.WaitPodGone, Reason: obstacle + ", and podReplacementPolicy is TerminationComplete"},
			}
		}
	}
	return nil
}

// report adds the condition to the status, and removes an earlier condition of a policy. c may be
// nil. report returns an event if the condition is new.
func (c *policyCondition) report(d deployment, sets replicaSets, status *appsv1.DeploymentStatus) (event plan.Event) {
	if d.DeletionTimestamp != nil {
		return event
	}
	for _, kind := range []appsv1.DeploymentConditionType{revisions.HeldCondition, revisions.AbortedCondition} {
		if c == nil || c.kind != kind {
			removeCondition(status, kind)
		}
	}
	if c == nil {
		// The deadline counts from the moment when the partition lets the rollout continue.
		if findCondition(*status, appsv1.DeploymentProgressing).Reason == string(revisions.HeldCondition) {
			setCondition(status, appsv1.DeploymentProgressing, corev1.ConditionUnknown, reasonResumed, "Deployment is resumed", d.now)
		}
		return event
	}

	// Progressing is overwritten. Otherwise the old pods that an abort or a drain starts would count
	// as progress, and a canary at its partition would time out.
	value, reason := corev1.ConditionFalse, reasonDeadlineExceeded
	message := fmt.Sprintf("ReplicaSet %q has timed out progressing.", sets.new.Name)
	if c.isPartitionReached() {
		value, reason, message = corev1.ConditionUnknown, string(c.kind), c.message
	}
	if !d.Spec.Paused && d.progressDeadline != noDeadline {
		keepOrSet(d, status, appsv1.DeploymentProgressing, value, reason, message)
	}
	keepOrSet(d, status, c.kind, corev1.ConditionTrue, c.reason, c.message)

	switch stored := findCondition(d.Status, c.kind); {
	case stored.Reason == c.reason && isAbout(stored, sets.new):
		return event
	case c.isPartitionReached():
		return plan.Normal(string(c.kind), "%s", c.message)
	}
	return plan.Warning(string(c.kind), "%s", c.message)
}

// keepOrSet gives the status a condition. If the stored condition says the same, its times stay.
func keepOrSet(d deployment, status *appsv1.DeploymentStatus, kind appsv1.DeploymentConditionType, value corev1.ConditionStatus, reason, message string) {
	stored := findCondition(d.Status, kind)
	i := slices.IndexFunc(status.Conditions, func(c appsv1.DeploymentCondition) bool { return c.Type == kind })
	if i >= 0 && stored.Reason == reason && stored.Message == message {
		status.Conditions[i] = stored
	} else {
		setCondition(status, kind, value, reason, message, d.now)
	}
}
