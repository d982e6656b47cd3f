package rollout_test

import (
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/rollout"
)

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
		{d: web(3), sets: sets(set("v2 3/3/3")), want: ""},
		{d: web(1), sets: sets(new), want: "wait: 0 of 1 new pod is available"},
		{
			d:    web(1),
			sets: sets(new),
			pods: pod,
			want: "wait: 0 of 1 new pod is available: pod web-v2-a cannot be scheduled: 0/3 nodes are available",
		},
		{d: web(1), sets: sets(failing), want: "wait: 0 of 1 new pod is available: exceeded quota"},
		{
			d:    web(1),
			sets: sets(set("v1 0/0/0", withPods(1)), set("v2 1/1/1")),
			want: "wait: all new pods are available, but other pods still run",
		},
		{d: web(1, paused), sets: sets(set("v1 1/1/1")), want: "blocked: the Deployment is paused: resume it to go on"},
		{d: web(1, paused), sets: sets(new), want: "wait: 0 of 1 new pod is available"}, // it does not have to be resumed
		{
			d:    web(1, recreate),
			sets: sets(set("v1 0/0/0", terminating(1))),
			want: "wait: old pods still run: with the strategy Recreate, new pods start after they are gone",
		},
		{d: web(1, beingDeleted), sets: sets(set("v2 1/1/1")), want: "wait: the Deployment is being deleted"},
		{
			d:    web(1),
			sets: sets(set("v2 1/0/0", vanishing, heldBy(metav1.FinalizerDeleteDependents))),
			want: "wait: ReplicaSet web-v2 is being deleted",
		},
		{
			d:    web(1),
			sets: sets(set("v2 1/0/0", vanishing, heldBy(metav1.FinalizerDeleteDependents, "example.com/backup"))),
			want: "blocked: ReplicaSet web-v2 is being deleted, and the finalizer example.com/backup holds it",
		},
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
