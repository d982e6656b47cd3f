package objects_test

import (
	"slices"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/revisions"
	"github.com/kubeplan/kubeplan/plan"
)

func TestPodsFor(t *testing.T) {
	meta := func(uid, controller types.UID) metav1.ObjectMeta {
		m := metav1.ObjectMeta{Name: string(uid), UID: uid}
		if controller != "" {
			m.OwnerReferences = []metav1.OwnerReference{{UID: controller, Controller: new(true)}}
		}
		return m
	}
	set := func(uid, controller types.UID, replicas int32) plan.Object {
		return &appsv1.ReplicaSet{ObjectMeta: meta(uid, controller), Spec: appsv1.ReplicaSetSpec{Replicas: &replicas}}
	}
	sets := func(string) []plan.Object {
		return []plan.Object{set("web-1", "web", 1), set("db-1", "db", 1), set("orphan", "", 1)}
	}
	podOf := func(uid types.UID) []plan.Object {
		return []plan.Object{&corev1.Pod{ObjectMeta: meta("of-"+uid, uid)}}
	}
	withPolicy := &appsv1.Deployment{ObjectMeta: meta("web", "")}
	withPolicy.Annotations = map[string]string{revisions.PolicyAnnotation: "{}"}
	for name, test := range map[string]struct {
		workload plan.Object
		want     string
	}{
		"a Deployment":                 {&appsv1.Deployment{ObjectMeta: meta("web", "")}, "of- of-orphan of-web-1"},
		"a ReplicaSet":                 {set("web-1", "web", 2), "of- of-web-1"},
		"a ReplicaSet that may shrink": {set("web-1", "web", 1), "all"},
		"a policy":                     {withPolicy, "all"},
		"no UID":                       {&appsv1.Deployment{}, "all"},
		"another kind":                 {&appsv1.StatefulSet{ObjectMeta: meta("db", "")}, "all"},
	} {
		found, ok := objects.PodsFor(test.workload, sets, podOf)
		var names []string
		for _, pod := range found {
			names = append(names, pod.GetName())
		}
		slices.Sort(names)
		if !ok {
			names = []string{"all"}
		}
		if got := strings.Join(names, " "); got != test.want {
			t.Errorf("%s: got %q, want %q", name, got, test.want)
		}
	}
}
