package local

import (
	"encoding/json"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/util/strategicpatch"

	"github.com/kubeplan/kubeplan/plan"
)

// onStored returns an update that makes only the change from Before to After, as a patch does. A
// wrapper may have shown the planner a changed copy, which must not reach the store. In any other
// case, such as a conflict, the update stays as it is, and the store answers it.
func (s server) onStored(update plan.Update) plan.Update {
	stored, err := s.host.Store.Get(update.Target())
	isCurrent := err == nil && stored.GetResourceVersion() == update.After.GetResourceVersion()
	if !isCurrent || equality.Semantic.DeepEqual(stored, update.Before) {
		return update
	}
	if patched, err := patch(stored, update.Before, update.After); err == nil { // it fails for a custom resource
		update.Before, update.After = stored, patched
	}
	return update
}

// patch applies the difference between two objects to a third one. The three-way merge of
// "kubectl apply" would not do: it also writes the fields that before and after have in common.
func patch(stored, before, after plan.Object) (plan.Object, error) {
	var data [3][]byte
	for i, obj := range []plan.Object{stored, before, after} {
		var err error
		if data[i], err = json.Marshal(obj); err != nil {
			return nil, err
		}
	}
	difference, err := strategicpatch.CreateTwoWayMergePatch(data[1], data[2], stored)
	if err != nil {
		return nil, err
	}
	patched, err := strategicpatch.StrategicMergePatch(data[0], difference, stored)
	if err != nil {
		return nil, err
	}
	return plan.Decode(patched)
}
