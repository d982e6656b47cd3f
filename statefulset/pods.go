package statefulset

import (
	"slices"
	"strconv"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/plan"
)

// newPod returns the pod of an ordinal: the template with the name, the host name, the labels and
// the volumes of this ordinal.
func newPod(set statefulSet, template *corev1.PodTemplateSpec, revision string, ordinal int) *corev1.Pod {
	pod := pods.FromTemplate(template, set, set.podName(ordinal), set.owner.Reference())
	pod.Spec.Hostname = pod.Name
	pod.Spec.Subdomain = set.Spec.ServiceName
	setIdentity(pod, ordinal)
	metav1.SetMetaDataLabel(&pod.ObjectMeta, appsv1.StatefulSetRevisionLabel, revision)

	for _, template := range slices.Backward(set.Spec.VolumeClaimTemplates) {
		others := slices.DeleteFunc(pod.Spec.Volumes, func(v corev1.Volume) bool { return v.Name == template.Name })
		claim := &corev1.PersistentVolumeClaimVolumeSource{ClaimName: claimName(template.Name, pod.Name)}
		pod.Spec.Volumes = slices.Insert(others, 0, corev1.Volume{Name: template.Name, VolumeSource: corev1.VolumeSource{PersistentVolumeClaim: claim}})
	}
	return pod
}

func setIdentity(pod *corev1.Pod, ordinal int) {
	metav1.SetMetaDataLabel(&pod.ObjectMeta, appsv1.StatefulSetPodNameLabel, pod.Name)
	metav1.SetMetaDataLabel(&pod.ObjectMeta, appsv1.PodIndexLabel, strconv.Itoa(ordinal))
}

// repairLabels restores the labels by which Services and users select a single pod. Finished pods
// are skipped, because they will be replaced.
func repairLabels(set statefulSet, found observedPods, undone []plan.Undone) plan.Result {
	var updates []plan.Action
	// The order of these refusals decides which pod the next plan tries to delete.
	for _, pod := range refusedLast(found.replicas, undone) {
		if pod.Labels[appsv1.StatefulSetPodNameLabel] == pod.Name || pods.IsFinished(pod.Pod) {
			continue
		}
		after := pod.DeepCopy()
		setIdentity(after, pod.ordinal)
		updates = append(updates, plan.Update{Before: pod.DeepCopy(), After: after, Events: podEvents(set, "Update", pod.Name)})
	}
	return plan.Result{Actions: updates}
}

// podEvents are the events of Kubernetes for "Create", "Update" or "Delete".
func podEvents(set statefulSet, verb, pod string) plan.Events {
	return plan.Events{
		Done:    plan.Normal("Successful"+verb, "%s Pod %s in StatefulSet %s successful", verb, pod, set.Name),
		Refused: plan.Warning("Failed"+verb, "%s Pod %s in StatefulSet %s failed error: ", verb, pod, set.Name),
	}
}
