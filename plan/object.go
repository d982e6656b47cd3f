package plan

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"sync"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	nodev1 "k8s.io/api/node/v1"
	policyv1 "k8s.io/api/policy/v1"
	resourcev1 "k8s.io/api/resource/v1"
	schedulingv1 "k8s.io/api/scheduling/v1"
	storagev1 "k8s.io/api/storage/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
)

// Object is any Kubernetes object, typed or unstructured: what controller-runtime calls
// client.Object.
type Object interface {
	metav1.Object
	runtime.Object
}

// Ref names one object. A Ref with a UID does not match a later object of the same name. Namespace
// is empty for a cluster-scoped object.
type Ref struct {
	APIVersion string    `json:"apiVersion,omitempty"`
	Kind       string    `json:"kind,omitempty"`
	Namespace  string    `json:"namespace,omitempty"`
	Name       string    `json:"name,omitempty"`
	UID        types.UID `json:"uid,omitempty"`
}

// String formats the Ref as "Pod default/web-0", or as "Node node1" for a cluster-scoped object.
func (r Ref) String() string {
	if r.Namespace == "" {
		return r.Kind + " " + r.Name
	}
	return r.Kind + " " + r.Namespace + "/" + r.Name
}

// RefTo returns the Ref of obj, with the apiVersion and kind that [KindOf] returns. For a custom
// resource, set the apiVersion and kind before you call RefTo, because typed clients leave these
// fields empty.
func RefTo(obj Object) Ref {
	kind := KindOf(obj)
	return Ref{
		APIVersion: kind.APIVersion,
		Kind:       kind.Kind,
		Namespace:  obj.GetNamespace(),
		Name:       obj.GetName(),
		UID:        obj.GetUID(),
	}
}

// KindOf returns the apiVersion and kind of obj. If obj does not have these fields set, KindOf
// derives them from the Go type. That works for the API groups core, apps, batch, storage, policy,
// scheduling, node and resource. For other groups, both values are empty.
func KindOf(obj Object) metav1.TypeMeta {
	gvk := obj.GetObjectKind().GroupVersionKind()
	if gvk.Kind == "" || gvk.Version == "" {
		if kinds, _, err := kinds().ObjectKinds(obj); err == nil {
			gvk = kinds[0]
		}
	}
	apiVersion, kind := gvk.ToAPIVersionAndKind()
	return metav1.TypeMeta{APIVersion: apiVersion, Kind: kind}
}

// Decode reads one object from JSON. Kinds of core/v1, apps/v1, batch/v1 and storage/v1 become
// their Go types. Any other kind becomes an *unstructured.Unstructured. The error names the fields
// that cannot be read. A list is an error.
//
// A Go type drops the fields that your version of k8s.io/api does not have, as typed clients do. A
// planner then creates pods without such a field, and does not notice if that field of a template
// changes. So build a host with a k8s.io/api that is as new as the API server.
func Decode(data []byte) (Object, error) {
	kind, isRead := readKind(data)
	if !isRead {
		if err := json.Unmarshal(data, &kind); err != nil {
			return nil, explainDecodeError(err, data, &kind)
		}
	}
	switch {
	case kind.Kind == "":
		return nil, errors.New("kind: Required value")
	case kind.APIVersion == "":
		return nil, errors.New("apiVersion: Required value")
	}
	typed, err := scheme().New(kind.GroupVersionKind())
	if runtime.IsNotRegisteredError(err) {
		obj := &unstructured.Unstructured{}
		return obj, obj.UnmarshalJSON(data)
	}
	if err != nil {
		return nil, err
	}
	obj, ok := typed.(Object)
	if !ok { // a list, or an option of a request
		return nil, fmt.Errorf("kind: Invalid value: %q: not an object", kind.Kind)
	}
	if err := json.Unmarshal(data, obj); err != nil {
		return nil, explainDecodeError(err, data, obj)
	}
	if found := obj.GetObjectKind().GroupVersionKind(); found != kind.GroupVersionKind() { // it stands twice
		return nil, fmt.Errorf("kind: Invalid value: %q: it is also %q", kind.Kind, found.Kind)
	}
	return obj, nil
}

// readKind reads the apiVersion and kind if they are the first fields, as in all output of
// Kubernetes. This avoids parsing a large object twice.
func readKind(data []byte) (kind metav1.TypeMeta, isRead bool) {
	decoder := json.NewDecoder(bytes.NewReader(data[:min(len(data), 256)]))
	if begin, err := decoder.Token(); err != nil || begin != json.Delim('{') {
		return kind, false
	}
	for range 2 {
		key, _ := decoder.Token()
		value, _ := decoder.Token()
		text, _ := value.(string)
		switch key {
		case "apiVersion":
			kind.APIVersion = text
		case "kind":
			kind.Kind = text
		}
	}
	return kind, kind.APIVersion != "" && kind.Kind != ""
}

// scheme maps the Go types of the groups that the planners read and write to their kinds. It is
// built once, when first asked for, and never changes.
var scheme = sync.OnceValue(func() *runtime.Scheme {
	s := runtime.NewScheme()
	utilruntime.Must(corev1.AddToScheme(s))
	utilruntime.Must(appsv1.AddToScheme(s))
	utilruntime.Must(batchv1.AddToScheme(s))
	utilruntime.Must(storagev1.AddToScheme(s))
	return s
})

// kinds also knows the types that the simulated cluster reads. [Decode] does not return them.
var kinds = sync.OnceValue(func() *runtime.Scheme {
	s := runtime.NewScheme()
	for _, add := range []func(*runtime.Scheme) error{
		corev1.AddToScheme, appsv1.AddToScheme, batchv1.AddToScheme, storagev1.AddToScheme,
		policyv1.AddToScheme, schedulingv1.AddToScheme, nodev1.AddToScheme, resourcev1.AddToScheme,
	} {
		utilruntime.Must(add(s))
	}
	return s
})

// withKind returns obj with its apiVersion and kind. If they were missing, it returns a copy.
func withKind(obj Object) Object {
	kind := KindOf(obj)
	if obj.GetObjectKind().GroupVersionKind() == kind.GroupVersionKind() {
		return obj
	}
	copied := obj.DeepCopyObject().(Object)
	copied.GetObjectKind().SetGroupVersionKind(kind.GroupVersionKind())
	return copied
}
