package local_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/host/local"
	"github.com/kubeplan/kubeplan/plan/workloads"
	"github.com/kubeplan/kubeplan/replicaset"
)

func replicaSet(name string, replicas int32) *appsv1.ReplicaSet {
	rs := &appsv1.ReplicaSet{ObjectMeta: metav1.ObjectMeta{Name: name}}
	rs.Spec.Template.Labels = map[string]string{"app": name}
	rs.Spec.Template.Spec.Containers = []corev1.Container{{Name: "main", Image: "web:1"}}
	rs.Spec.Replicas, rs.Spec.Selector = &replicas, &metav1.LabelSelector{MatchLabels: rs.Spec.Template.Labels}
	return rs
}

func custom(apiVersion, kind, name string) *unstructured.Unstructured {
	return &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": apiVersion, "kind": kind, "metadata": map[string]any{"name": name},
	}}
}

// settle applies the objects and calls Settle. It returns the Warning events.
func settle(t *testing.T, h *local.Host, objects ...plan.Object) (warnings []string, wake time.Time) {
	t.Helper()
	h.Record = func(workload plan.Ref, event plan.Event) {
		if event.Type == corev1.EventTypeWarning {
			warnings = append(warnings, workload.Name+" "+event.Reason+": "+event.Message)
		}
	}
	for _, obj := range objects {
		if err := h.Apply(noon, obj); err != nil {
			t.Fatal(err)
		}
	}
	wake = h.Settle(noon)
	return warnings, wake
}

func TestKindsOfOtherGroups(t *testing.T) {
	var planned []string
	volcano := workloads.Kind{APIVersion: "batch.volcano.sh/v1alpha1", Name: "Job"}
	volcano.Plan = func(workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
		planned = append(planned, fmt.Sprint(workload.GetName(), " of ", len(observed.List("Job"))))
		return workloads.Result{}, nil
	}
	h := local.New(append(workloads.All(), volcano)...)
	settle(t, h, custom("example.com/v1", "ReplicaSet", "web"), custom("example.com/v1", "Pod", "web"),
		custom(volcano.APIVersion, "Job", "train"))
	if warnings, _ := settle(t, h, replicaSet("web", 2)); len(warnings) > 0 || len(h.Store.List("Pod", "")) != 2 {
		t.Errorf("the pods are %v, and the warnings %q", h.Store.List("Pod", ""), warnings)
	}
	if got := slices.Compact(planned); !slices.Equal(got, []string{"train of 1"}) {
		t.Errorf("the custom planner has planned %q", got)
	}

	// The garbage collector sees an owner whose kind has the name of a built-in kind.
	owner := h.Store.List("ReplicaSet.example.com", "")[0]
	child := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Name: "settings"}}
	child.OwnerReferences = append(child.OwnerReferences, *metav1.NewControllerRef(owner, owner.GetObjectKind().GroupVersionKind()))
	if settle(t, h, child); len(h.Store.List("ConfigMap", "")) != 1 {
		t.Error("the ConfigMap is gone, and its owner exists")
	}
	if _, err := h.Store.Delete(noon, plan.RefTo(owner), metav1.DeleteOptions{}); err != nil {
		t.Fatal(err)
	}
	if settle(t, h); len(h.Store.List("ConfigMap", "")) != 0 || len(h.Store.List("Pod", "")) != 2 {
		t.Error("after the deletion of the custom ReplicaSet, want no ConfigMap and both pods")
	}
}

func TestPlansThatNeverEnd(t *testing.T) {
	for action, spoil := range map[string]func(plan.Object, workloads.Observed) []plan.Action{
		"update-status ReplicaSet": func(workload plan.Object, _ workloads.Observed) []plan.Action {
			after := workload.(*appsv1.ReplicaSet).DeepCopy()
			after.Status.Replicas = 1 - after.Status.Replicas
			return []plan.Action{plan.UpdateStatus{Before: workload, After: after}}
		},
		"delete Pod": func(_ plan.Object, observed workloads.Observed) (deletes []plan.Action) {
			for _, pod := range observed.List("Pod") { // the planner creates the pod again
				deletes = append(deletes, plan.Delete{Object: plan.RefTo(pod)})
			}
			return deletes
		},
	} {
		kind := workloads.ReplicaSet(replicaset.Policy{})
		healthy := kind.Plan
		kind.Plan = func(workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
			if actions := spoil(workload, observed); workload.GetName() == "restless" && len(actions) > 0 {
				return workloads.Result{Result: plan.Result{Actions: actions}}, nil
			}
			return healthy(workload, observed)
		}
		warnings, wake := settle(t, local.New(kind), replicaSet("calm", 0), replicaSet("restless", 1))
		if len(warnings) != 1 || !strings.HasPrefix(warnings[0], "restless NotSettled: ") || !strings.Contains(warnings[0], action) {
			t.Errorf("the warnings are %q, want one that names %q", warnings, action)
		}
		if !wake.Equal(noon.Add(time.Second)) {
			t.Errorf("the host wakes at %s, want in a second", wake)
		}
	}
}

func TestManyPlansThatEnd(t *testing.T) {
	h := local.New(workloads.ReplicaSet(replicaset.Policy{Burst: 1}))
	if warnings, wake := settle(t, h, replicaSet("web", 500)); len(warnings) > 0 || !wake.IsZero() {
		t.Errorf("the warnings are %q, and the host wakes at %s", warnings, wake)
	}
	if got := len(h.Store.List("Pod", "")); got != 500 {
		t.Errorf("%d pods exist, want 500", got)
	}
}

func TestKindThatIsNotObserved(t *testing.T) {
	for _, observes := range []bool{false, true} {
		kind, found := workloads.ReplicaSet(replicaset.Policy{}), 0
		if observes {
			kind.Observes = append(kind.Observes, "ConfigMap")
		}
		inner := kind.Plan
		kind.Plan = func(workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
			found = len(observed.List("ConfigMap"))
			return inner(workload, observed)
		}
		settings := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Name: "settings"}}
		warnings, _ := settle(t, local.New(kind), settings, replicaSet("web", 1))
		isReported := len(warnings) == 1 && strings.HasPrefix(warnings[0], "web NotObserved: ") &&
			strings.HasSuffix(warnings[0], `add "ConfigMap" to Observes`)
		if found != 1 || observes && len(warnings) > 0 || !observes && !isReported {
			t.Errorf("observed: %t. The planner finds %d ConfigMaps, and the warnings are %q", observes, found, warnings)
		}
	}
}

func TestBuiltInPlannersObserveWhatTheyList(t *testing.T) {
	rs := replicaSet("web", 1)
	meta := func(policy string) metav1.ObjectMeta {
		return metav1.ObjectMeta{Name: "web", Annotations: map[string]string{workloads.PolicyAnnotation: policy}}
	}
	selector, template := rs.Spec.Selector, rs.Spec.Template
	h := local.New(workloads.All()...)
	settle(t, h, backup("* * * * *"))
	var warnings []string
	h.Record = func(_ plan.Ref, event plan.Event) { warnings = append(warnings, event.Reason) }
	h.Settle(noon.Add(time.Minute))
	more, _ := settle(t, h,
		&appsv1.Deployment{
			ObjectMeta: meta("{surgeOnDrain: true, makeRoomAfter: 1m}"),
			Spec:       appsv1.DeploymentSpec{Selector: selector, Template: template},
		},
		&appsv1.StatefulSet{ObjectMeta: meta("bindClaims: true"), Spec: appsv1.StatefulSetSpec{Selector: selector, Template: template}},
		&appsv1.DaemonSet{ObjectMeta: meta(""), Spec: appsv1.DaemonSetSpec{Selector: selector, Template: template}},
	)
	if all := fmt.Sprint(warnings, more); strings.Contains(all, "NotObserved") || len(h.Store.List("Pod", "")) != 3 {
		t.Errorf("%d pods exist, want 3. The events are %s", len(h.Store.List("Pod", "")), all)
	}
}

func TestObservesAllNeedsAnObservedKind(t *testing.T) {
	for name, want := range map[string]string{
		"Pod":  "[] 1",
		"Node": `[web Invalid: ObservesAll: the kind Node is not observed: add "Node" to Observes, too] 0`,
	} {
		kind := workloads.ReplicaSet(replicaset.Policy{})
		kind.ObservesAll = []string{name}
		h := local.New(kind)
		warnings, _ := settle(t, h, replicaSet("web", 1))
		if got := fmt.Sprint(warnings, len(h.Store.List("Pod", ""))); got != want {
			t.Errorf("the warnings and the pods are %s, want %s", got, want)
		}
	}
}

func TestFormerAPIVersion(t *testing.T) {
	m := newMachine(t)
	warnings, _ := settle(t, m.Host, m.parse(manifest("apps/v1beta2", "StatefulSet", "name: db", podsOf("db", "v1"))))
	if len(warnings) != 1 || !strings.HasSuffix(warnings[0], "apply it as apps/v1") {
		t.Errorf("the warnings are %q", warnings)
	}
}
