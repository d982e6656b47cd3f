package check

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"

	"github.com/kubeplan/kubeplan/internal/kube/scheduling"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/internal/text"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/finding"
)

// checkBudgets finds a PodDisruptionBudget that allows no eviction, even when all its pods are
// ready.
func checkBudgets(s *state) (found finding.List) {
	cluster := scheduling.New(s.cluster, nil)
	isDrained := func(pod *corev1.Pod) bool { return scheduling.IsDrained(pod) && pods.IsActive(pod) }
	for _, namespace := range s.Namespaces() {
		budgets := objects.Decoded[*policyv1.PodDisruptionBudget](s.cluster.List("PodDisruptionBudget", namespace))
		budgetsOf := map[*corev1.Pod]int{}
		for _, budget := range budgets {
			for _, pod := range cluster.PodsOf(budget) {
				budgetsOf[pod]++
			}
		}
		hasTwo := func(pod *corev1.Pod) bool { return isDrained(pod) && budgetsOf[pod] > 1 }
		for _, budget := range budgets {
			status, _ := cluster.BudgetStatus(budget, s.Start)
			selected := cluster.PodsOf(budget)
			if slices.ContainsFunc(selected, hasTwo) {
				found.Add(finding.Warning, reasons.BudgetBlocksDrains, plan.RefTo(budget),
					"another PodDisruptionBudget selects the same pods. A pod with two budgets can never be evicted").Variant = "two"
			}
			if status.ExpectedPods > 0 && status.DesiredHealthy >= status.ExpectedPods && slices.ContainsFunc(selected, isDrained) {
				found.Add(finding.Warning, reasons.BudgetBlocksDrains, plan.RefTo(budget),
					"the budget selects %s and requires %d to stay available, so it allows no eviction. A node with such a pod cannot be drained",
					text.Count(status.ExpectedPods, "pod"), status.DesiredHealthy)
			}
		}
	}
	return found
}
