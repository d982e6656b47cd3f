package plantest_test

import (
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"

	"github.com/kubeplan/kubeplan/internal/plannertest"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/plantest"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// waitsForMigration never scales the new ReplicaSet of a Recreate up.
var waitsForMigration = plannertest.Spoil(func(workload plan.Object, _ workloads.Observed, result *workloads.Result) {
	for i, a := range result.Actions {
		update, _ := a.(plan.Update)
		before, isReplicaSet := update.Before.(*appsv1.ReplicaSet)
		isRecreated := workload.(*appsv1.Deployment).Spec.Strategy.Type == appsv1.RecreateDeploymentStrategyType
		if isRecreated && isReplicaSet && *update.After.(*appsv1.ReplicaSet).Spec.Replicas > *before.Spec.Replicas {
			result.Actions[i] = plan.Wait{For: plan.WaitPerson, Reason: "the database is not migrated"}
		}
	}
})

func TestRecreateMayWaitOnPurpose(t *testing.T) {
	const cases = 300
	replaced := plannertest.Mutated(plantest.Strict(plantest.Deployments()), waitsForMigration)
	if failure := failureOf(ruleOf(replaced, "the order is kept"), cases); !strings.Contains(failure, "set Subject.Order") {
		t.Errorf("got %q, want the advice to state an order", failure)
	}
	for name, rule := range map[string]plantest.Rule{
		"the order of a wrapper":    ruleOf(wrap(plantest.Deployments(), waitsForMigration), "the order is kept"),
		"the formulas of a planner": ruleOf(replaced, "formulas hold"),
	} {
		if failure := failureOf(rule, cases); failure != "" {
			t.Errorf("%s: %s", name, failure)
		}
	}
}
