package store

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/managedfields"
	"k8s.io/apimachinery/pkg/util/yaml"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// prepareApply keeps the body of an apply, since a fake client would add the zero values of the Go
// type. It returns a patch with only the metadata that the fake client checks.
func (t *Tracker) prepareApply(subresource string, obj client.Object, patch client.Patch) (client.Patch, error) {
	t.ofStatus, t.body = subresource == "status", &unstructured.Unstructured{}
	data, err := patch.Data(obj)
	if err := cmp.Or(err, yaml.Unmarshal(data, &t.body.Object)); err != nil {
		return nil, err
	}
	stub := &unstructured.Unstructured{}
	stub.SetGroupVersionKind(t.body.GroupVersionKind())
	stub.SetNamespace(obj.GetNamespace())
	if !t.ofStatus { // with a UID, a missing object is a conflict
		stub.SetUID(t.body.GetUID())
	}
	stub.SetResourceVersion(t.body.GetResourceVersion())
	hold(stub) // only the merged object shows whether a finalizer remains
	if stored := t.store.Get(stub.GroupVersionKind(), client.ObjectKeyFromObject(obj)); stored != nil {
		stub.SetDeletionTimestamp(stored.GetDeletionTimestamp())
	}
	data, err = json.Marshal(stub)
	return client.RawPatch(types.ApplyPatchType, data), err
}

// Apply is server-side apply. As in Kubernetes, the fields of an object have managers only after
// the first apply.
func (t *Tracker) Apply(
	resource schema.GroupVersionResource, applied runtime.Object, _ string, opts ...metav1.PatchOptions,
) error {
	kind := t.store.KindOf(applied)
	part := managed{kind: kind}
	if t.ofStatus {
		part.subresource = "status"
	}
	fields, err := t.store.managerOf(part)
	if err != nil {
		return err
	}
	config := t.configuration(applied.(client.Object), kind)
	options := append(opts, metav1.PatchOptions{})[0]
	force := options.Force != nil && *options.Force
	text, err := json.Marshal(config)
	if err != nil {
		return err
	}
	request := fmt.Sprint(options.FieldManager, force, t.ofStatus, string(text))
	before := t.store.Get(kind, client.ObjectKeyFromObject(config))
	var base runtime.Object
	switch {
	case before == nil && t.ofStatus:
		return apierrors.NewNotFound(resource.GroupResource(), config.GetName())
	case before == nil:
		if base, err = t.store.scheme.New(kind); err != nil {
			return err
		}
		base.GetObjectKind().SetGroupVersionKind(kind)
	case before.GetResourceVersion() == t.store.applied[request]:
		return nil // this changes nothing, and to find that out takes long
	default:
		base = before.DeepCopyObject()
	}
	merged, err := fields.Apply(base, config, options.FieldManager, force)
	if err != nil {
		return err
	}
	after := merged.(client.Object)
	if before != nil && !t.ofStatus {
		t.store.removeAssumed(before, after, config.GetFinalizers())
	}
	isFinalized := after.GetDeletionTimestamp() != nil && len(after.GetFinalizers()) == 0 && !hasContainers(after)
	if isFinalized && !t.isDry {
		t.store.Remove(after)
		t.response = after
		return nil
	}
	if err = t.save(before, after); err == nil && !t.isDry {
		t.store.applied[request] = after.GetResourceVersion()
	}
	return err
}

// AssumeApplied says that the operator may have applied the finalizers of an object before the
// scenario began. The name of its field manager is unknown, so each apply can remove them.
func (s *Store) AssumeApplied(obj client.Object) {
	s.assumed[obj.GetUID()] = slices.Clone(obj.GetFinalizers())
}

// removeAssumed removes the assumed finalizers of a terminating object that an apply omits.
func (s *Store) removeAssumed(before, after client.Object, applied []string) {
	assumed := s.assumed[before.GetUID()]
	isOmitted := func(name string) bool { return slices.Contains(assumed, name) && !slices.Contains(applied, name) }
	addsFinalizer := len(after.GetFinalizers()) > len(before.GetFinalizers()) // the operator has not seen a deletion
	if before.GetDeletionTimestamp() != nil && !addsFinalizer {
		after.SetFinalizers(slices.DeleteFunc(after.GetFinalizers(), isOmitted))
	} else if len(applied) > 0 { // the operator has named its finalizers, so the others are not its own
		s.assumed[before.GetUID()] = slices.DeleteFunc(slices.Clone(assumed), isOmitted)
	}
}

// configuration returns the fields that the field manager is to own.
func (t *Tracker) configuration(applied client.Object, kind schema.GroupVersionKind) *unstructured.Unstructured {
	config := t.body
	if config == nil { // the request has passed no server: an interceptor of a read has sent it
		config = &unstructured.Unstructured{Object: contentOf(applied)}
	}
	maps.DeleteFunc(config.Object, func(name string, _ any) bool { return (name == "status") != t.ofStatus })
	prune(config.Object, isNull)
	config.SetGroupVersionKind(kind)
	config.SetNamespace(applied.GetNamespace())
	config.SetName(applied.GetName())
	config.SetResourceVersion("")
	config.SetDeletionTimestamp(nil)
	config.SetManagedFields(nil)
	return config
}

// managed is what a request applies. An apply of the status leaves alone what the same field
// manager has applied to the rest of the object.
type managed struct {
	kind        schema.GroupVersionKind
	subresource string
}

func (s *Store) managerOf(part managed) (*managedfields.FieldManager, error) {
	if s.managers[part] != nil {
		return s.managers[part], nil
	}
	kind := part.kind
	converter, err := schemaOf(kind)
	if err != nil {
		return nil, err
	}
	s.managers[part], err = managedfields.NewDefaultFieldManager(
		converter, kindKeeper{s.scheme}, noDefaults{}, s.scheme, kind, kind.GroupVersion(), part.subresource, nil)
	return s.managers[part], err
}

// kindKeeper keeps the kind of an object that has no Go type. All such kinds share one type in a
// scheme, so the scheme would convert the object to the first kind of its group.
type kindKeeper struct{ *runtime.Scheme }

func (k kindKeeper) ConvertToVersion(obj runtime.Object, target runtime.GroupVersioner) (runtime.Object, error) {
	kind := obj.GetObjectKind().GroupVersionKind()
	converted, err := k.Scheme.ConvertToVersion(obj, target)
	if u, isUnstructured := converted.(*unstructured.Unstructured); isUnstructured && kind.Kind != "" {
		u.SetKind(kind.Kind)
	}
	return converted, err
}

// noDefaults leaves the defaults to the admission of the store.
type noDefaults struct{}

func (noDefaults) Default(runtime.Object) {}
