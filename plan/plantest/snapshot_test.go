package plantest_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/plantest"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

func TestActivePods(t *testing.T) {
	metaOf := func(name string, controller plan.Object) metav1.ObjectMeta {
		meta := metav1.ObjectMeta{Namespace: "default", Name: name, UID: types.UID(name)}
		if controller != nil {
			kind := plan.KindOf(controller)
			meta.OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(controller, kind.GroupVersionKind())}
		}
		return meta
	}
	podOf := func(name string, controller plan.Object) *corev1.Pod {
		return &corev1.Pod{ObjectMeta: metaOf(name, controller), Spec: corev1.PodSpec{NodeName: "node-1"}}
	}
	own := &corev1.ConfigMap{ObjectMeta: metaOf("own", nil)}
	rs, foreign := &appsv1.ReplicaSet{ObjectMeta: metaOf("rs", own)}, &appsv1.ReplicaSet{ObjectMeta: metaOf("foreign", nil)}
	foreign.OwnerReferences = metaOf("", foreign).OwnerReferences // a cycle
	predecessor := rs.DeepCopy()
	predecessor.UID = "predecessor"
	failed, deleted := podOf("failed", rs), podOf("deleted", own)
	failed.Status.Phase = corev1.PodFailed
	deleted.DeletionTimestamp, deleted.DeletionGracePeriodSeconds = new(metav1.NewTime(plantest.Epoch)), new(int64(30))

	at := plantest.NewSnapshot(nil, own, rs, foreign, failed, deleted,
		podOf("direct", own), podOf("indirect", rs), podOf("orphan", nil), podOf("foreign", foreign), podOf("former", predecessor))
	var names []string
	for _, pod := range plantest.ActivePods(at) {
		names = append(names, pod.Name)
	}
	if want := []string{"direct", "indirect"}; !slices.Equal(names, want) {
		t.Errorf("got %q, want %q", names, want)
	}
	if pods := plantest.ActivePods(plantest.Snapshot{}); pods != nil {
		t.Errorf("without a workload: got %v", pods)
	}
}

// The wrapper hides each pod from its planner, and the rule of the test still gets them.
func TestActivePodsOfEachKindAreTheStoredOnes(t *testing.T) {
	hidesPods := func(kind workloads.Kind) workloads.Kind {
		planner := kind.Plan
		kind.Plan = func(workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
			list := observed.List
			observed.List = func(kind string) []plan.Object {
				return generic.Without(list(kind), func(plan.Object) bool { return kind == "Pod" })
			}
			return planner(workload, observed)
		}
		return kind
	}
	for _, subject := range builtIns() {
		scope := plantest.WrapperScope(subject, hidesPods)
		scope.Faults, scope.Budget, scope.StaleStep = nil, plantest.Budget{Ticks: 1}, nil
		scope.Step = func(_, after plantest.Snapshot) error {
			if active := len(plantest.ActivePods(after)); active > 0 {
				return fmt.Errorf("%d of %d", active, len(after.List("Pod")))
			}
			return nil
		}
		if _, found := plantest.Explore(scope, 1000); found == nil || !strings.HasSuffix(found.Problem.Error(), "1 of 1") {
			t.Errorf("%s: got %v, want the first pod", subject.Kind(nil).Name, found)
		}
	}
}
