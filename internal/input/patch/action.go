package patch

import (
	"encoding/json"
	"maps"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/plan"
)

// OnStored returns an action that makes only the change from Before to After, as a patch does. A
// wrapper may have shown the planner a changed copy, which must not reach the store. In any other
// case, such as a conflict, the store answers as it would answer the original action.
func OnStored(action plan.Action, get func(plan.Ref) (plan.Object, error)) plan.Action {
	switch a := action.(type) {
	case plan.Update:
		if stored, err := get(a.Target()); err == nil && a.Before != nil {
			return updateOn(stored, a)
		}
	case plan.UpdateStatus:
		if stored, err := get(a.Target()); err == nil && a.Before != nil {
			return statusOn(stored, a)
		}
	}
	return action
}

func updateOn(stored plan.Object, update plan.Update) plan.Update {
	isCurrent := stored.GetResourceVersion() == update.After.GetResourceVersion()
	if !isCurrent || equality.Semantic.DeepEqual(stored, update.Before) {
		return update
	}
	data, err := Difference(stored, update.Before, update.After)
	if err != nil { // it fails for a custom resource
		return update
	}
	if patched, err := plan.Decode(data); err == nil {
		update.Before, update.After = stored, patched
	}
	return update
}

// statusOn corrects only the annotations, because the store takes nothing else beside the status.
// That also works for a custom resource, and costs far less than a patch of the whole object.
func statusOn(stored plan.Object, update plan.UpdateStatus) plan.UpdateStatus {
	if maps.Equal(stored.GetAnnotations(), update.Before.GetAnnotations()) {
		return update
	}
	var patched metav1.PartialObjectMetadata
	data, err := Difference(onlyAnnotations(stored), onlyAnnotations(update.Before), onlyAnnotations(update.After))
	if err != nil || json.Unmarshal(data, &patched) != nil {
		return update
	}
	update.Before, update.After = stored, generic.DeepCopy(update.After)
	update.After.SetAnnotations(patched.Annotations)
	return update
}

func onlyAnnotations(obj plan.Object) plan.Object {
	return &metav1.PartialObjectMetadata{ObjectMeta: metav1.ObjectMeta{Annotations: obj.GetAnnotations()}}
}
