package steertest

import (
	"cmp"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

const (
	firstBackOff   = 10 * time.Second
	longestBackOff = 5 * time.Minute
	backOffReset   = 10 * time.Minute // a run of this length ends a crash loop
)

// SyncPeriod is how often the kubelet looks at a pod: a minute, plus up to half a minute of jitter.
const SyncPeriod = 75 * time.Second

// container is a chain of steps. Each step says which one follows, and when.
type container struct {
	behavior
	pod   *Pod
	image Release

	step   func()
	stepAt time.Time // zero if no step follows

	// What is true.
	runsSince time.Time // zero without a process
	lastCrash time.Duration
	steadyAt  time.Time

	// What the kubelet knows.
	status       corev1.ContainerStatus // without ready and started
	firstReason  string                 // why it waits before it is created
	probedAt     time.Time              // when its probes first pass
	backOff      time.Duration          // before the latest restart
	failures     int                    // in a row
	isBackingOff bool
	awaitsConfig bool
	isStopped    bool // for good
}

func newContainer(pod *Pod, spec corev1.Container, reason string) *container {
	c := &container{pod: pod, image: Release(spec.Image), behavior: behaviors[Release(spec.Image)], firstReason: reason}
	c.status = corev1.ContainerStatus{Name: spec.Name, Image: spec.Image}
	c.wait(reason, "")
	return c
}

func (c *container) after(delay time.Duration, step func()) {
	c.stepAt, c.step = c.pod.now.Add(delay), step
}

// report returns the status with the results of the probes.
func (c *container) report() corev1.ContainerStatus {
	status := c.status
	isRunning, isProbed := status.State.Running != nil, !c.pod.now.Before(c.probedAt)
	status.Started = new(isRunning && (isProbed || !c.hasStartupProbe))
	if c.image == initImage {
		status.Ready = status.State.Terminated != nil && status.State.Terminated.ExitCode == 0
	} else {
		status.Ready = isRunning && isProbed && c.image != NeverReady && !c.pod.FailsProbe
	}
	return status
}

// setState moves a run that has ended to lastState.
func (c *container) setState(state corev1.ContainerState) {
	if c.status.State.Terminated != nil {
		c.status.LastTerminationState = c.status.State
	}
	c.status.State = state
}

func (c *container) wait(reason, message string) {
	c.setState(corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: reason, Message: message}})
}

func (c *container) terminate(code int32, reason string, started time.Time) {
	c.setState(corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{
		ExitCode: code, Reason: reason, StartedAt: metav1.NewTime(started), FinishedAt: metav1.NewTime(c.pod.now),
	}})
}

// create is each attempt of the kubelet to start the container.
func (c *container) create() {
	c.isBackingOff = false
	if c.pod.sandboxAt.IsZero() && c.image != MissingVolume {
		c.pod.sandboxAt = c.pod.now
	}
	switch {
	case c.image == MissingVolume:
		// Only an event tells this pod from one in its hook.
	case c.image == CannotStart:
		c.failToPull()
	case c.image == MissingConfig, c.pod.LacksConfig:
		c.failToConfigure()
	case c.image == MissingCommand:
		c.failToStart()
	default:
		c.start()
	}
}

func (c *container) failToPull() {
	c.wait("ErrImagePull", "failed to pull and unpack image")
	c.failures++
	c.after(15*time.Second, func() {
		c.wait("ImagePullBackOff", "Back-off pulling image")
		c.after(backOffAfter(c.failures+1), c.create)
	})
}

// failToConfigure waits for a ConfigMap. If the runtime has an earlier run of the container, the
// kubelet names a back-off in between, although nothing has crashed.
func (c *container) failToConfigure() {
	c.wait("CreateContainerConfigError", `configmap "settings" not found`)
	c.awaitsConfig = c.image != MissingConfig
	if c.status.LastTerminationState.Terminated != nil && c.backOff == 0 && !c.pod.LosesContainers {
		c.backOff = firstBackOff
		c.after(4*time.Second, func() { c.nameBackOff(30 * time.Second) })
	}
}

func (c *container) failToStart() {
	c.countRestart()
	c.terminate(128, "StartError", time.Unix(0, 0))
	c.wait("RunContainerError", "executable file not found")
	c.restartLater()
}

func (c *container) countRestart() {
	if c.status.State.Terminated != nil || c.status.LastTerminationState.Terminated != nil {
		c.status.RestartCount++
	}
}

// start begins the process. The kubelet reports nothing new until the postStart hook has ended.
func (c *container) start() {
	c.runsSince, c.pod.HasRun = c.pod.now, true
	if c.lastCrash > 0 {
		c.steadyAt = c.pod.now.Add(min(2*c.lastCrash+time.Minute, backOffReset))
	}
	if c.hook > 0 {
		c.after(c.hook, c.showRunning)
		return
	}
	c.showRunning()
	if c.image == ExitsAtOnce {
		c.runsSince = time.Time{}
	}
}

func (c *container) showRunning() {
	c.countRestart()
	c.setState(corev1.ContainerState{Running: &corev1.ContainerStateRunning{StartedAt: metav1.NewTime(c.runsSince)}})
	if !c.hasNoProbe {
		c.probedAt = c.pod.now.Add(probeTime)
	}
	if c.run > 0 {
		c.after(c.run, func() { c.exit(c.code) })
	}
}

// endRun stops the process, reports that, and returns how long the run was.
func (c *container) endRun(code int32, reason string) time.Duration {
	started := c.runsSince
	if running := c.status.State.Running; running != nil {
		started = running.StartedAt.Time
	} else {
		c.countRestart() // the run was hidden by its hook
	}
	c.runsSince, c.probedAt = time.Time{}, time.Time{}
	c.terminate(code, reason, started)
	return c.pod.now.Sub(started)
}

func (c *container) exit(code int32) {
	reason := "Error"
	if code == 0 {
		reason = "Completed"
	}
	run := c.endRun(code, reason)
	if c.image == initImage {
		c.pod.startContainersAfter(time.Second)
		return
	}
	c.lastCrash = max(run, time.Second)
	if run > backOffReset {
		c.lastCrash, c.steadyAt, c.failures = 0, time.Time{}, 0
	}
	if c.image == FailsLiveness && c.crashBackOffAfter(c.failures+1) < run {
		c.failures++
		c.create() // the kubelet has killed it, and so reports no gap
		return
	}
	c.restartLater()
}

// backOffAfter returns the delay after some failures in a row. The first restart has none.
func backOffAfter(failures int) time.Duration {
	if failures <= 1 {
		return time.Second
	}
	return min(firstBackOff<<min(failures-2, 5), longestBackOff)
}

// crashBackOffAfter applies the limit of the kubelet, which is not for the pulls of images.
func (c *container) crashBackOffAfter(failures int) time.Duration {
	return min(backOffAfter(failures), cmp.Or(c.pod.MaxBackOff, longestBackOff))
}

// restartLater waits for the back-off. The kubelet names it only when it next looks at the pod,
// which is after SyncPeriod, or just before the restart.
func (c *container) restartLater() {
	c.failures++
	c.backOff, c.isBackingOff = c.crashBackOffAfter(c.failures), true
	if c.backOff < firstBackOff {
		c.after(c.backOff, c.create)
		return
	}
	unnamed := min(c.backOff-time.Second, SyncPeriod)
	if c.pod.NamesBackOffAtOnce {
		unnamed = time.Second
	}
	c.after(unnamed, func() { c.nameBackOff(c.backOff - unnamed) })
}

func (c *container) nameBackOff(rest time.Duration) {
	c.wait("CrashLoopBackOff", fmt.Sprintf("back-off %s restarting failed container=%s", c.backOff, c.status.Name))
	c.after(rest, c.create)
}

// beginToStop is the answer to a deletion. The kubelet forgets why a new container is waiting.
func (c *container) beginToStop() {
	if c.status.State.Waiting != nil && c.status.LastTerminationState.Terminated == nil {
		c.wait("ContainerCreating", "")
	}
	c.awaitsConfig = false
	c.after(stopTime, c.stop)
}

// stop ends the container of a pod that is being deleted.
func (c *container) stop() {
	c.isStopped = true
	switch state := c.status.State; {
	case state.Running != nil || !c.runsSince.IsZero():
		c.endRun(143, "Error")
	case state.Waiting != nil:
		c.terminate(137, "ContainerStatusUnknown", time.Time{})
	}
}

// losePower stops the process. The runtime learns of that only at the next boot.
func (c *container) losePower() {
	if !c.runsSince.IsZero() && c.status.State.Running == nil {
		c.showRunning()
	}
	c.runsSince, c.stepAt, c.probedAt, c.awaitsConfig = time.Time{}, time.Time{}, time.Time{}, false
	c.pod.removesAt = time.Time{}
}

func (c *container) boot() {
	if c.pod.LosesContainers {
		c.vanish()
	} else if c.status.State.Running != nil {
		c.endRun(255, "Unknown")
		c.lastCrash, c.steadyAt = 0, time.Time{} // the status no longer shows the crash before
	}
	c.failures, c.backOff, c.isBackingOff = 0, 0, false
}

// vanish reports a container that the runtime no longer knows. A lost run has no times, and is not
// reported at all if lastState has an earlier run.
func (c *container) vanish() {
	if c.status.State.Terminated != nil {
		return
	}
	if last := &c.status.LastTerminationState; c.status.State.Running != nil && last.Terminated == nil {
		last.Terminated = &corev1.ContainerStateTerminated{ExitCode: 137, Reason: "ContainerStatusUnknown"}
	}
	c.wait(c.firstReason, "")
}

// forget drops what the kubelet keeps in its memory.
func (c *container) forget() {
	if c.status.State.Running != nil && !c.hasNoProbe {
		c.probedAt = c.pod.now.Add(probeTime)
	}
	if c.isBackingOff {
		c.after(time.Second, c.create)
	}
	c.failures, c.backOff = 0, 0
}
