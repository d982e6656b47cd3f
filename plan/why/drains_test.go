package why_test

import (
	"time"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/kubeplan/kubeplan/plan/forecast"
	"github.com/kubeplan/kubeplan/plan/sim"
)

// protect creates a PodDisruptionBudget for the workload, or changes it.
func protect(minAvailable string) func(*world) error {
	return func(w *world) error {
		budget := &policyv1.PodDisruptionBudget{
			ObjectMeta: metav1.ObjectMeta{Namespace: metav1.NamespaceDefault, Name: "web"},
			Spec:       policyv1.PodDisruptionBudgetSpec{Selector: selector, MinAvailable: new(intstr.Parse(minAvailable))},
		}
		if stored, err := sim.Get[*policyv1.PodDisruptionBudget](w.Cluster, metav1.NamespaceDefault, "web"); err == nil {
			stored.Spec = budget.Spec
			_, err := w.Update(stored)
			return err
		}
		_, err := w.Create(budget)
		return err
	}
}

// compareDrain holds the forecast of a drain against what happens.
func (w *world) compareDrain() error {
	const node = "node3"
	expected, err := forecast.Drain(w.snapshot(), []string{node}, forecast.Options{Zone: time.UTC})
	if err != nil {
		return err
	}
	if err := sim.Edit(w.Cluster, "", node, func(node *corev1.Node) { node.Spec.Unschedulable = true }); err != nil {
		return err
	}
	waiting := ""
	for range 400 {
		if waiting, err = w.evictAll(node); err != nil {
			return err
		}
		if waiting == "" {
			break
		}
		w.Advance(5 * time.Second)
	}
	w.Advance(3 * time.Hour)
	if obstacle := w.obstacle(); expected.IsDone() != (waiting == "" && obstacle == "") {
		return wrongForecastf(expected.IsDone(),
			"after a drain it is otherwise: %q waits there, %q is in the way, and the forecast was %s", waiting, obstacle, expected)
	}
	return nil
}

// evictAll asks for the eviction of all pods of a node, and returns one that is still there.
func (w *world) evictAll(node string) (waiting string, err error) {
	for _, pod := range sim.List[*corev1.Pod](w.Cluster, "") {
		controller := metav1.GetControllerOfNoCopy(pod)
		if pod.Spec.NodeName != node || controller != nil && controller.Kind == "DaemonSet" {
			continue
		}
		waiting = pod.Name
		if pod.DeletionTimestamp == nil {
			if err := w.RequestEviction(pod.Namespace, pod.Name); err != nil && !apierrors.IsTooManyRequests(err) {
				return waiting, err
			}
		}
	}
	return waiting, nil
}
