package workloadtest

import (
	"bytes"
	"context"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/kubeplan/kubeplan/plan/controllers/workloadtest/internal/operator"
	"github.com/kubeplan/kubeplan/plan/controllers/workloadtest/internal/store"
)

// newClient returns the client of the operator until its next crash. It reads from the cache, and
// its writes are places for faults.
func (r *run) newClient(life *operator.Life) client.Client {
	q := requests{r, life}
	return interceptor.NewClient(r.world.writing, interceptor.Funcs{
		Get:  q.get,
		List: q.list,
		Create: func(ctx context.Context, c client.WithWatch, obj client.Object, opts ...client.CreateOption) error {
			return q.write("create", obj, false, func() error {
				r.world.generateName(obj)
				return c.Create(ctx, obj, opts...)
			})
		},
		Update: func(ctx context.Context, c client.WithWatch, obj client.Object, opts ...client.UpdateOption) error {
			return q.write("update", obj, hasVersion(obj), func() error { return c.Update(ctx, obj, opts...) })
		},
		Patch: func(
			ctx context.Context, c client.WithWatch, obj client.Object, patch client.Patch, opts ...client.PatchOption,
		) error {
			return q.write("patch", obj, hasLock(patch, obj), func() error { return c.Patch(ctx, obj, patch, opts...) })
		},
		Apply: func(
			ctx context.Context, c client.WithWatch, obj runtime.ApplyConfiguration, opts ...client.ApplyOption,
		) error {
			return q.write("apply", obj, hasVersion(obj), func() error { return c.Apply(ctx, obj, opts...) })
		},
		Delete: func(ctx context.Context, c client.WithWatch, obj client.Object, opts ...client.DeleteOption) error {
			return q.write("delete", obj, false, func() error { return c.Delete(ctx, obj, opts...) })
		},
		DeleteAllOf: func(
			ctx context.Context, c client.WithWatch, obj client.Object, opts ...client.DeleteAllOfOption,
		) error {
			return q.write("delete all", obj, false, func() error { return c.DeleteAllOf(ctx, obj, opts...) })
		},
		SubResourceCreate: func(
			ctx context.Context, c client.Client, name string, obj, sub client.Object,
			opts ...client.SubResourceCreateOption,
		) error {
			return q.write("create "+name+" of", obj, false, func() error {
				return c.SubResource(name).Create(ctx, obj, sub, opts...)
			})
		},
		SubResourceUpdate: func(
			ctx context.Context, c client.Client, name string, obj client.Object,
			opts ...client.SubResourceUpdateOption,
		) error {
			return q.write("update "+name+" of", obj, hasVersion(obj), func() error {
				return c.SubResource(name).Update(ctx, obj, opts...)
			})
		},
		SubResourcePatch: func(
			ctx context.Context, c client.Client, name string, obj client.Object, patch client.Patch,
			opts ...client.SubResourcePatchOption,
		) error {
			return q.write("patch "+name+" of", obj, hasLock(patch, obj), func() error {
				return c.SubResource(name).Patch(ctx, obj, patch, opts...)
			})
		},
		SubResourceApply: func(
			ctx context.Context, c client.Client, name string, obj runtime.ApplyConfiguration,
			opts ...client.SubResourceApplyOption,
		) error {
			return q.write("apply "+name+" of", obj, hasVersion(obj), func() error {
				return c.SubResource(name).Apply(ctx, obj, opts...)
			})
		},
	})
}

func (q requests) get(
	ctx context.Context, _ client.WithWatch, key client.ObjectKey, obj client.Object, opts ...client.GetOption,
) error {
	defer q.enter()()
	kind := q.noteRead(obj)
	err := q.run.world.cached.Get(ctx, key, obj, opts...)
	if err == nil {
		obj.GetObjectKind().SetGroupVersionKind(kind) // as the cache of a manager does
	} else if apierrors.IsNotFound(err) {
		q.run.trace.notFound = kind.Kind + " " + strings.TrimPrefix(key.String(), "/")
	}
	return err
}

func (q requests) list(ctx context.Context, _ client.WithWatch, list client.ObjectList, opts ...client.ListOption) error {
	defer q.enter()()
	defer store.KeepKind(list)()
	kind := q.noteRead(list)
	if err := q.run.world.cached.List(ctx, list, opts...); err != nil {
		return err
	}
	return meta.EachListItem(list, func(obj runtime.Object) error {
		obj.GetObjectKind().SetGroupVersionKind(kind)
		return nil
	})
}

// hasVersion reports whether an object or an apply configuration has a resourceVersion.
func hasVersion(sent any) bool { return targetOf(sent).GetResourceVersion() != "" }

// hasLock reports whether a patch has a resourceVersion as a precondition.
func hasLock(patch client.Patch, obj client.Object) bool {
	data, err := patch.Data(obj)
	return err == nil && bytes.Contains(data, []byte(`"resourceVersion":"`+obj.GetResourceVersion()+`"`))
}
