package statefulset_test

import (
	"testing"
	_ "time/tzdata"

	"github.com/kubeplan/kubeplan/internal/plannertest"
	"github.com/kubeplan/kubeplan/plan/plantest"
)

func TestMain(m *testing.M) { plannertest.Main(m) }

func TestRules(t *testing.T) {
	plannertest.Run(t, plantest.CheckRules, "StatefulSet", "StatefulSet in Parallel")
}

func TestAllProperties(t *testing.T) { world.CheckAll(t) }

func TestRulesWithinHistories(t *testing.T) {
	plannertest.Run(t, plannertest.CheckRulesWithinHistories, "StatefulSet", "StatefulSet in Parallel")
}

func TestTerminatingNamespace(t *testing.T) {
	plannertest.Run(t, plannertest.CheckTerminatingNamespace, "StatefulSet", "StatefulSet in Parallel")
}
