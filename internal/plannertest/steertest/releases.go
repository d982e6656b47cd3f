// Package steertest has the pods for the models of steering. A [Pod] knows what really runs in it,
// and reports what a real kubelet would. The two differ, for example during a hook or after a
// reboot. Steering gets only the report, and the guarantees judge it by the truth.
//
// So that the model does not share a bug with the code under test, it uses no code of the planners
// or of the simulated cluster. A test compares it with the recordings of real kubelets.
//
// To teach the model a new status, record it on a real kubelet, in internal/recordings. That test
// then fails until a pod of the model can have the status. Add a release or a fault here, and use
// it in steer_histories_test.go of both planners.
package steertest

import (
	"time"

	corev1 "k8s.io/api/core/v1"
)

// Release says how the pods of a template behave. It is also the name of their image. A name that
// is not listed here behaves like Good.
type Release string

// The pods of these releases work.
const (
	Good        Release = "good"        // is ready after 5 seconds
	Initializes Release = "initializes" // first runs an init container for 15 seconds
	StartsLate  Release = "starts-late" // has a postStart hook, and then a startup probe
)

// The pods of these releases run, but are never ready for long.
const (
	NeverReady    Release = "never-ready"    // never passes its probe
	HookHangs     Release = "hook-hangs"     // runs, but its postStart hook never ends
	BrokenSidecar Release = "broken-sidecar" // is good, but has a second container that crashes
)

// The pods of these releases are ready between their crashes.
const (
	Crashes       Release = "crashes"        // is ready after 5 seconds, and crashes after 20
	ExitsAtOnce   Release = "exits-at-once"  // has no probe, and the kubelet notices the exit late
	FailsLiveness Release = "fails-liveness" // is killed after 30 seconds, and exits with 0
)

// The pods of these releases are never ready.
const (
	FailsAtStart   Release = "fails-at-start"  // crashes after 3 seconds
	MissingCommand Release = "missing-command" // has restarts, although nothing has ever run
	CannotStart    Release = "cannot-start"    // has an image that cannot be pulled
	MissingConfig  Release = "missing-config"  // reads its environment from a missing ConfigMap
	MissingVolume  Release = "missing-volume"  // stays in ContainerCreating
)

// Releases lists all releases.
var Releases = []Release{
	Good, Initializes, StartsLate, NeverReady, HookHangs, BrokenSidecar, Crashes, ExitsAtOnce, FailsLiveness,
	FailsAtStart, MissingCommand, CannotStart, MissingConfig, MissingVolume,
}

// initImage is the image of an init container.
const initImage Release = "init"

// forever is longer than any history.
const forever = 10_000 * time.Hour

// behavior is what a container does.
type behavior struct {
	hook time.Duration // how long its postStart hook takes
	run  time.Duration // until it exits. 0 means that it keeps running.
	code int32         // of that exit

	hasNoProbe, hasStartupProbe bool
}

var behaviors = map[Release]behavior{
	initImage:     {run: 15 * time.Second},
	StartsLate:    {hook: time.Minute, hasStartupProbe: true},
	HookHangs:     {hook: forever},
	Crashes:       {run: 20 * time.Second, code: 1},
	ExitsAtOnce:   {run: 6 * time.Second, code: 1, hasNoProbe: true},
	FailsLiveness: {run: 30 * time.Second, hasNoProbe: true},
	FailsAtStart:  {run: 3 * time.Second, code: 1},
}

// Spec returns the spec of a pod of the release.
func (r Release) Spec() corev1.PodSpec {
	spec := corev1.PodSpec{Containers: []corev1.Container{{Name: "main", Image: string(r)}}}
	switch r {
	case BrokenSidecar:
		spec.Containers = append(spec.Containers, corev1.Container{Name: "sidecar", Image: string(Crashes)})
	case Initializes:
		spec.InitContainers = []corev1.Container{{Name: "init", Image: string(initImage)}}
	}
	return spec
}

// NeverWorks reports whether the pods of the release are never ready, and do not keep running.
func (r Release) NeverWorks() bool {
	return r == FailsAtStart || r == MissingCommand || r == CannotStart || r == MissingConfig || r == MissingVolume
}

// KeepsRunning reports whether the main container runs until it is stopped. To delete such a pod
// loses something, even if the pod is not ready.
func (r Release) KeepsRunning() bool { return !r.NeverWorks() && behaviors[r].run == 0 }
