package store

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"reflect"
	"sync"

	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/kubeplan/kubeplan/plan/controllers/internal/apicalls"
)

// Writer returns the client for the writes of the operator and of the user. A write passes the
// interceptors of the builder, a [server], a fake client and a [Tracker], in this order.
func (s *Store) Writer(builder fake.ClientBuilder) (client.WithWatch, error) {
	interceptors, isTaken := takeInterceptors(&builder)
	srv := server{tracker: s.Live(), mu: &sync.Mutex{}}
	built := builder.WithObjectTracker(srv.tracker).Build()
	corrected := interceptor.NewClient(built, interceptor.Funcs{
		Get:               srv.get,
		List:              srv.list,
		SubResourceGet:    srv.getSubresource,
		Create:            srv.create,
		Update:            srv.update,
		Patch:             srv.patch,
		Apply:             srv.apply,
		Delete:            srv.delete,
		DeleteAllOf:       srv.deleteAllOf,
		SubResourceCreate: srv.createSubresource,
		SubResourceUpdate: srv.updateSubresource,
		SubResourcePatch:  srv.patchSubresource,
		SubResourceApply:  srv.applySubresource,
	})
	hasInterceptors := reflect.TypeOf(built) == reflect.TypeOf(corrected) // both wrap another client
	if hasInterceptors && !isTaken {
		return nil, errors.New("Search cannot read the interceptors of the Client with this version of controller-runtime: " +
			"update kubeplan, or wrap the client of the operator with interceptor.NewClient instead")
	}
	return interceptor.NewClient(corrected, interceptors), nil
}

// takeInterceptors removes the interceptors from a builder, and returns them. An interceptor may
// change, drop or add requests, so it has to come before the server. A builder has no getter, so
// this function reads the private field of that type.
func takeInterceptors(builder *fake.ClientBuilder) (taken interceptor.Funcs, isTaken bool) {
	for field, value := range reflect.ValueOf(builder).Elem().Fields() {
		if field.Type == reflect.TypeFor[*interceptor.Funcs]() && !value.IsNil() {
			taken, isTaken = *(*interceptor.Funcs)(value.UnsafePointer()), true
			builder.WithInterceptorFuncs(interceptor.Funcs{})
		}
	}
	return taken, isTaken
}

// server tells a tracker what a fake client does not pass on.
type server struct {
	tracker *Tracker
	mu      *sync.Mutex // or a request of another goroutine gets the body or the response of a write
}

// begin starts a write. It moves the option DryRun to the tracker, since a fake client returns from
// a dry run at once, without a response.
func (s server) begin(dryRun *[]string) (end func()) {
	s.mu.Lock()
	s.tracker.write = write{isDry: len(*dryRun) > 0, isGraceful: true}
	*dryRun = nil
	return func() {
		s.tracker.write = write{}
		s.mu.Unlock()
	}
}

func (s server) get(ctx context.Context, c client.WithWatch, key client.ObjectKey, obj client.Object, opts ...client.GetOption) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	defer s.tracker.store.hideUpdates(obj)
	return c.Get(ctx, key, obj, opts...)
}

func (s server) list(ctx context.Context, c client.WithWatch, list client.ObjectList, opts ...client.ListOption) error {
	if err := c.List(ctx, list, opts...); err != nil {
		return err
	}
	return meta.EachListItem(list, func(item runtime.Object) error {
		s.tracker.store.hideUpdates(item.(client.Object))
		return nil
	})
}

func (s server) getSubresource(
	ctx context.Context, c client.Client, name string, obj, sub client.Object, opts ...client.SubResourceGetOption,
) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	defer KeepKind(obj)()
	return c.SubResource(name).Get(ctx, obj, sub, opts...)
}

// KeepKind returns a function that gives an object its present apiVersion and kind again. A fake
// client clears them in each response. A real client does so only in a create and an uncached read.
func KeepKind(obj runtime.Object) (restore func()) {
	kind := obj.GetObjectKind().GroupVersionKind()
	return func() { obj.GetObjectKind().SetGroupVersionKind(kind) }
}

// clean removes from a response what the operator is not to see.
func (s server) clean(obj client.Object) {
	release(obj)
	s.tracker.store.hideUpdates(obj)
}

// respond completes the response to a create or an update. A fake client gives the tracker only a
// typed copy of an Unstructured.
func (s server) respond(ctx context.Context, c client.Reader, obj client.Object, err error) error {
	defer s.clean(obj)
	if _, isUnstructured := obj.(*unstructured.Unstructured); err != nil || !isUnstructured {
		return err
	}
	return client.IgnoreNotFound(c.Get(ctx, client.ObjectKeyFromObject(obj), obj)) // an update can remove the last finalizer
}

func (s server) create(ctx context.Context, c client.WithWatch, obj client.Object, opts ...client.CreateOption) error {
	options := new(client.CreateOptions).ApplyOptions(opts)
	defer s.begin(&options.DryRun)()
	return s.respond(ctx, c, obj, c.Create(ctx, obj, options))
}

func (s server) update(ctx context.Context, c client.WithWatch, obj client.Object, opts ...client.UpdateOption) error {
	options := new(client.UpdateOptions).ApplyOptions(opts)
	defer s.begin(&options.DryRun)()
	defer KeepKind(obj)()
	holdPod(obj)
	version := obj.GetResourceVersion()
	err := c.Update(ctx, obj, options)
	if err == nil && s.tracker.isDry && s.tracker.response == nil { // the update would remove the object
		obj.SetResourceVersion(version)
		s.tracker.store.hideUpdates(obj)
		return nil
	}
	return s.respond(ctx, c, obj, err)
}

func (s server) updateSubresource(
	ctx context.Context, c client.Client, name string, obj client.Object, opts ...client.SubResourceUpdateOption,
) error {
	options := new(client.SubResourceUpdateOptions).ApplyOptions(opts)
	defer s.begin(&options.DryRun)()
	defer KeepKind(obj)()
	if name != "scale" || options.SubResourceBody == nil {
		return s.respond(ctx, c, obj, c.SubResource(name).Update(ctx, obj, options))
	}
	// An API server gets only the name of obj. A fake client would store all of obj.
	scale, stored := options.SubResourceBody, apicalls.Copy(obj)
	if err := c.Get(ctx, client.ObjectKeyFromObject(obj), stored); err != nil {
		return err
	}
	stored.SetResourceVersion(cmp.Or(scale.GetResourceVersion(), stored.GetResourceVersion()))
	if err := c.SubResource(name).Update(ctx, stored, options); err != nil {
		return err
	}
	return c.SubResource(name).Get(ctx, stored, scale)
}

func (s server) patch(
	ctx context.Context, c client.WithWatch, obj client.Object, patch client.Patch, opts ...client.PatchOption,
) error {
	options := &client.SubResourcePatchOptions{PatchOptions: *new(client.PatchOptions).ApplyOptions(opts)}
	return s.patchSubresource(ctx, c, "", obj, patch, options)
}

// patchSubresource serves each patch and each apply. The name is empty for the object itself.
func (s server) patchSubresource(
	ctx context.Context, c client.Client, name string, obj client.Object, patch client.Patch,
	opts ...client.SubResourcePatchOption,
) (err error) {
	options := new(client.SubResourcePatchOptions).ApplyOptions(opts)
	defer s.begin(&options.DryRun)()
	defer KeepKind(obj)()
	obj = cmp.Or(options.SubResourceBody, obj)
	defer s.clean(obj)
	if patch.Type() == types.ApplyPatchType {
		if patch, err = s.tracker.prepareApply(name, obj, patch); err != nil {
			return err
		}
		hold(obj) // or the fake client hides that a terminating object lacks the status subresource
	}
	if name == "" {
		return c.Patch(ctx, obj, patch, &options.PatchOptions)
	}
	return c.SubResource(name).Patch(ctx, obj, patch, options)
}

func (s server) apply(ctx context.Context, c client.WithWatch, obj runtime.ApplyConfiguration, opts ...client.ApplyOption) error {
	return s.applyAsPatch(ctx, c, "", obj, new(client.ApplyOptions).ApplyOptions(opts))
}

func (s server) applySubresource(
	ctx context.Context, c client.Client, name string, obj runtime.ApplyConfiguration, opts ...client.SubResourceApplyOption,
) error {
	options := new(client.SubResourceApplyOptions).ApplyOpts(opts)
	if name == "status" {
		return s.applyAsPatch(ctx, c, name, cmp.Or(options.SubResourceBody, obj), &options.ApplyOptions)
	}
	defer s.begin(&options.DryRun)()
	return c.SubResource(name).Apply(ctx, obj, opts...)
}

func (s server) applyAsPatch(
	ctx context.Context, c client.Client, name string, config runtime.ApplyConfiguration, options *client.ApplyOptions,
) error {
	obj := &unstructured.Unstructured{}
	data, err := json.Marshal(config)
	if err := cmp.Or(err, obj.UnmarshalJSON(data)); err != nil {
		return err
	}
	err = s.patchSubresource(ctx, c, name, obj, client.RawPatch(types.ApplyPatchType, data), &client.SubResourcePatchOptions{
		PatchOptions: client.PatchOptions{DryRun: options.DryRun, Force: options.Force, FieldManager: options.FieldManager},
	})
	if err != nil {
		return err
	}
	return Overwrite(config, obj)
}

// Overwrite gives an object or an apply configuration the content of an object. That object has the
// same type, or is an Unstructured.
func Overwrite(target any, source client.Object) error {
	content, isUnstructured := source.(*unstructured.Unstructured)
	if !isUnstructured {
		reflect.ValueOf(target).Elem().Set(reflect.ValueOf(source).Elem())
		return nil
	}
	if wrapper, ok := target.(runtime.Unstructured); ok { // see [client.ApplyConfigurationFromUnstructured]
		wrapper.SetUnstructuredContent(content.Object)
		return nil
	}
	reflect.ValueOf(target).Elem().SetZero()
	data, err := json.Marshal(content)
	return cmp.Or(err, json.Unmarshal(data, target))
}

func (s server) delete(ctx context.Context, c client.WithWatch, obj client.Object, opts ...client.DeleteOption) error {
	options := new(client.DeleteOptions).ApplyOptions(opts)
	defer s.begin(&options.DryRun)()
	if err := s.tracker.prepareDeletion(obj, options); err != nil {
		return err
	}
	return c.Delete(ctx, obj, options)
}

func (s server) deleteAllOf(ctx context.Context, c client.WithWatch, obj client.Object, opts ...client.DeleteAllOfOption) error {
	options := new(client.DeleteAllOfOptions).ApplyOptions(opts)
	defer s.begin(&options.DryRun)()
	return c.DeleteAllOf(ctx, obj, opts...) // with DryRun, since there is no response
}

func (s server) createSubresource(
	ctx context.Context, c client.Client, name string, obj, sub client.Object, opts ...client.SubResourceCreateOption,
) error {
	options := &client.DeleteOptions{DryRun: new(client.SubResourceCreateOptions).ApplyOptions(opts).DryRun}
	if eviction, ok := sub.(*policyv1.Eviction); ok && eviction.DeleteOptions != nil {
		options.Preconditions = eviction.DeleteOptions.Preconditions
		options.DryRun = append(options.DryRun, eviction.DeleteOptions.DryRun...)
	}
	defer s.begin(&options.DryRun)()
	if name == "eviction" {
		if err := s.tracker.prepareDeletion(obj, options); err != nil {
			return err
		}
		if err := s.tracker.spendBudget(obj); err != nil {
			return err
		}
	}
	return c.SubResource(name).Create(ctx, obj, sub, opts...)
}
