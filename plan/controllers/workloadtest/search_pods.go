package workloadtest

import (
	"cmp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubeplan/kubeplan/plan/controllers/workloadtest/internal/cluster"
)

const (
	stageStarting = "is starting"
	stageReady    = "is ready"
	// stageStuck is what a report says for stageStarting if there is a cause: see whyStuck.
	stageStuck = "cannot start"
)

func stageOf(pod *corev1.Pod) string {
	switch {
	case pod == nil:
		return "is gone"
	case pod.DeletionTimestamp != nil:
		return "is terminating"
	case pod.Status.Phase == corev1.PodFailed:
		return "has failed"
	case pod.Status.Phase == corev1.PodSucceeded:
		return "has succeeded"
	case slices.ContainsFunc(pod.Status.Conditions, func(c corev1.PodCondition) bool {
		return c.Type == corev1.PodReady && c.Status == corev1.ConditionTrue
	}):
		return stageReady
	}
	return stageStarting
}

// whyStuck says what keeps a pod from starting. It is empty if the pod only needs time, or is in
// another stage.
func (w *world) whyStuck(pod *corev1.Pod) string {
	if stageOf(pod) != stageStarting {
		return ""
	}
	for _, c := range pod.Status.Conditions {
		// kube-scheduler calls each pod unschedulable until the provisioner has made its volumes.
		isProvisioning := strings.Contains(c.Message, "unbound immediate PersistentVolumeClaims") && w.canProvision(pod)
		if c.Type == corev1.PodScheduled && c.Status == corev1.ConditionFalse && !isProvisioning {
			return strings.TrimSuffix(cmp.Or(c.Message, c.Reason), ".")
		}
	}
	for _, status := range slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses) {
		waiting := status.State.Waiting
		hasRestarted := status.RestartCount > 0 || status.LastTerminationState.Terminated != nil
		switch {
		case hasRestarted && !cluster.HasNewImage(pod, status):
			return "its container exits"
		case waiting == nil || waiting.Reason == "ContainerCreating" || waiting.Reason == "PodInitializing":
		case waiting.Reason == "ErrImagePull" || waiting.Reason == "ImagePullBackOff": // they alternate
			return "its image cannot be pulled"
		default:
			return cmp.Or(waiting.Message, waiting.Reason)
		}
	}
	return ""
}

// canProvision reports whether each claim of a pod exists, stays, and has or gets a volume.
func (w *world) canProvision(pod *corev1.Pod) bool {
	kind := corev1.SchemeGroupVersion.WithKind("PersistentVolumeClaim")
	for _, volume := range pod.Spec.Volumes {
		if volume.PersistentVolumeClaim == nil {
			continue
		}
		key := client.ObjectKey{Namespace: pod.Namespace, Name: volume.PersistentVolumeClaim.ClaimName}
		claim, exists := w.store.Get(kind, key).(*corev1.PersistentVolumeClaim)
		if !exists || claim.DeletionTimestamp != nil {
			return false
		}
		if class := claim.Spec.StorageClassName; class != nil && *class == "" && claim.Spec.VolumeName == "" {
			return false
		}
	}
	return true
}

// runningPods returns the pods that can fail.
func (w *world) runningPods() (running []*corev1.Pod) {
	for _, obj := range w.store.All(cluster.PodKind) {
		if pod := obj.(*corev1.Pod); pod.Status.Phase == corev1.PodRunning && pod.DeletionTimestamp == nil {
			running = append(running, pod)
		}
	}
	return running
}
