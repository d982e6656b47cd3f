package main

import (
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// setStatus stores the status of the planner, and adds the condition Ready. Without that condition,
// Helm and Flux report a broken release as a success.
func setStatus(db *Database, workload plan.Object) {
	set := workload.(*appsv1.StatefulSet)
	db.Status.StatefulSetStatus = set.Status
	db.Status.Selector = metav1.FormatLabelSelector(set.Spec.Selector)

	ready := appsv1.StatefulSetCondition{Type: "Ready", Status: corev1.ConditionFalse}
	switch rollout := workloads.Status(set); {
	case !rollout.Done:
		ready.Reason, ready.Message = "WaitingForPods", rollout.Message
	case set.Status.ReadyReplicas < db.Spec.Replicas: // with OnDelete or Recreate, Done is always true
		ready.Reason, ready.Message = "WaitingForPods", "Waiting for pods to be ready"
	case set.Status.Replicas > db.Spec.Replicas: // Done also counts the pods that are to be deleted
		ready.Reason, ready.Message = "ScalingDown", "Waiting for surplus pods to be deleted"
	default:
		ready.Status, ready.Reason = corev1.ConditionTrue, "RolledOut"
	}
	setCondition(&db.Status, ready)
}

// setCondition keeps the conditions of the planner, such as RolloutHeld.
func setCondition(status *DatabaseStatus, condition appsv1.StatefulSetCondition) {
	condition.LastTransitionTime = metav1.Now()
	i := slices.IndexFunc(status.Conditions, func(c appsv1.StatefulSetCondition) bool { return c.Type == condition.Type })
	if i < 0 {
		status.Conditions = append(status.Conditions, condition)
		return
	}
	if old := status.Conditions[i]; old.Status == condition.Status {
		condition.LastTransitionTime = old.LastTransitionTime
	}
	status.Conditions[i] = condition
}
