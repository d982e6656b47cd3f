package workloadtest

import (
	"cmp"
	"errors"
	"maps"
	"slices"
	"strconv"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/controllers/internal/apicalls"
	"github.com/kubeplan/kubeplan/plan/controllers/workloadtest/internal/cluster"
	"github.com/kubeplan/kubeplan/plan/sim/apiserver"
	"github.com/kubeplan/kubeplan/plan/sim/components"
	"github.com/kubeplan/kubeplan/plan/workloads"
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
		objects, err := cluster.List(c.ctx, c.client, kind)
		c.check(err)
		for _, obj := range objects {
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

func (c *FakeCluster) check(err error) {
	c.t.Helper()
	if err != nil {
		c.t.Fatalf("workloadtest: %v", err)
	}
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

// countTemplate gives the new template of a DaemonSet a number that no pod has, as an API server
// does. A new simulation has not seen the update, and would take the old pods for updated ones.
func (c *FakeCluster) countTemplate(ref plan.Ref) {
	c.t.Helper()
	state := c.state()
	ds, exists := cluster.Find(state, ref).(*appsv1.DaemonSet)
	if !exists {
		return
	}
	number, err := strconv.Atoi(ds.Annotations[appsv1.DeprecatedTemplateGeneration])
	history := workloads.History(ds, state.List("ControllerRevision", ds.Namespace))
	if err != nil || len(history) == 0 || equality.Semantic.DeepEqual(history[len(history)-1].Template, ds.Spec.Template) {
		return
	}
	for _, pod := range state.List("Pod", ds.Namespace) {
		if used, err := strconv.Atoi(pod.GetLabels()["pod-template-generation"]); err == nil && metav1.IsControlledBy(pod, ds) {
			number = max(number, used+1)
		}
	}
	ds = ds.DeepCopy()
	ds.Annotations[appsv1.DeprecatedTemplateGeneration] = strconv.Itoa(number)
	c.check(c.sim.Load(ds))
}

// forSimulation returns a copy of an object that the simulation can store.
func (c *FakeCluster) forSimulation(obj plan.Object) plan.Object {
	sent := apicalls.Copy(obj)
	sent.SetResourceVersion("")
	c.replaceOwners(sent)
	return sent
}

// validate writes an object to a server. It returns a copy of the result, with the UID that was
// sent.
func (c *FakeCluster) validate(server *apiserver.Server, sent plan.Object) (stored plan.Object, err error) {
	ref := cluster.RefOf(sent)
	if ref.Namespace == "" && apiserver.HasNamespaces(ref.Kind) {
		return nil, errors.New("set its metadata.namespace")
	}
	if _, err = server.Get(ref); err != nil {
		stored, err = server.Create(c.Now(), sent)
	} else {
		stored, err = server.Update(sent)
	}
	if err != nil {
		return nil, err
	}
	if _, err := cluster.Plan(server, stored, c.Now()); err != nil {
		return nil, err
	}
	if template := workloads.Template(sent); template != nil && len(template.Spec.Containers) == 0 {
		return nil, errors.New("spec.template.spec.containers: Required value")
	}
	stored = apicalls.Copy(stored)
	if uid := sent.GetUID(); uid != "" && uid != stored.GetUID() {
		if job, isJob := stored.(*batchv1.Job); isJob {
			selectByUID(job, uid)
		}
		stored.SetUID(uid)
	}
	return stored, nil
}

// selectByUID gives a Job a new UID in its selector, and in the labels of its pods.
func selectByUID(job *batchv1.Job, uid types.UID) {
	for _, labels := range []map[string]string{job.Spec.Selector.MatchLabels, job.Spec.Template.Labels} {
		for key, value := range labels {
			if value == string(job.UID) {
				labels[key] = string(uid)
			}
		}
	}
}

// provideClasses makes sure that the claims of an object get volumes, whatever class they ask for.
func (c *FakeCluster) provideClasses(obj plan.Object) {
	var claims []corev1.PersistentVolumeClaim
	var volumes []corev1.Volume
	if template := workloads.Template(obj); template != nil {
		volumes = template.Spec.Volumes
	}
	switch obj := obj.(type) {
	case *corev1.Pod:
		volumes = obj.Spec.Volumes
	case *corev1.PersistentVolumeClaim:
		if cluster.ClassName(obj) == nil {
			obj.Spec.StorageClassName = new(cluster.DefaultClass)
		}
		claims = append(claims, *obj)
	case *appsv1.StatefulSet:
		claims = append(claims, obj.Spec.VolumeClaimTemplates...)
	}
	for _, volume := range volumes {
		if volume.Ephemeral != nil && volume.Ephemeral.VolumeClaimTemplate != nil {
			template := volume.Ephemeral.VolumeClaimTemplate
			claims = append(claims, corev1.PersistentVolumeClaim{ObjectMeta: template.ObjectMeta, Spec: template.Spec})
		}
	}
	for i := range claims {
		if class := cluster.MissingClass(c.state(), &claims[i]); class != nil {
			c.check(c.sim.Load(class))
		}
	}
}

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

// pushFromPods tells the Services and PodDisruptionBudgets of the client about its pods.
func (c *FakeCluster) pushFromPods() {
	c.t.Helper()
	view := cluster.View{}
	for _, kind := range cluster.FromPods {
		if !c.client.Scheme().Recognizes(kind) {
			return
		}
		if !c.isUsed(kind) {
			continue
		}
		objects, err := cluster.List(c.ctx, c.client, kind)
		c.check(err)
		view.Add(kind, objects)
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
		c.known[ref] = c.store.Put(obj)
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

func withoutStatus(obj plan.Object) plan.Object {
	obj = apicalls.Copy(obj)
	obj.GetObjectKind().SetGroupVersionKind(schema.GroupVersionKind{}) // a fake client removes it
	if status := cluster.StatusOf(obj); status.IsValid() {
		status.SetZero()
	}
	return obj
}
