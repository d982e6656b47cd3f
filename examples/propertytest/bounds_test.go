package propertytest_test

import (
	"testing"

	"pgregory.net/rapid"

	"github.com/kubeplan/kubeplan/plan/plantest"
	"github.com/kubeplan/kubeplan/plan/workloads"
	"github.com/kubeplan/kubeplan/replicaset"
)

// A planner of a built-in kind can borrow the bounds and the goal of that kind.
func TestBoundsOfBuiltInKind(t *testing.T) {
	yours := workloads.ReplicaSet(replicaset.Policy{Burst: 1}) // put your planner here

	subject := plantest.ReplicaSets()
	subject.Kind = func(any) workloads.Kind { return yours }
	subject.Draw = func(*rapid.T) plantest.Snapshot { // without orphans, and without a policy
		workload := plantest.ReplicaSets().Start[0]
		workload.SetUID("web")
		workload.SetGeneration(1)
		return plantest.NewSnapshot(nil, workload)
	}
	budget := plantest.Budget{Faults: 2, Edits: 2}
	plantest.CheckHistories(t, plantest.Scope{Subject: subject, Faults: plantest.AllFaults(), Budget: budget})
}
