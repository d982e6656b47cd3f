package daemonset_test

import (
	"testing"
	_ "time/tzdata"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/daemonset"
	podstate "github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/internal/plannertest"
	"github.com/kubeplan/kubeplan/plan/plantest"
)

// scopes are small clusters of which all states are visited.
var scopes = []plannertest.Search{
	{Name: "DaemonSet", Scope: plantest.Scope{
		Subject: plantest.DaemonSets(),
		Faults:  []plantest.Fault{plantest.Crash, plantest.LoseAnswer, plantest.PodFails, plantest.PodUnready},
		Budget:  plantest.Budget{Faults: 1, Edits: 2},
	}},
	{Name: "DaemonSet with old views", Scope: plantest.Scope{
		Subject: plantest.DaemonSets(),
		Faults:  []plantest.Fault{plantest.PodUnready, plantest.PodDeleted},
		Budget:  plantest.Budget{Faults: 1, Edits: 1, Lags: 1},
	}},
	{Name: "DaemonSet edited twice with old views", Scope: plantest.Scope{
		Subject: plantest.DaemonSets(),
		Faults:  []plantest.Fault{plantest.Crash, plantest.LoseAnswer, plantest.PodFails, plantest.PodDeleted},
		Budget:  plantest.Budget{Faults: 1, Edits: 2, Lags: 1},
	}},
	{Name: "DaemonSet with refused writes", Scope: plantest.Scope{
		Subject: plantest.DaemonSets(),
		Faults:  []plantest.Fault{plantest.Refuse, plantest.LoseAnswer},
		Budget:  plantest.Budget{Faults: 2, Edits: 1},
	}},
	{Name: "DaemonSet with a node that is down", Scope: onDownNode},
}

func TestStates(t *testing.T) { plannertest.CheckStates(t, scopes) }

func TestPoliciesChangeStates(t *testing.T) { plannertest.CheckPolicies(t, scopes) }

// onDownNode has two nodes, of which one is not ready. Its pods may be ready all the same, or not.
var onDownNode = plantest.Scope{
	Subject: func() plantest.Subject {
		subject := plantest.DaemonSets()
		for _, obj := range subject.Start {
			if node, isNode := obj.(*corev1.Node); isNode && node.Name == "node-1" {
				node.Status.Conditions = []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionUnknown}}
			}
		}
		return subject
	}(),
	Policy: daemonset.Policy{IgnoreDownNodes: true},
	Faults: []plantest.Fault{plantest.Crash, plantest.PodUnready},
	Budget: plantest.Budget{Faults: 1, Edits: 2},
	Sometimes: map[string]func(plantest.Snapshot) bool{
		"without a surge both nodes lose a ready pod at once": func(at plantest.Snapshot) bool {
			losses := 0
			for _, pod := range plantest.All[*corev1.Pod](at) {
				if podstate.IsReady(pod) && pod.DeletionTimestamp != nil && pod.Spec.Containers[0].Image == "web:1" {
					losses++
				}
			}
			return losses == 2 && at.Workload.(*appsv1.DaemonSet).Spec.UpdateStrategy.RollingUpdate == nil
		},
	},
}
