package rollout

import (
	appsv1 "k8s.io/api/apps/v1"

	"github.com/kubeplan/kubeplan/plan"
)

// surgeOnDrain adds a replacement for each pod that will be evicted, as far as maxSurge allows.
func (goal *target) surgeOnDrain(d deployment, sets replicaSets, observed Observed) {
	if d.Spec.Paused && goal.final != nil && d.maxPods > d.desired {
		// The pod of a paused canary is replaced by a stable pod. After the eviction, the ReplicaSet
		// of the canary starts a pod, too. The stable pod has to stay until that pod is available.
		goal.keepAvailable = d.desired
	}
	replacements := countReplacements(d, sets.all(), observed)
	goal.pods += replacements
	working := goal.workingReplicaSet(sets)
	isRefused := sets.new == nil && findRefusedCreation(observed.Undone).Refusal != nil

	switch {
	case isRefused && working != nil && len(sets.active()) == 1:
		// The API server refuses the new ReplicaSet, so no rollout can begin. Scale the old
		// ReplicaSet here. No other step would add the replacements, or remove them after the
		// drain.
		goal.final = sizes{working: goal.pods}
	case replacements == 0:
		return
	case working != nil && (isRefused || goal.isStuck(d, sets)):
		goal.final = goal.replaceUnavailable(sets, working)
		if goal.condition == nil && !d.Spec.Paused && !isRefused {
			goal.condition = drainCondition(sets, working)
		}
	case goal.final == nil:
		goal.updated = goal.pods
	case goal.stable != nil:
		goal.addReplacements(d, sets, replacements, observed)
	}
}

// countReplacements is how many pods are added for the leaving pods of some ReplicaSets.
func countReplacements(d deployment, list []*appsv1.ReplicaSet, observed Observed) int {
	leaving := sum(list, func(rs *appsv1.ReplicaSet) int { return len(activePods(rs, observed.Leaving)) })
	return min(leaving, d.desired, d.maxPods-d.desired)
}

// addReplacements gives each replacement the revision of the pod that leaves, so that a drain does
// not change the share of the canary. If the final size of that revision is 0, or if the Deployment
// is paused, the replacement gets the stable revision.
func (goal *target) addReplacements(d deployment, sets replicaSets, left int, observed Observed) {
	for _, rs := range sets.all() {
		if rs != goal.stable && goal.final[rs] > 0 && !d.Spec.Paused {
			own := min(len(activePods(rs, observed.Leaving)), left)
			goal.final[rs] += own
			left -= own
		}
	}
	goal.final[goal.stable] += left
}

// workingReplicaSet returns the old ReplicaSet that can replace pods in a stuck rollout. It returns
// nil if that ReplicaSet is scaled to 0 or has no available pod.
func (goal *target) workingReplicaSet(sets replicaSets) *appsv1.ReplicaSet {
	working := goal.stable
	if goal.final == nil {
		working = mostAvailable(sets.old)
	}
	if working == nil || working == sets.new || replicas(working) == 0 || working.Status.AvailableReplicas == 0 {
		return nil
	}
	return working
}

// replaceUnavailable returns sizes in which the other ReplicaSets keep only their available pods,
// and the working ReplicaSet has the rest. Otherwise new pods that never start would use up
// maxSurge, and the drain would never end. A partition or an abort still limits the sizes.
func (goal *target) replaceUnavailable(sets replicaSets, working *appsv1.ReplicaSet) sizes {
	final := sizes{working: goal.pods}
	for _, rs := range sets.all() {
		if rs == working {
			continue
		}
		final[rs] = min(keptAvailable(rs, replicas(rs)), final[working])
		if goal.final != nil {
			final[rs] = min(final[rs], goal.final[rs])
		}
		final[working] -= final[rs]
	}
	return final
}

// isStuck reports whether a rollout has begun and makes no progress.
func (goal *target) isStuck(d deployment, sets replicaSets) bool {
	if d.Spec.Paused {
		return len(sets.active()) > 1
	}
	// The timer of an abort can end a moment after the deadline of Kubernetes. If the drain removed the
	// unavailable pods first, the timer would stop, and the rollout would never be aborted.
	return goal.condition == nil && goal.record.Since.IsZero() && goal.isOverdue(d, sets)
}

// isOverdue reports whether the rollout has exceeded its deadline, or does so with this plan.
func (goal *target) isOverdue(d deployment, sets replicaSets) bool {
	return d.isTimedOut(sets.new) || hasTimedOut(calculateStatus(d, sets, *goal, plan.Undone{}), sets.new)
}
