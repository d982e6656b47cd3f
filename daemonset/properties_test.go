package daemonset_test

import (
	"math"
	"slices"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"pgregory.net/rapid"

	"github.com/kubeplan/kubeplan/daemonset"
	"github.com/kubeplan/kubeplan/internal/plannertest"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/plantest"
)

func TestMain(m *testing.M) { plannertest.Main(m) }

func TestRules(t *testing.T) {
	plannertest.Run(t, plantest.CheckRules, "DaemonSet")
}

func TestAllProperties(t *testing.T) { world.CheckAll(t) }

func TestRulesWithinHistories(t *testing.T) {
	plannertest.Run(t, plannertest.CheckRulesWithinHistories, "DaemonSet")
}

func TestEdgeValuesOccur(t *testing.T) {
	const unset, set, most = plannertest.Unset, plannertest.Set, math.MaxInt32
	plannertest.CheckEdges(t, plannertest.Subjects["DaemonSet"], plannertest.Edges{
		"metadata.deletionTimestamp": {unset, set},
		"spec.minReadySeconds":       {unset, 1, most},
		"spec.revisionHistoryLimit":  {unset, 0, 1, most},
		"spec.updateStrategy.type":   {unset, "RollingUpdate", "OnDelete"},

		"spec.updateStrategy.rollingUpdate.maxUnavailable": {unset, 0, 1, most, "0%", "1%", "100%"},
		"spec.updateStrategy.rollingUpdate.maxSurge":       {unset, 0, 1, most, "0%", "1%", "100%"},
		"spec.template.spec.nodeSelector":                  {unset, set},
		"spec.template.spec.tolerations":                   {unset, set},

		"policy.burst":           {unset, 1, math.MaxInt},
		"policy.ignoreDownNodes": {unset, true},

		"Pod.metadata.deletionTimestamp": {set},
		"Pod.status.phase":               {"Pending", "Running", "Succeeded", "Failed", "Unknown"},
		"Node":                           {unset, set},
		"Node.spec.taints.effect":        {"NoSchedule", "NoExecute"},
		"Node.status.conditions.status":  {"True", "False", "Unknown"},
	})
}

func TestTerminatingNamespace(t *testing.T) {
	plannertest.Run(t, plannertest.CheckTerminatingNamespace, "DaemonSet")
}

// If several nodes need a pod, the node whose pod the API server has refused comes last.
func TestRefusedNodeComesLast(t *testing.T) {
	subject := plannertest.Subjects["DaemonSet"]
	creations := func(at plantest.Snapshot, burst int) []plan.Create {
		at.Policy = daemonset.Policy{Burst: burst}
		result, _ := subject.Plan(at)
		return slices.DeleteFunc(plannertest.All[plan.Create](&result), func(c plan.Create) bool {
			return c.Target().Kind != "Pod"
		})
	}
	node := func(c plan.Create) string { return c.Object.(*corev1.Pod).Spec.Affinity.String() }
	rapid.Check(t, func(t *rapid.T) {
		at := subject.Draw(t)
		all := creations(at, 0)
		if len(all) < 2 {
			return
		}
		at.Undone = []plan.Undone{{Action: all[0], Refusal: &metav1.Status{Code: 403}}}
		if next := creations(at, 1); len(next) != 1 || node(next[0]) == node(all[0]) {
			t.Fatalf("after the refusal of %s, no other node gets a pod\n%#v", all[0], at)
		}
	})
}
