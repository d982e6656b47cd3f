package statefulset_test

import (
	"slices"
	"testing"

	"github.com/kubeplan/kubeplan/internal/plannertest"
	"github.com/kubeplan/kubeplan/internal/testsize"
)

const (
	usualFaults   = ofOperator | ofPods | ofFacts | ofSpec
	releaseFaults = ofPods | ofContainers | ofSpec
)

var steeredScopes = []steeredScope{
	{name: "OrderedReady", pods: "oLo", ordered: true, faults: usualFaults, depth: 1, deep: 2},
	{name: "Parallel", pods: "ooL", faults: usualFaults, depth: 1, deep: 3},
	{name: "OrderedReady, two at a time", pods: "ooo", ordered: true, maxUnavailable: 2,
		faults: usualFaults, depth: 1, deep: 2},
	{name: "Parallel, two at a time", pods: "Loo", maxUnavailable: 2, faults: usualFaults, depth: 1, deep: 2},
	{name: "two zones", pods: "oL oo", ordered: true, faults: usualFaults, depth: 1, deep: 2},
	{name: "two zones, two at a time", pods: "oL oo", maxUnavailable: 2, faults: usualFaults, depth: 1, deep: 2},
	{name: "a canceled scale-down", pods: "ooo", ordered: true, hasClaims: true,
		faults: ofPods | ofSpec, depth: 1, deep: 2},
	{name: "a canceled scale-down, two at a time", pods: "ooo", ordered: true, hasClaims: true, maxUnavailable: 2,
		faults: ofPods | ofSpec, depth: 1, deep: 1},
	{name: "a canceled scale-down, with the claims", pods: "ooo", ordered: true, hasClaims: true, readsClaims: true,
		faults: ofPods | ofSpec, depth: 1, deep: 2},
	{name: "a shard", pods: "ooo", hasShard: true, maxUnavailable: 2, faults: ofPods | ofFacts, depth: 1, deep: 2},

	{name: "a release that cannot start", pods: "oLo", to: cannotStart, faults: releaseFaults, depth: 2, deep: 2},
	{name: "a release that crashes", pods: "Loo", to: crashes, ordered: true,
		faults: releaseFaults, depth: 1, deep: 2},
	{name: "a release that crashes, in two zones", pods: "oL oo", to: crashes, maxUnavailable: 2,
		faults: ofPods | ofZones, depth: 1, deep: 2},
	{name: "a release that is never ready", pods: "oLo", to: neverReady, faults: releaseFaults, depth: 1, deep: 2},
	{name: "the fix of a sidecar", pods: "oL oo", from: breaksSidecar, maxUnavailable: 2,
		faults: ofPods | ofContainers | ofZones, depth: 1, deep: 2},
	{name: "the fix of a lost quorum", pods: "oLo", from: neverReady, needsQuorum: true,
		faults: releaseFaults, depth: 1, deep: 2},

	{name: "a power cut during a bad release", pods: "oLo", to: failsAtStart, faults: ofNodes | ofPods, depth: 2, deep: 3},
	{name: "a power cut with OrderedReady", pods: "ooo", to: failsAtStart, ordered: true,
		faults: ofNodes | ofPods | ofSpec, depth: 1, deep: 2},
	{name: "a bad fix for a hook", pods: "ooo", from: hookHangs, to: failsAtStart, faults: ofSpec, depth: 2, deep: 3},
	{name: "the node of a fixed pod dies", pods: "ooo", from: neverReady, faults: ofDeadNodes, depth: 1, deep: 2},
	{name: "the fix of a crash loop", pods: "ooL", from: failsAtStart, faults: ofSpec, depth: 1, deep: 2},
	{name: "a command is missing", pods: "onn", to: missingCommand, faults: ofNodes | ofSpec, depth: 1, deep: 2},
}

// TestSteerStates visits all states of each scope. With -states 30000 or more, it allows more
// faults. A quick run takes a sample of the scopes, unless it has -states 2000 or more.
func TestSteerStates(t *testing.T) { steeringStates.CheckAll(t) }

func searchAllScopes(t *testing.T, bug steerBug, until string) plannertest.Violations {
	found := plannertest.Violations{}
	scopes := steeredScopes
	if hasMutant := until != ""; !hasMutant && plannertest.StateLimit() < 2_000 {
		scopes = testsize.Sample(scopes, 3)
	}
	for _, scope := range scopes {
		faults := scope.depth
		if plannertest.StateLimit() >= 30_000 {
			faults = scope.deep
		}
		states := newModel(scope, bug).search(faults, found, until)
		t.Logf("%s: %d states with up to %d faults", scope.name, states, faults)
	}
	return found
}

// statesOf searches one scope for a mutant.
func statesOf(scope steeredScope) *plannertest.Runner[steerBug] {
	return plannertest.States(func(_ *testing.T, bug steerBug, until string) plannertest.Violations {
		found := plannertest.Violations{}
		newModel(scope, bug).search(2, found, until)
		return found
	})
}

// search visits all states with at most so many faults, or stops when the guarantee until is
// broken. Each failure has a shortest history.
func (m *model) search(faults int8, found plannertest.Violations, until string) (states int) {
	type node struct {
		state       modelState
		from, event int32
		free        []int32 // the states that follow without a fault
	}
	nodes := []node{{state: modelState{objects: m.start, faults: faults}}}
	if m.hasClaims {
		nodes[0].state.owners = m.start.where(func(_ int, pod modelPod) bool { return pod.isActive() })
	}
	numbers := map[modelState]int32{nodes[0].state: 0}
	explain := func(last int32) {
		m.collect(found, func() (history []string) {
			for at := last; at > 0; at = nodes[at].from {
				history = append(history, m.eventsOf(nodes[nodes[at].from].state, nil)[nodes[at].event].String())
			}
			slices.Reverse(history)
			return history
		})
	}
	var events []modelEvent
	for at := int32(0); int(at) < len(nodes) && !found.Has(until); at++ {
		o := nodes[at].state.objects
		events = m.eventsOf(nodes[at].state, events)
		if d := m.decide(o); len(events) == 0 || events[0].isFault {
			m.judgeRest(o, d)
		}
		explain(at)
		for i, e := range events {
			next, isKnown := numbers[e.next]
			if !isKnown {
				next = int32(len(nodes))
				numbers[e.next], nodes = next, append(nodes, node{state: e.next, from: at, event: int32(i)})
			}
			if !e.isFault {
				nodes[at].free = append(nodes[at].free, next)
			}
		}
	}
	isOpen, isClosed := make([]bool, len(nodes)), make([]bool, len(nodes))
	var leadsToCycle func(at int32) bool
	leadsToCycle = func(at int32) bool {
		if isOpen[at] {
			return !isClosed[at]
		}
		isOpen[at] = true
		isClosed[at] = !slices.ContainsFunc(nodes[at].free, leadsToCycle)
		return !isClosed[at]
	}
	for at := range int32(len(nodes)) {
		if leadsToCycle(at) {
			m.require("SteerConverges", false, "the update goes on for ever")
			explain(at)
		}
	}
	return len(nodes)
}
