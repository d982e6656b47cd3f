package plantest

import (
	"fmt"
	"maps"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"pgregory.net/rapid"

	"github.com/kubeplan/kubeplan/plan"
)

// Epoch is the time of generated snapshots. It has a fraction of a second, like the time of a real
// clock. Timestamps in objects have whole seconds.
var Epoch = time.Date(2026, time.March, 1, 12, 0, 0, 250_000_000, time.UTC)

// Pick draws one of the values. A failure shrinks toward the first values. List a value more than
// once to draw it more often.
func Pick[V any](t *rapid.T, label string, values ...V) V {
	return rapid.SampledFrom(values).Draw(t, label)
}

// Rarely is true about once in n draws, for an n of up to 20. rapid prefers the ends of a range, so
// even for a larger n it is true once in about 35 draws.
func Rarely(t *rapid.T, label string, n int) bool {
	return rapid.IntRange(0, n-1).Draw(t, label) == n-1
}

// Past draws an instant before [Epoch], in whole seconds, as in objects. The ages are close to the
// usual delays of Kubernetes, and are often equal.
func Past(t *rapid.T, label string) metav1.Time {
	age := Pick(t, label, 0, 1, 1, 2, 3, 5, 5, 6, 9, 10, 11, 60, 100, 1000, 100_000)
	return metav1.NewTime(Epoch.Truncate(time.Second).Add(-time.Duration(age) * time.Second))
}

// DrawMetadata draws the metadata of an object near a workload. The object is controlled by the
// workload or by another owner, or is an orphan. Its labels may or may not match the selector. The
// object may be terminating.
func DrawMetadata(t *rapid.T, name string, owner metav1.OwnerReference, labels map[string]string) metav1.ObjectMeta {
	meta := metav1.ObjectMeta{
		Namespace:         metav1.NamespaceDefault,
		Name:              name,
		UID:               types.UID("uid-of-" + name),
		Generation:        1,
		CreationTimestamp: Past(t, "created"),
		Labels:            maps.Clone(labels),
		OwnerReferences:   drawOwners(t, owner),
	}
	switch Pick(t, "labels", "selected", "selected", "selected", "selected", "selected", "more", "drifted", "none") {
	case "more":
		meta.Labels["extra"] = "yes"
	case "drifted":
		meta.Labels[slices.Min(slices.Collect(maps.Keys(labels)))] = "drifted"
	case "none":
		meta.Labels = nil
	}
	if meta.Labels != nil {
		drawNotes(t, &meta)
	}
	if Rarely(t, "finalizer", 8) {
		meta.Finalizers = []string{keepFinalizer}
	}
	if Rarely(t, "deleted", 5) {
		meta.DeletionTimestamp, meta.DeletionGracePeriodSeconds = new(Past(t, "deleted at")), new(int64(30))
	}
	return meta
}

func drawOwners(t *rapid.T, ours metav1.OwnerReference) []metav1.OwnerReference {
	switch Pick(t, "owner", "ours", "ours", "ours", "ours", "none", "none", "foreign", "same name", "other kind", "not controller", "beside another") {
	case "none":
		return nil
	case "foreign":
		ours.Name, ours.UID = "other", "uid-of-other"
	case "same name":
		ours.UID = "uid-of-a-predecessor"
	case "other kind":
		ours.Kind, ours.UID = "Other"+ours.Kind, "uid-of-other-kind"
	case "not controller":
		ours.Controller, ours.Name, ours.UID = nil, "node-1", "uid-of-node-1"
	case "beside another":
		return []metav1.OwnerReference{{APIVersion: "v1", Kind: "ConfigMap", Name: "settings", UID: "uid-of-settings"}, ours}
	}
	return []metav1.OwnerReference{ours}
}

// DrawPods draws pods from the template of a workload, in every state that a cluster shows. The
// argument most is the maximum number of pods. vary adds the details of the workload kind, such as
// an ordinal, a revision or a completion index. vary may be nil.
func DrawPods(t *rapid.T, most int, owner metav1.OwnerReference, template corev1.PodTemplateSpec, vary func(t *rapid.T, i int, pod *corev1.Pod)) []*corev1.Pod {
	pods := make([]*corev1.Pod, rapid.IntRange(0, most).Draw(t, "pods"))
	for i := range pods {
		pods[i] = rapid.Custom(func(t *rapid.T) *corev1.Pod {
			pod := drawPod(t, fmt.Sprintf("%s-%d", owner.Name, i), owner, template)
			if vary != nil {
				vary(t, i, pod)
			}
			return pod
		}).Draw(t, fmt.Sprintf("pod %d", i))
	}
	return pods
}

func drawPod(t *rapid.T, name string, owner metav1.OwnerReference, template corev1.PodTemplateSpec) *corev1.Pod {
	pod := &corev1.Pod{ObjectMeta: DrawMetadata(t, name, owner, template.Labels), Spec: *template.Spec.DeepCopy()}
	pod.Spec.NodeName = Pick(t, "node", "", "node-1", "node-1", "node-2", "node-3")
	if cost := Pick(t, "deletion cost", "", "", "", "", "5", "-5", "+1", "many"); cost != "" {
		metav1.SetMetaDataAnnotation(&pod.ObjectMeta, corev1.PodDeletionCost, cost)
	}
	if Rarely(t, "other image", 6) {
		pod.Spec.Containers[0].Image = "other"
	}
	if Rarely(t, "no status", 12) {
		return pod
	}
	pod.Status.Phase = Pick(t, "phase", corev1.PodRunning, corev1.PodRunning, corev1.PodRunning, corev1.PodRunning,
		corev1.PodPending, corev1.PodPending, corev1.PodSucceeded, corev1.PodFailed, corev1.PodUnknown)
	switch Pick(t, "ready", "true", "true", "true", "true", "false", "none", "without a time", "in the future") {
	case "true":
		setReady(pod, corev1.ConditionTrue, Past(t, "ready since"))
	case "false":
		setReady(pod, corev1.ConditionFalse, Past(t, "unready since"))
	case "without a time":
		setReady(pod, corev1.ConditionTrue, metav1.Time{})
	case "in the future": // the clocks of nodes differ
		setReady(pod, corev1.ConditionTrue, metav1.NewTime(Epoch.Truncate(time.Second).Add(3*time.Second)))
	}
	if isReady(pod) && (pod.Status.Phase != corev1.PodRunning || pod.Spec.NodeName == "") { // no kubelet reports that
		pod.Status.Conditions[0].Status = corev1.ConditionFalse
	}
	pod.Status.ContainerStatuses = []corev1.ContainerStatus{{
		Name: pod.Spec.Containers[0].Name, RestartCount: Pick[int32](t, "restarts", 0, 0, 0, 1, 2),
	}}
	return pod
}

// drawSimilarPod draws an active pod that differs from others in few respects. So the last criteria
// of an order get to decide, too.
func drawSimilarPod(t *rapid.T, name string, owner plan.Object, template corev1.PodTemplateSpec) *corev1.Pod {
	state := Pick(t, "state", available, available, available, available, available, justReady, notReady, pending)
	pod := podIn(state, name, Pick(t, "node", "node-1", "node-2", "node-3"), owner, template)
	if state == pending && rapid.Bool().Draw(t, "no node") {
		pod.Spec.NodeName = ""
	}
	if Rarely(t, "another age", 3) {
		pod.CreationTimestamp = Past(t, "created")
	}
	if state == available && Rarely(t, "ready later", 4) {
		setReady(pod, corev1.ConditionTrue, Pick(t, "ready since", Past(t, "since"), metav1.Time{}))
	}
	restarts := Pick[int32](t, "restarts", 0, 0, 0, 1)
	pod.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: "main", RestartCount: restarts}}
	for _, container := range pod.Spec.InitContainers {
		status := corev1.ContainerStatus{Name: container.Name, RestartCount: Pick[int32](t, "restarts", 0, 1, 2)}
		pod.Status.InitContainerStatuses = append(pod.Status.InitContainerStatuses, status)
	}
	return pod
}

// drawInitContainers draws none, a sidecar, or one that ends before the main container starts.
func drawInitContainers(t *rapid.T) []corev1.Container {
	if !Rarely(t, "init container", 3) {
		return nil
	}
	restartPolicy := Pick(t, "restartPolicy", new(corev1.ContainerRestartPolicyAlways), nil)
	return []corev1.Container{{Name: "side", Image: "side:1", RestartPolicy: restartPolicy}}
}

// drawUpToAWeek draws whole hours. The rule of a wrapper may depend on the hour, or on the day.
func drawUpToAWeek(t *rapid.T) time.Duration {
	days, hours := rapid.IntRange(0, 6).Draw(t, "days"), rapid.IntRange(1, 24).Draw(t, "hours")
	return time.Duration(24*days+hours) * time.Hour
}
