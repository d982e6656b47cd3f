package plantest_test

import (
	"errors"
	"slices"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"pgregory.net/rapid"

	"github.com/kubeplan/kubeplan/internal/plannertest"
	"github.com/kubeplan/kubeplan/internal/testsize"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/plantest"
	"github.com/kubeplan/kubeplan/plan/workloads"
	"github.com/kubeplan/kubeplan/replicaset"
)

func TestMain(m *testing.M) { plannertest.Main(m) }

// A search that finds something in a healthy plannertest.Planner would find it in every mutant.
func TestNothingIsFoundInHealthyPlanners(t *testing.T) {
	for name, subject := range plannertest.Subjects {
		for _, rule := range plantest.Rules(subject) {
			if plannertest.Finds(rule, testsize.Of(5, 30)) {
				t.Errorf("%s: the rule %q fails", name, rule.Name)
			}
		}
	}
}

func ruleOf(subject plantest.Subject, name string) plantest.Rule {
	rules := plantest.Rules(subject)
	return rules[slices.IndexFunc(rules, func(rule plantest.Rule) bool { return rule.Name == name })]
}

func TestMemoryWithoutDecodeMemory(t *testing.T) {
	subject := plannertest.Mutated(plantest.ReplicaSets(),
		plannertest.Spoil(func(_ plan.Object, _ workloads.Observed, r *workloads.Result) { r.Memory = 1 }))
	remembers := subject.Kind
	subject.Kind = func(policy any) workloads.Kind {
		kind := remembers(policy)
		kind.DecodeMemory = nil
		return kind
	}
	rapid.Check(t, ruleOf(subject, "everything survives JSON").Check)
}

// The planner under test only creates a ReplicaSet, and its Goal is a pod.
func TestGoalThatNeedsThePlannersBeside(t *testing.T) {
	owner := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "web", UID: "web"}}
	operator := workloads.Kind{APIVersion: "v1", Name: "ConfigMap", Observes: []string{"ReplicaSet"}}
	operator.Plan = func(_ plan.Object, observed workloads.Observed) (result workloads.Result, _ error) {
		if len(observed.List("ReplicaSet")) == 0 {
			result.Actions = []plan.Action{plan.Create{Object: plantest.ReplicaSets().Start[0]}}
		}
		return result, nil
	}
	subject := plantest.Subject{
		Kind: func(any) workloads.Kind { return operator },
		Draw: func(t *rapid.T) plantest.Snapshot {
			if rapid.Bool().Draw(t, "the ReplicaSet exists") {
				return plantest.NewSnapshot(nil, owner, plantest.ReplicaSets().Start[0].(*appsv1.ReplicaSet))
			}
			return plantest.NewSnapshot(nil, owner)
		},
		Goal: func(at plantest.Snapshot) error {
			if len(at.List("Pod")) == 0 {
				return errors.New("no pod exists")
			}
			return nil
		},
		Rounds: 2,
	}
	withBeside := subject
	withBeside.Beside = []workloads.Kind{workloads.ReplicaSet(replicaset.Policy{})}
	for _, name := range []string{"never silent", "plans come to an end"} {
		rapid.Check(t, ruleOf(withBeside, name).Check)
		if !plannertest.Finds(ruleOf(subject, name), 100) {
			t.Errorf("nobody creates the pod, and the rule %q holds", name)
		}
	}
}

// The host waits for its own write also if Observes names the group of the kind. Otherwise the
// model checker would blame the planner for a second object.
func TestStaleCacheOfKindWithGroup(t *testing.T) {
	const leases = "Lease.coordination.k8s.io"
	owner := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "web", UID: "web"}}
	operator := workloads.Kind{APIVersion: "v1", Name: "ConfigMap", Observes: []string{leases}}
	operator.Plan = func(_ plan.Object, observed workloads.Observed) (result workloads.Result, _ error) {
		if len(observed.List(leases)) == 0 {
			lease := &coordinationv1.Lease{ObjectMeta: metav1.ObjectMeta{Namespace: "default", GenerateName: "web-"}}
			lease.APIVersion, lease.Kind = "coordination.k8s.io/v1", "Lease"
			result.Actions = []plan.Action{plan.Create{Object: lease}}
		}
		return result, nil
	}
	scope := plantest.Scope{
		Subject: plantest.Subject{
			Kind:  func(any) workloads.Kind { return operator },
			Start: []plan.Object{owner},
			Goal:  func(plantest.Snapshot) error { return nil },
		},
		Budget: plantest.Budget{Lags: 1}, Lagging: []string{leases},
		Always: func(at plantest.Snapshot) error {
			if len(at.List(leases)) > 1 {
				return errors.New("there are two Leases")
			}
			return nil
		},
	}
	if _, found := plantest.Explore(scope, 1000); found != nil {
		t.Error(found.Problem, found.Script)
	}
}
