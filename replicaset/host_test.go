package replicaset_test

import (
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/plan/sim/apiserver"
)

// Users copy runHost from the README. Here all pods are lost, and the store refuses new ones. The
// status comes after them in each plan.
func TestSmallestHostGoesOnAfterRefusal(t *testing.T) {
	web := &appsv1.ReplicaSet{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "web"}}
	web.Spec.Replicas = new(int32(3))
	web.Spec.Selector = &metav1.LabelSelector{MatchLabels: map[string]string{"app": "web"}}
	web.Spec.Template.Labels = web.Spec.Selector.MatchLabels
	web.Spec.Template.Finalizers = []string{"invalid in a pod"}
	web.Spec.Template.Spec.Containers = []corev1.Container{{Name: "main", Image: "web:1"}}
	web.Status = appsv1.ReplicaSetStatus{Replicas: 3, ReadyReplicas: 3}
	store := &apiserver.Server{}
	if err := store.Load(web); err != nil {
		t.Fatal(err)
	}

	wake, err := runHost(store)
	if !apierrors.IsInvalid(err) || strings.Contains(err.Error(), "\n") || wake.IsZero() {
		t.Errorf("got the error %q and the time %v, want one refusal and a time to try again", err, wake)
	}
	if web, pods := read(store); len(pods) != 0 || web.Status.ReadyReplicas != 0 {
		t.Errorf("%d pods exist, and the status counts %d ready pods, want none", len(pods), web.Status.ReadyReplicas)
	}
}
