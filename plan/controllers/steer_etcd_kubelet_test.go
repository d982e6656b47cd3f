package controllers_test

import (
	"context"
	"os/exec"
	"syscall"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// The times of the kubelet are shorter than real ones, so that a scene takes seconds.
const (
	etcdProbePeriod = 100 * time.Millisecond
	etcdUnreadyTime = 3 * time.Second // of failed probes
	etcdBackOff     = 2 * time.Second
	etcdGracePeriod = 10 * time.Second
)

// etcdKubelet runs the pods of one ordinal as processes. It starts, probes, restarts and stops them,
// and writes their status. As a sidecar would, it also labels the leader.
type etcdKubelet struct {
	db     *etcdDatabase
	member *etcdMember

	uid       types.UID // of the pod that it runs
	container corev1.ContainerStatus
	process   *exec.Cmd // nil while nothing runs
	exited    chan struct{}
	startAt   time.Time
	answered  time.Time // the last successful probe
}

func (k *etcdKubelet) run(ctx context.Context) {
	defer k.stop(syscall.SIGKILL)
	for ; ctx.Err() == nil; time.Sleep(etcdProbePeriod) {
		pod := &corev1.Pod{}
		if k.db.cluster.Get(ctx, client.ObjectKey{Namespace: "default", Name: k.member.name}, pod) == nil {
			_ = k.sync(ctx, pod) // the next round repeats a write that has failed
		}
	}
}

func (k *etcdKubelet) sync(ctx context.Context, pod *corev1.Pod) error {
	if pod.DeletionTimestamp != nil {
		if k.process != nil {
			k.db.noteDeletion(k.member)
		}
		k.stop(syscall.SIGTERM)
		if unnoticedEviction(ctx, k.db.cluster, pod) != "" {
			return nil
		}
		return k.db.cluster.Delete(ctx, pod, client.GracePeriodSeconds(0), client.Preconditions{UID: &pod.UID})
	}
	if pod.UID != k.uid {
		k.uid, k.startAt = pod.UID, time.Time{}
		k.container = corev1.ContainerStatus{Name: "main", Image: pod.Spec.Containers[0].Image}
	}
	if k.process == nil && time.Now().After(k.startAt) {
		k.start()
	}
	if k.process != nil {
		select {
		case <-k.exited:
			k.backOff()
		default:
			k.probe()
		}
	}
	if err := k.writeRole(ctx, pod); err != nil {
		return err
	}
	return k.writeStatus(ctx, pod)
}

func (k *etcdKubelet) start() {
	process, exited := k.db.command(k.member, k.container.Image), make(chan struct{})
	if err := process.Start(); err != nil {
		k.db.t.Error(err)
		return
	}
	go func() {
		_ = process.Wait() // the status has the exit code
		close(exited)
	}()
	k.process, k.exited, k.answered = process, exited, time.Time{}
	if k.container.LastTerminationState.Terminated != nil {
		k.container.RestartCount++
	}
	k.container.State = corev1.ContainerState{Running: &corev1.ContainerStateRunning{StartedAt: metav1.Now().Rfc3339Copy()}}
}

func (k *etcdKubelet) probe() {
	if k.member.isReady() {
		k.answered = time.Now()
		k.db.setServing(k.member, true)
	}
	k.container.Ready = time.Since(k.answered) < etcdUnreadyTime
}

func (k *etcdKubelet) backOff() {
	k.db.setServing(k.member, false)
	k.container.LastTerminationState.Terminated = &corev1.ContainerStateTerminated{
		ExitCode:   int32(k.process.ProcessState.ExitCode()),
		Reason:     "Error",
		StartedAt:  k.container.State.Running.StartedAt,
		FinishedAt: metav1.Now().Rfc3339Copy(),
	}
	k.container.State = corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: "CrashLoopBackOff"}}
	k.container.Ready = false
	k.process, k.startAt = nil, time.Now().Add(etcdBackOff)
}

func (k *etcdKubelet) stop(signal syscall.Signal) {
	if k.process == nil {
		return
	}
	k.db.setServing(k.member, false)
	etcdClient.CloseIdleConnections()    // an open connection can delay the shutdown
	_ = k.process.Process.Signal(signal) // it may have exited by itself
	select {
	case <-k.exited:
		k.process = nil
	case <-time.After(etcdGracePeriod):
		k.stop(syscall.SIGKILL)
	}
}

func (k *etcdKubelet) writeRole(ctx context.Context, pod *corev1.Pod) error {
	role := "follower"
	if k.container.Ready {
		status, err := k.member.status()
		if err != nil {
			return nil // the pod keeps its last known role
		}
		if status.leads() {
			role = "leader"
		}
	}
	if pod.Labels["role"] == role {
		return nil
	}
	pod.Labels["role"] = role
	return k.db.cluster.Update(ctx, pod)
}

func (k *etcdKubelet) writeStatus(ctx context.Context, pod *corev1.Pod) error {
	containers := []corev1.ContainerStatus{*k.container.DeepCopy()}
	if equality.Semantic.DeepEqual(pod.Status.ContainerStatuses, containers) {
		return nil
	}
	if pod.Status.Phase != corev1.PodRunning || isServing(pod) != k.container.Ready {
		ready := corev1.PodCondition{Type: corev1.PodReady, Status: corev1.ConditionFalse, LastTransitionTime: metav1.Now()}
		if k.container.Ready {
			ready.Status = corev1.ConditionTrue
		}
		pod.Status.Conditions = []corev1.PodCondition{ready}
	}
	pod.Status.Phase, pod.Status.ContainerStatuses = corev1.PodRunning, containers
	return k.db.cluster.Status().Update(ctx, pod)
}
