// This is a property test of the order of a StatefulSet with OrderedReady. Copy this file, and put
// your wrapper into the marked line.

package bounds

import (
	"fmt"
	"slices"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"pgregory.net/rapid"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/host/local"
	"github.com/kubeplan/kubeplan/plan/workloads"
	"github.com/kubeplan/kubeplan/statefulset"
)

func TestOrder(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		replicas := rapid.IntRange(2, 12).Draw(t, "replicas") // by name, db-10 comes before db-2
		partition := rapid.IntRange(0, replicas).Draw(t, "partition")
		remaining := rapid.IntRange(0, replicas-1).Draw(t, "replicas after the scale-down")

		planner := workloads.StatefulSet(statefulset.Policy{}) // or yourWrapper(workloads.StatefulSet(...))
		h := local.New(planner)
		now := time.Date(2026, 1, 1, 12, 0, 0, 0, time.UTC)

		// apply stores the StatefulSet. Then one pod advances each minute, in any order,
		// until the pods have the wanted states. check gets the state of each pod, by ordinal.
		apply := func(set *appsv1.StatefulSet, want []string, check func(pods []string)) {
			if err := h.Apply(now, set); err != nil {
				t.Fatal(err)
			}
			for step := range 24 * 60 { // minReadySeconds or a pause can take hours
				now = now.Add(time.Minute)
				h.Settle(now) // plans until nothing changes
				pods, changing := podStates(h, replicas)
				check(pods)
				if len(changing) > 0 {
					startOrStop(t, h, changing[rapid.IntRange(0, len(changing)-1).Draw(t, "pod")], now)
				} else if step >= 30 && slices.Equal(pods, want) { // watch for at least half an hour
					return
				}
			}
			pods, _ := podStates(h, replicas)
			t.Fatalf("after a day, the pods are %q, want %q", pods, want)
		}

		// Pods start from the lowest ordinal up.
		want := slices.Repeat([]string{"ready v1"}, replicas)
		apply(statefulSet("v1", replicas, 0), want, func(pods []string) {
			for i := 1; i < replicas; i++ {
				if pods[i] != "absent" && pods[i-1] != "ready v1" {
					t.Fatalf("db-%d is created before db-%d is ready: %q", i, i-1, pods)
				}
			}
		})

		// An update goes from the highest ordinal down, and keeps the pods below the partition.
		for i := partition; i < replicas; i++ {
			want[i] = "ready v2"
		}
		apply(statefulSet("v2", replicas, partition), want, func(pods []string) {
			for i := range partition {
				if pods[i] != "ready v1" {
					t.Fatalf("db-%d stops, although the partition is %d: %q", i, partition, pods)
				}
			}
			for i := range replicas - 1 {
				if pods[i] != "ready v1" && pods[i+1] != "ready v2" {
					t.Fatalf("db-%d stops before db-%d is updated and ready: %q", i, i+1, pods)
				}
			}
		})

		// A scale-down goes from the highest ordinal down.
		for i := remaining; i < replicas; i++ {
			want[i] = "absent"
		}
		apply(statefulSet("v2", remaining, partition), want, func(pods []string) {
			for i := range replicas - 1 {
				isReady := pods[i] == "ready v1" || pods[i] == "ready v2"
				if !isReady && pods[i+1] != "absent" {
					t.Fatalf("db-%d stops before db-%d is gone: %q", i, i+1, pods)
				}
			}
		})
	})
}

func statefulSet(version string, replicas, partition int) *appsv1.StatefulSet {
	set := &appsv1.StatefulSet{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "db"}}
	set.Spec.Replicas = new(int32(replicas))
	set.Spec.PodManagementPolicy = appsv1.OrderedReadyPodManagement
	set.Spec.UpdateStrategy.RollingUpdate = &appsv1.RollingUpdateStatefulSetStrategy{
		Partition: new(int32(partition)),
	}
	set.Spec.Selector = &metav1.LabelSelector{MatchLabels: map[string]string{"app": "db"}}
	set.Spec.Template.Labels = map[string]string{"app": "db", "version": version}
	set.Spec.Template.Spec.Containers = []corev1.Container{{Name: "main", Image: "db:" + version}}
	set.Spec.Template.Spec.NodeName = "node-1" // a pod without a node would be deleted at once
	return set
}

// podStates returns the state of each ordinal, and the pods that are starting or terminating.
func podStates(h *local.Host, replicas int) (states []string, changing []*corev1.Pod) {
	isReady := func(c corev1.PodCondition) bool { return c.Type == corev1.PodReady && c.Status == "True" }
	for i := range replicas {
		obj, _ := h.Store.Get(plan.Ref{Kind: "Pod", Namespace: "default", Name: fmt.Sprint("db-", i)})
		switch pod, exists := obj.(*corev1.Pod); {
		case !exists:
			states = append(states, "absent")
		case pod.DeletionTimestamp != nil:
			states = append(states, "terminating")
			changing = append(changing, pod)
		case !slices.ContainsFunc(pod.Status.Conditions, isReady):
			states = append(states, "starting")
			changing = append(changing, pod)
		default:
			states = append(states, "ready "+pod.Labels["version"])
		}
	}
	return states, changing
}

// startOrStop acts as the kubelet. It removes a terminating pod. A pending pod begins to run, and a
// running pod becomes ready.
func startOrStop(t *rapid.T, h *local.Host, pod *corev1.Pod, now time.Time) {
	if pod.DeletionTimestamp != nil {
		if _, err := h.Store.Delete(now, plan.RefTo(pod), *metav1.NewDeleteOptions(0)); err != nil {
			t.Fatal(err)
		}
		return
	}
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
