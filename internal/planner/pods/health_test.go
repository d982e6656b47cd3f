package pods

import (
	"cmp"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

var noon = metav1.Date(2026, 1, 2, 12, 0, 0, 0, time.UTC)

var runningState = corev1.ContainerState{Running: &corev1.ContainerStateRunning{StartedAt: noon}}

func waitingFor(reason, message string) corev1.ContainerState {
	return corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: reason, Message: message}}
}

func endedAfter(run time.Duration, code int32, reason string) corev1.ContainerState {
	return corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{
		StartedAt: metav1.NewTime(noon.Add(-run)), FinishedAt: noon, ExitCode: code, Reason: reason,
	}}
}

// podWith has the init container restore, the native sidecar proxy, and the containers main and
// exporter. Only some of them have a status.
func podWith(statuses ...corev1.ContainerStatus) *corev1.Pod {
	pod := &corev1.Pod{Spec: corev1.PodSpec{
		InitContainers: []corev1.Container{
			{Name: "restore"}, {Name: "proxy", RestartPolicy: new(corev1.ContainerRestartPolicyAlways)},
		},
		Containers: []corev1.Container{{Name: "main"}, {Name: "exporter"}},
	}}
	pod.Status.Phase = corev1.PodPending
	pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: "False", LastTransitionTime: noon}}
	for _, status := range statuses {
		if status.Name == "restore" || status.Name == "proxy" {
			pod.Status.InitContainerStatuses = append(pod.Status.InitContainerStatuses, status)
		} else {
			pod.Status.ContainerStatuses = append(pod.Status.ContainerStatuses, status)
		}
	}
	return pod
}

func TestSteadyAt(t *testing.T) {
	const minute = time.Minute
	restartedAll := corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{ExitCode: 137, Reason: "RestartingAllContainers"}}
	for name, tt := range map[string]struct {
		container string
		last      corev1.ContainerState
		want      time.Duration
	}{
		"no restart":                  {container: "main"},
		"a crash":                     {container: "main", last: endedAfter(minute, 1, ""), want: 3 * minute},
		"a late crash":                {container: "main", last: endedAfter(9*minute, 1, ""), want: 10 * minute},
		"the end of a long run":       {container: "main", last: endedAfter(11*minute, 1, "")},
		"a reboot":                    {container: "main", last: endedAfter(minute, 255, "Unknown")},
		"a start in 1970":             {container: "main", last: endedAfter(noon.Sub(time.Unix(0, 0)), 128, ""), want: minute},
		"a clean exit":                {container: "main", last: endedAfter(minute, 0, ""), want: 3 * minute},
		"a clean exit of a sidecar":   {container: "exporter", last: endedAfter(minute, 0, "")},
		"a restart of all containers": {container: "main", last: restartedAll, want: 10 * minute},
		"a crash of a sidecar":        {container: "proxy", last: endedAfter(minute, 1, ""), want: 3 * minute},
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
		age     time.Duration // 0 means a day
		want    time.Duration // with 8 restarts
	}{
		"a long loop":                  {message: "back-off 5m0s restarting", last: longer, want: 15 * time.Minute},
		"a limit, and a young pod":     {message: "back-off 1m0s restarting", last: short, age: 9 * time.Minute, want: 3 * time.Minute},
		"a limit, and old restarts":    {message: "back-off 1m0s restarting", last: short, age: time.Hour},
		"old restarts":                 {message: "back-off 10s restarting", last: short},
		"a back-off that began at 1s":  {message: "back-off 32s restarting", last: short},
		"the last growing back-off":    {message: "back-off 2m40s restarting", last: short},
		"a reboot":                     {message: "back-off 5m0s restarting", last: endedAfter(time.Second, 255, "Unknown")},
		"an unknown last run":          {message: "back-off 5m0s restarting"},
		"no message, and a short run":  {last: short, want: 15 * time.Minute},
		"no message, and a longer run": {last: longer},
	} {
		status := corev1.ContainerStatus{Name: "main", RestartCount: 8, LastTerminationState: tt.last}
		status.State.Waiting = &corev1.ContainerStateWaiting{Reason: "CrashLoopBackOff", Message: tt.message}
		pod := podWith(status)
		pod.CreationTimestamp.Time = noon.Add(-cmp.Or(tt.age, 24*time.Hour))
		if got := noon.Sub(DownSince(pod)); got != tt.want {
			t.Errorf("%s: down for %v, want %v", name, got, tt.want)
		}
	}
}

// The node was lost an hour ago, and has booted at noon. Its runtime has removed all containers.
func TestTheTimeBeforeARebootIsNoDowntime(t *testing.T) {
	lost := corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{ExitCode: 137, Reason: "ContainerStatusUnknown"}}
	creating := waitingFor("ContainerCreating", "")
	for name, tt := range map[string]struct {
		state, last corev1.ContainerState
		sandbox     corev1.ConditionStatus // empty if the kubelet does not report it
	}{
		"before the start":           {state: creating, last: lost, sandbox: "False"},
		"after the start":            {state: runningState, last: lost},
		"lastState is dropped":       {state: runningState, sandbox: "True"},
		"lastState has an old crash": {state: runningState, last: endedAfter(time.Hour, 1, "Error"), sandbox: "True"},
	} {
		pod := podWith(corev1.ContainerStatus{Name: "main", RestartCount: 1, State: tt.state, LastTerminationState: tt.last})
		pod.Status.Conditions[0].LastTransitionTime.Time = noon.Add(-time.Hour)
		if tt.sandbox != "" {
			pod.Status.Conditions = append(pod.Status.Conditions,
				corev1.PodCondition{Type: corev1.PodReadyToStartContainers, Status: tt.sandbox, LastTransitionTime: noon})
		}
		if got := DownSince(pod); !got.Equal(noon.Time) {
			t.Errorf("%s: down since %v, want %v", name, got, noon)
		}
	}
}

// reported returns the strongest failure that the status of a pod shows.
func reported(pod *corev1.Pod) string {
	switch {
	case CannotStart(pod):
		return "cannot start"
	case IsStuck(pod):
		return "is stuck"
	case IsFailing(pod):
		return "fails"
	}
	return ""
}

func TestOnlyAReportedFailureCounts(t *testing.T) {
	type statuses = []corev1.ContainerStatus
	first := func(name string, state corev1.ContainerState) corev1.ContainerStatus {
		return corev1.ContainerStatus{Name: name, State: state}
	}
	after := func(last corev1.ContainerState, name string, state corev1.ContainerState) corev1.ContainerStatus {
		return corev1.ContainerStatus{Name: name, State: state, LastTerminationState: last, RestartCount: 8}
	}
	var (
		crash, completed = endedAfter(time.Second, 1, ""), endedAfter(time.Second, 0, "")
		lateCrash, lost  = endedAfter(time.Hour, 1, ""), endedAfter(time.Second, 255, "Unknown")
		noImage          = waitingFor("ImagePullBackOff", "")
		noConfig         = waitingFor("CreateContainerConfigError", "")
		creating         = waitingFor("ContainerCreating", "")
		initializing     = waitingFor("PodInitializing", "")
		shortBackOff     = waitingFor("CrashLoopBackOff", "back-off 40s restarting")
		longestBackOff   = waitingFor("CrashLoopBackOff", "back-off 5m0s restarting")
	)
	for name, tt := range map[string]struct {
		statuses statuses
		want     string
	}{
		"no image":                         {statuses{first("main", noImage)}, "cannot start"},
		"no image for the init container":  {statuses{first("restore", noImage), first("main", initializing)}, "cannot start"},
		"no image after an init container": {statuses{first("restore", completed), first("main", noImage)}, "is stuck"},
		"only a native sidecar runs":       {statuses{first("proxy", runningState), first("main", noImage)}, "is stuck"},
		"the longest back-off":             {statuses{after(crash, "main", longestBackOff)}, "is stuck"},
		"a limited back-off":               {statuses{after(crash, "main", waitingFor("CrashLoopBackOff", "back-off 30s"))}, "is stuck"},
		"a short back-off":                 {statuses{after(crash, "main", shortBackOff)}, "fails"},
		"a second crash":                   {statuses{after(crash, "main", crash)}, "fails"},
		"a command that does not exist":    {statuses{after(crash, "main", waitingFor("RunContainerError", ""))}, "fails"},

		"a first crash":                     {statuses: statuses{first("main", crash)}},
		"a crash after a long run":          {statuses: statuses{after(crash, "main", lateCrash)}},
		"a reboot after an earlier crash":   {statuses: statuses{after(crash, "main", lost)}},
		"an init container has run again":   {statuses: statuses{after(completed, "restore", completed), first("main", lost)}},
		"a hook":                            {statuses: statuses{first("main", creating)}},
		"a reason that is not known":        {statuses: statuses{first("main", waitingFor("Hibernating", ""))}},
		"no state":                          {statuses: statuses{{Name: "main"}}},
		"no ConfigMap after a reboot":       {statuses: statuses{{Name: "main", State: noConfig, LastTerminationState: lost}}},
		"another container runs":            {statuses: statuses{first("main", runningState), after(crash, "exporter", longestBackOff)}},
		"another container may be starting": {statuses: statuses{first("main", initializing), first("exporter", noImage)}},
		"an init container runs":            {statuses: statuses{first("restore", runningState), after(crash, "proxy", longestBackOff)}},
	} {
		if got := reported(podWith(tt.statuses...)); got != tt.want {
			t.Errorf("%s: got %q, want %q", name, got, tt.want)
		}
	}
}

func TestACrashBeforeARebootIsNoFailure(t *testing.T) {
	crash := endedAfter(time.Second, 1, "")
	for sandboxAge, want := range map[time.Duration]string{time.Hour: "fails", -time.Minute: ""} {
		pod := podWith(corev1.ContainerStatus{Name: "main", RestartCount: 2, State: crash, LastTerminationState: crash})
		changed := metav1.NewTime(noon.Add(-sandboxAge))
		pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReadyToStartContainers, Status: "True", LastTransitionTime: changed}}
		if got := reported(pod); got != want {
			t.Errorf("in a sandbox of %v: got %q, want %q", changed, got, want)
		}
	}
}

func TestAPodWithoutAStatusCannotStartOnlyWithoutANode(t *testing.T) {
	for node, want := range map[string]bool{"": true, "node-1": false} {
		pod := podWith()
		pod.Spec.NodeName = node
		if got := CannotStart(pod); got != want {
			t.Errorf("on node %q: got %t, want %t", node, got, want)
		}
	}
}
