package rollout_test

import (
	"fmt"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/plan/sim"
	"github.com/kubeplan/kubeplan/plan/sim/components"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// A first revision that was never rolled out is not stable, so its correction gets all pods.
func TestCorrectionOfTheFirstRevision(t *testing.T) {
	const policy = "{partition: 75%, abortOnDeadline: true}"
	neverReady := func(d *appsv1.Deployment) { d.Spec.Template.Spec.NodeSelector = map[string]string{"typo": "yes"} }
	correct := func(d *appsv1.Deployment) {
		d.Spec.Template, d.Annotations[workloads.PolicyAnnotation] = template("v2"), policy
	}
	t.Run("after a correction that fails, too", func(t *testing.T) {
		s := begin(t, 3, 4, policy, neverReady)
		s.image("bad", 30*minute)
		s.reports("")
		s.edit("the correction", 5*minute, correct)
		s.has("v2:4")
		s.image("bad", 30*minute) // it was never rolled out, so this is no undo
		s.image("v3", 5*minute)
		s.has("v2:3 v3:1")
	})
	t.Run("together with the policy", func(t *testing.T) {
		s := begin(t, 3, 4, "", neverReady)
		s.Advance(10 * minute)
		s.edit("the correction", 5*minute, correct)
		s.has("v2:4")
	})
}

func TestUndoWithAPartition(t *testing.T) {
	s := begin(t, 3, 4, "")
	s.image("v2", 5*minute)
	s.policy("{partition: 75%, abortOnDeadline: true}", minute)
	s.image("v1", 5*minute)
	s.image("v2", 5*minute)
	s.has("v2:4")
	s.image("v3", 5*minute)
	s.image("v2", 5*minute)
	s.image("v3", 5*minute) // it was never rolled out, so this is no undo
	s.has("v2:3 v3:1")
	s.SetImage("v1", components.Behavior{Missing: true})
	s.image("v1", 30*minute)
	s.has("v2:4")
}

// A revision that was rolled out stays stable through further changes of the template, whichever
// write of the host is the last before the first change.
func TestStableRevisionProperties(t *testing.T) {
	for _, stable := range []string{"v1", "v2"} {
		for writes := range 16 {
			s := emptySimulation(t, 3, nil)
			d := web(3, limits(3, 0))
			d.ResourceVersion, d.Spec.Template = "", template("v1")
			d.Annotations = map[string]string{workloads.PolicyAnnotation: "abortOnDeadline: true"}
			_, err := s.Create(d)
			s.must(err)
			if stable == "v2" {
				s.Advance(minute)
				s.image("v2", 0)
			}
			s.Crash(sim.Crash{Host: "deployment", After: writes, Down: 5 * minute})
			s.Advance(minute)
			if s.pods() != stable+":3" {
				continue // the host has stopped before the rollout was complete
			}
			s.policy("partition: 2", 0)
			s.image("v3", 15*minute)
			s.image("v4", 15*minute)
			s.has(stable + ":2 v4:1")
		}
	}
}

// No plan sees that a revision is rolled out, because the host is down until the next edits. The
// revision is stable all the same, and a later rollback to it replaces all pods.
func TestUnseenRolloutProperties(t *testing.T) {
	for _, next := range []string{"partition: 75%", "partition: 100%", "partition: 0"} {
		for _, replicas := range []int32{4, 8} {
			s := emptySimulation(t, 3, nil)
			d := web(4, limits(1, 0))
			d.ResourceVersion, d.Spec.Template = "", template("v1")
			d.Annotations = map[string]string{workloads.PolicyAnnotation: "partition: 75%"}
			_, err := s.Create(d)
			s.must(err)
			s.Advance(time.Second)
			s.Crash(sim.Crash{Host: "deployment", Down: 5 * minute})
			s.Advance(minute)
			s.policy(next, 0)
			s.scale(replicas, 0)
			s.image("v2", 15*minute)
			if next == "partition: 75%" {
				s.has(fmt.Sprintf("v1:%d v2:%d", replicas*3/4, replicas/4))
			}
			s.policy("partition: 0", 15*minute)
			s.policy("partition: 75%", minute)
			s.image("v1", 15*minute)
			s.has(fmt.Sprint("v1:", replicas))
		}
	}
}

// Known limitation: an adopted ReplicaSet with a revision as high as that of the canary looks like a
// rollback to the canary. So the planner picks the stable revision again.
func TestAdoptionDuringACanary(t *testing.T) {
	for revision, want := range map[string]string{"2": "other:3 v2:1", "": "v1:3 v2:1"} {
		s := begin(t, 3, 4, "{partition: 75%}")
		s.image("v2", 5*minute)
		s.has("v1:3 v2:1")

		orphan := &appsv1.ReplicaSet{Spec: appsv1.ReplicaSetSpec{Replicas: new(int32(4)), Template: template("other")}}
		orphan.Namespace, orphan.Name = "default", "other"
		orphan.Spec.Selector = &metav1.LabelSelector{MatchLabels: orphan.Spec.Template.Labels}
		if revision != "" {
			orphan.Annotations = map[string]string{"deployment.kubernetes.io/revision": revision}
		}
		_, err := s.Create(orphan)
		s.must(err)
		s.Advance(minute)

		orphan.Labels = orphan.Spec.Template.Labels // now the Deployment selects it
		_, err = s.Update(orphan)
		s.must(err)
		s.Advance(5 * minute)
		s.has(want)
	}
}
