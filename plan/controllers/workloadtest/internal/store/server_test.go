package store

import (
	"context"
	"fmt"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
)

// An interceptor sees each request once, and before the server removes DryRun. Writer reads a
// private field for that, so this test can fail with a new version of controller-runtime.
func TestWriterPutsInterceptorsFirst(t *testing.T) {
	var dryRuns [][]string
	create := func(ctx context.Context, c client.WithWatch, obj client.Object, opts ...client.CreateOption) error {
		dryRuns = append(dryRuns, new(client.CreateOptions).ApplyOptions(opts).DryRun)
		return c.Create(ctx, obj, opts...)
	}
	builder := fake.NewClientBuilder().WithInterceptorFuncs(interceptor.Funcs{Create: create})
	writer, err := New(clientgoscheme.Scheme, Options{}).Writer(*builder)
	if err != nil {
		t.Fatal(err)
	}
	secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "db"}}
	if err := writer.Create(t.Context(), secret, client.DryRunAll); err != nil {
		t.Fatal(err)
	}
	if got, want := fmt.Sprint(dryRuns), "[[All]]"; got != want {
		t.Errorf("the interceptor sees %s, want %s", got, want)
	}
}
