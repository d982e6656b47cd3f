package plantest_test

import (
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	"pgregory.net/rapid"

	"github.com/kubeplan/kubeplan/internal/plannertest"
	"github.com/kubeplan/kubeplan/internal/plannertest/violation"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/host"
	"github.com/kubeplan/kubeplan/plan/plantest"
	"github.com/kubeplan/kubeplan/plan/workloads"
	"github.com/kubeplan/kubeplan/replicaset"
)

var errNever = errors.New("this rule never holds")

func neverHolds(plantest.Snapshot) error                    { return errNever }
func noStepHolds(_, _ plantest.Snapshot) error              { return errNever }
func noPlanHolds(plantest.Snapshot, workloads.Result) error { return errNever }

// quietTest is a test that only remembers what it is told.
type quietTest struct {
	testing.TB
	failed bool
	log    string
}

func (r *quietTest) Errorf(string, ...any) { r.failed = true }
func (r *quietTest) Fatalf(string, ...any) { r.failed = true }
func (r *quietTest) Log(args ...any)       { r.log += fmt.Sprintln(args...) }

func fails(rule plantest.Rule, seed int) bool {
	return violation.Catch(rule.Check).Example(seed) != nil
}

// failingChecks returns the names of the checks that fail for a scope.
func failingChecks(t *testing.T, scope plantest.Scope, expected string) string {
	// A check that has to fail ends with its first failure, so it may have more cases.
	cases := func(check string) int {
		if strings.Contains(expected, check) {
			return 300
		}
		return 3
	}
	var failing []string
	for seed := range cases("rules") {
		if slices.ContainsFunc(plantest.Rules(scope.Subject), func(rule plantest.Rule) bool { return fails(rule, seed) }) {
			failing = append(failing, "rules")
			break
		}
	}
	if plannertest.Finds(plantest.Histories(scope), cases("histories")) {
		failing = append(failing, "histories")
	}
	states := &quietTest{TB: t}
	if plantest.CheckStates(states, scope, cases("states")*20); states.failed {
		failing = append(failing, "states")
	}
	return strings.Join(failing, " ")
}

// Each field is set to something that cannot hold. The checks that its comment names must fail.
func TestEachFieldIsUsed(t *testing.T) {
	const all, played = "rules histories states", "histories states"
	type scope = plantest.Scope
	forbid := func(s *scope, situation func(plantest.Snapshot) bool) {
		s.Always = func(at plantest.Snapshot) error {
			if situation(at) {
				return errNever
			}
			return nil
		}
	}
	isLater := func(at plantest.Snapshot) bool { return at.Now.After(plantest.Epoch) }
	withMinReadySeconds := func(s *scope) { s.Start[0].(*appsv1.ReplicaSet).Spec.MinReadySeconds = 10 }
	fields := map[string]struct {
		set   func(*scope)
		fails string
	}{
		"Subject": {func(*scope) {}, ""},
		"Kind": {func(s *scope) {
			s.Subject = plannertest.Mutated(s.Subject, plannertest.Silently(func(plan.Action) bool { return true }))
		}, all},
		"Draw": {func(s *scope) {
			s.Draw = func(t *rapid.T) plantest.Snapshot {
				at := plantest.ReplicaSets().Draw(t)
				at.Policy = replicaset.Policy{Burst: -1}
				return at
			}
		}, "rules histories"},
		"Invalid": {func(s *scope) { s.Invalid = map[string]func(*plantest.Snapshot){"spec": func(*plantest.Snapshot) {}} }, "rules"},
		"Defaults": {func(s *scope) {
			s.Defaults = func(obj plan.Object) { obj.(*appsv1.ReplicaSet).Spec.Replicas = new(int32(9)) }
		}, "rules"},
		"Step":      {func(s *scope) { s.Step = noStepHolds }, all},
		"StaleStep": {func(s *scope) { s.StaleStep, s.Budget.Lags = noStepHolds, 3 }, played},
		"Formulas":  {func(s *scope) { s.Formulas = noPlanHolds }, "rules"},
		"Formulas with Order": {func(s *scope) {
			s.Subject = plantest.Strict(s.Subject)
			s.Formulas = noPlanHolds
		}, all},
		"Order": {func(s *scope) { s.Order = noPlanHolds }, all},
		"Retries": {func(s *scope) {
			s.Subject = plannertest.Mutated(s.Subject, plannertest.GivesUp)
			s.Retries, s.Faults, s.Budget.Faults = true, []plantest.Fault{plantest.Refuse}, 3
		}, all},
		"Goal":   {func(s *scope) { s.Goal = neverHolds }, all},
		"Rounds": {func(s *scope) { s.Rounds = 1 }, "rules"},
		"Follows": {func(s *scope) {
			s.Subject = plantest.StatefulSets(appsv1.OrderedReadyPodManagement)
			s.Follows = nil
		}, "rules"},
		"MayIdle": {func(s *scope) {
			s.Subject = plantest.DaemonSets()
			s.MayIdle = nil
		}, "rules"},
		"Start": {func(s *scope) {
			s.Start[0].(*appsv1.ReplicaSet).Spec.Template.Spec.ActiveDeadlineSeconds = new(int64(1))
		}, played},
		"Edits": {func(s *scope) {
			s.Budget.Edits = 1
			forbid(s, func(at plantest.Snapshot) bool { return at.Workload.GetGeneration() > 1 })
		}, played},
		"Finish": {func(s *scope) {
			s.Finish = true
			forbid(s, func(at plantest.Snapshot) bool { return len(at.List("Pod")) > 2 })
		}, played},
		"Calendar": {func(s *scope) { // without a tick, no pod of a user's planner becomes available
			withMinReadySeconds(s)
			s.Subject = plannertest.Mutated(s.Subject, asOwnPlanner)
			s.Calendar = true
		}, played},
		"Record": {func(s *scope) {
			s.Record = func(plantest.Snapshot) []plan.Object { return plantest.DaemonSets().Start[:1] }
			forbid(s, func(at plantest.Snapshot) bool { return len(at.List("DaemonSet")) > 0 })
		}, played},
		"Beside": {func(s *scope) { // nobody creates the pods
			s.Subject = plantest.Deployments()
			s.Beside = nil
		}, played},

		"Policy": {func(s *scope) { s.Policy = replicaset.Policy{Burst: -1} }, played},
		"Budget": {func(s *scope) {
			s.Faults, s.Budget.Faults = []plantest.Fault{plantest.Outage}, 1
			forbid(s, isLater)
		}, played},
		"Faults": {func(s *scope) {
			s.Faults, s.Budget.Faults = []plantest.Fault{plantest.PodFails}, 1
			forbid(s, func(at plantest.Snapshot) bool { return len(at.List("Pod")) > 2 })
		}, played},
		"Forbidden": {func(s *scope) { s.Forbidden = func(plan.Action) bool { return true } }, played},
		"Lagging":   {func(s *scope) { s.StaleStep, s.Budget.Lags, s.Lagging = noStepHolds, 3, []string{"Node"} }, ""},
		"Always":    {func(s *scope) { s.Always = neverHolds }, played},
		"Sometimes": {func(s *scope) { s.Sometimes = map[string]func(plantest.Snapshot) bool{"time passes": isLater} }, "states"},
		"Spoil":     {func(s *scope) { s.Spoil, s.Budget.Lags = func(w *host.Workload) { w.Await = nil }, 3 }, played},
		"Defects":   {func(s *scope) { s.Defects = map[string]plantest.Defect{"web:1": plantest.NeverReady} }, played},
		"Pause": {func(s *scope) {
			withMinReadySeconds(s)
			s.Pause, s.Budget.Faults = 3*time.Second, 1
			forbid(s, func(at plantest.Snapshot) bool { return at.Now.Sub(plantest.Epoch) == s.Pause })
		}, played},
	}
	for _, field := range reflect.VisibleFields(reflect.TypeFor[scope]()) {
		if field.IsExported() && fields[field.Name].set == nil {
			t.Errorf("the field %s has no test", field.Name)
		}
	}
	for name, field := range fields {
		t.Run(name, func(t *testing.T) {
			s := scope{Subject: plantest.ReplicaSets()}
			field.set(&s)
			if got := failingChecks(t, s, field.fails); got != field.fails {
				t.Errorf("these checks fail: %q, want %q", got, field.fails)
			}
		})
	}
}

func TestScopeWithoutBudgetSaysSo(t *testing.T) {
	scope := plantest.Scope{Subject: plantest.ReplicaSets(), Faults: plantest.AllFaults(), Lagging: []string{"Pod"}}
	without, with := &quietTest{TB: t}, &quietTest{TB: t}
	plantest.CheckStates(without, scope, 10)
	scope.Budget = plantest.Budget{Faults: 1, Edits: 1, Lags: 1}
	plantest.CheckStates(with, scope, 10)
	for _, want := range []string{"no fault happens", "no edit happens", "no cache lags"} {
		if without.failed || !strings.Contains(without.log, want) || strings.Contains(with.log, want) {
			t.Errorf("want %q only without a budget, and got\n%s\nand\n%s", want, without.log, with.log)
		}
	}
}

// A wrapper may read the status of another object, such as the ready replicas of a database.
func TestStartAndEditsKeepAStatus(t *testing.T) {
	db := plantest.StatefulSets(appsv1.ParallelPodManagement).Start[0].(*appsv1.StatefulSet)
	db.Status = appsv1.StatefulSetStatus{Replicas: 2, ReadyReplicas: 2}
	scope := plantest.Scope{Subject: plantest.ReplicaSets(), Budget: plantest.Budget{Edits: 1}}
	scope.Start = append(scope.Start, db)
	scope.Edits = []plantest.Edit{plantest.EditOf("# a pod fails", "web", func(db *appsv1.StatefulSet) { db.Status.ReadyReplicas = 1 })}
	hasReady := func(replicas int32) func(plantest.Snapshot) bool {
		return func(at plantest.Snapshot) bool {
			return plantest.All[*appsv1.StatefulSet](at)[0].Status.ReadyReplicas == replicas
		}
	}
	scope.Sometimes = map[string]func(plantest.Snapshot) bool{"two are ready": hasReady(2), "one is ready": hasReady(1)}
	plantest.CheckStates(t, scope, 100)
}
