package local

import (
	"slices"
	"strings"

	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// list is Observed.List for one workload. It also returns the kinds that the planner does not
// observe, because programs rely on that. But the same planner would fail in a cluster, so list
// records a Warning.
func (h *Host) list(kind workloads.Kind, s *state, workload plan.Object, name string) []plan.Object {
	isOwn := name == kind.Name
	isObserved := isOwn || slices.Contains(kind.Observes, name) || slices.Contains(kind.Optional, name)
	if !isObserved && !slices.Contains(s.unobserved, name) {
		s.unobserved = append(s.unobserved, name)
		h.record(s.ref, plan.Warning("NotObserved",
			"the planner lists the kind %s, and would get no objects in a cluster: add %q to Observes", name, name))
	}
	if kind.IsBuiltIn() && indexedKinds[name] != "" && h.index.isComplete() {
		return h.index.related(workload, name)
	}
	namespace := s.ref.Namespace
	if isClusterScoped(name) {
		namespace = ""
	}
	if isOwn {
		name = kinds.QualifiedName(kind.APIVersion, kind.Name)
	}
	return h.Store.List(name, namespace)
}

// isClusterScoped reports whether "Kind" or "Kind.group" names a built-in kind without namespaces.
func isClusterScoped(name string) bool {
	kind, group, hasGroup := strings.Cut(name, ".")
	builtIn, isBuiltIn := kinds.Named(kind)
	return isBuiltIn && !builtIn.Namespaced && (!hasGroup || group == builtIn.Group())
}
