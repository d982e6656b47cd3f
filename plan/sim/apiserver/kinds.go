package apiserver

import (
	"maps"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/plan"
)

// Kinds returns the kinds of the stored objects, sorted. [Server.List] returns each object for
// exactly one of them. So a custom kind is named "Kind.group" if a built-in kind has its name.
func (s *Server) Kinds() []string {
	names := slices.Collect(maps.Keys(s.builtIn))
	for kind := range s.custom {
		if _, isTaken := s.builtIn[kind.Kind]; isTaken {
			names = append(names, kind.String())
		} else {
			names = append(names, kind.Kind)
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// List returns the objects of a kind in a namespace, sorted by namespace and name. An empty
// namespace means all namespaces. Later writes do not change the list. Do not modify the list.
//
// Kinds of several API groups can have the same name. "Kind.group", such as
// "StatefulSet.apps.kruise.io", selects one of them. The name alone means the built-in kind. If the
// Server has never stored an object of the built-in kind, it means all custom kinds of that name.
func (s *Server) List(kind, namespace string) []plan.Object {
	if stored, isStored := s.builtIn[kind]; isStored {
		return stored.listOf(namespace)
	}
	if name, group, hasGroup := strings.Cut(kind, "."); hasGroup {
		return s.collectionOf(metav1.TypeMeta{APIVersion: group + "/v1", Kind: name}).listOf(namespace)
	}
	groups := s.customKindsNamed(kind)
	if len(groups) == 1 {
		return s.collectionOf(groups[0]).listOf(namespace)
	}
	var all []plan.Object
	for _, custom := range groups {
		all = append(all, s.collectionOf(custom).listOf(namespace)...)
	}
	slices.SortStableFunc(all, func(a, b plan.Object) int { return compare(a, b.GetNamespace(), b.GetName()) })
	return all
}

// Get returns the object of this API group, kind, namespace and name, whatever its UID. An empty
// namespace means "default" if the kind has namespaces. Without an apiVersion, Get first tries the
// built-in kind, and then the custom kinds of that name.
func (s *Server) Get(ref plan.Ref) (plan.Object, error) {
	candidates := []metav1.TypeMeta{{APIVersion: ref.APIVersion, Kind: ref.Kind}}
	if ref.APIVersion == "" {
		candidates = append(candidates, s.customKindsNamed(ref.Kind)...)
	}
	for _, kind := range candidates {
		if obj := s.collectionOf(kind).get(namespaceFor(kind, ref.Namespace), ref.Name); obj != nil {
			return obj, nil
		}
	}
	return nil, apierrors.NewNotFound(resource(ref.APIVersion, ref.Kind), ref.Name)
}

// isBuiltIn tells the built-in kinds from custom kinds of the same name. The group of a custom
// resource always has a dot. So the former groups of a kind, such as "extensions", are built in.
func isBuiltIn(kind metav1.TypeMeta) bool {
	if !strings.Contains(kind.APIVersion, ".") {
		return true
	}
	_, isKnown := kinds.Of(kind.APIVersion, kind.Kind)
	return isKnown
}

// customKindsNamed returns the stored custom kinds of a name, sorted by their groups. The version
// in the results means nothing, because a Server stores all versions of a kind together.
func (s *Server) customKindsNamed(name string) (found []metav1.TypeMeta) {
	for kind := range s.custom {
		if kind.Kind == name {
			found = append(found, metav1.TypeMeta{APIVersion: kind.Group + "/v1", Kind: name})
		}
	}
	slices.SortFunc(found, func(a, b metav1.TypeMeta) int { return strings.Compare(a.APIVersion, b.APIVersion) })
	return found
}

func groupKind(kind metav1.TypeMeta) schema.GroupKind {
	return schema.GroupKind{Group: kinds.Group(kind.APIVersion), Kind: kind.Kind}
}

func (s *Server) collectionOf(kind metav1.TypeMeta) collection {
	if isBuiltIn(kind) {
		return s.builtIn[kind.Kind]
	}
	return s.custom[groupKind(kind)]
}

// put writes an object, or removes it.
func (s *Server) put(obj plan.Object, exists bool) {
	s.writes++
	obj.SetResourceVersion(s.Version())
	s.replace(obj, exists)
}

// replace is put without a new resourceVersion.
func (s *Server) replace(obj plan.Object, exists bool) {
	kind := plan.KindOf(obj)
	changed := s.collectionOf(kind).with(obj, exists)
	if isBuiltIn(kind) {
		s.builtIn = replaced(s.builtIn, kind.Kind, changed)
	} else {
		s.custom = replaced(s.custom, groupKind(kind), changed)
	}
}

// replaced returns a copy of the map with another collection for one key.
func replaced[K comparable](collections map[K]collection, key K, changed collection) map[K]collection {
	if collections == nil {
		return map[K]collection{key: changed}
	}
	collections = maps.Clone(collections)
	collections[key] = changed
	return collections
}
