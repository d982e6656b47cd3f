package local

import (
	"reflect"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// lister has the two forms of Observed.List for one plan.
type lister struct {
	reader
	host  *Host
	kind  *workloads.Kind
	state *state
}

// all returns the whole namespace, since a wrapper may read anything.
func (l *lister) all(name string) []plan.Object {
	l.checkObserved(name)
	l.read(indexKey{kind: kinds.WithoutGroup(name)})
	namespace := l.state.ref.Namespace
	if isClusterScoped(name) {
		namespace = ""
	}
	if name == l.kind.Name {
		name = kinds.QualifiedName(l.kind.APIVersion, l.kind.Name)
	}
	return l.host.Store.List(name, namespace)
}

// intercept gives one of the six planners only the objects that it needs, unless a wrapper has
// replaced List.
func (l *lister) intercept(
	shown plan.Object, observed workloads.Observed, next func(plan.Object, workloads.Observed) (workloads.Result, error),
) (workloads.Result, error) {
	own := types.NamespacedName{Namespace: l.state.ref.Namespace, Name: l.state.ref.Name}
	if !isSameFunc(observed.List, l.all) || reflect.ValueOf(shown).IsNil() || objects.NameOf(shown) != own {
		return next(shown, observed)
	}
	l.host.catchUp()
	observed.List = func(name string) []plan.Object {
		if !l.isIndexed(name) {
			return l.all(name)
		}
		l.checkObserved(name)
		return l.related(shown, name)
	}
	return next(shown, observed)
}

func isSameFunc[F any](a, b F) bool {
	return reflect.ValueOf(a).Pointer() == reflect.ValueOf(b).Pointer()
}

// checkObserved records a Warning if the planner does not observe a kind that it lists. The planner
// gets the objects all the same, because programs rely on that. But it would fail in a cluster.
func (l *lister) checkObserved(name string) {
	s := l.state
	isObserved := name == l.kind.Name || slices.Contains(l.kind.Observes, name) || slices.Contains(l.kind.Optional, name)
	if !isObserved && !slices.Contains(s.unobserved, name) {
		s.unobserved = append(s.unobserved, name)
		l.host.record(s.ref, plan.Warning("NotObserved",
			"the planner lists the kind %s, and would get no objects in a cluster: add %q to Observes", name, name))
	}
}

// isClusterScoped reports whether "Kind" or "Kind.group" names a built-in kind without namespaces.
func isClusterScoped(name string) bool {
	kind, group, hasGroup := strings.Cut(name, ".")
	builtIn, isBuiltIn := kinds.Named(kind)
	return isBuiltIn && !builtIn.Namespaced && (!hasGroup || group == builtIn.Group())
}
