package controllers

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
	"sigs.k8s.io/controller-runtime/pkg/controller"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/workloads"
	"github.com/kubeplan/kubeplan/statefulset"
)

// steerName names the controller, and the source of its events.
const steerName = "kubeplan-steer"

// addSteering adds the controllers for the workloads that have workloads.SteerAnnotation.
func addSteering(mgr ctrl.Manager, options Options) error {
	if len(options.Kinds) > 0 || options.PolicyFile != "" {
		return errors.New("steering runs no other controller and reads no policy file: remove the kinds and the policy, " +
			"and put the settings into the annotation " + workloads.SteerAnnotation)
	}
	clients, err := kubernetes.NewForConfigAndClient(mgr.GetConfig(), mgr.GetHTTPClient())
	if err != nil {
		return err
	}
	if err := checkSteeringPermissions(clients, options.DryRun); err != nil {
		return err
	}
	if err := addFleetSteering(mgr, clients, options.DryRun); err != nil {
		return err
	}
	s := &steerer{clients: mgr, dryRun: options.DryRun}
	if s.reporter, err = newSteerReporter(mgr, clients, "StatefulSet", options.DryRun); err != nil {
		return err
	}
	// There is one worker. Two workers could plan the same group for two of its sets, and each
	// would delete a pod.
	return ctrl.NewControllerManagedBy(mgr).Named(steerName).
		For(&appsv1.StatefulSet{}).Owns(&corev1.Pod{}).
		WithOptions(controller.Options{
			MaxConcurrentReconciles: 1,
			UsePriorityQueue:        usesPriorityQueue(mgr.GetControllerOptions()),
		}).
		Complete(s)
}

func checkSteeringPermissions(clients kubernetes.Interface, dryRun bool) error {
	all := []string{metav1.NamespaceAll}
	needed := permissions{
		{verb: "list", group: appsv1.GroupName, resource: "statefulsets", namespaces: all},
		{verb: "watch", group: appsv1.GroupName, resource: "statefulsets", namespaces: all},
		{verb: "list", resource: "pods", namespaces: all},
		{verb: "watch", resource: "pods", namespaces: all},
	}
	if !dryRun {
		needed = append(needed, permission{verb: "delete", resource: "pods", namespaces: all})
	}
	missing, err := denied(clients, needed)
	if err != nil {
		return fmt.Errorf("connect to the API server: %w", err)
	}
	if len(missing) > 0 {
		return fmt.Errorf("no permission to %s: grant the ClusterRole of manifests/kubeplan-steer.yaml", missing)
	}
	return nil
}

// steerer steers the group of a StatefulSet whenever the set or one of its pods changes.
type steerer struct {
	clients  Clients
	reporter *steerReporter
	dryRun   bool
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
		return ctrl.Result{}, nil
	}
	if err != nil {
		return ctrl.Result{}, err
	}

	// The facts of an annotation are labels of the listed pods, so the plan needs no confirmation.
	next, err := nextStep(ctx, s.clients, groupOf(set, s.clients.GetClient()), groupOf(set, s.clients.GetAPIReader()))
	switch {
	case errors.Is(err, errNotSteered):
		return ctrl.Result{}, nil
	case errors.As(err, new(invalidError)):
		s.reporter.report(ctx, set, steerOutcome{err: err}, time.Now())
		return ctrl.Result{RequeueAfter: groupInterval}, nil
	case err != nil:
		return ctrl.Result{}, err
	}
	if err := next.protectClaims(ctx, s.clients.GetAPIReader()); err != nil {
		s.reporter.report(ctx, set, steerOutcome{err: err}, time.Now())
		return ctrl.Result{}, err
	}

	options := workloads.SteerOptionsOf(next.app.StatefulSets[0]) // all members have the same
	done := next.Result
	if !s.dryRun {
		done, err = next.carryOut(ctx, s.clients.GetClient(), options.Evict)
	}
	if options.UpdateLast != "" && next.updatesWithoutLeader() {
		done.Events = append(done.Events, plan.Warning("NoLeader",
			"updateLast %q matches no pod, so the leader may be replaced first: check the selector", options.UpdateLast))
	}
	wake := plan.Earliest(done.Wake, time.Now().Add(groupInterval))
	for _, member := range next.app.StatefulSets {
		owns := func(pod plan.Ref) bool { return metav1.IsControlledBy(next.pods[pod.Name], member) }
		again := s.reporter.report(ctx, member, steerOutcome{done: done, err: err, owns: owns}, time.Now())
		wake = plan.Earliest(wake, again)
	}
	if err != nil || len(next.Actions) == 0 {
		return ctrl.Result{}, err
	}
	return requeueAt(wake), nil
}

// updatesWithoutLeader reports whether a pod is outdated while no pod is a leader.
func (s steeringStep) updatesWithoutLeader() bool {
	hasOutdated := false
	for name, facts := range s.facts {
		if facts.Leader {
			return false
		}
		revision := s.pods[name].Labels[appsv1.StatefulSetRevisionLabel]
		isWanted := func(set *appsv1.StatefulSet) bool { return set.Status.UpdateRevision == revision }
		hasOutdated = hasOutdated || !slices.ContainsFunc(s.app.StatefulSets, isWanted)
	}
	return hasOutdated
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
