package guard

import (
	"cmp"
	"slices"
	"sync"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/plan"
)

// snapshotOf returns an Observed.List that reads each kind only once. The cache changes at any
// time, and a check that read it again would judge other objects than those that the planner saw.
//
// The objects are sorted, because the cache returns them in the order of a map. A wrapper may put
// that order into the template, and repetitions with one snapshot could not show it.
func snapshotOf(list func(kind string) []plan.Object) func(kind string) []plan.Object {
	var mu sync.Mutex // a wrapper may list from several goroutines
	byKind := map[string][]plan.Object{}
	return func(kind string) []plan.Object {
		mu.Lock()
		defer mu.Unlock()
		objects, isRead := byKind[kind]
		if !isRead {
			objects = sortedByName(list(kind))
			byKind[kind] = objects
		}
		return slices.Clone(objects) // callers filter in place
	}
}

func sortedByName(objects []plan.Object) []plan.Object {
	return slices.SortedFunc(slices.Values(objects), func(a, b plan.Object) int {
		return cmp.Or(cmp.Compare(a.GetName(), b.GetName()), cmp.Compare(a.GetNamespace(), b.GetNamespace()))
	})
}

// controlled returns the objects of a kind that the resource controls, in the workload's namespace.
func (r *round) controlled(kind string) []plan.Object {
	return slices.DeleteFunc(r.Observed.List(kind), func(obj plan.Object) bool { return !metav1.IsControlledBy(obj, r.Resource) })
}
