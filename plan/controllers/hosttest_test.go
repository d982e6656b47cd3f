package controllers_test

import (
	"context"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/controllers"
	"github.com/kubeplan/kubeplan/plan/controllers/internal/apicalls"
	"github.com/kubeplan/kubeplan/plan/controllers/testenv"
	"github.com/kubeplan/kubeplan/plan/host"
	"github.com/kubeplan/kubeplan/plan/host/hosttest"
)

// TestAdmission asks nothing of a store that a real API server does not do.
func TestRealServerPassesTestAdmission(t *testing.T) {
	t.Parallel()
	if err := hosttest.TestAdmission(t.Context(), realStore{testenv.Start(t).Client}); err != nil {
		t.Error(err)
	}
}

// realStore is an API server as a host.Server.
type realStore struct{ client client.Client }

func (s realStore) Send(ctx context.Context, actions []plan.Action) []host.Answer {
	answers := make([]host.Answer, len(actions))
	for i, action := range actions {
		answers[i].Object, answers[i].Err = controllers.Send(ctx, oneClient{s.client}, action)
	}
	return answers
}

func (s realStore) Get(ctx context.Context, ref plan.Ref) (plan.Object, error) {
	obj := apicalls.Named(s.client.Scheme(), ref)
	return obj, s.client.Get(ctx, client.ObjectKeyFromObject(obj), obj)
}

func (realStore) Record(plan.Event) {}
