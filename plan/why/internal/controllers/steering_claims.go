package controllers

import (
	"fmt"
	"strings"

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
	"github.com/kubeplan/kubeplan/plan/why/internal/words"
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
		if !isStatefulSet || objects.ControllerOf(pod) != sts.UID || !isInRange(sts, pod.Name) {
			continue // a surplus pod is meant to own its claims
		}
		if claim, _ := pods.OwnedClaim(pod, sts, find); claim != nil {
			return &finding.Finding{
				Reason:  reasons.ManualActionRequired,
				Culprit: plan.RefTo(claim),
				Cause:   fmt.Sprintf("pod %s owns its claim %s, so replacing the pod would lose its data", pod.Name, claim.Name),
				Fixes:   fix.Change(pod.Namespace, "edit pvc %s", claim.Name).With("remove the pod from metadata.ownerReferences"),
				// Kubernetes corrects the owner when it finds the pod available.
				Transient: pods.IsReady(pod) && s.cluster.Since(s.lastChange()) <= subject.Late,
			}
		}
	}
	return nil
}

// WarnOfOwnedClaims says if a command deletes a pod that still owns a claim after a canceled
// scale-down. The statement says it too, because it is also shown without the commands.
func WarnOfOwnedClaims(cluster *subject.Cluster, found *finding.Finding) {
	for i, command := range found.Fixes {
		args := command.Args // kubectl -n NAMESPACE delete pod, and a name or the selector of a revision
		if len(args) < 6 || args[3] != "delete" || args[4] != "pod" {
			continue
		}
		for _, pod := range objects.List[*corev1.Pod](cluster, args[2]) {
			const revision = appsv1.StatefulSetRevisionLabel
			if last := args[len(args)-1]; last != pod.Name && last != revision+"="+pod.Labels[revision] {
				continue
			}
			p := cluster.Examine(pod)
			sts, isStatefulSet := p.Workload.(*appsv1.StatefulSet)
			if !isStatefulSet || !isInRange(sts, pod.Name) {
				continue // a surplus pod is meant to own its claims
			}
			if claim, _ := pods.OwnedClaim(pod, sts, p.Claim); claim != nil {
				warning := fmt.Sprintf("Deleting pod %s also deletes PVC %s, so first remove the pod from the ownerReferences of its PVCs", pod.Name, claim.Name)
				for _, said := range []*string{&found.Statement, &found.Fixes[i].Note} {
					if !strings.Contains(*said, warning) { // the finding may come from the answer about a part
						*said = words.Sentences(*said, warning)
					}
				}
			}
		}
	}
}
