package statefulset

import (
	"maps"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/planner/revisions"
	"github.com/kubeplan/kubeplan/plan"
)

// revisionHistory holds the revisions of the pod template. New pods are made from two of them. The
// update revision holds the template of the spec. All pods had the current revision before the
// update.
type revisionHistory struct {
	revisions.Observed
	current, update *appsv1.ControllerRevision // nil if there is none yet
	currentTemplate *corev1.PodTemplateSpec
	isPinned        bool // all new pods get the current revision

	missing        *appsv1.ControllerRevision // the update revision as it has to be created, nil if it exists
	collisionCount *int32
}

// hashLabel holds the hash in the name of a revision.
const hashLabel = "controller.kubernetes.io/hash"

// constructHistory finds the revisions. If the newest revision is equivalent to the template, it is
// the update revision, and no pod is replaced.
func constructHistory(set statefulSet, observed Observed) (revisionHistory, error) {
	data, err := revisions.Data(&set.Spec.Template)
	if err != nil {
		return revisionHistory{}, err
	}
	history := revisionHistory{Observed: revisions.Observe(observed.Revisions, set.owner)}
	history.collisionCount = new(generic.Deref(set.Status.CollisionCount, 0))
	newest := history.All[max(0, len(history.All)-1):]
	matching := newest.Matching(&set.Spec.Template, data)
	if len(matching) == 0 {
		matching = history.All.Matching(&set.Spec.Template, data)
	}
	history.update = matching.Latest()
	if history.update == nil {
		history.prepareRevision(set, data, observed)
	}
	history.current = history.All.Named(set.Status.CurrentRevision)
	if history.current == nil {
		history.current = history.update
	}
	if history.current != history.update {
		history.currentTemplate, _ = revisions.Template(history.current) // if it is damaged, pods are made from the update revision
	}
	return history, nil
}

// prepareRevision builds the update revision for a template that is not in the history. That
// revision may already exist, without its labels or with a former owner: see revisions.NameFor.
func (history *revisionHistory) prepareRevision(set statefulSet, data []byte, observed Observed) {
	nameOf := func(count *int32) string { return revisions.Name(set.Name, revisions.Hash(data, count)) }
	name, count, exists := revisions.NameFor(&set.Spec.Template, data, nameOf, observed.Revisions, observed.Undone, history.collisionCount)
	// If the name is taken, NameFor computes a new name with another hash. As in Kubernetes, the
	// label still has the hash of the first name.
	marked := labels.Merge(set.Spec.Template.Labels, labels.Set{hashLabel: revisions.Hash(data, history.collisionCount)})
	revision := revisions.New(set.owner, name, data, history.All.NextNumber(), marked, maps.Clone(set.Annotations))
	revisions.RecordRequest(&revision.ObjectMeta, &set.Spec.Template)
	history.collisionCount = count
	if exists {
		history.update = revision
	} else {
		history.missing = revision
	}
}

// recordRevision creates the update revision if it is missing. If it exists but is not the newest
// revision, as after a rollback, it gets the next revision number.
func recordRevision(history revisionHistory) plan.Result {
	next := history.All.NextNumber()
	switch {
	case history.missing != nil:
		return plan.Result{Actions: []plan.Action{plan.Create{Object: history.missing}}}
	case history.update != history.All.Latest() && history.update.Revision < next:
		return plan.Result{Actions: []plan.Action{revisions.Renumber(history.update, next)}}
	}
	return plan.Result{}
}

// templateFor returns the template and the revision of a new pod. The template is nil if the
// revision has to be created first.
func (history revisionHistory) templateFor(set statefulSet, found observedPods, ordinal int) (template *corev1.PodTemplateSpec, revision string) {
	switch {
	case history.currentTemplate != nil && (history.isPinned || history.needsCurrentRevision(set, found, ordinal)):
		return history.currentTemplate, history.current.Name
	case history.update == nil:
		return nil, ""
	}
	return &set.Spec.Template, history.update.Name
}

// needsCurrentRevision reports whether the new pod of an ordinal is made from the current revision,
// and not from the update revision. This is true for all pods below the partition.
//
// There is one more case. If a manifest gives only the type RollingUpdate, the API server leaves
// rollingUpdate empty. Kubernetes then counts the other pods of the current revision. If there are
// n, it uses the current revision for the n lowest ordinals. For example, web-0 is evicted while
// web-1 has the current revision and web-2 is updated. Then n is 1, so web-0 is created again with
// its old template.
//
// That rule works only if the update goes from the highest ordinal down. Suppose that a policy
// skips web-2, and the update deletes web-1. Then n is 2, so web-1 would be created again with its
// old template, and deleted again, without end.
func (history revisionHistory) needsCurrentRevision(set statefulSet, found observedPods, ordinal int) bool {
	first := set.partition
	isBare := set.Spec.UpdateStrategy.Type == rollingUpdate && set.Spec.UpdateStrategy.RollingUpdate == nil
	if isBare && set.ordered && hasUsualOrder(set.policy) {
		for _, pod := range found.replicas {
			if pod.DeletionTimestamp == nil && pod.revision == history.current.Name && pod.ordinal != ordinal {
				first++
			}
		}
	}
	return ordinal < first
}

// hasUsualOrder reports whether the policy keeps the update order of Kubernetes. It lists the
// fields that do not affect the order. So a field that is added later counts as a change of the
// order, which is the safe default.
func hasUsualOrder(p Policy) bool {
	return p == Policy{
		Burst: p.Burst, IgnoreMaxUnavailable: p.IgnoreMaxUnavailable, BindClaims: p.BindClaims, GrowClaims: p.GrowClaims,
	}
}

// cleanUpHistory deletes the oldest revisions beyond revisionHistoryLimit. Revisions that pods
// still use stay, and do not count.
func cleanUpHistory(set statefulSet, found observedPods, history revisionHistory) plan.Result {
	limit := int(generic.Deref(set.Spec.RevisionHistoryLimit, 10))
	if limit < 0 {
		return plan.Result{} // Kubernetes accepts a negative limit and keeps all revisions
	}
	isLive := maps.Clone(found.revisions)
	isLive[set.Status.CurrentRevision] = true
	if history.update != nil {
		isLive[history.update.Name] = true
	}
	old := generic.Without(history.All, func(r *appsv1.ControllerRevision) bool { return isLive[r.Name] || r.DeletionTimestamp != nil })
	var deletes []plan.Action
	for _, revision := range old[:max(0, len(old)-limit)] {
		deletes = append(deletes, revisions.Delete(revision, "revisionHistoryLimit is exceeded"))
	}
	return plan.Result{Actions: deletes}
}
