package plantest_test

import (
	"os"
	"os/exec"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/internal/plannertest"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/plantest"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// neverDeletes is a ReplicaSet planner that deletes no pod. That shows without any fault.
func neverDeletes() plantest.Scope {
	return plannertest.WithFaults(plannertest.Mutated(plantest.ReplicaSets(), plannertest.Silently(func(a plan.Action) bool {
		_, deletes := a.(plan.Delete)
		return deletes
	})))
}

// failing are tests that fail on purpose, each in a process of its own.
var failing = map[string]struct {
	run  func(*testing.T)
	want string
}{
	"a history": {func(t *testing.T) { plantest.CheckHistories(t, neverDeletes()) }, "the goal is not reached"},
	"a history after a failure": {func(t *testing.T) {
		t.Error("an earlier failure")
		plantest.CheckHistories(t, neverDeletes())
	}, "the goal is not reached"},
	"an invalid Start": {func(t *testing.T) {
		scope := plantest.Scope{Subject: plantest.ReplicaSets()}
		scope.Start = append(scope.Start, &appsv1.StatefulSet{ObjectMeta: metav1.ObjectMeta{Name: "db"}})
		plantest.CheckStates(t, scope, 10)
	}, `Subject.Start[1]: StatefulSet.apps "db" is invalid`},
	"a snapshot": {func(t *testing.T) {
		subject := plantest.Strict(plantest.StatefulSets(appsv1.ParallelPodManagement))
		noStatus := plannertest.Spoil(func(_ plan.Object, _ workloads.Observed, r *workloads.Result) {
			r.Status = appsv1.StatefulSetStatus{}
		})
		plantest.CheckRules(t, plannertest.Mutated(subject, noStatus))
	}, "Pod web-0: "},
}

func TestCounterexamples(t *testing.T) {
	if name := os.Getenv("PLANTEST_FAIL"); name != "" {
		failing[name].run(t)
		return
	}
	for name, test := range failing {
		t.Run(name, func(t *testing.T) {
			child := exec.Command(os.Args[0], "-test.run=^TestCounterexamples$/formulas", "-rapid.shrinktime=200ms")
			child.Env = append(os.Environ(), "PLANTEST_FAIL="+name)
			data, err := child.CombinedOutput()
			output := string(data)
			t.Log(output)
			if err == nil || !strings.Contains(output, test.want) {
				t.Errorf("the test does not fail with %q", test.want)
			}
			if lines := strings.Count(output, "\n"); lines > 50 || len(output) > 5000 {
				t.Errorf("%d lines and %d bytes do not fit on a screen", lines, len(output))
			}
			for _, needless := range []string{"panic", "[rapid] draw", "$ crash", "$ lose", "$ fail", "$ lag"} {
				if strings.Contains(output, needless) {
					t.Errorf("the output has %q", needless)
				}
			}
		})
	}
}
