package workloadtest

import (
	"time"

	"github.com/kubeplan/kubeplan/plan/sim/components"
)

// Behavior is what the containers of an image do. It is a struct with these fields:
//
//	Pull       time.Duration // how long it takes until the first container runs
//	Ready      time.Duration // how long a container runs until it is ready
//	NeverReady bool          // a container runs and is never ready; an init container never ends
//	Run        time.Duration // how long a container runs until it exits; 0: until it is stopped
//	Ends       bool          // a container exits even if Run is 0, unless its pod always restarts it
//	ExitCodes  []int32       // the exit code of each run; the last code repeats
//	Stop       time.Duration // how long a container takes to stop, at most the grace period
//	Missing    bool          // the image cannot be pulled
//	Waiting    *corev1.ContainerStateWaiting // why a container cannot be created
//
// Without Ends or Run, a Job never ends. So set Ends for an image of both a server and its Job.
type Behavior = components.Behavior

var (
	// Usual is the default behavior: containers are ready at once. The containers of Jobs succeed
	// at once, and other containers run until they are stopped.
	Usual = Behavior{Ends: true}
	// NeverReady containers run, but their readiness probes fail. They also keep a Job running: to
	// let it succeed, use Behavior{NeverReady: true, Ends: true}. An init container never ends, even
	// then. Give it an image with another Behavior, or call SetPodReady instead, when the pod runs.
	NeverReady = Behavior{NeverReady: true}
	// CannotBePulled is for an image that does not exist.
	CannotBePulled = Behavior{Missing: true}
)

// ReadyAfter containers take a while until they are ready. They never end, so they keep a Job
// running. To let the Jobs of the image succeed, use Behavior{Ready: delay, Ends: true}.
func ReadyAfter(delay time.Duration) Behavior { return Behavior{Ready: delay} }

// FinishesAfter containers end after a while with an exit code: 0 is a success. The pods of Jobs
// are then finished, and other pods restart the container.
func FinishesAfter(delay time.Duration, exitCode int32) Behavior {
	return Behavior{Run: max(delay, 1), ExitCodes: []int32{exitCode}}
}
