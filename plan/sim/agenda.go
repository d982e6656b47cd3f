package sim

import (
	"maps"
	"reflect"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/internal/kube/scheduling"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/plan"
)

// When you change the simulation, a step must cost only what it changes. A component looks at its
// objects with visit or unsettled, and says which of them are settled. If its answer for an object
// depends on other objects, add a function to this file that puts the object back on the agenda.
// The order of the writes must stay, since saved sessions contain generated names. "go test
// ./internal/promise" checks that.

// agenda has the objects that a component has to look at, by kind. An object leaves the agenda when
// the component finds it settled, and comes back when it is written. Of a kind without an entry,
// all objects are on the agenda.
type agenda map[string]map[types.NamespacedName]item

// item is the stored version of an object, and the time until which it can wait, or zero.
type item struct {
	object plan.Object
	until  time.Time
}

func (a agenda) add(kind string, obj plan.Object) {
	if open := a[kind]; open != nil {
		open[objects.NameOf(obj)] = item{object: obj}
	}
}

// follow puts the object of a write on the agenda, unless it is gone.
func (a agenda) follow(kind string, w Write) {
	if w.After == nil {
		delete(a[kind], objects.NameOf(w.Before))
	} else {
		a.add(kind, w.After)
	}
}

func (a agenda) addAll(kind string) { delete(a, kind) }

// follower is the view of one component.
type follower struct {
	view
	cluster *Cluster
	agenda  agenda
}

func (f follower) Rules() *scheduling.Cluster { return f.cluster.rules }

func (f follower) HasAddress(address string) bool { return f.cluster.addresses[address] > 0 }

// Visit lets a component look at the objects on its agenda, and returns the earliest time to wake.
func (f follower) Visit(kind string, look func(plan.Object) (isSettled bool, wake time.Time)) (wake time.Time) {
	var due []plan.Object
	open := f.agenda[kind]
	if open == nil {
		due = f.List(kind, "")
	}
	for name, item := range open {
		if item.until.After(f.cluster.now) {
			wake = plan.Earliest(wake, item.until)
			continue
		}
		delete(open, name)
		due = append(due, item.object)
	}
	// A map never shrinks, and each later visit would go through all its empty places.
	const many = 64
	if open == nil || len(due) > many {
		f.agenda[kind] = map[types.NamespacedName]item{}
		maps.Copy(f.agenda[kind], open)
		open = f.agenda[kind]
	}
	if !slices.IsSortedFunc(due, objects.ByName) { // a list of the API server is sorted, and must not be written to
		slices.SortFunc(due, objects.ByName)
	}
	for _, obj := range due {
		isSettled, next := look(obj)
		wake = plan.Earliest(wake, next)
		if !isSettled {
			open[objects.NameOf(obj)] = item{object: obj}
		} else if !next.IsZero() {
			open[objects.NameOf(obj)] = item{obj, next}
		}
	}
	return wake
}

// The following functions say, each for one component, which other objects a write unsettles.

func (c *Cluster) unsettleDependents(a agenda, w Write) {
	isLeaving := w.After == nil || w.After.GetDeletionTimestamp() != nil
	if w.Verb == "load" || isLeaving && c.owners[w.Object().GetUID()] {
		clear(a)
	}
}

// unsettleSilent is for the node controller. A loaded node may be silent.
func unsettleSilent(a agenda, w Write) {
	if _, isNode := w.After.(*corev1.Node); isNode && w.Verb == "load" {
		a.addAll("Pod")
	}
}

func unsettleEvicted(a agenda, w Write) {
	node, isNode := w.Object().(*corev1.Node)
	drivesAway := func(t corev1.Taint) bool { return t.Effect == corev1.TaintEffectNoExecute }
	if isNode && (w.After == nil || slices.ContainsFunc(node.Spec.Taints, drivesAway)) {
		a.addAll("Pod")
	}
}

// unsettleBudgets: a budget counts the pods that it selects, and the replicas of their controllers,
// which may be of any kind.
func (c *Cluster) unsettleBudgets(a agenda, w Write) {
	const kind = "PodDisruptionBudget"
	_, isPod := w.Object().(*corev1.Pod)
	namespace := w.Object().GetNamespace()
	if a[kind] == nil || namespace == "" || !isPod && w.Verb == "update-status" {
		return
	}
	isRelabeled := w.Before != nil && !maps.Equal(w.Before.GetLabels(), w.Object().GetLabels())
	for _, budget := range c.server.List(kind, namespace) {
		if !isPod || maySelect(budget, w.Object()) || isRelabeled && maySelect(budget, w.Before) {
			a.add(kind, budget)
		}
	}
}

// maySelect reports whether a budget may select a pod.
func maySelect(budget, pod plan.Object) bool {
	typed, isTyped := budget.(*policyv1.PodDisruptionBudget)
	return !isTyped || scheduling.MaySelect(typed, pod.(*corev1.Pod))
}

func unsettleVolumes(a agenda, w Write) {
	switch w.Object().(type) {
	case *corev1.PersistentVolume, *corev1.PersistentVolumeClaim:
		clear(a)
	}
}

// unsettleHostIPs is for the kubelets, which give pods the addresses of their node.
func unsettleHostIPs(a agenda, w Write) {
	before, _ := w.Before.(*corev1.Node)
	after, _ := w.After.(*corev1.Node)
	if after != nil && (before == nil || !reflect.DeepEqual(before.Status.Addresses, after.Status.Addresses)) {
		a.addAll("Pod")
	}
}
