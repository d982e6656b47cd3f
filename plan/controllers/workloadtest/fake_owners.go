package workloadtest

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/controllers/internal/apicalls"
	"github.com/kubeplan/kubeplan/plan/controllers/workloadtest/internal/cluster"
)

// Owners of other kinds have stand-ins in the simulation. Those are of a kind that has no
// namespaces, so that they can own everything.
const standInKind, standInVersion = "APIService", "apiregistration.k8s.io/v1"

// owner is an owner that the simulation does not know.
type owner struct {
	metav1.OwnerReference
	namespace string // of what it owns
}

// replaceOwners fills in the UIDs that a fake client does not give, and names the stand-ins of
// owners that the simulation does not know.
func (c *FakeCluster) replaceOwners(obj plan.Object) {
	owners := obj.GetOwnerReferences()
	for i := range owners {
		ref := &owners[i]
		isSimulated := slices.Contains(cluster.Simulated, schema.FromAPIVersionAndKind(ref.APIVersion, ref.Kind))
		name := plan.Ref{APIVersion: ref.APIVersion, Kind: ref.Kind, Namespace: obj.GetNamespace(), Name: ref.Name}
		if stored, err := c.state().Get(name); err == nil && isSimulated {
			ref.UID = cmp.Or(ref.UID, stored.GetUID())
			continue
		}
		if known := c.known[name]; known != nil && ref.UID != "" && ref.UID == known.GetUID() {
			continue // the owner is pulled later, as the pod of a claim is
		}
		standIn := strings.Join([]string{ref.APIVersion, ref.Kind, obj.GetNamespace(), ref.Name, string(ref.UID)}, "/")
		c.owners[types.UID(standIn)] = owner{*ref, obj.GetNamespace()}
		ref.APIVersion, ref.Kind, ref.Name, ref.UID = standInVersion, standInKind, standIn, types.UID(standIn)
	}
	obj.SetOwnerReferences(owners)
}

// restoreOwners undoes replaceOwners.
func (c *FakeCluster) restoreOwners(obj plan.Object) {
	owners := obj.GetOwnerReferences()
	for i := range owners {
		ref := &owners[i]
		if owner, isReplaced := c.owners[ref.UID]; isReplaced {
			ref.APIVersion, ref.Kind, ref.Name, ref.UID = owner.APIVersion, owner.Kind, owner.Name, owner.UID
		}
	}
	obj.SetOwnerReferences(owners)
}

// pullOwners tells the simulation which owners of other kinds exist.
func (c *FakeCluster) pullOwners() {
	c.t.Helper()
	for _, uid := range slices.Sorted(maps.Keys(c.owners)) {
		owner := c.owners[uid]
		standIn := &unstructured.Unstructured{}
		standIn.SetGroupVersionKind(schema.FromAPIVersionAndKind(standInVersion, standInKind))
		standIn.SetName(string(uid))
		standIn.SetUID(uid)
		_, err := c.state().Get(plan.RefTo(standIn))
		switch isKnown, exists := err == nil, c.exists(owner); {
		case exists && !isKnown:
			c.check(c.sim.Load(standIn))
		case isKnown && !exists:
			c.check(c.sim.Delete(plan.RefTo(standIn), metav1.DeleteOptions{}))
		}
	}
}

// hasSource reports whether a Secret or a ConfigMap exists that a pod needs.
func (c *FakeCluster) hasSource(ref plan.Ref) bool {
	source := metav1.OwnerReference{APIVersion: ref.APIVersion, Kind: ref.Kind, Name: ref.Name}
	return ref.Name == cluster.RootCertificate || c.exists(owner{source, ref.Namespace})
}

// exists reports whether an owner exists. If the client does not know its kind, the owner counts as
// existing: the garbage collector of Kubernetes keeps its dependents, too.
func (c *FakeCluster) exists(owner owner) bool {
	c.t.Helper()
	kind := schema.FromAPIVersionAndKind(owner.APIVersion, owner.Kind)
	if !c.client.Scheme().Recognizes(kind) {
		return true
	}
	for _, namespace := range []string{owner.namespace, ""} {
		found := &metav1.PartialObjectMetadata{}
		found.SetGroupVersionKind(kind)
		err := c.client.Get(c.ctx, client.ObjectKey{Namespace: namespace, Name: owner.Name}, found)
		if err == nil {
			return found.UID == "" || owner.UID == "" || found.UID == owner.UID // a fake client gives no UIDs
		}
		c.check(client.IgnoreNotFound(err))
	}
	return false
}

// findDependents finds the objects that are not simulated, such as Services and Secrets, and have
// owners.
func (c *FakeCluster) findDependents() {
	c.t.Helper()
	c.dependents = nil
	kinds := maps.Keys(c.client.Scheme().AllKnownTypes())
	if c.store != nil {
		kinds = slices.Values(c.store.Kinds())
	}
	for kind := range kinds {
		listKind := kind.GroupVersion().WithKind(kind.Kind + "List")
		if slices.Contains(cluster.Simulated, kind) || !c.client.Scheme().Recognizes(listKind) {
			continue
		}
		objects, _ := cluster.List(c.ctx, c.client, kind) // some lists are no lists of objects
		for _, obj := range objects {
			if len(obj.GetOwnerReferences()) > 0 && obj.GetDeletionTimestamp() == nil {
				c.dependents = append(c.dependents, obj)
			}
		}
	}
}

// collectDependents deletes the dependents whose owners are all gone.
func (c *FakeCluster) collectDependents() {
	c.t.Helper()
	isGarbage := func(obj plan.Object) bool {
		return !slices.ContainsFunc(obj.GetOwnerReferences(), func(ref metav1.OwnerReference) bool {
			return c.exists(owner{ref, obj.GetNamespace()})
		})
	}
	for at := slices.IndexFunc(c.dependents, isGarbage); at >= 0; at = slices.IndexFunc(c.dependents, isGarbage) {
		c.check(client.IgnoreNotFound(c.client.Delete(c.ctx, apicalls.Copy(c.dependents[at]))))
		c.dependents, c.hasCollected = slices.Delete(c.dependents, at, at+1), true
	}
}
