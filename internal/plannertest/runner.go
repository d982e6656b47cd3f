package plannertest

import (
	"errors"
	"flag"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/kubeplan/kubeplan/internal/plannertest/violation"
)

// Runner checks guarantees. It runs the healthy code once for all of them, because that costs more
// than the checks. [NewWorld], [Refusals], [Histories] and [States] make one, and [Both] joins two.
//
// B is the type of the bugs that a mutant plants. Its zero value stands for the healthy code.
type Runner[B any] struct {
	// run goes on after a failure, so that one broken guarantee does not hide the others.
	run func(*testing.T) []failure
	// catches reports whether a bug breaks a guarantee. Its seeds are fixed.
	catches func(t *testing.T, bug B, guarantee string) bool

	once     sync.Once
	failures []failure
}

// failure is a snapshot or a history in which the healthy code is wrong.
type failure struct {
	err   error
	flags string // of the command that repeats the failure
	// shrink fails with the smallest case whose error matches. It is nil unless rapid has drawn the
	// case.
	shrink func(t *testing.T, matches func(error) bool)
}

// MutantOf is code with a planted bug, which the test of a guarantee must catch.
type MutantOf[B any] struct {
	Name string // completes "catches a planner that"
	Bug  B
	In   *Runner[B] // has to catch the bug. The default is the Runner of the test.
}

// Mutant is a planner with a planted bug.
type Mutant = MutantOf[Bug]

// Check fails if the healthy code breaks the guarantee, or if one of the mutants does not.
func (r *Runner[B]) Check(t *testing.T, guarantee string, mutant MutantOf[B], more ...MutantOf[B]) {
	t.Helper()
	r.failOn(t, breaking(guarantee))
	if testing.Short() {
		return
	}
	for _, m := range append([]MutantOf[B]{mutant}, more...) {
		if m.In == nil {
			m.In = r
		}
		t.Run("catches a planner that "+m.Name, func(t *testing.T) {
			if !m.In.catches(t, m.Bug, guarantee) {
				t.Errorf("the mutant does not break the guarantee %s", guarantee)
			}
		})
	}
}

func breaking(guarantee string) func(error) bool {
	return func(err error) bool { return violation.Breaks(err, guarantee) }
}

// CheckAll fails if any property is broken, even one that no test names.
func (r *Runner[B]) CheckAll(t *testing.T) {
	t.Helper()
	r.failOn(t, func(error) bool { return true })
}

func (r *Runner[B]) allFailures(t *testing.T) []failure {
	r.once.Do(func() { r.failures = r.run(t) })
	return r.failures
}

// failOn fails with the shortest of the failures that match.
func (r *Runner[B]) failOn(t *testing.T, matches func(error) bool) {
	t.Helper()
	failures := slices.DeleteFunc(slices.Clone(r.allFailures(t)), func(f failure) bool { return !matches(f.err) })
	if len(failures) == 0 {
		return
	}
	shortest := slices.MinFunc(failures, func(a, b failure) int { return len(a.err.Error()) - len(b.err.Error()) })
	folder, _ := os.Getwd() // each planner is at the top of the repository
	t.Logf("failures: %d. To repeat the shortest: go test ./%s -run '^%s$' %s",
		len(failures), filepath.Base(folder), t.Name(), shortest.flags)
	if shortest.shrink != nil {
		summary, _, _ := strings.Cut(shortest.err.Error(), "\n")
		t.Log(summary)
		shortest.shrink(t, matches) // it returns if its run has had other cases
	}
	t.Fatal(shortest.err)
}

// Both checks each guarantee with two runners. They keep their runs to share them.
func Both[B any](first, second *Runner[B]) *Runner[B] {
	return &Runner[B]{
		run: func(t *testing.T) []failure { return slices.Concat(first.allFailures(t), second.allFailures(t)) },
		catches: func(t *testing.T, bug B, guarantee string) bool {
			return first.catches(t, bug, guarantee) || second.catches(t, bug, guarantee)
		},
	}
}

// Histories plays random histories: count of them for each 100 of -rapid.checks.
func Histories[B any](count int, play func(t *testing.T, seed uint64, bug B) Violations) *Runner[B] {
	const triesForMutant = 500
	return &Runner[B]{
		run: func(t *testing.T) (failures []failure) {
			var healthy B
			for _, seed := range Seeds(count) {
				flags := fmt.Sprintf("-rapid.seed=%d -rapid.checks=1", seed)
				failures = append(failures, play(t, seed, healthy).failures(flags)...)
			}
			return failures
		},
		catches: func(t *testing.T, bug B, guarantee string) bool {
			return FindsSeed(t, triesForMutant, func(seed int) bool { return play(t, uint64(seed), bug).Has(guarantee) })
		},
	}
}

// States visits the states of a model. The search may stop once the guarantee until is broken.
func States[B any](search func(t *testing.T, bug B, until string) Violations) *Runner[B] {
	return &Runner[B]{
		run: func(t *testing.T) []failure {
			var healthy B
			return search(t, healthy, "").failures(fmt.Sprint("-states=", StateLimit()))
		},
		catches: func(t *testing.T, bug B, guarantee string) bool { return search(t, bug, guarantee).Has(guarantee) },
	}
}

// Seeds returns count seeds for each 100 of -rapid.checks. They begin with -rapid.seed.
func Seeds(count int) []uint64 {
	count = count * flagValue[int]("rapid.checks") / 100
	if testing.Short() {
		count /= 5
	}
	seeds := make([]uint64, max(1, count))
	for i := range seeds {
		seeds[i] = flagValue[uint64]("rapid.seed") + uint64(i)
	}
	return seeds
}

func flagValue[T any](name string) T { return flag.Lookup(name).Value.(flag.Getter).Get().(T) }

// Violations has the first violation of each guarantee in a history or in a search.
type Violations map[string]error

// Add notes that a guarantee is broken after a history, which has one event in each line.
func (v Violations) Add(guarantee, problem string, history []string) {
	if !v.Has(guarantee) {
		v[guarantee] = violation.Of(guarantee, fmt.Errorf("%s, after:\n  %s", problem, strings.Join(history, "\n  ")))
	}
}

// Has reports whether a guarantee is broken.
func (v Violations) Has(guarantee string) bool { return v[guarantee] != nil }

// Err returns all violations, or nil.
func (v Violations) Err() (all error) {
	for _, f := range v.failures("") {
		all = errors.Join(all, f.err)
	}
	return all
}

func (v Violations) failures(flags string) (failures []failure) {
	for _, guarantee := range slices.Sorted(maps.Keys(v)) {
		failures = append(failures, failure{err: v[guarantee], flags: flags})
	}
	return failures
}
