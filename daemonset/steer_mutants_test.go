package daemonset_test

import (
	"flag"
	"maps"
	"strings"
	"sync"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/daemonset"
	"github.com/kubeplan/kubeplan/plan"
)

func flagValue[T any](name string) T { return flag.Lookup(name).Value.(flag.Getter).Get().(T) }

var searchedFleet = sync.OnceValues(func() (map[string]string, int) { return searchFleet(daemonset.Steer, "") })

var playedFleet = sync.OnceValue(func() map[string]string {
	broken := map[string]string{}
	for i := range uint64(flagValue[int]("rapid.checks")) {
		maps.Copy(broken, playFleet(flagValue[uint64]("rapid.seed")<<20+i, daemonset.Steer))
	}
	return broken
})

// steerMutant is Steer with one mistake.
type steerMutant struct {
	name     string
	steer    steerFunc
	inStates bool // the search has to find the mistake, instead of the histories
}

// checkSteering checks the guarantee that the test is named after. All tests share one run.
func checkSteering(t *testing.T, mutants ...steerMutant) {
	t.Helper()
	name := strings.TrimPrefix(t.Name(), "TestGuaranteeSteer")
	searched, _ := searchedFleet()
	if failure := searched[name] + playedFleet()[name]; failure != "" {
		t.Errorf("guarantee Steer%s: %s", name, failure)
	}
	if testing.Short() {
		return
	}
	for _, mutant := range mutants {
		t.Run("catches a planner that "+mutant.name, func(t *testing.T) {
			if !mutant.breaks(name) {
				t.Errorf("guarantee Steer%s misses the mistake", name)
			}
		})
	}
}

func (m steerMutant) breaks(guarantee string) bool {
	if m.inStates {
		broken, _ := searchFleet(m.steer, guarantee)
		return broken[guarantee] != ""
	}
	for seed := range uint64(500) {
		if playFleet(seed, m.steer)[guarantee] != "" {
			return true
		}
	}
	return false
}

func misreading(change func(*daemonset.Fleet)) steerFunc {
	return func(fleet daemonset.Fleet) (plan.Result, error) {
		change(&fleet)
		return daemonset.Steer(fleet)
	}
}

func seeingContainers(change func(*corev1.ContainerStatus)) steerFunc {
	return misreading(func(fleet *daemonset.Fleet) {
		changeCopies(fleet.Pods, func(p *corev1.Pod) {
			for i := range p.Status.ContainerStatuses {
				change(&p.Status.ContainerStatuses[i])
			}
		})
	})
}

func seeingNodes(change func(*corev1.Node)) steerFunc {
	return misreading(func(fleet *daemonset.Fleet) { changeCopies(fleet.Nodes, change) })
}

func changeCopies[T interface{ DeepCopy() T }](objects []T, change func(T)) {
	for i := range objects {
		objects[i] = objects[i].DeepCopy()
		change(objects[i])
	}
}

// rollingUpdate deletes the pods that the strategy RollingUpdate deletes.
func rollingUpdate(fleet daemonset.Fleet) (plan.Result, error) {
	ds := fleet.DaemonSet.DeepCopy()
	ds.Spec.UpdateStrategy.Type = "RollingUpdate"
	if fleet.MaxUnavailable.IntValue() > 0 {
		rolling(fleet.MaxUnavailable.String(), "0")(ds)
	}
	observed := daemonset.Observed{Now: fleet.Now, Nodes: fleet.Nodes, Pods: fleet.Pods, Revisions: fleet.Revisions}
	result, err := daemonset.Plan(ds, observed, daemonset.Policy{})
	return result.Result, err
}
