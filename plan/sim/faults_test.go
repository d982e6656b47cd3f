package sim_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/internal/simtest"
	"github.com/kubeplan/kubeplan/internal/testsize"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/sim"
	"github.com/kubeplan/kubeplan/plan/sim/apiserver"
	"github.com/kubeplan/kubeplan/plan/workloads"
	"github.com/kubeplan/kubeplan/replicaset"
)

// TestConverges: a ReplicaSet reaches its number of pods under every fault, and never has more than
// were ever desired.
func TestConverges(t *testing.T) {
	for _, test := range []struct {
		name  string
		chaos sim.Chaos
	}{
		{"no faults", sim.Chaos{}},
		{"lag", sim.Chaos{Lag: 3 * time.Second}},
		{"refusals and conflicts", sim.Chaos{Refuse: 0.2, Conflict: 0.2}},
		{"no answers", sim.Chaos{NoAnswer: 0.3}},
		{"crashes", sim.Chaos{Crash: 0.2}},
		{"everything", sim.Chaos{0.1, 0.1, 0.1, 0.1, 3 * time.Second}},
	} {
		t.Run(test.name, func(t *testing.T) {
			for seed := range testsize.Of[uint64](4, 20) {
				c := sim.New(sim.Options{Nodes: 3, Seed: seed})
				if err := converge(c, test.chaos, workloads.ReplicaSet(replicaset.Policy{})); err != nil {
					t.Fatalf("seed %d: %v\n%s", seed, err, simtest.Tail(c, 1000))
				}
			}
		})
	}
}

// TestConvergesFindsMistakes: a planner that does not know the pods of its last plan is found.
func TestConvergesFindsMistakes(t *testing.T) {
	careless := workloads.ReplicaSet(replicaset.Policy{})
	careful := careless.Plan
	careless.Plan = func(workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
		list := observed.List
		observed.List = func(kind string) []plan.Object {
			return slices.DeleteFunc(slices.Clone(list(kind)), func(obj plan.Object) bool {
				return kind == "Pod" && observed.Now.Sub(obj.GetCreationTimestamp().Time) < time.Second
			})
		}
		return careful(workload, observed)
	}
	if converge(sim.New(sim.Options{Nodes: 3}), sim.Chaos{}, careless) == nil {
		t.Error("nothing was noticed")
	}
}

// converge plays a history with edits and deletions by hand while there are faults, and then lets
// the cluster come to rest.
func converge(c *sim.Cluster, chaos sim.Chaos, kind workloads.Kind) (err error) {
	allPods := func() []plan.Object {
		state := c.State()
		return state.List("Pod", "")
	}
	active := func() (count int) {
		for _, pod := range allPods() {
			if pods.IsActive(pod.(*corev1.Pod)) {
				count++
			}
		}
		return count
	}
	most, created := 4, 0
	c.AddHost(kind)
	c.OnWrite(func(w sim.Write) {
		if w.By == "replicaset" && w.Verb == "create" {
			created++
		}
		if got := active(); got > most && err == nil {
			err = fmt.Errorf("%d active pods after %s, never more than %d were desired", got, w, most)
		}
	})
	_, createErr := c.Create(simtest.WebSet(4))
	c.SetChaos(chaos)
	for _, replicas := range []int32{4, 7, 2, 5} {
		most = max(most, int(replicas))
		createErr = errors.Join(createErr, sim.Edit(c, "", "web", func(rs *appsv1.ReplicaSet) { *rs.Spec.Replicas = replicas }))
		for range 3 {
			c.Advance(time.Duration(c.Rand().IntN(3000)) * time.Millisecond)
			if list := allPods(); len(list) > 0 {
				_ = c.Delete(plan.RefTo(list[0]), metav1.DeleteOptions{})
			}
		}
	}
	c.ClearFaults()
	isQuiet := c.RunUntilQuiet(time.Hour)
	rs, getErr := sim.Get[*appsv1.ReplicaSet](c, "", "web")
	status := rs.Status
	switch {
	case errors.Join(err, createErr, getErr) != nil:
		return errors.Join(err, createErr, getErr)
	case !isQuiet:
		return errors.New("no rest")
	case active() != 5 || status.AvailableReplicas != 5 || status.ObservedGeneration != rs.Generation || len(status.Conditions) > 0:
		return fmt.Errorf("%d active pods at rest, 5 are desired, the status is %v", active(), status)
	case created > 4+3+3+12: // 4, 3 more, 3 more after 5 less, and one for each pod deleted by hand
		return fmt.Errorf("%d pods were created", created)
	}
	return nil
}

// start returns a cluster in which a ReplicaSet of 3 pods was just created.
func start(t *testing.T) *sim.Cluster {
	t.Helper()
	c := sim.New(sim.Options{Nodes: 2})
	c.AddHost(workloads.ReplicaSet(replicaset.Policy{}))
	simtest.Create(t, c, simtest.WebSet(3))
	return c
}

func TestFaults(t *testing.T) {
	for _, test := range []struct {
		name   string
		fault  sim.Fault
		pods   int    // after 10 seconds
		events string // the reasons, in the order of the first
	}{
		{"one refusal", sim.Fault{Verb: "create", Kind: "Pod", Times: 1, Answer: apiserver.OverQuota}, 3, "FailedCreate SuccessfulCreate"},
		{"refused for ever", sim.Fault{Kind: "Pod", Answer: apiserver.OverQuota}, 0, "FailedCreate"},
		{"another kind is refused", sim.Fault{Kind: "Job", Answer: apiserver.OverQuota}, 3, "SuccessfulCreate"},
		{"the status is refused for ever", sim.Fault{Verb: "update-status", Answer: apiserver.OverQuota}, 3, "SuccessfulCreate"},
		{"the status conflicts for ever", sim.Fault{Verb: "update-status", Answer: apiserver.Modified}, 3, "SuccessfulCreate"},
		{"no answer, but done", sim.Fault{Kind: "Pod", Times: 2, Answer: sim.NoAnswer, IsDone: true}, 3, "FailedCreate SuccessfulCreate"},
		{"no answer, and not done", sim.Fault{Kind: "Pod", Times: 2, Answer: sim.NoAnswer}, 3, "FailedCreate SuccessfulCreate"},
		{"never an answer", sim.Fault{Kind: "Pod", Answer: sim.NoAnswer}, 0, "FailedCreate"},
	} {
		t.Run(test.name, func(t *testing.T) {
			c := start(t)
			c.Fail(test.fault)
			c.Advance(10 * time.Second)
			if got := simtest.Names(c, "Pod"); len(got) != test.pods {
				t.Errorf("pods %v, want %d", got, test.pods)
			}
			var reasons []string
			for _, event := range sim.List[*corev1.Event](c, "") {
				reasons = append(reasons, event.Reason)
			}
			slices.Sort(reasons)
			if got := strings.Join(slices.Compact(reasons), " "); got != test.events {
				t.Errorf("events %s, want %s", got, test.events)
			}
			c.ClearFaults()
			simtest.Quiet(t, c)
			if rs := simtest.Get[*appsv1.ReplicaSet](t, c, "web"); len(simtest.Names(c, "Pod")) != 3 || rs.Status.ReadyReplicas != 3 {
				t.Errorf("without faults: %d pods, %v", len(simtest.Names(c, "Pod")), rs.Status)
			}
		})
	}
}

// TestLag: a host plans only from caches that show its own writes. Caches of other kinds do not
// matter.
func TestLag(t *testing.T) {
	c := start(t)
	c.Lag("replicaset", "Pod", time.Minute)
	c.Advance(59 * time.Second)
	if rs := simtest.Get[*appsv1.ReplicaSet](t, c, "web"); len(simtest.Names(c, "Pod")) != 3 || rs.Status.Replicas != 0 {
		t.Errorf("before the host sees its pods: %d pods, %v", len(simtest.Names(c, "Pod")), rs.Status)
	}
	c.Advance(2 * time.Second)
	if rs := simtest.Get[*appsv1.ReplicaSet](t, c, "web"); len(simtest.Names(c, "Pod")) != 3 || rs.Status.Replicas != 3 {
		t.Errorf("when the host sees its pods: %d pods, %v", len(simtest.Names(c, "Pod")), rs.Status)
	}
}

// TestCrash: a new host knows nothing, and its caches lag. It waits until they show what the old
// one has written.
func TestCrash(t *testing.T) {
	c := start(t)
	c.Lag("replicaset", "Pod", 10*time.Second)
	c.Crash(sim.Crash{Host: "replicaset", After: 2, Down: time.Second})
	c.Advance(9 * time.Second)
	if got := simtest.Names(c, "Pod"); len(got) != 2 {
		t.Errorf("before the new host sees the pods of the old one: %v", got)
	}
	c.Advance(2 * time.Second)
	if got := simtest.Names(c, "Pod"); len(got) != 3 {
		t.Errorf("when the new host sees the pods: %v", got)
	}
	c.Crash(sim.Crash{Host: "replicaset", Down: time.Hour})
	simtest.Edit(t, c, "web", func(rs *appsv1.ReplicaSet) { *rs.Spec.Replicas = 5 })
	c.Advance(time.Minute)
	if got := simtest.Names(c, "Pod"); len(got) != 3 {
		t.Errorf("while the host is down: %v", got)
	}
	simtest.Quiet(t, c)
	if got := simtest.Names(c, "Pod"); len(got) != 5 {
		t.Errorf("when the host is up again: %v", got)
	}
}
