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

// atMostTwoScope switches the wrapper on, and says what it is meant to do.
func atMostTwoScope(wrapper func(workloads.Kind) workloads.Kind) plantest.Scope {
	scope := plantest.WrapperScope(plantest.ReplicaSets(), wrapper)
	scope.Start[0].(*appsv1.ReplicaSet).Spec.Replicas = new(int32(4))

	// The previous Goal accepts each size that the wrapper shows, so check both ends.
	goal := scope.Goal
	scope.Goal = func(at plantest.Snapshot) error {
		least := 1
		if replicas := at.Workload.(*appsv1.ReplicaSet).Spec.Replicas; replicas != nil {
			least = min(int(*replicas), 2)
		}
		if pods := plantest.ActivePods(at); len(pods) < least || len(pods) > 2 {
			return fmt.Errorf("%d pods are active", len(pods))
		}
		return goal(at)
	}
	return scope
}

// TestAtMostTwo is the whole test of the wrapper.
func TestAtMostTwo(t *testing.T) { plantest.Check(t, atMostTwoScope(atMostTwo)) }

// Run it with: go test -run '^$' -fuzz FuzzAtMostTwo
func FuzzAtMostTwo(f *testing.F) { plantest.Fuzz(f, atMostTwoScope(atMostTwo)) }

// A wrapper and its test. Copy all but the function main into a file whose name ends in _test.go.
func ExampleCheck() {
	_ = TestAtMostTwo // go test calls it
}

// A fuzz target uses the same Scope as the test. Keep both, since a plain go test tries few cases
// of a fuzz target.
func ExampleFuzz() {
	_, _ = TestAtMostTwo, FuzzAtMostTwo // go test calls them
}

// The Scope finds the mechanical bugs of a wrapper. A rule of your own says what the wrapper is
// meant to do, and has to fail if the wrapper does nothing. In a test, pass the Scope to Check.
func ExampleWrapperScope() {
	doesNothing := func(kind workloads.Kind) workloads.Kind { return kind }
	for _, wrapper := range []func(workloads.Kind) workloads.Kind{atMostTwo, doesNothing} {
		scope := atMostTwoScope(wrapper)
		scope.Budget = plantest.Budget{} // without faults and edits, Explore visits all states
		if _, found := plantest.Explore(scope, 10_000); found != nil {
			fmt.Println(found.Problem)
		} else {
			fmt.Println("the rules hold")
		}
	}
	// Output:
	// the rules hold
	// guarantee Converges: nothing goes on by itself, and the goal is not reached: 4 pods are active
}
