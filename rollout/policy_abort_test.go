package rollout_test

import (
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"pgregory.net/rapid"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/plantest"
	"github.com/kubeplan/kubeplan/plan/sim"
	"github.com/kubeplan/kubeplan/plan/sim/components"
	"github.com/kubeplan/kubeplan/plan/workloads"
	"github.com/kubeplan/kubeplan/rollout"
)

func TestLifeOfAnAbort(t *testing.T) {
	s := begin(t, 3, 4, "abortOnDeadline: true")
	s.image("bad", 4*minute)
	s.scale(5, 4*minute)
	s.scale(4, 3*minute)
	s.has("v1:4")
	s.reports("RolloutAborted/ProgressDeadlineExceeded:1 event RolloutAborted:1")
	s.says("Stuck RolloutAborted", "ImagePullBackOff")
	if status := workloads.Status(s.web()); status.Err == nil {
		t.Errorf("kubectl rollout status does not fail: %+v", status)
	}
	clear(s.created)
	s.scale(0, minute)
	s.pause(true, 0)
	s.image("v2", 0)
	s.scale(3, 20*minute)
	s.expect("created", tell(s.created), "v1:3")
	s.pause(false, 5*minute)
	s.has("v2:3")
	s.reports("event RolloutAborted:1")
}

func TestAbortOutlastsTheStableReplicaSet(t *testing.T) {
	for propagation, left := range map[metav1.DeletionPropagation]string{"Background": "", "Foreground": "", "Orphan": "v1:4"} {
		s := begin(t, 3, 4, "abortOnDeadline: true")
		s.image("v0", 5*minute) // an older ReplicaSet must not get pods either
		s.image("v1", 5*minute)
		s.policy("{abortOnDeadline: true, surgeOnDrain: true, partition: 50%}", 0)
		s.image("bad", 12*minute)
		s.has("v1:4")
		clear(s.created)
		for _, rs := range sim.List[*appsv1.ReplicaSet](s.Cluster, "default") {
			if *rs.Spec.Replicas > 0 {
				s.must(s.Delete(plan.RefTo(rs), metav1.DeleteOptions{PropagationPolicy: &propagation}))
			}
		}
		s.Advance(20 * minute)
		s.scale(6, minute)
		s.has(left)
		s.reports("RolloutAborted/ProgressDeadlineExceeded:1 event RolloutAborted:1")
		s.says("Stuck RolloutAborted", "the stable ReplicaSet was deleted")

		// The partition has no stable revision to keep pods at.
		s.pause(true, 0)
		s.image("v2", minute)
		s.pause(false, 5*minute)
		s.expect("created", tell(s.created), "v2:6")
	}
}

func TestAbortOfACrashLoop(t *testing.T) {
	for policy, minReadySeconds := range map[string]int32{"abortOnDeadline: true": 30, "{abortOnDeadline: true, partition: 3}": 0} {
		s := begin(t, 3, 4, policy, func(d *appsv1.Deployment) { d.Spec.MinReadySeconds = minReadySeconds })
		s.image("crash", 12*minute)
		s.has("v1:4")
	}
}

func TestNoAbort(t *testing.T) {
	t.Run("while the stable revision is down", func(t *testing.T) {
		s := begin(t, 3, 1, "abortOnDeadline: true")
		s.must(s.SetPodReady("default", sim.List[*corev1.Pod](s.Cluster, "default")[0].Name, false))
		s.SetImage("slow", components.Behavior{Ready: 15 * minute})
		s.image("slow", 20*minute)
		s.has("slow:1")
	})
	t.Run("of a canary that is unready for a moment", func(t *testing.T) {
		s := begin(t, 3, 1, "{abortOnDeadline: true, partition: 1}")
		s.scale(2, minute)
		s.image("v2", 60*minute)
		for _, isReady := range []bool{false, true} {
			for _, pod := range sim.List[*corev1.Pod](s.Cluster, "default") {
				s.must(s.SetPodReady("default", pod.Name, isReady && pod.Spec.Containers[0].Image == "v2"))
			}
			s.Advance(9 * minute)
		}
		s.Advance(60 * minute)
		s.has("v1:1 v2:1")
	})
	t.Run("after the controllers were down", func(t *testing.T) {
		for after := range 6 {
			s := begin(t, 3, 2, "abortOnDeadline: true")
			s.Crash(sim.Crash{Host: "deployment", After: after, Down: 15 * minute})
			s.Crash(sim.Crash{Host: "replicaset", After: after / 2, Down: 16 * minute})
			s.image("v2", 60*minute)
			s.has("v2:2")
		}
	})
}

func TestAbortOnDeadline(t *testing.T) {
	failed := func(name string) editDeployment {
		return func(d *appsv1.Deployment) {
			d.Status.Conditions = []appsv1.DeploymentCondition{{
				Type: appsv1.DeploymentProgressing, Status: corev1.ConditionFalse, Reason: "ProgressDeadlineExceeded", Message: `ReplicaSet "` + name + `" has timed out progressing.`,
			}}
		}
	}
	policy := rollout.Policy{AbortOnDeadline: true}
	runPolicies(t, []policyTest{
		{
			name:   "the new pods go",
			d:      web(4, failed("web-v2")),
			sets:   sets(set("v1 3/3/3"), set("v2 2/0/0")),
			policy: policy,
			want:   "v2 2->0",
		},
		{
			name:    "the old ones come back",
			d:       web(4, failed("web-v2")),
			sets:    sets(set("v1 3/3/3"), set("v2 0/0/0")),
			policy:  policy,
			want:    "annotate v2, v1 3->4",
			without: "v2 0->2",
		},
		{
			name:    "and stay",
			d:       web(4, failed("web-v2")),
			sets:    sets(set("v1 4/4/4"), set("v2 0/0/0")),
			policy:  policy,
			want:    "annotate v2",
			without: "v2 0->1",
		},
		{
			name:    "another template begins a rollout",
			d:       web(4, failed("web-v1")),
			sets:    sets(set("v0 4/4/4"), set("v1 0/0/0")),
			policy:  policy,
			want:    "create 1",
			without: "create 1",
		},
		{
			name:   "without old pods the new ones stay",
			d:      web(4, failed("web-v2")),
			sets:   sets(set("v1 0/0/0"), set("v2 4/0/0")),
			policy: policy,
		},
	})
}

// An image that cannot be pulled.
func TestFailedRollout(t *testing.T) {
	for policy, want := range map[rollout.Policy]map[string]int{{}: {"v1": 3, "v2": 2}, {AbortOnDeadline: true}: {"v1": 4}} {
		c := updated(t, 3, web(4, func(d *appsv1.Deployment) {
			d.Spec.ProgressDeadlineSeconds = new(int32(60))
		}), policy)
		c.SetImage("v2", components.Behavior{Missing: true})
		c.Advance(time.Hour)
		got := map[string]int{}
		for _, pod := range sim.List[*corev1.Pod](c, "default") {
			got[pod.Spec.Containers[0].Image]++
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("with %+v (-want +got):\n%s", policy, diff)
		}
		if err := sim.Edit(c, "default", "web", func(d *appsv1.Deployment) {
			d.Spec.Template = template("v3")
		}); err != nil {
			t.Fatal(err)
		}
		if c.Advance(time.Minute); !isDone(t, c) {
			t.Errorf("with %+v the next rollout is not complete", policy)
		}
	}
}

// The timer of AbortOnDeadline follows its comment, while pods of both revisions come and go.
func TestAbortTimerProperties(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		d, stable, canary := web(4, limits(3, 0)), set("v1 4/4/4"), set("v2 3/0/0")
		at, since, availableThen := now, time.Time{}, int32(0)
		for range 8 {
			at = at.Add(plantest.Pick(t, "time", 5*minute, 5*minute, 5*minute-time.Second, time.Second))
			available := plantest.Pick[int32](t, "available new pods", 0, 0, 0, 1, 1, 2, 3)
			canary.Status.ReadyReplicas, canary.Status.AvailableReplicas = available, available
			stable.Status.AvailableReplicas = plantest.Pick[int32](t, "available stable pods", 4, 4, 1, 0)
			d.Spec.Paused = plantest.Rarely(t, "paused", 10)

			switch {
			case d.Spec.Paused || available == 3:
				since = time.Time{}
			case since.IsZero() || available > availableThen:
				since, availableThen = at, available
			}
			want := !since.IsZero() && at.Sub(since) >= 10*minute && stable.Status.AvailableReplicas > 0

			observed := rollout.Observed{Now: at, ReplicaSets: sets(stable, canary)}
			result, err := rollout.Plan(d, observed, rollout.Policy{AbortOnDeadline: true})
			isAborted := slices.ContainsFunc(result.Status.Conditions, func(c appsv1.DeploymentCondition) bool {
				return c.Type == "RolloutAborted"
			})
			if err != nil || isAborted != want {
				t.Fatalf("aborted: %t, %v at %s, and the timer runs since %s", isAborted, err, at, since)
			}
			if isAborted {
				return
			}
			for _, a := range result.Actions { // the sizes stay, so that only the timer is tested
				if update, updates := a.(plan.Update); updates && plan.Targets(canary, a) {
					canary.Annotations = update.After.GetAnnotations()
				}
			}
		}
	})
}
