package rollout_test

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/testsize"
	"github.com/kubeplan/kubeplan/plan/sim"
	"github.com/kubeplan/kubeplan/plan/sim/components"
	"github.com/kubeplan/kubeplan/plan/workloads"
	"github.com/kubeplan/kubeplan/replicaset"
	"github.com/kubeplan/kubeplan/rollout"
)

func TestRollingUpdate(t *testing.T) {
	quarter := limits("25%", "25%")
	run(t, []sizesTest{
		{name: "the first ReplicaSet gets all replicas", d: web(3), want: "create 3"},
		{
			name: "fields that are nil have the defaults of the API server",
			d: web(
				1,
				func(d *appsv1.Deployment) { d.Spec.Replicas, d.Spec.Strategy = nil, appsv1.DeploymentStrategy{} },
			),
			want: "create 1",
		},
		{
			name: "a new template starts with the surge",
			d:    web(10, quarter),
			sets: sets(set("v1 10/10/10")),
			want: "create 3",
		},
		{name: "a new ReplicaSet without room starts with 0", d: web(3), sets: sets(set("v1 4/4/4")), want: "create 0"},
		{
			name: "old ReplicaSets shrink to D - U",
			d:    web(10, quarter),
			sets: sets(set("v1 10/10/10"), set("v2 3/0/0")),
			want: "v1 10->8",
		},
		{
			name: "the new ReplicaSet grows to D + S",
			d:    web(10, quarter),
			sets: sets(set("v1 8/8/8"), set("v2 3/0/0")),
			want: "v2 3->5",
		},
		{
			name: "new pods that stay unavailable stop the rollout",
			d:    web(10, quarter),
			sets: sets(set("v1 8/8/8"), set("v2 5/0/0")),
			want: "",
		},
		{
			name: "each available new pod replaces an old one",
			d:    web(10, quarter),
			sets: sets(set("v1 8/8/8"), set("v2 5/2/2")),
			want: "v1 8->6",
		},
		{
			name: "an old ReplicaSet without pods stays as it is",
			d:    web(3),
			sets: sets(set("v0 0/0/0", scaledFor("9", "9")), set("v1 3/3/3"), set("v2 1/0/0")),
			want: "v1 3->2",
		},
		{name: "a complete rollout", d: web(3), sets: sets(set("v1 0/0/0"), set("v2 3/3/3")), want: ""},
		{
			name: "the oldest of several ReplicaSets with the template is the new one",
			d:    web(3),
			sets: sets(
				set("v2 1/1/1"),
				set("v3 2/2/2", func(rs *appsv1.ReplicaSet) { rs.Spec.Template = template("v2") }),
			),
			want: "v2 1->2",
		},

		{
			name: "old pods that are not ready go first",
			d:    web(4),
			sets: sets(set("v1 4/1/1"), set("v2 1/1/1")),
			want: "v1 4->2",
		},
		{
			name: "so do old pods that are only ready",
			d:    web(4),
			sets: sets(set("v1 4/4/0"), set("v2 1/0/0")),
			want: "v1 4->3",
		},
		{
			name: "but not if an available pod could be deleted instead",
			d:    web(4),
			sets: sets(set("v1 4/4/1"), set("v2 1/0/0")),
			want: "",
		},
		{
			name: "not ready: the oldest ReplicaSet first",
			d:    web(4),
			sets: sets(set("v0 2/0/0"), set("v1 2/0/0"), set("v2 1/1/1")),
			want: "v0 2->0",
		},
		{
			name: "available: the oldest ReplicaSet first",
			d:    web(4),
			sets: sets(set("v0 2/2/2"), set("v1 2/2/2"), set("v2 1/1/1")),
			want: "v0 2->0",
		},

		{
			name: "if both limits round to 0, one pod may be unavailable",
			d:    web(2, limits(0, "25%")),
			sets: sets(set("v1 2/2/2"), set("v2 0/0/0")),
			want: "v1 2->1",
		},
		{
			name: "maxUnavailable above D",
			d:    web(2, limits(0, 9)),
			sets: sets(set("v1 2/2/2"), set("v2 0/0/0")),
			want: "v1 2->0",
		},
		{name: "a percentage that overflows", d: web(100, limits("9223372036854775807%", 0)), want: "create 100"},
		{
			name: "a percentage that no int64 holds",
			d:    web(1, limits("99999999999999999999%", 0)),
			sets: sets(set("v1 1/1/1"), set("v2 0/0/0")),
			want: "v2 0->1",
		},
	})
}

// No more than D + S pods exist, whatever spec.replicas says.
func TestMaxSurge(t *testing.T) {
	run(t, []sizesTest{
		{
			name: "old pods that still have to be deleted count",
			d:    web(3, limits(1, 0)),
			sets: sets(set("v1 2/2/2", withPods(3)), set("v2 1/1/1")),
			want: "",
		},
		{
			name: "they take only their own places",
			d:    web(3),
			sets: sets(set("v1 1/2/1", withPods(2)), set("v2 1/1/1")),
			want: "v2 1->2",
		},
		{
			name: "a status behind its spec does not tell how many pods exist",
			d:    web(3),
			sets: sets(set("v1 1/1/1", behind), set("v2 1/1/1")),
			want: "",
		},
		{
			name: "the status of the ReplicaSet that grows may be behind",
			d:    web(3),
			sets: sets(set("v1 1/1/1"), set("v2 1/1/1", behind)),
			want: "v2 1->3",
		},
		{
			name: "a new ReplicaSet gets no replicas before the old pods are gone",
			d:    web(3),
			sets: sets(set("v1 0/0/0", withPods(4))),
			want: "create 0",
		},
		{
			name: "nor does a Deployment that is scaled up",
			d:    web(5, limits(0, 1)),
			sets: sets(set("v1 0/0/0", withPods(3)), set("v2 1/1/1", scaledFor("1", "1"))),
			want: "v2 1->2",
		},
	})
}

// At least D - U pods stay available, or as many as there are.
func TestMaxUnavailable(t *testing.T) {
	run(t, []sizesTest{
		{name: "a ReplicaSet that is too large shrinks", d: web(3), sets: sets(set("v2 5/5/5")), want: "v2 5->3"},
		{name: "but not if available pods are needed", d: web(3, limits(1, 0)), sets: sets(set("v2 5/5/3")), want: ""},
		{name: "it shrinks as far as possible", d: web(3), sets: sets(set("v2 5/5/3")), want: "v2 5->4"},
		{
			name: "ready pods that are not yet available do not count as broken: an available pod may have a lower deletion cost",
			d:    web(4),
			sets: sets(set("v1 4/4/3"), set("v2 1/0/0")),
			want: "",
		},
		{
			name: "available pods above spec.replicas do not count: they will be deleted",
			d:    web(2, limits(1, 0), func(d *appsv1.Deployment) { d.Spec.Template = template("v1") }),
			sets: sets(set("v1 1/2/2"), set("v2 2/1/1")),
			want: "annotate v1, v2 2->1",
		},
		{
			name: "if more pods are ready than should exist, an available one may be deleted",
			d:    web(3, limits(1, 0)),
			sets: sets(set("v1 1/1/1"), set("v2 3/4/3")),
			want: "",
		},
		{
			name: "a status behind its spec proves nothing",
			d:    web(2, limits(1, 0)),
			sets: sets(set("v1 1/1/1"), set("v2 2/2/2", behind)),
			want: "",
		},
		{
			name: "the pods of a ReplicaSet that is being deleted do not count",
			d:    web(2, limits(1, 0)),
			sets: sets(set("v1 1/1/1"), set("v2 2/2/2", vanishing)),
			want: "",
		},
		{
			name: "once nothing of this is so, the old pod goes",
			d:    web(2, limits(1, 0)),
			sets: sets(set("v1 1/1/1"), set("v2 2/2/2")),
			want: "v1 1->0",
		},
		{
			name: "if no pod has to stay, scaling to 0 does not wait",
			d:    web(0),
			sets: sets(set("v2 2/2/2", behind, scaledFor("2", "3"))),
			want: "v2 2->0",
		},
	})
}

// A new pod starts only when no old pod runs.
func TestRecreate(t *testing.T) {
	old, new := set("v1 0/0/0"), set("v2 0/0/0")
	run(t, []sizesTest{
		{name: "first the old pods go", d: web(3, recreate), sets: sets(set("v1 3/3/3")), want: "v1 3->0"},
		{name: "then the new ReplicaSet is created", d: web(3, recreate), sets: sets(old), want: "create 3"},
		{name: "or grows", d: web(3, recreate), sets: sets(old, new), want: "v2 0->3"},
		{
			name: "not while the old ReplicaSet counts pods",
			d:    web(3, recreate),
			sets: sets(set("v1 0/0/0", withPods(1))),
			want: "",
		},
		{
			name: "nor while it counts terminating pods",
			d:    web(3, recreate),
			sets: sets(set("v1 0/0/0", terminating(1))),
			want: "",
		},
		{
			name: "nor before it has observed that it should have none",
			d:    web(3, recreate),
			sets: sets(set("v1 0/0/0", behind)),
			want: "",
		},
		{
			name: "nor while a pod terminates that it does not count",
			d:    web(3, recreate),
			sets: sets(old, new),
			pods: podOf(old, corev1.PodRunning),
			want: "",
		},
		{
			name: "nor while the Deployment is paused",
			d:    web(3, recreate, paused),
			sets: sets(old, new),
			pods: podOf(old, corev1.PodRunning),
			want: "",
		},
		{
			name: "finished pods do not count",
			d:    web(3, recreate),
			sets: sets(old),
			pods: podOf(old, corev1.PodFailed),
			want: "create 3",
		},
		{
			name: "nor do new pods",
			d:    web(3, recreate),
			sets: sets(old, set("v2 1/0/0")),
			pods: podOf(new, corev1.PodRunning),
			want: "v2 1->3",
		},
	})
}

// A Deployment of 10 pods gets another image 40 times, each time before its rollout is complete.
// There are never more than D + S pods, though the ReplicaSets do their part late, and the last
// image wins.
func TestEditsInTheMiddleOfARollout(t *testing.T) {
	for seed := range testsize.Of[uint64](1, 3) {
		chance := rand.New(rand.NewPCG(seed, 0))
		c := sim.New(sim.Options{Nodes: 3, Seed: seed})
		c.AddHost(workloads.Deployment(rollout.Policy{}))
		c.AddHost(workloads.ReplicaSet(replicaset.Policy{}))
		c.SetChaos(sim.Chaos{Lag: time.Second})
		most := 0
		c.OnWrite(func(w sim.Write) {
			if _, isPod := w.After.(*corev1.Pod); !isPod || w.Before != nil {
				return
			}
			active := 0
			for _, pod := range sim.List[*corev1.Pod](c, "default") {
				if pod.DeletionTimestamp == nil {
					active++
				}
			}
			most = max(most, active)
		})
		if _, err := c.Create(web(10, limits(3, 2), func(d *appsv1.Deployment) {
			d.ResourceVersion = ""
		})); err != nil {
			t.Fatal(err)
		}
		for i := range 40 {
			image := fmt.Sprintf("v%d", i)
			c.SetImage(image, components.Behavior{Ready: time.Duration(chance.IntN(5)) * time.Second})
			if err := sim.Edit(c, "default", "web", func(d *appsv1.Deployment) {
				d.Spec.Template = template(image)
			}); err != nil {
				t.Fatal(err)
			}
			c.Advance(time.Duration(chance.IntN(5000)) * time.Millisecond)
		}
		if most > 13 {
			t.Errorf("seed %d: %d pods existed, and D + S is 13", seed, most)
		}
		c.ClearFaults()
		c.Advance(time.Minute)
		d, err := sim.Get[*appsv1.Deployment](c, "default", "web")
		if err != nil {
			t.Fatal(err)
		}
		if status := workloads.Status(d); !status.Done || d.Spec.Template.Spec.Containers[0].Image != "v39" {
			t.Errorf("seed %d: a minute after the last edit: %+v", seed, status)
		}
	}
}
