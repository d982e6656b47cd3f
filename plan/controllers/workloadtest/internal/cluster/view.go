package cluster

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/controllers/internal/apicalls"
	"github.com/kubeplan/kubeplan/plan/sim/apiserver"
	"github.com/kubeplan/kubeplan/plan/sim/components"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// View shows a cluster to the components. Kinds that they know have their usual names.
type View map[string][]plan.Object

func (v View) Kinds() []string { return slices.Sorted(maps.Keys(v)) }

func (v View) List(kind, namespace string) []plan.Object {
	if namespace == "" {
		return v[kind]
	}
	return slices.DeleteFunc(slices.Clone(v[kind]), func(obj plan.Object) bool { return obj.GetNamespace() != namespace })
}

// Add sets the objects of a kind.
func (v View) Add(kind schema.GroupVersionKind, objects []plan.Object) {
	slices.SortFunc(objects, func(a, b plan.Object) int {
		return strings.Compare(a.GetNamespace()+"/"+a.GetName(), b.GetNamespace()+"/"+b.GetName())
	})
	for i, obj := range objects {
		if plan.KindOf(obj).Kind == "" { // an informer leaves out the kind
			objects[i] = apicalls.Copy(obj)
			objects[i].GetObjectKind().SetGroupVersionKind(kind)
		}
	}
	if kind == ClassKind { // every claim gets a volume, even if the class has no provisioner
		for i, obj := range objects {
			class := obj.DeepCopyObject().(*storagev1.StorageClass)
			class.Provisioner = Name
			objects[i] = class
		}
	}
	if slices.Contains(Typed, kind) {
		v[kind.Kind] = objects
	} else {
		v[kind.String()] = objects
	}
}

// RootCertificate is a ConfigMap that every namespace has in a real cluster.
const RootCertificate = "kube-root-ca.crt"

// HasSource reports whether a Secret, a ConfigMap or a CSIDriver exists that a pod needs.
func (v View) HasSource(ref plan.Ref) bool {
	ref.Kind = schema.FromAPIVersionAndKind(ref.APIVersion, ref.Kind).String()
	return ref.Name == RootCertificate || Find(v, ref) != nil
}

// Find returns an object as the cluster stores it, or nil.
func Find(view components.View, ref plan.Ref) plan.Object {
	for _, obj := range view.List(ref.Kind, ref.Namespace) {
		if obj.GetName() == ref.Name {
			return obj
		}
	}
	return nil
}

// controlledBy returns the objects of a kind that an owner controls.
func controlledBy(view components.View, owner plan.Object, kind string) (found []plan.Object) {
	for _, obj := range view.List(kind, owner.GetNamespace()) {
		if metav1.IsControlledBy(obj, owner) {
			found = append(found, obj)
		}
	}
	return found
}

// List lists the objects of a kind. Of kinds that the components do not know it lists the metadata.
func List(ctx context.Context, c client.Client, kind schema.GroupVersionKind) (objects []plan.Object, err error) {
	listKind := kind.GroupVersion().WithKind(kind.Kind + "List")
	var all runtime.Object = &metav1.PartialObjectMetadataList{}
	if slices.Contains(Typed, kind) {
		if all, err = c.Scheme().New(listKind); err != nil {
			return nil, fmt.Errorf("%w: %s", err, adviceOnScheme(kind))
		}
	}
	all.GetObjectKind().SetGroupVersionKind(listKind)
	if err := c.List(ctx, all.(client.ObjectList)); err != nil {
		return nil, err
	}
	return objects, meta.EachListItem(all, func(obj runtime.Object) error {
		obj.GetObjectKind().SetGroupVersionKind(kind)
		objects = append(objects, obj.(plan.Object))
		return nil
	})
}

// Plan plans a workload.
func Plan(view components.View, workload plan.Object, now time.Time) (workloads.Result, error) {
	kind, found := workloads.Find(plan.KindOf(workload).Kind)
	if !found {
		return workloads.Result{}, nil
	}
	return kind.Plan(workload, workloads.Observed{Now: now, List: func(kind string) []plan.Object {
		if !apiserver.HasNamespaces(kind) {
			return view.List(kind, "")
		}
		return view.List(kind, workload.GetNamespace())
	}})
}
