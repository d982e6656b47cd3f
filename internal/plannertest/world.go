package plannertest

import (
	"fmt"
	"strings"
	"sync"
	"testing"

	"pgregory.net/rapid"

	"github.com/kubeplan/kubeplan/plan/plantest"
)

// World is where the guarantees of a planner are tested: on drawn snapshots and in random
// histories. Drawing and planning cost more than checking, so all guarantees share one run.
type World struct {
	scopes   []plantest.Scope
	once     sync.Once
	failures []failedCase
}

// failedCase is a snapshot or a history that breaks a property.
type failedCase struct {
	message string
	// shrink repeats the run, and fails with the smallest case that it finds.
	shrink func(*testing.T)
}

// NewWorld returns a world with the snapshots and the histories of the scopes.
func NewWorld(scopes ...plantest.Scope) *World { return &World{scopes: scopes} }

// Check checks the guarantee after which the test is named: TestGuaranteeMaxSurge fails on an error
// with "guarantee MaxSurge:". Each mutant must cause such an error.
func (w *World) Check(t *testing.T, mutant Mutant, more ...Mutant) {
	t.Helper()
	label := "guarantee " + strings.TrimPrefix(t.Name(), "TestGuarantee") + ":"
	w.failOn(t, label)
	if testing.Short() {
		return
	}
	for _, m := range append([]Mutant{mutant}, more...) {
		t.Run("catches a planner that "+m.Name, func(t *testing.T) {
			if !w.catches(m.Mistake, label) {
				t.Errorf("no snapshot and no history fails with %q", label)
			}
		})
	}
}

// CheckAll fails if any property is broken, even one that belongs to no named guarantee.
func (w *World) CheckAll(t *testing.T) {
	t.Helper()
	w.failOn(t, "")
}

func (w *World) failOn(t *testing.T, label string) {
	t.Helper()
	w.once.Do(func() { w.run(t) })
	for _, failed := range w.failures {
		if at := strings.Index(failed.message, label); at >= 0 {
			summary, _, _ := strings.Cut(failed.message[at:], "\n")
			t.Log(summary)
			failed.shrink(t)
			t.Fatal(failed.message) // the second run had other cases
		}
	}
}

// run goes on after a failure, so that one broken guarantee does not hide the others.
func (w *World) run(t *testing.T) {
	collect := func(property func(*rapid.T), shrink func(*testing.T)) {
		rapid.Check(withoutLog{t}, func(t *rapid.T) {
			if message := failureOf(property).Draw(t, "failure"); message != "" {
				w.failures = append(w.failures, failedCase{message, shrink})
			}
		})
	}
	for _, scope := range w.scopes {
		plans := manyPlans(scope.Subject)
		collect(plantest.Histories(scope).Check, func(t *testing.T) { plantest.CheckHistories(t, scope) })
		collect(plans, func(t *testing.T) { rapid.Check(withoutLog{t}, plans) })
	}
}

// withoutLog keeps rapid from printing thousands of draws. A failure has its snapshot.
type withoutLog struct{ *testing.T }

func (withoutLog) Log(...any)          {}
func (withoutLog) Logf(string, ...any) {}

// catches reports whether a mistake causes an error with the label. Its seeds are fixed.
func (w *World) catches(mistake Mistake, label string) bool {
	const snapshots, snapshotsPerHistory = 5_000, 20
	for seed := range snapshots {
		for _, scope := range w.scopes {
			scope.Subject = Mutated(scope.Subject, mistake)
			rules := rulesOfPlans(scope.Subject)
			if (seed+1)%snapshotsPerHistory == 0 {
				rules = append(rules, plantest.Histories(scope))
			}
			for _, rule := range rules {
				if strings.Contains(failureOf(rule.Check).Example(seed), label) {
					return true
				}
			}
		}
	}
	return false
}

// failureOf draws a case of a property, and returns why the case fails, or "".
func failureOf(property func(*rapid.T)) *rapid.Generator[string] {
	return rapid.Custom(func(t *rapid.T) (message string) {
		defer func() {
			if t.Failed() { // any other panic, such as that of a skipped snapshot, is left to rapid
				message = fmt.Sprint(recover()) // Fatal panics with its message
			}
		}()
		property(t)
		return ""
	})
}

// manyPlans checks the order and the bounds on many more snapshots than the other rules get. A
// mistake in one branch of a planner shows in few snapshots.
func manyPlans(subject plantest.Subject) func(*rapid.T) {
	snapshots := 30
	if testing.Short() {
		snapshots = 1
	}
	var at plantest.Snapshot // the rules share a snapshot
	draw := subject.Draw
	subject.Draw = func(*rapid.T) plantest.Snapshot { return at }
	rules := rulesOfPlans(subject)
	return func(t *rapid.T) {
		for range snapshots {
			at = draw(t)
			for _, rule := range rules {
				rule.Check(t)
			}
		}
	}
}

// rulesOfPlans are the rules that call the Step, the Formulas and the Order of a Subject.
func rulesOfPlans(subject plantest.Subject) []plantest.Rule {
	return []plantest.Rule{
		ruleNamed(subject, "every subset is safe"),
		ruleNamed(subject, "formulas hold"),
		ruleNamed(subject, "the order is kept"),
	}
}

func ruleNamed(subject plantest.Subject, name string) plantest.Rule {
	for _, rule := range plantest.Rules(subject) {
		if rule.Name == name {
			return rule
		}
	}
	panic(fmt.Sprintf("there is no rule %q", name))
}

// Guarantee names the guarantee that an error breaks, for a property that is not in package
// plantest. It returns nil if err is nil.
func Guarantee(name string, err error) error {
	if err != nil {
		return fmt.Errorf("guarantee %s: %w", name, err)
	}
	return nil
}
