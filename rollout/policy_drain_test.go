package rollout_test

import (
	"fmt"
	"math"
	"slices"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/sim"
	"github.com/kubeplan/kubeplan/rollout"
)

func TestSurgeOnDrain(t *testing.T) {
	drained := func(rs *appsv1.ReplicaSet, count int) (leaving []*corev1.Pod) {
		for range count {
			leaving = append(leaving, unscheduled(rs, time.Hour))
		}
		return leaving
	}
	for _, test := range []struct {
		name    string
		d       *appsv1.Deployment
		sets    []*appsv1.ReplicaSet
		leaving []*corev1.Pod
		want    string
	}{
		{
			name:    "a replacement for each pod",
			d:       web(5, limits(3, 0)),
			sets:    sets(set("v2 5/5/5")),
			leaving: drained(set("v2 5/5/5"), 2),
			want:    "v2 5->7",
		},
		{
			name:    "no more than the surge",
			d:       web(5, limits(3, 0)),
			sets:    sets(set("v2 5/5/5")),
			leaving: drained(set("v2 5/5/5"), 4),
			want:    "v2 5->8",
		},
		{
			name:    "none without a surge",
			d:       web(5, limits(0, 1)),
			sets:    sets(set("v2 5/5/5")),
			leaving: drained(set("v2 5/5/5"), 1),
			want:    "",
		},
		{
			name:    "nor for pods of others",
			d:       web(5),
			sets:    sets(set("v2 5/5/5")),
			leaving: drained(set("v3 1/1/1"), 1),
			want:    "",
		},
		{
			name:    "when the last pod has left, D pods stay",
			d:       web(5),
			sets:    sets(set("v2 6/5/5")),
			leaving: podOf(set("v2 6/5/5"), corev1.PodRunning),
			want:    "v2 6->5",
		},
		{
			name:    "in the middle of a rollout the new version replaces",
			d:       web(5, limits(2, 0)),
			sets:    sets(set("v1 1/1/1"), set("v2 5/5/5")),
			leaving: drained(set("v1 1/1/1"), 1),
			want:    "v2 5->6",
		},
		{
			name:    "the available pods of a paused rollout need no replacement",
			d:       web(5, limits(3, 0), paused),
			sets:    sets(set("v1 4/4/4"), set("v2 1/1/1")),
			leaving: drained(set("v1 4/4/4"), 1),
			want:    "v1 4->5",
		},
	} {
		for _, isOn := range []bool{true, false} {
			observed := rollout.Observed{Now: now, ReplicaSets: test.sets, Leaving: test.leaving}
			result, err := rollout.Plan(test.d, observed, rollout.Policy{SurgeOnDrain: isOn})
			observed.Leaving = nil
			if without := summary(mustPlan(t, test.d, observed).Actions); !isOn {
				test.want = without
			}
			if got := summary(result.Actions); err != nil || got != test.want {
				t.Errorf("%s: with SurgeOnDrain %t got %q, %v, want %q", test.name, isOn, got, err, test.want)
			}
		}
	}
}

// The stored status says that the rollout has timed out. If the deadline was switched off since, the
// plan must not depend on whether that status has been replaced yet.
func TestDrainIgnoresATimeoutWithoutADeadline(t *testing.T) {
	for deadline, want := range map[int32]string{600: "v2 1->0", math.MaxInt32: ""} {
		d := web(2, limits(1, 0), progressing("ProgressDeadlineExceeded", time.Minute))
		d.Status.Conditions[0].Message = `ReplicaSet "web-v2" has timed out progressing.`
		d.Spec.ProgressDeadlineSeconds = &deadline
		old := set("v1 2/2/2")
		observed := rollout.Observed{Now: now, ReplicaSets: sets(old, set("v2 1/0/0")), Leaving: []*corev1.Pod{unscheduled(old, time.Hour)}}
		result, err := rollout.Plan(d, observed, rollout.Policy{SurgeOnDrain: true})
		if got := summary(result.Actions); err != nil || got != want {
			t.Errorf("with a deadline of %d seconds got %q, %v, want %q", deadline, got, err, want)
		}
	}
}

// All pods are on a node that is drained. The budget allows no unavailable pod. Without the policy
// the drain never ends.
func TestDrainWithoutAGap(t *testing.T) {
	for policy, want := range map[rollout.Policy]int{{}: 3, {SurgeOnDrain: true}: 0} {
		c := updated(t, 1, web(3, limits(1, 0)), policy)
		c.Advance(time.Minute)
		if err := c.AddNode("node2", nil); err != nil {
			t.Fatal(err)
		}
		if err := sim.Edit(c, "", "node1", func(node *corev1.Node) { node.Spec.Unschedulable = true }); err != nil {
			t.Fatal(err)
		}
		left := 0
		for range 50 { // kubectl drain tries again every 5 seconds
			c.Advance(5 * time.Second)
			d, err := sim.Get[*appsv1.Deployment](c, "default", "web")
			if err != nil || d.Status.AvailableReplicas < 3 || d.Status.Replicas > 4 {
				t.Fatalf("%d of %d pods are available (%v)", d.Status.AvailableReplicas, d.Status.Replicas, err)
			}
			left = 0
			for _, pod := range sim.List[*corev1.Pod](c, "default") {
				if pod.Spec.NodeName != "node1" || pod.DeletionTimestamp != nil {
					continue
				}
				if left++; left == 1 && d.Status.AvailableReplicas > 3 {
					if err := c.Delete(plan.RefTo(pod), metav1.DeleteOptions{}); err != nil {
						t.Fatal(err)
					}
				}
			}
		}
		if left != want {
			t.Errorf("with %+v %d pods are left on the drained node", policy, left)
		}
	}
}

func TestDrainOfAPausedCanary(t *testing.T) {
	for _, partition := range []string{"75%", "50%"} {
		for _, image := range []string{"v1", "v2"} {
			s := begin(t, 4, 4, "{surgeOnDrain: true, partition: "+partition+"}")
			s.image("v2", 5*minute)
			s.pause(true, minute)
			before, fewest := s.pods(), 4
			s.OnWrite(func(sim.Write) {
				fewest = min(fewest, len(slices.DeleteFunc(sim.List[*corev1.Pod](s.Cluster, "default"), func(pod *corev1.Pod) bool {
					return !pods.IsActive(pod) || !pods.IsReady(pod)
				})))
			})
			s.drain(image)
			s.expect("ready pods during the drain of "+image, fmt.Sprint(fewest), "4")
			s.has(before)
		}
	}
}

func TestDrainsDuringRollouts(t *testing.T) {
	s := begin(t, 6, 4, "{surgeOnDrain: true, partition: 75%}")
	s.image("v2", 5*minute)
	clear(s.created)
	s.drain("v1")
	s.expect("new pods of the canary", fmt.Sprint(s.created["v2"]), "0")
	s.drain("v2")
	s.has("v1:3 v2:1")
	s.reports("RolloutHeld/PartitionReached:1 event RolloutHeld:1")

	s = begin(t, 6, 2, "surgeOnDrain: true")
	s.image("bad", minute)
	s.drain("v1")
	s.has("bad:1 v1:2")
	s.pause(true, minute)
	s.drain("v1")
}

func TestCordonKeepsAPausedRollbackPaused(t *testing.T) {
	for _, withdrawn := range []string{"v2", "bad"} {
		s := begin(t, 4, 10, "{partition: 2, surgeOnDrain: true}", limits(2, 0))
		s.image("v2", 10*minute)
		s.image(withdrawn, minute)
		s.pause(true, minute)
		s.image("v1", minute)
		node := s.podOf("v1").Spec.NodeName
		s.cordon(node, true)
		s.Advance(30 * minute)
		s.has("v1:4 v2:8")
		s.cordon(node, false)
		s.Advance(5 * minute)
		s.has("v1:2 v2:8")
	}
}
