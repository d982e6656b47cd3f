package rollout

import (
	"cmp"
	"encoding/json"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/planner/revisions"
	"github.com/kubeplan/kubeplan/plan"
)

// record is what Partition and AbortOnDeadline have to remember of a rollout. The sizes of the
// ReplicaSets are not enough, because the Deployment may be scaled to 0. The record is an
// annotation of the new ReplicaSet, so it is written in the same request as the size. It is removed
// when the ReplicaSet is rolled out. Clusters store this JSON: add fields, and never change one.
type record struct {
	// Revision is the revision whose rollout this is. After an undo the ReplicaSet has a higher
	// revision, and a new rollout begins.
	Revision int64 `json:"revision"`
	// Stable is the name of the ReplicaSet that was last rolled out. It is empty if no revision has
	// been rolled out yet.
	Stable string `json:"stable"`
	// Undo is true for a rollback to a ReplicaSet that was rolled out before. The Partition does
	// not apply to such a rollback.
	Undo    bool `json:"undo,omitempty"`
	Aborted bool `json:"aborted,omitempty"`
	// Cause says why the new pods were not ready at the abort. No other object shows the cause
	// after the pods are gone.
	Cause string `json:"cause,omitempty"`
	// Since is when the new pods last made progress, and Available is how many were available then.
	// Since is zero while no new pod is unavailable.
	Since     time.Time `json:"since,omitzero"`
	Available int       `json:"available,omitempty"`
}

// isFirst reports whether no revision was rolled out before this one.
func (r record) isFirst() bool { return r.Revision != 0 && r.Stable == "" }

func (r record) String() string {
	data, _ := json.Marshal(r) // it has only numbers, a name, and a time from a clock or from JSON
	return string(data)
}

// recordOf returns the record of a ReplicaSet. The record is zero if the annotation is missing or
// invalid.
func recordOf(rs *appsv1.ReplicaSet) (r record) {
	if rs == nil || json.Unmarshal([]byte(rs.Annotations[revisions.RolloutAnnotation]), &r) != nil {
		return record{}
	}
	return r
}

func needsStable(policy Policy) bool {
	return policy.AbortOnDeadline || policy.Partition != intstr.IntOrString{}
}

// isStableOrphaned reports whether a rollout needs a stable ReplicaSet that is an orphan, as after
// a restore. That ReplicaSet must not count as deleted, or the canary would get all pods.
func isStableOrphaned(d deployment, sets replicaSets, policy Policy) bool {
	if !needsStable(policy) || len(sets.orphans) == 0 {
		return false
	}
	// A Deployment with pods, or with a ReplicaSet for its template, goes by its own history. An
	// orphan may be left over from another Deployment, or the Deployment has gone on without it.
	// The exception is an adopted canary, whose record is outdated if an orphan has replaced it.
	history, own := sets.all(), recordOf(sets.new)
	isAdoptedCanary := own.Revision != 0 && !own.Undo && sets.new.CreationTimestamp.Before(&d.CreationTimestamp)
	if (sets.new == nil || isAdoptedCanary) && len(sets.active()) == 0 {
		history = slices.Concat(history, sets.orphans)
	}
	latest := slices.MaxFunc(history, oldestRevisionFirst)
	rec := recordOf(latest)
	if rec.Revision == 0 { // no rollout was in progress
		return slices.Contains(sets.orphans, latest) && isWorkingPredecessor(d, latest)
	}
	isStable := func(rs *appsv1.ReplicaSet) bool { return rs.Name == rec.Stable }
	return !rec.isFirst() && !isRolledOut(d, sets, latest, policy) && slices.ContainsFunc(sets.orphans, isStable)
}

// isWorkingPredecessor reports whether an orphan runs another template for an earlier Deployment of
// the same name. A wait for a foreign or a broken orphan could leave the application without pods.
func isWorkingPredecessor(d deployment, orphan *appsv1.ReplicaSet) bool {
	hasOurName := orphan.Name == replicaSetName(d, orphan.Labels[appsv1.DefaultDeploymentUniqueLabelKey])
	withTemplate, _ := splitByTemplate(d.Deployment, []*appsv1.ReplicaSet{orphan})
	return hasOurName && withTemplate == nil && orphan.Status.AvailableReplicas > 0
}

// findStable returns the record of the current rollout, and the stable ReplicaSet. In a rollback to
// the stable revision, that is the new ReplicaSet. The ReplicaSet is nil in these cases:
//
//   - The policy needs no stable ReplicaSet.
//   - No rollout is in progress.
//   - No revision has been rolled out yet.
//   - A user has deleted the stable ReplicaSet, and no other can take its place. If the rollout was
//     aborted, findStable still returns the record of the abort.
func findStable(d deployment, sets replicaSets, policy Policy) (record, *appsv1.ReplicaSet) {
	if !needsStable(policy) || hasBegun(sets) && isRolledOut(d, sets, sets.new, policy) {
		return record{}, nil
	}
	stored, first := recordOf(sets.new), record{Revision: newRevision(sets)}
	if stored.Revision != first.Revision {
		stored = record{} // it belongs to an earlier rollout of the same template
	}
	if stored.isFirst() {
		return first, nil
	}
	if stable := sets.named(stored.Stable); stable != nil && stable != sets.new {
		return stored, stable
	}

	// A rollout begins, the policy was added during the rollout, or the stable ReplicaSet is gone.
	var abort record
	if policy.AbortOnDeadline && stored.Aborted {
		abort = stored
	}
	previous := mostAvailable(sets.old)
	if previous == nil && sets.new == nil {
		// Record that this is the first revision. Otherwise, if its pods never become available, it
		// would look like a revision that was rolled out and failed later. The next rollout would
		// then use it as the stable revision.
		return first, nil
	}
	// A policy that is added during a rollout must not bring back a revision that is already replaced.
	if previous == nil || hasBegun(sets) && replicas(previous) == 0 {
		return abort, nil
	}
	switch stable := stableOf(d, sets, previous, policy); {
	case stable == nil && !recordOf(previous).Aborted && !abort.Aborted:
		return first, nil
	case stable == nil && sets.new == nil:
		// The abort of the previous revision holds until the new ReplicaSet exists. Otherwise a
		// paused Deployment would give pods to the aborted revision.
		return recordOf(previous), nil
	case stable == nil:
		return abort, nil
	case stable == sets.new: // a rollback to the stable revision is neither held nor aborted
		return record{}, stable
	default:
		return newRecord(d, sets, stable, abort), stable
	}
}

// newRevision is the revision that the new ReplicaSet has, or gets with its next write.
func newRevision(sets replicaSets) int64 {
	return revisionNumber(sets.old, cmp.Or(sets.new, &appsv1.ReplicaSet{}))
}

// hasBegun reports whether the new ReplicaSet has the highest revision. After a rollback it has an
// old revision, and an old record, until its first write.
func hasBegun(sets replicaSets) bool {
	return sets.new != nil && revisions.NumberOf(sets.new) == newRevision(sets)
}

// stableOf returns the stable ReplicaSet for a rollout that replaces the old ReplicaSet rs. That is
// rs itself, unless the rollout of rs is unfinished. For example, v1 is stable, v2 is a canary, and
// the template changes to v3. Then stableOf returns v1 for v2. Otherwise the canary v2 would become
// the stable revision. stableOf returns nil if no revision is known to work.
func stableOf(d deployment, sets replicaSets, rs *appsv1.ReplicaSet, policy Policy) *appsv1.ReplicaSet {
	rec := recordOf(rs)
	if hasFinished(d, sets, rs, policy) {
		return rs
	}
	if rec.Revision == 0 && hasTimedOut(d.Status, rs) && rs.Status.AvailableReplicas == 0 {
		return nil // its rollout has failed before the policy was added
	}
	if rec.Revision != revisions.NumberOf(rs) {
		return rs
	}
	if stable := sets.named(rec.Stable); stable != nil || rec.Aborted || rec.isFirst() {
		return stable
	}
	return rs
}

// finishedWithRecord returns an old ReplicaSet that has finished its rollout and still has the
// record of that rollout, or nil. That happens if the template changes before a plan has seen the
// ReplicaSet rolled out, for example while the host is down.
//
// The record has to be removed before anything is scaled. Afterward the sizes no longer show that
// the rollout has finished. The revision would look like an unfinished canary: an abort would go
// back to the revision before it, and the Partition would apply to a rollback.
func finishedWithRecord(d deployment, sets replicaSets, policy Policy) *appsv1.ReplicaSet {
	for _, rs := range sets.old {
		// Skip an empty ReplicaSet: a refusal to update it must not stop the Deployment.
		if replicas(rs) > 0 && recordOf(rs).Revision != 0 && hasFinished(d, sets, rs, policy) {
			return rs
		}
	}
	return nil
}

func removeRecord(rs *appsv1.ReplicaSet) plan.Result {
	after := rs.DeepCopy()
	delete(after.Annotations, revisions.RolloutAnnotation)
	return plan.Result{Actions: []plan.Action{plan.Update{Before: rs.DeepCopy(), After: after}}}
}

// hasFinished reports whether an old ReplicaSet is rolled out, or a later rollout has recorded it
// as the stable one.
func hasFinished(d deployment, sets replicaSets, rs *appsv1.ReplicaSet, policy Policy) bool {
	return isRolledOut(d, sets, rs, policy) || slices.ContainsFunc(sets.all(), func(other *appsv1.ReplicaSet) bool {
		rec := recordOf(other)
		return rec.Stable == rs.Name && rec.Revision > revisions.NumberOf(rs)
	})
}

// newRecord returns the record of a rollout that has none, or whose stable ReplicaSet is gone. abort
// is its stored record, if the rollout was aborted.
func newRecord(d deployment, sets replicaSets, stable *appsv1.ReplicaSet, abort record) record {
	last := recordOf(sets.new) // it may be of an earlier rollout of the same template
	hasNoRecord := last.Revision == 0
	isRollback := sets.new != nil && (!hasBegun(sets) || sets.new.Annotations[revisions.FormerNumbersAnnotation] != "")
	// If the policy is added to a rollout that has already timed out, abort it at once.
	timedOutBefore := hasBegun(sets) && hasNoRecord && hasTimedOut(d.Status, sets.new)
	return record{
		Revision: newRevision(sets),
		Stable:   stable.Name,
		Undo:     isRollback && (hasNoRecord || last.Undo), // a record is removed when its revision is rolled out
		Aborted:  abort.Aborted || timedOutBefore,
		Cause:    abort.Cause,
	}
}

// named returns the ReplicaSet of a name, or nil. A ReplicaSet that is being deleted creates no
// pods, so it does not count.
func (sets replicaSets) named(name string) *appsv1.ReplicaSet {
	for _, rs := range sets.all() {
		if rs.Name == name && !isDeleted(rs) {
			return rs
		}
	}
	return nil
}

// mostAvailable returns the ReplicaSet with the most available pods, or else with the most pods, or
// else with the highest revision. It returns nil if there is none.
func mostAvailable(list []*appsv1.ReplicaSet) *appsv1.ReplicaSet {
	list = generic.Without(list, isDeleted)
	if len(list) == 0 {
		return nil
	}
	return slices.MaxFunc(list, func(a, b *appsv1.ReplicaSet) int {
		return cmp.Or(
			cmp.Compare(keptAvailable(a, replicas(a)), keptAvailable(b, replicas(b))),
			cmp.Compare(replicas(a), replicas(b)),
			oldestRevisionFirst(a, b),
		)
	})
}

// isRolledOut reports whether a ReplicaSet has replaced all others, and has minimum availability.
// It does not require all pods to be available. Otherwise one pod that never starts would keep the
// revision from becoming stable.
//
// The size is compared with the D for which the ReplicaSet was last scaled, not with the current D.
// For example, a canary has 1 of 10 pods, and a user scales the Deployment to 1. The canary now has
// D pods, but it is not rolled out.
func isRolledOut(d deployment, sets replicaSets, rs *appsv1.ReplicaSet, policy Policy) bool {
	desired, ok := numberIn(rs, revisions.DesiredReplicasAnnotation)
	if !ok {
		desired = d.desired
	}
	hasAllPods := desired > 0 && replicas(rs) >= desired && replicas(rs) == sum(sets.all(), replicas)
	isAvailable := reliablyAvailable(rs) >= max(1, min(d.minAvailable, desired))
	return hasAllPods && isAvailable && !stableIsOnlyScaledToZero(sets, recordOf(rs), desired, policy)
}

// stableIsOnlyScaledToZero reports whether the stable ReplicaSet is empty only because the
// Deployment was scaled to 0: with the desired number of pods, the policy would keep some pods
// there. In that scale-down, the update of the stable ReplicaSet can succeed while the update of
// the canary fails. The canary then has all remaining pods, and after a drain it may even have D
// pods. Without this check, the canary would count as rolled out.
func stableIsOnlyScaledToZero(sets replicaSets, rec record, desired int, policy Policy) bool {
	stable := sets.named(rec.Stable)
	keepsPods := rec.Aborted && policy.AbortOnDeadline || partition(desired, rec, policy) > 0
	return stable != nil && keepsPods && stable.Annotations[revisions.DesiredReplicasAnnotation] == "0"
}
