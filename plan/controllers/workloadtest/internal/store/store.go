// Package store is the API server of Search, and the cache of the operator. Fake clients are
// connected to it, and decode the requests.
package store

import (
	"cmp"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/managedfields"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/controllers/internal/apicalls"
	"github.com/kubeplan/kubeplan/plan/controllers/workloadtest/internal/cluster"
)

// Store keeps the objects of a run. It does what an API server does and the tracker of a fake
// client does not: objects have a UID, an age, a generation and defaults, and a write that changes
// nothing is no write. Stored objects are never modified, so a stale cache is a copy of a map.
type Store struct {
	options Options
	scheme  *runtime.Scheme
	kinds   map[schema.GroupVersionKind]schema.GroupVersionResource // of which there was an object

	mu      sync.Mutex // for the next three fields: goroutines of the operator may read at any time
	version uint64
	objects Snapshots
	stale   Snapshots // the kinds of which the operator's cache shows an older state

	// No read of the operator uses these fields, so mu does not guard them.
	contents map[client.Object]map[string]any // see Content
	managers map[managed]*managedfields.FieldManager
	applied  map[string]string      // the resourceVersion after a configuration was applied
	assumed  map[types.UID][]string // finalizers: see AssumeApplied
}

// Options connect a store to its run. All functions are required.
type Options struct {
	// Version is the resourceVersion before the first write. UIDs and addresses follow from it.
	Version uint64
	// NoDefaults stores each object as it was sent.
	NoDefaults bool
	// ShowsUpdates lets the operator see all managed fields, and not only those of applies.
	ShowsUpdates bool
	// Validate returns a workload, pod or claim as the simulated cluster would store it, or refuses
	// it. before is nil for a new object.
	Validate func(before, sent client.Object) (stored client.Object, err error)
	// Defaulted is called for each update that has got its defaults. overwrites says that the spec
	// that was sent differs from the stored spec only because it lacks these defaults.
	Defaulted func(overwrites bool)
	// Written is called after each write that has changed something. before is nil for a new
	// object, and after is nil for an object that is gone.
	Written func(kind schema.GroupVersionKind, before, after client.Object)
}

// Snapshots are the objects of some kinds at one moment.
type Snapshots map[schema.GroupVersionResource]map[client.ObjectKey]client.Object

// New returns an empty store.
func New(scheme *runtime.Scheme, options Options) *Store {
	return &Store{
		options: options, scheme: scheme, version: options.Version, objects: Snapshots{}, stale: Snapshots{},
		kinds:    map[schema.GroupVersionKind]schema.GroupVersionResource{},
		managers: map[managed]*managedfields.FieldManager{},
		contents: map[client.Object]map[string]any{},
		applied:  map[string]string{},
		assumed:  map[types.UID][]string{},
	}
}

// KindOf returns the kind of an object. It is empty for an unknown type, which a fake client
// refuses.
func (s *Store) KindOf(obj runtime.Object) schema.GroupVersionKind {
	kind, err := apiutil.GVKForObject(obj, s.scheme)
	if err != nil { // the cluster has a Node and pods, even if the scheme lacks them
		return cluster.BuiltInKindOf(obj)
	}
	return kind
}

func resourceOf(kind schema.GroupVersionKind) schema.GroupVersionResource {
	resource, _ := meta.UnsafeGuessKindToResource(kind)
	return resource
}

// HasKind reports whether there was an object of a kind.
func (s *Store) HasKind(kind schema.GroupVersionKind) bool { return !s.kinds[kind].Empty() }

// Kinds returns the kinds of which there was an object.
func (s *Store) Kinds() []schema.GroupVersionKind { return SortKinds(s.kinds) }

// SortKinds returns the keys of a map, sorted.
func SortKinds[V any](kinds map[schema.GroupVersionKind]V) []schema.GroupVersionKind {
	return slices.SortedFunc(maps.Keys(kinds), func(a, b schema.GroupVersionKind) int {
		return cmp.Or(cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Group, b.Group), cmp.Compare(a.Version, b.Version))
	})
}

// shown returns the objects of a resource, as the API server or the cache has them. s.mu is held.
func (s *Store) shown(resource schema.GroupVersionResource, isCached bool) map[client.ObjectKey]client.Object {
	if objects, isStale := s.stale[resource]; isCached && isStale {
		return objects
	}
	return s.objects[resource]
}

// Get returns a stored object, or nil.
func (s *Store) Get(kind schema.GroupVersionKind, key client.ObjectKey) client.Object {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.objects[s.kinds[kind]][key]
}

// All returns the stored objects of a kind, sorted.
func (s *Store) All(kind schema.GroupVersionKind) []client.Object {
	s.mu.Lock()
	defer s.mu.Unlock()
	return sortObjects(s.objects[s.kinds[kind]])
}

func sortObjects(objects map[client.ObjectKey]client.Object) []client.Object {
	return slices.SortedFunc(maps.Values(objects), func(a, b client.Object) int {
		return cmp.Or(cmp.Compare(a.GetNamespace(), b.GetNamespace()), cmp.Compare(a.GetName(), b.GetName()))
	})
}

// Snapshot returns the objects of some kinds as they are now.
func (s *Store) Snapshot(kinds ...schema.GroupVersionKind) Snapshots {
	s.mu.Lock()
	defer s.mu.Unlock()
	taken := Snapshots{}
	for _, kind := range kinds {
		taken[resourceOf(kind)] = maps.Clone(s.objects[resourceOf(kind)])
	}
	return taken
}

// SetStale says of which kinds the cache shows an older state.
func (s *Store) SetStale(stale Snapshots) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.stale = maps.Clone(stale)
}

// Refresh brings the cache of one kind up to date.
func (s *Store) Refresh(kind schema.GroupVersionKind) {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.stale, resourceOf(kind))
}

// Commit stores a copy of an object with the next resourceVersion, or removes it if after is nil.
func (s *Store) Commit(before, after client.Object) {
	obj := cmp.Or(after, before)
	kind, key := s.KindOf(obj), client.ObjectKeyFromObject(obj)
	s.mu.Lock()
	if _, isKnown := s.kinds[kind]; !isKnown {
		s.kinds[kind] = resourceOf(kind)
		s.objects[s.kinds[kind]] = map[client.ObjectKey]client.Object{}
	}
	s.version++
	if after == nil {
		delete(s.objects[s.kinds[kind]], key)
	} else {
		after.SetResourceVersion(strconv.FormatUint(s.version, 10))
		after = apicalls.Copy(after)
		after.GetObjectKind().SetGroupVersionKind(kind)
		s.objects[s.kinds[kind]][key] = after
	}
	s.mu.Unlock()
	s.options.Written(kind, before, after)
}

// Create stores a new object.
func (s *Store) Create(obj client.Object) error {
	if err := s.prepareCreation(obj); err != nil {
		return err
	}
	s.Commit(nil, obj)
	return nil
}

// prepareCreation completes a new object, or refuses it.
func (s *Store) prepareCreation(obj client.Object) error {
	kind := s.KindOf(obj)
	if s.Get(kind, client.ObjectKeyFromObject(obj)) != nil {
		return apierrors.NewAlreadyExists(resourceOf(kind).GroupResource(), obj.GetName())
	}
	if uid := obj.GetUID(); uid == "" || uid == dryUID {
		obj.SetUID(types.UID(fmt.Sprintf("5ea2c400-0000-4000-8000-%012d", s.version+1)))
	}
	if obj.GetCreationTimestamp().Time.IsZero() {
		obj.SetCreationTimestamp(metav1.NewTime(time.Now().Truncate(time.Second)))
	}
	obj.SetGeneration(max(obj.GetGeneration(), 1))
	return s.admit(nil, obj)
}

// replace stores the next version of an object, if it differs from the current one.
func (s *Store) replace(before, after client.Object) error {
	hasChanged, err := s.prepareUpdate(before, after)
	if hasChanged {
		s.Commit(before, after)
	} else if err == nil {
		s.keepManagers(before, after)
	}
	return err
}

// prepareUpdate completes the next version of an object, or refuses it.
func (s *Store) prepareUpdate(before, after client.Object) (hasChanged bool, err error) {
	after.SetUID(before.GetUID())
	after.SetCreationTimestamp(before.GetCreationTimestamp())
	after.SetResourceVersion(before.GetResourceVersion())
	after.SetGeneration(before.GetGeneration())
	if before.GetDeletionTimestamp() != nil {
		after.SetDeletionTimestamp(before.GetDeletionTimestamp())
	}
	if err := s.admit(before, after); err != nil {
		return false, err
	}
	old, next := maps.Clone(s.Content(before)), contentOf(after)
	// Content lacks an empty struct such as "tls: {}". The simulation adds some to its own kinds.
	hasNewSpec := !slices.Contains(cluster.Simulated, s.KindOf(after)) &&
		!reflect.DeepEqual(specOf(before), specOf(after))
	if !hasNewSpec && reflect.DeepEqual(old, next) {
		if hasSameManagers(before, after) { // an API server does not write only to change their times
			after.SetManagedFields(apicalls.Copy(before).GetManagedFields())
		}
		return false, nil
	}
	for _, content := range []map[string]any{old, next} {
		delete(content, "metadata")
		delete(content, "status")
	}
	if hasNewSpec || !reflect.DeepEqual(old, next) {
		after.SetGeneration(before.GetGeneration() + 1)
	}
	return true, nil
}

// hasSameManagers compares managed fields without their times, which also decide their order.
func hasSameManagers(a, b client.Object) bool {
	entries := func(obj client.Object) map[string]bool {
		set := map[string]bool{}
		for _, entry := range obj.GetManagedFields() {
			entry.Time = nil
			set[entry.String()] = true
		}
		return set
	}
	return maps.Equal(entries(a), entries(b))
}

// keepManagers stores who manages the fields of an object that is otherwise unchanged.
func (s *Store) keepManagers(before, after client.Object) {
	if len(after.GetManagedFields()) == 0 {
		return
	}
	kept := apicalls.Copy(before)
	kept.SetManagedFields(after.GetManagedFields())
	s.mu.Lock()
	defer s.mu.Unlock()
	s.objects[s.kinds[s.KindOf(kept)]][client.ObjectKeyFromObject(kept)] = kept
}

// Put stores an object as the simulated cluster has it, and returns the stored object.
func (s *Store) Put(obj plan.Object) plan.Object {
	kind, key := s.KindOf(obj), client.ObjectKeyFromObject(obj)
	before := s.Get(kind, key)
	if before != nil {
		obj.SetResourceVersion(before.GetResourceVersion())
		obj.SetCreationTimestamp(before.GetCreationTimestamp())
		obj.SetManagedFields(before.GetManagedFields())
	}
	if before == nil || !equality.Semantic.DeepEqual(before, obj) {
		s.Commit(before, obj)
	}
	return s.Get(kind, key)
}

// Remove removes an object at once, if it exists.
func (s *Store) Remove(obj plan.Object) {
	if before := s.Get(s.KindOf(obj), client.ObjectKeyFromObject(obj)); before != nil {
		s.Commit(before, nil)
	}
}

// contentOf returns an object as an API server compares it: without managed fields, and without
// fields that are empty.
func contentOf(obj runtime.Object) map[string]any {
	content, _ := cluster.AsJSON[map[string]any](obj) // the fake client refuses an object that it cannot encode
	delete(content, "kind")
	delete(content, "apiVersion")
	unstructured.RemoveNestedField(content, "metadata", "managedFields")
	prune(content, isEmpty)
	return content
}

// specOf returns the spec of an object, with its empty structs and lists.
func specOf(obj runtime.Object) any {
	content, _ := cluster.AsJSON[struct{ Spec any }](obj) // see contentOf
	prune(content.Spec, isNull)
	return content.Spec
}

// Content returns the fields of an object that is never modified, as contentOf does. It remembers
// the result, which must not be modified either: encoding takes most of the time of a run.
func (s *Store) Content(obj client.Object) map[string]any {
	if s.contents[obj] == nil {
		s.contents[obj] = contentOf(obj)
	}
	return s.contents[obj]
}

// prune removes the unwanted fields of a JSON value, the innermost first.
func prune(value any, isUnwanted func(field any) bool) {
	switch value := value.(type) {
	case map[string]any:
		for name, field := range value {
			prune(field, isUnwanted)
			if isUnwanted(field) {
				delete(value, name)
			}
		}
	case []any:
		for _, item := range value {
			prune(item, isUnwanted)
		}
	}
}

func isNull(field any) bool { return field == nil }

func isEmpty(field any) bool {
	switch field := field.(type) {
	case map[string]any:
		return len(field) == 0
	case []any:
		return len(field) == 0
	}
	return field == nil
}
