package refusals

import (
	"maps"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/plan"
)

// This file does what plan.IsRefused and plan.RetryLast do, without comparing each object with each
// refusal. A quota can cause a refusal for each of 5,000 nodes.

// Places returns where the last refusal for each key stands in undone, counted from 1. So a key
// without a refusal has the place 0. keyOf returns false for an action that does not count.
func Places[K comparable](undone []plan.Undone, keyOf func(plan.Action) (K, bool)) (places map[K]int) {
	for i, u := range undone {
		if u.Refusal == nil {
			continue
		}
		if key, counts := keyOf(u.Action); counts {
			if places == nil {
				places = map[K]int{}
			}
			places[key] = i + 1
		}
	}
	return places
}

// ByTarget returns the places by the targets of the actions.
func ByTarget(undone []plan.Undone) map[plan.Ref]int {
	return Places(undone, func(a plan.Action) (plan.Ref, bool) { return a.Target(), true })
}

// Sorted returns the items without a refusal, and then the others, the oldest refusal first. It
// does not change the list.
func Sorted[T any](items []T, placeOf func(T) int) []T {
	if !slices.ContainsFunc(items, func(item T) bool { return placeOf(item) > 0 }) {
		return items
	}
	byPlace := generic.GroupBy(items, placeOf)
	sorted := make([]T, 0, len(items))
	for _, place := range slices.Sorted(maps.Keys(byPlace)) {
		sorted = append(sorted, byPlace[place]...)
	}
	return sorted
}

// Objects has the places of the refusals of existing objects.
type Objects map[objectKey]int

// objectKey identifies an object as plan.Targets does.
type objectKey struct {
	uid  types.UID
	name string // only without a UID
}

func keyOf(uid types.UID, name string) objectKey {
	if uid != "" {
		return objectKey{uid: uid}
	}
	return objectKey{name: name}
}

// Of returns the objects for which an action of the type A was refused. plan.Action stands for all
// types.
func Of[A plan.Action](undone []plan.Undone) Objects {
	return Places(undone, func(a plan.Action) (objectKey, bool) {
		_, counts := a.(A)
		target := a.Target()
		return keyOf(target.UID, target.Name), counts
	})
}

// Has reports whether there is a refusal for an object.
func (o Objects) Has(obj metav1.Object) bool { return o[keyOf(obj.GetUID(), obj.GetName())] > 0 }

// Last moves the objects to the end for which an action of the type A was refused.
func Last[A plan.Action, T metav1.Object](objects []T, undone []plan.Undone) []T {
	places := Of[A](undone)
	if len(places) == 0 {
		return objects
	}
	return Sorted(objects, func(obj T) int { return places[keyOf(obj.GetUID(), obj.GetName())] })
}
