package rollout_test

import (
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/sim"
	"github.com/kubeplan/kubeplan/plan/sim/components"
	"github.com/kubeplan/kubeplan/plan/workloads"
	"github.com/kubeplan/kubeplan/replicaset"
	"github.com/kubeplan/kubeplan/rollout"
)

// policyTest is a plan with a policy, and without it.
type policyTest struct {
	name          string
	d             *appsv1.Deployment
	sets          []*appsv1.ReplicaSet
	pods          []*corev1.Pod
	policy        rollout.Policy
	want, without string
}

func runPolicies(t *testing.T, tests []policyTest) {
	t.Helper()
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			for policy, want := range map[rollout.Policy]string{test.policy: test.want, {}: test.without} {
				result, err := rollout.Plan(test.d, rollout.Observed{Now: now, ReplicaSets: test.sets, Pods: test.pods}, policy)
				if got := summary(result.Actions); err != nil || got != want {
					t.Errorf("with %+v: got %q, %v, want %q", policy, got, err, want)
				}
			}
		})
	}
}

// updated is a cluster with a Deployment whose image changes from v1 to v2.
func updated(t *testing.T, nodes int, d *appsv1.Deployment, policy rollout.Policy) *sim.Cluster {
	t.Helper()
	c := sim.New(sim.Options{Nodes: nodes})
	c.AddHost(workloads.Deployment(policy))
	c.AddHost(workloads.ReplicaSet(replicaset.Policy{}))
	d.ResourceVersion, d.Spec.Template.Spec.Containers[0].Image = "", "v1"
	if _, err := c.Create(d); err != nil {
		t.Fatal(err)
	}
	c.Advance(time.Minute)
	if err := sim.Edit(c, "default", "web", func(d *appsv1.Deployment) { d.Spec.Template.Spec.Containers[0].Image = "v2" }); err != nil {
		t.Fatal(err)
	}
	return c
}

func isDone(t *testing.T, c *sim.Cluster) bool {
	t.Helper()
	d, err := sim.Get[*appsv1.Deployment](c, "default", "web")
	if err != nil {
		t.Fatal(err)
	}
	return workloads.Status(d).Done
}

// unscheduled is a pod of a ReplicaSet that has had no node for some time.
func unscheduled(rs *appsv1.ReplicaSet, age time.Duration) *corev1.Pod {
	pod := podOf(rs, corev1.PodPending)[0]
	pod.DeletionTimestamp, pod.CreationTimestamp = nil, metav1.NewTime(now.Add(-age))
	return pod
}

func TestMakeRoomAfter(t *testing.T) {
	policy := rollout.Policy{MakeRoomAfter: metav1.Duration{Duration: time.Minute}}
	old, new := set("v1 3/3/3"), set("v2 1/0/0")
	waiting := []*corev1.Pod{unscheduled(new, time.Minute)}
	runPolicies(t, []policyTest{
		{name: "one old pod goes", d: web(3, limits(1, 0)), sets: sets(old, new), pods: waiting, policy: policy, want: "v1 3->2"},
		{name: "and no other", d: web(3, limits(1, 0)), sets: sets(set("v1 2/2/2"), set("v2 2/0/0")), pods: waiting, policy: policy},
		{name: "not before its time", d: web(3, limits(1, 0)), sets: sets(old, new), pods: []*corev1.Pod{unscheduled(new, time.Minute-1)}, policy: policy},
		{name: "nor for an old pod", d: web(3, limits(1, 0)), sets: sets(old, new), pods: []*corev1.Pod{unscheduled(old, time.Hour)}, policy: policy},
		{name: "the only pod goes, too", d: web(1, limits(1, 0)), sets: sets(set("v1 1/1/1"), new), pods: waiting, policy: policy, want: "v1 1->0"},
		{name: "maxUnavailable may allow more", d: web(4, limits(1, 2)), sets: sets(set("v1 4/4/4"), new), pods: waiting, policy: policy, want: "v1 4->2", without: "v1 4->2"},
	})

	result, err := rollout.Plan(web(3, limits(1, 0)), rollout.Observed{Now: now, ReplicaSets: sets(old, new), Pods: []*corev1.Pod{unscheduled(new, time.Second)}}, policy)
	if want := now.Add(59 * time.Second); err != nil || !result.Wake.Equal(want) {
		t.Errorf("wakes at %s, want %s (%v)", result.Wake, want, err)
	}
}

// Each node has room for one pod, since the pods use a port of the node.
func TestRolloutOnFullNodes(t *testing.T) {
	for policy, want := range map[rollout.Policy]bool{{}: false, {MakeRoomAfter: metav1.Duration{Duration: time.Minute}}: true} {
		c := updated(t, 2, web(2, limits(1, 0), func(d *appsv1.Deployment) {
			d.Spec.Template.Spec.Containers[0].Ports = []corev1.ContainerPort{{ContainerPort: 80, HostPort: 80}}
		}), policy)
		c.Advance(30 * time.Minute)
		if isDone(t, c) != want {
			t.Errorf("with %+v the rollout is complete: %t", policy, !want)
		}
	}
}

func TestPartition(t *testing.T) {
	policy := rollout.Policy{Partition: intstr.FromInt32(8)}
	runPolicies(t, []policyTest{
		{name: "a canary begins with the surge", d: web(10), sets: sets(set("v1 10/10/10")), policy: policy, want: "create 1", without: "create 1"},
		{name: "no more new pods than there should be", d: web(10, limits(5, 0)), sets: sets(set("v1 10/10/10")), policy: policy, want: "create 2", without: "create 5"},
		{name: "old pods go for the new ones", d: web(10, limits(5, 0)), sets: sets(set("v1 10/10/10"), set("v2 2/2/2")), policy: policy, want: "annotate v2, v1 10->8", without: "v2 2->5"},
		{name: "the others stay", d: web(10), sets: sets(set("v1 8/8/8"), set("v2 2/2/2")), policy: policy, want: "annotate v2", without: "v2 2->3"},
		{name: "even if they are broken", d: web(10), sets: sets(set("v1 8/0/0"), set("v2 2/2/2")), policy: policy, want: "annotate v2", without: "v2 2->3"},
		{name: "an earlier canary goes first", d: web(10, limits(0, 2)), sets: sets(set("v0 8/8/8"), set("v1 2/2/2"), set("v2 0/0/0")), policy: policy, want: "annotate v2, v1 2->0", without: "v0 8->6"},
		{name: "an undo replaces all pods", d: web(10, limits(2, 0)), sets: sets(set("v3 2/2/2"), set("v2 10/10/10")), policy: policy, want: "annotate v2, v3 2->0", without: "annotate v2, v3 2->0"},
		{name: "the first ReplicaSet gets all pods", d: web(10), policy: policy, want: "create 10", without: "create 10"},
		{name: "scaling down spares the old pods", d: web(8), sets: sets(set("v1 8/8/8"), set("v2 2/2/2")), policy: policy, want: "v2 2->0", without: "v1 8->5"},
		{name: "Recreate has no partition", d: web(10, recreate), sets: sets(set("v1 10/10/10")), policy: policy, want: "v1 10->0", without: "v1 10->0"},
	})
}

// A policy lets other ReplicaSets go first after a refused scale-up, and then tries it again.
func TestRefusedScaleUp(t *testing.T) {
	canary := set("v2 1/1/1", func(rs *appsv1.ReplicaSet) {
		rs.Annotations["kubeplan.io/rollout"] = `{"revision":2,"stable":"web-v1"}`
	})
	refused := plan.Undone{Action: plan.Update{Before: canary, After: canary}, Refusal: &metav1.Status{Code: 403}}
	for stable, want := range map[string]string{"v1 7/7/7": "v1 7->8", "v1 9/9/9": "v1 9->8", "v1 8/8/8": "v2 1->2"} {
		observed := rollout.Observed{Now: now, ReplicaSets: sets(set(stable), canary), Undone: []plan.Undone{refused}}
		result, err := rollout.Plan(web(10), observed, rollout.Policy{Partition: intstr.FromInt32(8)})
		if got := summary(result.Actions); err != nil || got != want {
			t.Errorf("beside %s: got %q, %v, want %q", stable, got, err, want)
		}
	}
}

// One pod in ten gets the new image, however often the Deployment is scaled.
func TestCanary(t *testing.T) {
	c := updated(t, 1, web(10), rollout.Policy{Partition: intstr.FromString("90%")})
	expect := func(when string, want map[string]int) {
		t.Helper()
		c.Advance(time.Minute)
		got := map[string]int{}
		for _, pod := range sim.List[*corev1.Pod](c, "default") {
			got[pod.Spec.Containers[0].Image]++
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("%s (-want +got):\n%s", when, diff)
		}
	}
	edit := func(change editDeployment) {
		t.Helper()
		if err := sim.Edit(c, "default", "web", change); err != nil {
			t.Fatal(err)
		}
	}
	scale := func(replicas int32) { edit(func(d *appsv1.Deployment) { d.Spec.Replicas = &replicas }) }
	expect("after the update", map[string]int{"v1": 9, "v2": 1})
	for _, replicas := range []int32{2, 1, 20, 5} {
		scale(replicas)
		c.Advance(time.Minute)
	}
	scale(10)
	expect("after scaling", map[string]int{"v1": 9, "v2": 1})
	edit(func(d *appsv1.Deployment) { d.Spec.Template = template("v3") })
	expect("after another update", map[string]int{"v1": 9, "v3": 1})
	d, err := sim.Get[*appsv1.Deployment](c, "default", "web")
	if err != nil || workloads.Status(d).Err != nil {
		t.Errorf("a canary that waits is no failed rollout: %+v, %v", d.Status.Conditions, err)
	}
	edit(func(d *appsv1.Deployment) { d.Spec.Template = template("v1") })
	expect("after an undo", map[string]int{"v1": 10})
}

func TestPodReplacementPolicy(t *testing.T) {
	complete := rollout.Policy{PodReplacementPolicy: rollout.TerminationComplete}
	started := rollout.Policy{PodReplacementPolicy: rollout.TerminationStarted}
	runPolicies(t, []policyTest{
		{name: "a new pod waits until an old one is gone", d: web(3, limits(1, 0)), sets: sets(set("v1 2/2/2", terminating(1)), set("v2 1/1/1")), policy: complete, without: "v2 1->2"},
		{name: "the surge may be used", d: web(3, limits(2, 0)), sets: sets(set("v1 2/2/2", terminating(1)), set("v2 1/1/1")), policy: complete, want: "v2 1->2", without: "v2 1->3"},
		{name: "a new ReplicaSet begins with fewer pods", d: web(3, limits(2, 0)), sets: sets(set("v1 3/3/3", terminating(1))), policy: complete, want: "create 1", without: "create 2"},
		{name: "scaling up waits, too", d: web(5, limits(0, 1)), sets: sets(set("v2 1/1/1", terminating(2), scaledFor("3", "3"))), policy: complete, want: "v2 1->3", without: "v2 1->5"},
		{name: "also for pods that are about to be deleted", d: web(5, limits(0, 1)), sets: sets(set("v2 1/1/1", withPods(3), scaledFor("3", "3"))), policy: complete, want: "v2 1->3", without: "v2 1->5"},
		{name: "Recreate need not wait", d: web(3, recreate), sets: sets(set("v1 0/0/0", terminating(3))), pods: podOf(set("v1 0/0/0"), corev1.PodRunning), policy: started, want: "create 3"},
		{name: "but for pods that are not being deleted yet", d: web(3, recreate), sets: sets(set("v1 0/0/0", withPods(1))), policy: started},
	})
	for policy, want := range map[rollout.Policy]string{{}: "NewReplicaSetAvailable", complete: "NewReplicaSetCreated"} {
		result, err := rollout.Plan(web(1), rollout.Observed{Now: now, ReplicaSets: sets(set("v1 0/0/0", terminating(1)), set("v2 1/1/1"))}, policy)
		if err != nil || !slices.ContainsFunc(result.Status.Conditions, func(c appsv1.DeploymentCondition) bool { return c.Reason == want }) {
			t.Errorf("with %+v and a terminating pod: %+v, %v, want %s", policy, result.Status.Conditions, err, want)
		}
	}
}

// The old pods take half a minute to end.
func TestTerminatingPodsCount(t *testing.T) {
	for policy, want := range map[rollout.Policy]bool{{}: true, {PodReplacementPolicy: rollout.TerminationComplete}: false} {
		most := 0
		c := updated(t, 3, web(4, limits(1, 0)), policy)
		c.SetImage("v1", components.Behavior{Stop: 30 * time.Second})
		c.OnWrite(func(sim.Write) { most = max(most, len(sim.List[*corev1.Pod](c, "default"))) })
		c.Advance(10 * time.Minute)
		if exceeded := most > 5; exceeded != want || !isDone(t, c) {
			t.Errorf("with %+v there were up to %d pods, and D + S is 5", policy, most)
		}
	}
}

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
		{"a replacement for each pod", web(5, limits(3, 0)), sets(set("v2 5/5/5")), drained(set("v2 5/5/5"), 2), "v2 5->7"},
		{"no more than the surge", web(5, limits(3, 0)), sets(set("v2 5/5/5")), drained(set("v2 5/5/5"), 4), "v2 5->8"},
		{"none without a surge", web(5, limits(0, 1)), sets(set("v2 5/5/5")), drained(set("v2 5/5/5"), 1), ""},
		{"nor for pods of others", web(5), sets(set("v2 5/5/5")), drained(set("v3 1/1/1"), 1), ""},
		{"when the last pod has left, D pods stay", web(5), sets(set("v2 6/5/5")), podOf(set("v2 6/5/5"), corev1.PodRunning), "v2 6->5"},
		{"in the middle of a rollout the new version replaces", web(5, limits(2, 0)), sets(set("v1 1/1/1"), set("v2 5/5/5")), drained(set("v1 1/1/1"), 1), "v2 5->6"},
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
		{name: "the new pods go", d: web(4, failed("web-v2")), sets: sets(set("v1 3/3/3"), set("v2 2/0/0")), policy: policy, want: "v2 2->0"},
		{name: "the old ones come back", d: web(4, failed("web-v2")), sets: sets(set("v1 3/3/3"), set("v2 0/0/0")), policy: policy, want: "annotate v2, v1 3->4", without: "v2 0->2"},
		{name: "and stay", d: web(4, failed("web-v2")), sets: sets(set("v1 4/4/4"), set("v2 0/0/0")), policy: policy, want: "annotate v2", without: "v2 0->1"},
		{name: "another template begins a rollout", d: web(4, failed("web-v1")), sets: sets(set("v0 4/4/4"), set("v1 0/0/0")), policy: policy, want: "create 1", without: "create 1"},
		{name: "without old pods the new ones stay", d: web(4, failed("web-v2")), sets: sets(set("v1 0/0/0"), set("v2 4/0/0")), policy: policy},
	})
}

// An image that cannot be pulled.
func TestFailedRollout(t *testing.T) {
	for policy, want := range map[rollout.Policy]map[string]int{{}: {"v1": 3, "v2": 2}, {AbortOnDeadline: true}: {"v1": 4}} {
		c := updated(t, 3, web(4, func(d *appsv1.Deployment) { d.Spec.ProgressDeadlineSeconds = new(int32(60)) }), policy)
		c.SetImage("v2", components.Behavior{Missing: true})
		c.Advance(time.Hour)
		got := map[string]int{}
		for _, pod := range sim.List[*corev1.Pod](c, "default") {
			got[pod.Spec.Containers[0].Image]++
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("with %+v (-want +got):\n%s", policy, diff)
		}
		if err := sim.Edit(c, "default", "web", func(d *appsv1.Deployment) { d.Spec.Template = template("v3") }); err != nil {
			t.Fatal(err)
		}
		if c.Advance(time.Minute); !isDone(t, c) {
			t.Errorf("with %+v the next rollout is not complete", policy)
		}
	}
}
