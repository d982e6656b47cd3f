package plantest

import (
	"errors"
	"fmt"
	"reflect"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"pgregory.net/rapid"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/sim/apiserver"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// This file finds the edits and the wrappers that have no effect.

// searchedHistories is about three times as many as CheckHistories runs by default. A search ends
// at its first success, so only a failing test runs them all.
const searchedHistories = 500

var errIdleWrapper = errors.New("the wrapper never changes a plan: add what switches it on to Start, Edits or Draw, " +
	"and check its spelling and the Budget. If the wrapper reads the time, set Calendar before you wrap the Subject. " +
	"If it is meant to change no plan, call CheckRules and CheckHistories instead")

func (s Scope) checkEffects(histories int) error {
	if err := s.checkEdits(histories); err != nil {
		return err // that edit may be the switch of the wrapper
	}
	if s.wrapped != nil && !s.wrapped.replacesOnlyCleanup(s.Policy) && !s.wrapperChangesAPlan(histories) {
		return errIdleWrapper
	}
	return nil
}

// checkEdits tries the user's edits in each state, and says why some are never stored.
func (s Scope) checkEdits(histories int) error {
	var pending []*editTrial
	for _, edit := range s.Edits {
		if !edit.isBuiltIn() {
			pending = append(pending, &editTrial{Edit: edit})
		}
	}
	if len(pending) == 0 {
		return nil
	}
	if s.Budget.Edits == 0 {
		return fmt.Errorf("the edit %q is never stored, because Budget.Edits is 0: raise it, or remove your edits", pending[0].Command)
	}
	s.Budget.Edits-- // one is left for the edit that is tried
	s.searchUntil(histories, func(server apiserver.Server) bool {
		pending = slices.DeleteFunc(pending, func(trial *editTrial) bool { return trial.try(server, s.Start[0]) })
		return len(pending) == 0
	})
	var errs []error
	for _, trial := range pending {
		errs = append(errs, fmt.Errorf("the edit %q is never stored, because %s", trial.Command, trial.obstacle()))
	}
	return errors.Join(errs...)
}

// isBuiltIn reports whether the edit comes with a Subject. Such an edit may not fit a user's Start.
func (e Edit) isBuiltIn() bool {
	all := slices.Concat(ReplicaSets().Edits, Deployments().Edits, DaemonSets().Edits,
		StatefulSets(appsv1.ParallelPodManagement).Edits, Jobs().Edits, CronJobs().Edits)
	return slices.ContainsFunc(all, func(builtIn Edit) bool { return builtIn.Command == e.Command && builtIn.Object == e.Object })
}

// editTrial is an edit, and how far it has come.
type editTrial struct {
	Edit
	hasTarget bool
	refusal   error // the first one
}

// try applies the edit to a copy of the server, and reports whether it is stored.
func (e *editTrial) try(server apiserver.Server, workload plan.Object) bool {
	for _, current := range e.targets(server, workload) {
		e.hasTarget = true
		edited, after := e.tryOn(current), server
		if equality.Semantic.DeepEqual(current, edited) {
			continue // the update could still store the defaults of a drawn object
		}
		err := storeEdit(&after, current, edited)
		if err == nil && after.Version() != server.Version() {
			return true
		}
		if e.refusal == nil {
			e.refusal = err
		}
	}
	return false
}

func (e *editTrial) obstacle() string {
	switch {
	case e.refusal != nil:
		return fmt.Sprintf("the API server refuses it. Make the change valid, or put it into Start: %v", e.refusal)
	case e.hasTarget:
		return "it changes nothing. Correct it or remove it. If it needs other edits first, raise Budget.Edits"
	}
	return fmt.Sprintf("no %s has a name like %q. Correct the name, or add such an object to Start", e.Object.Kind, e.Object.Name)
}

// replacesOnlyCleanup reports whether the wrapper sets another Cleanup, and leaves Plan as it is.
func (w wrapped) replacesOnlyCleanup(policy any) bool {
	isSame := func(f, g any) bool { return reflect.ValueOf(f).Pointer() == reflect.ValueOf(g).Pointer() }
	inner := w.Kind(policy)
	outer := w.wrapper(inner)
	return isSame(inner.Plan, outer.Plan) && !isSame(inner.Cleanup, outer.Cleanup)
}

// wrapperChangesAPlan compares the plans within Kind.Plan. So it also sees those from stale caches,
// those after undone actions, and those of other workloads.
func (s Scope) wrapperChangesAPlan(histories int) (hasChanged bool) {
	unwrapped := s.wrapped.Kind
	s.Kind = around(s.Kind, func(policy any, kind workloads.Kind) planFunc {
		return func(workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
			got := outcomeOf(kind, workload, observed)
			hasChanged = hasChanged || got.differs(outcomeOf(unwrapped(policy), workload, observed))
			return got.Result, got.err
		}
	})
	s.searchUntil(histories, func(apiserver.Server) bool { return hasChanged })
	return hasChanged
}

// outcome is a plan, or the error or the panic of its planner.
type outcome struct {
	workloads.Result
	err error
}

func outcomeOf(kind workloads.Kind, workload plan.Object, observed workloads.Observed) (o outcome) {
	o.err = catchPanic(func() (err error) {
		o.Result, err = kind.Plan(workload, observed)
		return err
	})
	return o
}

// differs ignores the Memory, which a wrapper may keep while it is switched off.
func (o outcome) differs(other outcome) bool {
	isSame := func(a, b plan.Action) bool { return reflect.DeepEqual(a, b) || compact(a) == compact(b) }
	return (o.err == nil) != (other.err == nil) ||
		!slices.EqualFunc(o.Actions, other.Actions, isSame) ||
		!slices.Equal(o.Events, other.Events) ||
		!o.Wake.Equal(other.Wake) ||
		compact(o.Status) != compact(other.Status)
}

// searchUntil plans drawn snapshots and runs histories with fixed seeds, until isDone holds in a
// state. It checks no rules.
func (s Scope) searchUntil(histories int, isDone func(apiserver.Server) bool) {
	const snapshotsPerHistory = 4 // they are cheap, and only they may be at another time than Epoch
	s.Step, s.StaleStep, s.Order, s.Always = nil, nil, nil, nil
	random, hasFound := randomOf(nil), false
	search := catching(new(error), func(t *rapid.T) {
		for range snapshotsPerHistory {
			_, _ = s.Plan(s.draw(t))
		}
		h, swarm := s.drawStart(t), newSwarm(random)
		length := swarm.length()
		for step := range length + maxSettleSteps {
			if step == length {
				h.at.left = Budget{} // the rollout goes on, since an effect may come only at its end
			}
			if hasFound = isDone(h.at.server); hasFound || !h.next(swarm.choose) {
				return
			}
		}
	})
	for i := 0; i < histories && !hasFound; i++ {
		search.Example(drawSeed(random))
	}
}
