package workloadtest

import (
	"context"
	"encoding/json"

	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/kubeplan/kubeplan/plan/controllers/internal/apicalls"
	"github.com/kubeplan/kubeplan/plan/controllers/workloadtest/internal/store"
)

// server returns a client that follows the options that a fake client ignores.
func (w *world) server() client.WithWatch {
	return interceptor.NewClient(w.writing, interceptor.Funcs{
		Update: func(ctx context.Context, c client.WithWatch, obj client.Object, opts ...client.UpdateOption) error {
			store.HoldPod(obj)
			options := new(client.UpdateOptions).ApplyOptions(opts)
			if err := c.Update(ctx, obj, opts...); err != nil || len(options.DryRun) == 0 {
				return err
			}
			dry := w.dryClient()
			if err := dry.Update(ctx, apicalls.Copy(obj)); err != nil {
				return err
			}
			return dry.Get(ctx, client.ObjectKeyFromObject(obj), obj)
		},
		Patch: func(
			ctx context.Context, c client.WithWatch, obj client.Object, patch client.Patch, opts ...client.PatchOption,
		) error {
			w.writer.PrepareApply(func() ([]byte, error) { return patch.Data(obj) }, nil)
			options := new(client.PatchOptions).ApplyOptions(opts)
			if err := c.Patch(ctx, obj, patch, opts...); err != nil || len(options.DryRun) == 0 {
				return err
			}
			options.DryRun = nil
			return w.dryClient().Patch(ctx, obj, patch, options)
		},
		Apply: func(
			ctx context.Context, c client.WithWatch, obj runtime.ApplyConfiguration, opts ...client.ApplyOption,
		) error {
			dryRun := new(client.ApplyOptions).ApplyOptions(opts).DryRun
			w.writer.PrepareApply(func() ([]byte, error) { return json.Marshal(obj) }, dryRun)
			return c.Apply(ctx, obj, opts...)
		},
		Delete: func(ctx context.Context, c client.WithWatch, obj client.Object, opts ...client.DeleteOption) error {
			options := new(client.DeleteOptions).ApplyOptions(opts)
			if err := w.writer.PrepareDeletion(obj, options); err != nil {
				return err
			}
			return c.Delete(ctx, obj, opts...)
		},
		SubResourceCreate: func(
			ctx context.Context, c client.Client, name string, obj, sub client.Object,
			opts ...client.SubResourceCreateOption,
		) error {
			if eviction, ok := sub.(*policyv1.Eviction); ok && eviction.DeleteOptions != nil {
				options := &client.DeleteOptions{Preconditions: eviction.DeleteOptions.Preconditions}
				if err := w.writer.PrepareDeletion(obj, options); err != nil {
					return err
				}
			}
			if name == "eviction" {
				if err := w.store.SpendBudget(obj); err != nil {
					return err
				}
			}
			return c.SubResource(name).Create(ctx, obj, sub, opts...)
		},
		SubResourceUpdate: func(
			ctx context.Context, c client.Client, name string, obj client.Object,
			opts ...client.SubResourceUpdateOption,
		) error {
			if name == "scale" && obj.GetResourceVersion() == "" { // the fake client stores all of obj
				obj = apicalls.Copy(obj)
				if err := c.Get(ctx, client.ObjectKeyFromObject(obj), obj); err != nil {
					return err
				}
			}
			return c.SubResource(name).Update(ctx, obj, opts...)
		},
		SubResourcePatch: func(
			ctx context.Context, c client.Client, name string, obj client.Object, patch client.Patch,
			opts ...client.SubResourcePatchOption,
		) error {
			if new(client.SubResourcePatchOptions).ApplyOptions(opts).SubResourceBody == nil {
				w.writer.PrepareApply(func() ([]byte, error) { return patch.Data(obj) }, nil)
			}
			return c.SubResource(name).Patch(ctx, obj, patch, opts...)
		},
		SubResourceApply: func(
			ctx context.Context, c client.Client, name string, obj runtime.ApplyConfiguration,
			opts ...client.SubResourceApplyOption,
		) error {
			if options := new(client.SubResourceApplyOptions).ApplyOpts(opts); options.SubResourceBody == nil {
				w.writer.PrepareApply(func() ([]byte, error) { return json.Marshal(obj) }, options.DryRun)
			}
			return c.SubResource(name).Apply(ctx, obj, opts...)
		},
	})
}
