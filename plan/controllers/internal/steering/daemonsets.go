package steering

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubeplan/kubeplan/daemonset"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/controllers/internal/permissions"
	"github.com/kubeplan/kubeplan/plan/controllers/internal/queueing"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// addFleetSteering adds the controller for steered DaemonSets. Its permissions are optional, since
// an installation may steer only StatefulSets.
func addFleetSteering(mgr ctrl.Manager, clients kubernetes.Interface, namespaces []string, dryRun bool) error {
	var needed permissions.List
	for _, verb := range []string{"get", "list", "watch"} {
		needed = append(needed,
			permissions.Permission{Verb: verb, Group: appsv1.GroupName, Resource: "daemonsets", Namespaces: namespaces},
			permissions.Permission{Verb: verb, Group: appsv1.GroupName, Resource: "controllerrevisions", Namespaces: namespaces},
			permissions.Permission{Verb: verb, Resource: "nodes", Namespaces: []string{metav1.NamespaceAll}})
	}
	missing, err := permissions.Denied(clients, needed)
	if err != nil {
		return fmt.Errorf("connect to the API server: %w", err)
	}
	s := &fleetSteerer{clients: mgr, dryRun: dryRun, known: map[client.ObjectKey]*knownDeletions{}}
	if len(missing) > 0 {
		s.forbidden = fmt.Errorf("no permission to %s: grant that, and restart kubeplan-controllers. "+
			"Only a ClusterRole can grant access to nodes", missing)
		mgr.GetLogger().Info("DaemonSets are not steered: " + s.forbidden.Error())
	}
	// If the program may read DaemonSets, it can still tell their users why nothing happens.
	if slices.ContainsFunc(missing, func(p permissions.Permission) bool { return p.Resource == "daemonsets" }) {
		return nil
	}
	if s.reporter, err = newSteerReporter(mgr, clients, "DaemonSet", dryRun); err != nil {
		return err
	}
	// Nodes and revisions trigger no step. An unfinished update is planned again after
	// steerInterval, and a cluster without a steered DaemonSet does not have to cache them.
	return ctrl.NewControllerManagedBy(mgr).Named(steerName + "-daemonsets").
		For(&appsv1.DaemonSet{}).Owns(&corev1.Pod{}).
		WithOptions(queueOptions(mgr.GetControllerOptions())).
		Complete(s)
}

// fleetSteerer steers DaemonSets, with one worker. It plans from the cache, because a list of
// thousands of pods for each step would burden the API server.
type fleetSteerer struct {
	clients  Clients
	reporter *steerReporter
	dryRun   bool
	known    map[client.ObjectKey]*knownDeletions
	// forbidden names the permissions without which no plan can be made.
	forbidden error
}

// Reconcile takes the next step for a DaemonSet.
func (s *fleetSteerer) Reconcile(ctx context.Context, request ctrl.Request) (ctrl.Result, error) {
	key, ds := request.NamespacedName, &appsv1.DaemonSet{}
	err := s.clients.GetClient().Get(ctx, key, ds)
	if apierrors.IsNotFound(err) || err == nil && !metav1.HasAnnotation(ds.ObjectMeta, workloads.SteerAnnotation) {
		s.reporter.forget(key)
		delete(s.known, key)
		return ctrl.Result{}, nil
	}
	if err != nil {
		return ctrl.Result{}, err
	}
	if s.forbidden != nil {
		s.reporter.report(ctx, ds, steerOutcome{err: invalidError{s.forbidden}}, time.Now())
		return ctrl.Result{}, nil
	}
	fleet, next, err := planFleet(ctx, s.clients.GetClient(), ds)
	if err == nil && !s.dryRun && !next.Empty() {
		next, err = s.carryOut(ctx, fleet, next)
	}
	again := s.reporter.report(ctx, ds, steerOutcome{done: next, err: err, updates: updatesOfFleet(fleet)}, time.Now())
	switch {
	case errors.As(err, new(invalidError)):
		return ctrl.Result{RequeueAfter: groupInterval}, nil
	case err != nil || len(next.Actions) == 0:
		return ctrl.Result{}, err
	}
	return queueing.RequeueAt(plan.Earliest(next.Wake, again, time.Now().Add(steerInterval))), nil
}

// planFleet reads the objects of a DaemonSet from the cache, and makes a plan.
func planFleet(ctx context.Context, cached client.Reader, ds *appsv1.DaemonSet) (daemonset.Fleet, plan.Result, error) {
	fleet, err := workloads.SteeredFleet(ds)
	if err != nil {
		return fleet, plan.Result{}, invalidError{err}
	}
	revisions, pods, nodes := &appsv1.ControllerRevisionList{}, &corev1.PodList{}, &corev1.NodeList{}
	err = errors.Join(
		cached.List(ctx, revisions, selectedBy(ds), client.UnsafeDisableDeepCopy),
		cached.List(ctx, nodes, client.UnsafeDisableDeepCopy),
		cached.List(ctx, pods, selectedBy(ds), client.UnsafeDisableDeepCopy))
	if err != nil {
		return fleet, plan.Result{}, err
	}
	fleet.Revisions, fleet.Pods, fleet.Nodes = pointersTo(revisions.Items), pointersTo(pods.Items), pointersTo(nodes.Items)
	fleet.Now = time.Now()
	next, err := daemonset.Steer(fleet)
	if err != nil {
		return fleet, next, invalidError{err}
	}
	return fleet, next, nil
}

func selectedBy(ds *appsv1.DaemonSet) client.ListOption {
	selector, _ := metav1.LabelSelectorAsSelector(ds.Spec.Selector) // daemonset.Steer reports the error
	return &client.ListOptions{Namespace: ds.Namespace, LabelSelector: selector}
}

// carryOut deletes the pods of a plan, unless the cache from which it was made is behind.
func (s *fleetSteerer) carryOut(ctx context.Context, fleet daemonset.Fleet, next plan.Result) (plan.Result, error) {
	ds, live := fleet.DaemonSet, s.clients.GetAPIReader()
	key := client.ObjectKeyFromObject(ds)
	if s.known[key] == nil || s.known[key].owner != ds.UID {
		known, err := listDeletions(ctx, live, ds)
		if err != nil {
			return plan.Result{}, err
		}
		s.known[key] = known
	}
	if !s.known[key].areShownBy(fleet.Pods) {
		return waitForCache(ds), nil
	}
	if isCurrent, err := hasCurrentSettings(ctx, live, fleet, next); err != nil || !isCurrent {
		return waitForCache(ds), client.IgnoreNotFound(err)
	}
	if time.Since(fleet.Now) > maxPlanAge { // these reads were slow, so pods may have failed meanwhile
		_, again, err := planFleet(ctx, s.clients.GetClient(), ds)
		if err != nil || !maps.Equal(deletedBy(again), deletedBy(next)) {
			return waitForCache(ds), err
		}
	}
	done, err := deletePods(ctx, s.clients.GetClient(), next, planInput{readAt: time.Now()})
	s.known[key].own = deletedBy(done)
	if err != nil && !apierrors.IsForbidden(err) {
		delete(s.known, key) // the pod may have been deleted all the same
	}
	return done, err
}
