package plantest

import (
	"errors"
	"fmt"
	"strings"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// BoundedScope is [WrapperScope] for a wrapper that must keep the limits that the user has stored
// in the workload. This is a whole test:
//
//	plantest.Check(t, plantest.BoundedScope(plantest.Deployments(), smallSurge))
//
// The pods must stay within the limits that the wrapper shows to the planner. Those limits may be
// stricter than the stored ones. The test fails if the wrapper:
//
//   - raises maxSurge, maxUnavailable, or the parallelism of a Job or of a CronJob's template;
//   - lowers minReadySeconds, or the partition of a StatefulSet;
//   - replaces the strategy Recreate or OnDelete with another strategy that updates pods.
//
// If your wrapper does that on purpose, use WrapperScope. That includes a wrapper that trades
// maxUnavailable for maxSurge, or fills an unset field with a looser value than its default.
//
// maxSurge, maxUnavailable and the partition are compared as numbers of pods, for the replicas or
// the nodes that the wrapper shows. More than 100% counts as 100%. Recreate counts as a
// maxUnavailable of 100%. If both limits of a Deployment round to 0, its maxUnavailable is 1. So a
// wrapper that only sets maxSurge to 0 can raise maxUnavailable.
//
// The comparison is a part of Step, so call the previous Step from your own. It reads the last call
// of the planner in each plan for the workload under test. Like each Step, it skips a plan that has
// no writes, or whose host has not seen the writes of other clients.
//
// To test several wrappers together, pass one function that applies them all. If s comes from
// [Wrap], the limits are those that the planner gets. But Order does not see the changes of the
// inner wrapper, and can fail a correct one.
//
// # What is not compared
//
// State these in a rule of your own. To see the stored objects, set it after BoundedScope:
//
//   - Each other field, such as replicas, paused, suspend, podManagementPolicy, backoffLimit and
//     concurrencyPolicy.
//   - The policy, such as makeRoomAfter or the partition of a Deployment.
//   - The other objects and the time that the wrapper shows. It may show an unready pod as ready.
//   - The limits in an object that the wrapper writes, such as a Job that a CronJob creates.
//   - The revision of a pod that replaces a lost one. A wrapper may always show OnDelete, although
//     a pod below the stored partition then comes back with the new template.
//
// The drawn workloads have few pods, and none of your annotations. If your wrapper changes a limit
// only for some workloads, put such a workload into Start.
//
// Their minReadySeconds is at most 10, and the template of a CronJob has no parallelism. So a
// wrapper passes that always sets minReadySeconds to 30, unless Start has a higher value.
func BoundedScope(s Subject, wrapper func(workloads.Kind) workloads.Kind) Scope {
	scope := WrapperScope(s, wrapper)
	w, shownBounds := scope.wrapped, scope.Step
	if shownBounds == nil {
		return scope // the rules report that
	}
	scope.Step = func(before, after Snapshot) error {
		if err := shownBounds(before, after); err != nil {
			return err
		}
		return w.checkLimits(before)
	}
	return scope
}

// errLooserLimit ends each error of checkLimits.
var errLooserLimit = errors.New("if the wrapper loosens that limit on purpose, use WrapperScope instead of BoundedScope")

// checkLimits compares the limits that the planner gets with the stored ones.
func (w wrapped) checkLimits(at Snapshot) error {
	shown := w.shown(at)
	for inner := w.Subject.wrapped; inner != nil && shown.isShown; inner = inner.Subject.wrapped {
		shown = inner.shown(shown)
	}
	changes := loosenings(limitsOf(at.Workload, shown), limitsOf(shown.Workload, shown))
	if len(changes) == 0 {
		return nil
	}
	err := errors.New("the wrapper " + strings.Join(changes, ", and "))
	return errors.Join(explain(at, shown, err), errLooserLimit)
}

// loosenings has a phrase for each limit that is looser than the stored one.
func loosenings(stored, shown limits) (phrases []string) {
	add := func(verb, limit string, from, to any) {
		phrases = append(phrases, fmt.Sprintf("%s the stored %s from %v to %v", verb, limit, from, to))
	}
	hasOtherStrategy := shown.updatesPods() && shown.strategy != stored.strategy
	switch {
	case hasOtherStrategy && stored.strategy != rollingUpdateType:
		add("changes", "strategy", stored.strategy, shown.strategy)
	case shown.updatesPods() && shown.partition < stored.partition:
		add("lowers", "partition", stored.partition, shown.partition)
	default: // in the cases above, these numbers can differ although the wrapper sets neither
		if shown.surge > stored.surge {
			add("raises", "maxSurge", stored.surge, shown.surge)
		}
		if shown.unavailable > stored.unavailable {
			add("raises", "maxUnavailable", stored.unavailable, shown.unavailable)
		}
	}
	if shown.parallelism > stored.parallelism {
		add("raises", "parallelism", stored.parallelism, shown.parallelism)
	}
	if shown.minReadySeconds < stored.minReadySeconds {
		add("lowers", "minReadySeconds", stored.minReadySeconds, shown.minReadySeconds)
	}
	return phrases
}

// blameWrite adds to an error of Step the write after which Step has failed. A looser limit is in
// the input of the planner, so no write has caused it.
func blameWrite(write plan.Action, err error) error {
	if err == nil || errors.Is(err, errLooserLimit) {
		return err
	}
	return fmt.Errorf("after %q: %w", write, err)
}
