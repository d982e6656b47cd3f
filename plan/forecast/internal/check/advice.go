package check

import (
	"cmp"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/input/release"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/words"
	"github.com/kubeplan/kubeplan/plan/snapshot"
)

// A fix that deletes an object has to work, and has to name what is lost. TestAdviceIsTrue carries
// out each of them.

// holdsData reports whether data may be deleted with an object.
func holdsData(ref plan.Ref) bool {
	return ref.Kind == "CustomResourceDefinition" || ref.Kind == "Namespace" || strings.HasPrefix(ref.Kind, "PersistentVolume")
}

const keepData = "Keep the old value. Do not delete the object without a backup, because its data may be deleted too."

// fixForImmutable says how to get past an immutable field.
func fixForImmutable(observed *snapshot.Cluster, step *release.Step) string {
	if holdsData(step.Ref) {
		return keepData
	}
	desired, _ := release.Decode(step.Manifest) // without it, the general fix is still true
	old, wasSet := step.Live.(*appsv1.StatefulSet)
	next, isSet := desired.(*appsv1.StatefulSet)
	if !wasSet || !isSet {
		obj := cmp.Or(step.Live, desired)
		return keepOrDelete(retainFirst(observed, obj), "the object") + lossOf(obj)
	}
	fix := replaceSet(observed, next, old)
	lost := uncovered(claimTemplateNames(old), claimTemplateNames(next))
	if len(lost) > 0 {
		fix += " The new pods lack the data of the volumeClaimTemplate " + words.Some(lost) + ", so make a backup."
	}
	if len(lost) < len(old.Spec.VolumeClaimTemplates) {
		fix += " Existing PVCs keep their size and their StorageClass."
	}
	return fix
}

// replaceSet says how to replace a StatefulSet. Its pods stay if that is possible.
func replaceSet(observed *snapshot.Cluster, next, old *appsv1.StatefulSet) string {
	safeSteps := keepReplicasFirst(next, old)
	if canAdoptPods(next, old) {
		safeSteps = append(retainVolumesFirst(observed, old), safeSteps...) // a rollout may follow
		return keepOrDelete(safeSteps, "the StatefulSet with --cascade=orphan") + " The new StatefulSet adopts the running pods."
	}
	return keepOrDelete(append(retainFirst(observed, old), safeSteps...), "the object") + lossOf(old)
}

// keepOrDelete puts the safe steps before the deletion, because people act while they read.
func keepOrDelete(safeSteps []string, what string) string {
	deletion := "delete " + what + " before you apply the change."
	if len(safeSteps) == 0 {
		return "Keep the old value, or " + deletion
	}
	return "Keep the old value, or take these steps. " + inOrder(append(safeSteps, "Then "+deletion))
}

// inOrder joins one or more steps, of which the first keeps data. Each begins with a verb.
func inOrder(steps []string) string {
	all := strings.Join(steps, " ")
	return "First " + strings.ToLower(all[:1]) + all[1:]
}

// canAdoptPods reports whether a StatefulSet can take over the pods of its predecessor. Pods that it
// does not select would keep the names that it needs. Kubernetes can give an existing pod neither
// another DNS name nor another volume.
func canAdoptPods(next, old *appsv1.StatefulSet) bool {
	return objects.Selects(next.Spec.Selector, old.Spec.Template.Labels) &&
		next.Spec.ServiceName == old.Spec.ServiceName &&
		len(uncovered(claimTemplateNames(next), claimTemplateNames(old))) == 0
}

func claimTemplateNames(set *appsv1.StatefulSet) (names []string) {
	for _, template := range set.Spec.VolumeClaimTemplates {
		names = append(names, template.Name)
	}
	return names
}

// lossOf continues a fix with what the deletion of an object costs. The object may be nil.
func lossOf(obj plan.Object) string {
	const down = " That deletes all its pods, so the workload is down until the new pods are ready."
	switch obj := obj.(type) {
	case *appsv1.StatefulSet, *appsv1.Deployment, *appsv1.ReplicaSet, *appsv1.DaemonSet:
		return down
	case *batchv1.Job:
		return " That deletes all its pods with their logs, and the Job runs again."
	case *corev1.Service:
		if obj.Spec.Type == corev1.ServiceTypeLoadBalancer {
			return " That deletes its load balancer, and the new one usually gets another address."
		}
		return " The Service then loses its address and any node ports that the manifest does not name."
	case *corev1.Secret, *corev1.ConfigMap:
		return " Keys that are not in the manifest are lost, and running pods may keep the old values."
	}
	return ""
}
