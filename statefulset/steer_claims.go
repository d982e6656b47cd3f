package statefulset

import (
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/plan"
)

// This file keeps a pod whose deletion could delete its data. With whenScaled: Delete, a surplus pod
// owns its claims. If the scale-down is canceled, the pod owns them until Kubernetes corrects that.

// claimRisk says whether the deletion of a pod in range might delete a claim, and returns that claim
// if the input has it.
func (s steering) claimRisk(pod member) (owned *corev1.PersistentVolumeClaim, isAtRisk bool) {
	p := s.partOf[pod.Pod]
	owned, isKnown := pods.OwnedClaim(pod.Pod, p.set.StatefulSet, func(name string) *corev1.PersistentVolumeClaim {
		return s.claims[types.NamespacedName{Namespace: pod.Namespace, Name: name}]
	})
	return owned, owned != nil || !isKnown && s.correctsOwners[p]
}

func (s steering) mayOwnClaims(pod member) bool {
	_, isAtRisk := s.claimRisk(pod)
	return isAtRisk
}

// mayStillCorrectOwners reports whether Kubernetes may have yet to take the claims from a pod that
// was surplus earlier. Neither the pod nor the StatefulSet shows that. With OrderedReady, Kubernetes
// corrects the owners from the lowest ordinal up, and stops at the first pod that is not available.
// It writes the status afterward. So if the status counts all pods as available, Kubernetes has
// reached each pod. The pods alone are no proof: Kubernetes may not have seen yet that the last one
// is available.
func mayStillCorrectOwners(set statefulSet, found observedPods) bool {
	if !set.ordered || !set.claimsGoWithPod {
		return false
	}
	status, desired := set.Status, int32(set.end-set.start)
	// Kubernetes also stops at a terminating pod, which availableReplicas may count. But
	// updatedReplicas does not count that pod, so it shows that a status is older than the new pod.
	updated := generic.Filter(found.replicas, func(pod member) bool { return pod.revision == status.UpdateRevision })
	isCounted := status.Replicas == desired && status.AvailableReplicas == desired &&
		int(status.UpdatedReplicas) == len(updated)
	return !isCounted || !isSettled(set, found)
}

// waitForClaimOwners says why a pod that may own its claims is not deleted. The Wait has no Delete,
// because a program that carried it out could lose the data.
func (s steering) waitForClaimOwners(pod member) plan.Wait {
	p := s.partOf[pod.Pod]
	owned, _ := s.claimRisk(pod)
	switch {
	case pod.ready && s.correctsOwners[p]:
		return waitFor(plan.WaitController, pod.Pod,
			"pod %s may still own its claims until the status of StatefulSet %s counts all pods as available",
			pod.Name, p.set.Name)
	case owned != nil:
		return waitFor(plan.WaitPerson, pod.Pod, "pod %s owns its claim %s, so deleting the pod would delete its data. "+
			"Remove the pod from metadata.ownerReferences: %s edit pvc %[2]s", pod.Name, owned.Name, kubectlFor(p.set))
	}
	return waitFor(plan.WaitPerson, pod.Pod,
		"delete pod %s yourself if none of its claims has the pod in metadata.ownerReferences: "+
			"with OrderedReady and whenScaled: Delete, a pod that is not ready may still own its claims", pod.Name)
}
