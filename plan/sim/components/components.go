// Package components simulates the parts of Kubernetes other than the workload controllers:
// kubelets, scheduler, garbage collector, and the controllers of nodes, namespaces and volumes.
//
// A component only decides, as a planner does: it looks at a cluster and returns what to write. The
// caller carries out these writes, and calls the component again after a change or at the time
// Wake. So the components run on the simulated cluster of package
// [github.com/kubeplan/kubeplan/plan/sim], on a fake client, and on a real API server.
//
// The components keep almost no state. The status of a pod has everything that a kubelet needs. So
// a simulation can continue with pods from a real cluster.
package components

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/kube/scheduling"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/plan"
)

// Component decides what to write next.
type Component func(now time.Time, view View) plan.Result

// View shows the objects of a cluster. Components do not modify these objects.
//
// A View may also have a method IsKnown(kind string) bool. If IsKnown returns false, the View may
// lack objects of that kind. For example, the garbage collector then keeps the dependents of such
// objects.
type View interface {
	// Kinds returns the kinds that have at least one object.
	Kinds() []string
	// List returns the objects of a kind in a namespace, or in all namespaces if it is empty,
	// always in the same order.
	List(kind, namespace string) []plan.Object
}

func isKnown(view View, kind string) bool {
	partial, ok := view.(interface{ IsKnown(kind string) bool })
	return !ok || partial.IsKnown(kind)
}

// follower is the View of the simulated cluster, which follows each write. With it, a step of a
// component costs what has changed, and not what the cluster has.
type follower interface {
	// Rules are kept up to date.
	Rules() *scheduling.Cluster
	// Visit is [visit]. It skips a settled object until the object or something that the component
	// reads for it changes, or until its time has come.
	Visit(kind string, look func(plan.Object) (isSettled bool, wake time.Time)) time.Time
	Get(plan.Ref) (plan.Object, error)
	// HasAddress reports whether a pod has this IP address.
	HasAddress(address string) bool
}

// visit calls look for the objects of a kind in their order, and returns the earliest time to wake.
// An object is settled if it needs no write before that time. If look reads other objects, the
// table of components in package sim must say so.
func visit[T plan.Object](view View, kind string, look func(T) (isSettled bool, wake time.Time)) (wake time.Time) {
	if f, ok := view.(follower); ok {
		return f.Visit(kind, func(obj plan.Object) (bool, time.Time) {
			if typed, ok := obj.(T); ok {
				return look(typed)
			}
			return true, never
		})
	}
	for _, obj := range objects.OfType[T](view.List(kind, "")) {
		_, next := look(obj)
		wake = plan.Earliest(wake, next)
	}
	return wake
}

// never is the time to wake for an object that waits for no time.
var never time.Time

// unsettled returns the objects of a kind that meet a condition. The others are settled.
func unsettled[T plan.Object](view View, kind string, condition func(T) bool) (found []T) {
	visit(view, kind, func(obj T) (bool, time.Time) {
		isMet := condition(obj)
		if isMet {
			found = append(found, obj)
		}
		return !isMet, never
	})
	return found
}

// rulesOf returns the rules of Kubernetes for the objects of a view.
func rulesOf(view View) *scheduling.Cluster {
	if f, ok := view.(follower); ok {
		return f.Rules()
	}
	return scheduling.New(view, func(kind, _ string) bool { return isKnown(view, kind) })
}

// update returns an update that relies on what was read.
func update[T plan.Object](obj T, change func(after T)) plan.Update {
	after := generic.DeepCopy(obj)
	change(after)
	return plan.Update{Before: obj, After: after}
}

func updateStatus[T plan.Object](obj T, change func(after T)) plan.UpdateStatus {
	after := generic.DeepCopy(obj)
	change(after)
	return plan.UpdateStatus{Before: obj, After: after}
}

// removeFinalizer returns an update that removes a finalizer, whatever else has changed.
func removeFinalizer(obj plan.Object, finalizer string) plan.Update {
	return update(obj, func(after plan.Object) {
		after.SetResourceVersion("")
		after.SetFinalizers(slices.DeleteFunc(after.GetFinalizers(), func(f string) bool { return f == finalizer }))
	})
}

// setCondition sets a condition of a pod. Its time changes only with its status.
func setCondition(status *corev1.PodStatus, now time.Time, condition corev1.PodCondition) {
	condition.LastTransitionTime = seconds(now)
	for i, last := range status.Conditions {
		if last.Type == condition.Type {
			if last.Status == condition.Status {
				condition.LastTransitionTime = last.LastTransitionTime
			}
			status.Conditions[i] = condition
			return
		}
	}
	status.Conditions = append(status.Conditions, condition)
}

// seconds is a time as the API stores it.
func seconds(t time.Time) metav1.Time { return metav1.NewTime(t.Truncate(time.Second)) }

func duration[N ~int32 | ~int64](seconds N) time.Duration {
	return time.Duration(seconds) * time.Second
}
