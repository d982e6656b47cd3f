package pods

import (
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

var noon = metav1.Date(2026, 1, 2, 12, 0, 0, 0, time.UTC)

var (
	runningState = corev1.ContainerState{Running: &corev1.ContainerStateRunning{StartedAt: noon}}
	waitingState = corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{}}
)

func endedAfter(run time.Duration, code int32, reason string) corev1.ContainerState {
	return corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{
		StartedAt: metav1.NewTime(noon.Add(-run)), FinishedAt: noon, ExitCode: code, Reason: reason,
	}}
}

// podWith has the init container restore, the native sidecar proxy, and the containers main and
// exporter. Only one of them has a status.
func podWith(status corev1.ContainerStatus) *corev1.Pod {
	pod := &corev1.Pod{Spec: corev1.PodSpec{
		InitContainers: []corev1.Container{
			{Name: "restore"}, {Name: "proxy", RestartPolicy: new(corev1.ContainerRestartPolicyAlways)},
		},
		Containers: []corev1.Container{{Name: "main"}, {Name: "exporter"}},
	}}
	pod.Status.Phase = corev1.PodPending
	pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: "False", LastTransitionTime: noon}}
	if status.Name == "restore" || status.Name == "proxy" {
		pod.Status.InitContainerStatuses = []corev1.ContainerStatus{status}
	} else {
		pod.Status.ContainerStatuses = []corev1.ContainerStatus{status}
	}
	return pod
}

func TestSteadyAt(t *testing.T) {
	const minute = time.Minute
	for name, tt := range map[string]struct {
		container string
		last      corev1.ContainerState
		want      time.Duration
	}{
		"no restart":                {container: "main"},
		"a crash":                   {container: "main", last: endedAfter(minute, 1, ""), want: 3 * minute},
		"a late crash":              {container: "main", last: endedAfter(9*minute, 1, ""), want: 10 * minute},
		"the end of a long run":     {container: "main", last: endedAfter(11*minute, 1, "")},
		"a reboot":                  {container: "main", last: endedAfter(minute, 255, "Unknown")},
		"a start in 1970":           {container: "main", last: endedAfter(noon.Sub(time.Unix(0, 0)), 128, ""), want: minute},
		"a clean exit":              {container: "main", last: endedAfter(minute, 0, ""), want: 3 * minute},
		"a clean exit of a sidecar": {container: "exporter", last: endedAfter(minute, 0, "")},
		"a crash of a sidecar":      {container: "proxy", last: endedAfter(minute, 1, ""), want: 3 * minute},
	} {
		pod := podWith(corev1.ContainerStatus{Name: tt.container, State: runningState, LastTerminationState: tt.last})
		if got := max(0, SteadyAt(pod, BackOffReset).Sub(noon.Time)); got != tt.want {
			t.Errorf("%s: steady after %v, want %v", name, got, tt.want)
		}
	}
}

func TestDownSince(t *testing.T) {
	short, longer := endedAfter(time.Second, 1, ""), endedAfter(4*time.Minute, 1, "")
	for name, tt := range map[string]struct {
		message string
		last    corev1.ContainerState
		want    time.Duration // with 8 restarts
	}{
		"a long loop":                  {message: "back-off 5m0s restarting", last: longer, want: 15 * time.Minute},
		"a kubelet with a lower limit": {message: "back-off 1m0s restarting", last: short, want: 3 * time.Minute},
		"old restarts":                 {message: "back-off 10s restarting", last: short},
		"an unknown last run":          {message: "back-off 5m0s restarting"},
		"no message, and a short run":  {last: short, want: 15 * time.Minute},
		"no message, and a longer run": {last: longer},
	} {
		status := corev1.ContainerStatus{Name: "main", RestartCount: 8, LastTerminationState: tt.last}
		status.State.Waiting = &corev1.ContainerStateWaiting{Reason: "CrashLoopBackOff", Message: tt.message}
		if got := noon.Sub(DownSince(podWith(status))); got != tt.want {
			t.Errorf("%s: down for %v, want %v", name, got, tt.want)
		}
	}
}

func TestWhatAPendingPodCanLose(t *testing.T) {
	crashed := endedAfter(time.Second, 1, "")
	for name, tt := range map[string]struct {
		container           string
		state               corev1.ContainerState
		stillRuns, neverRan bool
	}{
		"it cannot start":            {container: "main", state: waitingState, neverRan: true},
		"one container runs":         {container: "main", state: runningState, stillRuns: true},
		"one container has run":      {container: "main", state: crashed},
		"an init container runs":     {container: "restore", state: runningState, stillRuns: true},
		"an init container fails":    {container: "restore", state: crashed, neverRan: true},
		"only a native sidecar runs": {container: "proxy", state: runningState, neverRan: true},
	} {
		pod := podWith(corev1.ContainerStatus{Name: tt.container, State: tt.state})
		if StillRuns(pod) != tt.stillRuns || NeverRan(pod) != tt.neverRan {
			t.Errorf("%s: StillRuns is %t, and NeverRan is %t", name, StillRuns(pod), NeverRan(pod))
		}
	}
}
