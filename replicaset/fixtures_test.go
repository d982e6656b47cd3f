package replicaset_test

import (
	"regexp"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/replicaset"
)

var now = time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)

// web wants n pods and has reported nothing yet.
func web(n int32, mutate ...func(*appsv1.ReplicaSet)) *appsv1.ReplicaSet {
	rs := &appsv1.ReplicaSet{
		ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "web", UID: "web", Generation: 1, ResourceVersion: "10"},
		Spec: appsv1.ReplicaSetSpec{
			Replicas: &n,
			Selector: &metav1.LabelSelector{MatchLabels: map[string]string{"app": "web"}},
			Template: corev1.PodTemplateSpec{
				ObjectMeta: metav1.ObjectMeta{
					Labels:      map[string]string{"app": "web", "tier": "front"},
					Annotations: map[string]string{"note": "x"},
					Finalizers:  []string{"example.com/keep"},
				},
				Spec: corev1.PodSpec{Containers: []corev1.Container{{Name: "web", Image: "nginx"}}},
			},
		},
	}
	for _, m := range mutate {
		m(rs)
	}
	return rs
}

// pod is one of web's, Running and Ready for an hour on a node of its own.
func pod(name string, mutate ...func(*corev1.Pod)) *corev1.Pod {
	controller := true
	p := &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: "default", Name: name, UID: types.UID(name), ResourceVersion: "5",
			CreationTimestamp: metav1.NewTime(now.Add(-time.Hour)),
			Labels:            map[string]string{"app": "web", "tier": "front"},
			OwnerReferences:   []metav1.OwnerReference{{APIVersion: "apps/v1", Kind: "ReplicaSet", Name: "web", UID: "web", Controller: &controller}},
		},
		Spec: corev1.PodSpec{NodeName: "node-" + name},
	}
	p.Status.Phase = corev1.PodRunning
	ready(time.Hour)(p)
	for _, m := range mutate {
		m(p)
	}
	return p
}

func ready(since time.Duration) func(*corev1.Pod) {
	return condition(corev1.ConditionTrue, metav1.NewTime(now.Add(-since)))
}

func condition(status corev1.ConditionStatus, since metav1.Time) func(*corev1.Pod) {
	return func(p *corev1.Pod) {
		p.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: status, LastTransitionTime: since}}
	}
}

func unready(p *corev1.Pod)   { p.Status.Conditions = nil }
func orphan(p *corev1.Pod)    { p.OwnerReferences = nil }
func relabel(p *corev1.Pod)   { p.Labels["app"] = "other" }
func elsewhere(p *corev1.Pod) { p.Namespace = "other" }
func deleting(p *corev1.Pod)  { p.DeletionTimestamp = &metav1.Time{Time: now} }
func phase(phase corev1.PodPhase) func(*corev1.Pod) {
	return func(p *corev1.Pod) { p.Status.Phase = phase }
}

func being(deleted *appsv1.ReplicaSet) { deleted.DeletionTimestamp = &metav1.Time{Time: now} }

func pods(list ...*corev1.Pod) []*corev1.Pod { return list }

var generatedName = regexp.MustCompile(`^create Pod default/web-[a-z0-9]{5}$`)

// lines prints the plan without the status, one action a line. Generated names are printed as "*".
func lines(actions []plan.Action) string {
	var list []string
	for _, a := range actions {
		if _, ok := a.(plan.UpdateStatus); !ok {
			list = append(list, generatedName.ReplaceAllString(a.String(), "create Pod default/web-*"))
		}
	}
	return strings.Join(list, "\n")
}

func mustPlan(t *testing.T, rs *appsv1.ReplicaSet, observed replicaset.Observed, policy replicaset.Policy) replicaset.Result {
	t.Helper()
	if observed.Now.IsZero() {
		observed.Now = now
	}
	result, err := replicaset.Plan(rs, observed, policy)
	if err != nil {
		t.Fatal(err)
	}
	return result
}
