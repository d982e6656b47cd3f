package plantest_test

import (
	"errors"
	"slices"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"pgregory.net/rapid"

	"github.com/kubeplan/kubeplan/internal/plannertest"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/plantest"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// switchedByAnEdit wraps a Subject. Once an edit has added an annotation, the wrapper changes plans.
func switchedByAnEdit(s plantest.Subject, change func(plan.Object, *workloads.Result) error) plantest.Subject {
	s = wrap(s, func(planner plannertest.Planner, workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
		result, err := planner(workload, observed)
		if err == nil && workload.GetAnnotations()["on"] != "" {
			err = change(workload, &result)
		}
		return result, err
	})
	switchOn := s.Edits[0]
	switchOn.Change = func(workload plan.Object) { workload.SetAnnotations(map[string]string{"on": "true"}) }
	s.Edits = []plantest.Edit{switchOn}
	return s
}

// The gate keeps the Wake of the planner, and then has nothing to do.
func TestAnEditMayCloseAGate(t *testing.T) {
	subject := switchedByAnEdit(plantest.CronJobs(), func(_ plan.Object, r *workloads.Result) error {
		r.Actions = slices.DeleteFunc(r.Actions, func(a plan.Action) bool { _, creates := a.(plan.Create); return creates })
		r.Actions = append(r.Actions, plan.Wait{For: "Maintenance", Reason: "the annotation stops new Jobs"})
		return nil
	})
	if plannertest.Finds(ruleOf(subject, "wake-ups are exact"), 200) {
		t.Error("a correct gate fails")
	}
}

func TestOnlyAFieldErrorOfTheWrapperSkipsAnEdit(t *testing.T) {
	for name, test := range map[string]struct {
		change func(plan.Object, *workloads.Result) error
		fails  bool
	}{
		"a field error": {change: func(plan.Object, *workloads.Result) error {
			return field.ErrorList{field.Forbidden(field.NewPath("metadata", "annotations"), "it does not fit")}.ToAggregate()
		}},
		"another error": {fails: true, change: func(plan.Object, *workloads.Result) error { return errors.New("a bug") }},
		"a changed original": {fails: true, change: func(workload plan.Object, _ *workloads.Result) error {
			workload.SetLabels(map[string]string{"a": "bug"})
			return nil
		}},
	} {
		subject := switchedByAnEdit(plantest.Deployments(), test.change)
		if fails := plannertest.Finds(ruleOf(subject, "arguments are not modified"), 50); fails != test.fails {
			t.Errorf("%s: the rule fails: %t", name, fails)
		}
	}
}

// A plain rule of a user could fail for these workloads, so no wrapper gets them.
func TestUnusualWorkloads(t *testing.T) {
	for name, test := range map[string]struct {
		subject plantest.Subject
		is      func(plan.Object) bool
	}{
		"the longest name": {plantest.DaemonSets(), func(w plan.Object) bool { return len(w.GetName()) == 253 }},
		"no matchLabels":   {plantest.DaemonSets(), func(w plan.Object) bool { return len(workloads.Selector(w).MatchLabels) == 0 }},
		"a finalizer in the template": {plantest.ReplicaSets(), func(w plan.Object) bool {
			return len(w.(*appsv1.ReplicaSet).Spec.Template.Finalizers) > 0
		}},
		"another manager": {plantest.Jobs(), func(w plan.Object) bool {
			manager := w.(*batchv1.Job).Spec.ManagedBy
			return manager != nil && strings.HasPrefix(*manager, "example.com")
		}},
	} {
		isDrawn := func(s plantest.Subject) bool {
			return plannertest.Finds(plantest.Rule{Check: func(t *rapid.T) {
				if test.is(s.Draw(t).Workload) {
					t.Fatal("found")
				}
			}}, 150)
		}
		if !isDrawn(plantest.Strict(test.subject)) || isDrawn(wrap(test.subject, unchanged)) {
			t.Errorf("%s: want it only without a wrapper", name)
		}
	}
}

// The Draw of a user may add to these maps.
func TestDrawnMapsAreNotNil(t *testing.T) {
	for _, subject := range []plantest.Subject{
		plantest.Deployments(), plantest.DaemonSets(), plantest.StatefulSets(appsv1.ParallelPodManagement), plantest.Jobs(),
	} {
		snapshots := rapid.Custom(plantest.Strict(subject).Draw)
		for seed := range 100 {
			workload := snapshots.Example(seed).Workload
			if selector := workloads.Selector(workload); selector != nil && selector.MatchLabels == nil {
				t.Fatalf("a %T has no matchLabels", workload)
			}
			if _, isDeployment := workload.(*appsv1.Deployment); isDeployment && workload.GetAnnotations() == nil {
				t.Fatal("a Deployment has no annotations")
			}
		}
	}
}

// The Deployment can do nothing about such pods.
func TestGoalMayAskForNoPodOfADeletedReplicaSet(t *testing.T) {
	subject := wrap(plantest.Deployments(), unchanged)
	subject.Goal = func(at plantest.Snapshot) error {
		if len(plantest.ActivePods(at)) > 0 {
			return errors.New("a pod is active")
		}
		return nil
	}
	subject.Draw = func(t *rapid.T) plantest.Snapshot {
		d := subject.Start[0].(*appsv1.Deployment).DeepCopy()
		d.UID, d.Spec.Replicas = "uid-of-web", new(int32(0))
		rs := &appsv1.ReplicaSet{Spec: appsv1.ReplicaSetSpec{Selector: d.Spec.Selector, Template: d.Spec.Template}}
		rs.Namespace, rs.Name, rs.UID = d.Namespace, "relabeled", "uid-of-relabeled"
		rs.OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(d, appsv1.SchemeGroupVersion.WithKind("Deployment"))}
		rs.DeletionTimestamp, rs.Finalizers = new(plantest.Past(t, "deleted")), []string{metav1.FinalizerDeleteDependents}
		pod := &corev1.Pod{ObjectMeta: d.Spec.Template.ObjectMeta, Spec: d.Spec.Template.Spec}
		pod.Namespace, pod.Name, pod.UID = d.Namespace, "relabeled-0", "uid-of-relabeled-0"
		pod.OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(rs, appsv1.SchemeGroupVersion.WithKind("ReplicaSet"))}
		return plantest.NewSnapshot(nil, d, rs, pod)
	}
	if plannertest.Finds(ruleOf(subject, "plans come to an end"), 1) {
		t.Error("the Deployment is blamed")
	}
}

func TestRulesSeeAChangeInPlace(t *testing.T) {
	subject := wrap(plantest.ReplicaSets(), unchanged)
	rs := subject.Start[0].(*appsv1.ReplicaSet).DeepCopy()
	rs.UID = "uid-of-web"
	at := plantest.NewSnapshot(nil, rs)
	for _, replicas := range []int32{2, 0} {
		*at.Workload.(*appsv1.ReplicaSet).Spec.Replicas = replicas
		result, err := subject.Plan(at)
		if err == nil {
			err = subject.Formulas(at, result)
		}
		if err != nil {
			t.Errorf("with %d replicas: %v", replicas, err)
		}
	}
}
