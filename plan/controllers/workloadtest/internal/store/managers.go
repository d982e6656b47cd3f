package store

import (
	"context"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
)

// ReturnsManagedFields reports whether a builder has WithReturnManagedFields. A builder has no
// getter, so this function lets its client read an object that has managed fields. A fake client
// adds an unknown kind to the user's scheme, so pass one that is known, or that the operator reads.
func ReturnsManagedFields(builder fake.ClientBuilder, kind schema.GroupVersionKind) bool {
	probe := &unstructured.Unstructured{}
	probe.SetGroupVersionKind(kind)
	probe.SetName("probe")
	probe.SetManagedFields([]metav1.ManagedFieldsEntry{{Manager: "probe"}})
	builder.WithInterceptorFuncs(interceptor.Funcs{})
	builder.WithObjectTracker(&Tracker{write: write{response: probe}})
	err := builder.Build().Get(context.Background(), client.ObjectKeyFromObject(probe), probe)
	return err == nil && len(probe.GetManagedFields()) > 0
}

// hideUpdates leaves only the managed fields of applies, which are all that ExtractDeployment and
// similar functions read. The other entries differ from those of an API server: they lack the field
// owner of a create, and the subresource of a status. An operator would take them for the changes
// of somebody else.
func (s *Store) hideUpdates(obj client.Object) {
	entries := obj.GetManagedFields()
	if s.options.ShowsUpdates || !slices.ContainsFunc(entries, isUpdate) {
		return
	}
	var shown []metav1.ManagedFieldsEntry // nil without entries, as in an object that is read
	for _, entry := range entries {
		if !isUpdate(entry) {
			shown = append(shown, entry)
		}
	}
	obj.SetManagedFields(shown)
}

// restoreUpdates adds the hidden entries again, if a patch has sent back the others.
func (s *Store) restoreUpdates(before, after client.Object) {
	sent := after.GetManagedFields()
	if s.options.ShowsUpdates || !slices.ContainsFunc(sent, isApply) || slices.ContainsFunc(sent, isUpdate) {
		return
	}
	hidden := slices.DeleteFunc(slices.Clone(before.GetManagedFields()), isApply)
	after.SetManagedFields(slices.Concat(sent, hidden))
}

func isApply(entry metav1.ManagedFieldsEntry) bool {
	return entry.Operation == metav1.ManagedFieldsOperationApply
}

func isUpdate(entry metav1.ManagedFieldsEntry) bool {
	return entry.Operation == metav1.ManagedFieldsOperationUpdate
}
