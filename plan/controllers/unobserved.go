package controllers

import (
	"fmt"
	"maps"
	"slices"
	"sync"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// This file warns of a wrapper that lists a kind which the controller does not watch. The wrapper
// would take the empty list for the truth.

// listedKinds notes which kinds the user's code lists in one call of a planner. The lists of the
// built-in planner do not count: it also asks for kinds that it can do without.
type listedKinds struct {
	mu            sync.Mutex // a wrapper may list from several goroutines
	byUser        map[string]bool
	inProgress    map[string]int // the lists of the built-in planner, on their way through the wrappers
	isIntercepted bool           // false if a wrapper does not pass Observed on
}

type planFunc = func(plan.Object, workloads.Observed) (workloads.Result, error)

// track returns an Observed that gives the same answers, and notes its lists.
func (l *listedKinds) track(observed workloads.Observed) workloads.Observed {
	l.byUser, l.inProgress = map[string]bool{}, map[string]int{}
	tracked := observed
	tracked.List = func(kind string) []plan.Object {
		l.note(kind)
		return observed.List(kind)
	}
	tracked.Intercept = func(workload plan.Object, below workloads.Observed, next planFunc) (workloads.Result, error) {
		list := below.List
		below.List = func(kind string) []plan.Object {
			l.addInProgress(kind, 1)
			defer l.addInProgress(kind, -1)
			return list(kind)
		}
		if observed.Intercept != nil {
			return observed.Intercept(workload, below, next)
		}
		return next(workload, below)
	}
	return tracked
}

func (l *listedKinds) note(kind string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.inProgress[kind] == 0 {
		l.byUser[kind] = true
	}
}

func (l *listedKinds) addInProgress(kind string, count int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.inProgress[kind] += count
	l.isIntercepted = true
}

// warnOfUnobserved adds a Warning to the state for each listed kind that is not observed.
func (r *reconciler) warnOfUnobserved(state *state, lists *listedKinds) {
	lists.mu.Lock()
	defer lists.mu.Unlock()
	for _, kind := range slices.Sorted(maps.Keys(lists.byUser)) {
		if r.observes(kind) || !lists.isIntercepted && r.isListedByBuiltIn(kind) {
			continue
		}
		warning := plan.Warning("NotObserved", "the planner lists the kind %s, and gets no objects: %s", kind, r.howToObserve(kind))
		if !slices.Contains(state.unobserved, warning) {
			state.unobserved = append(state.unobserved, warning)
		}
	}
}

// isListedByBuiltIn reports whether the planner below the wrappers lists a kind. Only that of
// ReplicaSets lists its siblings.
func (r *reconciler) isListedByBuiltIn(kind string) bool {
	return isStandard(r.planner, builtIn[kind].WithKind(kind).GroupKind()) || kind == "ReplicaSet" && r.planner.Name == kind
}

// observes reports whether the controller watches a kind, or would if the cluster allowed it.
func (r *reconciler) observes(kind string) bool {
	return r.caches.named(kind) != nil || slices.Contains(r.planner.Observes, kind) || slices.Contains(r.planner.Optional, kind)
}

// howToObserve returns the advice for a kind that is not observed.
func (r *reconciler) howToObserve(kind string) string {
	advice := fmt.Sprintf("add %q to Planner.Observes", kind)
	if kind == r.planner.Name {
		return fmt.Sprintf("for the other resources of this controller, use %q in Observed.List and in Planner.ObservesAll; "+
			"for built-in objects, %s", r.kind.Kind, advice)
	}
	return advice
}
