package plantest

import (
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/planner/revisions"
	"github.com/kubeplan/kubeplan/plan"
)

// This file finds the ControllerRevisions that hold the template of a DaemonSet or a StatefulSet.

// ownRevisions returns the revisions that hold the template, and that the workload selects, and
// controls or may adopt.
func (s Snapshot) ownRevisions(selector *metav1.LabelSelector, template *corev1.PodTemplateSpec) []*appsv1.ControllerRevision {
	return generic.Filter(All[*appsv1.ControllerRevision](s), func(revision *appsv1.ControllerRevision) bool {
		isOrphan := metav1.GetControllerOf(revision) == nil && revision.DeletionTimestamp == nil
		return (isOrphan || isControlledBy(revision, s.Workload)) && selects(selector, revision) && s.holds(revision, template)
	})
}

// neededRevision returns the hash of the revision that a workload uses if it has none of its own.
// The collisionCount rises until the name is free, or until the revision of that name holds the
// template. That revision then serves under any owner, as in Kubernetes.
func (s Snapshot) neededRevision(
	template *corev1.PodTemplateSpec, collisions *int32, hashOf func(*int32) string,
) (hash string, exists bool) {
	for {
		hash = hashOf(collisions)
		ref := plan.Ref{Kind: "ControllerRevision", Namespace: s.Workload.GetNamespace(), Name: revisions.Name(s.Workload.GetName(), hash)}
		revision, err := s.Server.Get(ref)
		if err != nil || s.holds(revision.(*appsv1.ControllerRevision), template) {
			return hash, err == nil
		}
		collisions = new(generic.Deref(collisions, 0) + 1)
	}
}

func (s Snapshot) holds(revision *appsv1.ControllerRevision, template *corev1.PodTemplateSpec) bool {
	held, err := revisions.Template(revision)
	return err == nil && s.isSameTemplate(held, template)
}
