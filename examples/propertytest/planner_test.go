package propertytest_test

import (
	"errors"
	"fmt"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"pgregory.net/rapid"

	"github.com/kubeplan/kubeplan/examples/propertytest"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/host"
	"github.com/kubeplan/kubeplan/plan/plantest"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// The planner reads nothing but its arguments.
func TestPure(t *testing.T) { plantest.CheckPure(t, ".") }

// The planner keeps the promises of package plan, whatever a cluster looks like. And the workload
// reaches its goal, whatever has happened to the cluster before.
func TestPlanner(t *testing.T) { plantest.Check(t, scope(10)) }

// go test -fuzz FuzzPlanner checks the rules and the histories on ever new cases.
func FuzzPlanner(f *testing.F) { plantest.Fuzz(f, scope(10)) }

// The workload reaches its goal from every state of a small cluster.
func TestStates(t *testing.T) {
	if report := plantest.CheckStates(t, scope(1), 100_000); !report.Complete {
		t.Errorf("the search has reached its limit: %v", report)
	}
}

// A host that plans before it sees its own writes creates pods twice. The model checker shows how.
func TestStatesFindBrokenHost(t *testing.T) {
	broken := scope(1)
	broken.Spoil = func(w *host.Workload) { w.Await = nil }
	report, found := plantest.Explore(broken, 100_000)
	if found == nil {
		t.Fatalf("nothing is found in %s", report)
	}
	t.Log(found)
}

// scope is a small cluster in which everything may go wrong, each as often as the budget says.
func scope(budget int) plantest.Scope {
	return plantest.Scope{
		Subject: subject(),
		Faults:  plantest.AllFaults(),
		Budget:  plantest.Budget{Faults: budget, Edits: budget, Lags: budget},
	}
}

// subject tells the tests about the planner and its kind.
func subject() plantest.Subject {
	return plantest.Subject{
		Kind: func(any) workloads.Kind {
			return workloads.Kind{
				APIVersion: "v1", Name: "ReplicationController", Observes: []string{"Pod"},
				Plan: func(workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
					in := input{rc: workload.(*corev1.ReplicationController), undone: observed.Undone}
					for _, obj := range observed.List("Pod") {
						in.pods = append(in.pods, obj.(*corev1.Pod))
					}
					if bug != nil && in.rc != nil { // only with the flag -bug: see bugs_test.go
						bug(&in)
					}
					result, err := propertytest.Plan(in.rc, in.pods, in.undone)
					return workloads.Result{Result: result}, err
				},
			}
		},
		Draw: draw,
		Invalid: map[string]func(*plantest.Snapshot){
			"spec.replicas": plantest.Change(func(rc *corev1.ReplicationController) { rc.Spec.Replicas = new(int32(-1)) }),
			"spec.template": plantest.Change(func(rc *corev1.ReplicationController) { rc.Spec.Template = nil }),
		},
		Defaults: func(obj plan.Object) {
			if rc := obj.(*corev1.ReplicationController); rc.Spec.Replicas == nil {
				rc.Spec.Replicas = new(int32(1))
			}
		},
		Step:   step,
		Goal:   goal,
		Rounds: 3, // the pods, the status, and nothing
		Start:  []plan.Object{replicationController()},
		Edits: []plantest.Edit{
			plantest.EditOf("kubectl scale rc web --replicas 1", "web", func(rc *corev1.ReplicationController) { rc.Spec.Replicas = new(int32(1)) }),
		},
	}
}

func replicationController() *corev1.ReplicationController {
	return &corev1.ReplicationController{
		ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "web"},
		Spec: corev1.ReplicationControllerSpec{
			Replicas: new(int32(2)),
			Selector: map[string]string{"app": "web"},
			Template: &corev1.PodTemplateSpec{
				ObjectMeta: metav1.ObjectMeta{Labels: map[string]string{"app": "web"}},
				Spec:       corev1.PodSpec{Containers: []corev1.Container{{Name: "main", Image: "web:1"}}},
			},
		},
	}
}

// draw draws a ReplicationController and up to five pods around it.
func draw(t *rapid.T) plantest.Snapshot {
	rc := replicationController()
	rc.UID, rc.Generation = "uid-of-web", 2
	rc.Spec.Replicas = plantest.Pick(t, "replicas", new(int32(2)), new(int32(0)), new(int32(4)), nil)
	rc.Status.Replicas = rapid.Int32Range(0, 4).Draw(t, "status.replicas")
	if plantest.Rarely(t, "deleted", 10) {
		rc.DeletionTimestamp, rc.Finalizers = new(plantest.Past(t, "deleted at")), []string{metav1.FinalizerDeleteDependents}
	}
	owner := *metav1.NewControllerRef(rc, corev1.SchemeGroupVersion.WithKind("ReplicationController"))
	var others []plan.Object
	for _, pod := range plantest.DrawPods(t, 5, owner, *rc.Spec.Template, nil) {
		others = append(others, pod)
	}
	return plantest.NewSnapshot(nil, rc, others...)
}

// count says how many pods exist and how many are desired. It does not use the code of the planner.
func count(s plantest.Snapshot) (exist, desired int) {
	rc := s.Workload.(*corev1.ReplicationController)
	exist = len(plantest.ActivePods(s))
	if rc.Spec.Replicas == nil {
		return exist, 1
	}
	return exist, int(*rc.Spec.Replicas)
}

// step: the number of pods never moves away from the desired number.
func step(before, after plantest.Snapshot) error {
	had, desired := count(before)
	has, _ := count(after)
	if has > max(had, desired) || has < min(had, desired) {
		return fmt.Errorf("the number of pods goes from %d to %d, and spec.replicas is %d", had, has, desired)
	}
	return nil
}

func goal(s plantest.Snapshot) error {
	rc := s.Workload.(*corev1.ReplicationController)
	exist, desired := count(s)
	switch {
	case rc.DeletionTimestamp != nil:
		return errors.New("the ReplicationController is being deleted")
	case exist != desired:
		return fmt.Errorf("the number of pods is %d, and spec.replicas is %d", exist, desired)
	case int(rc.Status.Replicas) != exist || rc.Status.ObservedGeneration != rc.Generation:
		return errors.New("the status is out of date")
	}
	return nil
}
