package plantest

import (
	"math/rand/v2"
	"slices"

	"pgregory.net/rapid"

	"github.com/kubeplan/kubeplan/internal/generic"
)

// chooser returns the index of an event, or -1 for none.
type chooser func([]event) int

// drawEvent lets rapid choose, so that rapid can shrink the choice.
func drawEvent(t *rapid.T) chooser {
	return func(events []event) int { return rapid.SampledFrom(eventIndexes(events)).Draw(t, "event") }
}

func eventIndexes(events []event) []int {
	indexes := make([]int, len(events))
	for i := range indexes {
		indexes[i] = i
	}
	return indexes
}

// without never chooses an event of a sort.
func without(sort string, choose chooser) chooser {
	return func(events []event) int {
		allowed := slices.DeleteFunc(eventIndexes(events), func(i int) bool { return events[i].sort == sort })
		if len(allowed) == 0 {
			return -1
		}
		others := slices.DeleteFunc(slices.Clone(events), func(e event) bool { return e.sort == sort })
		return allowed[choose(others)]
	}
}

// swarm chooses the events of one history, with preferences that differ from history to history
// (swarm testing). If all events were equally likely, the many possible faults would use up the
// budget before a pod is ready. The weights are integers, because rounding differs between
// processors.
type swarm struct {
	random *rand.Rand
	gap    int // one step in so many is a fault, an edit, a lag or a tick
	costs  map[Budget]int
	sorts  map[string]int
}

func newSwarm(random *rand.Rand) *swarm {
	upTo := func(n int) int { return 1 + random.IntN(n) }
	return &swarm{
		random: random,
		gap:    1 << upTo(3),
		costs:  map[Budget]int{{Edits: 1}: upTo(16), {Faults: 1}: upTo(16), {Lags: 1}: upTo(4), {Ticks: 1}: upTo(4)},
		sorts:  map[string]int{},
	}
}

// length is the number of steps with faults and edits. A rollout alone takes about 20.
func (s *swarm) length() int { return 20 + s.random.IntN(61) }

// choose takes a normal step of the cluster, or else chooses a part of the budget, then a sort of
// event, and then an event. So a sort is no more likely for having many events.
func (s *swarm) choose(events []event) int {
	isNormal := func(i int) bool { return events[i].cost == Budget{} }
	among := generic.Filter(eventIndexes(events), isNormal)
	if others := slices.DeleteFunc(eventIndexes(events), isNormal); len(others) > 0 && (len(among) == 0 || s.random.IntN(s.gap) == 0) {
		among = chooseGroup(s.random, others, func(i int) (Budget, int) { return events[i].cost, s.costs[events[i].cost] })
		among = chooseGroup(s.random, among, func(i int) (string, int) { return events[i].sort, s.weightOf(events[i].sort) })
	}
	return among[s.random.IntN(len(among))]
}

// weightOf is mostly small, so that a history has much of a few sorts.
func (s *swarm) weightOf(sort string) int {
	if s.sorts[sort] == 0 {
		n := 1 + s.random.IntN(16)
		s.sorts[sort] = n * n
	}
	return s.sorts[sort]
}

// chooseGroup groups the indexes, and returns one group, with a chance in proportion to its weight.
func chooseGroup[K comparable](random *rand.Rand, indexes []int, groupOf func(int) (group K, weight int)) []int {
	var chosen K
	groups, total := map[K][]int{}, 0
	for _, i := range indexes {
		group, weight := groupOf(i)
		if groups[group] == nil {
			total += weight
			if random.IntN(total) < weight {
				chosen = group
			}
		}
		groups[group] = append(groups[group], i)
	}
	return groups[chosen]
}

func drawRandom(t *rapid.T) *rand.Rand {
	return randomOf(rapid.SliceOfN(rapid.Uint64(), 3, 3).Draw(t, "seeds"))
}

// randomOf depends on all numbers. The fuzzer and rapid both prefer a few small ones.
func randomOf(numbers []uint64) *rand.Rand {
	var seed uint64
	for _, n := range numbers {
		seed = rand.NewPCG(seed, n).Uint64()
	}
	return rand.New(rand.NewPCG(seed, 0))
}
