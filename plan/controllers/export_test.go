package controllers

import (
	"cmp"
	"context"
	"strconv"

	"github.com/go-logr/logr"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	toolscache "k8s.io/client-go/tools/cache"
	"k8s.io/client-go/tools/record"
	"k8s.io/client-go/util/workqueue"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/kubeplan/kubeplan/plan/controllers/internal/events"
)

// Reconciler has the rate limiter that knows when to call the reconciler again after an error.
type Reconciler struct {
	reconcile.Func
	RateLimiter workqueue.TypedRateLimiter[ctrl.Request]
}

// WithClient returns the reconciler of a controller. It fills its caches from a client before each
// call, since a fake client has no watches.
func (c Controller[T]) WithClient(cached client.Client, live client.Reader, object T) (*Reconciler, error) {
	kind, err := cached.GroupVersionKindFor(object)
	if err != nil {
		return nil, err
	}
	r := c.newReconciler(clients{cached: cached, live: live}, kind)
	r.events = &record.FakeRecorder{} // records nothing
	r.reporter = &events.Reporter{}
	newCache := func(kind schema.GroupVersionKind) *cache {
		indexers := toolscache.Indexers{toolscache.NamespaceIndex: toolscache.MetaNamespaceIndexFunc, byRelation: indexByRelation}
		stores := map[string]toolscache.Indexer{"": toolscache.NewIndexer(toolscache.MetaNamespaceKeyFunc, indexers)}
		empty, _ := newObject(cached.Scheme(), kind) // fill reports an unknown kind
		return &cache{kind: kind, empty: empty, isNamespaced: kind.Kind != "PersistentVolume", stores: stores}
	}
	r.caches.workloads = newCache(kind)
	for _, name := range c.Planner.Observes {
		r.caches.observed = append(r.caches.observed, newCache(builtIn[name].WithKind(name)))
	}
	fillAndReconcile := func(ctx context.Context, request ctrl.Request) (ctrl.Result, error) {
		for _, cache := range r.caches.all() {
			if err := cache.fill(ctx, cached); err != nil {
				return ctrl.Result{}, err
			}
		}
		return r.Reconcile(ctx, request)
	}
	return &Reconciler{Func: fillAndReconcile, RateLimiter: r.retries}, nil
}

// fill lists all objects. A fake client gives the list no version, so it is that of the latest
// object.
func (c *cache) fill(ctx context.Context, from client.Client) error {
	list, err := from.Scheme().New(c.kind.GroupVersion().WithKind(c.kind.Kind + "List"))
	if err != nil {
		return err
	}
	if err := from.List(ctx, list.(client.ObjectList)); err != nil {
		return err
	}
	var items []any
	newest, err := strconv.Atoi(cmp.Or(c.version(""), "1"))
	if err != nil {
		return err
	}
	err = meta.EachListItem(list, func(obj runtime.Object) error {
		version, err := strconv.Atoi(obj.(client.Object).GetResourceVersion())
		newest, items = max(newest, version), append(items, obj)
		return err
	})
	if err != nil {
		return err
	}
	return c.store("").Replace(items, strconv.Itoa(newest))
}

// clients is a manager that has nothing but its clients.
type clients struct {
	ctrl.Manager
	cached client.Client
	live   client.Reader
}

func (c clients) GetClient() client.Client    { return c.cached }
func (c clients) GetAPIReader() client.Reader { return c.live }
func (c clients) GetLogger() logr.Logger      { return logr.Discard() }
