package workloadtest

import (
	"cmp"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/controllers/internal/apicalls"
	"github.com/kubeplan/kubeplan/plan/controllers/workloadtest/internal/cluster"
)

// pull brings what was written through the client into the simulation.
func (c *FakeCluster) pull() {
	c.t.Helper()
	var changed []plan.Object
	exists := map[plan.Ref]bool{}
	for _, kind := range cluster.Simulated {
		if !c.isUsed(kind) {
			continue
		}
		for _, obj := range c.list(kind) {
			ref := cluster.RefOf(obj)
			known := c.known[ref]
			exists[ref] = known == nil || known.GetUID() == obj.GetUID()
			if known == nil || !exists[ref] || known.GetResourceVersion() != obj.GetResourceVersion() {
				changed = append(changed, obj)
			}
		}
	}
	for _, ref := range c.knownExcept(exists) {
		c.pullDeletion(ref)
	}
	// The simulation chooses UIDs that no object has, so it must know those that exist first.
	slices.SortStableFunc(changed, func(a, b plan.Object) int {
		return cmp.Compare(min(len(b.GetUID()), 1), min(len(a.GetUID()), 1))
	})
	for _, obj := range changed {
		c.known[cluster.RefOf(obj)] = obj
	}
	for _, obj := range changed {
		c.pullObject(obj)
	}
	for _, obj := range changed {
		if ds, isDaemonSet := obj.(*appsv1.DaemonSet); isDaemonSet {
			c.countTemplate(cluster.RefOf(ds))
		}
	}
	c.findDependents()
	c.collectDependents()
	c.pullOwners()
	c.setImage("", c.images[""]) // the kubelets look again whether there are the Secrets that pods need
	if len(c.state().List("Node", "")) == 0 {
		c.check(c.sim.AddNode("node1", nil))
	}
}

// list returns the objects of a kind that the components read. They must not be modified.
func (c *FakeCluster) list(kind schema.GroupVersionKind) []plan.Object {
	c.t.Helper()
	if typed := c.typedInStore(kind); typed != nil {
		return typed
	}
	objects, err := cluster.List(c.ctx, c.client, kind)
	c.check(err)
	for _, obj := range objects {
		c.check(cluster.CheckGoType(obj))
	}
	return objects
}

// typedInStore returns the objects of a kind without the scheme, which may lack the Node and the
// pods. The result is nil outside of Search, and if an object has no Go type.
func (c *FakeCluster) typedInStore(kind schema.GroupVersionKind) []plan.Object {
	if c.store == nil {
		return nil
	}
	objects := []plan.Object{}
	for _, obj := range c.store.All(kind) {
		if _, isUnstructured := obj.(runtime.Unstructured); isUnstructured {
			return nil
		}
		objects = append(objects, obj)
	}
	return objects
}

// knownExcept returns the known objects that do not exist any more, sorted.
func (c *FakeCluster) knownExcept(exists map[plan.Ref]bool) (gone []plan.Ref) {
	for ref := range c.known {
		if !exists[ref] {
			gone = append(gone, ref)
		}
	}
	slices.SortFunc(gone, func(a, b plan.Ref) int { return cmp.Compare(a.String(), b.String()) })
	return gone
}

// isUsed reports whether there may be objects of a kind.
func (c *FakeCluster) isUsed(kind schema.GroupVersionKind) bool {
	return c.store == nil || c.store.HasKind(kind)
}

// pullDeletion removes an object at once, as the fake client has done.
func (c *FakeCluster) pullDeletion(ref plan.Ref) {
	c.t.Helper()
	delete(c.known, ref)
	stored, err := c.state().Get(ref)
	if err != nil {
		return
	}
	if len(stored.GetFinalizers()) > 0 {
		stored = apicalls.Copy(stored)
		stored.SetFinalizers(nil)
		_, err := c.sim.Update(stored)
		c.check(err)
	}
	inBackground := metav1.DeletePropagationBackground
	err = c.sim.Delete(ref, metav1.DeleteOptions{GracePeriodSeconds: new(int64(0)), PropagationPolicy: &inBackground})
	c.check(client.IgnoreNotFound(err))
}

// pullObject stores an object in the simulation as an API server would store it.
func (c *FakeCluster) pullObject(obj plan.Object) {
	c.t.Helper()
	ref := cluster.RefOf(obj)
	sent := c.forSimulation(obj)
	c.provideClasses(sent)
	stored, err := c.validate(c.state(), sent) // the state is a copy: what happens to it has no consequences
	if err != nil {
		c.t.Fatalf("workloadtest: an API server would refuse %s: %v", ref, err)
	}
	stored.SetGeneration(max(obj.GetGeneration(), stored.GetGeneration())) // the client may have counted more changes
	if status := cluster.StatusOf(sent); status.IsValid() && !status.IsZero() {
		cluster.StatusOf(stored).Set(status)
	}
	c.check(c.sim.Load(stored))
	if obj.GetDeletionTimestamp() != nil && stored.GetDeletionTimestamp() == nil {
		c.check(c.sim.Delete(ref, metav1.DeleteOptions{}))
	}
}

// forSimulation returns a copy of an object that the simulation can store.
func (c *FakeCluster) forSimulation(obj plan.Object) plan.Object {
	sent := apicalls.Copy(obj)
	sent.SetResourceVersion("")
	c.replaceOwners(sent)
	return sent
}
