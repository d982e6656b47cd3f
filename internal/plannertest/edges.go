package plannertest

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/plan/plantest"
)

// Edges lists the values that drawn snapshots must have, by the JSON path of their field. A path
// begins in the workload, with "policy", or with the kind of other objects. It has no list indexes:
//
//	"spec.replicas":    {Unset, 0, 1},
//	"policy.burst":     {Unset, 1},
//	"Pod.status.phase": {"Failed", "Unknown"},
type Edges map[string][]any

const (
	Unset = "(unset)" // the JSON lacks the field
	Set   = "(set)"   // the field has any value
)

// CheckEdges fails if the Subject never draws one of the values. A property says nothing about a
// value that does not occur. The seeds are fixed.
func CheckEdges(t *testing.T, subject plantest.Subject, edges Edges) {
	t.Helper()
	const snapshots = 1_000 // a third of what a World draws at its full size
	missing := maps.Clone(edges)
	for seed := 0; seed < snapshots && len(missing) > 0; seed++ {
		drawn := valuesOf(t, rapid.Custom(subject.Draw).Example(seed))
		for path, values := range missing {
			missing[path] = generic.Without(values, func(value any) bool {
				return slices.Contains(drawn[path], fmt.Sprint(value)) || value == Unset && drawn[path] == nil
			})
			if len(missing[path]) == 0 {
				delete(missing, path)
			}
		}
	}
	for _, path := range slices.Sorted(maps.Keys(missing)) {
		t.Errorf("%s is never %v in %d snapshots", path, missing[path], snapshots)
	}
}

// fieldValues are the values of a snapshot as text, by their paths.
type fieldValues map[string][]string

func valuesOf(t *testing.T, at plantest.Snapshot) fieldValues {
	roots := map[string]any{"": at.Workload, "policy": at.Policy}
	for _, kind := range at.Server.Kinds() {
		roots[kind] = at.List(kind)
	}
	data, err := json.Marshal(roots)
	if err != nil {
		t.Fatal(err)
	}
	decoder := json.NewDecoder(bytes.NewReader(data))
	decoder.UseNumber()
	var tree any
	if err := decoder.Decode(&tree); err != nil {
		t.Fatal(err)
	}
	values := fieldValues{}
	values.add("", tree)
	return values
}

func (v fieldValues) add(path string, value any) {
	switch value := value.(type) {
	case nil:
		return
	case map[string]any:
		for name, child := range value {
			v.add(strings.TrimPrefix(path+"."+name, "."), child)
		}
	case []any:
		for _, item := range value {
			v.add(path, item)
		}
	default:
		v[path] = append(v[path], fmt.Sprint(value))
	}
	v[path] = append(v[path], Set)
}
