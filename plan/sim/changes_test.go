package sim_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/simtest"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/sim"
	"github.com/kubeplan/kubeplan/plan/workloads"
	"github.com/kubeplan/kubeplan/replicaset"
)

// An idle workload is planned for the objects of another workload only if its kind asks for that.
func TestObservesAll(t *testing.T) {
	for _, names := range [][]string{nil, {"Pod"}, {"ReplicaSet.apps"}} {
		kind, plans := workloads.ReplicaSet(replicaset.Policy{}), map[string]int{}
		inner := kind.Plan
		kind.ObservesAll = names
		kind.Plan = func(workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
			plans[workload.GetName()]++
			return inner(workload, observed)
		}
		c := sim.New(sim.Options{Nodes: 1})
		c.AddHost(kind)
		web := simtest.Create(t, c, simtest.WebSet(1))
		simtest.Quiet(t, c)
		clear(plans)

		other := simtest.WebSet(1)
		other.Name = "other"
		simtest.Create(t, c, other)
		simtest.Quiet(t, c)
		if wasPlanned := plans[web.Name] > 0; wasPlanned != (names != nil) {
			t.Errorf("with ObservesAll %q, the idle workload had %d plans", names, plans[web.Name])
		}
	}
}

func TestObservesAllNeedsAnObservedKind(t *testing.T) {
	kind := workloads.ReplicaSet(replicaset.Policy{})
	kind.ObservesAll = []string{"Node"}
	c := sim.New(sim.Options{Nodes: 1})
	c.AddHost(kind)
	simtest.Create(t, c, simtest.WebSet(1))
	c.Advance(time.Minute)
	isReported := slices.ContainsFunc(sim.List[*corev1.Event](c, ""), func(event *corev1.Event) bool {
		return strings.Contains(event.Message, `add "Node" to Observes`)
	})
	if !isReported || len(simtest.Names(c, "Pod")) > 0 {
		t.Errorf("want a Warning and no pod:\n%s", simtest.Tail(c, 10))
	}
}
