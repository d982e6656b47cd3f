package plantest

import (
	"errors"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/workloads"
	"github.com/kubeplan/kubeplan/rollout"
)

// changingResult returns the scope of a Deployment whose wrapper changes each plan.
func changingResult(change func(*workloads.Result, workloads.Observed)) Scope {
	return Scope{Subject: Wrap(Deployments(), func(kind workloads.Kind) workloads.Kind {
		planner := kind.Plan
		kind.Plan = func(workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
			result, err := planner(workload, observed)
			change(&result, observed)
			return result, err
		}
		return kind
	})}
}

func TestHintOfCalendar(t *testing.T) {
	wakesHourly := func(result *workloads.Result, observed workloads.Observed) {
		result.Wake = plan.Earliest(result.Wake, observed.Now.Add(time.Hour))
	}
	onlyWakes := func(result *workloads.Result, observed workloads.Observed) {
		result.Actions = nil
		wakesHourly(result, observed)
	}
	deletesPods := func(result *workloads.Result, observed workloads.Observed) {
		if pods := observed.List("Pod"); len(pods) > 0 && pods[0].GetDeletionTimestamp() == nil {
			result.Actions = append(result.Actions, plan.Delete{Object: plan.RefTo(pods[0])})
		}
		wakesHourly(result, observed)
	}
	slow := func(scope Scope) Scope {
		scope.Start[0].(*appsv1.Deployment).Spec.MinReadySeconds = 10
		return scope
	}
	for name, test := range map[string]struct {
		scope Scope
		want  bool
	}{
		"regular wake-ups":        {scope: changingResult(wakesHourly), want: true},
		"the goal is not reached": {scope: changingResult(onlyWakes)},
		"the writes never end":    {scope: changingResult(deletesPods)},
		"a slow rollout":          {scope: slow(Scope{Subject: Deployments()})},
		"a slow, wrapped rollout": {scope: slow(changingResult(func(*workloads.Result, workloads.Observed) {}))},
	} {
		h := &history{}
		h.model, h.at = test.scope.begin()
		h.settle(lastEvent, 3)
		h = h.withHint()
		if !h.hasNoRest() || strings.Contains(h.problem.Error(), "set Calendar") != test.want {
			t.Errorf("%s: got %q, want the hint: %t", name, h.problem, test.want)
		}
	}
}

func TestHintOfDrawnPolicy(t *testing.T) {
	canary := rollout.Policy{Partition: intstr.FromInt32(1)}
	dislikesPolicies, neverHolds := Deployments(), Deployments()
	dislikesPolicies.Goal = func(at Snapshot) error {
		if at.Policy != nil {
			return errors.New("there is a policy")
		}
		return nil
	}
	neverHolds.Goal = func(Snapshot) error { return errors.New("a bug") }
	unchanged := func(kind workloads.Kind) workloads.Kind { return kind }

	for name, test := range map[string]struct {
		subject       Subject
		policy        rollout.Policy
		isDrawn, want bool
	}{
		"the policy is the cause":   {subject: dislikesPolicies, policy: canary, isDrawn: true, want: true},
		"another cause":             {subject: neverHolds, policy: canary, isDrawn: true},
		"the policy of the Scope":   {subject: dislikesPolicies, policy: canary},
		"the zero policy":           {subject: dislikesPolicies, isDrawn: true},
		"the Goal behind a wrapper": {subject: Wrap(dislikesPolicies, unchanged), policy: canary, isDrawn: true},
	} {
		h := &history{}
		h.model, h.first = Scope{Subject: test.subject, Policy: test.policy}.begin()
		h.at, h.isDrawn = h.first, test.isDrawn
		h.settle(lastEvent, maxSettleSteps)
		problem := h.withHint().problem
		if !errors.Is(problem, errMissedGoal) || strings.Contains(problem.Error(), "has drawn the policy") != test.want {
			t.Errorf("%s: got %q, want the hint: %t", name, problem, test.want)
		}
	}
}

// The trial with Calendar ends only because it has too many pods. That is no rest.
func TestGrowingClusterGetsNoHintAboutCalendar(t *testing.T) {
	scope := Scope{Subject: ReplicaSets()}
	scope.Step, scope.Finish = nil, true // each pod that succeeds stays, and is replaced
	scope.Goal = func(Snapshot) error { return nil }
	h := newHistory(scope.begin()).fork()
	h.settle(lastEvent, replaySettleSteps)
	if problem := h.withHint().problem; problem != errNoRest {
		t.Errorf("got %v, want no hint", problem)
	}
}
