package components

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/planner/pods"
)

// This file has Kubelets.RestartOnNewImage. It follows the recordings new-image*.yaml in
// internal/recordings.

// idPrefix and an image make a containerID. The status has to tell which spec a container was made
// from, because other Kubelets may take its pod over. The image in the status cannot tell that: a
// real kubelet reports "docker.io/library/web:1" for "web:1", or even another tag.
const idPrefix = "simulated://"

// advance is container.advance, but first replaces a container whose image has changed.
func (k *Kubelets) advance(c container, begin, now time.Time) (next time.Time) {
	if !k.RestartOnNewImage {
		return c.advance(begin, now)
	}
	if k.loadedImages == nil {
		k.loadedImages, k.imageChanged = map[string]string{}, map[string]time.Time{}
	}
	image := pods.Container(c.pod, c.Name).Image
	if !hasRun(*c.ContainerStatus) {
		c.Image = image
		if next = c.advance(begin, now); hasRun(*c.ContainerStatus) {
			c.setImage(image)
		}
		return next
	}
	old := k.imageOf(c, image)
	if old != image && c.Image == image { // a test has written the status of the restart itself
		old, c.ContainerID = image, idPrefix+image
	}
	if c.mayBeReplaced() && (old != image || c.awaitsNewImage()) {
		if next, hasStarted := k.replace(c, old, image, now); !hasStarted {
			return next
		}
	} else {
		delete(k.imageChanged, containerKey(c.pod, c.Name)) // only now, since a host may drop a plan
	}
	return c.advance(begin, now)
}

// imageOf returns the image that the spec had when the container started. A container that was
// loaded with its status counts as made from the first spec that the kubelets see.
func (k *Kubelets) imageOf(c container, inSpec string) string {
	c.ContainerID = cmp.Or(c.ContainerID, idPrefix+inSpec)
	if image, isSimulated := strings.CutPrefix(c.ContainerID, idPrefix); isSimulated {
		return image
	}
	key := containerKey(c.pod, c.Name)
	k.loadedImages[key] = cmp.Or(k.loadedImages[key], inSpec)
	return k.loadedImages[key]
}

// mayBeReplaced reports whether a new image matters. A running container is replaced even with the
// restartPolicy Never.
func (c container) mayBeReplaced() bool {
	switch asked, _ := c.askedToStop(); {
	case !asked.IsZero():
		return false
	case c.State.Running != nil:
		return !c.isInit
	case c.State.Terminated != nil:
		return restarts(c.pod, c.ContainerStatus, c.isInit)
	}
	return true
}

// awaitsNewImage reports whether the old container has stopped, and the new one could not start.
// The spec may have the old image again by now.
func (c container) awaitsNewImage() bool {
	return c.State.Waiting != nil && strings.HasPrefix(c.LastTerminationState.Terminated.ContainerID, idPrefix)
}

// replace stops the old container, and starts the new one without a backoff. While a real kubelet
// stops and pulls, the status keeps the old image. The simulated pod also stays ready meanwhile. A
// real pod can become unready, because its readiness probe goes on and may fail.
func (k *Kubelets) replace(c container, old, image string, now time.Time) (next time.Time, hasStarted bool) {
	if !c.awaitsNewImage() {
		stops, code := k.stopOld(c, old, now)
		if pulled := stops.Add(c.behavior.Pull); now.Before(pulled) {
			return pulled, false
		}
		exit(c.ContainerStatus, stops, code)
		if c.State.Terminated != nil {
			c.LastTerminationState = c.State
		}
		c.LastTerminationState.Terminated.ContainerID, c.Started = idPrefix+old, new(false)
	}
	backsOff := c.LastTerminationState.Terminated.FinishedAt.Add(c.behavior.Pull + firstBackoff)
	switch {
	case c.behavior.Waiting != nil:
		c.State = waiting(c.behavior.Waiting.Reason, c.behavior.Waiting.Message)
	case c.behavior.Missing && pods.Container(c.pod, c.Name).ImagePullPolicy == corev1.PullNever:
		c.State = neverPull(image)
	case c.behavior.Missing && now.Before(backsOff):
		c.State, next = pullError(image), backsOff
	case c.behavior.Missing:
		c.State = pullBackOff(image)
	default:
		*c.calm = c.RestartCount
		c.start(now)
		c.setImage(image)
	}
	return next, c.State.Running != nil
}

// stopOld returns when the container with the old image has stopped, and with which code.
func (k *Kubelets) stopOld(c container, old string, now time.Time) (at time.Time, code int32) {
	key := containerKey(c.pod, c.Name)
	k.imageChanged[key] = cmp.Or(k.imageChanged[key], now)
	if c.State.Running == nil {
		return k.imageChanged[key], 0
	}
	spec := pods.Container(c.pod, c.Name)
	spec.Image = old
	return k.behaviorOf(c.pod, spec).stop(k.imageChanged[key], gracePeriod(c.pod))
}

// setImage reports the image of a container that has started. Some operators take a new imageID as
// the end of an update.
func (c container) setImage(image string) {
	c.Image, c.ImageID, c.ContainerID = image, image, idPrefix+image
	if !strings.Contains(image, "@") {
		c.ImageID += fmt.Sprintf("@sha256:%x", sha256.Sum256([]byte(image)))
	}
}
