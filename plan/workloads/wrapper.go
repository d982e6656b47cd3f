package workloads

import (
	"fmt"
	"reflect"
	"slices"

	"github.com/kubeplan/kubeplan/plan"
)

func (k Kind) builtWith(policy any) Kind {
	k.policy, k.builtIn = policy, k.Plan
	return k
}

// IsBuiltIn reports whether the kind has the Plan that this package gave it, without a wrapper. Only
// then does a host know which objects the planner reads.
func (k Kind) IsBuiltIn() bool {
	// Users assign to the field Plan, so only the function itself shows a wrapper.
	return k.builtIn != nil && reflect.ValueOf(k.Plan).Pointer() == reflect.ValueOf(k.builtIn).Pointer()
}

// replacement is a policy on its way through a wrapper, for one call of Plan.
type replacement struct {
	policy    any
	isApplied bool
}

// keepWrapper returns the kind that a user has wrapped, with the policy of rebuilt. The wrapper has
// captured a planner with the old policy, and cannot be taken apart. So the new policy travels
// through the wrapper in Observed. name is the source of the policy.
func keepWrapper(name string, wrapped, rebuilt Kind) Kind {
	if wrapped.IsBuiltIn() || !rebuilt.IsBuiltIn() { // there is no wrapper, or WithPolicy has wrapped again
		return rebuilt
	}
	kind := wrapped
	kind.WithPolicy = rebuilt.WithPolicy
	kind.Observes = union(wrapped.Observes, rebuilt.Observes)
	isRequired := func(observed string) bool {
		return slices.Contains(rebuilt.Observes, observed) && !slices.Contains(rebuilt.Optional, observed)
	}
	kind.Optional = slices.DeleteFunc(union(wrapped.Optional, rebuilt.Optional), isRequired)
	kind.Plan = func(workload plan.Object, observed Observed) (Result, error) {
		if observed.replacement == nil { // otherwise a later file has overridden this one
			observed.replacement = &replacement{policy: rebuilt.policy}
		}
		result, err := wrapped.Plan(workload, observed)
		if hasPlanned := result.Status != nil; err == nil && hasPlanned && !observed.replacement.isApplied {
			return Result{}, fmt.Errorf("%s: the policy does not reach the planner of %ss: "+
				"pass the Observed of the wrapper on, or wrap the kinds that WithPolicies returns", name, kind.Name)
		}
		return result, err
	}
	return kind
}

// currentPolicy returns the policy that has come through a wrapper, or else the original policy.
func currentPolicy[P any](original P, observed Observed) P {
	if r := observed.replacement; r != nil {
		if policy, isOfKind := r.policy.(P); isOfKind {
			r.isApplied = true
			return policy
		}
	}
	return original
}

func union(a, b []string) []string {
	all := slices.Clone(a)
	for _, item := range b {
		if !slices.Contains(all, item) {
			all = append(all, item)
		}
	}
	return all
}
