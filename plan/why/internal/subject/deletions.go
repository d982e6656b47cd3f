package subject

import (
	"fmt"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/why/internal/fix"
)

// DeletePods makes each command that deletes pods, so that none lacks the warnings about their data.
// The other arguments are those of [fix.Change].
func (cluster *Cluster) DeletePods(deleted []*corev1.Pod, namespace, format string, args ...any) fix.Commands {
	return fix.Change(namespace, format, args...).Warn(cluster.DataWarnings(deleted...))
}

// Delete returns the command that deletes an object by its name.
func (cluster *Cluster) Delete(object plan.Ref) fix.Commands {
	var deleted []*corev1.Pod
	if pod, isPod := cluster.Get(object).(*corev1.Pod); isPod {
		deleted = append(deleted, pod)
	}
	return cluster.DeletePods(deleted, object.Namespace, "delete %s %s", strings.ToLower(object.Kind), object.Name)
}

// Delete returns the command that deletes the pod.
func (p Pod) Delete() fix.Commands { return p.Cluster.Delete(p.Ref("Pod", p.Name)) }

// DataWarnings says how to keep the data that would be deleted together with some pods.
func (cluster *Cluster) DataWarnings(deleted ...*corev1.Pod) (warnings []string) {
	for _, pod := range deleted {
		p := cluster.Examine(pod)
		sts, isStatefulSet := p.Workload.(*appsv1.StatefulSet)
		if !isStatefulSet || !IsInRange(sts, pod.Name) {
			continue // a surplus pod is meant to own its claims
		}
		if claim, _ := pods.OwnedClaim(pod, sts, p.Claim); claim != nil {
			warnings = append(warnings, fmt.Sprintf(
				"Deleting pod %s also deletes PVC %s, so first remove the pod from the ownerReferences of its PVCs", pod.Name, claim.Name))
		}
	}
	return warnings
}
