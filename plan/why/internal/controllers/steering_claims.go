package controllers

import (
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/plan/why/internal/finding"
	"github.com/kubeplan/kubeplan/plan/why/internal/fix"
	"github.com/kubeplan/kubeplan/plan/why/internal/subject"
)

// whyClaimIsAtRisk answers for a pod that still owns a claim after a canceled scale-down. The
// steering controller does not delete such a pod. A surplus pod is meant to own its claims.
func (s steering) whyClaimIsAtRisk(pod *corev1.Pod) *finding.Finding {
	isPod := func(owner metav1.OwnerReference) bool { return owner.Kind == "Pod" && owner.UID == pod.UID }
	for _, member := range s.members {
		sts, isStatefulSet := member.(*appsv1.StatefulSet)
		if !isStatefulSet || objects.ControllerOf(pod) != sts.UID || !isInRange(sts, pod.Name) {
			continue
		}
		for _, template := range sts.Spec.VolumeClaimTemplates {
			ref := kinds.Ref("PersistentVolumeClaim", pod.Namespace, template.Name+"-"+pod.Name)
			if claim := s.cluster.Get(ref); claim != nil && slices.ContainsFunc(claim.GetOwnerReferences(), isPod) {
				return &finding.Finding{
					Reason:  reasons.ManualActionRequired,
					Culprit: ref,
					Cause:   fmt.Sprintf("pod %s owns its claim %s, so replacing the pod would lose its data", pod.Name, ref.Name),
					Fixes:   fix.Change(pod.Namespace, "edit pvc %s", ref.Name).With("remove the pod from metadata.ownerReferences"),
					// Kubernetes corrects the owner when it finds the pod available.
					Transient: pods.IsReady(pod) && s.cluster.Since(s.lastChange()) <= subject.Late,
				}
			}
		}
	}
	return nil
}
