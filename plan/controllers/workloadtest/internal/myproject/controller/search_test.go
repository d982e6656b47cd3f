package controller

import (
	"context"
	"fmt"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/kubeplan/kubeplan/plan/controllers/workloadtest"

	v1 "github.com/kubeplan/kubeplan/plan/controllers/workloadtest/internal/myproject/v1"
)

func TestAppFaults(t *testing.T) {
	scheme := runtime.NewScheme()
	utilruntime.Must(clientgoscheme.AddToScheme(scheme))
	utilruntime.Must(v1.AddToScheme(scheme))
	app := func(image string) *v1.App {
		return &v1.App{
			ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "web"},
			Spec:       v1.AppSpec{Image: image, Replicas: 4},
		}
	}

	workloadtest.Search(t, func(s *workloadtest.Scenario) { // Search calls this for each run
		s.Client = fake.NewClientBuilder().WithScheme(scheme).WithObjects(app("web:1"))
		s.For = &v1.App{}
		s.Operator = func(c client.Client) reconcile.Reconciler {
			return &AppReconciler{Client: c, Scheme: scheme}
		}
		s.Edits = []client.Object{app("web:2")}
		s.MinReady(3, client.MatchingLabels{"app": "web"}) // optional checks
		s.Final = isReady
		s.Budget = 8 * time.Minute // go test stops after 10 minutes
	})
}

func isReady(ctx context.Context, c client.Reader) error {
	app := &v1.App{}
	if err := c.Get(ctx, client.ObjectKey{Namespace: "default", Name: "web"}, app); err != nil {
		return err
	}
	if app.Status.ReadyReplicas != 4 {
		return fmt.Errorf("%d replicas are ready", app.Status.ReadyReplicas)
	}
	return nil
}
