package sim

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/owners"
	"github.com/kubeplan/kubeplan/plan"
)

// changes are what the caches of a host show for the first time, sorted by whom it concerns. The
// namespace "" stands for all namespaces.
type changes struct {
	workloads  map[types.NamespacedName]bool // they have changed, or an object below them has
	everyone   map[string]bool               // namespaces with a change that may concern any workload
	namespaces map[string]bool               // with any change
	// direct has the UIDs of the changed workloads and of the controllers of other changed objects.
	// It has "" if an object without a controller has changed, or one of a kind in ObservesAll.
	direct map[types.UID]bool
	// followed are the controllers whose workloads are known already.
	followed map[plan.Ref]bool
}

// concern reports whether a workload has to be planned again.
func (c *changes) concern(name types.NamespacedName, w *workload) bool {
	switch {
	case w.RefusedRounds > 0: // it waits longer each time, unless its own objects change
		return c.direct[w.uid] || c.direct[""]
	case w.hasActed:
		return len(c.namespaces) > 0
	case w.hasWaits && c.namespaces[name.Namespace]: // it may wait for an object of another workload
		return true
	}
	return c.workloads[name] || c.everyone[name.Namespace] || c.everyone[""] && w.readsCluster
}

// differences returns one write for each object of a kind that differs between two moments.
func (c *Cluster) differences(kind string, from, to moment) (found []Write) {
	places := map[types.NamespacedName]int{}
	for _, w := range c.log[min(from.writes, to.writes):to.writes] {
		if w.Object().GetObjectKind().GroupVersionKind().Kind != kind {
			continue
		}
		if at, isKnown := places[objects.NameOf(w.Object())]; isKnown {
			found[at].After = w.After
		} else {
			places[objects.NameOf(w.Object())], found = len(found), append(found, w)
		}
	}
	return slices.DeleteFunc(found, func(w Write) bool { return w.Before == nil && w.After == nil })
}

// sort finds out whom some writes concern.
func (h *host) sort(writes []Write) *changes {
	if len(writes) == 0 {
		return &changes{}
	}
	c := &changes{
		workloads: map[types.NamespacedName]bool{}, everyone: map[string]bool{}, namespaces: map[string]bool{},
		direct: map[types.UID]bool{}, followed: map[plan.Ref]bool{},
	}
	for _, w := range writes {
		for _, obj := range []plan.Object{w.Before, w.After} {
			if obj != nil {
				h.add(c, obj)
			}
		}
	}
	return c
}

func (h *host) add(c *changes, obj plan.Object) {
	namespace, controller := obj.GetNamespace(), metav1.GetControllerOfNoCopy(obj)
	c.namespaces[namespace] = true
	kind := obj.GetObjectKind().GroupVersionKind().Kind
	isOwnKind := kind == h.kind.Name
	switch {
	case isOwnKind:
		c.direct[obj.GetUID()], c.workloads[objects.NameOf(obj)] = true, true
	case controller != nil:
		c.direct[controller.UID] = true
	default:
		c.direct[""] = true
	}
	switch {
	case h.observesAll(kind):
		c.direct[""], c.everyone[namespace] = true, true
	case isOwnKind && (h.isBuiltIn || h.kind.Name == "Pod"):
	case controller == nil || namespace == "" || !h.isBuiltIn:
		// A workload may adopt the object, or it is a node. Of other planners, nothing is known but
		// that they read their namespace.
		c.everyone[namespace] = true
	default:
		ref := plan.Ref{Kind: controller.Kind, Namespace: namespace, Name: controller.Name, UID: controller.UID}
		if c.followed[ref] {
			return
		}
		c.followed[ref] = true
		chain, _ := owners.Up(obj, h.stored)
		for _, link := range append(chain, obj) {
			if above := metav1.GetControllerOfNoCopy(link); above != nil && above.Kind == h.kind.Name {
				c.workloads[types.NamespacedName{Namespace: namespace, Name: above.Name}] = true
			}
		}
	}
}

// stored returns an object of the API server, or nil.
func (c *Cluster) stored(ref plan.Ref) plan.Object {
	obj, _ := c.server.Get(ref)
	return obj
}
