// Package bounds is a property test of maxSurge and maxUnavailable. Copy this file, and put your
// wrapper into the marked line.
package bounds

import (
	"fmt"
	"math"
	"slices"
	"strings"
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
		surge, maxSurge := drawLimit(t, "maxSurge", replicas, math.Ceil)
		unavailable, maxUnavailable := drawLimit(t, "maxUnavailable", replicas, math.Floor)
		if surge.String() == "0" && unavailable.String() == "0" {
			t.Skip("the spec is invalid") // rapid draws another case
		}
		if maxSurge == 0 && maxUnavailable == 0 {
			maxUnavailable = 1 // a percentage has rounded to 0, and no pod could be replaced
		}

		planner := workloads.Deployment(rollout.Policy{}) // or yourWrapper(workloads.Deployment(...))
		h := local.New(planner, workloads.ReplicaSet(replicaset.Policy{}))
		now := time.Date(2026, 1, 1, 12, 0, 0, 0, time.UTC)
		status := func() workloads.RolloutStatus { return workloads.Status(h.Store.List("Deployment", "")[0]) }

		// release sets the image. Then one pod advances each minute, in any order.
		release := func(image string, steps int, check func(ready, starting []*corev1.Pod)) {
			if err := h.Apply(now, deployment(image, replicas, surge, unavailable)); err != nil {
				t.Fatal(err)
			}
			for step := range steps {
				now = now.Add(time.Minute)
				h.Settle(now) // plans until nothing changes
				ready, starting := pods(h)
				check(ready, starting)
				if len(starting) > 0 {
					advance(t, h, starting[rapid.IntRange(0, len(starting)-1).Draw(t, "pod")], now)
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
		release("web:2", rapid.IntRange(0, 2*replicas).Draw(t, "steps until the next release"), bounds)
		release("web:3", day, bounds)
		if !status().Done {
			t.Fatalf("the rollout is not complete after a day: %+v", status())
		}

		// The status is also Done if the wrapper shows the planner a wrong image or size.
		ready, _ := pods(h)
		if updated := slices.DeleteFunc(ready, lacksImage("web:3")); len(updated) != replicas {
			t.Fatalf("the rollout ends with %d updated pods", len(updated))
		}
	})
}

// drawLimit returns a number or a percentage for the spec, and how many pods that is.
func drawLimit(t *rapid.T, name string, replicas int, round func(float64) float64) (intstr.IntOrString, int) {
	if rapid.Bool().Draw(t, name+" is a percentage") {
		percent := rapid.SampledFrom([]int{10, 25, 33, 50, 75, 100}).Draw(t, name)
		count := round(float64(replicas*percent) / 100)
		return intstr.FromString(fmt.Sprint(percent, "%")), int(count)
	}
	count := rapid.IntRange(0, 3).Draw(t, name)
	return intstr.FromInt(count), count
}

func deployment(image string, replicas int, maxSurge, maxUnavailable intstr.IntOrString) *appsv1.Deployment {
	d := &appsv1.Deployment{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "web"}}
	d.Spec.Replicas = new(int32(replicas))
	d.Spec.Strategy.RollingUpdate = &appsv1.RollingUpdateDeployment{
		MaxSurge:       &maxSurge,
		MaxUnavailable: &maxUnavailable,
	}
	d.Spec.Selector = &metav1.LabelSelector{MatchLabels: map[string]string{"app": "web"}}
	d.Spec.Template.Labels = d.Spec.Selector.MatchLabels
	d.Spec.Template.Spec.Containers = []corev1.Container{{Name: "main", Image: image}}
	return d
}

// pods lists all pods. None is terminating, since a pod without a node is deleted at once.
func pods(h *local.Host) (ready, starting []*corev1.Pod) {
	isReady := func(c corev1.PodCondition) bool { return c.Type == corev1.PodReady && c.Status == "True" }
	for _, obj := range h.Store.List("Pod", "") {
		if pod := obj.(*corev1.Pod); slices.ContainsFunc(pod.Status.Conditions, isReady) {
			ready = append(ready, pod)
		} else {
			starting = append(starting, pod)
		}
	}
	return ready, starting
}

// lacksImage lets a wrapper add a sidecar, or put a registry before the image.
func lacksImage(image string) func(*corev1.Pod) bool {
	hasImage := func(c corev1.Container) bool { return strings.HasSuffix(c.Image, image) }
	return func(pod *corev1.Pod) bool { return !slices.ContainsFunc(pod.Spec.Containers, hasImage) }
}

// advance acts as the kubelet. A pending pod begins to run, and a running pod becomes ready.
func advance(t *rapid.T, h *local.Host, pod *corev1.Pod, now time.Time) {
	ready := corev1.PodCondition{Type: corev1.PodReady, Status: "False", LastTransitionTime: metav1.NewTime(now)}
	if pod.Status.Phase == corev1.PodRunning {
		ready.Status = "True"
	}
	pod = pod.DeepCopy()
	pod.Status = corev1.PodStatus{Phase: corev1.PodRunning, Conditions: []corev1.PodCondition{ready}}
	if _, err := h.Store.UpdateStatus(pod); err != nil {
		t.Fatal(err)
	}
}
