package snapshot

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/internal/planner/owners"
	"github.com/kubeplan/kubeplan/internal/text"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// Cluster is a cluster as it was at one moment. It does not change.
type Cluster struct {
	now     time.Time
	objects map[place]*list
	places  []place                       // sorted
	below   map[types.UID][]plan.Object   // by the UID of their controller
	events  map[types.UID][]*corev1.Event // by the UID of the object that they are about
	known   map[string]bool               // kinds; true: there are no other objects of the kind
	guessed func() []plan.Object          // the nodes, if they are unknown
}

type place struct{ kind, namespace string }

// list has the objects of one place, in the order in which they were given.
type list struct {
	objects []plan.Object
	byName  map[string]plan.Object // the first of each name
}

// New returns a cluster with these objects, for example from the caches of a program. Do not change
// the objects afterward. If now is zero, the time of the snapshot is the time of the last change to
// an object.
//
// You can pass objects of any kind. The most important kinds are workloads, ReplicaSets, pods and
// events. Next come the kinds that pods need: nodes, claims, volumes and quotas.
func New(now time.Time, objects ...plan.Object) *Cluster {
	c := &Cluster{
		now: now, objects: map[place]*list{}, below: map[types.UID][]plan.Object{},
		events: map[types.UID][]*corev1.Event{}, known: map[string]bool{},
	}
	for _, obj := range objects {
		kind := obj.GetObjectKind().GroupVersionKind().Kind
		if kind == "" {
			kind = plan.KindOf(obj).Kind
		}
		at := place{kind, obj.GetNamespace()}
		l := c.objects[at]
		if l == nil {
			l = &list{byName: map[string]plan.Object{}}
			c.objects[at], c.places, c.known[kind] = l, append(c.places, at), false
		}
		if l.byName[obj.GetName()] == nil {
			l.byName[obj.GetName()] = obj
		} else if l.has(obj) { // a program may read an object twice
			continue
		}
		c.add(l, obj)
	}
	slices.SortFunc(c.places, byPlace)
	for _, children := range c.below {
		slices.SortFunc(children, byName)
	}
	if c.now.IsZero() {
		c.now = c.savedAt(objects)
	}
	c.guessed = sync.OnceValue(func() []plan.Object { return guessNodes(c.List("Pod", "")) })
	return c
}

func byName(a, b plan.Object) int { return cmp.Compare(a.GetName(), b.GetName()) }

// has reports whether the list has an object already. Another API group may have a kind of the same
// name, with an object of the same name.
func (l *list) has(obj plan.Object) bool {
	isSame := func(other plan.Object) bool {
		return other.GetName() == obj.GetName() && plan.KindOf(other) == plan.KindOf(obj)
	}
	return isSame(l.byName[obj.GetName()]) || slices.ContainsFunc(l.objects, isSame)
}

func (c *Cluster) add(l *list, obj plan.Object) {
	l.objects = append(l.objects, obj)
	if controller := metav1.GetControllerOfNoCopy(obj); controller != nil {
		c.below[controller.UID] = append(c.below[controller.UID], obj)
	}
	if event, ok := obj.(*corev1.Event); ok {
		c.events[event.InvolvedObject.UID] = append(c.events[event.InvolvedObject.UID], event)
	}
}

// Now is the time of the snapshot.
func (c *Cluster) Now() time.Time { return c.now }

// WithAll returns a copy of the cluster in which these kinds are marked as complete. Use it if your
// program has read all relevant objects of these kinds, even if it has found no object.
func (c *Cluster) WithAll(kinds ...string) *Cluster {
	with := *c
	with.known = maps.Clone(c.known)
	for _, kind := range kinds {
		with.known[kind] = true
	}
	return &with
}

// WithSome returns a copy of the cluster in which these kinds are marked as incomplete: more
// objects of these kinds may exist.
func (c *Cluster) WithSome(kinds ...string) *Cluster {
	with := *c
	with.known = maps.Clone(c.known)
	for _, kind := range kinds {
		delete(with.known, kind)
	}
	return &with
}

// Knows reports whether any object of a kind was given, or [Cluster.WithAll] has named the kind. If
// not, the objects of that kind are unknown: the user has no permission to read them, or they were
// not saved.
func (c *Cluster) Knows(kind string) bool {
	_, isKnown := c.known[kind]
	return isKnown
}

// HasAll reports whether [Cluster.WithAll] has named the kind.
func (c *Cluster) HasAll(kind string) bool { return c.known[kind] }

// Kinds returns the kinds that the cluster knows.
func (c *Cluster) Kinds() []string { return append([]string{}, slices.Sorted(maps.Keys(c.known))...) }

// Nodes returns the nodes. Users often have permission to read pods, but not nodes. If the nodes
// are unknown, Nodes returns the nodes on which pods run, with the labels that these pods select.
func (c *Cluster) Nodes() []plan.Object {
	if c.Knows("Node") {
		return c.List("Node", "")
	}
	return c.guessed()
}

// List returns the objects of a kind in a namespace. An empty namespace means all namespaces, and
// an empty kind means all kinds. The namespace is ignored for a cluster-scoped kind.
func (c *Cluster) List(kind, namespace string) []plan.Object {
	if !isWide(kind, namespace) {
		return c.at(kind, namespace).objects
	}
	first, _ := slices.BinarySearchFunc(c.places, place{kind: kind}, byPlace)
	var lists [][]plan.Object
	for _, at := range c.places[first:] {
		if kind != "" && at.kind != kind {
			break
		}
		if namespace == "" || at.namespace == namespace {
			lists = append(lists, c.objects[at].objects)
		}
	}
	return slices.Concat(lists...)
}

// isWide reports whether a kind and a namespace stand for several places.
func isWide(kind, namespace string) bool {
	return kinds.HasNamespaces(kind) && (kind == "" || namespace == "")
}

func (c *Cluster) at(kind, namespace string) list {
	if !kinds.HasNamespaces(kind) {
		namespace = ""
	}
	if l := c.objects[place{kind, namespace}]; l != nil {
		return *l
	}
	return list{}
}

func byPlace(a, b place) int {
	return cmp.Or(cmp.Compare(a.kind, b.kind), cmp.Compare(a.namespace, b.namespace))
}

// Find returns the object that a ref names, or nil if there is no such object. Find ignores the
// UID.
func (c *Cluster) Find(ref plan.Ref) plan.Object {
	if !isWide(ref.Kind, ref.Namespace) {
		return c.at(ref.Kind, ref.Namespace).byName[ref.Name]
	}
	for _, obj := range c.List(ref.Kind, ref.Namespace) {
		if obj.GetName() == ref.Name {
			return obj
		}
	}
	return nil
}

// Below returns what an object controls, directly or through objects of any kind. For a workload
// these are ReplicaSets, Jobs and pods.
func (c *Cluster) Below(workload plan.Object) (children []plan.Object) {
	return owners.Down(workload.GetUID(), func(uid types.UID) []plan.Object { return c.below[uid] })
}

// Events returns the events about an object.
func (c *Cluster) Events(about plan.Object) []*corev1.Event { return c.events[about.GetUID()] }

// Incomplete returns an error if the status of a workload counts pods, but the snapshot has no pods
// in that namespace (for a Deployment: no ReplicaSets). A plan would create these objects again.
func (c *Cluster) Incomplete(workload plan.Object) error {
	counted, _ := workloads.Counted(workload)
	kind, resource := "Pod", "pods"
	if _, isDeployment := workload.(*appsv1.Deployment); isDeployment {
		kind, resource = "ReplicaSet", "rs"
	}
	if counted == 0 || c.Knows(kind) && len(c.List(kind, workload.GetNamespace())) > 0 {
		return nil
	}
	return fmt.Errorf("the status reports %s, but the input contains no %ss: add %s to kubectl get",
		text.Count(counted, "pod"), kind, resource)
}
