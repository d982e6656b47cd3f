package wrappertest

import (
	"errors"
	"fmt"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"

	"github.com/kubeplan/kubeplan/plan/host/local"
	"github.com/kubeplan/kubeplan/plan/plantest"
	"github.com/kubeplan/kubeplan/plan/workloads"
	"github.com/kubeplan/kubeplan/replicaset"
)

func Example_atMostTwo() {
	web := plantest.ReplicaSets().Start[0].(*appsv1.ReplicaSet)
	web.Spec.Replicas = new(int32(5))

	h := local.New(atMostTwo(workloads.ReplicaSet(replicaset.Policy{})))
	err := h.Apply(time.Now(), web)
	h.Settle(time.Now()) // plans until nothing changes

	fmt.Println(len(h.Store.List("Pod", "")), "pods, error:", err)
	// Output: 2 pods, error: <nil>
}

func limitScope(wrapper func(workloads.Kind) workloads.Kind) plantest.Scope {
	return plantest.Scope{
		Subject: plantest.Wrap(plantest.Strict(plantest.ReplicaSets()), wrapper),
		Faults:  plantest.AllFaults(),
		Budget:  plantest.Budget{Faults: 5, Edits: 5, Lags: 5},
		Always: func(at plantest.Snapshot) error { // what the wrapper is meant to do
			if at.Workload.(*appsv1.ReplicaSet).Status.Replicas > 2 {
				return errors.New("more than two pods exist")
			}
			return nil
		},
	}
}

func TestRules(t *testing.T)     { plantest.CheckRules(t, limitScope(atMostTwo).Subject) }
func TestHistories(t *testing.T) { plantest.CheckHistories(t, limitScope(atMostTwo)) }
func FuzzAtMostTwo(f *testing.F) { plantest.Fuzz(f, limitScope(atMostTwo)) }
