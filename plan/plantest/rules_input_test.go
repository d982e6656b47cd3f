package plantest_test

import (
	"strings"
	"testing"

	"github.com/kubeplan/kubeplan/internal/plannertest"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/plantest"
	"github.com/kubeplan/kubeplan/plan/workloads"
	"github.com/kubeplan/kubeplan/replicaset"
)

func skipsDeleted(planner plannertest.Planner, workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
	if workload.GetDeletionTimestamp() != nil {
		return workloads.Result{}, nil
	}
	return planner(workload, observed)
}

func TestInvalidInputBehindAWrapper(t *testing.T) {
	swallows := func(planner plannertest.Planner, workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
		result, _ := planner(workload, workloads.Observed{Now: observed.Now, List: observed.List})
		return result, nil
	}
	swallowsItsOwn := func(_ plannertest.Planner, workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
		result, _ := workloads.ReplicaSet(replicaset.Policy{}).Plan(workload, observed)
		return result, nil
	}
	const swallowed = "observed.now is invalid"
	builtIn := plantest.ReplicaSets()
	for name, test := range map[string]struct {
		subject plantest.Subject
		want    string
	}{
		"returns early":                        {subject: wrap(builtIn, skipsDeleted)},
		"the inner wrapper returns early":      {subject: wrap(wrap(builtIn, skipsDeleted), unchanged)},
		"the outer wrapper returns early":      {subject: wrap(wrap(builtIn, unchanged), skipsDeleted)},
		"swallows the error":                   {subject: wrap(builtIn, swallows), want: swallowed},
		"the inner wrapper swallows the error": {subject: wrap(wrap(builtIn, swallows), skipsDeleted), want: swallowed},
		"swallows that of its own planner":     {subject: wrap(builtIn, swallowsItsOwn), want: swallowed},
	} {
		t.Run(name, func(t *testing.T) {
			got := failureOf(ruleOf(test.subject, "invalid input is a field error"), 300)
			if !strings.Contains(got, test.want) || test.want == "" && got != "" {
				t.Errorf("got %q, want %q", got, test.want)
			}
		})
	}
}
