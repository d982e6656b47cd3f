package rollout

import (
	"maps"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/plan"
)

// partition is how many of the desired pods keep the stable revision in this rollout.
func partition(desired int, rec record, policy Policy) int {
	if rec.Undo {
		return 0
	}
	kept, _ := intstr.GetScaledValueFromIntOrPercent(&policy.Partition, desired, true) // validated
	return min(kept, desired)
}

// split divides the D pods between the stable ReplicaSet and the new one.
func (goal *target) split(d deployment, sets replicaSets, observed Observed, policy Policy) {
	kept := partition(d.desired, goal.record, policy)
	goal.updated = d.desired - kept
	goal.condition = partitionCondition(d, sets, goal.stable, kept, observed, policy)
	switch {
	case sets.new == nil:
		goal.freeze(sets, goal.updated)
	case kept > 0 && d.Spec.Paused:
		goal.freeze(sets, goal.updated)
		goal.updated = goal.final[sets.new]
	case kept > 0:
		goal.final = sizes{goal.stable: kept, sets.new: goal.updated}
	}
}

// freeze lets only the stable ReplicaSet grow. The others keep their pods, up to a limit for all of
// them. Kubernetes would give additional pods to the newest ReplicaSet, which may be aborted.
func (goal *target) freeze(sets replicaSets, limit int) {
	goal.final = sizes{goal.stable: goal.pods}
	for _, rs := range slices.Backward(sets.all()) {
		if rs != goal.stable {
			goal.final[rs] = min(limit, replicas(rs))
			goal.final[goal.stable] -= goal.final[rs]
			limit -= goal.final[rs]
		}
	}
}

// converge returns the next sizes on the way to the final sizes, within the limits of a rolling
// update. One ReplicaSet grows if there is room. Otherwise the ReplicaSets shrink.
func converge(d deployment, sets replicaSets, goal target, undone []plan.Undone) sizes {
	if size, comesFirst := stableGrowsFirst(d, sets, goal); comesFirst {
		// Scale no other ReplicaSet yet. It would take the room, and its desired-replicas
		// annotation would no longer show that the Deployment was scaled.
		return sizes{goal.stable: max(replicas(goal.stable), min(size, room(d, sets, goal.stable)))}
	}
	all := plan.RetryLast(sets.all(), undone, plan.Targets)
	growing, size := firstToGrow(d, sets, goal, all)
	if growing != nil && !plan.IsRefused(growing, undone) {
		return sizes{growing: size}
	}
	next := shrinkKeepingAvailable(d, sets, goal, all)
	capNewAtMaxPods(d, sets, next)
	skipUnchangedWhileBehind(sets, next)
	if growing != nil {
		next[growing] = size // scale tries the refused scale-up again only if nothing shrinks
	}
	return next
}

// stableGrowsFirst reports whether a scale-up has to go to the stable ReplicaSet first, and to
// which size. That is the case if the canary has an unavailable pod, or has no pod yet. Its
// additional pods may never start, so it gets them step by step, as in any rolling update.
//
// For example, the partition is 2, the 2 pods of the canary never start, and D rises from 4 to 20.
// The final sizes 2 and 18 would leave 2 available pods. Instead, the stable ReplicaSet grows to
// D - U, which is 15, and the canary gets the remaining room.
func stableGrowsFirst(d deployment, sets replicaSets, goal target) (size int, comesFirst bool) {
	isInDoubt := func(rs *appsv1.ReplicaSet) bool {
		// The annotation alone can miss a scale-up: an empty ReplicaSet keeps an old number.
		isScaled := goal.final[rs] > replicas(rs) || goal.final[rs] > 0 && recordsOtherReplicas(d, rs)
		return isScaled && reliablyAvailable(rs) < max(1, replicas(rs))
	}
	others := generic.Without(sets.all(), func(rs *appsv1.ReplicaSet) bool { return rs == goal.stable })
	if goal.stable == nil || goal.final[goal.stable] == 0 || !slices.ContainsFunc(others, isInDoubt) {
		return 0, false
	}
	size = min(neededStablePods(sets, goal), d.maxPods-sum(others, replicas))
	return max(size, goal.final[goal.stable]), size > replicas(goal.stable)
}

// stableLacksPods reports whether the stable ReplicaSet has too few pods for minimum availability.
// That happens if its scale-up was refused, or if it had no pods. A new canary then starts without
// pods. Otherwise it could start with its final size, and stableGrowsFirst would miss the scale-up.
func stableLacksPods(d deployment, sets replicaSets, goal target) bool {
	return goal.stable != nil && goal.updated < d.desired && replicas(goal.stable) < neededStablePods(sets, goal)
}

// firstToGrow returns the first ReplicaSet that is below its final size and has room to grow, and
// its next size. The ReplicaSet is nil if there is none.
func firstToGrow(d deployment, sets replicaSets, goal target, order []*appsv1.ReplicaSet) (*appsv1.ReplicaSet, int) {
	for _, rs := range order {
		if size := min(goal.final[rs], room(d, sets, rs)); size > replicas(rs) {
			return rs, size
		}
	}
	return nil, 0
}

// shrinkKeepingAvailable shrinks the ReplicaSets toward their final sizes, as long as D - U
// available pods stay. The first ReplicaSets of the order lose their available pods first.
func shrinkKeepingAvailable(d deployment, sets replicaSets, goal target, order []*appsv1.ReplicaSet) sizes {
	next, spare := sizes{}, spareAvailable(sets, goal)
	for _, rs := range order {
		size := max(goal.final[rs], smallestSize(rs, spare))
		if rs == goal.stable {
			size = max(size, neededStablePods(sets, goal))
		}
		next[rs] = min(size, replicas(rs))
		spare -= keptAvailable(rs, replicas(rs)) - keptAvailable(rs, next[rs])
	}
	return next
}

// neededStablePods returns how many pods the stable ReplicaSet has to keep: D - U, minus the
// available pods of the other ReplicaSets. As in scaleDownOld, these pods stay even if they are not
// available. They may recover, and the new pods may never start. For example, D - U is 8, and 3 new
// pods are available. Then 5 stable pods stay.
func neededStablePods(sets replicaSets, goal target) int {
	return goal.keepAvailable - (sum(sets.all(), reliablyAvailable) - reliablyAvailable(goal.stable))
}

// capNewAtMaxPods takes unavailable pods from the new ReplicaSet while the sizes exceed D + S. After
// a scale-down of the Deployment, the available old pods that have to stay may leave no room for
// the whole canary.
func capNewAtMaxPods(d deployment, sets replicaSets, next sizes) {
	excess := sum(sets.all(), func(rs *appsv1.ReplicaSet) int { return next[rs] }) - d.maxPods
	if excess > 0 && sets.new != nil {
		next[sets.new] = min(next[sets.new], max(next[sets.new]-excess, smallestSize(sets.new, 0)))
	}
}

// skipUnchangedWhileBehind leaves out the ReplicaSets that keep their size, while the status of any
// ReplicaSet is out of date. Scaling would rewrite their desired-replicas annotation before their
// size is right, and isRolledOut could mistake a canary for a finished rollout.
func skipUnchangedWhileBehind(sets replicaSets, next sizes) {
	if slices.ContainsFunc(sets.all(), isBehind) {
		maps.DeleteFunc(next, func(rs *appsv1.ReplicaSet, size int) bool { return size == replicas(rs) })
	}
}
