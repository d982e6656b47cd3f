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

// split divides the D pods between the stable ReplicaSet and the new one. It returns no sizes if
// the new ReplicaSet gets all pods.
func split(d deployment, sets replicaSets, rec record, observed Observed, policy Policy) (sizes, *policyCondition) {
	if rec.Aborted {
		return sizes{sets.stable: d.desired}, abortCondition(sets, rec.Cause)
	}
	kept := partition(d.desired, rec, policy)
	final := sizes{sets.stable: kept, sets.new: d.desired - kept}
	switch {
	case sets.new == nil, d.Spec.Paused && kept > 0:
		// No rollout is running, but the Deployment may be scaled. Give all additional pods to the
		// stable ReplicaSet. Kubernetes would give pods to the newest ReplicaSet, which may belong
		// to an aborted rollout.
		left := d.desired - kept
		for _, rs := range slices.Backward(sets.all()) {
			if rs != sets.stable {
				final[rs] = min(left, replicas(rs))
				left -= final[rs]
			}
		}
		final[sets.stable] += left
	case kept == 0:
		return nil, nil
	}
	return final, partitionCondition(d, sets, kept, observed, policy)
}

// converge returns the next sizes on the way to the final sizes, within the limits of a rolling
// update. One ReplicaSet grows if there is room. Otherwise the ReplicaSets shrink.
func converge(d deployment, sets replicaSets, final sizes, undone []plan.Undone) sizes {
	if size, comesFirst := stableGrowsFirst(d, sets, final); comesFirst {
		// Scale no other ReplicaSet yet. It would take the room, and its desired-replicas
		// annotation would no longer show that the Deployment was scaled.
		return sizes{sets.stable: max(replicas(sets.stable), min(size, room(d, sets, sets.stable)))}
	}
	all := plan.RetryLast(sets.all(), undone, plan.Targets)
	growing, size := firstToGrow(d, sets, final, all)
	if growing != nil && !plan.IsRefused(growing, undone) {
		return sizes{growing: size}
	}
	next := shrinkKeepingAvailable(d, sets, final, all)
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
func stableGrowsFirst(d deployment, sets replicaSets, final sizes) (size int, comesFirst bool) {
	isInDoubt := func(rs *appsv1.ReplicaSet) bool {
		// The annotation alone can miss a scale-up: an empty ReplicaSet keeps an old number.
		isScaled := final[rs] > replicas(rs) || final[rs] > 0 && recordsOtherReplicas(d, rs)
		return isScaled && reliablyAvailable(rs) < max(1, replicas(rs))
	}
	others := generic.Without(sets.all(), func(rs *appsv1.ReplicaSet) bool { return rs == sets.stable })
	if sets.stable == nil || final[sets.stable] == 0 || !slices.ContainsFunc(others, isInDoubt) {
		return 0, false
	}
	size = min(neededStablePods(d, sets), d.maxPods-sum(others, replicas))
	return max(size, final[sets.stable]), size > replicas(sets.stable)
}

// stableLacksPods reports whether the stable ReplicaSet has too few pods for minimum availability.
// That happens if its scale-up was refused, or if it had no pods. A new canary then starts without
// pods. Otherwise it could start with its final size, and stableGrowsFirst would miss the scale-up.
func stableLacksPods(d deployment, sets replicaSets) bool {
	return sets.stable != nil && d.updatedReplicas < d.desired && replicas(sets.stable) < neededStablePods(d, sets)
}

// firstToGrow returns the first ReplicaSet that is below its final size and has room to grow, and
// its next size. The ReplicaSet is nil if there is none.
func firstToGrow(d deployment, sets replicaSets, final sizes, order []*appsv1.ReplicaSet) (*appsv1.ReplicaSet, int) {
	for _, rs := range order {
		if size := min(final[rs], room(d, sets, rs)); size > replicas(rs) {
			return rs, size
		}
	}
	return nil, 0
}

// shrinkKeepingAvailable shrinks the ReplicaSets toward their final sizes, as long as D - U
// available pods stay. The first ReplicaSets of the order lose their available pods first.
func shrinkKeepingAvailable(d deployment, sets replicaSets, final sizes, order []*appsv1.ReplicaSet) sizes {
	next, spare := sizes{}, spareAvailable(d, sets)
	for _, rs := range order {
		size := max(final[rs], smallestSize(rs, spare))
		if rs == sets.stable {
			size = max(size, neededStablePods(d, sets))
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
func neededStablePods(d deployment, sets replicaSets) int {
	return d.keepAvailable - (sum(sets.all(), reliablyAvailable) - reliablyAvailable(sets.stable))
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
