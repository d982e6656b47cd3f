package components

import (
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
)

const (
	// A container restarts after restartDelay. From the second restart on, it first waits for a
	// backoff that grows from firstBackoff to lastBackoff. After a longRun that begins anew.
	restartDelay = time.Second
	firstBackoff = 10 * time.Second
	lastBackoff  = 5 * time.Minute
	longRun      = 10 * time.Minute
)

// restarts reports whether a container that has ended runs again. The rules of the container come
// first, then its own policy, then that of the pod.
func restarts(pod *corev1.Pod, status *corev1.ContainerStatus, isInit bool) bool {
	code := status.State.Terminated.ExitCode
	container := pods.Container(pod, status.Name)
	if container.RestartPolicy != nil {
		for _, rule := range container.RestartPolicyRules {
			if on := rule.ExitCodes; on != nil && slices.Contains(on.Values, code) == (on.Operator == corev1.ContainerRestartRuleOnExitCodesOpIn) {
				return true // alone, or with all others
			}
		}
	}
	switch corev1.RestartPolicy(generic.Deref(container.RestartPolicy, corev1.ContainerRestartPolicy(pod.Spec.RestartPolicy))) {
	case corev1.RestartPolicyNever:
		return false
	case corev1.RestartPolicyOnFailure:
		return code != 0
	}
	return code != 0 || !isInit
}

func (c container) backoff() time.Duration { return backoffAfter(c.RestartCount - *c.calm) }

// backoffAfter returns how long a container waits that has restarted so often.
func backoffAfter(restarts int32) time.Duration {
	return min(firstBackoff<<min(max(restarts-1, 0), 10), lastBackoff)
}

// calmRestarts returns where it is remembered how many restarts of a container do not count. Of a
// container that was taken from a real cluster, its message or its last run tells that.
func (k *Kubelets) calmRestarts(pod *corev1.Pod, status *corev1.ContainerStatus) *int32 {
	if status.RestartCount == 0 && status.State.Terminated == nil {
		return new(int32) // nothing to remember yet
	}
	key := containerKey(pod, status.Name)
	if k.calm[key] != nil {
		return k.calm[key]
	}
	if k.calm == nil {
		k.calm = map[string]*int32{}
	}
	calm := int32(0)
	if last := status.LastTerminationState.Terminated; last != nil && ranLong(last) {
		calm = status.RestartCount - 1
	}
	if waiting := status.State.Waiting; waiting != nil {
		_, message, _ := strings.Cut(waiting.Message, "back-off ")
		amount, _, _ := strings.Cut(message, " ")
		for backoff, err := time.ParseDuration(amount); err == nil && status.RestartCount-1-calm > 0; calm++ {
			if backoffAfter(status.RestartCount-calm) <= backoff {
				break
			}
		}
	}
	k.calm[key] = &calm
	return &calm
}

func ranLong(run *corev1.ContainerStateTerminated) bool { return objects.RunTime(run) >= longRun }
