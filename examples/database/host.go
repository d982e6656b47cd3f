package main

import (
	"cmp"
	"context"
	"database/sql"
	"errors"
	"fmt"
	"io"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/daemonset"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/host/local"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// host is a local host on a database. It only prints what it would do with pods and disks. Its pods
// outlive a restart, as containers do.
type host struct {
	*local.Host
	database *Database
	out      io.Writer
}

func newHost(ctx context.Context, db *sql.DB, out io.Writer) (*host, error) {
	h := local.New(workloads.All()...)
	database, err := Load(ctx, db, &h.Store)
	if err != nil {
		return nil, err
	}
	h.Record = func(workload plan.Ref, event plan.Event) {
		if event.Type == corev1.EventTypeWarning {
			fmt.Fprintf(out, "  Warning for %q: %q\n", workload, event.Message)
		}
	}
	return &host{Host: h, database: database, out: out}, nil
}

// stepUntilIdle returns when a step changes nothing. A real host goes on after the next change, or
// at the time that Settle returns.
func (h *host) stepUntilIdle(ctx context.Context) error {
	for version := ""; version != h.Store.Version(); {
		version = h.Store.Version()
		if err := h.step(ctx); err != nil {
			return err
		}
	}
	return nil
}

// step saves each decision before it touches a pod or a disk. So while it waits for the database,
// the pods keep running, none starts, and no disk is wiped.
func (h *host) step(ctx context.Context) error {
	save := func() error { return saveWithRetries(ctx, h.database, h.out) }
	h.Settle(time.Now())
	if _, err := h.Reclaim(save, h.wipe); errors.Is(err, errNotSaved) {
		return err
	} else if err != nil {
		fmt.Fprintf(h.out, "  the next step tries again: %q\n", err)
	}
	if err := h.eachPod(h.bind); err != nil {
		return err
	}
	if err := save(); err != nil {
		return err
	}
	if err := h.eachPod(h.startOrStop); err != nil {
		return err
	}
	return save()
}

func (h *host) eachPod(do func(*corev1.Pod) error) error {
	for _, pod := range h.Store.List("Pod", "") {
		if err := do(pod.(*corev1.Pod).DeepCopy()); err != nil {
			return err
		}
	}
	return nil
}

func (h *host) wipe(volume *corev1.PersistentVolume) error {
	fmt.Fprintf(h.out, "  %s is wiped\n", volume.Name)
	return nil
}

func (h *host) bind(pod *corev1.Pod) error {
	if pod.Spec.NodeName != "" || pod.DeletionTimestamp != nil {
		return nil
	}
	if _, err := h.Volumes(pod); err != nil {
		fmt.Fprintf(h.out, "  %s waits: %q\n", pod.Name, err)
		return nil
	}
	_, err := h.Store.Bind(plan.RefTo(pod), plan.Ref{Kind: "Node", Name: cmp.Or(daemonset.NodeOf(pod), "one")})
	return err
}

func (h *host) startOrStop(pod *corev1.Pod) error {
	switch {
	case pod.DeletionTimestamp != nil:
		return h.stop(pod)
	case pod.Spec.NodeName != "" && pod.Status.Phase == corev1.PodPending:
		return h.start(pod)
	}
	return nil
}

func (h *host) start(pod *corev1.Pod) error {
	volumes, err := h.Volumes(pod)
	if err != nil {
		fmt.Fprintf(h.out, "  %s waits: %q\n", pod.Name, err)
		return nil
	}
	fmt.Fprintf(h.out, "  %s starts with %q", pod.Name, pod.Spec.Containers[0].Image)
	for _, volume := range volumes {
		fmt.Fprintf(h.out, " on %s", volume.Name)
	}
	fmt.Fprintln(h.out)
	pod.Status.Phase = corev1.PodRunning
	pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue, LastTransitionTime: metav1.Now()}}
	_, err = h.Store.UpdateStatus(pod)
	return err
}

func (h *host) stop(pod *corev1.Pod) error {
	fmt.Fprintf(h.out, "  %s stops\n", pod.Name)
	pod.Status.Phase, pod.Status.Conditions = corev1.PodFailed, nil
	if _, err := h.Store.UpdateStatus(pod); err != nil {
		return err
	}
	_, err := h.Store.Delete(time.Now(), plan.RefTo(pod), metav1.DeleteOptions{GracePeriodSeconds: new(int64(0))})
	return err
}
