package controllers

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	appsv1 "k8s.io/api/apps/v1"

	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/internal/planner/revisions"
	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/why/internal/finding"
	"github.com/kubeplan/kubeplan/plan/why/internal/fix"
	"github.com/kubeplan/kubeplan/plan/why/internal/subject"
	"github.com/kubeplan/kubeplan/plan/why/internal/words"
	"github.com/kubeplan/kubeplan/rollout"
)

// ExplainPolicy answers if a policy stops the workload. It reads the conditions of the workload,
// since the policy may be in a file that only the controller has.
func ExplainPolicy(w Workload) *finding.Finding {
	for _, event := range w.result.Events {
		if event.Reason == string(reasons.InvalidPolicy) {
			return &finding.Finding{
				Reason: reasons.InvalidPolicy,
				Cause:  event.Message,
				Fixes:  fix.Edit(plan.RefTo(w.Object)),
			}
		}
	}
	switch workload := w.Object.(type) {
	case *appsv1.StatefulSet:
		return explainHold(w, workload)
	case *appsv1.ReplicaSet:
		return explainKeep(w, workload)
	case *appsv1.Deployment:
		return explainHalt(w, workload)
	}
	return nil
}

// explainHalt answers if the policy of a Deployment holds or has aborted its rollout.
func explainHalt(w Workload, d *appsv1.Deployment) *finding.Finding {
	cluster := w.Cluster
	halt := haltOf(cluster, d)
	if halt.Type == "" {
		return nil
	}
	desired := objects.Replicas(d)
	state := words.PodsAre(d.Status.UpdatedReplicas, desired, "updated")
	found := &finding.Finding{Reason: reasons.RolloutHeld, State: state, Detail: words.Reported(halt.Message)}
	switch {
	case halt.Type == revisions.AbortedCondition:
		found.Reason, found.Cause = reasons.RolloutAborted, "the rollout exceeded progressDeadlineSeconds and was aborted"
		found.Fixes = fix.Edit(plan.RefTo(d)).
			With("change the pod template to start a new rollout")
		return found
	case halt.Reason == revisions.DrainReason:
		found.Cause = "the rollout exceeded progressDeadlineSeconds and is on hold while a node is drained"
		found.Fixes = fix.Look("", "get nodes").With("finish the drain, or uncordon the node")
		return found
	}

	// A pod that is unhealthy matters more than a canary that waits.
	for _, pod := range cluster.PodsOf(d) {
		isAwaited := pods.IsActive(pod)
		if halt.Reason == revisions.TerminatingReason {
			isAwaited = pods.IsTerminating(pod)
		}
		if !isAwaited {
			continue
		}
		if cause := cluster.PodOf(d, pod).Diagnose(); cause != nil {
			cause.State = words.Sentences(state, words.Reported(halt.Message))
			return cause.At(pod)
		}
	}
	switch {
	case halt.Reason == revisions.TerminatingReason:
		found.Cause = "the rollout waits for a terminating pod (podReplacementPolicy)"
		found.Fixes = fix.Look(d.Namespace, "get pods -o wide")
	case d.Status.UpdatedReplicas == 0 && d.Status.AvailableReplicas >= desired:
		found.Cause = "the partition keeps all pods at the old revision, so the new revision does not run"
		found.Fixes = fix.Edit(plan.RefTo(d)).
			With("lower the partition in the annotation %s", revisions.PolicyAnnotation)
	case d.Status.AvailableReplicas < desired:
		return finding.Plain(finding.OnItsWay,
			words.PodsAre(d.Status.AvailableReplicas, desired, "available"))
	default: // as for the partition of a StatefulSet
		return finding.Plain(finding.Done, fmt.Sprintf("%s is held at its partition: %s", w.name(), state))
	}
	return found
}

// haltOf returns the condition with which a policy stops the current rollout. It is empty if there
// is none. kube-controller-manager keeps a condition that it does not know, so after a hand-over
// the condition may be out of date.
func haltOf(cluster *subject.Cluster, d *appsv1.Deployment) (halt appsv1.DeploymentCondition) {
	sets := objects.List[*appsv1.ReplicaSet](cluster, d.Namespace)
	current, old := rollout.ReplicaSets(d, sets)
	hasPods := func(rs *appsv1.ReplicaSet) bool { return objects.Replicas(rs) > 0 }
	if current == nil || objects.WorkloadOf(d).IsStale {
		return halt
	}
	progress := ""
	for _, c := range d.Status.Conditions {
		switch {
		case c.Type == appsv1.DeploymentProgressing:
			progress = c.Reason
		case !strings.Contains(c.Message, strconv.Quote(current.Name)):
		case c.Type == revisions.HeldCondition, c.Type == revisions.AbortedCondition:
			halt = c
		}
	}
	isCurrent := objects.IsTooLate(d) && current.Status.AvailableReplicas >= objects.Replicas(current)
	if halt.Reason == revisions.PartitionReason {
		isCurrent = progress == string(revisions.HeldCondition) || progress == ""
	}
	// An abort outlasts the stable ReplicaSet. After a hand-over, the current one would have all
	// pods.
	isScaledDown := objects.Replicas(current) < objects.Replicas(d)
	isUnfinished := slices.ContainsFunc(old, hasPods) || halt.Type == revisions.AbortedCondition && isScaledDown
	if !isCurrent || !isUnfinished {
		return appsv1.DeploymentCondition{}
	}
	return halt
}
