package conformance

import (
	"errors"
	"os"
	"slices"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/plantest"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// With -explore, a test passes only if a mismatch is no more than a difference.
func TestWhatExploreOnlyPrints(t *testing.T) {
	// It has 0 replicas and whenScaled: Delete. Only the planner gives web-0 its claim.
	example, err := os.ReadFile("deviations/statefulset-recreate-surplus.yaml")
	if err != nil {
		t.Fatal(err)
	}
	statefulSets := kinds[5]
	for name, test := range map[string]struct {
		kind             kind
		replicas         string
		summary          string
		isOnlyDifference bool
	}{
		"a scale-down":                   {kind: statefulSets, replicas: "0", summary: "ownerReferences[web-0]", isOnlyDifference: true},
		"a broken rule":                  {kind: breakingRuleIn(0, statefulSets), replicas: "0", summary: "the rule is broken"},
		"a broken rule in a later order": {kind: breakingRuleIn(2, statefulSets), replicas: "0", summary: "the rule is broken"},
		"an error":                       {kind: statefulSets, replicas: "-1", summary: "spec.replicas"},
		"a lost claim":                   {kind: givingClaimsAway(statefulSets), replicas: "1", summary: "loses claim data-web-0"},
	} {
		t.Run(name, func(t *testing.T) {
			r, err := readRow([]byte(strings.Replace(string(example), "  replicas: 0", "  replicas: "+test.replicas, 1)))
			if err != nil {
				t.Fatal(err)
			}
			_, m := test.kind.check(t, r.snapshot, nil)
			if m == nil || m.isOnlyDifference != test.isOnlyDifference || !strings.Contains(m.summary, test.summary) {
				t.Errorf("want %q and isOnlyDifference %t, got %+v", test.summary, test.isOnlyDifference, m)
			}
		})
	}
}

// breakingRuleIn has a rule that the planner breaks only in one order.
func breakingRuleIn(order int, k kind) kind {
	start, started := k.start, 0
	k.start = func(c *controller) syncFunc {
		started++
		return start(c)
	}
	k.subject.Step = func(_, _ plantest.Snapshot) error {
		if started == order {
			return errors.New("the rule is broken")
		}
		return nil
	}
	return k
}

// givingClaimsAway has a planner that takes all pods for surplus. It deletes no pod, so it breaks
// no rule.
func givingClaimsAway(k kind) kind {
	builtIn := k.subject.Kind(nil)
	mutant := builtIn
	mutant.Plan = func(workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
		set := workload.(*appsv1.StatefulSet).DeepCopy()
		set.Spec.Replicas = new(int32(0))
		result, err := builtIn.Plan(set, observed)
		result.Actions = slices.DeleteFunc(result.Actions, func(a plan.Action) bool { return a.Target().Kind == "Pod" })
		return result, err
	}
	k.subject.Kind = func(any) workloads.Kind { return mutant }
	return k
}
