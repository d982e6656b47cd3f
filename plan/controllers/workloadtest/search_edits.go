package workloadtest

import (
	"context"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubeplan/kubeplan/plan/controllers/internal/apicalls"
	"github.com/kubeplan/kubeplan/plan/controllers/workloadtest/internal/cluster"
	"github.com/kubeplan/kubeplan/plan/controllers/workloadtest/internal/history"
	"github.com/kubeplan/kubeplan/plan/controllers/workloadtest/internal/state"
)

// apply applies an edit as kubectl apply does: it changes the fields that differ from what was
// applied last.
func (w *world) apply(edit client.Object, h *history.History) error {
	edited := apicalls.Copy(edit)
	ctx, kind, name := context.Background(), w.store.KindOf(edited), w.nameInHistory(edited)
	if edited.GetDeletionTimestamp() != nil {
		delete(w.applied, name)
		if slices.Contains(edited.GetFinalizers(), metav1.FinalizerOrphanDependents) {
			h.Tell("a user deletes %s, and orphans its dependents", name)
			orphan := client.PropagationPolicy(metav1.DeletePropagationOrphan)
			return client.IgnoreNotFound(w.writing.Delete(ctx, edited, orphan))
		}
		h.Tell("a user deletes %s", name)
		return client.IgnoreNotFound(w.writing.Delete(ctx, edited))
	}
	last, next := w.applied[name], manifest(edited)
	w.applied[name] = next
	if w.store.Get(kind, client.ObjectKeyFromObject(edited)) == nil {
		h.Tell("a user creates %s", name)
		edited.SetResourceVersion("")
		err := w.writing.Create(ctx, edited)
		w.noteFinalizers(edited)
		return err
	}
	if last == nil { // the operator has created the object
		last = &unstructured.Unstructured{Object: map[string]any{}}
	}
	changes := state.ChangesOf(w.states.FieldsOf(kind, last), w.states.FieldsOf(kind, next))
	h.Tell("a user changes %s%s", name, state.DescribeChanges(changes, nil))
	patch, err := client.MergeFrom(last).Data(next)
	if err != nil {
		return err
	}
	return w.writing.Patch(ctx, edited, client.RawPatch(types.MergePatchType, patch))
}

// manifest returns what a user writes into the file of an object.
func manifest(obj client.Object) client.Object {
	content, err := cluster.AsJSON[map[string]any](obj)
	if err != nil {
		content = map[string]any{} // the fake client refuses the object
	}
	for _, key := range []string{"apiVersion", "kind", "metadata", "status"} {
		delete(content, key)
	}
	file := &unstructured.Unstructured{Object: content}
	file.SetNamespace(obj.GetNamespace())
	file.SetName(obj.GetName())
	file.SetLabels(obj.GetLabels())
	file.SetAnnotations(obj.GetAnnotations())
	return file
}
