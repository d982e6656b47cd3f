package plantest_test

import (
	"errors"
	"fmt"
	"slices"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/plantest"
	"github.com/kubeplan/kubeplan/plan/workloads"
	"github.com/kubeplan/kubeplan/statefulset"
)

// The model checker finds the shortest history that breaks a rule, here "no pod ever terminates".
// In a test, call CheckStates, which fails with the same counterexample.
func ExampleExplore() {
	scope := plantest.Scope{
		Subject: plantest.StatefulSets(appsv1.OrderedReadyPodManagement),
		Budget:  plantest.Budget{Edits: 1},
		Always: func(at plantest.Snapshot) error {
			for _, pod := range plantest.All[*corev1.Pod](at) {
				if pod.DeletionTimestamp != nil {
					return fmt.Errorf("%s is terminating", pod.Name)
				}
			}
			return nil
		},
	}
	_, found := plantest.Explore(scope, 10_000)
	fmt.Println(found.Problem) // found.Script has the history
	// Output: web-0 is terminating
}

// A wrapper changes the order on purpose: web-1 is updated last. It states that order in place of
// the documented one.
func ExampleStrict() {
	subject := plantest.Strict(plantest.StatefulSets(appsv1.OrderedReadyPodManagement))
	subject.Kind = func(any) workloads.Kind {
		return workloads.StatefulSet(statefulset.Policy{UpdateLast: "statefulset.kubernetes.io/pod-name=web-1"})
	}
	subject.Edits = []plantest.Edit{
		plantest.EditOf("kubectl set image sts web main=web:2", "web", func(sts *appsv1.StatefulSet) {
			sts.Spec.Template.Spec.Containers[0].Image = "web:2"
		}),
	}
	scope := plantest.Scope{Subject: subject, Budget: plantest.Budget{Edits: 1}}
	_, found := plantest.Explore(scope, 10_000)
	fmt.Println("the documented order:", found.Problem)

	scope.Order = func(at plantest.Snapshot, result workloads.Result) error {
		deletesLeader := slices.ContainsFunc(result.Actions, func(a plan.Action) bool {
			_, deletes := a.(plan.Delete)
			return deletes && a.Target().Name == "web-1"
		})
		hasOldFollower := slices.ContainsFunc(plantest.All[*corev1.Pod](at), func(pod *corev1.Pod) bool {
			return pod.Name != "web-1" && pod.Spec.Containers[0].Image == "web:1"
		})
		if deletesLeader && hasOldFollower {
			return errors.New("the leader is not the last")
		}
		return nil
	}
	report, found := plantest.Explore(scope, 10_000)
	fmt.Println("its own order holds:", report.Complete && found == nil)
	// Output:
	// the documented order: guarantee UpdateOrder: web-0 is deleted before web-1
	// its own order holds: true
}

// atMostTwo is a wrapper. It limits a ReplicaSet to two pods, whatever its spec says.
func atMostTwo(kind workloads.Kind) workloads.Kind {
	inner := kind.Plan
	kind.Plan = func(workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
		rs := workload.(*appsv1.ReplicaSet).DeepCopy()
		if rs.Spec.Replicas != nil && *rs.Spec.Replicas > 2 {
			rs.Spec.Replicas = new(int32(2))
		}
		return inner(rs, observed)
	}
	return kind
}

// The Scope finds the mechanical bugs of a wrapper. A rule of your own says what the wrapper is
// meant to do. In a test, pass the Scope to CheckHistories and Fuzz, and its Subject to CheckRules.
func ExampleWrapperScope() {
	doesNothing := func(kind workloads.Kind) workloads.Kind { return kind }
	for _, wrapper := range []func(workloads.Kind) workloads.Kind{atMostTwo, doesNothing} {
		scope := plantest.WrapperScope(plantest.ReplicaSets(), wrapper)
		goal := scope.Goal
		scope.Goal = func(at plantest.Snapshot) error {
			if pods := plantest.ActivePods(at); len(pods) > 2 {
				return fmt.Errorf("%d pods are active", len(pods))
			}
			return goal(at)
		}

		scope.Budget = plantest.Budget{Edits: 1} // few enough to visit all states
		if _, found := plantest.Explore(scope, 10_000); found != nil {
			fmt.Println(found.Problem)
		} else {
			fmt.Println("the rules hold")
		}
	}
	// Output:
	// the rules hold
	// guarantee Converges: nothing goes on by itself, and the goal is not reached: 3 pods are active
}

// Call it in a test, beside CheckRules. The flag -rapid.checks sets the number of histories.
func ExampleCheckHistories() {
	_ = func(t *testing.T) { // func TestAtMostTwo(t *testing.T)
		scope := plantest.WrapperScope(plantest.ReplicaSets(), atMostTwo)
		plantest.CheckRules(t, scope.Subject)
		plantest.CheckHistories(t, scope)
	}
}

// Call it in a fuzz target, and run: go test -run '^$' -fuzz FuzzAtMostTwo
func ExampleFuzz() {
	_ = func(f *testing.F) { // func FuzzAtMostTwo(f *testing.F)
		plantest.Fuzz(f, plantest.WrapperScope(plantest.ReplicaSets(), atMostTwo))
	}
}
