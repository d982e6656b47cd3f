package store

import (
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"sync"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/managedfields"
	"k8s.io/apimachinery/pkg/util/yaml"
	clientgoapply "k8s.io/client-go/applyconfigurations"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubeplan/kubeplan/plan/controllers/workloadtest/internal/cluster"
)

// PrepareApply passes on what a fake client loses of an apply: it ignores a dry run, and adds the
// zero values of the Go type to the body. body is called after the interceptors of the user.
func (t *Tracker) PrepareApply(body func() ([]byte, error), dryRun []string) {
	t.body, t.isDry = body, len(dryRun) > 0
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
	request := fmt.Sprint(options.FieldManager, force, string(text))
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
	if err = t.save(before, after); err == nil && !t.isDry {
		t.store.applied[request] = after.GetResourceVersion()
	}
	return err
}

// configuration returns the fields that the field manager is to own.
func (t *Tracker) configuration(applied client.Object, kind schema.GroupVersionKind) *unstructured.Unstructured {
	content := t.bodyOf(applied)
	prune(content, isNullOrEmptyList)
	config := &unstructured.Unstructured{Object: content}
	if t.ofStatus {
		config = &unstructured.Unstructured{Object: map[string]any{"status": content["status"]}}
		config.SetName(applied.GetName())
		config.SetNamespace(applied.GetNamespace())
	} else {
		delete(content, "status")
	}
	config.SetGroupVersionKind(kind)
	config.SetResourceVersion("")
	config.SetManagedFields(nil)
	return config
}

// bodyOf returns an applied object as it was sent, unless an interceptor applies another object.
func (t *Tracker) bodyOf(applied client.Object) map[string]any {
	content := contentOf(applied)
	if t.body == nil {
		return content
	}
	var sent map[string]any
	decoded := reflect.New(reflect.TypeOf(applied).Elem()).Interface().(client.Object)
	data, err := t.body()
	if err != nil || yaml.Unmarshal(data, &sent) != nil ||
		runtime.DefaultUnstructuredConverter.FromUnstructured(sent, decoded) != nil {
		return content
	}
	// The fake client changes these fields, and the part that is not applied.
	decoded.SetResourceVersion(applied.GetResourceVersion())
	decoded.SetDeletionTimestamp(applied.GetDeletionTimestamp())
	expected := contentOf(decoded)
	for _, fields := range []map[string]any{content, expected} {
		maps.DeleteFunc(fields, func(name string, _ any) bool { return (name == "status") != t.ofStatus })
	}
	if !reflect.DeepEqual(content, expected) {
		return content
	}
	return sent
}

// builtInTypes has the schemas of all kinds of Kubernetes. It takes long to make.
var builtInTypes = sync.OnceValue(func() managedfields.TypeConverter {
	return clientgoapply.NewTypeConverter(clientgoscheme.Scheme)
})

// managed is what a request applies. An apply of the status leaves alone what the same field manager
// has applied to the rest of the object.
type managed struct {
	kind        schema.GroupVersionKind
	subresource string
}

func (s *Store) managerOf(part managed) (_ *managedfields.FieldManager, err error) {
	if s.managers[part] != nil {
		return s.managers[part], nil
	}
	kind, types := part.kind, managedfields.NewDeducedTypeConverter()
	if clientgoscheme.Scheme.Recognizes(kind) && cluster.IsBuiltIn(kind) { // projects add their kinds to that scheme
		types = builtInTypes()
	}
	s.managers[part], err = managedfields.NewDefaultFieldManager(
		types, s.scheme, noDefaults{}, s.scheme, kind, kind.GroupVersion(), part.subresource, nil)
	return s.managers[part], err
}

// noDefaults leaves the defaults to the admission of the store.
type noDefaults struct{}

func (noDefaults) Default(runtime.Object) {}
