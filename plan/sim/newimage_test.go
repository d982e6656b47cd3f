package sim_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/internal/recordings"
	"github.com/kubeplan/kubeplan/internal/simtest"
	"github.com/kubeplan/kubeplan/plan/sim"
	"github.com/kubeplan/kubeplan/plan/sim/components"
)

// withImages applies arguments such as "app=busybox:2". A star stands for all containers.
func withImages(pod *corev1.Pod, arguments string) *corev1.Pod {
	pod = pod.DeepCopy()
	for argument := range strings.FieldsSeq(arguments) {
		name, image, _ := strings.Cut(argument, "=")
		for _, containers := range [][]corev1.Container{pod.Spec.InitContainers, pod.Spec.Containers} {
			for i := range containers {
				if name == "*" || name == containers[i].Name {
					containers[i].Image = image
				}
			}
		}
	}
	return pod
}

func updateInPlace(t *testing.T, c *sim.Cluster, arguments string) {
	t.Helper()
	if _, err := c.Update(withImages(simtest.Get[*corev1.Pod](t, c, "app"), arguments)); err != nil {
		t.Fatal(err)
	}
}

// statusLine has what an operator reads during an update in place.
func statusLine(pod *corev1.Pod) string {
	line := fmt.Sprintf("%s ready=%t", pod.Status.Phase, pods.IsReady(pod))
	for _, s := range pods.Statuses(pod) {
		line += fmt.Sprintf(", %s restarts=%d", strings.TrimPrefix(s.Image, "docker.io/library/"), s.RestartCount)
		if s.State.Waiting != nil {
			line += " " + s.State.Waiting.Reason
		}
		if s.State.Terminated != nil {
			line += " terminated"
		}
		if s.LastTerminationState.Terminated != nil {
			line += " with a last state"
		}
	}
	return line
}

// After each change of an image, the simulated kubelet reports the statuses that a real one did.
func TestNewImageAsRecorded(t *testing.T) {
	for _, recording := range recordings.NewImages() {
		t.Run(recording.Name, func(t *testing.T) {
			c := sim.New(sim.Options{Nodes: 1, RestartOnNewImage: true})
			c.SetImage("localhost:5000/app:2", components.Behavior{Missing: true})
			switch recording.Name {
			case "new-image-no-probe":
			case "new-image-crash-loop":
				c.SetImage("", imitations["crash-loop"])
			default:
				c.SetImage("", imitations["healthy-start"])
			}
			pod := simtest.Pod("app")
			pod.Spec = recording.Moments[0].Pod.Spec
			pod.Spec.NodeName, pod.Spec.NodeSelector = "node1", nil
			simtest.Create(t, c, withImages(pod, "*=busybox:1"))
			c.Advance(time.Minute)

			var want []string
			got := []string{statusLine(simtest.Get[*corev1.Pod](t, c, "app"))}
			c.OnWrite(func(sim.Write) { got = append(got, statusLine(simtest.Get[*corev1.Pod](t, c, "app"))) })
			for _, moment := range recording.Moments {
				arguments, isChange := strings.CutPrefix(moment.Action, "set image ")
				if isChange {
					updateInPlace(t, c, arguments)
					c.Advance(15 * time.Second)
				}
				line := statusLine(moment.Pod)
				// A real kubelet can report a backoff of the missing image for a second after its
				// correction.
				isLate := recording.Name == "new-image-missing" && strings.Contains(line, "CrashLoopBackOff")
				if isChange || want != nil && !isLate {
					want = append(want, line)
				}
			}
			if diff := cmp.Diff(slices.Compact(want), slices.Compact(got)); diff != "" {
				t.Errorf("(-real +simulated):\n%s", diff)
			}
		})
	}
}

// The status of a real pod has another name for its image. Only a change of the spec restarts it.
func TestNewImageOfLoadedPod(t *testing.T) {
	const untouched = "Running ready=true, busybox:1 restarts=0"
	for restarts, updated := range map[bool]string{false: untouched, true: "Running ready=true, busybox:2 restarts=1 with a last state"} {
		moments := recordings.Named("healthy-start").Moments
		last := moments[len(moments)-1]
		last.Pod.Namespace, last.Pod.Spec.NodeName = "default", "node1"
		c := sim.New(sim.Options{Start: last.At, Nodes: 1, RestartOnNewImage: restarts})
		c.SetImage("busybox:1", components.Behavior{Stop: 20 * time.Second})
		if err := c.Load(last.Pod); err != nil {
			t.Fatal(err)
		}
		expectAfter := func(d time.Duration, want string) {
			t.Helper()
			c.Advance(d)
			if got := statusLine(simtest.Get[*corev1.Pod](t, c, "app")); got != want {
				t.Errorf("RestartOnNewImage %t: got %q, want %q", restarts, got, want)
			}
		}
		expectAfter(time.Minute, untouched)
		updateInPlace(t, c, "app=busybox:2")
		expectAfter(19*time.Second, untouched) // the old container still stops
		expectAfter(2*time.Second, updated)
	}
}

func TestNewImageThatMayNotBePulled(t *testing.T) {
	c := sim.New(sim.Options{Nodes: 1, RestartOnNewImage: true})
	c.SetImage("app:2", components.Behavior{Missing: true})
	pod := simtest.Pod("app")
	pod.Spec.Containers[0].ImagePullPolicy = corev1.PullNever
	simtest.Create(t, c, pod)
	c.Advance(time.Minute)

	updateInPlace(t, c, "*=app:2")
	for _, d := range []time.Duration{5 * time.Second, time.Hour} {
		c.Advance(d)
		if got := statusLine(simtest.Get[*corev1.Pod](t, c, "app")); !strings.Contains(got, "ErrImageNeverPull") {
			t.Errorf("after %s: %s", d, got)
		}
	}
	updateInPlace(t, c, "*=app:3")
	c.Advance(time.Minute)
	if pod := simtest.Get[*corev1.Pod](t, c, "app"); !pods.IsReady(pod) {
		t.Errorf("after the correction: %s", statusLine(pod))
	}
}
