package pods

import (
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/internal/planner/owners"
)

// WhyNotReady continues a sentence like "2 of 3 pods are ready" with an example: ": pod web-x7k2p
// cannot be scheduled: 0/3 nodes are available". It takes the first of the owner's pods that is not
// ready, and is empty if none is observed.
func WhyNotReady(owner metav1.Object, observed []*corev1.Pod) string {
	var first *corev1.Pod
	for _, pod := range observed {
		if !IsReady(pod) && IsActive(pod) && owners.IsControlledBy(pod, owner) && (first == nil || pod.Name < first.Name) {
			first = pod
		}
	}
	if first == nil {
		return ""
	}
	return fmt.Sprintf(": pod %s %s", first.Name, Problem(first))
}

// MayWaitForClaim reports whether a pod may have no node because of a claim that is not bound. Some
// claims are bound only when their pod has a node, so the message of the scheduler decides.
func MayWaitForClaim(pod *corev1.Pod) bool {
	message := Condition(pod, corev1.PodScheduled).Message
	return message == "" || strings.Contains(strings.ToLower(message), "persistentvolumeclaim")
}

// Problem continues a sentence that begins with the name of a pod that is not ready.
func Problem(pod *corev1.Pod) string {
	if scheduled := Condition(pod, corev1.PodScheduled); scheduled.Status == corev1.ConditionFalse {
		return "cannot be scheduled: " + scheduled.Message
	}
	if problem := SandboxProblem(pod); problem != "" {
		return "cannot start: " + problem
	}
	for _, c := range Statuses(pod) {
		switch waiting, terminated := c.State.Waiting, c.State.Terminated; {
		case waiting != nil && waiting.Message != "":
			return fmt.Sprintf("waits for container %s: %s: %s", c.Name, waiting.Reason, strings.TrimSpace(waiting.Message))
		case terminated != nil && terminated.ExitCode != 0:
			return fmt.Sprintf("has a container %s that exited with code %d", c.Name, terminated.ExitCode)
		}
	}
	return "is not ready yet"
}

// SandboxProblem returns why a pod gets no volumes or no network, if its status says that. With the
// reason PodSandboxNotReady, a kubelet only describes a state that each healthy start has, too.
func SandboxProblem(pod *corev1.Pod) string {
	if c := Condition(pod, corev1.PodReadyToStartContainers); c.Status == corev1.ConditionFalse && c.Reason != "PodSandboxNotReady" {
		return c.Message
	}
	return ""
}
