package controllers

import (
	"context"
	"fmt"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/tools/record"
	"k8s.io/client-go/util/workqueue"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/controllers/internal/apicalls"
	"github.com/kubeplan/kubeplan/plan/controllers/internal/events"
	"github.com/kubeplan/kubeplan/plan/controllers/internal/guard"
	"github.com/kubeplan/kubeplan/plan/controllers/internal/queueing"
)

// renewer writes the controller's version of a custom resource into the owner references of its
// children. If they name a version that is no longer served, Kubernetes cannot find their owner: the
// garbage collector leaves them behind, and a PodDisruptionBudget allows no eviction.
//
// A renewal is not part of a plan. There, a refused renewal would lengthen the backoff of a repair,
// and a resource without a valid workload would get none.
type renewer struct {
	caches *caches
	client client.Client
	events record.EventRecorder
}

// renewAfter keeps two programs with different versions from undoing each other's renewals as fast
// as they can.
const renewAfter = time.Second

// startRenewer adds a renewer to the manager. It has one worker, so it sends one request at a time.
func (s setup) startRenewer() error {
	// A recorder drops events after a burst, so the renewer does not share that of the plans.
	recorder, err := events.NewRecorder(s.mgr, s.clients, strings.ToLower(s.kind.Kind)+"-controller")
	if err != nil {
		return err
	}
	r := renewer{caches: &s.caches, client: s.client, events: recorder}
	started, err := controller.NewTyped(s.name+"-owners", s.mgr, controller.TypedOptions[plan.Ref]{
		Reconciler:              r,
		MaxConcurrentReconciles: 1,
		RateLimiter:             workqueue.NewTypedItemExponentialFailureRateLimiter[plan.Ref](renewAfter, 10*time.Minute),
		UsePriorityQueue:        queueing.UsesPriorityQueue(s.mgr.GetControllerOptions()),
	})
	if err != nil {
		return fmt.Errorf("set another Controller.Name: %w", err)
	}
	for _, c := range s.caches.observed {
		if isOnlyRead := len(s.writes(c)) == 0 && !c.isAdded; isOnlyRead {
			continue
		}
		if err := started.Watch(source.TypedKind(s.mgr.GetCache(), c.empty, r.handler())); err != nil {
			return err
		}
	}
	return nil
}

// handler puts the outdated children into the queue.
func (r renewer) handler() handler.TypedEventHandler[client.Object, plan.Ref] {
	type refQueue = workqueue.TypedRateLimitingInterface[plan.Ref]
	add := func(q refQueue, child client.Object) {
		if r.isOutdated(child) {
			q.AddAfter(plan.RefTo(withKind(r.client, child)), renewAfter)
		}
	}
	return handler.TypedFuncs[client.Object, plan.Ref]{
		CreateFunc: func(_ context.Context, e event.CreateEvent, q refQueue) { add(q, e.Object) },
		UpdateFunc: func(_ context.Context, e event.UpdateEvent, q refQueue) { add(q, e.ObjectNew) },
	}
}

// isOutdated reports whether the controller of an object has our kind, but another version.
func (r renewer) isOutdated(child plan.Object) bool {
	ref := metav1.GetControllerOfNoCopy(child)
	if ref == nil {
		return false
	}
	named, current := schema.FromAPIVersionAndKind(ref.APIVersion, ref.Kind), r.caches.workloads.kind
	return named.GroupKind() == current.GroupKind() && named.Version != current.Version
}

// Reconcile renews the owner reference of one child.
func (r renewer) Reconcile(ctx context.Context, ref plan.Ref) (ctrl.Result, error) {
	c := r.caches.of(ref)
	child := c.get(ref.Namespace, ref.Name)
	if child == nil || !r.isOutdated(child) {
		return ctrl.Result{}, nil
	}
	owner := r.caches.workloads.controllerOf(child)
	if owner == nil { // after a renewal, the garbage collector could delete a claim that is in use
		return ctrl.Result{}, nil
	}
	update := plan.Update{Before: child, After: apicalls.Copy(child)}
	metav1.GetControllerOfNoCopy(update.After).APIVersion = r.caches.workloads.kind.GroupVersion().String()
	_, err := apicalls.Send(ctx, r.client, update)
	if err == nil {
		log.FromContext(ctx).Info("renewed the owner reference of " + ref.String())
		return ctrl.Result{}, nil
	}
	failure := refusal{verb: "renew the owner reference of", target: ref, err: err}
	switch {
	case !isRefusal(err, false): // the child has changed, so another event follows
		return ctrl.Result{}, nil
	case c.isAdded && apierrors.IsForbidden(err): // a wrapper may only need to read the kind
		log.FromContext(ctx).Info(failure.Error())
		return ctrl.Result{}, nil
	}
	r.events.Event(owner, corev1.EventTypeWarning, guard.ReasonRequestRefused, failure.Error())
	return ctrl.Result{}, failure
}
