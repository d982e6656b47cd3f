package plantest

import (
	"errors"
	"testing"

	"github.com/kubeplan/kubeplan/plan/workloads"
)

// Check is the usual test of a wrapper or a planner. It runs [CheckRules] and [CheckHistories] as
// the subtests "rules" and "histories". If both pass, the subtest "setup" looks for mistakes that
// let a test pass and prove nothing:
//
//   - An edit of yours is never stored: it finds no object, changes nothing, is refused, or has no
//     Budget. The edits of the built-in Subjects are exempt.
//   - The wrapper never changes a plan, for example because nothing switches it on. A wrapper that
//     replaces only Cleanup is exempt.
//   - The planner lists a kind that it does not observe.
//   - A plan of the wrapper depends on a pod of another workload, and ObservesAll lacks "Pod". For
//     this check, Start or Draw has to have such a pod.
//
// "Never" means not in 500 histories with fixed seeds, so no seed or flag changes the first two
// verdicts. With the policy Hold of StatefulSets, Check also demands that each deletion of a pod
// has a resourceVersion.
//
// If an edit of yours cannot happen in the drawn snapshots, for example because their workload has
// another name, Check logs what to change. That is no failure, so run it once with -v.
//
// Check cannot find a missing rule, so a wrapper that does the wrong thing passes. State its
// purpose in a Goal or a Step. Then try a wrapper that does nothing, and one that sets a wrong
// value. For each, "rules" or "histories" has to fail.
func Check(t *testing.T, s Scope) {
	t.Helper()
	s.checkSetup(t)
	if note := s.noteOnMissedEdits(); note != "" {
		t.Log(note)
	}
	var reads readAudit
	s.Subject = reads.watch(s.withHoldPrecondition())
	keepsRules := t.Run("rules", func(t *testing.T) { CheckRules(t, s.Subject) })
	keepsHistories := t.Run("histories", func(t *testing.T) { CheckHistories(t, s) })
	if !keepsRules || !keepsHistories {
		return
	}
	t.Run("setup", func(t *testing.T) {
		if err := errors.Join(s.checkEffects(searchedHistories), reads.err()); err != nil {
			t.Error(err)
		}
	})
}

// around replaces the Plan of a Subject.Kind. A built-in planner without a wrapper stays as it is.
func around(kindOf func(policy any) workloads.Kind, replace func(policy any, kind workloads.Kind) planFunc) func(any) workloads.Kind {
	return func(policy any) workloads.Kind {
		kind := kindOf(policy)
		if !kind.IsBuiltIn() {
			kind.Plan = replace(policy, kind)
		}
		return kind
	}
}
