package workloadtest

import (
	"bytes"
	"context"
	"encoding/json"
	"strings"

	policyv1 "k8s.io/api/policy/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/kubeplan/kubeplan/plan/controllers/internal/apicalls"
	"github.com/kubeplan/kubeplan/plan/controllers/workloadtest/internal/operator"
	"github.com/kubeplan/kubeplan/plan/controllers/workloadtest/internal/store"
)

// newClient returns the client of the operator until its next crash. It reads from the cache, and
// its writes are places for faults.
func (r *run) newClient(life *operator.Life) client.Client {
	q := requests{r, life}
	write := func(verb string, obj any, isLocked bool, send func() error) error {
		defer q.enter()()
		return q.write(verb, obj, isLocked, send)
	}
	return interceptor.NewClient(r.world.writing, interceptor.Funcs{
		Get: func(
			ctx context.Context, _ client.WithWatch, key client.ObjectKey, obj client.Object, opts ...client.GetOption,
		) error {
			defer q.enter()()
			kind := q.noteRead(obj)
			err := r.world.cached.Get(ctx, key, obj, opts...)
			if err == nil {
				obj.GetObjectKind().SetGroupVersionKind(kind) // as the cache of a manager does
			} else if apierrors.IsNotFound(err) {
				r.trace.notFound = kind.Kind + " " + strings.TrimPrefix(key.String(), "/")
			}
			return err
		},
		List: func(
			ctx context.Context, _ client.WithWatch, list client.ObjectList, opts ...client.ListOption,
		) error {
			defer q.enter()()
			kind := q.noteRead(list)
			if err := r.world.cached.List(ctx, list, opts...); err != nil {
				return err
			}
			return meta.EachListItem(list, func(obj runtime.Object) error {
				obj.GetObjectKind().SetGroupVersionKind(kind)
				return nil
			})
		},
		Create: func(ctx context.Context, c client.WithWatch, obj client.Object, opts ...client.CreateOption) error {
			return write("create", obj, false, func() error {
				r.world.generateName(obj)
				return c.Create(ctx, obj, opts...)
			})
		},
		Update: func(ctx context.Context, c client.WithWatch, obj client.Object, opts ...client.UpdateOption) error {
			return write("update", obj, obj.GetResourceVersion() != "", func() error {
				store.HoldPod(obj)
				options := new(client.UpdateOptions).ApplyOptions(opts)
				if err := c.Update(ctx, obj, opts...); err != nil || len(options.DryRun) == 0 {
					return err
				}
				dry := r.world.dryClient()
				if err := dry.Update(ctx, apicalls.Copy(obj)); err != nil {
					return err
				}
				return dry.Get(ctx, client.ObjectKeyFromObject(obj), obj)
			})
		},
		Patch: func(
			ctx context.Context, c client.WithWatch, obj client.Object, patch client.Patch, opts ...client.PatchOption,
		) error {
			return write("patch", obj, hasLock(patch, obj), func() error {
				r.world.writer.PrepareApply(func() ([]byte, error) { return patch.Data(obj) }, nil)
				options := new(client.PatchOptions).ApplyOptions(opts)
				if err := c.Patch(ctx, obj, patch, opts...); err != nil || len(options.DryRun) == 0 {
					return err
				}
				options.DryRun = nil
				return r.world.dryClient().Patch(ctx, obj, patch, options)
			})
		},
		Apply: func(
			ctx context.Context, c client.WithWatch, obj runtime.ApplyConfiguration, opts ...client.ApplyOption,
		) error {
			return write("apply", obj, targetOf(obj).GetResourceVersion() != "", func() error {
				dryRun := new(client.ApplyOptions).ApplyOptions(opts).DryRun
				r.world.writer.PrepareApply(func() ([]byte, error) { return json.Marshal(obj) }, dryRun)
				return c.Apply(ctx, obj, opts...)
			})
		},
		Delete: func(ctx context.Context, c client.WithWatch, obj client.Object, opts ...client.DeleteOption) error {
			return write("delete", obj, false, func() error {
				options := new(client.DeleteOptions).ApplyOptions(opts)
				if err := r.world.writer.PrepareDeletion(obj, options); err != nil {
					return err
				}
				return c.Delete(ctx, obj, opts...)
			})
		},
		DeleteAllOf: func(
			ctx context.Context, c client.WithWatch, obj client.Object, opts ...client.DeleteAllOfOption,
		) error {
			return write("delete all", obj, false, func() error { return c.DeleteAllOf(ctx, obj, opts...) })
		},
		SubResourceCreate: func(
			ctx context.Context, c client.Client, name string, obj, sub client.Object,
			opts ...client.SubResourceCreateOption,
		) error {
			return write("create "+name+" of", obj, false, func() error {
				if eviction, ok := sub.(*policyv1.Eviction); ok && eviction.DeleteOptions != nil {
					options := &client.DeleteOptions{Preconditions: eviction.DeleteOptions.Preconditions}
					if err := r.world.writer.PrepareDeletion(obj, options); err != nil {
						return err
					}
				}
				if name == "eviction" {
					if err := r.world.store.SpendBudget(obj); err != nil {
						return err
					}
				}
				return c.SubResource(name).Create(ctx, obj, sub, opts...)
			})
		},
		SubResourceUpdate: func(
			ctx context.Context, c client.Client, name string, obj client.Object,
			opts ...client.SubResourceUpdateOption,
		) error {
			return write("update "+name+" of", obj, obj.GetResourceVersion() != "", func() error {
				if name == "scale" && obj.GetResourceVersion() == "" { // the fake client stores all of obj
					obj = apicalls.Copy(obj)
					if err := c.Get(ctx, client.ObjectKeyFromObject(obj), obj); err != nil {
						return err
					}
				}
				return c.SubResource(name).Update(ctx, obj, opts...)
			})
		},
		SubResourcePatch: func(
			ctx context.Context, c client.Client, name string, obj client.Object, patch client.Patch,
			opts ...client.SubResourcePatchOption,
		) error {
			return write("patch "+name+" of", obj, hasLock(patch, obj), func() error {
				if new(client.SubResourcePatchOptions).ApplyOptions(opts).SubResourceBody == nil {
					r.world.writer.PrepareApply(func() ([]byte, error) { return patch.Data(obj) }, nil)
				}
				return c.SubResource(name).Patch(ctx, obj, patch, opts...)
			})
		},
		SubResourceApply: func(
			ctx context.Context, c client.Client, name string, obj runtime.ApplyConfiguration,
			opts ...client.SubResourceApplyOption,
		) error {
			return write("apply "+name+" of", obj, targetOf(obj).GetResourceVersion() != "", func() error {
				if options := new(client.SubResourceApplyOptions).ApplyOpts(opts); options.SubResourceBody == nil {
					r.world.writer.PrepareApply(func() ([]byte, error) { return json.Marshal(obj) }, options.DryRun)
				}
				return c.SubResource(name).Apply(ctx, obj, opts...)
			})
		},
	})
}

// hasLock reports whether a patch has a resourceVersion as a precondition.
func hasLock(patch client.Patch, obj client.Object) bool {
	data, err := patch.Data(obj)
	return err == nil && bytes.Contains(data, []byte(`"resourceVersion":"`+obj.GetResourceVersion()+`"`))
}
