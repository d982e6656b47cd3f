package workloadtest

import (
	"fmt"
	"testing"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubeplan/kubeplan/plan/sim/components"
)

// Image says how the containers of an image behave, from now on until the test ends.
func (c *Cluster) Image(image string, behavior Behavior) {
	set := func(change func()) {
		c.mu.Lock()
		defer c.mu.Unlock()
		change()
		c.wake()
	}
	set(func() { c.t.Cleanup(restore(set, c.kubelets.Images, image)); c.kubelets.Images[image] = behavior })
}

// Finish ends the containers of a running pod with an exit code. 0 is a success.
func (c *Cluster) Finish(pod *corev1.Pod, exitCode int32) {
	c.t.Helper()
	checkPod(c.t, pod)
	err := retry.RetryOnConflict(retry.DefaultRetry, func() error { // its kubelet writes the status, too
		running := &corev1.Pod{}
		if err := c.client.Get(c.ctx, client.ObjectKeyFromObject(pod), running); err != nil {
			return err
		}
		exit, isRunning := components.Exit(running, time.Now(), "", exitCode)
		if !isRunning {
			return fmt.Errorf("pod %s/%s has no running container", pod.Namespace, pod.Name)
		}
		return c.send(exit, running, nil)
	})
	c.check(err)
}

// FailJob makes a Job fail with a reason, such as "BackoffLimitExceeded", without any retries.
// In envtest, the delays between retries take real time: 10 s, 20 s, 40 s, and so on.
func (c *Cluster) FailJob(job *batchv1.Job, reason string) {
	c.t.Helper()
	err := retry.RetryOnConflict(retry.DefaultRetry, func() error { // its controller writes the status, too
		running := &batchv1.Job{}
		if err := c.client.Get(c.ctx, client.ObjectKeyFromObject(job), running); err != nil {
			return err
		}
		return c.client.Status().Update(c.ctx, failing(running, reason, time.Now()))
	})
	c.check(err)
}

// SetPodReady makes a running pod pass or fail its readiness probes. It overrides the behavior of
// the image.
func (c *Cluster) SetPodReady(pod *corev1.Pod, ready bool) {
	c.t.Helper()
	checkPod(c.t, pod)
	if pod.UID == "" {
		pod = pod.DeepCopy()
		c.check(c.client.Get(c.ctx, client.ObjectKeyFromObject(pod), pod))
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.kubelets.Ready[pod.UID] = ready
	c.wake()
}

func checkPod(t testing.TB, pod *corev1.Pod) {
	t.Helper()
	if pod == nil || pod.Name == "" {
		t.Fatalf("workloadtest: pass a pod that was read from the cluster")
	}
}

// restore returns a function that sets back how an image behaves.
func restore(set func(change func()), images map[string]Behavior, image string) func() {
	before, wasSet := images[image]
	return func() {
		set(func() {
			if wasSet {
				images[image] = before
			} else {
				delete(images, image)
			}
		})
	}
}

// failing returns a Job that has to fail. Its controller does the rest.
func failing(job *batchv1.Job, reason string, now time.Time) *batchv1.Job {
	job = job.DeepCopy()
	job.Status.Conditions = append(job.Status.Conditions, batchv1.JobCondition{
		Type: batchv1.JobFailureTarget, Status: corev1.ConditionTrue, Reason: reason, Message: "The test lets the Job fail",
		LastProbeTime: metav1.NewTime(now), LastTransitionTime: metav1.NewTime(now),
	})
	return job
}
