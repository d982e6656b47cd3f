package controllers

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// renaming translates between a resource and a workload that has a name of its own. The planner
// sees the name of the workload in all references. The API server must see the name of the resource,
// or the garbage collector would not find the owner, and delete the pods and claims.
type renaming struct {
	kind     string
	uid      types.UID
	from, to string
}

// planRenamed calls a planner for the workload of a resource, and translates in both directions.
func planRenamed(
	planner workloads.Kind, resource, workload plan.Object, observed workloads.Observed,
) (workloads.Result, error) {
	if workload.GetName() == resource.GetName() {
		return planner.Plan(workload, observed)
	}
	in := renaming{kind: plan.KindOf(workload).Kind, uid: resource.GetUID()}
	out := in
	in.from, in.to = resource.GetName(), workload.GetName()
	out.from, out.to = in.to, in.from

	list := observed.List
	observed.List = func(kind string) []plan.Object { return mapped(list(kind), in.object) }
	observed.Undone = mapped(observed.Undone, func(u plan.Undone) plan.Undone {
		u.Action = in.action(u.Action)
		return u
	})
	result, err := planner.Plan(workload, observed)
	result.Actions = mapped(result.Actions, out.action)
	return result, err
}

func (n renaming) action(action plan.Action) plan.Action {
	switch a := withObjects(action, n.object).(type) {
	case plan.Update:
		if a.Live != nil {
			a.Live = new(n.ref(*a.Live))
		}
		return a
	case plan.Delete:
		a.Object = n.ref(a.Object)
		return a
	default:
		return a
	}
}

func (n renaming) ref(ref plan.Ref) plan.Ref {
	if ref.UID == n.uid {
		ref.Name = n.to
	}
	return ref
}

func (n renaming) object(obj plan.Object) plan.Object {
	owners := mapped(obj.GetOwnerReferences(), n.owner)
	if obj.GetUID() != n.uid && slices.Equal(owners, obj.GetOwnerReferences()) {
		return obj
	}
	obj = shallowCopy(obj)
	obj.SetOwnerReferences(owners)
	if obj.GetUID() == n.uid {
		obj.SetName(n.to)
	}
	return obj
}

// owner also renames a deleted resource of the same name, since the planner must not use its
// claims. Another resource may really have the name of the workload, so the two names are swapped.
func (n renaming) owner(ref metav1.OwnerReference) metav1.OwnerReference {
	switch {
	case ref.UID == n.uid, ref.Kind == n.kind && ref.Name == n.from:
		ref.Name = n.to
	case ref.Kind == n.kind && ref.Name == n.to:
		ref.Name = n.from
	}
	return ref
}

// withObjects returns an action in which a function has replaced each object.
func withObjects(action plan.Action, replace func(plan.Object) plan.Object) plan.Action {
	switch a := action.(type) {
	case plan.Create:
		a.Object = replace(a.Object)
		return a
	case plan.Update:
		a.Before, a.After = replace(a.Before), replace(a.After)
		return a
	case plan.UpdateStatus:
		a.Before, a.After = replace(a.Before), replace(a.After)
		return a
	}
	return action
}

func mapped[T any](items []T, change func(T) T) []T {
	items = slices.Clone(items)
	for i, item := range items {
		items[i] = change(item)
	}
	return items
}
