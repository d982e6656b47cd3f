package plantest

import (
	"maps"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"pgregory.net/rapid"

	"github.com/kubeplan/kubeplan/internal/planner/revisions"
	"github.com/kubeplan/kubeplan/plan"
)

// webTemplate is the template of the pods of most workloads here.
func webTemplate() corev1.PodTemplateSpec {
	return corev1.PodTemplateSpec{
		ObjectMeta: metav1.ObjectMeta{Labels: map[string]string{"app": "web"}},
		Spec:       corev1.PodSpec{Containers: []corev1.Container{{Name: "main", Image: "web:1"}}},
	}
}

func selectApp(app string) *metav1.LabelSelector {
	return &metav1.LabelSelector{MatchLabels: map[string]string{"app": app}}
}

// selectOwnLabel is a mistake that an API server accepts: the selector and the template have a
// label to which the planner gives another value.
func selectOwnLabel(label string, selector **metav1.LabelSelector, template *corev1.PodTemplateSpec) {
	template.Labels = map[string]string{"app": "web", label: "x"}
	*selector = &metav1.LabelSelector{MatchLabels: template.Labels}
}

// controllerRef makes an object the controller of another one.
func controllerRef(owner plan.Object) metav1.OwnerReference {
	return *metav1.NewControllerRef(owner, owner.GetObjectKind().GroupVersionKind())
}

// ownedMeta is the metadata of an object that the owner controls and selects.
func ownedMeta(name string, owner plan.Object, labels map[string]string) metav1.ObjectMeta {
	return metav1.ObjectMeta{
		Namespace: owner.GetNamespace(), Name: name, UID: types.UID("uid-of-" + name),
		CreationTimestamp: seconds(Epoch.Add(-time.Hour)),
		Labels:            maps.Clone(labels), OwnerReferences: []metav1.OwnerReference{controllerRef(owner)},
	}
}

// podState is how far a pod has come.
type podState string

const (
	available   podState = "available"
	justReady   podState = "just ready" // not available, if minReadySeconds is set
	notReady    podState = "not ready"
	pending     podState = "pending"
	terminating podState = "terminating"
	failed      podState = "failed"
	succeeded   podState = "succeeded"
)

// podIn returns a pod of the owner on a node.
func podIn(state podState, name, node string, owner plan.Object, template corev1.PodTemplateSpec) *corev1.Pod {
	pod := &corev1.Pod{ObjectMeta: ownedMeta(name, owner, template.Labels), Spec: *template.Spec.DeepCopy()}
	start(pod, node, pod.CreationTimestamp.Time)
	switch state {
	case justReady:
		setReady(pod, corev1.ConditionTrue, seconds(Epoch))
	case notReady:
		setReady(pod, corev1.ConditionFalse, seconds(Epoch))
	case pending:
		pod.Status = corev1.PodStatus{Phase: corev1.PodPending}
	case terminating:
		pod.DeletionTimestamp, pod.DeletionGracePeriodSeconds = new(seconds(Epoch)), new(int64(30))
	case failed:
		finish(pod, corev1.PodFailed, Epoch)
	case succeeded:
		finish(pod, corev1.PodSucceeded, Epoch)
	}
	return pod
}

// revisionOf returns the revision of a template.
func revisionOf(
	t *rapid.T, name string, owner plan.Object, template corev1.PodTemplateSpec, number int64,
) *appsv1.ControllerRevision {
	data, err := revisions.Data(&template)
	if err != nil {
		t.Fatal(err)
	}
	meta := ownedMeta(name, owner, template.Labels)
	return &appsv1.ControllerRevision{ObjectMeta: meta, Data: runtime.RawExtension{Raw: data}, Revision: number}
}

func start(pod *corev1.Pod, node string, now time.Time) {
	pod.Spec.NodeName, pod.Status.Phase = node, corev1.PodRunning
	if pod.Status.StartTime == nil {
		pod.Status.StartTime = new(seconds(now))
	}
	setReady(pod, corev1.ConditionTrue, seconds(now))
}

func finish(pod *corev1.Pod, phase corev1.PodPhase, now time.Time) {
	terminated := &corev1.ContainerStateTerminated{FinishedAt: seconds(now)}
	if phase == corev1.PodFailed {
		terminated.ExitCode = 1
	}
	pod.Status.Phase = phase
	setReady(pod, corev1.ConditionFalse, seconds(now))
	pod.Status.ContainerStatuses = []corev1.ContainerStatus{{
		Name: pod.Spec.Containers[0].Name, State: corev1.ContainerState{Terminated: terminated},
	}}
}

// seconds is a time as objects contain it.
func seconds(t time.Time) metav1.Time { return metav1.NewTime(t.Truncate(time.Second)) }

func setReady(pod *corev1.Pod, status corev1.ConditionStatus, since metav1.Time) {
	pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: status, LastTransitionTime: since}}
}
