package rollout_test

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/rollout"
)

var now = time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)

const prefix = "deployment.kubernetes.io/"

type (
	editDeployment = func(*appsv1.Deployment)
	editReplicaSet = func(*appsv1.ReplicaSet)
)

// web is a Deployment of version 2 with maxSurge 1 and maxUnavailable 1.
func web(replicas int32, edits ...editDeployment) *appsv1.Deployment {
	d := &appsv1.Deployment{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: "default", Name: "web", UID: "web", Generation: 1, ResourceVersion: "10",
			Annotations: map[string]string{prefix + "revision": "2"},
		},
		Spec: appsv1.DeploymentSpec{
			Replicas: &replicas,
			Selector: &metav1.LabelSelector{MatchLabels: map[string]string{"app": "web"}},
			Template: template("v2"),
		},
	}
	limits(1, 1)(d)
	for _, edit := range edits {
		edit(d)
	}
	return d
}

func template(image string) corev1.PodTemplateSpec {
	return corev1.PodTemplateSpec{
		ObjectMeta: metav1.ObjectMeta{Labels: map[string]string{"app": "web"}},
		Spec:       corev1.PodSpec{Containers: []corev1.Container{{Name: "main", Image: image}}},
	}
}

// limits sets maxSurge and maxUnavailable, each a number or a percentage.
func limits(maxSurge, maxUnavailable any) editDeployment {
	parse := func(value any) *intstr.IntOrString { return new(intstr.Parse(fmt.Sprint(value))) }
	return func(d *appsv1.Deployment) {
		d.Spec.Strategy = appsv1.DeploymentStrategy{
			Type:          appsv1.RollingUpdateDeploymentStrategyType,
			RollingUpdate: &appsv1.RollingUpdateDeployment{MaxSurge: parse(maxSurge), MaxUnavailable: parse(maxUnavailable)},
		}
	}
}

func recreate(d *appsv1.Deployment) {
	d.Spec.Strategy = appsv1.DeploymentStrategy{Type: appsv1.RecreateDeploymentStrategyType}
}

func paused(d *appsv1.Deployment)       { d.Spec.Paused = true }
func beingDeleted(d *appsv1.Deployment) { d.DeletionTimestamp = &metav1.Time{Time: now} }

func annotated(key, value string) editDeployment {
	return func(d *appsv1.Deployment) { d.Annotations[key] = value }
}

// set is a ReplicaSet of web: "v1 5/4/3" has 5 replicas, 4 ready and 3 available pods of version 1.
// The version is also its revision and its place by age.
func set(text string, edits ...editReplicaSet) *appsv1.ReplicaSet {
	version, numbers, _ := strings.Cut(text, " ")
	revision := strings.TrimPrefix(version, "v")
	var replicas, ready, available int32
	if _, err := fmt.Sscanf(numbers, "%d/%d/%d", &replicas, &ready, &available); err != nil {
		panic(err)
	}
	age, _ := strconv.Atoi(revision)
	rs := &appsv1.ReplicaSet{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: "default", Name: "web-" + version, UID: types.UID("web-" + version), Generation: 7, ResourceVersion: "5",
			CreationTimestamp: metav1.NewTime(now.Add(time.Duration(age-100) * time.Hour)),
			Labels:            map[string]string{"app": "web", "pod-template-hash": version},
			Annotations:       map[string]string{prefix + "revision": revision},
			OwnerReferences:   []metav1.OwnerReference{*metav1.NewControllerRef(web(1), appsv1.SchemeGroupVersion.WithKind("Deployment"))},
		},
		Spec: appsv1.ReplicaSetSpec{
			Replicas: &replicas,
			Selector: &metav1.LabelSelector{MatchLabels: map[string]string{"app": "web", "pod-template-hash": version}},
			Template: template(version),
		},
		Status: appsv1.ReplicaSetStatus{
			Replicas: replicas, ReadyReplicas: ready, AvailableReplicas: available, ObservedGeneration: 7, TerminatingReplicas: new(int32(0)),
		},
	}
	rs.Spec.Template.Labels["pod-template-hash"] = version
	for _, edit := range edits {
		edit(rs)
	}
	return rs
}

// scaledFor records the D and D + S for which a ReplicaSet was scaled.
func scaledFor(replicas, maxReplicas string) editReplicaSet {
	return func(rs *appsv1.ReplicaSet) {
		rs.Annotations[prefix+"desired-replicas"], rs.Annotations[prefix+"max-replicas"] = replicas, maxReplicas
	}
}

// withPods is how many pods exist, whatever spec.replicas says.
func withPods(n int32) editReplicaSet {
	return func(rs *appsv1.ReplicaSet) { rs.Status.Replicas = n }
}

func terminating(n int32) editReplicaSet {
	return func(rs *appsv1.ReplicaSet) { rs.Status.TerminatingReplicas = &n }
}

func behind(rs *appsv1.ReplicaSet)    { rs.Status.ObservedGeneration-- }
func orphan(rs *appsv1.ReplicaSet)    { rs.OwnerReferences = nil }
func relabeled(rs *appsv1.ReplicaSet) { rs.Labels["app"] = "other" }
func vanishing(rs *appsv1.ReplicaSet) { rs.DeletionTimestamp = &metav1.Time{Time: now} }

func heldBy(finalizers ...string) editReplicaSet {
	return func(rs *appsv1.ReplicaSet) { rs.Finalizers = finalizers }
}

func sets(list ...*appsv1.ReplicaSet) []*appsv1.ReplicaSet { return list }

// podOf is a pod of a ReplicaSet that is being deleted.
func podOf(rs *appsv1.ReplicaSet, phase corev1.PodPhase) []*corev1.Pod {
	return []*corev1.Pod{{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: "default", Name: rs.Name + "-a", UID: "a", DeletionTimestamp: &metav1.Time{Time: now},
			OwnerReferences: []metav1.OwnerReference{*metav1.NewControllerRef(rs, appsv1.SchemeGroupVersion.WithKind("ReplicaSet"))},
		},
		Status: corev1.PodStatus{Phase: phase},
	}}
}

func mustPlan(t testing.TB, d *appsv1.Deployment, observed rollout.Observed) rollout.Result {
	t.Helper()
	if observed.Now.IsZero() {
		observed.Now = now
	}
	result, err := rollout.Plan(d, observed, rollout.Policy{})
	if err != nil {
		t.Fatal(err)
	}
	return result
}

// summary says what a plan does to the ReplicaSets, sorted: "v1 5->3", "create 2", "adopt v1",
// "delete v1".
func summary(actions []plan.Action) string {
	var lines []string
	for _, a := range actions {
		name := strings.TrimPrefix(a.Target().Name, "web-")
		switch a := a.(type) {
		case plan.Create:
			lines = append(lines, fmt.Sprintf("create %d", *a.Object.(*appsv1.ReplicaSet).Spec.Replicas))
		case plan.Delete:
			lines = append(lines, "delete "+name)
		case plan.Update:
			before, after := a.Before.(*appsv1.ReplicaSet), a.After.(*appsv1.ReplicaSet)
			switch {
			case len(before.OwnerReferences) < len(after.OwnerReferences):
				lines = append(lines, "adopt "+name)
			case len(before.OwnerReferences) > len(after.OwnerReferences):
				lines = append(lines, "release "+name)
			case *before.Spec.Replicas != *after.Spec.Replicas:
				lines = append(lines, fmt.Sprintf("%s %d->%d", name, *before.Spec.Replicas, *after.Spec.Replicas))
			default:
				lines = append(lines, "annotate "+name)
			}
		}
	}
	slices.SortFunc(lines, cmp.Compare)
	return strings.Join(lines, ", ")
}

// sizesTest is a plan for ReplicaSets in some state.
type sizesTest struct {
	name string
	d    *appsv1.Deployment
	sets []*appsv1.ReplicaSet
	pods []*corev1.Pod
	want string
}

func run(t *testing.T, tests []sizesTest) {
	t.Helper()
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			got := summary(mustPlan(t, test.d, rollout.Observed{ReplicaSets: test.sets, Pods: test.pods}).Actions)
			if got != test.want {
				t.Errorf("got  %q\nwant %q", got, test.want)
			}
		})
	}
}

func TestRollingUpdate(t *testing.T) {
	quarter := limits("25%", "25%")
	run(t, []sizesTest{
		{name: "the first ReplicaSet gets all replicas", d: web(3), want: "create 3"},
		{name: "fields that are nil have the defaults of the API server", want: "create 1",
			d: web(1, func(d *appsv1.Deployment) { d.Spec.Replicas, d.Spec.Strategy = nil, appsv1.DeploymentStrategy{} })},
		{name: "a new template starts with the surge", d: web(10, quarter), sets: sets(set("v1 10/10/10")), want: "create 3"},
		{name: "a new ReplicaSet without room starts with 0", d: web(3), sets: sets(set("v1 4/4/4")), want: "create 0"},
		{name: "old ReplicaSets shrink to D - U", d: web(10, quarter), sets: sets(set("v1 10/10/10"), set("v2 3/0/0")), want: "v1 10->8"},
		{name: "the new ReplicaSet grows to D + S", d: web(10, quarter), sets: sets(set("v1 8/8/8"), set("v2 3/0/0")), want: "v2 3->5"},
		{name: "new pods that stay unavailable stop the rollout", d: web(10, quarter), sets: sets(set("v1 8/8/8"), set("v2 5/0/0")), want: ""},
		{name: "each available new pod replaces an old one", d: web(10, quarter), sets: sets(set("v1 8/8/8"), set("v2 5/2/2")), want: "v1 8->6"},
		{name: "an old ReplicaSet without pods stays as it is", d: web(3), sets: sets(set("v0 0/0/0", scaledFor("9", "9")), set("v1 3/3/3"), set("v2 1/0/0")), want: "v1 3->2"},
		{name: "a complete rollout", d: web(3), sets: sets(set("v1 0/0/0"), set("v2 3/3/3")), want: ""},
		{name: "the oldest of several ReplicaSets with the template is the new one", d: web(3), want: "v2 1->2",
			sets: sets(set("v2 1/1/1"), set("v3 2/2/2", func(rs *appsv1.ReplicaSet) { rs.Spec.Template = template("v2") }))},

		{name: "old pods that are not ready go first", d: web(4), sets: sets(set("v1 4/1/1"), set("v2 1/1/1")), want: "v1 4->2"},
		{name: "so do old pods that are only ready", d: web(4), sets: sets(set("v1 4/4/0"), set("v2 1/0/0")), want: "v1 4->3"},
		{name: "but not if an available pod could be deleted instead", d: web(4), sets: sets(set("v1 4/4/1"), set("v2 1/0/0")), want: ""},
		{name: "not ready: the oldest ReplicaSet first", d: web(4), sets: sets(set("v0 2/0/0"), set("v1 2/0/0"), set("v2 1/1/1")), want: "v0 2->0"},
		{name: "available: the oldest ReplicaSet first", d: web(4), sets: sets(set("v0 2/2/2"), set("v1 2/2/2"), set("v2 1/1/1")), want: "v0 2->0"},

		{name: "if both limits round to 0, one pod may be unavailable", d: web(2, limits(0, "25%")), sets: sets(set("v1 2/2/2"), set("v2 0/0/0")), want: "v1 2->1"},
		{name: "maxUnavailable above D", d: web(2, limits(0, 9)), sets: sets(set("v1 2/2/2"), set("v2 0/0/0")), want: "v1 2->0"},
		{name: "a percentage that overflows", d: web(100, limits("9223372036854775807%", 0)), want: "create 100"},
		{name: "a percentage that no int64 holds", d: web(1, limits("99999999999999999999%", 0)), sets: sets(set("v1 1/1/1"), set("v2 0/0/0")), want: "v2 0->1"},
	})
}

// No more than D + S pods exist, whatever spec.replicas says.
func TestMaxSurge(t *testing.T) {
	run(t, []sizesTest{
		{name: "old pods that still have to be deleted count", d: web(3, limits(1, 0)), sets: sets(set("v1 2/2/2", withPods(3)), set("v2 1/1/1")), want: ""},
		{name: "they take only their own places", d: web(3), sets: sets(set("v1 1/2/1", withPods(2)), set("v2 1/1/1")), want: "v2 1->2"},
		{name: "a status behind its spec does not tell how many pods exist", d: web(3), sets: sets(set("v1 1/1/1", behind), set("v2 1/1/1")), want: ""},
		{name: "the status of the ReplicaSet that grows may be behind", d: web(3), sets: sets(set("v1 1/1/1"), set("v2 1/1/1", behind)), want: "v2 1->3"},
		{name: "a new ReplicaSet gets no replicas before the old pods are gone", d: web(3), sets: sets(set("v1 0/0/0", withPods(4))), want: "create 0"},
		{name: "nor does a Deployment that is scaled up", d: web(5, limits(0, 1)), sets: sets(set("v1 0/0/0", withPods(3)), set("v2 1/1/1", scaledFor("1", "1"))), want: "v2 1->2"},
	})
}

// At least D - U pods stay available, or as many as there are.
func TestMaxUnavailable(t *testing.T) {
	run(t, []sizesTest{
		{name: "a ReplicaSet that is too large shrinks", d: web(3), sets: sets(set("v2 5/5/5")), want: "v2 5->3"},
		{name: "but not if available pods are needed", d: web(3, limits(1, 0)), sets: sets(set("v2 5/5/3")), want: ""},
		{name: "it shrinks as far as possible", d: web(3), sets: sets(set("v2 5/5/3")), want: "v2 5->4"},
		{name: "ready pods that are not yet available do not count as broken: an available pod may have a lower deletion cost", d: web(4),
			sets: sets(set("v1 4/4/3"), set("v2 1/0/0")), want: ""},
		{name: "available pods above spec.replicas do not count: they will be deleted", d: web(2, limits(1, 0), func(d *appsv1.Deployment) { d.Spec.Template = template("v1") }),
			sets: sets(set("v1 1/2/2"), set("v2 2/1/1")), want: "annotate v1, v2 2->1"},
		{name: "if more pods are ready than should exist, an available one may be deleted", d: web(3, limits(1, 0)), sets: sets(set("v1 1/1/1"), set("v2 3/4/3")), want: ""},
		{name: "a status behind its spec proves nothing", d: web(2, limits(1, 0)), sets: sets(set("v1 1/1/1"), set("v2 2/2/2", behind)), want: ""},
		{name: "the pods of a ReplicaSet that is being deleted do not count", d: web(2, limits(1, 0)), sets: sets(set("v1 1/1/1"), set("v2 2/2/2", vanishing)), want: ""},
		{name: "once nothing of this is so, the old pod goes", d: web(2, limits(1, 0)), sets: sets(set("v1 1/1/1"), set("v2 2/2/2")), want: "v1 1->0"},
		{name: "if no pod has to stay, scaling to 0 does not wait", d: web(0), sets: sets(set("v2 2/2/2", behind, scaledFor("2", "3"))), want: "v2 2->0"},
	})
}

// A new pod starts only when no old pod runs.
func TestRecreate(t *testing.T) {
	old, new := set("v1 0/0/0"), set("v2 0/0/0")
	run(t, []sizesTest{
		{name: "first the old pods go", d: web(3, recreate), sets: sets(set("v1 3/3/3")), want: "v1 3->0"},
		{name: "then the new ReplicaSet is created", d: web(3, recreate), sets: sets(old), want: "create 3"},
		{name: "or grows", d: web(3, recreate), sets: sets(old, new), want: "v2 0->3"},
		{name: "not while the old ReplicaSet counts pods", d: web(3, recreate), sets: sets(set("v1 0/0/0", withPods(1))), want: ""},
		{name: "nor while it counts terminating pods", d: web(3, recreate), sets: sets(set("v1 0/0/0", terminating(1))), want: ""},
		{name: "nor before it has observed that it should have none", d: web(3, recreate), sets: sets(set("v1 0/0/0", behind)), want: ""},
		{name: "nor while a pod terminates that it does not count", d: web(3, recreate), sets: sets(old, new), pods: podOf(old, corev1.PodRunning), want: ""},
		{name: "nor while the Deployment is paused", d: web(3, recreate, paused), sets: sets(old, new), pods: podOf(old, corev1.PodRunning), want: ""},
		{name: "finished pods do not count", d: web(3, recreate), sets: sets(old), pods: podOf(old, corev1.PodFailed), want: "create 3"},
		{name: "nor do new pods", d: web(3, recreate), sets: sets(old, set("v2 1/0/0")), pods: podOf(new, corev1.PodRunning), want: "v2 1->3"},
	})
}

func TestScale(t *testing.T) {
	run(t, []sizesTest{
		{name: "the only active ReplicaSet gets D", d: web(5), sets: sets(set("v1 0/0/0"), set("v2 3/3/3", scaledFor("3", "4"))), want: "v2 3->5"},
		{name: "if none is active, the new one", d: web(5, paused), sets: sets(set("v1 0/0/0"), set("v2 0/0/0")), want: "v2 0->5"},
		{name: "if none is new, the newest", d: web(5, paused), sets: sets(set("v0 0/0/0"), set("v1 0/0/0")), want: "v1 0->5"},
		{name: "if the new one has all replicas, the others get none", d: web(3, paused), sets: sets(set("v1 2/2/2"), set("v2 3/3/3", scaledFor("3", "4"))), want: "v1 2->0"},
		{name: "unless it does not record that they are all", d: web(3, paused, recreate), sets: sets(set("v1 2/2/2"), set("v2 3/3/3")), want: ""},
		{name: "in proportion up", d: web(20, limits("25%", "25%")), want: "v1 8->15, v2 5->10",
			sets: sets(set("v1 8/8/8", scaledFor("10", "13")), set("v2 5/0/0", scaledFor("10", "13")))},
		{name: "in proportion down", d: web(5, limits("25%", "25%")), want: "v1 8->4, v2 5->3",
			sets: sets(set("v1 8/8/8", scaledFor("10", "13")), set("v2 5/0/0", scaledFor("10", "13")))},
		{name: "in proportion it would be 3 and 3, but 4 pods have to stay available", d: web(5), want: "v1 6->4, v2 5->2",
			sets: sets(set("v1 6/6/6", scaledFor("10", "11")), set("v2 5/0/0", scaledFor("10", "11")))},
		{name: "the largest gets the rest, of equal ones the newest", d: web(4), want: "annotate v0, v1 1->2, v2 1->2",
			sets: sets(set("v0 1/1/1", scaledFor("2", "3")), set("v1 1/1/1", scaledFor("2", "3")), set("v2 1/1/1", scaledFor("2", "3")))},
		{name: "without the annotation the current number of pods counts", d: web(6, paused),
			sets: sets(set("v1 2/2/2"), set("v2 2/2/2")), want: "v1 2->3, v2 2->4"},
		{name: "products beyond 32 bits", d: web(90000, limits(0, 90000)), want: "v1 40000->45000, v2 40000->45000",
			sets: sets(set("v1 40000/40000/40000", scaledFor("80000", "80000")), set("v2 40000/40000/40000", scaledFor("80000", "80000")))},
		{name: "all to 0", d: web(0), sets: sets(set("v1 2/2/2", scaledFor("3", "4")), set("v2 2/0/0", scaledFor("3", "4"))), want: "v1 2->0, v2 2->0"},
		{name: "D + S is distributed only when the number of pods is known", d: web(20), want: "",
			sets: sets(set("v1 8/8/8", scaledFor("10", "11")), set("v2 3/0/0", behind, scaledFor("10", "11")))},
		{name: "where the sum grows, no ReplicaSet shrinks", d: web(5), sets: sets(set("v1 4/4/4", scaledFor("9", "9")), set("v2 1/1/1", scaledFor("1", "1"))), want: "annotate v1, v2 1->2"},
		{name: "where the sum shrinks, none grows", d: web(2, limits(1, 0)), sets: sets(set("v1 2/0/0", scaledFor("3", "1")), set("v2 2/2/1", scaledFor("2", "3"))), want: "v1 2->1"},
		{name: "a ReplicaSet that has D replicas already records it: otherwise the rollout would never begin", d: web(5), sets: sets(set("v1 5/5/5", scaledFor("3", "4"))), want: "annotate v1"},
		{name: "Recreate distributes nothing", d: web(5, recreate), sets: sets(set("v1 2/2/2", scaledFor("3", "3")), set("v2 2/2/2", scaledFor("3", "3"))), want: "annotate v2, v1 2->0"},

		{name: "paused: no new ReplicaSet", d: web(3, paused), sets: sets(set("v1 3/3/3")), want: ""},
		{name: "paused: the size follows spec.replicas", d: web(4, paused), sets: sets(set("v1 3/3/3")), want: "v1 3->4"},
	})
}

// When D changes in the middle of a rollout, all of D + S is distributed. Rounding loses nothing.
// Only pods that have to stay available can make it more for a while.
func TestNothingIsLostByRounding(t *testing.T) {
	for seed := range uint64(300) {
		chance := rand.New(rand.NewPCG(seed, 0))
		before, anyReady := 0, chance.IntN(2)
		var list []*appsv1.ReplicaSet
		for version := range 2 + chance.IntN(3) {
			replicas := 1 + chance.IntN(20)
			before += replicas
			list = append(list, set(fmt.Sprintf("v%d %d/%d/%d", version+1, replicas, anyReady*replicas, anyReady*replicas)))
		}
		for _, rs := range list {
			scaledFor("99", strconv.Itoa(before))(rs)
		}
		desired, surge := 1+chance.IntN(40), chance.IntN(6)
		after := before
		for _, a := range mustPlan(t, web(int32(desired), limits(surge, 1)), rollout.Observed{ReplicaSets: list}).Actions {
			if update, ok := a.(plan.Update); ok {
				after += int(*update.After.(*appsv1.ReplicaSet).Spec.Replicas - *update.Before.(*appsv1.ReplicaSet).Spec.Replicas)
			}
		}
		if after != desired+surge {
			t.Errorf("seed %d: %d replicas are desired, %d before, and D + S is %d", seed, after, before, desired+surge)
		}
	}
}

func TestOwnership(t *testing.T) {
	run(t, []sizesTest{
		{name: "orphans are adopted before anything else is decided", d: web(3), sets: sets(set("v1 3/3/3", orphan), set("v2 1/1/1")), want: "adopt v1"},
		{name: "a ReplicaSet that no longer matches is released", d: web(3), sets: sets(set("v1 3/3/3", relabeled), set("v2 3/3/3")), want: "release v1"},
		{name: "not if it is being deleted", d: web(3), sets: sets(set("v1 3/3/3", relabeled, vanishing), set("v2 3/3/3")), want: ""},
		{name: "a ReplicaSet of an earlier Deployment of the name is not ours", d: web(3), want: "create 3",
			sets: sets(set("v0 3/3/3", func(rs *appsv1.ReplicaSet) { rs.OwnerReferences[0].UID = "earlier" }))},
		{name: "a Deployment that is being deleted changes nothing", d: web(3, beingDeleted), sets: sets(set("v1 3/3/3", orphan), set("v2 1/1/1")), want: ""},
	})
}

// An object that the API server always refuses does not delay the others.
func TestRefusals(t *testing.T) {
	refused := func(rs *appsv1.ReplicaSet) []plan.Undone {
		return []plan.Undone{{Action: plan.Update{Before: rs, After: rs}, Refusal: &metav1.Status{Reason: metav1.StatusReasonForbidden}}}
	}
	for _, test := range []struct {
		name    string
		d       *appsv1.Deployment
		refused *appsv1.ReplicaSet
		others  []*appsv1.ReplicaSet
		want    string
	}{
		{"an orphan that cannot be adopted", web(3), set("v2 3/3/3", orphan), nil, "create 3"},
		{"it is tried again when nothing else is to be done", web(3), set("v1 3/3/3", orphan), sets(set("v2 3/3/3")), "adopt v1"},
		{"a refused scale-down is tried again when no old pod is left", web(1), set("v2 2/2/2", scaledFor("2", "3")), nil, "v2 2->1"},
		{"and when the new ReplicaSet has D pods, but more than its share", web(5, limits(2, 1)),
			set("v2 5/0/0", scaledFor("10", "12")), sets(set("v1 4/4/4", scaledFor("5", "7"))), "v2 5->3"},
		{"a refused annotation is tried again", web(3), set("v2 3/3/3", scaledFor("2", "3")), nil, "annotate v2"},
		{"an old ReplicaSet that cannot be scaled", web(4), set("v0 2/2/2"), sets(set("v1 2/2/2"), set("v2 1/1/1")), "v1 2->0"},
		{"an old ReplicaSet that cannot record a change of spec.replicas", web(4), set("v0 2/2/2", scaledFor("3", "4")), sets(set("v1 2/2/2"), set("v2 1/1/1")), "annotate v0, v1 2->0"},
	} {
		t.Run(test.name, func(t *testing.T) {
			observed := rollout.Observed{ReplicaSets: append(test.others, test.refused), Undone: refused(test.refused)}
			if got := summary(mustPlan(t, test.d, observed).Actions); got != test.want {
				t.Errorf("got %q, want %q", got, test.want)
			}
		})
	}
}

// A user who looks at a stuck rollout learns why.
func TestWaits(t *testing.T) {
	new := set("v2 1/0/0")
	pod := podOf(new, corev1.PodPending)
	pod[0].DeletionTimestamp = nil
	pod[0].Status.Conditions = []corev1.PodCondition{{Type: corev1.PodScheduled, Status: corev1.ConditionFalse, Message: "0/3 nodes are available"}}
	failing := set("v2 1/0/0", func(rs *appsv1.ReplicaSet) {
		rs.Status.Conditions = []appsv1.ReplicaSetCondition{{Type: appsv1.ReplicaSetReplicaFailure, Reason: "FailedCreate", Message: "exceeded quota"}}
	})
	for _, test := range []struct {
		d    *appsv1.Deployment
		sets []*appsv1.ReplicaSet
		pods []*corev1.Pod
		want string
	}{
		{web(3), sets(set("v2 3/3/3")), nil, ""},
		{web(1), sets(new), nil, "wait: 0 of 1 new pods are available"},
		{web(1), sets(new), pod, "wait: 0 of 1 new pods are available: pod web-v2-a cannot be scheduled: 0/3 nodes are available"},
		{web(1), sets(failing), nil, "wait: 0 of 1 new pods are available: exceeded quota"},
		{web(1), sets(set("v1 0/0/0", withPods(1)), set("v2 1/1/1")), nil, "wait: all new pods are available, but other pods still run"},
		{web(1, paused), sets(set("v1 1/1/1")), nil, "blocked: the Deployment is paused: resume it to go on"},
		{web(1, paused), sets(new), nil, "wait: 0 of 1 new pods are available"}, // it does not have to be resumed
		{web(1, recreate), sets(set("v1 0/0/0", terminating(1))), nil, "wait: old pods still run: with the strategy Recreate, new pods start after they are gone"},
		{web(1, beingDeleted), sets(set("v2 1/1/1")), nil, "wait: the Deployment is being deleted"},
		{web(1), sets(set("v2 1/0/0", vanishing, heldBy(metav1.FinalizerDeleteDependents))), nil, "wait: ReplicaSet web-v2 is being deleted"},
		{web(1), sets(set("v2 1/0/0", vanishing, heldBy(metav1.FinalizerDeleteDependents, "example.com/backup"))), nil,
			"blocked: ReplicaSet web-v2 is being deleted, and the finalizer example.com/backup holds it"},
	} {
		got := ""
		for _, a := range mustPlan(t, test.d, rollout.Observed{ReplicaSets: test.sets, Pods: test.pods}).Actions {
			if wait, ok := a.(plan.Wait); ok {
				got += wait.String()
			}
		}
		if got != test.want {
			t.Errorf("got  %q\nwant %q", got, test.want)
		}
	}
}
