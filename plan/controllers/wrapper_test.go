package controllers_test

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/controllers"
	"github.com/kubeplan/kubeplan/plan/host/local"
	"github.com/kubeplan/kubeplan/plan/sim"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// shownChanges are what a wrapper does to its copies of the workload and of the children. Each
// change adds the word "shown", or removes the word "stored".
var shownChanges = map[string]func(plan.Object){
	"a policy": func(obj plan.Object) {
		obj.SetAnnotations(labels.Merge(obj.GetAnnotations(), labels.Set{workloads.PolicyAnnotation: "{} # shown"}))
	},
	"a changed annotation": func(obj plan.Object) {
		obj.SetAnnotations(labels.Merge(obj.GetAnnotations(), labels.Set{"note": "shown"}))
	},
	"a hidden annotation": func(obj plan.Object) { delete(obj.GetAnnotations(), "note") },
	"a label":             func(obj plan.Object) { obj.SetLabels(labels.Merge(obj.GetLabels(), labels.Set{"shown": "yes"})) },
	"a finalizer":         func(obj plan.Object) { obj.SetFinalizers([]string{"example.com/shown"}) },
}

// wrapperHosts store objects, and run a planner for the first one. They return a function that reads
// the objects as they are stored.
var wrapperHosts = map[string]func(tenant, workloads.Kind, ...plan.Object) (read func() []plan.Object){
	"local": func(n tenant, kind workloads.Kind, objects ...plan.Object) func() []plan.Object {
		h := local.New(kind)
		for _, obj := range objects {
			succeed(n.t, h.Apply(time.Now(), obj))
		}
		h.Settle(time.Now())
		return func() []plan.Object { return slices.Concat(h.Store.List(kind.Name, ""), h.Store.List("Pod", "")) }
	},
	"sim": func(n tenant, kind workloads.Kind, objects ...plan.Object) func() []plan.Object {
		c := sim.New(sim.Options{Nodes: 1})
		c.AddHost(kind)
		for _, obj := range objects {
			_, err := c.Create(obj)
			succeed(n.t, err)
		}
		c.Advance(time.Minute)
		state := c.State()
		return func() []plan.Object { return slices.Concat(state.List(kind.Name, ""), state.List("Pod", "")) }
	},
	"built-in kind": func(n tenant, kind workloads.Kind, objects ...plan.Object) func() []plan.Object {
		read := n.createAll(objects)
		if kind.Name == "Deployment" {
			n.run(n.manager(n.Config), controllers.Controller[*appsv1.Deployment]{Planner: kind})
		} else {
			n.run(n.manager(n.Config), controllers.Controller[*appsv1.ReplicaSet]{Planner: kind})
		}
		return read
	},
	"custom kind": func(n tenant, kind workloads.Kind, objects ...plan.Object) func() []plan.Object {
		objects[0] = throughJSON(objects[0], &widget{})
		read := n.createAll(objects)
		controller := plannedAs[int](kind.Name)
		controller.Planner = kind
		n.run(n.manager(n.Config), controller)
		return read
	},
}

func (n tenant) createAll(objects []plan.Object) (read func() []plan.Object) {
	for _, obj := range objects {
		n.create(obj)
	}
	return func() []plan.Object {
		for _, obj := range objects {
			n.refresh(obj)
		}
		return objects
	}
}

// A ReplicaSet adopts a pod and writes its status. A Deployment also writes an annotation.
func TestWhatAWrapperShowsIsNotStored(t *testing.T) {
	t.Parallel()
	tests := map[string]func(tenant){}
	for host, run := range wrapperHosts {
		for name, change := range shownChanges {
			tests[host+"/ReplicaSet/"+name] = func(n tenant) {
				w := n.notedWidget()
				orphan := throughJSON(w.Spec.Template, &corev1.Pod{ObjectMeta: *w.ObjectMeta.DeepCopy()})
				read := run(n, showing("ReplicaSet", change), throughJSON(w, &appsv1.ReplicaSet{}), orphan)
				n.await("the adoption and the status", func() bool {
					stored := read()
					return throughJSON(stored[0], &widget{}).Status.Replicas == 1 && metav1.GetControllerOf(stored[1]) != nil
				})
				expectNothingShown(n.t, read())
			}
			tests[host+"/Deployment/"+name] = func(n tenant) {
				read := run(n, showing("Deployment", change), throughJSON(n.notedWidget(), &appsv1.Deployment{}))
				n.await("the revision", func() bool { return read()[0].GetAnnotations()["deployment.kubernetes.io/revision"] == "1" })
				expectNothingShown(n.t, read())
			}
		}
	}
	tenant{Cluster: startWithWidgets(t), t: t}.runSideBySide(tests)
}

func (n tenant) notedWidget() *widget {
	w := n.widget()
	w.Annotations, w.Spec.Replicas = map[string]string{"note": "stored"}, new(int32(1))
	return w
}

// showing returns a wrapper that shows its planner changed copies of all objects.
func showing(name string, change func(plan.Object)) workloads.Kind {
	changed := func(obj plan.Object) plan.Object {
		obj = obj.DeepCopyObject().(plan.Object)
		change(obj)
		return obj
	}
	kind, _ := workloads.Find(name)
	inner := kind.Plan
	kind.Plan = func(workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
		list := observed.List
		observed.List = func(kind string) (copies []plan.Object) {
			for _, obj := range list(kind) {
				copies = append(copies, changed(obj))
			}
			return copies
		}
		return inner(changed(workload), observed)
	}
	return kind
}

func expectNothingShown(t *testing.T, objects []plan.Object) {
	t.Helper()
	for _, obj := range objects {
		data, err := json.Marshal(obj)
		succeed(t, err)
		if strings.Contains(string(data), "shown") || obj.GetAnnotations()["note"] != "stored" {
			t.Errorf("the store has %s", data)
		}
	}
}
