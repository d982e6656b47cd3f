package workloadtest

import (
	"slices"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/controllers/internal/apicalls"
	"github.com/kubeplan/kubeplan/plan/controllers/workloadtest/internal/cluster"
	"github.com/kubeplan/kubeplan/plan/sim/components"
)

// push shows the test what has happened, with as few writes as possible, since a fake client is
// slow.
func (c *FakeCluster) push() {
	c.t.Helper()
	exists := map[plan.Ref]bool{}
	for _, kind := range cluster.Simulated {
		for _, obj := range c.state().List(kind.Kind, "") {
			// A fake client cannot store an object that is being deleted, unless it has finalizers.
			ref := cluster.RefOf(obj)
			known := c.known[ref]
			if known != nil && known.GetUID() != "" && known.GetUID() != obj.GetUID() { // a new one of the same name
				c.pushDeletion(ref, known)
				known = nil
			}
			hasFinalizers := known != nil && len(known.GetFinalizers()) > 0 && len(obj.GetFinalizers()) > 0
			exists[ref] = obj.GetDeletionTimestamp() == nil || hasFinalizers || c.store != nil
			if exists[ref] && c.shown[ref] != obj.GetResourceVersion() {
				c.pushObject(ref, apicalls.Copy(obj))
				c.shown[ref] = obj.GetResourceVersion()
			}
		}
	}
	for _, ref := range c.knownExcept(exists) {
		c.pushDeletion(ref, c.known[ref])
	}
	c.pushFromPods()
	c.hasCollected = false
	c.collectDependents() // only the cluster has written since pull has found them
}

// pushFromPods tells the Services and PodDisruptionBudgets of the client about its pods.
func (c *FakeCluster) pushFromPods() {
	c.t.Helper()
	isUnknown := func(kind schema.GroupVersionKind) bool { return !c.client.Scheme().Recognizes(kind) }
	if slices.ContainsFunc(cluster.FromPods, isUnknown) {
		return
	}
	view := cluster.View{}
	for _, kind := range cluster.FromPods {
		if c.isUsed(kind) {
			view.Add(kind, c.list(kind))
		}
	}
	state := c.state()
	for _, kind := range cluster.Simulated {
		view[kind.Kind] = state.List(kind.Kind, "")
	}
	services, budgets := cluster.KeepServices(view), components.KeepBudgets(c.Now(), cluster.WithScales{View: view})
	for _, action := range slices.Concat(services.Actions, budgets.Actions) {
		_, err := apicalls.Send(c.ctx, c.client, action)
		c.check(err)
	}
}

// pushDeletion removes an object from the client.
func (c *FakeCluster) pushDeletion(ref plan.Ref, obj plan.Object) {
	c.t.Helper()
	delete(c.known, ref)
	if c.store != nil {
		c.store.Remove(obj)
		return
	}
	if len(obj.GetFinalizers()) > 0 {
		obj.SetFinalizers(nil)
		c.check(c.client.Update(c.ctx, obj))
	}
	c.check(client.IgnoreNotFound(c.client.Delete(c.ctx, obj)))
}

func (c *FakeCluster) pushObject(ref plan.Ref, obj plan.Object) {
	c.t.Helper()
	c.restoreOwners(obj)
	if c.store != nil {
		c.known[ref] = c.store.Put(c.inKnownForm(ref, obj))
		return
	}
	stored := c.known[ref]
	if stored == nil {
		obj.SetResourceVersion("")
		c.check(c.client.Create(c.ctx, obj))
		c.known[ref] = obj
		return
	}
	if obj.GetDeletionTimestamp() != nil && stored.GetDeletionTimestamp() == nil {
		c.check(c.client.Delete(c.ctx, stored))
		c.check(c.client.Get(c.ctx, client.ObjectKeyFromObject(stored), stored))
	}
	obj.SetDeletionTimestamp(stored.GetDeletionTimestamp()) // by the clock of the fake client
	obj.SetResourceVersion(stored.GetResourceVersion())
	status := cluster.StatusOf(obj)
	hasNewStatus := status.IsValid() && !equality.Semantic.DeepEqual(status.Interface(), cluster.StatusOf(stored).Interface())
	if !equality.Semantic.DeepEqual(withoutStatus(stored), withoutStatus(obj)) {
		updated := apicalls.Copy(obj)
		c.check(c.client.Update(c.ctx, updated))
		obj.SetResourceVersion(updated.GetResourceVersion())
	}
	if hasNewStatus {
		c.check(c.client.Status().Update(c.ctx, obj))
	}
	c.known[ref] = obj
}

// inKnownForm converts a workload back to an Unstructured if it was stored as one. The scheme then
// lacks its Go type, so the client could not write a typed object again.
func (c *FakeCluster) inKnownForm(ref plan.Ref, obj plan.Object) plan.Object {
	c.t.Helper()
	if _, isUnstructured := c.known[ref].(*unstructured.Unstructured); !isUnstructured {
		return obj
	}
	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(obj)
	c.check(err)
	converted := &unstructured.Unstructured{Object: content}
	converted.SetGroupVersionKind(schema.FromAPIVersionAndKind(ref.APIVersion, ref.Kind))
	return converted
}

func withoutStatus(obj plan.Object) plan.Object {
	obj = apicalls.Copy(obj)
	obj.GetObjectKind().SetGroupVersionKind(schema.GroupVersionKind{}) // a fake client removes it
	if status := cluster.StatusOf(obj); status.IsValid() {
		status.SetZero()
	}
	return obj
}
