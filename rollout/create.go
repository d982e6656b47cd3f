package rollout

import (
	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/kubeplan/kubeplan/internal/planner/revisions"
	"github.com/kubeplan/kubeplan/internal/planner/speccheck"
	"github.com/kubeplan/kubeplan/internal/planner/templates"
	"github.com/kubeplan/kubeplan/plan"
)

// createNewReplicaSet creates the ReplicaSet of the current template. The name depends on the
// returned collisionCount, so the caller has to store that number in the status.
func createNewReplicaSet(
	d deployment, sets replicaSets, goal target, observed Observed,
) (next plan.Result, collisionCount *int32) {
	hashOf := templates.Hashes(&d.Spec.Template)
	nameOf := func(collisionCount *int32) string { return replicaSetName(d, hashOf(collisionCount)) }
	name, collisionCount := revisions.FreeName(nameOf, observed.ReplicaSets, observed.Undone, d.Status.CollisionCount)

	rs := newReplicaSet(d, name, hashOf(collisionCount))
	revisions.RecordRequest(&rs.ObjectMeta, &d.Spec.Template)
	size := min(goal.updated, room(d, sets, nil))
	if goal.stable != nil && goal.updated < d.desired && replicas(goal.stable) < minStablePods(d, sets, goal) {
		size = 0 // a canary must not take the room that the stable revision needs
	}
	setReplicas(d, rs, size)
	syncMetadata(d, sets.old, goal.record, rs)
	events := scalingEvents(rs, 0, size)
	events.Refused = plan.Warning(reasonCreateError, "Failed to create new replica set %q: ", name)
	return plan.Result{
		Actions: []plan.Action{plan.Create{Object: rs, Events: events}},
		Events:  speccheck.IgnoredScheduling(d.Spec),
	}, collisionCount
}

func replicaSetName(d deployment, hash string) string {
	room := max(0, validation.DNS1123SubdomainMaxLength-len(hash)-1)
	return d.Name[:min(len(d.Name), room)] + "-" + hash
}

// newReplicaSet returns the ReplicaSet of the current template. The hash is in its selector and in
// the labels of its pods, so that no other ReplicaSet selects them.
func newReplicaSet(d deployment, name, hash string) *appsv1.ReplicaSet {
	template := *d.Spec.Template.DeepCopy()
	metav1.SetMetaDataLabel(&template.ObjectMeta, appsv1.DefaultDeploymentUniqueLabelKey, hash)
	return &appsv1.ReplicaSet{
		TypeMeta: metav1.TypeMeta{APIVersion: "apps/v1", Kind: "ReplicaSet"},
		ObjectMeta: metav1.ObjectMeta{
			Namespace:       d.Namespace,
			Name:            name,
			Labels:          template.DeepCopy().Labels,
			OwnerReferences: []metav1.OwnerReference{d.owner.Reference()},
		},
		Spec: appsv1.ReplicaSetSpec{
			Selector: metav1.CloneSelectorAndAddLabel(d.Spec.Selector, appsv1.DefaultDeploymentUniqueLabelKey, hash),
			Template: template,
		},
	}
}
