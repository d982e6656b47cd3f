package replicaset

import (
	"fmt"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/planner/names"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/internal/planner/refusals"
	"github.com/kubeplan/kubeplan/internal/text"
	"github.com/kubeplan/kubeplan/plan"
)

// toAdopt returns the orphans to adopt. If pods are missing, it leaves out the orphans whose
// adoption the API server has refused. Otherwise these orphans would count as replicas, and no pod
// would be created in their place. If no pod is missing, the plan tries to adopt them again.
func toAdopt(rs replicaSet, found observedPods, undone []plan.Undone) []*corev1.Pod {
	refused := refusals.Of[plan.Action](undone)
	adoptable := generic.Without(found.orphans, func(pod *corev1.Pod) bool { return refused.Has(pod) })
	if len(found.active)+len(adoptable) < rs.replicas {
		return adoptable
	}
	return found.orphans
}

// createMissing creates the pods that are missing. An orphan counts as a replica, because its
// adoption may succeed.
func createMissing(rs replicaSet, found observedPods, observed Observed) plan.Result {
	missing := rs.replicas - len(found.active) - len(found.orphans)
	if missing <= 0 || plan.NamespaceTerminating(observed.Undone...) {
		return plan.Result{}
	}
	var creates []plan.Action
	generator := names.NewGenerator(rs, observed.Pods, observed.Undone)
	for range min(missing, rs.burst) {
		name := generator.Name(pods.NamePrefix(rs))
		creates = append(creates, pods.Create(pods.FromTemplate(&rs.Spec.Template, rs, name, rs.owner.Reference())))
	}
	return plan.Result{Actions: creates}
}

// deleteSurplus deletes pods if there are more than spec.replicas. It never deletes a kept pod.
func deleteSurplus(rs replicaSet, found observedPods, observed Observed) plan.Result {
	count := len(found.active) - max(rs.replicas, len(found.kept))
	if count <= 0 {
		return plan.Result{}
	}
	victims := chooseVictims(rs, generic.Without(found.active, rs.keeps), found.kept, count, observed)
	victims = refusals.Last[plan.Action](victims, observed.Undone)

	var deletes []plan.Action
	exist := text.Phrase(len(found.active), "pod exists", "pods exist")
	reason := fmt.Sprintf("%s, %s desired", exist, text.Phrase(rs.replicas, "is", "are"))
	for _, pod := range victims[:min(count, rs.burst)] {
		deletion := pods.Delete(pod, reason)
		// The pod may match Keep by now. With a resourceVersion, the API server does not delete a
		// pod that has changed since it was observed.
		if rs.keepText != "" {
			deletion.ResourceVersion = pod.ResourceVersion
		}
		deletes = append(deletes, deletion)
	}
	return plan.Result{Actions: deletes}
}

// chooseVictims returns count of the candidates, in the order in which they are deleted. kept are
// the other active pods of the ReplicaSet.
func chooseVictims(rs replicaSet, candidates, kept []*corev1.Pod, count int, observed Observed) []*corev1.Pod {
	podsOnNode := countByNode(observed.Pods, rs.ReplicaSet, observed.Siblings)
	if rs.scaleDown == "" {
		return firstToDelete(candidates, count, podsOnNode, observed.Now)
	}
	sorted := firstToDelete(candidates, len(candidates), podsOnNode, observed.Now)
	return rs.scaleDown.reorder(sorted, kept, count, observed.Now)
}
