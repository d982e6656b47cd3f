package nodematch

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
)

func cpu(cores int64) corev1.ResourceList {
	return corev1.ResourceList{corev1.ResourceCPU: *resource.NewQuantity(cores, resource.DecimalSI)}
}

func requesting(cores int64) corev1.Container {
	return corev1.Container{Name: "main", Resources: corev1.ResourceRequirements{Requests: cpu(cores)}}
}

func TestRequests(t *testing.T) {
	sidecar := requesting(1)
	sidecar.RestartPolicy = new(corev1.ContainerRestartPolicyAlways)
	limited := corev1.Container{Resources: corev1.ResourceRequirements{Limits: cpu(7)}}
	for _, test := range []struct {
		name string
		init []corev1.Container // before one container that requests 2
		want int64
	}{
		{name: "a sidecar is added", init: []corev1.Container{sidecar}, want: 3},
		{name: "init containers run one at a time", init: []corev1.Container{requesting(4), requesting(5)}, want: 5},
		{name: "an earlier sidecar runs beside them", init: []corev1.Container{sidecar, requesting(5)}, want: 6},
		{name: "a later sidecar does not", init: []corev1.Container{requesting(5), sidecar}, want: 5},
		{name: "a limit stands for a missing request", init: []corev1.Container{limited}, want: 7},
	} {
		got := Requests(&corev1.PodSpec{InitContainers: test.init, Containers: []corev1.Container{requesting(2)}})
		if got.Cpu().Value() != test.want {
			t.Errorf("%s: got %s cores, want %d", test.name, got.Cpu(), test.want)
		}
	}
}

func TestAllocatedDuringAResize(t *testing.T) {
	for _, test := range []struct {
		from, to, want int64
		reason         string
	}{
		{from: 4, to: 2, want: 4},
		{from: 2, to: 4, reason: corev1.PodReasonDeferred, want: 4},
		{from: 2, to: 4, reason: corev1.PodReasonInfeasible, want: 2},
	} {
		pod := &corev1.Pod{Spec: corev1.PodSpec{Containers: []corev1.Container{requesting(test.to)}}}
		pod.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: "main", AllocatedResources: cpu(test.from)}}
		pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodResizePending, Reason: test.reason}}
		if got := Allocated(pod); got.Cpu().Value() != test.want {
			t.Errorf("%+v: got %s cores", test, got.Cpu())
		}
	}
}
