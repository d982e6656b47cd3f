package controllers

import (
	"context"
	"errors"
	"fmt"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/controllers/internal/steering"
	"github.com/kubeplan/kubeplan/statefulset"
)

// Application names the StatefulSets that [Steer] updates. Kubernetes runs them, with the update
// strategy OnDelete. [statefulset.Application] describes the optional fields.
type Application struct {
	Namespace string
	// StatefulSets are the names of the StatefulSets, in the order in which they are updated.
	StatefulSets []string
	// Facts says what only the application knows about a pod. One call of Steer may call it up to
	// three times for a pod. If it asks the pod, use a short timeout, and report a pod that does
	// not answer as Unknown. It must not change the pod.
	//
	// Steer asks about the pod to delete last. If that pod changes while Facts runs for it, its
	// deletion waits for a later call. Known limitation: a pod that changes during each such call
	// is never deleted. Let Facts answer faster then.
	Facts          func(*corev1.Pod) statefulset.PodFacts
	MaxUnavailable int
	BrokenAfter    time.Duration
	Pause          string
	// Veto runs between the last read and the deletion, so it must not block.
	Veto func(pod *corev1.Pod, down []*corev1.Pod) string
	// Evict evicts working pods instead of deleting them. With a PodDisruptionBudget, the API
	// server then keeps a drain and the update from taking a pod each at the same moment. A refusal
	// is a Wait of the type [plan.WaitDisruptionBudget]. A pod that is not ready, Behind or Unknown
	// is still deleted, so that the budget does not block its fix. Evict needs the permission to
	// create pods/eviction.
	//
	// Known limitation: if a pod changes between the last read and its eviction, the pod stays, but
	// Kubernetes charges the budget for two minutes. The update waits for that long.
	Evict bool
}

// Clients is the part of a manager that [Steer] and [Send] use. The reader must have no cache. One
// client without a cache can be both, and so can a fake client.
type Clients interface {
	GetClient() client.Client
	GetAPIReader() client.Reader
}

// Steered is the result of [Steer].
type Steered struct {
	// Plan has the deletions that were carried out, and the Waits.
	Plan plan.Result
	// Done reports whether all pods are updated and available.
	Done bool
	// Held are the held pods whose turn has come. Prepare them now, for example with a switchover.
	// Steer names such a pod in each call, until Facts no longer holds it.
	Held []HeldPod
	// RequeueAfter is when to call Steer again. It is 0 only if the update is done, or after an
	// error.
	RequeueAfter time.Duration
}

// HeldPod is a pod that waits to be prepared for its deletion.
type HeldPod struct {
	*corev1.Pod
	// Hold is the reason that Facts has given. It tells a switchover from a backup, for example.
	Hold string
}

// Steer deletes the pods that are next in the update of StatefulSets, as [statefulset.Steer]
// chooses them. Call it from Reconcile, after you have written the StatefulSets:
//
//	steered, err := controllers.Steer(ctx, mgr, controllers.Application{
//		Namespace: db.Namespace, StatefulSets: []string{db.Name}, Facts: facts,
//	})
//	return ctrl.Result{RequeueAfter: steered.RequeueAfter}, err
//
// Steer reads the StatefulSets from the API server, so it never reports an old spec as done. It
// reads the pods from the cache. Before it deletes a pod or names a held one, it reads everything
// again from the API server, asks Facts, and reads once more. So a pod that fails while Facts waits
// for an answer counts as down.
//
// Steer sends each deletion only once, and not if its plan is older than 10 seconds. After an
// error, the rate limiter of your controller decides when Steer is called again. Limit its delay to
// 30 seconds.
//
// Steer keeps no state, so the operator may restart at any time. Two calls for one application must
// not run at the same time: use leader election.
//
// It needs the permissions to get StatefulSets, and to list, watch and delete pods. If it may also
// get PersistentVolumeClaims, it passes them on: see [statefulset.Application.Claims].
func Steer(ctx context.Context, clients Clients, app Application) (Steered, error) {
	switch {
	case clients == nil:
		return Steered{}, errors.New("steer: the clients are nil: pass the manager")
	case app.Namespace == "":
		return Steered{}, errors.New("steer: Namespace is empty: set the namespace of the StatefulSets")
	}
	read := func(ctx context.Context) (statefulset.Application, error) {
		return app.read(ctx, clients.GetAPIReader())
	}
	result, err := steering.Steer(ctx, clients, read, app.Evict)
	steered := Steered{Plan: result.Plan, Done: result.Done, RequeueAfter: result.RequeueAfter}
	for _, held := range result.Held {
		steered.Held = append(steered.Held, HeldPod(held))
	}
	return steered, err
}

// read returns the application without its pods.
func (app Application) read(ctx context.Context, reader client.Reader) (statefulset.Application, error) {
	read := statefulset.Application{
		Facts: app.Facts, Veto: app.Veto,
		MaxUnavailable: app.MaxUnavailable, BrokenAfter: app.BrokenAfter, Pause: app.Pause,
	}
	for _, name := range app.StatefulSets {
		set := &appsv1.StatefulSet{}
		if err := reader.Get(ctx, client.ObjectKey{Namespace: app.Namespace, Name: name}, set); err != nil {
			return read, fmt.Errorf("read StatefulSet %s/%s: %w", app.Namespace, name, err)
		}
		read.StatefulSets = append(read.StatefulSets, set)
	}
	return read, nil
}
