package store

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/watch"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/kubeplan/kubeplan/plan/controllers/internal/apicalls"
	"github.com/kubeplan/kubeplan/plan/controllers/workloadtest/internal/cluster"
)

// Tracker connects a fake client to a store.
type Tracker struct {
	store       *Store
	isCached    bool
	forOperator bool // see [Store.hideUpdates]

	// These describe the request that is being served. A fake client does not pass them on.
	isReversed bool // a list
	write
}

// write is what a tracker knows about the write that a [server] serves.
type write struct {
	isGraceful bool                       // a running pod that is deleted stays until its containers have stopped
	isDry      bool                       // nothing is to be stored
	ofStatus   bool                       // what is applied is a status
	body       *unstructured.Unstructured // of an apply
	response   client.Object              // the result, if it is not stored
}

// Live returns a tracker that shows all that is stored.
func (s *Store) Live() *Tracker { return &Tracker{store: s} }

// Reader returns a tracker for the reads of the operator that bypass its cache.
func (s *Store) Reader() *Tracker { return &Tracker{store: s, forOperator: true} }

// Cache returns a tracker for the reads of the operator, which may be stale.
func (s *Store) Cache() *Tracker { return &Tracker{store: s, forOperator: true, isCached: true} }

// ReverseLists says whether lists come in reverse order from now on.
func (t *Tracker) ReverseLists(isReversed bool) { t.isReversed = isReversed }

// Initial returns the scheme and the objects of a builder.
func Initial(builder fake.ClientBuilder) (*runtime.Scheme, []client.Object) {
	added := &collector{}
	scheme := builder.WithObjectTracker(added).Build().Scheme()
	return scheme, added.objects
}

// collector is a tracker that only takes the objects of a builder.
type collector struct {
	*Tracker
	objects []client.Object
}

func (c *collector) Add(obj runtime.Object) error {
	c.objects = append(c.objects, obj.DeepCopyObject().(client.Object))
	return nil
}

// Add ignores the objects of the builder, since several clients share the store: see [Initial].
func (t *Tracker) Add(runtime.Object) error { return nil }

func (t *Tracker) Get(
	resource schema.GroupVersionResource, namespace, name string, _ ...metav1.GetOptions,
) (runtime.Object, error) {
	if t.response != nil { // the fake client reads its response
		return apicalls.Copy(t.response), nil
	}
	t.store.mu.Lock()
	defer t.store.mu.Unlock()
	stored := t.store.shown(resource, t.isCached)[client.ObjectKey{Namespace: namespace, Name: name}]
	if stored == nil {
		return nil, apierrors.NewNotFound(resource.GroupResource(), name)
	}
	obj := apicalls.Copy(stored)
	if t.isGraceful {
		holdPod(obj)
	}
	if t.forOperator {
		t.store.hideUpdates(obj)
	}
	return obj, nil
}

func (t *Tracker) List(
	resource schema.GroupVersionResource, kind schema.GroupVersionKind, namespace string, _ ...metav1.ListOptions,
) (runtime.Object, error) {
	list, err := t.store.scheme.New(kind.GroupVersion().WithKind(kind.Kind + "List"))
	if err != nil {
		return nil, err
	}
	t.store.mu.Lock()
	defer t.store.mu.Unlock()
	var items []runtime.Object // not copied: the fake client only encodes them
	for _, obj := range sortObjects(t.store.shown(resource, t.isCached)) {
		if namespace != "" && obj.GetNamespace() != namespace {
			continue
		}
		if t.forOperator && len(obj.GetManagedFields()) > 0 {
			obj = apicalls.Copy(obj)
			t.store.hideUpdates(obj)
		}
		if _, wantsUnstructured := list.(runtime.Unstructured); wantsUnstructured {
			if obj, err = asUnstructured(obj); err != nil {
				return nil, err
			}
		}
		items = append(items, obj)
	}
	if t.isReversed {
		slices.Reverse(items)
	}
	return list, meta.SetList(list, items)
}

// asUnstructured converts a Node or a pod of the cluster for a scheme that lacks its Go type.
func asUnstructured(obj client.Object) (client.Object, error) {
	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(obj)
	return &unstructured.Unstructured{Object: content}, err
}

func (t *Tracker) Create(_ schema.GroupVersionResource, obj runtime.Object, _ string, _ ...metav1.CreateOptions) error {
	return t.save(nil, obj.(client.Object))
}

// dryUID is the UID of an object that a dry run creates. No stored object has it.
const dryUID = "5ea2c400-0000-4000-9000-000000000000"

// save creates or replaces an object, unless the write is a dry run.
func (t *Tracker) save(before, after client.Object) (err error) {
	switch {
	case t.isDry && before == nil:
		t.response, err = after, t.store.prepareCreation(after)
		after.SetResourceVersion("")
		after.SetUID(dryUID) // or it would have the UID of the next new object
	case t.isDry:
		t.response = after
		_, err = t.store.prepareUpdate(before, after)
	case before == nil:
		err = t.store.Create(after)
	default:
		err = t.store.replace(before, after)
	}
	return err
}

func (t *Tracker) Update(
	resource schema.GroupVersionResource, obj runtime.Object, _ string, opts ...metav1.UpdateOptions,
) error {
	manager := append(opts, metav1.UpdateOptions{})[0].FieldManager
	return t.update(resource, obj.(client.Object), cmp.Or(manager, defaultManager))
}

func (t *Tracker) Patch(
	resource schema.GroupVersionResource, obj runtime.Object, _ string, opts ...metav1.PatchOptions,
) error {
	manager := append(opts, metav1.PatchOptions{})[0].FieldManager
	return t.update(resource, obj.(client.Object), cmp.Or(manager, defaultManager))
}

// defaultManager manages the fields of a request that names no field manager.
const defaultManager = "operator"

func (t *Tracker) update(resource schema.GroupVersionResource, after client.Object, manager string) error {
	before := t.store.Get(t.store.KindOf(after), client.ObjectKeyFromObject(after))
	if before == nil {
		return apierrors.NewNotFound(resource.GroupResource(), after.GetName())
	}
	release(after)
	if len(before.GetManagedFields()) > 0 { // the object was applied before
		fields, err := t.store.managerOf(managed{kind: t.store.KindOf(after)})
		if err != nil {
			return err
		}
		t.store.restoreUpdates(before, after)
		if _, err := fields.Update(apicalls.Copy(before), after, manager); err != nil {
			return err
		}
	}
	return t.save(before, after)
}

func (t *Tracker) Delete(
	resource schema.GroupVersionResource, namespace, name string, _ ...metav1.DeleteOptions,
) error {
	found, err := t.Get(resource, namespace, name)
	if err != nil || t.isDry {
		return err
	}
	obj := found.(client.Object)
	if !t.isGraceful || !hasContainers(obj) {
		t.store.Remove(obj)
		return nil
	}
	obj.SetFinalizers(nil) // otherwise the fake client would not delete the pod
	obj.SetDeletionTimestamp(new(metav1.Now()))
	return t.store.replace(t.store.Get(cluster.PodKind, client.ObjectKeyFromObject(obj)), obj)
}

func (t *Tracker) Watch(schema.GroupVersionResource, string, ...metav1.ListOptions) (watch.Interface, error) {
	return nil, errors.New("workloadtest: Search supports no watches")
}

// Direct returns a client for the simulated cluster. It reads from the store directly, since a fake
// client reads by way of JSON, which is slow.
func (s *Store) Direct(live client.Client) client.Client { return directClient{live, s} }

type directClient struct {
	client.Client
	store *Store
}

func (c directClient) Get(
	ctx context.Context, key client.ObjectKey, obj client.Object, opts ...client.GetOption,
) error {
	partial, isPartial := obj.(*metav1.PartialObjectMetadata)
	if !isPartial {
		return c.Client.Get(ctx, key, obj, opts...)
	}
	kind := partial.GroupVersionKind()
	found := c.store.Get(kind, key)
	if found == nil {
		return apierrors.NewNotFound(schema.GroupResource{Group: kind.Group, Resource: kind.Kind}, key.Name)
	}
	partial.ObjectMeta = meta.AsPartialObjectMetadata(found).ObjectMeta
	return nil
}

func (c directClient) List(_ context.Context, list client.ObjectList, _ ...client.ListOption) error {
	kind := list.GetObjectKind().GroupVersionKind()
	kind.Kind = strings.TrimSuffix(kind.Kind, "List")
	_, isPartial := list.(*metav1.PartialObjectMetadataList)
	var items []runtime.Object
	for _, obj := range c.store.All(kind) {
		if isPartial {
			obj = meta.AsPartialObjectMetadata(obj)
		}
		items = append(items, obj)
	}
	return meta.SetList(list, items)
}
