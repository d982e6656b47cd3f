package store

import (
	"context"
	"errors"
	"testing"

	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/kubeplan/kubeplan/plan/controllers/workloadtest/internal/cluster"
)

// The answer depends on no other option of the builder.
func TestReturnsManagedFields(t *testing.T) {
	refuse := func(context.Context, client.WithWatch, client.ObjectKey, client.Object, ...client.GetOption) error {
		return errors.New("the API server is down")
	}
	for name, tt := range map[string]struct {
		builder *fake.ClientBuilder
		kind    schema.GroupVersionKind
	}{
		"a plain builder": {builder: fake.NewClientBuilder(), kind: cluster.PodKind},
		"an interceptor":  {builder: fake.NewClientBuilder().WithInterceptorFuncs(interceptor.Funcs{Get: refuse}), kind: cluster.PodKind},
		"an empty scheme": {
			builder: fake.NewClientBuilder().WithScheme(runtime.NewScheme()),
			kind:    schema.GroupVersionKind{Group: "example.com", Version: "v1", Kind: "Widget"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			if ReturnsManagedFields(*tt.builder, tt.kind) {
				t.Error("got true without the option")
			}
			if !ReturnsManagedFields(*tt.builder.WithReturnManagedFields(), tt.kind) {
				t.Error("got false with the option")
			}
		})
	}
}
