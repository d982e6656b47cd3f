package replicaset_test

import (
	"math"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"pgregory.net/rapid"

	"github.com/kubeplan/kubeplan/internal/plannertest"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/plantest"
)

func TestMain(m *testing.M) { plannertest.Main(m) }

func TestRules(t *testing.T) {
	plannertest.Run(t, plantest.CheckRules, "ReplicaSet")
}

func TestAllProperties(t *testing.T) { world.CheckAll(t) }

func TestRulesWithinHistories(t *testing.T) {
	plannertest.Run(t, plannertest.CheckRulesWithinHistories, "ReplicaSet")
}

func TestEdgeValuesOccur(t *testing.T) {
	const unset, set = plannertest.Unset, plannertest.Set
	plannertest.CheckEdges(t, plannertest.Subjects["ReplicaSet"], plannertest.Edges{
		"metadata.deletionTimestamp":     {unset, set},
		"spec.replicas":                  {unset, 0, 1},
		"spec.minReadySeconds":           {unset, 1, math.MaxInt32},
		"spec.selector.matchExpressions": {unset, set},
		"status.terminatingReplicas":     {unset, 0, 1},
		"policy.burst":                   {unset, 1, math.MaxInt},
		"policy.scaleDown":               {unset, "Spread", "EmptyNodes"},
		"Pod.metadata.deletionTimestamp": {set},
		"Pod.status.phase":               {"Pending", "Running", "Succeeded", "Failed", "Unknown"},
	})
}

func TestTerminatingNamespace(t *testing.T) {
	plannertest.Run(t, plannertest.CheckTerminatingNamespace, "ReplicaSet")
}

// After a refused adoption, a plan either tries again or creates a pod in the place of the orphan.
func TestRefusedOrphans(t *testing.T) {
	subject := plantest.ReplicaSets()
	rapid.Check(t, func(t *rapid.T) {
		for range 10 {
			at := subject.Draw(t)
			first, _ := subject.Plan(at)
			for _, update := range plannertest.All[plan.Update](&first) {
				if isAdoption := update.Live != nil; isAdoption && rapid.Bool().Draw(t, "refused") {
					at.Undone = append(at.Undone, plan.Undone{Action: update, Refusal: &metav1.Status{Code: 403}})
				}
			}
			second, _ := subject.Plan(at)
			updates := len(plannertest.All[plan.Update](&first))
			if len(plannertest.All[plan.Create](&second)) > 0 {
				updates -= len(at.Undone)
			}
			if got := len(plannertest.All[plan.Update](&second)); got != updates {
				t.Fatalf("%d pods are adopted or released, not %d: %v\n%#v", got, updates, second.Actions, at)
			}
		}
	})
}
