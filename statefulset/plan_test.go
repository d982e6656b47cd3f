package statefulset_test

import (
	"math/rand/v2"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/kubeplan/kubeplan/statefulset"
)

func TestPlan(t *testing.T) {
	const (
		old      = ": the pod is of an old revision"
		surplus  = ": the pod is surplus"
		adopt    = "update Pod web-0: metadata.ownerReferences +StatefulSet/web"
		notReady = "wait: pod web-0 is not ready yet"
	)
	for _, tt := range []struct {
		name   string
		c      *cluster
		policy statefulset.Policy
		want   []string
	}{
		// OrderedReady: a pod is created once all pods before it are available.
		{name: "the first pod is created alone", c: web(3), want: []string{"create Pod web-0"}},
		{name: "the second pod follows when the first is available", c: web(3).pod(0), want: []string{"create Pod web-1"}},
		{name: "not while the first is not ready", c: web(3).pod(0, unready), want: []string{notReady}},
		{name: "not while the first is ready, but not yet for long enough", c: web(3, minReady(61)).pod(0),
			want: []string{"wait until 2026-01-02T03:04:06Z: pod web-0 is ready, but minReadySeconds (61) has not passed"}},
		{name: "not while the first is being deleted", c: web(3).pod(0, deleting), want: []string{"wait: pod web-0 is being deleted"}},
		{name: "a pod that is ready but does not run is not available",
			c: web(2).pod(0, func(p *corev1.Pod) { p.Status.Phase = corev1.PodUnknown }), want: []string{notReady}},
		{name: "the lowest missing pod is created first", c: web(3).pod(0).pod(2), want: []string{"create Pod web-1"}},
		{name: "pods after it do not matter", c: web(3).pod(0).pod(2, unready), want: []string{"create Pod web-1", "wait: pod web-2 is not ready yet"}},
		{name: "the ordinals begin at the start", c: web(2, start(5)).pod(5), want: []string{"create Pod web-6"}},
		{name: "replicas default to 1", c: web(0, func(s *appsv1.StatefulSet) { s.Spec.Replicas = nil }), want: []string{"create Pod web-0"}},

		// Parallel: no pod waits for another.
		{name: "Parallel creates all at once", c: web(3, parallel).pod(1, unready),
			want: []string{"create Pod web-0", "create Pod web-2", "wait: pod web-1 is not ready yet"}},
		{name: "but no more than the burst", c: web(9, parallel), policy: statefulset.Policy{Burst: 2}, want: []string{"create Pod web-0", "create Pod web-1"}},
		{name: "Parallel deletes all surplus pods at once", c: web(0, parallel).pod(0).pod(1, unready),
			want: []string{"delete Pod web-1" + surplus, "delete Pod web-0" + surplus}},
		{name: "but no more than the burst at once", c: web(0, parallel).pod(0).pod(1),
			policy: statefulset.Policy{Burst: 1}, want: []string{"delete Pod web-1" + surplus}},

		// A finished pod is deleted, and created anew when it is gone.
		{name: "a finished pod", c: web(2).pod(0, finished), want: []string{"delete Pod web-0: the pod is finished"}},
		{name: "a finished pod that is being deleted", c: web(2).pod(0, finished, deleting), want: []string{"wait: pod web-0 is being deleted"}},
		{name: "a finished pod does not delay others in Parallel", c: web(2, parallel).pod(0, finished),
			want: []string{"create Pod web-1", "delete Pod web-0: the pod is finished"}},

		// A pod belongs to the StatefulSet by its name.
		{name: "a name without a number is released", c: web(0).pod(0, name("web-x")),
			want: []string{"update Pod web-x: metadata.ownerReferences -StatefulSet/web"}},
		{name: "a pod whose number is no int32 is let be", c: web(1).pod(0).pod(1, name("web-2147483648"))},
		{name: "and adopted", c: web(1).pod(0).pod(1, name("web-2147483648"), orphan),
			want: []string{"update Pod web-2147483648: metadata.ownerReferences +StatefulSet/web"}},
		{name: "a number with a leading zero is no ordinal", c: web(2).pod(0).pod(1, name("web-01")),
			want: []string{"update Pod web-01: metadata.ownerReferences -StatefulSet/web", "create Pod web-1"}},
		{name: "a pod that is no longer selected is released", c: web(0).pod(0, func(p *corev1.Pod) { p.Labels["app"] = "other" }),
			want: []string{"update Pod web-0: metadata.ownerReferences -StatefulSet/web"}},
		{name: "a pod of another workload has the name", c: web(1).pod(0, foreign),
			want: []string{"blocked: delete pod web-0 to go on, since it does not belong to the StatefulSet but has the name of its next pod [web-0]"}},
		{name: "a pod of another workload has the name and is being deleted", c: web(1).pod(0, foreign, deleting),
			want: []string{"wait: pod web-0 does not belong to the StatefulSet, has the name of its next pod, and is being deleted"}},
		{name: "a pod of another namespace does not matter",
			c: web(1).pod(0, func(p *corev1.Pod) { p.Namespace = "other" }), want: []string{"create Pod web-0"}},
		{name: "an orphan is adopted first", c: web(2).pod(0, orphan), want: []string{adopt}},
		{name: "an orphan is adopted before it is deleted", c: web(0, parallel).pod(0, orphan, finished), want: []string{adopt}},
		{name: "an orphan delays nothing in Parallel", c: web(2, parallel).pod(0, orphan), want: []string{adopt, "create Pod web-1"}},
		{name: "a lost label is restored", c: web(1).pod(0, func(p *corev1.Pod) { delete(p.Labels, appsv1.StatefulSetPodNameLabel) }),
			want: []string{"update Pod web-0: metadata.labels.statefulset.kubernetes.io/pod-name none -> web-0"}},
		{name: "but not of a finished pod", c: web(1).pod(0, finished, deleting, func(p *corev1.Pod) { delete(p.Labels, appsv1.StatefulSetPodNameLabel) }),
			want: []string{"wait: pod web-0 is being deleted"}},

		// Scaling down: OrderedReady deletes the highest pod, once all that stay are available.
		{name: "the highest surplus pod goes first", c: web(1).pod(0).pod(1).pod(2), want: []string{"delete Pod web-2" + surplus}},
		{name: "not while a pod that stays is not available", c: web(1).pod(0, unready).pod(1), want: []string{notReady}},
		{name: "not while another surplus pod is being deleted", c: web(1).pod(0).pod(1).pod(2, deleting),
			want: []string{"wait: pod web-2 is surplus and being deleted"}},
		{name: "even if it is not available", c: web(1).pod(0).pod(1).pod(2, unready), want: []string{"delete Pod web-2" + surplus}},
		{name: "but not if another surplus pod is not available either", c: web(1).pod(0).pod(1, unready).pod(2, unready),
			want: []string{"blocked: delete pod web-2 to go on, since this surplus pod and at least one other are not available [web-2]"}},
		{name: "unless the other one is about to go", c: web(1).pod(0).pod(1, unready, deleting).pod(2, unready),
			want: []string{"wait: pod web-1 is surplus and being deleted"}},
		{name: "unless the policy replaces broken pods", c: web(1).pod(0).pod(1, unready).pod(2, unready), policy: statefulset.Policy{ReplaceBrokenPods: true},
			want: []string{"delete Pod web-2" + surplus}},
		{name: "not even if both are finished", c: web(1).pod(0).pod(1, finished).pod(2, finished),
			want: []string{"blocked: delete pod web-2 to go on, since this surplus pod and at least one other are not available [web-2]"}},
		{name: "an orphan is adopted first, since it may be the highest surplus pod", c: web(1).pod(0).pod(1).pod(2, orphan),
			want: []string{"update Pod web-2: metadata.ownerReferences +StatefulSet/web"}},
		{name: "pods below the start are surplus", c: web(1, start(2)).pod(0).pod(1).pod(2), want: []string{"delete Pod web-1" + surplus}},

		// A rolling update replaces pods from the highest ordinal down to the partition.
		{name: "the highest pod is replaced first", c: updated(2).pod(0).pod(1), want: []string{"delete Pod web-1" + old}},
		{name: "then it is created anew", c: updated(2).pod(0), want: []string{"create Pod web-1"}},
		{name: "not before the StatefulSet is scaled down", c: updated(1).pod(0).pod(1), want: []string{"delete Pod web-1" + surplus}},
		{name: "nor before an orphan is adopted, which may be surplus", c: updated(1).pod(0).pod(2, orphan),
			want: []string{"update Pod web-2: metadata.ownerReferences +StatefulSet/web"}},
		{name: "down to the partition", c: updated(3, partition(2)).pod(0).pod(1).pod(2), want: []string{"delete Pod web-2" + old}},
		{name: "not below the partition", c: updated(3, partition(3)).pod(0).pod(1).pod(2)},
		{name: "the partition counts from the start", c: updated(2, start(4), partition(1)).pod(4).pod(5), want: []string{"delete Pod web-5" + old}},
		{name: "OnDelete leaves it to people", c: updated(2, onDelete).pod(0).pod(1),
			want: []string{"blocked: delete pod web-0 to update it (and 1 more) [web-0]"}},

		// maxUnavailable.
		{name: "two at a time", c: updated(3, maxUnavailable(intstr.FromInt32(2))).pod(0).pod(1).pod(2),
			want: []string{"delete Pod web-2" + old, "delete Pod web-1" + old}},
		{name: "in order, so they wait for a claim that would go with the highest pod",
			c:    updated(2, claims("data"), maxUnavailable(intstr.FromInt32(2))).pod(0).pod(1).claim("data", 0).claim("data", 1, ownedByPod(1)),
			want: []string{"update PersistentVolumeClaim data-web-1: metadata.ownerReferences -Pod/web-1"}},
		{name: "a percentage is rounded down, to at least one",
			c: updated(3, maxUnavailable(intstr.FromString("20%"))).pod(0).pod(1).pod(2), want: []string{"delete Pod web-2" + old}},
		{name: "the policy ignores it", c: updated(3, maxUnavailable(intstr.FromInt32(2))).pod(0).pod(1).pod(2),
			policy: statefulset.Policy{IgnoreMaxUnavailable: true},
			want:   []string{"delete Pod web-2" + old}},
		{name: "an unavailable new pod counts", c: func() *cluster {
			c := updated(3, parallel, maxUnavailable(intstr.FromInt32(2)))
			return c.pod(0).pod(1).pod(2, c.runs("app:2"), unready)
		}(), want: []string{"delete Pod web-1" + old, "wait: pod web-2 is not ready yet"}},
		{name: "an unavailable pod below the partition counts", c: updated(3, parallel, partition(1)).pod(0, unready).pod(1).pod(2), want: []string{notReady}},
		{name: "a missing pod counts", c: updated(3, parallel).pod(0).pod(2), want: []string{"create Pod web-1"}},
		{name: "in Parallel unavailable old pods go in any case", c: updated(3, parallel).pod(0, unready).pod(1, unready).pod(2),
			want: []string{"delete Pod web-1" + old, "delete Pod web-0" + old}},

		// OrderedReady waits forever for a pod that only the update would repair.
		{name: "a broken pod blocks the update that would replace it", c: updated(2).pod(0).pod(1, unready),
			want: []string{"blocked: delete pod web-1 to go on, since an update does not replace a pod that is not ready [web-1]"}},
		{name: "unless the policy replaces broken pods", c: updated(2).pod(0).pod(1, unready), policy: statefulset.Policy{ReplaceBrokenPods: true},
			want: []string{"delete Pod web-1: the pod is not ready and of an old revision"}},
		{name: "the policy replaces no pod of the update revision", c: web(2).pod(0).pod(1, unready), policy: statefulset.Policy{ReplaceBrokenPods: true},
			want: []string{"wait: pod web-1 is not ready yet"}},
		{name: "nor below the partition", c: updated(2, partition(2)).pod(0).pod(1, unready), policy: statefulset.Policy{ReplaceBrokenPods: true},
			want: []string{"wait: pod web-1 is not ready yet"}},
		{name: "nor with OnDelete", c: updated(2, onDelete).pod(0, unready), policy: statefulset.Policy{ReplaceBrokenPods: true},
			want: []string{"blocked: delete pod web-0 to update it [web-0]"}},

		// Recreate: all old pods go, then the new ones come.
		{name: "all old pods go at once, surplus pods too", c: updated(2, recreate).pod(0).pod(1, unready).pod(2),
			want: []string{"delete Pod web-0" + old, "delete Pod web-1" + old, "delete Pod web-2" + old}},
		{name: "no new pod while an old pod still runs", c: updated(2, recreate, parallel).pod(0, deleting),
			want: []string{"wait: pod web-0 is being deleted"}},
		{name: "no new pod while an orphan may be an old pod", c: updated(2, recreate, parallel).pod(0, orphan), want: []string{adopt}},
		{name: "then the new pods come in order", c: updated(2, recreate), want: []string{"create Pod web-0"}},

		{name: "nothing is left to do", c: web(2, claims("data")).claim("data", 0).claim("data", 1).pod(0).pod(1)},
		{name: "a StatefulSet that is being deleted is only reported on", c: web(3, beingDeleted).pod(0, orphan),
			want: []string{"wait: the StatefulSet is being deleted"}},
	} {
		t.Run(tt.name, func(t *testing.T) {
			result := tt.c.plan(t, tt.policy)
			expect(t, "plan", lines(result.Actions), tt.want...)

			// The order of the observed objects makes no difference.
			random := rand.New(rand.NewPCG(1, 2))
			random.Shuffle(len(tt.c.Pods), func(i, j int) { tt.c.Pods[i], tt.c.Pods[j] = tt.c.Pods[j], tt.c.Pods[i] })
			expect(t, "plan in another order", lines(tt.c.plan(t, tt.policy).Actions), tt.want...)
		})
	}
}
