// Package propertytest shows how to test a planner of your own with package plantest. The planner
// is small: it keeps the number of pods of a ReplicationController. The tests are in
// planner_test.go.
package propertytest

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/kubeplan/kubeplan/plan"
)

// Plan returns the actions that bring the ReplicationController to its number of pods. undone are
// the actions of earlier plans that were not done.
func Plan(rc *corev1.ReplicationController, pods []*corev1.Pod, undone []plan.Undone) (plan.Result, error) {
	if errs := validate(rc); len(errs) > 0 {
		return plan.Result{}, errs.ToAggregate()
	}
	var active []*corev1.Pod
	for _, pod := range pods {
		isFinished := pod.Status.Phase == corev1.PodSucceeded || pod.Status.Phase == corev1.PodFailed
		if metav1.IsControlledBy(pod, rc) && !isFinished && pod.DeletionTimestamp == nil {
			active = append(active, pod)
		}
	}
	return plan.Assemble(createMissing(rc, pods, active), deleteSurplus(rc, active, undone), updateStatus(rc, active)), nil
}

func validate(rc *corev1.ReplicationController) (errs field.ErrorList) {
	switch {
	case rc == nil:
		return field.ErrorList{field.Required(field.NewPath("replicationController"), "")}
	case rc.Spec.Template == nil:
		errs = append(errs, field.Required(field.NewPath("spec", "template"), ""))
	}
	if rc.Spec.Replicas != nil && *rc.Spec.Replicas < 0 {
		errs = append(errs, field.Invalid(field.NewPath("spec", "replicas"), *rc.Spec.Replicas, "must not be negative"))
	}
	return errs
}

// desired is the number of pods: 1 if the ReplicationController does not set spec.replicas.
func desired(rc *corev1.ReplicationController) int {
	if rc.Spec.Replicas == nil {
		return 1
	}
	return int(*rc.Spec.Replicas)
}

// createMissing creates pods. Their names are derived from the resourceVersion, so that a plan is
// the same each time it is made. A name is not free while a pod of this name is being deleted.
func createMissing(rc *corev1.ReplicationController, pods, active []*corev1.Pod) (result plan.Result) {
	if rc.DeletionTimestamp != nil {
		return plan.Result{Actions: []plan.Action{
			plan.Wait{For: plan.WaitDeletion, Object: plan.RefTo(rc), Reason: "the ReplicationController is being deleted"},
		}}
	}
	for i := 0; len(result.Actions) < desired(rc)-len(active); i++ {
		name := fmt.Sprintf("%s-%s-%d", rc.Name, rc.ResourceVersion, i)
		if slices.ContainsFunc(pods, func(pod *corev1.Pod) bool { return pod.Name == name }) {
			continue
		}
		template := rc.Spec.Template.DeepCopy()
		result.Actions = append(result.Actions, plan.Create{Object: &corev1.Pod{
			ObjectMeta: metav1.ObjectMeta{
				Namespace:       rc.Namespace,
				Name:            name,
				Labels:          template.Labels,
				OwnerReferences: []metav1.OwnerReference{*metav1.NewControllerRef(rc, corev1.SchemeGroupVersion.WithKind("ReplicationController"))},
			},
			Spec: template.Spec,
		}})
	}
	return result
}

// deleteSurplus deletes the pods with the highest names. Pods that the API server refused to delete
// come last.
func deleteSurplus(rc *corev1.ReplicationController, active []*corev1.Pod, undone []plan.Undone) (result plan.Result) {
	surplus := len(active) - desired(rc)
	if surplus <= 0 || rc.DeletionTimestamp != nil {
		return plan.Result{}
	}
	slices.SortFunc(active, func(a, b *corev1.Pod) int { return strings.Compare(b.Name, a.Name) })
	active = plan.RetryLast(active, undone, func(pod *corev1.Pod, a plan.Action) bool { return a.Target().UID == pod.UID })
	for _, pod := range active[:surplus] {
		result.Actions = append(result.Actions, plan.Delete{
			Object: plan.RefTo(pod),
			Reason: fmt.Sprintf("scale down from %d to %d", len(active), desired(rc)),
		})
	}
	return result
}

func updateStatus(rc *corev1.ReplicationController, active []*corev1.Pod) plan.Result {
	after := rc.DeepCopy()
	after.Status.Replicas, after.Status.ObservedGeneration = int32(len(active)), rc.Generation
	if reflect.DeepEqual(rc.Status, after.Status) {
		return plan.Result{}
	}
	return plan.Result{Actions: []plan.Action{plan.UpdateStatus{Before: rc.DeepCopy(), After: after}}}
}
