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
	plantest.Check(t, scope)

	scope.Faults, scope.Budget = nil, plantest.Budget{Edits: 2}
	if report := plantest.CheckStates(t, scope, 100_000); !report.Complete {
		t.Errorf("the search has reached its limit: %v", report)
	}
}

func FuzzIdlestFirst(f *testing.F) { plantest.Fuzz(f, idlestScope(idlestFirst)) }

func idlestScope(wrapper func(workloads.Kind) workloads.Kind) plantest.Scope {
	scope := plantest.BoundedScope(plantest.ReplicaSets(), wrapper)

	// No drawn pod has the annotation, so an edit adds it.
	addSessions := func(pod *corev1.Pod) { metav1.SetMetaDataAnnotation(&pod.ObjectMeta, sessions, "9") }
	scope.Edits = append(scope.Edits, plantest.EditOf("kubectl annotate pod web-* "+sessions+"=9", "web-*", addSessions))

	// This is what the wrapper is meant to do. The rule does not check the order among busy pods.
	bounds := scope.Step
	scope.Step = func(before, after plantest.Snapshot) error {
		if busyPods(after) < min(busyPods(before), desiredPods(before)) {
			return errors.New("a busy pod is deleted, and an idle one stays")
		}
		return bounds(before, after)
	}

	// Without this situation, the search would prove nothing.
	scope.Sometimes = map[string]func(plantest.Snapshot) bool{
		"a scale-down has to choose between a busy and an idle pod": func(at plantest.Snapshot) bool {
			return len(readyPods(at)) == 2 && busyPods(at) == 1 && desiredPods(at) == 1
		},
	}
	return scope
}

// busyPods counts the ready pods that have sessions. A pod that is not ready is deleted first in
// any case.
func busyPods(at plantest.Snapshot) (count int) {
	for _, pod := range readyPods(at) {
		if pod.Annotations[sessions] != "" {
			count++
		}
	}
	return count
}

// readyPods leaves out a pod that has lost its label, since the ReplicaSet has to release it.
func readyPods(at plantest.Snapshot) []*corev1.Pod {
	isReady := func(c corev1.PodCondition) bool { return c.Type == corev1.PodReady && c.Status == corev1.ConditionTrue }
	return slices.DeleteFunc(plantest.ActivePods(at), func(pod *corev1.Pod) bool {
		return pod.Labels["app"] != "web" || !slices.ContainsFunc(pod.Status.Conditions, isReady)
	})
}

func desiredPods(at plantest.Snapshot) int {
	if replicas := at.Workload.(*appsv1.ReplicaSet).Spec.Replicas; replicas != nil {
		return int(*replicas)
	}
	return 1
}
