package plannertest

import (
	"fmt"
	"testing"

	"pgregory.net/rapid"

	"github.com/kubeplan/kubeplan/internal/plannertest/violation"
	"github.com/kubeplan/kubeplan/plan/plantest"
)

// NewWorld returns the Runner for the snapshots and the histories that rapid draws in the scopes.
func NewWorld(scopes ...plantest.Scope) *Runner[Bug] {
	return &Runner[Bug]{run: world(scopes).run, catches: world(scopes).catches}
}

type world []plantest.Scope

func (w world) run(t *testing.T) (failures []failure) {
	for _, scope := range w {
		shrinkHistory := func(t *testing.T, matches func(error) bool) { plantest.CheckHistories(t, only(matches, scope)) }
		failures = append(failures, drawFailures(t, plantest.Histories(scope).Check, shrinkHistory)...)
		failures = append(failures, drawFailures(t, manyPlans(scope.Subject), nil)...)
	}
	return failures
}

// drawFailures returns the cases in which a property fails. If shrink is nil, rapid shrinks them.
func drawFailures(t *testing.T, property func(*rapid.T), shrink func(*testing.T, func(error) bool)) (failures []failure) {
	flags := fmt.Sprintf("-rapid.seed=%d -rapid.checks=%d", flagValue[uint64]("rapid.seed"), flagValue[int]("rapid.checks"))
	if shrink == nil {
		shrink = func(t *testing.T, matches func(error) bool) {
			rapid.Check(withoutLog{t}, func(t *rapid.T) {
				if err := violation.Catch(property).Draw(t, "failure"); err != nil && matches(err) {
					t.Fatal(err)
				}
			})
		}
	}
	rapid.Check(withoutLog{t}, func(t *rapid.T) {
		if err := violation.Catch(property).Draw(t, "failure"); err != nil {
			failures = append(failures, failure{err: err, flags: flags, shrink: shrink})
		}
	})
	return failures
}

// only returns a scope whose checks ignore the errors that do not match. Otherwise a history would
// shrink to one that breaks another guarantee.
func only(matches func(error) bool, scope plantest.Scope) plantest.Scope {
	scope.Step, scope.StaleStep = filtered(matches, scope.Step), filtered(matches, scope.StaleStep)
	scope.Formulas, scope.Order = filtered(matches, scope.Formulas), filtered(matches, scope.Order)
	return scope
}

func filtered[A, B any](matches func(error) bool, check func(A, B) error) func(A, B) error {
	if check == nil {
		return nil
	}
	return func(a A, b B) error {
		if err := check(a, b); err != nil && matches(err) {
			return err
		}
		return nil
	}
}

// withoutLog keeps rapid from printing thousands of draws. A failure has its snapshot.
type withoutLog struct{ *testing.T }

func (withoutLog) Log(...any)          {}
func (withoutLog) Logf(string, ...any) {}

func (w world) catches(t *testing.T, bug Bug, guarantee string) bool {
	const snapshots, snapshotsPerHistory = 5_000, 20
	return FindsSeed(t, snapshots, func(seed int) bool {
		for _, scope := range w {
			scope.Subject = Mutated(scope.Subject, bug)
			rules := rulesOfPlans(scope.Subject)
			if (seed+1)%snapshotsPerHistory == 0 {
				rules = append(rules, plantest.Histories(scope))
			}
			for _, rule := range rules {
				if violation.Breaks(violation.Catch(rule.Check).Example(seed), guarantee) {
					return true
				}
			}
		}
		return false
	})
}

// manyPlans checks the order and the bounds on many more snapshots than the other rules get. A
// bug in one branch of a planner shows in few snapshots.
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
