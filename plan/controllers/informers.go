package controllers

import (
	"context"
	"fmt"
	"reflect"
	"unsafe"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	toolscache "k8s.io/client-go/tools/cache"
	ctrlcache "sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// connect finds the stores in which the manager caches the kind, and adds the index byRelation.
func (c *cache) connect(from ctrlcache.Cache) error {
	// Without the permission to list the kind, the informer would never sync.
	informer, err := from.GetInformer(context.Background(), c.empty, ctrlcache.BlockUntilSynced(false))
	if err != nil {
		return err
	}
	c.stores = map[string]toolscache.Indexer{}
	for namespace, informer := range byNamespace(informer) {
		shared, ok := informer.(toolscache.SharedIndexInformer)
		if !ok {
			return fmt.Errorf("an informer of the type %T does not report its resourceVersion: "+
				"let cache.New of controller-runtime make the cache of the manager", informer)
		}
		if !c.isNamespaced {
			namespace = metav1.NamespaceAll
		}
		c.stores[namespace] = shared.GetIndexer()
		if _, isIndexed := shared.GetIndexer().GetIndexers()[byRelation]; isIndexed {
			continue // by another controller
		}
		if err := shared.AddIndexers(toolscache.Indexers{byRelation: indexByRelation}); err != nil {
			return err
		}
	}
	return nil
}

func indexByRelation(obj any) ([]string, error) { return relations(obj.(client.Object)), nil }

// byNamespace returns the informers of which an informer of controller-runtime consists.
//
// If the cache is limited to namespaces, it has one informer for each, in a private field. No
// method tells their namespaces, which the check of the permissions needs, or their
// resourceVersions, without which a plan could miss the writes of the last one. Informers of our
// own would double the memory, and ignore the selectors of the manager. Event handlers do not get
// the bookmarks by which a quiet watch advances. So the field is read, and package reflect allows that
// only through unsafe. The type is checked first, and controller-runtime never changes the map. If a
// later version lacks the field, connect returns an error.
func byNamespace(informer ctrlcache.Informer) map[string]ctrlcache.Informer {
	if outer := reflect.ValueOf(informer); outer.Kind() == reflect.Pointer && outer.Elem().Kind() == reflect.Struct {
		for _, field := range outer.Elem().Fields() {
			if field.Type() == reflect.TypeFor[map[string]ctrlcache.Informer]() {
				return *(*map[string]ctrlcache.Informer)(unsafe.Pointer(field.UnsafeAddr()))
			}
		}
	}
	return map[string]ctrlcache.Informer{metav1.NamespaceAll: informer}
}
