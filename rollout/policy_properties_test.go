package rollout_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"pgregory.net/rapid"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/plantest"
	"github.com/kubeplan/kubeplan/plan/sim"
	"github.com/kubeplan/kubeplan/plan/sim/apiserver"
	"github.com/kubeplan/kubeplan/plan/sim/components"
	"github.com/kubeplan/kubeplan/plan/workloads"
	"github.com/kubeplan/kubeplan/rollout"
)

// fullNode is a rollout whose new pod finds no room on the only node.
type fullNode struct {
	d         *appsv1.Deployment
	node      *corev1.Node
	age       time.Duration // of the new pod
	scheduler string        // its message
}

func (f *fullNode) newPod() *corev1.PodSpec { return &f.d.Spec.Template.Spec }

func request(pod *corev1.PodSpec, name corev1.ResourceName, amount string) {
	pod.Containers[0].Resources.Requests[name] = resource.MustParse(amount)
}

// roomChanges are the sentences of the comment of MakeRoomAfter.
var roomChanges = []struct {
	name     string
	prevents bool
	apply    func(*fullNode)
}{
	{"less memory", false, func(f *fullNode) { request(f.newPod(), corev1.ResourceMemory, "1Mi") }},
	{"more of what is not lacking", false, func(f *fullNode) { request(f.newPod(), corev1.ResourceCPU, "2") }},
	{"a selector that the node meets", false, func(f *fullNode) { f.newPod().NodeSelector = f.node.Labels }},
	{"a port that is not of the host", false, func(f *fullNode) {
		f.newPod().Containers[0].Ports = append(f.newPod().Containers[0].Ports, corev1.ContainerPort{ContainerPort: 81})
	}},
	{"more memory", true, func(f *fullNode) { request(f.newPod(), corev1.ResourceMemory, "2Gi") }},
	{"too early", true, func(f *fullNode) { f.age -= time.Second }},
	{"paused", true, func(f *fullNode) { f.d.Spec.Paused = true }},
	{"no pod is in the way", true, func(f *fullNode) { f.scheduler = "1 node(s) had volume node affinity conflict" }},
	{"a cordon", true, func(f *fullNode) { f.node.Spec.Unschedulable = true }},
	{"a taint", true, func(f *fullNode) {
		f.node.Spec.Taints = []corev1.Taint{{Key: "gpu", Effect: corev1.TaintEffectNoSchedule}}
	}},
	{"a selector that the node does not meet", true, func(f *fullNode) {
		f.newPod().NodeSelector = map[string]string{"typo": "yes"}
	}},
	{"another host port", true, func(f *fullNode) {
		f.newPod().Containers[0].Ports = []corev1.ContainerPort{{ContainerPort: 80, HostPort: 80}}
	}},
	{"another claim", true, func(f *fullNode) {
		claim := &corev1.PersistentVolumeClaimVolumeSource{ClaimName: "data"}
		f.newPod().Volumes = []corev1.Volume{{Name: "data", VolumeSource: corev1.VolumeSource{PersistentVolumeClaim: claim}}}
	}},
	{"another pod affinity", true, func(f *fullNode) {
		f.newPod().Affinity = &corev1.Affinity{PodAntiAffinity: &corev1.PodAntiAffinity{
			RequiredDuringSchedulingIgnoredDuringExecution: []corev1.PodAffinityTerm{{TopologyKey: "zone"}},
		}}
	}},
	{"another spread", true, func(f *fullNode) {
		f.newPod().TopologySpreadConstraints = []corev1.TopologySpreadConstraint{{MaxSkew: 1, TopologyKey: "zone"}}
	}},
	{"another runtime class", true, func(f *fullNode) { f.newPod().RuntimeClassName = new("gvisor") }},
	{"another scheduler", true, func(f *fullNode) { f.newPod().SchedulerName = "other" }},
}

// MakeRoomAfter deletes one old pod if, and only if, nothing of its comment prevents that. The test
// tries all pairs of changes.
func TestMakeRoomProperties(t *testing.T) {
	for i, first := range roomChanges {
		for _, second := range roomChanges[i:] {
			old, pending := set("v1 1/1/1"), set("v2 1/0/0")
			f := fullNode{
				d:    web(1, limits(1, 0)),
				node: &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "node", Labels: map[string]string{"zone": "a"}}},
				age:  minute, scheduler: "1 Insufficient memory",
			}
			for _, spec := range []*corev1.PodSpec{f.newPod(), &old.Spec.Template.Spec} {
				spec.Containers[0].Resources.Requests = corev1.ResourceList{}
				request(spec, corev1.ResourceMemory, "1Gi")
			}
			first.apply(&f)
			second.apply(&f)
			pending.Spec.Template.Spec = *f.newPod()
			oldPod, newPod := unscheduled(old, time.Hour), unscheduled(pending, f.age)
			oldPod.Spec, newPod.Spec = old.Spec.Template.Spec, *f.newPod()
			oldPod.Spec.NodeName = f.node.Name
			newPod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodScheduled, Message: f.scheduler}}

			observed := rollout.Observed{
				Now: now, ReplicaSets: sets(old, pending), Pods: []*corev1.Pod{oldPod, newPod}, Nodes: []*corev1.Node{f.node},
			}
			result, err := rollout.Plan(f.d, observed, rollout.Policy{MakeRoomAfter: metav1.Duration{Duration: minute}})
			got := summary(result.Actions)
			if err != nil || strings.Contains(got, "v1 1->0") == (first.prevents || second.prevents) {
				t.Errorf("%s, and %s: %q, %v", first.name, second.name, got, err)
			}
		}
	}
}

// A revision that was rolled out stays stable through further changes of the template, whichever
// write of the host is the last before the first change.
func TestStableRevisionProperties(t *testing.T) {
	for _, stable := range []string{"v1", "v2"} {
		for writes := range 16 {
			s := emptyStory(t, 3)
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

// No plan sees that a revision is rolled out, because the host is down until the next edits. The
// revision is stable all the same, and a later rollback to it replaces all pods.
func TestUnseenRolloutProperties(t *testing.T) {
	for _, next := range []string{"partition: 75%", "partition: 100%", "partition: 0"} {
		for _, replicas := range []int32{4, 8} {
			s := emptyStory(t, 3)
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

// After a scale-up, the stable revision provides the minimum availability that a canary does not.
func TestScaleUpProperties(t *testing.T) {
	for _, policy := range []string{
		"partition: 1", "partition: 4", "partition: 50%", "{partition: 2, podReplacementPolicy: TerminationComplete}",
	} {
		for working := range 2 { // how many pods of the canary become ready
			for _, replicas := range []int32{5, 12} {
				s := begin(t, 3, 4, policy, limits(2, 0))
				started := 0
				s.OnNewPod(func(pod *corev1.Pod) {
					if imageOf(&pod.Spec) == "v2" {
						if started++; started > working {
							pod.Spec.NodeSelector = map[string]string{"typo": "yes"}
						}
					}
				})
				s.image("v2", 5*minute)
				s.must(s.Delete(plan.RefTo(s.podOf("v1")), metav1.DeleteOptions{})) // it takes room while it terminates
				s.Fail(sim.Fault{Host: "deployment", Verb: "update", Times: 1, Answer: apiserver.OverQuota})
				s.scale(replicas, 5*minute)
				if status := s.web().Status; status.AvailableReplicas < replicas || status.Replicas > replicas+2 {
					t.Errorf("%s: %d pods are available after\n%s",
						policy, status.AvailableReplicas, strings.Join(s.log, "\n"))
				}
			}
		}
	}
}

// The annotations of the canary do not always show a scale-up, and the canary may not exist yet.
func TestScaleUpWithBrokenTemplateProperties(t *testing.T) {
	histories := map[string]func(s *story){
		"the canary is tried again": func(s *story) {
			s.image("bad", minute)
			s.image("v1", 5*minute)
			s.scale(6, 5*minute)
		},
		"the host crashes in a scale-down": func(s *story) {
			s.image("bad", 5*minute)
			s.Crash(sim.Crash{Host: "deployment", After: 1, Down: 5 * minute})
			s.scale(8, minute)
		},
		"the scale-up is refused once": func(s *story) {
			s.scale(6, 5*minute)
			s.Fail(sim.Fault{Host: "deployment", Verb: "update", Kind: "ReplicaSet", Times: 1, Answer: apiserver.OverQuota})
		},
		"there are no pods": func(s *story) { s.scale(0, 5*minute) },
	}
	for name, before := range histories {
		t.Run(name, func(t *testing.T) {
			s := begin(t, 3, 20, "partition: 2", limits(5, 5))
			s.SetImage("bad", components.Behavior{Missing: true})
			before(s)
			s.must(sim.Edit(s.Cluster, "default", "web", func(d *appsv1.Deployment) {
				d.Spec.Replicas, d.Spec.Template = new(int32(20)), template("bad")
			}))
			s.Advance(30 * minute)
			s.has("bad:10 v1:15")
		})
	}
}

// If the scale-up of the stable revision is refused, the canary is created first. There may be room
// for all its pods.
func TestRefusedScaleUpWithBrokenTemplateProperties(t *testing.T) {
	scaleUps{
		partitions: []string{"1", "4", "25%", "50%", "75%"},
		replicas:   []int32{5, 8, 12},
		surges:     []int{1, 2, 8},
		refusals:   []int{1, 2, 3},
	}.check(t)
}

// The pods of an earlier canary count as available, so the stable revision may need no more than
// its share. A broken canary must not take that room while the scale-up is refused.
func TestRefusedScaleUpBesideEarlierCanaryProperties(t *testing.T) {
	scaleUps{
		images:     []string{"good", "bad"},
		partitions: []string{"2", "25%", "50%", "75%"},
		replicas:   []int32{5, 6, 8},
		surges:     []int{1, 2},
		refusals:   []int{0, 1, 2},
	}.check(t)
}

// scaleUps are edits that scale up a Deployment of 4 pods, and give it the image "bad".
type scaleUps struct {
	images           []string // are set one after the other, before the edit
	partitions       []string
	replicas         []int32
	surges, refusals []int
}

// check tries all combinations. In each, all replicas must become available.
func (u scaleUps) check(t *testing.T) {
	for _, partition := range u.partitions {
		for _, replicas := range u.replicas {
			for _, surge := range u.surges {
				for _, refusals := range u.refusals {
					s := begin(t, 3, 4, "partition: "+partition, limits(surge, 0))
					s.SetImage("bad", components.Behavior{Missing: true})
					for _, image := range u.images {
						s.image(image, 5*minute)
					}
					if refusals > 0 {
						s.Fail(sim.Fault{Host: "deployment", Verb: "update", Times: refusals, Answer: apiserver.OverQuota})
					}
					s.edit("one edit", 5*minute, func(d *appsv1.Deployment) {
						d.Spec.Replicas, d.Spec.Template = &replicas, template("bad")
					})
					if s.web().Status.AvailableReplicas < replicas {
						t.Errorf("partition %s, %d replicas, maxSurge %d, %d refusals: %s",
							partition, replicas, surge, refusals, s.pods())
					}
				}
			}
		}
	}
}
