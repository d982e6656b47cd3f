package plantest

import (
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

var errChangedInput = errors.New("the planner or its wrapper has changed its input, which belongs to the host")

// guarded returns a planner that fails if it changes its input. A built-in planner without a
// wrapper is spared that cost: the rule about arguments covers it. Tests may pass a nil workload,
// which has no copy.
func guarded(kind workloads.Kind) planFunc {
	return func(workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
		if kind.IsBuiltIn() || workload == nil || reflect.ValueOf(workload).IsNil() {
			return kind.Plan(workload, observed)
		}
		return planWithCopies(kind, workload, observed)
	}
}

// planWithCopies gives the planner copies, and compares them with the originals afterward. The
// states of a history share their objects. So a change of an original would rewrite the past, and
// the counterexample would be a history that cannot happen.
func planWithCopies(kind workloads.Kind, workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
	given, givenWorkload, givenLists := observed, generic.DeepCopy(workload), map[string][]plan.Object{}
	given.Undone = slices.Clone(observed.Undone)
	given.List = func(kind string) []plan.Object {
		if _, isCopied := givenLists[kind]; !isCopied {
			givenLists[kind] = deepCopies(observed.List(kind))
		}
		return givenLists[kind]
	}
	remembered := func() string { return compact([]any{given.Undone, given.Memory}) }
	before := remembered()

	result, err := kind.Plan(givenWorkload, given)

	change := findChange([]plan.Object{workload}, []plan.Object{givenWorkload})
	for _, kind := range slices.Sorted(maps.Keys(givenLists)) {
		if change == "" {
			change = findChange(observed.List(kind), givenLists[kind])
		}
	}
	if change == "" && remembered() != before {
		change = "change a copy of Observed.Undone or Observed.Memory"
	}
	if change != "" {
		return workloads.Result{}, fmt.Errorf("%w: %s", errChangedInput, change)
	}
	return result, err
}

func deepCopies(objects []plan.Object) []plan.Object {
	copies := slices.Clone(objects)
	for i, obj := range objects {
		copies[i] = generic.DeepCopy(obj)
	}
	return copies
}

// findChange says how a list differs from its original, and what the fix is. It is empty if both
// are the same.
func findChange(originals, copies []plan.Object) string {
	for i, original := range originals {
		if copies[i] == nil || copies[i].GetName() != original.GetName() {
			return fmt.Sprintf("call slices.Clone before you filter or sort the list of %ss", plan.KindOf(original).Kind)
		}
		if !reflect.DeepEqual(original, copies[i]) {
			return fmt.Sprintf("call DeepCopy on an object, and slices.Clone on its list, before this change: %s",
				plan.Update{Before: original, After: copies[i]})
		}
	}
	return ""
}
