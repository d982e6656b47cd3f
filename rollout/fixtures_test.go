package rollout_test

import (
	"cmp"
	"fmt"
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
			Type: appsv1.RollingUpdateDeploymentStrategyType,
			RollingUpdate: &appsv1.RollingUpdateDeployment{
				MaxSurge:       parse(maxSurge),
				MaxUnavailable: parse(maxUnavailable),
			},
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

// policyTest is a plan with a policy, and without it.
type policyTest struct {
	name          string
	d             *appsv1.Deployment
	sets          []*appsv1.ReplicaSet
	pods          []*corev1.Pod
	policy        rollout.Policy
	want, without string
}

func runPolicies(t *testing.T, tests []policyTest) {
	t.Helper()
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			for policy, want := range map[rollout.Policy]string{test.policy: test.want, {}: test.without} {
				result, err := rollout.Plan(test.d, rollout.Observed{
					Now:         now,
					ReplicaSets: test.sets,
					Pods:        test.pods,
				}, policy)
				if got := summary(result.Actions); err != nil || got != want {
					t.Errorf("with %+v: got %q, %v, want %q", policy, got, err, want)
				}
			}
		})
	}
}

// unscheduled is a pod of a ReplicaSet that has had no node for some time.
func unscheduled(rs *appsv1.ReplicaSet, age time.Duration) *corev1.Pod {
	pod := podOf(rs, corev1.PodPending)[0]
	pod.DeletionTimestamp, pod.CreationTimestamp = nil, metav1.NewTime(now.Add(-age))
	return pod
}

const minute = time.Minute

func imageOf(pod *corev1.PodSpec) string { return pod.Containers[0].Image }
