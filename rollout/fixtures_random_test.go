package rollout_test

import (
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/kubeplan/kubeplan/internal/plannertest"
)

// randomStories checks guarantees that only a whole history can show. Like a plannertest.World, it
// runs once for all its guarantees, and follows -rapid.seed and -rapid.checks.
type randomStories struct {
	// play plays one story. The mistake is nil for the healthy planner.
	play func(*testing.T, *rand.Rand, plannertest.Mistake) *story
	// count is the number of stories for 100 checks.
	count int

	once   sync.Once
	broken map[string][]string // by the name of the guarantee
}

// Check checks the guarantee after which the test is named. The mutant must break it.
func (r *randomStories) Check(t *testing.T, mutant plannertest.Mutant) {
	t.Helper()
	r.once.Do(func() {
		r.broken = map[string][]string{}
		for _, seed := range seeds(r.count) {
			for name, failure := range r.play(t, newChance(seed), nil).broken {
				failure += fmt.Sprintf("\nrepeat with -rapid.seed=%d -rapid.checks=1", seed)
				r.broken[name] = append(r.broken[name], failure)
			}
		}
	})
	name := strings.TrimPrefix(t.Name(), "TestGuarantee")
	if failures := r.broken[name]; len(failures) > 0 {
		shortest := slices.MinFunc(failures, func(a, b string) int { return len(a) - len(b) })
		t.Fatalf("guarantee %s: broken in %d histories: %s", name, len(failures), shortest)
	}
	if testing.Short() {
		return
	}
	t.Run("catches a planner that "+mutant.Name, func(t *testing.T) {
		for seed := range uint64(200) {
			if r.play(t, newChance(seed), mutant.Mistake).broken[name] != "" {
				return
			}
		}
		t.Error("no history breaks the guarantee")
	})
}

// seeds returns count seeds for each 100 of -rapid.checks. They begin with -rapid.seed.
func seeds(count int) []uint64 {
	value := func(name string) any { return flag.Lookup(name).Value.(flag.Getter).Get() }
	count = count * value("rapid.checks").(int) / 100
	if testing.Short() {
		count /= 5
	}
	list := make([]uint64, max(1, count))
	for i := range list {
		list[i] = value("rapid.seed").(uint64) + uint64(i)
	}
	return list
}

func newChance(seed uint64) *rand.Rand { return rand.New(rand.NewPCG(seed, 0)) }

func pick[V any](chance *rand.Rand, values ...V) V { return values[chance.IntN(len(values))] }

// event is something that can happen in a random story.
type event struct {
	weight int
	happen func()
}

// happen lets one of the events happen.
func happen(chance *rand.Rand, events map[string]event) {
	var names []string
	for _, name := range slices.Sorted(maps.Keys(events)) {
		names = append(names, slices.Repeat([]string{name}, events[name].weight)...)
	}
	events[pick(chance, names...)].happen()
}
