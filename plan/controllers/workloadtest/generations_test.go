package workloadtest_test

import (
	"context"
	"encoding/json"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
)

// withGenerations returns a client that increments metadata.generation when a write changes the
// spec of an object. Copy this file, and give that client to your operator:
//
//	operator := &AppReconciler{Client: withGenerations(fakeClient)}
//
// Also create and edit your own resource through it, or the generation of that resource stays the
// same. The client does not see a write to the subresource scale.
func withGenerations(fakeClient client.WithWatch) client.WithWatch {
	return interceptor.NewClient(fakeClient, interceptor.Funcs{
		Create: func(ctx context.Context, c client.WithWatch, obj client.Object, opts ...client.CreateOption) error {
			obj.SetGeneration(1)
			return c.Create(ctx, obj, opts...)
		},
		Update: func(ctx context.Context, c client.WithWatch, obj client.Object, opts ...client.UpdateOption) error {
			return countGeneration(ctx, c, obj, func() error { return c.Update(ctx, obj, opts...) })
		},
		Patch: func(ctx context.Context, c client.WithWatch, obj client.Object, patch client.Patch, opts ...client.PatchOption) error {
			return countGeneration(ctx, c, obj, func() error { return c.Patch(ctx, obj, patch, opts...) })
		},
		Apply: func(ctx context.Context, c client.WithWatch, config runtime.ApplyConfiguration, opts ...client.ApplyOption) error {
			obj := &unstructured.Unstructured{}
			if err := copyAsJSON(config, obj); err != nil {
				return err
			}
			apply := func() error { return c.Apply(ctx, client.ApplyConfigurationFromUnstructured(obj), opts...) }
			if err := countGeneration(ctx, c, obj, apply); err != nil {
				return err
			}
			return copyAsJSON(obj, config)
		},
	})
}

// countGeneration makes a write, and then corrects the generation in the client and in obj.
func countGeneration(ctx context.Context, c client.Client, obj client.Object, write func() error) error {
	kind, err := c.GroupVersionKindFor(obj)
	if err != nil {
		return err
	}
	var before, after unstructured.Unstructured
	before.SetGroupVersionKind(kind)
	after.SetGroupVersionKind(kind)
	key := client.ObjectKeyFromObject(obj)
	if err := c.Get(ctx, key, &before); client.IgnoreNotFound(err) != nil {
		return err
	}
	if err := write(); err != nil {
		return err
	}
	if err := c.Get(ctx, key, &after); err != nil {
		return client.IgnoreNotFound(err) // the write may have removed the last finalizer
	}

	generation := before.GetGeneration()
	if !equality.Semantic.DeepEqual(before.Object["spec"], after.Object["spec"]) {
		generation++
	}
	if generation == after.GetGeneration() {
		return nil
	}
	after.SetGeneration(generation) // obj may have only the metadata
	if err := c.Update(ctx, &after); err != nil {
		return err
	}
	obj.SetGeneration(generation)
	obj.SetResourceVersion(after.GetResourceVersion())
	return nil
}

func copyAsJSON(from, to any) error {
	data, err := json.Marshal(from)
	if err != nil {
		return err
	}
	return json.Unmarshal(data, to)
}
