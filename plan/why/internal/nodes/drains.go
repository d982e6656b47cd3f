package nodes

import (
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/kube/scheduling"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/internal/text"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/why/internal/finding"
	"github.com/kubeplan/kubeplan/plan/why/internal/fix"
	"github.com/kubeplan/kubeplan/plan/why/internal/subject"
	"github.com/kubeplan/kubeplan/plan/why/internal/words"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// IsSchedulable answers for a node that is not cordoned.
func IsSchedulable(_ *subject.Cluster, node *corev1.Node) *finding.Finding {
	if node.Spec.Unschedulable {
		return nil
	}
	return finding.Plain(finding.Done, "node "+node.Name+" is ready")
}

// WhyNotDrained says what keeps the drain of a cordoned node from its end.
func WhyNotDrained(cluster *subject.Cluster, node *corev1.Node) *finding.Finding {
	var waiting *finding.Finding // for something that needs only time
	for _, pod := range generic.Filter(cluster.PodsAt()[node.Name], scheduling.IsDrained) {
		if _, refusal := cluster.Scheduling().MayEvict(pod); refusal != nil {
			waiting = explainEviction(cluster, pod, refusal)
			if waiting.Verdict == finding.Stuck {
				return waiting
			}
		}
	}
	if pod, found := endingOn(cluster, node.Name); found != nil && (waiting == nil || !found.Transient) {
		found.State = "a drain of the node waits for a terminating pod"
		return found.At(pod)
	}
	return waiting
}

// IsCordoned answers for a cordoned node on which no pod is known to block a drain.
func IsCordoned(cluster *subject.Cluster, node *corev1.Node) *finding.Finding {
	found := finding.Plain(finding.Done, "node "+node.Name+" is cordoned, so no new pods are scheduled on it",
		fix.Change("", "uncordon %s", node.Name).With("run this if the maintenance of the node is over"))
	// kubectl may have been given the flag, so this is no verdict.
	for _, pod := range generic.Filter(cluster.PodsAt()[node.Name], scheduling.IsDrained) {
		for _, refusal := range scheduling.DrainRefusals(pod) {
			found.AddStep(plan.RefTo(pod), "kubectl drain needs "+refusal.Key+" for this pod")
		}
	}
	if !cluster.Knows("Pod") || !knowsPodsOfBudgets(cluster) {
		found.Verdict, found.Unknown = finding.OnItsWay, true
		found.Statement = "node " + node.Name + " is cordoned. The input lacks the pods that could block a drain. " +
			"Add po,pdb to your kubectl get command"
	}
	return found
}

// endingOn returns a pod that a node has not ended yet, and why. It prefers one that hangs.
func endingOn(cluster *subject.Cluster, node string) (ending *corev1.Pod, why *finding.Finding) {
	for _, pod := range objects.List[*corev1.Pod](cluster, "") {
		if pod.Spec.NodeName != node || pod.DeletionTimestamp == nil || why != nil && !why.Transient {
			continue
		}
		ending = pod
		why = WhyNotGone(cluster.Examine(pod))
	}
	return ending, why
}

// knowsPodsOfBudgets reports whether the pods are known for which no disruption is allowed.
func knowsPodsOfBudgets(cluster *subject.Cluster) bool {
	all := objects.Decoded[*policyv1.PodDisruptionBudget](cluster.List("PodDisruptionBudget", ""))
	return !slices.ContainsFunc(all, func(budget *policyv1.PodDisruptionBudget) bool {
		return budget.Status.DisruptionsAllowed <= 0 &&
			len(cluster.Scheduling().PodsOf(budget)) < int(budget.Status.ExpectedPods)
	})
}

// explainEviction says why the API server does not evict a pod from a node.
func explainEviction(cluster *subject.Cluster, pod *corev1.Pod, refusal *scheduling.Refusal) *finding.Finding {
	budget := refusal.Objects[0].(*policyv1.PodDisruptionBudget)
	found := &finding.Finding{
		Verdict: finding.Stuck,
		Reason:  reasons.Reason(refusal.Rule),
		Culprit: plan.RefTo(budget),
		Steps: []finding.Step{
			{Object: plan.RefTo(pod), State: "the pod cannot be evicted now"},
			{Object: plan.RefTo(budget), State: refusal.Message},
		},
		Fixes: fix.Look(pod.Namespace, "describe pdb %s", budget.Name),
	}
	waits := "a drain waits for PodDisruptionBudget " + budget.Name
	switch refusal.Rule {
	case scheduling.SeveralBudgets:
		found.Statement = fmt.Sprintf("a drain fails, because the PodDisruptionBudgets %s and %s both select pod %s",
			budget.Name, refusal.Objects[1].GetName(), pod.Name)
		found.Fixes = fix.Look(pod.Namespace, "get pdb").
			With("lists the budgets. Change their selectors so that only one budget selects the pod")
		return found
	case scheduling.BudgetNotObserved:
		found.Verdict = finding.OnItsWay
		found.Statement = waits + ". The disruption controller has not processed the budget yet"
		return found
	case scheduling.BudgetSyncFailed:
		found.Statement = waits + ". The disruption controller cannot compute the expected number of pods (SyncFailed)"
		found.Fixes = found.Fixes.
			With("if the owner of the pods has no scale subresource, the budget must use minAvailable with an integer")
		return found
	}
	status := &budget.Status
	found.Statement = fmt.Sprintf("%s. The budget requires %d of %s to be ready, and %d%sready",
		waits, status.DesiredHealthy, text.Count(status.ExpectedPods, "pod"), status.CurrentHealthy,
		words.IsOrAre(int(status.CurrentHealthy)))
	if status.DesiredHealthy < status.ExpectedPods { // with all pods ready, it would allow an eviction
		var cause *finding.Finding
		for _, other := range cluster.Scheduling().PodsOf(budget) {
			if pods.IsActive(other) && !pods.IsReady(other) && (cause == nil || cause.Verdict != finding.Stuck) {
				cause = cluster.Explain(plan.RefTo(other))
				cause.Subject = plan.RefTo(other)
			}
		}
		if cause != nil {
			if cause.Verdict != finding.Stuck { // usually the replacement of the pod that was evicted last
				found.Verdict = finding.OnItsWay
			}
			found.Statement = fmt.Sprintf("%s, because pod %s is not ready", waits, cause.Subject.Name)
			found.AddStep(cause.Subject, cause.StatementWithWarnings())
			found.Fixes = cause.Fixes.Then(found.Fixes)
			return found
		}
	}
	// With a share or maxUnavailable, the budget would want more pods, too.
	wantsNumber := budget.Spec.MinAvailable != nil && budget.Spec.MinAvailable.Type == intstr.Int
	if workload := subject.TopController(cluster, pod); workload != nil && workloads.Replicas(workload) != nil &&
		wantsNumber {
		ref := plan.RefTo(workload)
		replicas := *workloads.Replicas(workload) + max(1, status.DesiredHealthy+1-status.ExpectedPods)
		found.Fixes = found.Fixes.
			Then(fix.ChangeSpec("scale", ref, fmt.Sprintf("--replicas=%d", replicas)).
				With("the drain continues when the extra pods are ready on other nodes. Scale back afterward"))
	}
	return found
}
