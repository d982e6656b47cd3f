package rollout

import (
	appsv1 "k8s.io/api/apps/v1"

	"github.com/kubeplan/kubeplan/plan"
)

// target is what the Deployment should reach. Without a policy, the new ReplicaSet gets all D pods,
// D - U pods stay available, and the other fields are zero.
type target struct {
	pods          int // how many pods should run: D, and the replacements for a drain
	updated       int // how many of them the new ReplicaSet gets
	keepAvailable int // how many available pods a scale-down has to leave

	// final are the sizes at which a policy stops the rollout. A ReplicaSet that is not listed gets
	// no pods. If final is nil, the rules of Kubernetes decide.
	final sizes
	// stable is the ReplicaSet to which a policy may return pods, so it is never deleted.
	stable *appsv1.ReplicaSet
	// awaitStable is true if the stable ReplicaSet has to be adopted first, even after a refusal.
	awaitStable bool
	// unsteady is how many ready pods do not replace stable pods yet.
	unsteady int
	// record becomes the annotation kubeplan.io/rollout of the new ReplicaSet.
	record record
	// condition says why a policy stops the rollout.
	condition *policyCondition
	// finished is an old ReplicaSet that is rolled out and still has its record.
	finished *appsv1.ReplicaSet
	// waits has the Waits that only a policy can explain, and the time when the target can change.
	waits plan.Result
}

// applyPolicy returns the target. No later step reads the policy, so you can skip the files
// policy*.go if you use none.
func applyPolicy(d deployment, sets replicaSets, observed Observed, policy Policy) target {
	goal := target{pods: d.desired, updated: d.desired, keepAvailable: d.minAvailable}
	if d.recreate {
		policy, goal.keepAvailable = Policy{}, 0
	}
	goal.finished = finishedWithRecord(d, sets, policy) // an earlier policy may have left a record
	goal.record, goal.stable = findStable(d, sets, policy)
	goal.awaitStable = isStableOrphaned(d, sets, policy)
	isRollingOut := goal.stable != nil && goal.stable != sets.new
	if isRollingOut {
		goal.watchDeadline(d, sets, policy)
	}
	switch {
	case goal.record.Aborted:
		goal.abort(sets)
	case isRollingOut:
		goal.split(d, sets, observed, policy)
	case goal.stable != nil:
		goal.revert(d, sets, policy)
	}
	if size, isListed := goal.final[goal.stable]; isListed && replicas(goal.stable) > size {
		goal.countUnsteady(d, sets)
	}
	if policy.SurgeOnDrain {
		goal.surgeOnDrain(d, sets, observed)
	}
	if policy.MakeRoomAfter.Duration > 0 {
		goal.makeRoom(d, sets, observed, policy.MakeRoomAfter.Duration)
	}
	if goal.condition == nil && d.podReplacement == TerminationComplete {
		goal.condition = terminationCondition(d, sets, goal)
	}
	return goal
}
