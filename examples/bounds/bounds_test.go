// Package bounds is a property test of maxSurge and maxUnavailable. Copy this file, and put your
// wrapper into the marked line.
package bounds

import (
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"pgregory.net/rapid"

	"github.com/kubeplan/kubeplan/plan/host/local"
	"github.com/kubeplan/kubeplan/plan/workloads"
	"github.com/kubeplan/kubeplan/replicaset"
	"github.com/kubeplan/kubeplan/rollout"
)

func TestBounds(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		replicas := rapid.IntRange(1, 8).Draw(t, "replicas")
		maxSurge := rapid.IntRange(0, 3).Draw(t, "maxSurge")
		maxUnavailable := rapid.IntRange(max(0, 1-maxSurge), 3).Draw(t, "maxUnavailable") // not both 0

		planner := workloads.Deployment(rollout.Policy{}) // or yourWrapper(workloads.Deployment(...))
		h := local.New(planner, workloads.ReplicaSet(replicaset.Policy{}))
		now := time.Date(2026, 1, 1, 12, 0, 0, 0, time.UTC)
		status := func() workloads.RolloutStatus { return workloads.Status(h.Store.List("Deployment", "")[0]) }

		// release sets the image. Then one pod becomes ready each minute, in any order.
		release := func(image string, steps int, check func(ready, starting []*corev1.Pod)) {
			if err := h.Apply(now, deployment(image, replicas, maxSurge, maxUnavailable)); err != nil {
				t.Fatal(err)
			}
			for step := range steps {
				now = now.Add(time.Minute)
				h.Settle(now) // plans until nothing changes
				ready, starting := pods(h)
				check(ready, starting)
				if len(starting) > 0 {
					makeReady(t, h, starting[rapid.IntRange(0, len(starting)-1).Draw(t, "pod")], now)
				} else if step >= 30 && status().Done { // also watch a quick rollout for half an hour
					return
				}
			}
		}
		bounds := func(ready, starting []*corev1.Pod) {
			if len(ready)+len(starting) > replicas+maxSurge {
				t.Fatalf("maxSurge is exceeded: %d pods exist", len(ready)+len(starting))
			}
			if len(ready) < replicas-maxUnavailable {
				t.Fatalf("maxUnavailable is exceeded: %d pods are ready", len(ready))
			}
		}

		const day = 24 * 60 // minReadySeconds, a pause or many replicas can take hours

		release("web:1", day, func(_, _ []*corev1.Pod) {}) // the first rollout begins without pods
		release("web:2", rapid.IntRange(0, replicas).Draw(t, "steps until the next release"), bounds)
		release("web:3", day, bounds)
		if !status().Done {
			t.Fatalf("the rollout is not complete after a day: %+v", status())
		}
	})
}

func deployment(image string, replicas, maxSurge, maxUnavailable int) *appsv1.Deployment {
	d := &appsv1.Deployment{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "web"}}
	d.Spec.Replicas = new(int32(replicas))
	d.Spec.Strategy.RollingUpdate = &appsv1.RollingUpdateDeployment{
		MaxSurge:       new(intstr.FromInt(maxSurge)),
		MaxUnavailable: new(intstr.FromInt(maxUnavailable)),
	}
	d.Spec.Selector = &metav1.LabelSelector{MatchLabels: map[string]string{"app": "web"}}
	d.Spec.Template.Labels = d.Spec.Selector.MatchLabels
	d.Spec.Template.Spec.Containers = []corev1.Container{{Name: "main", Image: image}}
	return d
}

// pods lists all pods. None is terminating, since a pod without a node is deleted at once.
func pods(h *local.Host) (ready, starting []*corev1.Pod) {
	for _, obj := range h.Store.List("Pod", "") {
		if pod := obj.(*corev1.Pod); pod.Status.Phase == corev1.PodRunning {
			ready = append(ready, pod)
		} else {
			starting = append(starting, pod)
		}
	}
	return ready, starting
}

func makeReady(t *rapid.T, h *local.Host, pod *corev1.Pod, now time.Time) {
	ready := corev1.PodCondition{Type: corev1.PodReady, Status: "True", LastTransitionTime: metav1.NewTime(now)}
	pod = pod.DeepCopy()
	pod.Status = corev1.PodStatus{Phase: corev1.PodRunning, Conditions: []corev1.PodCondition{ready}}
	if _, err := h.Store.UpdateStatus(pod); err != nil {
		t.Fatal(err)
	}
}
