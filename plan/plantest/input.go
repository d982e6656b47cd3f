package plantest

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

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
		if kind.IsBuiltIn() || isNil(workload) {
			return kind.Plan(workload, observed)
		}
		return planWithCopies(kind, workload, observed)
	}
}

func isNil(workload plan.Object) bool { return workload == nil || reflect.ValueOf(workload).IsNil() }

// planWithCopies gives the planner copies, and compares them with the originals afterward. The
// states of a history share their objects. So a change of an original would rewrite the past, and
// the counterexample would be a history that cannot happen.
func planWithCopies(kind workloads.Kind, workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
	givenWorkload := generic.DeepCopy(workload)
	given, givenLists := withCopies(observed)
	before := encodeRemembered(given)

	result, err := kind.Plan(givenWorkload, given)

	change := findChange([]plan.Object{workload}, []plan.Object{givenWorkload})
	for _, kind := range slices.Sorted(maps.Keys(givenLists)) {
		if change == "" {
			change = findChange(observed.List(kind), givenLists[kind])
		}
	}
	if change == "" && !bytes.Equal(encodeRemembered(given), before) {
		change = "change a copy of Observed.Undone or Observed.Memory"
	}
	if change != "" {
		return workloads.Result{}, fmt.Errorf("%w: %s", errChangedInput, change)
	}
	return result, err
}

// withCopies returns an Observed that lists copies, and the lists that it has returned so far.
func withCopies(observed workloads.Observed) (given workloads.Observed, givenLists map[string][]plan.Object) {
	given, givenLists = observed, map[string][]plan.Object{}
	given.Undone = slices.Clone(observed.Undone)
	given.List = func(kind string) []plan.Object {
		if _, isCopied := givenLists[kind]; !isCopied {
			givenLists[kind] = deepCopies(observed.List(kind))
		}
		return givenLists[kind]
	}
	return given, givenLists
}

// encodeRemembered shows a change of Undone or Memory. The objects of actions are encoded as
// protobuf where that is possible: as JSON, they take a tenth of the time of all checks.
func encodeRemembered(observed workloads.Observed) []byte {
	values := []any{observed.Memory}
	for _, u := range observed.Undone {
		switch a := u.Action.(type) {
		case plan.Create:
			values = append(values, u.Refusal, a.Object)
		case plan.Update:
			values = append(values, u.Refusal, a.Before, a.After)
		case plan.UpdateStatus:
			values = append(values, u.Refusal, a.Before, a.After)
		default:
			values = append(values, u)
		}
	}
	var data []byte
	for _, value := range values {
		message, isProtobuf := value.(interface{ Marshal() ([]byte, error) })
		// A type that embeds a type of Kubernetes has the method, which leaves out its own fields.
		if v := reflect.ValueOf(value); isProtobuf && v.Kind() == reflect.Pointer && !v.IsNil() && isOfKubernetes(v.Type().Elem()) {
			encoded, _ := message.Marshal()
			data = append(data, encoded...)
		} else {
			data = append(data, compact(value)...)
		}
	}
	return data
}

func isOfKubernetes(t reflect.Type) bool { return strings.HasPrefix(t.PkgPath(), "k8s.io/") }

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
		if !isIdentical(original, copies[i]) {
			return fmt.Sprintf("call DeepCopy on an object before you change it, and slices.Clone on its list. The change in memory was: %s",
				plan.Update{Before: original, After: copies[i]})
		}
	}
	return ""
}
