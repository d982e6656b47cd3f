package world

import (
	"cmp"
	"maps"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/input/release"
	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/internal/redact"
	"github.com/kubeplan/kubeplan/plan/snapshot"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// World is a cluster while a change is applied to it, and what is known about the objects that the
// cluster does not show. Simulations start from it, and write their results back.
type World struct {
	Observed *snapshot.Cluster // before the change
	Current  *snapshot.Cluster
	Start    time.Time // of each simulation
	Options  Options
	// IsBase says that the objects run by definition: see forecast.Running.
	IsBase    bool
	Manifests []plan.Object // of the change
	// Release is what the tool does with them. It is nil in a drain.
	Release *release.Release

	knowledge
}

// Options are the options of package forecast that all simulations share.
type Options struct {
	Admit func(plan.Object) (admitted plan.Object, refusal string, err error)
	Keys  func(plan.Ref) (keys []string, err error)
	Zone  *time.Location
	Kinds []workloads.Kind // the planners that the caller has chosen

	Progress func(done, total int)
}

// New returns a cluster before the change.
func New(cluster *snapshot.Cluster, options Options) *World {
	cluster = redact.Values(cluster)
	return &World{
		Observed: cluster, Current: cluster, Options: options, knowledge: newKnowledge(),
		Start: cluster.Now().Truncate(time.Second), // the API knows times in seconds
	}
}

// FindObserved returns an object as it was before the change, or nil.
func (w *World) FindObserved(ref plan.Ref) plan.Object { return release.Find(w.Observed, ref) }

// FindCurrent returns an object as it is now, or nil.
func (w *World) FindCurrent(ref plan.Ref) plan.Object { return release.Find(w.Current, ref) }

// WithPrevious adds the objects of the last release whose kinds were not read: the role view may
// not read Secrets, for example. It also gives an object of which only the name was read its
// content.
func WithPrevious(cluster *snapshot.Cluster, previous []plan.Object) *snapshot.Cluster {
	changes := map[plan.Ref]plan.Object{}
	for _, manifest := range previous {
		ref := plan.RefTo(manifest)
		kind, _ := kinds.Of(ref.APIVersion, ref.Kind)
		if !kind.Has(kinds.Referenced) {
			continue
		}
		if live := release.Find(cluster, ref); live == nil && !cluster.Knows(ref.Kind) || live != nil && kind.Has(kinds.NamesOnly) && isUnread(live) {
			if obj, err := release.Decode(manifest); err == nil {
				changes[KeyOf(obj)] = obj
			}
		}
	}
	return Overlay(cluster, cluster.Now(), changes)
}

// isUnread reports whether only the name of a Secret or a ConfigMap was read.
func isUnread(obj plan.Object) bool { return obj.GetUID() == "" && len(objects.DataOf(obj)) == 0 }

// Update replaces objects of the current cluster. nil deletes an object.
func (w *World) Update(changes map[plan.Ref]plan.Object) {
	for key, obj := range changes {
		delete(w.Added, key)
		w.Deleted[key] = obj == nil
	}
	w.Current = Overlay(w.Current, w.Current.Now(), changes)
}

// Remove deletes objects, and what they control, at once.
func (w *World) Remove(refs []plan.Ref) {
	changes := map[plan.Ref]plan.Object{}
	for _, ref := range refs {
		changes[release.Key(ref)] = nil
		if obj := w.FindCurrent(ref); obj != nil {
			for _, child := range w.Current.Below(obj) {
				changes[KeyOf(child)] = nil
			}
		}
	}
	w.Update(changes)
}

// Overlay returns a cluster with some objects replaced, added or deleted. It knows the same kinds:
// an object that a simulation adds does not make the list of its kind complete.
func Overlay(cluster *snapshot.Cluster, now time.Time, changes map[plan.Ref]plan.Object) *snapshot.Cluster {
	if len(changes) == 0 && now.Equal(cluster.Now()) {
		return cluster
	}
	var objects []plan.Object
	for _, obj := range cluster.List("", "") {
		if _, isChanged := changes[KeyOf(obj)]; !isChanged {
			objects = append(objects, obj)
		}
	}
	for _, key := range slices.SortedFunc(maps.Keys(changes), byRef) {
		if obj := changes[key]; obj != nil {
			objects = append(objects, obj)
		}
	}
	result := snapshot.New(now, objects...)
	var complete, unknown []string
	for _, kind := range slices.Concat(cluster.Kinds(), result.Kinds()) {
		switch {
		case cluster.HasAll(kind) || cluster.Knows(kind) && !result.Knows(kind):
			complete = append(complete, kind)
		case !cluster.Knows(kind) && isOptional(kind):
			unknown = append(unknown, kind)
		}
	}
	return result.WithAll(complete...).WithSome(unknown...)
}

// isOptional reports whether a cluster may have objects of a kind that the input does not show.
// Without the workloads and their pods there is no forecast.
func isOptional(name string) bool {
	kind, _ := kinds.Named(name)
	return name == "PersistentVolumeClaim" || !kind.Has(kinds.Required) && name != "Event"
}

func byRef(a, b plan.Ref) int {
	return cmp.Or(cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name), cmp.Compare(a.APIVersion, b.APIVersion))
}

func (w *World) HasFiniteNodes() bool {
	return slices.ContainsFunc(objects.List[*corev1.Node](w.Current, ""), func(node *corev1.Node) bool {
		return node.Status.Allocatable != nil
	})
}

// LongestForecast is how far the future is looked at.
const LongestForecast = 24 * time.Hour
