package plantest

import (
	"fmt"
	"reflect"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/sim/apiserver"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// Snapshot is a cluster at one moment, with the input that a host passes to the planner for one
// workload. An assignment copies a Snapshot.
type Snapshot struct {
	Now      time.Time
	Workload plan.Object
	// Server holds all objects, the workload included.
	Server apiserver.Server
	// Policy is the Policy of the planner. nil is its zero value.
	Policy any
	Undone []plan.Undone
	Memory any

	// uncounted are pods whose creation has arrived after their host had given it up. Their
	// controller has not counted them yet, so no other controller can know of them.
	uncounted []plan.Ref
	// hostHasLostTrack says that the host of the workload has crashed, or has missed the answer to a
	// creation. So it may not know all that it has created.
	hostHasLostTrack bool
	// stored is the cluster as the outermost wrapper has got it. It is nil without a wrapper.
	stored *Snapshot
	// hadSubtleEdit says that an edit may have changed more of a template than its first image.
	hadSubtleEdit bool

	isEdited  bool // a rule has applied one of the Edits to the drawn snapshot
	isOfTurn  bool // a host has planned it, so nobody changes its objects in place
	isWrapped bool // the plan comes from a wrapper
	isShown   bool // the snapshot is what the wrapper shows to its planner
}

// NewSnapshot returns a snapshot of these objects at [Epoch].
func NewSnapshot(policy any, workload plan.Object, others ...plan.Object) Snapshot {
	s := Snapshot{Now: Epoch, Workload: workload, Policy: policy}
	others = append(others, workload)
	for _, obj := range others {
		keepDeleted(obj)
	}
	if err := s.Server.Load(others...); err != nil {
		panic(fmt.Sprintf("plantest: %v", err))
	}
	return s.refresh()
}

// keepDeleted changes an object that is being deleted into one that can still exist: it has a
// finalizer, or a kubelet has to stop it.
func keepDeleted(obj plan.Object) {
	pod, isPod := obj.(*corev1.Pod)
	if obj.GetDeletionTimestamp() == nil || isPod && pod.Spec.NodeName != "" {
		return
	}
	obj.SetDeletionGracePeriodSeconds(new(int64))
	if len(obj.GetFinalizers()) == 0 {
		obj.SetDeletionTimestamp(nil)
		obj.SetDeletionGracePeriodSeconds(nil)
	}
}

// refresh reads the workload again, if it still exists.
func (s Snapshot) refresh() Snapshot {
	if s.Workload == nil {
		return s
	}
	if stored, err := s.Server.Get(plan.RefTo(s.Workload)); err == nil {
		s.Workload = stored
	}
	return s
}

// List returns the objects of a kind that a planner observes, in the namespace of the workload. For
// a cluster-scoped kind, it returns all objects.
func (s Snapshot) List(kind string) []plan.Object {
	if apiserver.HasNamespaces(kind) {
		return s.Server.List(kind, s.Workload.GetNamespace())
	}
	return s.Server.List(kind, "")
}

// All returns the objects of a Go type that a planner observes.
func All[T plan.Object](s Snapshot) []T {
	var all []T
	for _, obj := range s.List(kindOf[T]()) {
		all = append(all, obj.(T))
	}
	return all
}

// ActivePods returns the pods that the workload controls, and that have neither finished nor been
// deleted. It follows the controllers of a pod, so it finds the pods of a Deployment through its
// ReplicaSets, and those of a CronJob through its Jobs. It reads no status and no selector: a pod
// counts until it is released, and an orphan once it is adopted.
//
// Use it in a Goal. In a Step, an adoption can raise the count beyond a limit although the planner
// is correct. So borrow the built-in bounds there, as Subject.Step describes.
//
// A rule that you set after [Wrap] gets the stored pods, whatever the wrapper shows to its planner.
func ActivePods(at Snapshot) []*corev1.Pod {
	if at.Workload == nil {
		return nil
	}
	return generic.Filter(All[*corev1.Pod](at), func(pod *corev1.Pod) bool { return isActive(pod) && at.controls(pod) })
}

// controls reports whether the workload is among the controllers above an object.
func (s Snapshot) controls(obj plan.Object) bool { return s.isBelow(obj, s.Workload.GetUID()) }

// isBelow reports whether one of the controllers above an object has a UID.
func (s Snapshot) isBelow(obj plan.Object, uid types.UID) bool {
	const deepest = 8 // controllers may form a cycle
	for range deepest {
		controller := metav1.GetControllerOfNoCopy(obj)
		if controller == nil {
			return false
		}
		if controller.UID == uid {
			return true
		}
		owner, err := s.Server.Get(plan.Ref{Kind: controller.Kind, Namespace: obj.GetNamespace(), Name: controller.Name})
		if err != nil || owner.GetUID() != controller.UID {
			return false
		}
		obj = owner
	}
	return false
}

func kindOf[T plan.Object]() string { return reflect.TypeFor[T]().Elem().Name() }

func (s Snapshot) observed() workloads.Observed {
	return workloads.Observed{Now: s.Now, List: s.List, Undone: s.Undone, Memory: s.Memory}
}
