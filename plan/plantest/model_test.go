package plantest

import (
	"errors"
	"regexp"
	"slices"
	"strings"
	"testing"

	batchv1 "k8s.io/api/batch/v1"

	"github.com/kubeplan/kubeplan/internal/plannertest/violation"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

const (
	deploymentPlans = `the Deployment host plans web$`
	replicaSetPlans = `the ReplicaSet host plans \S+$`
)

// playUntilLateCreation plays a history in which the creation of a pod is lost on its way. It
// arrives after the ReplicaSet was scaled down, and has reported that.
func playUntilLateCreation(t *testing.T, s Scope) *history {
	h := &history{}
	h.model, h.first = s.begin()
	h.at = h.first
	mustHappen(t, h,
		deploymentPlans,
		"create Pod is lost on its way",
		"kubectl scale deploy web --replicas 1",
		deploymentPlans,
		replicaSetPlans,
		"kubectl set image deploy web main=web:2",
		"a lost request arrives late",
	)
	return h
}

// mustHappen takes the last event that matches each pattern.
func mustHappen(t *testing.T, h *history, patterns ...string) {
	t.Helper()
	for _, pattern := range patterns {
		steps := len(h.steps)
		h.next(func(events []event) int {
			for i, e := range slices.Backward(events) {
				if regexp.MustCompile(pattern).MatchString(e.text) {
					return i
				}
			}
			return -1
		})
		if len(h.steps) == steps {
			t.Fatalf("%q cannot happen after\n%s", pattern, h)
		}
	}
}

func TestMaxSurgeExcusesALateCreationUntilItIsCounted(t *testing.T) {
	builtIn := Strict(Deployments())
	for name, subject := range map[string]Subject{
		"built-in": builtIn,
		"wrapped":  Wrap(builtIn, func(kind workloads.Kind) workloads.Kind { return kind }),
	} {
		t.Run(name, func(t *testing.T) {
			scope := Scope{Subject: subject, Faults: []Fault{LoseAnswer, Refuse}, Budget: Budget{Faults: 5, Edits: 2}}
			h := playUntilLateCreation(t, scope)
			if mustHappen(t, h, deploymentPlans); h.problem != nil {
				t.Fatalf("the Deployment is blamed for a pod that it cannot know:\n%s", h)
			}
			oldReplicaSet := h.at.server.List("Pod", "")[0].GetOwnerReferences()[0].Name
			if mustHappen(t, h, oldReplicaSet+".*update-status ReplicaSet is refused"); len(h.at.uncounted) != 1 {
				t.Errorf("the pod is no longer excused, although no status has counted it:\n%s", h)
			}

			h = playUntilLateCreation(t, scope)
			h.at.uncounted = nil
			if mustHappen(t, h, deploymentPlans); !violation.Breaks(h.problem, "MaxSurge") {
				t.Errorf("the history needs no excuse:\n%s", h)
			}

			h = playUntilLateCreation(t, scope)
			if mustHappen(t, h, replicaSetPlans); len(h.at.uncounted) > 0 {
				t.Errorf("the pod is still excused, although its ReplicaSet has counted it:\n%s", h)
			}
		})
	}
}

func TestOnlyASmallWorkloadHasToComeToRestInTime(t *testing.T) {
	for completions, want := range map[int32]string{
		30: "guarantee Converges",
		31: "plantest: check the workload in Start and Edits: spec.completions is 31",
	} {
		scope := Scope{Subject: Jobs()}
		scope.Start[0].(*batchv1.Job).Spec.Completions = &completions
		h := &history{}
		h.model, h.at = scope.begin()
		h.settle(func([]event) int { return 0 }, 10)
		if !h.hasNoRest() || !strings.HasPrefix(h.problem.Error(), want) {
			t.Errorf("got %v, want %q", h.problem, want)
		}
	}
}

// A slow update gets more steps. With ever more pods, those would take very long. The test cannot
// know whether such a planner is wrong, so the history neither fails nor has to reach its goal.
func TestHistoryFromACalmMomentEndsInALargeCluster(t *testing.T) {
	scope := Scope{Subject: ReplicaSets()}
	scope.Step, scope.Finish = nil, true // each pod that succeeds stays, and is replaced
	scope.Goal = func(Snapshot) error { return errors.New("the goal is never reached") }
	h := newHistory(scope.begin()).fork()
	h.settle(lastEvent, maxSettleSteps)
	if h.problem != nil || h.countPods() <= maxCalmPods || h.countPods() > 2*maxCalmPods {
		t.Errorf("the history ends with %d pods and %v", h.countPods(), h.problem)
	}
}
