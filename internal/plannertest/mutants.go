package plannertest

import (
	"slices"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/plannertest/violation"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/plantest"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// Planner is the function of a workloads.Kind.
type Planner = func(plan.Object, workloads.Observed) (workloads.Result, error)

// Bug makes one thing wrong in the healthy planner.
type Bug = func(healthy Planner, workload plan.Object, observed workloads.Observed) (workloads.Result, error)

// RuleMutant is a planner with a planted bug, and the rule of package plantest that must find it.
type RuleMutant struct {
	Name string
	Rule string
	Bug  Bug
}

// CheckMutants fails if a rule does not find its mutant.
func CheckMutants(t *testing.T, subject plantest.Subject, mutants []RuleMutant) {
	for _, m := range mutants {
		t.Run(m.Name, func(t *testing.T) {
			t.Parallel()
			if !Catches(t, ruleNamed(Mutated(subject, m.Bug), m.Rule), 20_000) {
				t.Errorf("the rule %q finds nothing", m.Rule)
			}
		})
	}
}

// Mutated returns the subject with a bug in its planner.
func Mutated(subject plantest.Subject, bug Bug) plantest.Subject {
	healthy := subject.Kind
	subject.Kind = func(policy any) workloads.Kind {
		kind := healthy(policy)
		plans := kind.Plan
		kind.Plan = func(workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
			return bug(plans, workload, observed)
		}
		return kind
	}
	return subject
}

// Finds reports whether a rule fails on one of the first snapshots. It does not look for the
// smallest one, which takes long.
func Finds(rule plantest.Rule, snapshots int) bool {
	for seed := range snapshots {
		if violation.Catch(rule.Check).Example(seed) != nil {
			return true
		}
	}
	return false
}

// Catches is [Finds] for a rule that has to fail. It uses the saved seeds of [FindsSeed].
func Catches(t *testing.T, rule plantest.Rule, snapshots int) bool {
	t.Helper()
	return FindsSeed(t, snapshots, func(seed int) bool { return violation.Catch(rule.Check).Example(seed) != nil })
}

// Spoil makes a mutant that changes the plan.
func Spoil(change func(workload plan.Object, observed workloads.Observed, result *workloads.Result)) Bug {
	return func(healthy Planner, workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
		result, err := healthy(workload, observed)
		if err == nil {
			change(workload, observed, &result)
		}
		return result, err
	}
}

// Actions changes action by action. nil leaves an action out.
func Actions(change func(plan.Action) plan.Action) Bug {
	return Spoil(func(_ plan.Object, _ workloads.Observed, result *workloads.Result) {
		var changed []plan.Action
		for _, a := range result.Actions {
			if a = change(a); a != nil {
				changed = append(changed, a)
			}
		}
		result.Actions = changed
	})
}

// Silently makes a mutant that leaves out some actions, and all waits.
func Silently(isLeftOut func(plan.Action) bool) Bug {
	return Actions(func(a plan.Action) plan.Action {
		if _, isWait := a.(plan.Wait); isWait || isLeftOut(a) {
			return nil
		}
		return a
	})
}

// GivesUp is a mutant whose plan is empty if only refused actions are left.
func GivesUp(healthy Planner, workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
	result, err := healthy(workload, observed)
	rest := result.Result
	rest.Actions = generic.Without(rest.Actions, func(a plan.Action) bool { return wasRefused(observed, a) })
	if rest.Empty() {
		result.Result = rest
	}
	return result, err
}

// Observing makes a mutant that observes other objects than there are.
func Observing(change func(obj, workload plan.Object)) Bug {
	return func(healthy Planner, workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
		list := observed.List
		observed.List = func(kind string) []plan.Object {
			objects := slices.Clone(list(kind))
			for i, obj := range objects {
				objects[i] = generic.DeepCopy(obj)
				change(objects[i], workload)
			}
			return objects
		}
		return healthy(workload, observed)
	}
}

// Seeing makes a mutant that sees other pods than there are.
func Seeing(change func(pod *corev1.Pod, workload plan.Object)) Bug {
	return Observing(func(obj, workload plan.Object) {
		if pod, isPod := obj.(*corev1.Pod); isPod {
			change(pod, workload)
		}
	})
}

// Overwriting makes a mutant whose updates store the wrong objects that the bug has observed.
// Otherwise a host stores only the change from Before to After.
func Overwriting(bug Bug) Bug {
	return func(healthy Planner, workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
		result, err := bug(healthy, workload, observed)
		for i, action := range result.Actions {
			update, isUpdate := action.(plan.Update)
			if !isUpdate {
				continue
			}
			for _, obj := range observed.List(update.Target().Kind) {
				if obj.GetUID() == update.Before.GetUID() {
					update.Before = obj
				}
			}
			result.Actions[i] = update
		}
		return result, err
	}
}

// Misreading makes a mutant that plans for another spec than the workload has.
func Misreading[W plan.Object](change func(W)) Bug {
	return func(healthy Planner, workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
		misread := generic.DeepCopy(workload).(W)
		change(misread)
		return healthy(misread, observed)
	}
}

// Waking makes a mutant that asks to be woken at another time.
func Waking(at func(time.Time) time.Time) Bug {
	return Spoil(func(_ plan.Object, _ workloads.Observed, r *workloads.Result) {
		if !r.Wake.IsZero() {
			r.Wake = at(r.Wake)
		}
	})
}

// All returns the actions of one type.
func All[A plan.Action](r *workloads.Result) (found []A) {
	for _, a := range r.Actions {
		if a, ok := a.(A); ok {
			found = append(found, a)
		}
	}
	return found
}
