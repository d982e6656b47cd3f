package plantest

import (
	"errors"
	"fmt"

	"github.com/kubeplan/kubeplan/plan/workloads"
)

// BoundedScope is [WrapperScope] for a wrapper that must keep the limits of the stored workload:
// maxSurge, maxUnavailable, parallelism, minReadySeconds, the partition of a StatefulSet, and the
// strategies Recreate and OnDelete. The wrapper may be stricter. If it loosens one of them on
// purpose, use WrapperScope.
//
// The pods have to stay within the limits that the wrapper shows to the planner, and those limits
// have to stay within the stored ones. Both are compared as numbers of pods, for the size that the
// wrapper shows. Other changes are accepted, such as those of replicas, of paused or of the policy.
// The check is part of Step, so call the previous Step from your own.
func BoundedScope(s Subject, wrapper func(workloads.Kind) workloads.Kind) Scope {
	scope := WrapperScope(s, wrapper)
	w, shownBounds := scope.wrapped, scope.Step
	if shownBounds == nil {
		return scope // the rules report that
	}
	scope.Step = func(before, after Snapshot) error {
		shown := w.shown(before)
		if err := limitsOf(shown.Workload, shown).within(limitsOf(before.Workload, shown)); err != nil {
			return explain(before, shown, err)
		}
		return shownBounds(before, after)
	}
	return scope
}

func (l limits) within(stored limits) error {
	raised := func(name string, from, to int) error {
		if to <= from {
			return nil
		}
		return fmt.Errorf("the wrapper raises the stored %s from %d to %d", name, from, to)
	}
	switch {
	case l.updatesPods() && l.strategy != stored.strategy && stored.strategy != rollingUpdateType:
		return fmt.Errorf("the wrapper replaces the stored strategy %s", stored.strategy)
	case l.updatesPods() && l.partition < stored.partition:
		return fmt.Errorf("the wrapper lowers the stored partition from %d to %d", stored.partition, l.partition)
	case l.minReadySeconds < stored.minReadySeconds:
		return fmt.Errorf("the wrapper lowers the stored minReadySeconds from %d to %d", stored.minReadySeconds, l.minReadySeconds)
	}
	return errors.Join(
		raised("maxSurge", stored.surge, l.surge),
		raised("maxUnavailable", stored.unavailable, l.unavailable),
		raised("parallelism", int(stored.parallelism), int(l.parallelism)),
	)
}
