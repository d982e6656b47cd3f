package main

import (
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// The Database was Ready, and now wants two replicas in its second generation.
func TestReady(t *testing.T) {
	for name, test := range map[string]struct {
		status appsv1.StatefulSetStatus
		want   corev1.ConditionStatus
	}{
		"rolled out": {
			status: appsv1.StatefulSetStatus{ObservedGeneration: 2, Replicas: 2, ReadyReplicas: 2, UpdatedReplicas: 2},
			want:   corev1.ConditionTrue,
		},
		"the counts are about the previous spec": {
			status: appsv1.StatefulSetStatus{ObservedGeneration: 1, Replicas: 2, ReadyReplicas: 2, UpdatedReplicas: 2},
			want:   corev1.ConditionFalse,
		},
		"a surplus pod hides a broken pod": {
			status: appsv1.StatefulSetStatus{ObservedGeneration: 2, Replicas: 3, ReadyReplicas: 2, UpdatedReplicas: 3},
			want:   corev1.ConditionFalse,
		},
	} {
		before := appsv1.StatefulSetCondition{Type: "Ready", Status: corev1.ConditionTrue, LastTransitionTime: metav1.Unix(1, 0)}
		db := &Database{ObjectMeta: metav1.ObjectMeta{Generation: 2}, Spec: DatabaseSpec{Replicas: 2}}
		set := statefulSet(db)
		set.Status = test.status
		set.Status.Conditions = []appsv1.StatefulSetCondition{before}
		setStatus(db, set)

		got := db.Status.Conditions[0]
		if got.Status != test.want {
			t.Errorf("%s: Ready is %s", name, got.Status)
		}
		if keepsTime := got.LastTransitionTime == before.LastTransitionTime; keepsTime != (got.Status == before.Status) {
			t.Errorf("%s: Ready is %s since %s", name, got.Status, got.LastTransitionTime)
		}
	}
}

// A copy of the example may choose another update strategy. If Ready waited for people to replace
// the old pods, Helm would time out.
func TestReadyWithOnDelete(t *testing.T) {
	for pods, want := range map[int32]corev1.ConditionStatus{0: corev1.ConditionFalse, 2: corev1.ConditionTrue} {
		db := &Database{ObjectMeta: metav1.ObjectMeta{Generation: 1}, Spec: DatabaseSpec{Replicas: 2}}
		set := statefulSet(db)
		set.Spec.UpdateStrategy.Type = appsv1.OnDeleteStatefulSetStrategyType
		set.Status = appsv1.StatefulSetStatus{ObservedGeneration: 1, Replicas: pods, ReadyReplicas: pods}
		setStatus(db, set)
		if got := db.Status.Conditions[0].Status; got != want {
			t.Errorf("with %d old pods, Ready is %s", pods, got)
		}
	}
}
