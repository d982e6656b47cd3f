package timeline

import (
	"fmt"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/plan/sim"
	"github.com/kubeplan/kubeplan/plan/snapshot"
)

// A ready pod that gets other labels moves from one Service to another.
func TestTrafficFollowsLabels(t *testing.T) {
	pod := func(role string) *corev1.Pod {
		return &corev1.Pod{
			ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "db", Labels: map[string]string{"role": role}},
			Status:     corev1.PodStatus{Conditions: []corev1.PodCondition{{Type: corev1.PodReady, Status: "True"}}},
		}
	}
	start := time.Unix(1, 0)
	h := History{Before: snapshot.New(start, pod("leader")), Start: start}.WithWrites(PodWrites([]sim.Write{
		{At: start.Add(time.Second), Before: pod("leader"), After: pod("follower")},
		{At: start.Add(2 * time.Second), Before: pod("follower")},
	}))
	for role, want := range map[string]string{"leader": "[{0s 1} {1s 0}]", "follower": "[{0s 0} {1s 1} {2s 0}]"} {
		route := Route{Service: &corev1.Service{ObjectMeta: metav1.ObjectMeta{Namespace: "shop"}}}
		route.Service.Spec.Selector = map[string]string{"role": role}
		if got := fmt.Sprint(h.Traffic(route, route).Levels); got != want {
			t.Errorf("%s: got %s, want %s", role, got, want)
		}
	}
}
