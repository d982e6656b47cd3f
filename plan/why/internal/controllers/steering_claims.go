package controllers

import (
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/why/internal/finding"
	"github.com/kubeplan/kubeplan/plan/why/internal/fix"
	"github.com/kubeplan/kubeplan/plan/why/internal/subject"
)

// explainOwnedClaim names the claim for which steering keeps a pod, and asks a person. A Wait names
// only the pod.
func (s steering) explainOwnedClaim(wait plan.Wait) *finding.Finding {
	pod, isPod := s.cluster.Get(wait.Object).(*corev1.Pod)
	if !isPod || wait.For != plan.WaitPerson || !s.isOutdated(pod) || !pods.IsActive(pod) {
		return nil
	}
	find := func(name string) *corev1.PersistentVolumeClaim {
		claim, _ := s.cluster.Get(kinds.Ref("PersistentVolumeClaim", pod.Namespace, name)).(*corev1.PersistentVolumeClaim)
		return claim
	}
	for _, member := range s.members {
		sts, isStatefulSet := member.(*appsv1.StatefulSet)
		if !isStatefulSet || objects.ControllerOf(pod) != sts.UID || !objects.IsInRange(sts, pod.Name) {
			continue // a surplus pod is meant to own its claims
		}
		if claim, _ := pods.OwnedClaim(pod, sts, find); claim != nil {
			return &finding.Finding{
				Reason:  reasons.ManualActionRequired,
				Culprit: plan.RefTo(claim),
				Cause:   fmt.Sprintf("pod %s owns its claim %s, so replacing the pod would lose its data", pod.Name, claim.Name),
				Fixes: fix.Change(pod.Namespace, "edit pvc %s", claim.Name).
					With("remove the pod from metadata.ownerReferences").
					Warn(s.cluster.Examine(pod).TerminatingClaimWarnings()), // after the edit, steering deletes the pod
				// Kubernetes corrects the owner when it finds the pod available.
				Transient: pods.IsReady(pod) && s.cluster.Since(s.lastChange()) <= subject.Late,
			}
		}
	}
	return nil
}
