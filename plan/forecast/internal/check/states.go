package check

import (
	"cmp"
	"maps"
	"slices"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/input/release"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/apply"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/finding"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/world"
	"github.com/kubeplan/kubeplan/plan/snapshot"
)

// state is the cluster before or after a change, together with the objects of the release that the
// simulation does not keep, such as routes and bindings.
type state struct {
	*apply.Result
	cluster *snapshot.Cluster
	// others replace the objects of the cluster. They are by kind and release.Key. nil is deleted.
	others map[string]map[plan.Ref]plan.Object
	lists  map[plan.Ref][]plan.Object // by kind and namespace, when first needed
}

func newState(result *apply.Result, cluster *snapshot.Cluster) *state {
	return &state{result, cluster, map[string]map[plan.Ref]plan.Object{}, map[plan.Ref][]plan.Object{}}
}

func statesOf(result *apply.Result) (before, after *state) {
	before, after = newState(result, result.Observed), newState(result, result.Current)
	for _, obj := range result.Previous {
		if ref := plan.RefTo(obj); release.Find(result.Observed, ref) == nil {
			before.put(ref, obj)
			after.put(ref, obj)
		}
	}
	for _, ref := range result.Removed() {
		after.put(ref, nil)
	}
	for _, step := range result.Release.Steps {
		if step.Phase != release.Skipped && !result.IsRefused(step) {
			after.put(step.Ref, withStoredPolicyTypes(step))
		}
	}
	return before, after
}

func (s *state) put(ref plan.Ref, obj plan.Object) {
	if world.IsStored(ref) {
		return
	}
	if s.others[ref.Kind] == nil {
		s.others[ref.Kind] = map[plan.Ref]plan.Object{}
	}
	s.others[ref.Kind][release.Key(ref)] = obj
}

// List returns the objects of a kind. It leaves out the pods of workloads: their templates are
// alike on both sides, while only real pods have what webhooks add. Do not change the result.
func (s *state) List(kind, namespace string) []plan.Object {
	place := plan.Ref{Kind: kind, Namespace: namespace}
	if _, isKnown := s.lists[place]; !isKnown {
		s.lists[place] = slices.Clip(s.list(kind, namespace))
	}
	return s.lists[place]
}

func (s *state) list(kind, namespace string) (all []plan.Object) {
	for _, obj := range s.cluster.List(kind, namespace) {
		_, isReplaced := s.others[kind][world.KeyOf(obj)]
		if !isReplaced && (kind != "Pod" || !s.isControlled(obj)) {
			all = append(all, obj)
		}
	}
	byName := func(a, b plan.Ref) int { return cmp.Compare(a.String(), b.String()) }
	for _, key := range slices.SortedFunc(maps.Keys(s.others[kind]), byName) {
		if obj := s.others[kind][key]; obj != nil && (namespace == "" || key.Namespace == namespace) {
			all = append(all, obj)
		}
	}
	return all
}

// find returns an object, or nil.
func (s *state) find(ref plan.Ref) plan.Object {
	if obj, isReplaced := s.others[ref.Kind][release.Key(ref)]; isReplaced {
		return obj
	}
	return release.Find(s.cluster, ref)
}

// isControlled reports whether a workload makes an object from its template.
func (s *state) isControlled(obj plan.Object) bool {
	owner := metav1.GetControllerOfNoCopy(obj)
	return owner != nil && objects.IsWorkload(release.Find(s.cluster, objects.OwnerRef(*owner, obj.GetNamespace())))
}

// inNamespaces returns the objects of a kind in the namespaces of the change. "" means all kinds.
func inNamespaces(r *apply.Result, from objects.Lister, kind string) (all []plan.Object) {
	for _, namespace := range r.Namespaces() {
		all = append(all, from.List(kind, namespace)...)
	}
	return all
}

// oldServices returns the Services in the namespaces of the change, as they were before it.
func (p *change) oldServices() []*corev1.Service {
	return objects.OfType[*corev1.Service](inNamespaces(p.Result, p.Observed, "Service"))
}

// workloads returns the workloads that can still create pods, in the namespaces of the change.
func (s *state) workloads() []plan.Object {
	return generic.Filter(inNamespaces(s.Result, s.cluster, ""), func(obj plan.Object) bool {
		job, isJob := obj.(*batchv1.Job)
		return objects.IsWorkload(obj) && !s.isControlled(obj) && (!isJob || !objects.HasEnded(job))
	})
}

// checkStates reports what holds after the change, and has not held before it.
func checkStates(p *change) finding.List {
	return runAll(stateChecks, p.after).Since(runAll(stateChecks, p.before))
}
