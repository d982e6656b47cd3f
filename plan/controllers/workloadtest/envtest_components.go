package workloadtest

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/controllers/internal/apicalls"
	"github.com/kubeplan/kubeplan/plan/controllers/workloadtest/internal/cluster"
	"github.com/kubeplan/kubeplan/plan/sim"
	"github.com/kubeplan/kubeplan/plan/sim/components"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// empty returns an object of a kind.
func (c *Cluster) empty(kind schema.GroupVersionKind) client.Object {
	if slices.Contains(cluster.Typed, kind) {
		obj, err := c.client.Scheme().New(kind)
		if err == nil {
			return obj.(client.Object)
		}
	}
	obj := &metav1.PartialObjectMetadata{}
	obj.SetGroupVersionKind(kind)
	return obj
}

// watch watches all kinds that the API server serves by now.
func (c *Cluster) watch() error {
	groups, err := c.discovery.ServerPreferredResources()
	if len(groups) == 0 {
		return err // otherwise only some groups do not answer
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	served := map[schema.GroupVersionKind]bool{}
	for _, group := range groups {
		for _, resource := range group.APIResources {
			kind := schema.FromAPIVersionAndKind(group.GroupVersion, resource.Kind)
			isStored := slices.Contains(resource.Verbs, "watch") && slices.Contains(resource.Verbs, "delete")
			if served[kind] = isStored && resource.Kind != "Event"; !served[kind] || c.kinds[kind] != nil {
				continue
			}
			informer, err := c.cache.GetInformer(c.ctx, c.empty(kind), cache.BlockUntilSynced(false))
			if err != nil {
				return err
			}
			if _, err := informer.AddEventHandler(c.handler()); err != nil {
				return err
			}
			c.kinds[kind] = informer
		}
	}
	for kind := range c.kinds {
		if !served[kind] {
			delete(c.kinds, kind)
			if err := c.cache.RemoveInformer(c.ctx, c.empty(kind)); err != nil {
				return err
			}
		}
	}
	return nil
}

func (c *Cluster) handler() toolscache.ResourceEventHandler {
	return toolscache.ResourceEventHandlerFuncs{
		AddFunc:    func(obj any) { c.observe(nil, obj.(plan.Object)) },
		UpdateFunc: func(before, after any) { c.observe(before.(plan.Object), after.(plan.Object)) },
		DeleteFunc: func(obj any) {
			if last, ok := obj.(toolscache.DeletedFinalStateUnknown); ok {
				obj = last.Obj
			}
			c.observe(obj.(plan.Object), nil)
		},
	}
}

// observe notes a change, and wakes the components.
func (c *Cluster) observe(before, after plan.Object) {
	c.mu.Lock()
	defer c.mu.Unlock()
	write := sim.Write{At: time.Now(), Before: before, After: after}
	switch kind := plan.KindOf(write.Object()); {
	case kind.Kind == "CustomResourceDefinition":
		c.servesMore = write.At.Add(3 * time.Second)
	case slices.Contains(cluster.Simulated, kind.GroupVersionKind()):
		c.history = append(c.history, write)
	}
	if after != nil && workloads.Template(after) != nil {
		for _, entry := range after.GetManagedFields() {
			if entry.Subresource == "status" && entry.Manager != cluster.Name && entry.Time != nil && entry.Time.After(c.started) {
				c.problem = fmt.Sprintf("%s also writes the status of %s, which conflicts with the controllers "+
					"of workloadtest. Remove the code that fakes this status from %s",
					entry.Manager, cluster.RefOf(after), c.test())
			}
		}
	}
	c.wake()
}

// wake lets the components look around now.
func (c *Cluster) wake() {
	select {
	case c.changed <- struct{}{}:
	default:
	}
}

// run lets the components act whenever something has changed, or is due.
func (c *Cluster) run(ctx context.Context) error {
	for ctx.Err() == nil {
		pause := time.Hour
		if wake := c.act(); !wake.IsZero() {
			pause = max(time.Until(wake), time.Millisecond)
		}
		select {
		case <-ctx.Done():
		case <-c.changed:
		case <-time.After(pause):
		}
	}
	return nil
}

// unseen is how long the caches may not show a write. Then it has failed, or has changed nothing.
const unseen = 500 * time.Millisecond

// write is a write to an object that had a version.
type write struct {
	version string
	at      time.Time
}

// act lets the components act once, and returns when they have to act again.
func (c *Cluster) act() (wake time.Time) {
	now := time.Now()
	c.mu.Lock()
	servesMore := now.Before(c.servesMore)
	c.mu.Unlock()
	if servesMore {
		_ = c.watch() // it is tried again
		wake = now.Add(unseen)
	}
	cached, objects := c.cached()
	result := c.plan(cached, now)
	wake = plan.Earliest(wake, result.Wake)
	isBehind := c.lacksBinding(objects)
	var sending sync.WaitGroup
	var failed atomic.Bool
	for _, action := range result.Actions {
		target := objects[action.Target().UID] // nil for a new object
		if _, binds := action.(plan.Bind); binds && isBehind && action.Target().Kind == "Pod" {
			continue // the node may not be free. The change of the caches wakes the components
		}
		if target != nil {
			if last := c.written[target.GetUID()]; last.version == target.GetResourceVersion() && now.Sub(last.at) < unseen {
				wake = plan.Earliest(wake, last.at.Add(unseen))
				continue
			}
			c.written[target.GetUID()] = write{target.GetResourceVersion(), now}
		}
		sending.Go(func() {
			if err := c.send(action, target, objects); err != nil && !apierrors.IsConflict(err) && !apierrors.IsAlreadyExists(err) {
				failed.Store(true)
			}
		})
	}
	sending.Wait()
	if failed.Load() {
		wake = plan.Earliest(wake, now.Add(unseen))
	}
	return wake
}

// cached returns all objects that the caches show, by kind and by UID.
func (c *Cluster) cached() (cluster.View, map[types.UID]plan.Object) {
	c.mu.Lock()
	defer c.mu.Unlock()
	view, objects := cluster.View{}, map[types.UID]plan.Object{}
	for kind, informer := range c.kinds {
		var all []plan.Object
		for _, obj := range informer.(toolscache.SharedIndexInformer).GetStore().List() {
			all = append(all, obj.(plan.Object))
			objects[obj.(plan.Object).GetUID()] = obj.(plan.Object)
		}
		view.Add(kind, all)
	}
	return view, objects
}

// lacksBinding reports whether the caches show a pod without the node to which it was bound.
func (c *Cluster) lacksBinding(cached map[types.UID]plan.Object) (lacks bool) {
	for uid := range c.bound.Range {
		if pod, exists := cached[uid.(types.UID)].(*corev1.Pod); exists && pod.Spec.NodeName == "" {
			lacks = true
		} else {
			c.bound.Delete(uid)
		}
	}
	return lacks
}

// plan returns what everything but the workload controllers does next.
func (c *Cluster) plan(view cluster.View, now time.Time) plan.Result {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.kubelets.Exists = view.HasSource
	for _, obj := range view.List("Node", "") {
		node := obj.(*corev1.Node)
		if isBroken := len(node.Status.Conditions) > 0 && !components.IsReady(node); !isBroken {
			delete(c.kubelets.Silent, node.Name)
		} else if c.kubelets.Silent[node.Name].IsZero() {
			c.kubelets.Silent[node.Name] = now
		}
	}
	return plan.Assemble(
		components.CollectGarbage(now, view), components.EmptyNamespaces(now, view),
		(&components.Nodes{Silent: c.kubelets.Silent}).Plan(now, view), c.evictions.Plan(now, view),
		cluster.Provide(view), components.KeepVolumes(now, view), components.BindClaims(now, view),
		components.Schedule(now, view), c.kubelets.Plan(now, view), finishDeletions(view),
		cluster.KeepServices(view), components.KeepBudgets(now, cluster.WithScales{View: view}),
	)
}

// finishDeletions repeats the deletion of each pod that nothing holds any more. The API server
// removes a pod with two writes: the first one only sets its grace period to 0. Without an action,
// the cluster would seem idle between them.
func finishDeletions(view cluster.View) (result plan.Result) {
	for _, pod := range view.List("Pod", "") {
		seconds := pod.GetDeletionGracePeriodSeconds()
		if seconds != nil && *seconds == 0 && len(pod.GetFinalizers()) == 0 {
			result.Actions = append(result.Actions, plan.Delete{Object: plan.RefTo(pod), Reason: "its grace period is over"})
		}
	}
	return result
}

// errOwnerExists: an object is not garbage. The caches do not show its owner yet.
var errOwnerExists = fmt.Errorf("the owner exists")

// send carries out an action of a component. target is the object as the caches show it.
func (c *Cluster) send(action plan.Action, target plan.Object, cached map[types.UID]plan.Object) error {
	var options []client.DeleteOption
	switch a := action.(type) {
	case plan.Update:
		if namespace, ok := a.After.(*corev1.Namespace); ok {
			return c.client.SubResource("finalize").Update(c.ctx, namespace.DeepCopy())
		}
		if c.hasNewOwner(target, cached) {
			return errOwnerExists
		}
	case plan.Delete:
		if c.hasNewOwner(target, cached) {
			return errOwnerExists
		}
		if target.GetDeletionTimestamp() != nil { // the kubelet has stopped the containers
			options = append(options, client.GracePeriodSeconds(0))
		}
	}
	_, err := apicalls.Send(c.ctx, c.client, action, options...)
	if _, isBinding := action.(plan.Bind); isBinding && err == nil && action.Target().Kind == "Pod" {
		c.bound.Store(target.GetUID(), true)
	}
	return err
}

// hasNewOwner reports whether an object has an owner that the caches do not show yet.
func (c *Cluster) hasNewOwner(obj plan.Object, cached map[types.UID]plan.Object) bool {
	for _, ref := range obj.GetOwnerReferences() {
		if cached[ref.UID] != nil {
			continue
		}
		owner := &metav1.PartialObjectMetadata{}
		owner.SetGroupVersionKind(schema.FromAPIVersionAndKind(ref.APIVersion, ref.Kind))
		err := c.client.Get(c.ctx, client.ObjectKey{Namespace: obj.GetNamespace(), Name: ref.Name}, owner)
		if err == nil && owner.UID == ref.UID || client.IgnoreNotFound(err) != nil {
			return true
		}
	}
	return false
}
