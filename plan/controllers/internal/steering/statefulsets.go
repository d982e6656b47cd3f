package steering

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/controllers/internal/queueing"
	"github.com/kubeplan/kubeplan/plan/workloads"
	"github.com/kubeplan/kubeplan/statefulset"
)

// addSetSteering adds the controller for steered StatefulSets.
func addSetSteering(mgr ctrl.Manager, clients kubernetes.Interface, dryRun bool) (err error) {
	s := &steerer{clients: mgr, dryRun: dryRun, leaders: map[client.ObjectKey]*leaders{}}
	if s.reporter, err = newSteerReporter(mgr, clients, "StatefulSet", dryRun); err != nil {
		return err
	}
	return ctrl.NewControllerManagedBy(mgr).Named(steerName).
		For(&appsv1.StatefulSet{}).Owns(&corev1.Pod{}).
		WithOptions(queueOptions(mgr.GetControllerOptions())).
		Complete(s)
}

// steerer steers the group of a StatefulSet whenever the set or one of its pods changes.
type steerer struct {
	clients  Clients
	reporter *steerReporter
	dryRun   bool
	leaders  map[client.ObjectKey]*leaders // by the first member of a group
}

// groupInterval is when to look at an unfinished group again. No event reaches the other members
// if a set leaves the group.
const groupInterval = 30 * time.Second

// errNotSteered says that a StatefulSet is gone, or lacks the annotation.
var errNotSteered = errors.New("not steered")

// Reconcile takes the next step for the group of a StatefulSet.
func (s *steerer) Reconcile(ctx context.Context, request ctrl.Request) (ctrl.Result, error) {
	set := &appsv1.StatefulSet{}
	err := s.clients.GetClient().Get(ctx, request.NamespacedName, set)
	if apierrors.IsNotFound(err) || err == nil && !metav1.HasAnnotation(set.ObjectMeta, workloads.SteerAnnotation) {
		s.reporter.forget(request.NamespacedName)
		delete(s.leaders, request.NamespacedName)
		return ctrl.Result{}, nil
	}
	if err != nil {
		return ctrl.Result{}, err
	}

	// The facts of an annotation are labels of the listed pods, so the plan needs no confirmation.
	cached, isFinal := cachedStep(ctx, s.clients, groupOf(set, s.clients.GetClient()))
	next := cached
	if live := s.clients.GetAPIReader(); !isFinal {
		next, err = planWithClaims(ctx, groupOf(set, live), live)
	}
	switch {
	case errors.Is(err, errNotSteered):
		return ctrl.Result{}, nil
	case errors.As(err, new(invalidError)):
		s.reporter.report(ctx, set, steerOutcome{err: err}, time.Now())
		return ctrl.Result{RequeueAfter: groupInterval}, nil
	case err != nil:
		s.reporter.report(ctx, set, steerOutcome{err: err, updates: cached.updates()}, time.Now())
		return ctrl.Result{}, err
	}

	options := workloads.SteerOptionsOf(next.app.StatefulSets[0]) // all members have the same
	leaders := s.leadersOf(next.app.StatefulSets[0], options.UpdateLast)
	if options.UpdateLast != "" {
		next.Result = leaders.delay(next, time.Now())
	}
	done := next.Result
	if !s.dryRun {
		done, err = next.carryOut(ctx, s.clients.GetClient(), options.Evict)
	}
	if !done.Empty() {
		leaders.noteDeletion()
	}
	updates := next.updates()
	wake := plan.Earliest(done.Wake, time.Now().Add(groupInterval))
	for _, member := range next.app.StatefulSets {
		owns := func(pod plan.Ref) bool { return metav1.IsControlledBy(next.pods[pod.Name], member) }
		again := s.reporter.report(ctx, member, steerOutcome{done: done, err: err, owns: owns, updates: updates}, time.Now())
		wake = plan.Earliest(wake, again)
	}
	if err != nil || len(next.Actions) == 0 {
		return ctrl.Result{}, err
	}
	return queueing.RequeueAt(wake), nil
}

// leadersOf returns the record of a group. With another selector, it begins again.
func (s *steerer) leadersOf(first *appsv1.StatefulSet, selector string) *leaders {
	key := client.ObjectKeyFromObject(first)
	if s.leaders[key] == nil || s.leaders[key].selector != selector {
		s.leaders[key] = &leaders{selector: selector}
	}
	return s.leaders[key]
}

// groupOf reads the group of a set. The annotations are read again, too: a hold that somebody has
// just added must count.
func groupOf(set *appsv1.StatefulSet, reader client.Reader) readSets {
	return func(ctx context.Context) (statefulset.Application, error) {
		list := &appsv1.StatefulSetList{}
		if err := reader.List(ctx, list, client.InNamespace(set.Namespace)); err != nil {
			return statefulset.Application{}, fmt.Errorf("list the StatefulSets of namespace %s: %w", set.Namespace, err)
		}
		all := pointersTo(list.Items)
		at := slices.IndexFunc(all, func(other *appsv1.StatefulSet) bool { return other.Name == set.Name })
		if at < 0 || !metav1.HasAnnotation(all[at].ObjectMeta, workloads.SteerAnnotation) {
			return statefulset.Application{}, errNotSteered
		}
		app, err := workloads.Steered(all[at], all)
		if err != nil {
			return app, invalidError{err}
		}
		return app, nil
	}
}
