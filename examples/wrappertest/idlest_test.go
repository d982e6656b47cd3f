package wrappertest

import (
	"errors"
	"slices"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/plan/plantest"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

func TestIdlestFirst(t *testing.T) {
	scope := idlestScope(idlestFirst)
	plantest.CheckRules(t, scope.Subject)
	plantest.CheckHistories(t, scope)

	scope.Faults, scope.Budget = nil, plantest.Budget{Edits: 2}
	if report := plantest.CheckStates(t, scope, 100_000); !report.Complete {
		t.Errorf("the search has reached its limit: %v", report)
	}
}

func FuzzIdlestFirst(f *testing.F) { plantest.Fuzz(f, idlestScope(idlestFirst)) }

func idlestScope(wrapper func(workloads.Kind) workloads.Kind) plantest.Scope {
	subject := plantest.Wrap(plantest.Strict(plantest.ReplicaSets()), wrapper)

	// No generated pod has the annotation, so an edit adds it.
	annotate := func(pod *corev1.Pod) { metav1.SetMetaDataAnnotation(&pod.ObjectMeta, sessions, "9") }
	subject.Edits = append(subject.Edits, plantest.EditOf("kubectl annotate pod web-* "+sessions+"=9", "web-*", annotate))

	// This is what the wrapper is meant to do.
	bounds := subject.Step
	subject.Step = func(before, after plantest.Snapshot) error {
		if busyPods(after) < min(busyPods(before), desiredPods(before)) {
			return errors.New("a busy pod is deleted, and an idle one stays")
		}
		return bounds(before, after)
	}

	return plantest.Scope{
		Subject: subject,
		Faults:  plantest.AllFaults(),
		Budget:  plantest.Budget{Faults: 5, Edits: 5, Lags: 5},
		// Without this situation, the test would prove nothing.
		Sometimes: map[string]func(plantest.Snapshot) bool{
			"a scale-down has to choose between a busy and an idle pod": func(at plantest.Snapshot) bool {
				ready := at.Workload.(*appsv1.ReplicaSet).Status.ReadyReplicas
				return ready == 2 && busyPods(at) == 1 && desiredPods(at) == 1
			},
		},
	}
}

// busyPods counts the ready pods of the ReplicaSet that have sessions. A pod that is not ready is
// deleted first in any case.
func busyPods(at plantest.Snapshot) (count int) {
	for _, pod := range plantest.All[*corev1.Pod](at) {
		isOurs := metav1.IsControlledBy(pod, at.Workload) && pod.Labels["app"] == "web"
		runs := pod.DeletionTimestamp == nil && pod.Spec.NodeName != "" && pod.Status.Phase == corev1.PodRunning
		isReady := slices.ContainsFunc(pod.Status.Conditions, func(c corev1.PodCondition) bool {
			return c.Type == corev1.PodReady && c.Status == corev1.ConditionTrue
		})
		if isOurs && runs && isReady && pod.Annotations[sessions] != "" {
			count++
		}
	}
	return count
}

func desiredPods(at plantest.Snapshot) int {
	if replicas := at.Workload.(*appsv1.ReplicaSet).Spec.Replicas; replicas != nil {
		return int(*replicas)
	}
	return 1
}
