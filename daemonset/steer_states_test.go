package daemonset_test

import (
	"fmt"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/kubeplan/kubeplan/internal/plannertest"
	"github.com/kubeplan/kubeplan/internal/plannertest/steertest"
)

// Steer has no memory. So instead of searching for the states that a cluster can reach, this file
// checks the plan for every combination of nodes, one hour after a release.

type podState struct {
	name          string
	release       steertest.Release // empty if the pod is missing
	age           time.Duration
	outage        time.Duration // of its node, which has just booted
	change        func(*steertest.Pod, time.Time)
	isReplacement bool
}

var podStates = []podState{
	{name: "an old pod", release: firstRelease, age: 2 * time.Hour},
	{name: "a new pod", release: steertest.Good, age: time.Minute, isReplacement: true},
	{name: "a new pod that starts", release: steertest.Good, age: 3 * time.Second, isReplacement: true},
	{name: "no pod", isReplacement: true},
	{name: "a terminating pod", release: firstRelease, age: 2 * time.Hour, change: steertest.Delete, isReplacement: true},
	{name: "an old pod that has just crashed", release: firstRelease, age: 2 * time.Hour, change: steertest.Crash},
	{name: "an old pod in a crash loop", release: steertest.Crashes, age: 2 * time.Hour},
	{name: "an old pod that is not ready", release: steertest.NeverReady, age: 2 * time.Hour},
	{name: "an old pod that never ran", release: steertest.CannotStart, age: 2 * time.Hour},
	{name: "the pod of an earlier attempt", release: steertest.MissingVolume, age: 100 * time.Minute},
	{name: "an old pod in its hook", release: steertest.HookHangs, age: 2 * time.Hour},
	{name: "an old pod after a long power cut", release: firstRelease, age: 2 * time.Hour, outage: 20 * time.Minute},
}

var nodeStates = []struct {
	name  string
	apply func(*machine)
}{
	{"ready", func(*machine) {}},
	{"held", func(m *machine) { m.Hold = "busy" }},
	{"out of service", func(m *machine) { m.OutOfService = true }},
	{"tainted", func(m *machine) { reserved(m.node) }},
	{"joining", func(m *machine) { m.node.CreationTimestamp.Time = now.Add(-time.Minute) }},
	{"unreachable", func(m *machine) { m.setReady(corev1.ConditionUnknown, now) }},
	{"not ready, and not tainted yet", func(m *machine) {
		m.setReady(corev1.ConditionFalse, now)
		m.node.Spec.Taints = nil
	}},
	{"unreachable since before the release", func(m *machine) {
		m.setReady(corev1.ConditionUnknown, now.Add(-90*time.Minute))
		m.isReplaced = false
	}},
}

// allStatesOf returns a node in each of its states. The name of the node describes the state.
func (w *fleetWorld) allStatesOf(name string) (states []*machine) {
	for _, nodeState := range nodeStates {
		for _, state := range podStates {
			m := &machine{isReplaced: state.isReplacement}
			m.node = node(fmt.Sprintf("%s (%s, with %s)", name, nodeState.name, state.name))
			m.setReady(corev1.ConditionTrue, time.Time{})
			nodeState.apply(m)
			m.isLost = m.isReplaced
			if state.release != "" {
				m.pod = w.newPod(m.node.Name, state.release, now.Add(-state.age))
				if state.outage > 0 {
					steertest.CutPower(m.pod, now.Add(-state.outage))
				}
				steertest.Boot(m.pod, now)
			}
			if state.change != nil {
				state.change(m.pod, now)
			}
			states = append(states, m)
		}
	}
	return states
}

// searchFleet checks clusters of three nodes, and returns the guarantees that are broken. Unless the
// flag -states asks for a complete search, the first node is ready and has a ready pod.
func searchFleet(t *testing.T, steer steerFunc, until string) plannertest.Violations {
	states := 0
	w := newFleetWorld(0, steertest.Good, steer)
	a, b, c := w.allStatesOf("a"), w.allStatesOf("b"), w.allStatesOf("c")
	if plannertest.StateLimit() < 300_000 {
		a = a[:2]
	}
	// A pair has the states of the first two nodes. Its number serves as the seed of a mutant.
	plannertest.FindsSeed(t, len(a)*len(b), func(pair int) bool {
		i, j := pair/len(b), pair%len(b)
		if j < i {
			return false // another pair has the same states
		}
		for k := j; k < len(c); k++ {
			w.machines = []*machine{a[i], b[j], c[k]}
			w.log = []string{a[i].node.Name, b[j].node.Name, c[k].node.Name}
			for _, w.MaxUnavailable = range []intstr.IntOrString{intstr.FromInt32(1), intstr.FromInt32(2)} {
				for _, w.IgnoreDownNodes = range []bool{false, true} {
					w.decide()
					states++
				}
			}
		}
		return w.broken.Has(until)
	})
	t.Logf("%d states", states)
	return w.broken
}

func TestSteerStates(t *testing.T) { fleetStates.CheckAll(t) }
