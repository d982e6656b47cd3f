// Package steertest has the pods for the models of steering: releases that fail in different ways,
// and a simulated kubelet that runs their pods without a cluster.
package steertest

import (
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/sim/components"
)

// Release says how the pods of a template behave. It is also the name of their image.
type Release string

const (
	Good          Release = "good"           // is ready after 5 seconds
	CannotStart   Release = "cannot-start"   // has an image that cannot be pulled
	Crashes       Release = "crashes"        // is ready after 5 seconds, and crashes after 20
	BrokenSidecar Release = "broken-sidecar" // is good, but has a second container that crashes
	NeverReady    Release = "never-ready"    // runs, and never passes its probe
)

var behaviors = map[Release]components.Behavior{
	CannotStart: {Missing: true},
	Crashes:     {Run: 20 * time.Second, ExitCodes: []int32{1}},
	NeverReady:  {NeverReady: true},
}

// Spec returns the spec of a pod of the release.
func (r Release) Spec() corev1.PodSpec {
	spec := corev1.PodSpec{Containers: []corev1.Container{{Name: "main", Image: string(r)}}}
	if r == BrokenSidecar {
		spec.Containers = append(spec.Containers, corev1.Container{Name: "sidecar", Image: string(Crashes)})
	}
	return spec
}

// Kubelet runs pods, each of which has a UID and a node name.
type Kubelet struct {
	// Unready are the pods that fail their probes, for example because they lack a quorum.
	Unready map[types.UID]bool

	kubelets components.Kubelets
}

// NewKubelet returns a kubelet whose pods behave as their releases say.
func NewKubelet() *Kubelet {
	k := &Kubelet{Unready: map[types.UID]bool{}}
	k.kubelets.BehaviorOf = func(pod *corev1.Pod, container corev1.Container) components.Behavior {
		b := behaviors[Release(container.Image)]
		b.Pull, b.Ready, b.Stop = 2*time.Second, 5*time.Second, 3*time.Second
		b.NeverReady = b.NeverReady || k.Unready[pod.UID]
		return b
	}
	return k
}

// Sync returns the pod as it is now, and when it changes next. It returns the same pointer if
// nothing has changed, and nil if the pod has terminated.
func (k *Kubelet) Sync(pod *corev1.Pod, now time.Time) (*corev1.Pod, time.Time) {
	for {
		result := k.kubelets.Plan(now, onePod{pod})
		if len(result.Actions) == 0 {
			return pod, result.Wake
		}
		update, isUpdate := result.Actions[0].(plan.UpdateStatus)
		if !isUpdate {
			return nil, time.Time{}
		}
		pod = update.After.(*corev1.Pod)
	}
}

// Crash returns the pod just after its main container has crashed.
func Crash(pod *corev1.Pod, now time.Time) *corev1.Pod {
	update, _ := components.Exit(pod, now, "main", 1)
	return update.After.(*corev1.Pod)
}

// Delete returns the pod just after its deletion has been requested.
func Delete(pod *corev1.Pod, now time.Time) *corev1.Pod {
	const grace = corev1.DefaultTerminationGracePeriodSeconds
	deleted := *pod
	deleted.DeletionTimestamp = &metav1.Time{Time: now.Add(grace * time.Second)}
	deleted.DeletionGracePeriodSeconds = new(int64(grace))
	return &deleted
}

// onePod is a cluster that has only a pod and its node.
type onePod struct{ pod *corev1.Pod }

func (onePod) Kinds() []string { return []string{"Node", "Pod"} }

func (v onePod) List(kind, _ string) []plan.Object {
	switch kind {
	case "Node":
		node := metav1.ObjectMeta{Name: v.pod.Spec.NodeName, Labels: v.pod.Spec.NodeSelector}
		return []plan.Object{&corev1.Node{ObjectMeta: node}}
	case "Pod":
		return []plan.Object{v.pod}
	}
	return nil
}
