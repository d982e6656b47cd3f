package main

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/informers"
	"k8s.io/client-go/tools/cache"
	"k8s.io/client-go/util/workqueue"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/host"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// maxRetryDelay limits the backoff. Package host doubles the delay after each round that fails, and
// wake causes a round for each event of any child. Without the limit, a few unrelated pods could
// raise the delay of a refused workload to 1000 s, and no event says when the refusal has ended.
//
// The price is at least one refused request a minute for each blocked workload. The limit also cuts
// a longer Retry-After of the API server short, as each event does.
const maxRetryDelay = time.Minute

// controller plans the workloads of one kind, one at a time.
type controller struct {
	kind   workloads.Kind
	server server
	view   view
	queue  workqueue.TypedDelayingInterface[plan.Ref]
	states map[types.UID]*host.Workload
}

// newControllers returns one controller for each kind, and one for the pods of deleted Jobs.
func newControllers(kinds []workloads.Kind, factory informers.SharedInformerFactory, api server) (map[string]*controller, error) {
	var cleanups []workloads.Kind
	for _, kind := range kinds {
		if kind.Cleanup != nil {
			cleanups = append(cleanups, kind.Cleanup(metav1.TypeMeta{APIVersion: kind.APIVersion, Kind: kind.Name}))
		}
	}
	all := map[string]*controller{}
	for _, kind := range slices.Concat(kinds, cleanups) {
		c := &controller{
			kind:   kind,
			server: api,
			view:   view{},
			queue:  workqueue.NewTypedDelayingQueue[plan.Ref](),
			states: map[types.UID]*host.Workload{},
		}
		if err := c.watch(factory); err != nil {
			return nil, err
		}
		all[kind.Name] = c
	}
	return all, nil
}

// watch fills the view with informers.
func (c *controller) watch(factory informers.SharedInformerFactory) error {
	observed := slices.Concat([]string{c.kind.Name}, c.kind.Observes, c.kind.Optional)
	for _, kind := range c.kind.ObservesAll {
		if !slices.Contains(observed, kind) {
			return fmt.Errorf("ObservesAll: the kind %s is not observed: add %q to Observes, too", kind, kind)
		}
	}
	for _, kind := range observed {
		if c.view[kind] != nil || kind == "EvictionRequest" { // few clusters serve that kind
			continue
		}
		generic, err := factory.ForResource(resources[kind])
		if err != nil {
			return fmt.Errorf("cannot watch the kind %s: add it to the table resources", kind)
		}
		c.view[kind] = generic.Informer().GetStore()
		_, err = generic.Informer().AddEventHandler(cache.ResourceEventHandlerFuncs{
			AddFunc:    c.wake,
			UpdateFunc: func(before, after any) { c.wake(before); c.wake(after) }, // their UIDs may differ
			DeleteFunc: c.wake,
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// wake queues the workloads that a changed object may concern. For a child, these are all
// workloads. That is always correct. With hundreds of workloads, follow the owner references
// instead.
func (c *controller) wake(changed any) {
	if deleted, isDeleted := changed.(cache.DeletedFinalStateUnknown); isDeleted {
		changed = deleted.Obj
	}
	if ref := plan.RefTo(changed.(plan.Object)); ref.Kind == c.kind.Name {
		c.queue.Add(ref)
		if !slices.Contains(c.kind.ObservesAll, ref.Kind) {
			return
		}
	}
	for _, workload := range c.view.list(c.kind.Name) {
		c.queue.Add(plan.RefTo(workload))
	}
}

func (c *controller) run(ctx context.Context) {
	context.AfterFunc(ctx, c.queue.ShutDown)
	for {
		ref, _ := c.queue.Get()
		if ctx.Err() != nil {
			return
		}
		c.reconcile(ctx, ref)
		c.queue.Done(ref)
	}
}

// reconcile makes one plan, if the informers show all writes of the earlier plans.
func (c *controller) reconcile(ctx context.Context, ref plan.Ref) {
	state := c.states[ref.UID]
	if state == nil {
		state = host.New(nil)
		state.Kind = c.kind.Name
		c.states[ref.UID] = state
	}
	api := c.server.about(ref)
	list := func(kind string) []plan.Object {
		if c.view[kind] == nil && kind != "EvictionRequest" {
			api.Record(plan.Warning("NotObserved", "the planner lists the kind %s: add it to Observes", kind))
		}
		return c.view.list(kind)
	}
	round, err := state.Reconcile(ctx, api, c.view, func(undone []plan.Undone, memory any) (plan.Result, any, error) {
		// Read the workload here, and no earlier: only now does the view show its last status.
		workload := c.view.Get(ref)
		if workload == nil || workload.GetUID() != ref.UID {
			delete(c.states, ref.UID)
			return plan.Result{}, nil, nil
		}
		result, err := c.kind.Plan(workload, workloads.Observed{Now: time.Now(), List: list, Undone: undone, Memory: memory})
		return result.Result, result.Memory, cmp.Or(err, c.view.checkWrites(result.Actions))
	})
	switch {
	case err != nil:
		api.Record(plan.Warning("Invalid", "%s", err))
		c.queue.AddAfter(ref, time.Minute)
	case round.Retry > 0 || !round.Planned:
		c.queue.AddAfter(ref, min(cmp.Or(round.Retry, time.Second), maxRetryDelay))
	}
	if !round.Plan.Wake.IsZero() {
		c.queue.AddAfter(ref, time.Until(round.Plan.Wake))
	}
}
