// Package apicalls turns the actions of a plan into calls of a controller-runtime client.
package apicalls

import (
	"context"
	"fmt"
	"reflect"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/json"
	"k8s.io/apimachinery/pkg/util/resourceversion"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubeplan/kubeplan/plan"
)

// Send carries out an action. It returns the object as the API server has stored it, or nil after a
// deletion or a binding. The options apply only to a deletion.
func Send(ctx context.Context, c client.Client, action plan.Action, options ...client.DeleteOption) (plan.Object, error) {
	switch a := action.(type) {
	case plan.Create:
		obj := Copy(a.Object)
		return obj, c.Create(ctx, obj)
	case plan.Update:
		return update(ctx, c, a)
	case plan.UpdateStatus:
		obj := Copy(a.After)
		return obj, c.Status().Patch(ctx, obj, PatchFrom(a.Before))
	case plan.Delete:
		return nil, remove(ctx, c, a, options)
	case plan.Bind:
		return nil, bind(ctx, c, a)
	}
	return nil, fmt.Errorf("cannot be sent: %s", action)
}

// Copy returns a copy of an object, into which a client may write its answer.
func Copy(obj plan.Object) client.Object { return obj.DeepCopyObject().(client.Object) }

// PatchFrom returns the patch from an old version of an object to a new one. The patch contains the
// UID of the new version, and its resourceVersion if it has one. The API server checks both.
//
// A strategic merge patch keeps the owners and finalizers that others have added in the meantime.
// Only built-in kinds support it.
func PatchFrom(before plan.Object) client.Patch {
	base := Copy(before)
	base.SetUID("")
	base.SetResourceVersion("")
	if isBuiltIn(base) {
		return client.StrategicMergeFrom(base)
	}
	return client.MergeFrom(base)
}

func isBuiltIn(obj plan.Object) bool {
	return strings.HasPrefix(reflect.TypeOf(obj).Elem().PkgPath(), "k8s.io/api/")
}

func update(ctx context.Context, c client.Client, a plan.Update) (plan.Object, error) {
	obj, patch := Copy(a.After), PatchFrom(a.Before)
	switch {
	case obj.GetResourceVersion() != "" || slices.Equal(a.Before.GetFinalizers(), obj.GetFinalizers()):
	case !isBuiltIn(obj): // a merge patch replaces the whole list, so nobody may have changed it
		obj.SetResourceVersion(a.Before.GetResourceVersion())
	case len(obj.GetFinalizers()) == 0:
		data, err := patch.Data(obj)
		if err == nil {
			data, err = namingFinalizers(data, a.Before.GetFinalizers())
		}
		if err != nil {
			return nil, err
		}
		patch = client.RawPatch(types.StrategicMergePatchType, data)
	}
	return obj, c.Patch(ctx, obj, patch)
}

// namingFinalizers makes a strategic merge patch name the finalizers that it removes. If none is
// left, the computed patch has "finalizers: null". That would also remove one that was just added.
func namingFinalizers(patch []byte, removed []string) ([]byte, error) {
	var fields map[string]any
	if err := json.Unmarshal(patch, &fields); err != nil {
		return nil, err
	}
	unstructured.RemoveNestedField(fields, "metadata", "finalizers")
	if err := unstructured.SetNestedStringSlice(fields, removed, "metadata", "$deleteFromPrimitiveList/finalizers"); err != nil {
		return nil, err
	}
	return json.Marshal(fields)
}

// Named returns an object that has nothing but its kind and its name. It is typed if possible: a
// client that reads its own writes would start a second cache for an unstructured object.
func Named(scheme *runtime.Scheme, ref plan.Ref) client.Object {
	kind := schema.FromAPIVersionAndKind(ref.APIVersion, ref.Kind)
	typed, _ := scheme.New(kind) // nil if the scheme lacks the kind
	obj, isTyped := typed.(client.Object)
	if !isTyped {
		obj = &unstructured.Unstructured{}
	}
	obj.GetObjectKind().SetGroupVersionKind(kind)
	obj.SetNamespace(ref.Namespace)
	obj.SetName(ref.Name)
	return obj
}

// Preconditions returns the preconditions of a deletion, or nil.
func Preconditions(a plan.Delete) *metav1.Preconditions {
	var preconditions metav1.Preconditions
	if a.Object.UID != "" { // the objects of a fake client may have none
		preconditions.UID = &a.Object.UID
	}
	if a.ResourceVersion != "" {
		preconditions.ResourceVersion = &a.ResourceVersion
	}
	if preconditions == (metav1.Preconditions{}) {
		return nil
	}
	return &preconditions
}

func remove(ctx context.Context, c client.Client, a plan.Delete, options []client.DeleteOption) error {
	all := &client.DeleteOptions{Preconditions: Preconditions(a)}
	if a.Propagation != "" {
		all.PropagationPolicy = &a.Propagation
	}
	return c.Delete(ctx, Named(c.Scheme(), a.Object), all.ApplyOptions(options))
}

func bind(ctx context.Context, c client.Client, a plan.Bind) error {
	meta := metav1.ObjectMeta{Namespace: a.Object.Namespace, Name: a.Object.Name, UID: a.Object.UID}
	if a.Object.Kind == "PersistentVolumeClaim" {
		claim := &corev1.PersistentVolumeClaim{ObjectMeta: meta}
		patch := PatchFrom(claim)
		claim.Spec.VolumeName = a.To.Name
		return c.Patch(ctx, claim, patch)
	}
	return c.SubResource("binding").Create(ctx, &corev1.Pod{ObjectMeta: meta}, &corev1.Binding{
		ObjectMeta: metav1.ObjectMeta{UID: a.Object.UID},
		Target:     corev1.ObjectReference{APIVersion: a.To.APIVersion, Kind: a.To.Kind, Name: a.To.Name},
	})
}

// IsAtLeast compares two resourceVersions. It is false if one of them is empty.
func IsAtLeast(version, other string) bool {
	order, err := resourceversion.CompareResourceVersion(version, other)
	return err == nil && order >= 0
}
