package controllers

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/version"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// builtIn are the kinds that the six planners plan or observe. Their names need no group, even if
// the scheme has a custom resource of the same name.
var builtIn = map[string]schema.GroupVersion{
	"ControllerRevision":    appsv1.SchemeGroupVersion,
	"CronJob":               batchv1.SchemeGroupVersion,
	"DaemonSet":             appsv1.SchemeGroupVersion,
	"Deployment":            appsv1.SchemeGroupVersion,
	"EvictionRequest":       {Group: "lifecycle.k8s.io", Version: "v1alpha1"},
	"Job":                   batchv1.SchemeGroupVersion,
	"Node":                  corev1.SchemeGroupVersion,
	"PersistentVolume":      corev1.SchemeGroupVersion,
	"PersistentVolumeClaim": corev1.SchemeGroupVersion,
	"Pod":                   corev1.SchemeGroupVersion,
	"ReplicaSet":            appsv1.SchemeGroupVersion,
	"StatefulSet":           appsv1.SchemeGroupVersion,
}

func isBuiltIn(kind schema.GroupKind) bool {
	group, found := builtIn[kind.Kind]
	return found && group.Group == kind.Group
}

// isStandard reports whether a planner is one of the six, or a wrapper of one, and observes a kind
// even without the wrapper. Only then is it known which objects of the kind the planner needs.
func isStandard(planner workloads.Kind, kind schema.GroupKind) bool {
	original, found := workloads.Find(planner.Name)
	return found && original.Name == planner.Name && isBuiltIn(kind) &&
		slices.Contains(slices.Concat(original.Observes, original.Optional), kind.Kind)
}

// findKind returns the kind for a name in Observes: "Kind", or "Kind.group".
func findKind(c client.Client, name string) (schema.GroupVersionKind, error) {
	wanted := schema.ParseGroupKind(name)
	hasGroup := strings.Contains(name, ".")
	if group, found := builtIn[wanted.Kind]; found && (!hasGroup || group.Group == wanted.Group) {
		return group.WithKind(wanted.Kind), nil
	}
	var known []schema.GroupVersionKind
	for kind := range c.Scheme().AllKnownTypes() {
		if kind.Kind == wanted.Kind && (!hasGroup || kind.Group == wanted.Group) && kind.Version != runtime.APIVersionInternal {
			known = append(known, kind)
		}
	}
	if len(known) == 0 {
		return schema.GroupVersionKind{}, fmt.Errorf("the scheme of the manager has no kind %q: "+
			"add its types to the scheme, and name it like \"ConfigMap\" or \"Backup.example.com\"", name)
	}
	slices.SortFunc(known, func(a, b schema.GroupVersionKind) int {
		return version.CompareKubeAwareVersionStrings(a.Version, b.Version)
	})
	served := map[string]schema.GroupVersionKind{} // the latest version of each group, by name
	for _, kind := range known {
		switch _, err := c.RESTMapper().RESTMapping(kind.GroupKind(), kind.Version); {
		case err == nil:
			served[kind.GroupKind().String()] = kind
		case !meta.IsNoMatchError(err):
			return schema.GroupVersionKind{}, err
		}
	}
	if kind, found := served[name]; found { // a kind of the core group has no longer name
		return kind, nil
	}
	names := slices.Sorted(maps.Keys(served))
	switch len(names) {
	case 0:
		return known[0], nil // the caller reports that it is not served
	case 1:
		return served[names[0]], nil
	}
	return schema.GroupVersionKind{}, fmt.Errorf("the kind %q is ambiguous: write %s", name, strings.Join(names, " or "))
}

// newObject returns an empty object of a kind.
func newObject(scheme *runtime.Scheme, kind schema.GroupVersionKind) (client.Object, error) {
	var obj runtime.Object = &unstructured.Unstructured{}
	if kind != builtIn["EvictionRequest"].WithKind("EvictionRequest") { // it has a Go type only from k8s.io/api 0.37 on
		var err error
		if obj, err = scheme.New(kind); err != nil {
			return nil, fmt.Errorf("add the kind %s to the scheme of the manager: %w", kind.GroupKind(), err)
		}
	}
	empty, hasMetadata := obj.(client.Object)
	if !hasMetadata {
		return nil, fmt.Errorf("%s is not the kind of a stored object", kind.Kind)
	}
	empty.GetObjectKind().SetGroupVersionKind(kind)
	return empty, nil
}

// withKind returns an object whose kind package plan can tell. Typed clients leave out the kind, and
// package plan knows the Go types of only some built-in kinds. The result may be a shallow copy.
func withKind(c client.Client, obj plan.Object) plan.Object {
	if plan.KindOf(obj).Kind != "" {
		return obj
	}
	kind, err := c.GroupVersionKindFor(obj)
	if err != nil {
		return obj // checkTarget reports it
	}
	obj = shallowCopy(obj)
	obj.GetObjectKind().SetGroupVersionKind(kind)
	return obj
}

// shallowCopy returns a copy in which the fields of the metadata can be replaced.
func shallowCopy(obj plan.Object) plan.Object {
	if fields, isMap := obj.(*unstructured.Unstructured); isMap {
		return fields.DeepCopy()
	}
	copied := reflect.New(reflect.TypeOf(obj).Elem())
	copied.Elem().Set(reflect.ValueOf(obj).Elem())
	return copied.Interface().(plan.Object)
}
