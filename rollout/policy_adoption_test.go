package rollout_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/sim"
	"github.com/kubeplan/kubeplan/plan/sim/apiserver"
	"github.com/kubeplan/kubeplan/plan/sim/components"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// A canary is deleted with --cascade=orphan and created again, and a webhook refuses the adoption
// of its stable ReplicaSet.
func TestRefusedAdoptionOfTheStableReplicaSet(t *testing.T) {
	const partition, once, always = "{partition: 75%}", 1, 0
	for name, test := range map[string]struct {
		image, policy string
		refusals      int
		pods, created string
		warns         bool
	}{
		"once":                {image: "v2", policy: partition, refusals: once, pods: "v1:3 v2:1", warns: true},
		"always":              {image: "v2", policy: partition, refusals: always, pods: "v1:3 v2:1", warns: true},
		"with a new template": {image: "v3", policy: partition, refusals: once, pods: "v1:3 v3:1", created: "v3:1", warns: true},
		"without the policy":  {image: "v2", refusals: always, pods: "v1:3 v2:4", created: "v2:3"},
	} {
		t.Run(name, func(t *testing.T) {
			s := begin(t, 3, 4, partition)
			stable := sim.List[*appsv1.ReplicaSet](s.Cluster, "default")[0].Name
			s.image("v2", 5*minute)
			s.orphanAll()

			s.Fail(sim.Fault{Host: "deployment", Verb: "update", Name: stable, Times: test.refusals, Answer: apiserver.OverQuota})
			s.createAgain(test.image, test.policy)
			s.Advance(30 * minute)
			s.has(test.pods)
			s.expect("new pods", tell(s.created), test.created)
			warns := slices.ContainsFunc(sim.List[*corev1.Event](s.Cluster, "default"), func(e *corev1.Event) bool {
				return e.Reason == "FailedUpdate" && strings.HasSuffix(e.Message, "exceeded quota")
			})
			s.expect("a Warning names the refusal", fmt.Sprint(warns), fmt.Sprint(test.warns))
		})
	}
}

// The Deployment is deleted at rest, so no record names the stable ReplicaSet.
func TestRefusedAdoptionBeforeACanary(t *testing.T) {
	const partition = "{partition: 75%}"
	for name, test := range map[string]struct {
		before, after, policy string
		otherName             bool
		created               string
	}{
		"a new template waits":    {before: "v1", after: "v2", policy: partition},
		"without the policy":      {before: "v1", after: "v2", created: "v2:4"},
		"the same template":       {before: "v1", after: "v1", policy: partition, created: "v1:4"},
		"a repair does not wait":  {before: "bad", after: "v2", policy: partition, created: "v2:4"},
		"another one has left it": {before: "v1", after: "v2", policy: partition, otherName: true, created: "v2:4"},
	} {
		t.Run(name, func(t *testing.T) {
			s := emptySimulation(t, 3, nil)
			s.SetImage("bad", components.Behavior{Missing: true})
			s.begin(4, "", func(d *appsv1.Deployment) { d.Spec.Template = template(test.before) })
			s.orphanAll()
			orphan := sim.List[*appsv1.ReplicaSet](s.Cluster, "default")[0]
			if test.otherName { // its name no longer consists of "web" and its hash
				orphan.Labels[appsv1.DefaultDeploymentUniqueLabelKey] = "other"
				_, err := s.Update(orphan)
				s.must(err)
			}
			s.Fail(sim.Fault{Host: "deployment", Verb: "update", Name: orphan.Name, Answer: apiserver.OverQuota})
			s.createAgain(test.after, test.policy)
			s.Advance(30 * minute)
			s.expect("new pods", tell(s.created), test.created)
			if test.created == "" {
				s.ClearFaults()
				s.Advance(30 * minute)
				s.has("v1:3 v2:1")
			}
		})
	}
}

// The Deployment has gone on without a refused orphan of a higher revision. It must not begin to
// wait when all of its own ReplicaSets are empty.
func TestRefusedOrphanThatWasReplaced(t *testing.T) {
	for name, test := range map[string]struct {
		then func(*simulation)
		pods string
	}{
		"a scale to zero and back": {pods: "v3:4 v4:4", then: func(s *simulation) {
			s.image("v4", 5*minute)
			s.scale(0, minute)
			s.scale(4, 5*minute)
		}},
		"a rollout without surge": {pods: "v3:4 v4:1", then: func(s *simulation) {
			s.scale(1, minute)
			s.edit("maxSurge 0", minute, func(d *appsv1.Deployment) {
				d.Spec.Strategy.RollingUpdate.MaxSurge = new(intstr.FromInt32(0))
			})
			s.image("v4", 5*minute)
		}},
	} {
		t.Run(name, func(t *testing.T) {
			s := begin(t, 3, 4, "")
			s.image("v2", 5*minute)
			s.image("v3", 5*minute)
			s.orphanAll()
			for _, rs := range sim.List[*appsv1.ReplicaSet](s.Cluster, "default") {
				s.Fail(sim.Fault{Host: "deployment", Verb: "update", Name: rs.Name, Answer: apiserver.OverQuota})
			}
			s.createAgain("v3", "{abortOnDeadline: true}")
			s.Advance(5 * minute)
			test.then(s)
			s.has(test.pods)
		})
	}
}

// A rollback to a ReplicaSet that was adopted is no canary, and may be a repair.
func TestRollbackWhileAnAdoptionIsRefused(t *testing.T) {
	s := begin(t, 3, 4, "")
	s.image("v2", 5*minute)
	s.orphanAll()
	for _, rs := range sim.List[*appsv1.ReplicaSet](s.Cluster, "default") {
		if *rs.Spec.Replicas > 0 {
			s.Fail(sim.Fault{Host: "deployment", Verb: "update", Name: rs.Name, Answer: apiserver.OverQuota})
		}
	}
	s.createAgain("v1", "{partition: 75%}")
	s.Advance(5 * minute)
	s.has("v1:4 v2:4")
}

// v2 was a canary that v3 has replaced, and its stable ReplicaSet is deleted. The Deployment is
// created again from a manifest that still has v2.
func TestEarlierCanaryWhileAnAdoptionIsRefused(t *testing.T) {
	s := begin(t, 3, 4, "{partition: 75%}")
	first := sim.List[*appsv1.ReplicaSet](s.Cluster, "default")[0]
	s.image("v2", 5*minute)
	s.image("v3", 5*minute)
	s.edit("approve v3", 5*minute, func(d *appsv1.Deployment) { d.Annotations = nil })
	s.must(s.Delete(plan.RefTo(first), metav1.DeleteOptions{}))
	s.orphanAll()
	for _, rs := range sim.List[*appsv1.ReplicaSet](s.Cluster, "default") {
		if *rs.Spec.Replicas > 0 {
			s.Fail(sim.Fault{Host: "deployment", Verb: "update", Name: rs.Name, Times: 1, Answer: apiserver.OverQuota})
		}
	}
	s.createAgain("v2", "{partition: 75%}")
	s.Advance(30 * minute)
	s.has("v2:1 v3:3")
}

// The wait can last long, and the pods of the canary can fail meanwhile.
func TestStatusWhileTheAdoptionIsRefused(t *testing.T) {
	s := begin(t, 3, 4, "{partition: 75%}")
	stable := sim.List[*appsv1.ReplicaSet](s.Cluster, "default")[0].Name
	s.image("v2", 5*minute)
	s.orphanAll()
	s.Fail(sim.Fault{Host: "deployment", Verb: "update", Name: stable, Answer: apiserver.OverQuota})
	s.createAgain("v2", "{partition: 75%}")
	s.Advance(minute)
	if d := s.web(); d.Status.ObservedGeneration != d.Generation || d.Status.AvailableReplicas != 1 {
		t.Errorf("the status does not report the one pod of the canary: %+v", d.Status)
	}
}

// The stable ReplicaSet still exists, and a new template would wait for it, too.
func TestAbortWhileTheAdoptionIsRefused(t *testing.T) {
	const policy = "{abortOnDeadline: true}"
	s := begin(t, 3, 4, policy)
	stable := sim.List[*appsv1.ReplicaSet](s.Cluster, "default")[0].Name
	s.image("bad", 12*minute)
	s.orphanAll()
	s.Fail(sim.Fault{Host: "deployment", Verb: "update", Name: stable, Answer: apiserver.OverQuota})
	s.createAgain("bad", policy)
	s.Advance(5 * minute)
	s.says("Stuck RolloutAborted", "no pod starts until the stable ReplicaSet is adopted")

	s.ClearFaults()
	s.Advance(30 * minute)
	s.has("v1:4")
	s.says("Stuck RolloutAborted", "gets all pods")
}

// orphanAll deletes the Deployment with --cascade=orphan.
func (s *simulation) orphanAll() {
	s.must(s.Delete(plan.RefTo(s.web()), metav1.DeleteOptions{PropagationPolicy: new(metav1.DeletePropagationOrphan)}))
	s.Advance(minute)
	clear(s.created)
}

func (s *simulation) createAgain(image, policy string) {
	d := web(4)
	d.UID, d.ResourceVersion, d.Spec.Template = "", "", template(image)
	d.Annotations = map[string]string{workloads.PolicyAnnotation: policy}
	_, err := s.Create(d)
	s.must(err)
}

// A refused orphan does not stop a Deployment that has no use for it.
func TestRefusedAdoptionOfANeedlessReplicaSet(t *testing.T) {
	for name, records := range map[string]map[string]string{
		"the rollout has finished": {"v1": `{"revision":1,"stable":"left1"}`},
		"another canary left it":   {"left2": `{"revision":5,"stable":"left1"}`},
	} {
		t.Run(name, func(t *testing.T) {
			s := begin(t, 3, 4, "{abortOnDeadline: true}")
			own := sim.List[*appsv1.ReplicaSet](s.Cluster, "default")[0]
			own.Annotations["kubeplan.io/rollout"] = records["v1"]
			_, err := s.Update(own)
			s.must(err)
			for name, revision := range map[string]string{"left1": "4", "left2": "5"} {
				left := &appsv1.ReplicaSet{Spec: appsv1.ReplicaSetSpec{Replicas: new(int32), Template: template(name)}}
				left.Namespace, left.Name, left.Labels = "default", name, left.Spec.Template.Labels
				left.Annotations = map[string]string{prefix + "revision": revision, "kubeplan.io/rollout": records[name]}
				left.Spec.Selector = &metav1.LabelSelector{MatchLabels: left.Labels}
				s.Fail(sim.Fault{Host: "deployment", Verb: "update", Name: name, Answer: apiserver.OverQuota})
				_, err = s.Create(left)
				s.must(err)
			}
			s.scale(8, 30*minute)
			s.has("v1:8")
			s.image("v2", 30*minute)
			s.has("v2:8")
		})
	}
}
