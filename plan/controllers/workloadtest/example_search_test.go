package workloadtest_test

import (
	"context"
	"fmt"
	"regexp"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/kubeplan/kubeplan/plan/controllers/workloadtest"
)

// In your own test file, name this function TestCacheFaults.
func testCacheFaults(t *testing.T) {
	workloadtest.Search(t, func(s *workloadtest.Scenario) { // Search calls this for each run
		sessions := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "sessions"}}
		s.Client = fake.NewClientBuilder().WithObjects(sessions)
		s.For = &corev1.ConfigMap{}
		s.Operator = func(c client.Client) reconcile.Reconciler { return cacheOperator{c} }
		s.Final = func(ctx context.Context, c client.Reader) error {
			stored := &corev1.ConfigMap{}
			if err := c.Get(ctx, client.ObjectKeyFromObject(sessions), stored); err != nil {
				return err
			}
			if ready := stored.Data["readyReplicas"]; ready != "2" {
				return fmt.Errorf("readyReplicas is %q, want 2", ready)
			}
			return nil
		}
	})
}

// cacheOperator is the operator under test.
type cacheOperator struct{ client.Client }

func (r cacheOperator) Reconcile(ctx context.Context, request reconcile.Request) (reconcile.Result, error) {
	owner := &corev1.ConfigMap{}
	if err := r.Get(ctx, request.NamespacedName, owner); err != nil {
		return reconcile.Result{}, client.IgnoreNotFound(err)
	}
	set := &appsv1.StatefulSet{ObjectMeta: metav1.ObjectMeta{Namespace: owner.Namespace, Name: owner.Name}}
	_, err := controllerutil.CreateOrUpdate(ctx, r, set, func() error {
		set.Spec.Replicas = new(int32(2))
		set.Spec.Selector = &metav1.LabelSelector{MatchLabels: map[string]string{"cache": owner.Name}}
		set.Spec.Template.Labels = set.Spec.Selector.MatchLabels
		set.Spec.Template.Spec.Containers = []corev1.Container{{Name: "cache", Image: "cache:1"}}
		return controllerutil.SetControllerReference(owner, set, r.Scheme())
	})
	if err != nil {
		return reconcile.Result{}, err
	}
	owner.Data = map[string]string{"readyReplicas": fmt.Sprint(set.Status.ReadyReplicas)}
	return reconcile.Result{}, r.Update(ctx, owner)
}

// The operator creates a StatefulSet, and reports how many of its pods are ready. A ConfigMap stands
// for its custom resource. The test checks that the report is right in the end, after any fault.
func ExampleSearch() {
	// This runs the test as a program. In your own project, "go test" does that.
	testing.Main(regexp.MatchString, []testing.InternalTest{{Name: "TestCacheFaults", F: testCacheFaults}}, nil, nil)
}
