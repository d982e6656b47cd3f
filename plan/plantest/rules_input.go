package plantest

import (
	"encoding/json"
	"errors"
	"reflect"
	"runtime"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"pgregory.net/rapid"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// This file has the rules about how a planner treats its input.

func (s Subject) checkInputStays(t *rapid.T) {
	at := s.draw(t)
	kind := s.Kind(at.Policy)
	if _, err := planWithCopies(kind, at.Workload, at.observed()); err != nil {
		t.Fatalf("%v\n%#v", err, at)
	}
	// All of this stays in use until the plan is made: the plan cannot get the same memory by
	// chance.
	known := map[uintptr]bool{}
	inputs := []any{at.Workload, allObjects(at.Server), at.Undone, at.Memory}
	addresses(reflect.ValueOf(inputs), func(address uintptr) { known[address] = true })
	result, _ := kind.Plan(at.Workload, at.observed())
	runtime.KeepAlive(inputs)
	addresses(reflect.ValueOf(result), func(address uintptr) {
		if known[address] {
			t.Fatalf("the result shares memory with the input: call DeepCopy on each object that an action contains:\n%s", text(result))
		}
	})
}

// addresses visits all memory that can be modified through a value.
func addresses(v reflect.Value, visit func(uintptr)) {
	switch v.Kind() {
	case reflect.Pointer:
		if !v.IsNil() && v.Type().Elem().Size() > 0 {
			visit(v.Pointer())
			addresses(v.Elem(), visit)
		}
	case reflect.Interface:
		addresses(v.Elem(), visit)
	case reflect.Slice:
		if v.Cap() > 0 {
			visit(v.Pointer())
		}
		for i := range v.Len() {
			addresses(v.Index(i), visit)
		}
	case reflect.Map:
		if !v.IsNil() {
			visit(v.Pointer())
		}
		for entries := v.MapRange(); entries.Next(); {
			addresses(entries.Value(), visit)
		}
	case reflect.Struct:
		for i := range v.NumField() {
			if v.Type().Field(i).IsExported() {
				addresses(v.Field(i), visit)
			}
		}
	}
}

// checkInputOrder shuffles the lists and leaves out the kinds of the objects, as typed clients do.
// It plans a few times, since the order of Go's maps changes from one loop to the next.
func (s Subject) checkInputOrder(t *rapid.T) {
	at := s.draw(t)
	first := s.mustPlan(t, at)
	kind := s.Kind(at.Policy)
	for range 4 {
		observed := at.observed()
		observed.List = func(kind string) []plan.Object {
			list := slices.Clone(at.List(kind))
			if len(list) > 0 {
				list = rapid.Permutation(list).Draw(t, "order")
			}
			for i, obj := range list {
				list[i] = generic.DeepCopy(obj)
				if kind == at.Workload.GetObjectKind().GroupVersionKind().Kind || kind == plan.KindOf(at.Workload).Kind {
					continue
				}
				list[i].GetObjectKind().SetGroupVersionKind(schema.GroupVersionKind{})
			}
			return list
		}
		again, err := kind.Plan(at.Workload, observed)
		if err != nil {
			t.Fatalf("another order of the same objects gets no plan: %v\n%#v", err, at)
		}
		if compact(again) != compact(first) {
			t.Fatalf("the plan depends on the order of a list or a map, or on the TypeMeta of an observed object. "+
				"Sort a clone of each list. With the same objects in another order, %s\n%#v", describePlans(again, first), at)
		}
	}
}

func (s Subject) checkInvalid(t *rapid.T) {
	at := s.Draw(t)
	kind := s.Kind(at.Policy).Name
	missing := strings.ToLower(kind[:1]) + kind[1:]
	mistakes := []string{missing}
	for name := range s.Invalid {
		mistakes = append(mistakes, name)
	}
	slices.Sort(mistakes)
	mistake := rapid.SampledFrom(mistakes).Draw(t, "mistake")
	w := s.wrapped
	mayReturnEarly := w != nil && w.plannerRefuses(mistake) && !w.callsPlannerDirectly(at)
	list := at.List
	if mistake == missing {
		at.Workload = reflect.Zero(reflect.TypeOf(at.Workload)).Interface().(plan.Object)
	} else {
		s.Invalid[mistake](&at)
	}
	observed := workloads.Observed{Now: at.Now, List: list}
	if mayReturnEarly && !w.callsPlanner(at.Policy, at.Workload, observed) {
		return // a wrapper may return before the planner validates
	}
	result, err := s.Kind(at.Policy).Plan(at.Workload, observed)
	if !slices.ContainsFunc(fieldErrors(err), func(e *field.Error) bool { return e.Field == mistake }) {
		t.Fatalf("%s is invalid, so Plan has to return a field.ErrorList as an aggregate that names it, but the error is: %v",
			mistake, err)
	}
	if len(result.Actions)+len(result.Events) > 0 || !result.Wake.IsZero() {
		t.Fatalf("there is a plan beside the error %v:\n%s", err, text(result))
	}
}

// fieldErrors returns each field.Error of an error that is an Aggregate.
func fieldErrors(err error) (found []*field.Error) {
	var many interface{ Errors() []error }
	if !errors.As(err, &many) {
		return nil
	}
	for _, err := range many.Errors() {
		if one, isOfField := errors.AsType[*field.Error](err); isOfField {
			found = append(found, one)
		}
	}
	return found
}

func (s Subject) checkDefaults(t *rapid.T) {
	if s.Defaults == nil {
		return
	}
	at := s.draw(t)
	written := at
	written.Workload = generic.DeepCopy(at.Workload)
	s.Defaults(written.Workload)
	unset, set := s.mustPlan(t, at), s.mustPlan(t, written)
	if effects(at, unset) != effects(at, set) {
		t.Fatalf("an unset field has to mean the same as its default. With the defaults written (%s), %s\n%#v",
			differences("", written.Workload, at.Workload), describePlans(set, unset), at)
	}
}

// effects tells what a plan does. Writes to the workload contain the workload as it was given, so
// only their changes count.
func effects(at Snapshot, result workloads.Result) string {
	lines := []string{result.Wake.String(), compact(result.Events)}
	for _, a := range result.Actions {
		if a.Target() == plan.RefTo(at.Workload) {
			lines = append(lines, a.String())
		} else {
			lines = append(lines, compact(a))
		}
	}
	return strings.Join(lines, "\n")
}

// checkJSON writes down and reads again what a host may have to keep: the actions, what was not
// done, and the memory.
func (s Subject) checkJSON(t *rapid.T) {
	at := s.draw(t)
	result := s.mustPlan(t, at)
	for _, a := range result.Actions {
		first := compact(a)
		again, err := plan.UnmarshalAction([]byte(first))
		if err != nil || again.String() != a.String() || again.Target() != a.Target() {
			t.Fatalf("%q comes back as %v (%v)", a, again, err)
		}
	}
	restarted := at
	restarted.Undone = nil
	err := json.Unmarshal([]byte(compact(at.Undone)), &restarted.Undone)
	if err != nil {
		t.Fatal(err)
	}
	// Without DecodeMemory, no host can save the memory. It keeps the value itself.
	if decode := s.Kind(at.Policy).DecodeMemory; at.Memory != nil && decode != nil {
		if restarted.Memory, err = decode([]byte(compact(at.Memory))); err != nil {
			t.Fatal(err)
		}
	}
	if again := s.mustPlan(t, restarted); compact(again) != compact(result) {
		t.Fatalf("the Memory or the Undone lose something in JSON: export their fields. After a restart, %s\n%#v",
			describePlans(again, result), at)
	}
}
