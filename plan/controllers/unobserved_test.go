package controllers_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/controllers"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// A wrapper sees what it asks for, or is told.
func TestWhatWrappersSee(t *testing.T) {
	t.Parallel()
	c := startWithWidgets(t)
	mgr := emptyManager(t, c.Config)
	succeed(t, controllers.AddToManager(mgr, controllers.Options{Kinds: []string{"ReplicaSet"}}))
	c.Run(mgr)
	tenant{Cluster: c, t: t}.runSideBySide(map[string]func(tenant){
		"ObservesAll": testObservesAll,
		"short lists": testShortLists,
		"setup":       testObservesAllInSetup,
		"NotObserved": testNotObserved,
	})
}

// shrinking plans widgets as Deployments. They lose a pod while an object of a kind is marked.
func (n tenant) shrinking(kind string) controllers.Controller[*widget] {
	controller := plannedAs[int]("Deployment")
	inner := controller.Planner.Plan
	isMarked := func(obj plan.Object) bool { return obj.GetAnnotations()["shrink"] == n.namespace }
	controller.Planner.Plan = func(workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
		if workload.GetName() == "web" && slices.ContainsFunc(observed.List(kind), isMarked) {
			workload, _ = workloads.Scale(workload, 1) // a Deployment has replicas
		}
		return inner(workload, observed)
	}
	return controller
}

// mark also keeps a pod from being the one that is deleted.
func (n tenant) mark(obj client.Object) {
	n.patch(obj, fmt.Sprintf(`{"metadata": {"annotations": {"shrink": %q, %q: "9"}}}`, n.namespace, corev1.PodDeletionCost))
}

func (n tenant) foreignPod() client.Object {
	pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: n.namespace, Name: "other"}, Spec: n.widget().Spec.Template.Spec}
	pod.OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(&metav1.ObjectMeta{Name: "db", UID: "db"}, storeKind)}
	n.create(pod)
	return pod
}

func testObservesAll(first tenant) {
	sees := func(kind string, object func(tenant) client.Object) func(tenant) {
		return func(n tenant) {
			controller := n.shrinking(kind)
			controller.Planner.ObservesAll = []string{kind}
			awaitRest := n.watchPlans(&controller.Planner)
			n.run(n.manager(n.Config), controller)
			n.create(n.widget())
			n.awaitPods(2)
			obj := object(n)
			before := len(n.pods())
			awaitRest()
			n.mark(obj)
			n.awaitPods(before - 1)
		}
	}
	first.runSideBySide(map[string]func(tenant){
		"own pod":     sees("Pod", func(n tenant) client.Object { return &n.pods()[0] }),
		"foreign pod": sees("Pod", tenant.foreignPod),
		"node":        sees("Node", func(tenant) client.Object { return &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "node1"}} }),
		"sibling": sees("Widget", func(n tenant) client.Object {
			other := n.widget()
			other.Name, other.Spec.Replicas = "other", new(int32(0))
			n.create(other)
			return other
		}),
	})
}

// Without ObservesAll, a wrapper may rely on getting no pods of other workloads.
func testShortLists(n tenant) {
	n.mark(n.foreignPod())
	n.run(n.manager(n.Config), n.shrinking("Pod"))
	n.create(n.widget())
	n.awaitPods(1 + 2)
}

// managerWithRole may read neither nodes nor volumes.
func (n tenant) managerWithRole() ctrl.Manager {
	return n.manager(grant(n.t, n.Cluster, n.namespace, []string{n.namespace}, "*"))
}

func testObservesAllInSetup(first tenant) {
	for name, want := range map[string]string{
		"ConfigMap":          `Planner.ObservesAll: the kind ConfigMap is not observed: add "ConfigMap" to Planner.Observes`,
		"Deployment":         `use "Widget" in Observed.List and in Planner.ObservesAll`,
		"Node":               "Only a ClusterRole can grant access to nodes",
		"EvictionRequest":    "<nil>",
		"ReplicaSet.apps":    "<nil>",
		"Widget.example.com": "<nil>",
	} {
		controller := plannedAs[int]("Deployment")
		controller.Planner.ObservesAll = []string{name}
		err := controller.SetupWithManager(newTenant(first.t, first.Cluster).managerWithRole())
		if !strings.Contains(fmt.Sprint(err), want) {
			first.t.Errorf("%s: got %v, want %s", name, err, want)
		}
	}
}

func testNotObserved(first tenant) {
	type wrapper = func(*workloads.Observed) error
	start := func(n tenant, kind string, wrap wrapper) {
		controller := plannedAs[int](kind)
		inner := controller.Planner.Plan
		controller.Planner.Plan = func(workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
			if err := wrap(&observed); err != nil {
				return workloads.Result{}, err
			}
			return inner(workload, observed)
		}
		n.run(n.managerWithRole(), controller)
		n.create(n.widget())
	}
	warns := func(kind string, wrap wrapper, want string) func(tenant) {
		return func(n tenant) {
			start(n, kind, wrap)
			n.awaitEvent("NotObserved the planner lists the kind")
			n.awaitEvent(want)
		}
	}
	isSilent := func(kind string, wrap wrapper) func(tenant) {
		return func(n tenant) {
			start(n, kind, wrap)
			n.awaitPods(2)
			n.awaitEvent("SuccessfulCreate")
			if events := n.events(); strings.Contains(fmt.Sprint(events), "NotObserved") {
				n.t.Errorf("events: %q", events)
			}
		}
	}
	lists := func(kind string, err error) wrapper {
		return func(observed *workloads.Observed) error {
			observed.List(kind)
			return err
		}
	}
	listsNodesLater := func(observed *workloads.Observed) error {
		list := observed.List
		observed.List = func(kind string) []plan.Object { return append(list(kind), list("Node")...) }
		return nil
	}
	rebuilds := func(observed *workloads.Observed) error {
		*observed = workloads.Observed{Now: observed.Now, List: observed.List}
		return nil
	}
	first.runSideBySide(map[string]func(tenant){
		"another kind":        warns("Deployment", lists("ConfigMap", nil), `add "ConfigMap" to Planner.Observes`),
		"with an error":       warns("Deployment", lists("Secret", errors.New("no Secret")), "Invalid no Secret"),
		"within a list":       warns("ReplicaSet", listsNodesLater, `add "Node"`),
		"sibling Deployments": warns("Deployment", lists("Deployment", nil), `use "Widget"`),
		"sibling ReplicaSets": warns("ReplicaSet", lists("ReplicaSet", nil), `use "Widget"`),
		"built-in siblings":   isSilent("ReplicaSet", lists("Pod", nil)),
		"a new Observed":      isSilent("ReplicaSet", rebuilds),
		"optional volumes":    isSilent("StatefulSet", lists("Pod", nil)),
		"optional nodes":      isSilent("Deployment", lists("Node", nil)),
	})
}
