package controllers

import (
	"cmp"
	"errors"
	"fmt"
	"reflect"
	"runtime/debug"

	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/controllers/internal/apicalls"
)

// isCustom reports whether a function of the user's converts the objects to workloads.
func (r *reconciler) isCustom() bool { return r.toWorkload != nil }

// errNoWorkload says that the inputs of a workload do not exist yet, or no longer.
var errNoWorkload = errors.New("the function Workload returned nil: until it returns a workload, " +
	"running pods stay, but no lost pod is replaced by this controller. Check which input of the workload is missing")

// workload returns the workload that an object stands for. It has the kind and the UID of the
// object, and may have a name of its own.
func (r *reconciler) workload(obj plan.Object) (plan.Object, error) {
	if !r.isCustom() {
		return withKind(r.client, obj), nil
	}
	var workload plan.Object
	if err := r.protect("Workload", func() { workload = r.toWorkload(apicalls.Copy(obj)) }); err != nil {
		return nil, err
	}
	if workload == nil || reflect.ValueOf(workload).IsZero() {
		return nil, errNoWorkload
	}
	workload = apicalls.Copy(workload) // it may share maps with the workloads of other objects
	workload.GetObjectKind().SetGroupVersionKind(r.kind)
	fillMetadata(workload, obj)
	if r.caches.workloads.isNamespaced && workload.GetNamespace() != obj.GetNamespace() {
		// The garbage collector would delete each new child, since it would not find the owner.
		return nil, fmt.Errorf("the workload has the namespace %q: let Workload keep the namespace %q",
			workload.GetNamespace(), obj.GetNamespace())
	}
	return workload, nil
}

// fillMetadata gives a workload the metadata that an API server would set.
func fillMetadata(workload, obj plan.Object) {
	workload.SetUID(obj.GetUID())
	workload.SetName(cmp.Or(workload.GetName(), obj.GetName()))
	workload.SetNamespace(cmp.Or(workload.GetNamespace(), obj.GetNamespace()))
	workload.SetGeneration(cmp.Or(workload.GetGeneration(), obj.GetGeneration()))
	workload.SetResourceVersion(cmp.Or(workload.GetResourceVersion(), obj.GetResourceVersion()))
	// If Workload has copied the timestamps, it may have cleared the deletionTimestamp on purpose.
	switch created := workload.GetCreationTimestamp().Time; {
	case created.IsZero():
		workload.SetCreationTimestamp(obj.GetCreationTimestamp())
		workload.SetDeletionTimestamp(obj.GetDeletionTimestamp())
	case !created.Equal(obj.GetCreationTimestamp().Time): // as in a manifest from "kubectl get"
		workload.SetDeletionTimestamp(cmp.Or(workload.GetDeletionTimestamp(), obj.GetDeletionTimestamp()))
	}
}

var errPanic = errors.New("panic")

// protect calls a function of the user's, and turns a panic into an error.
func (r *reconciler) protect(function string, call func()) (err error) {
	defer func() {
		if cause := recover(); cause != nil {
			err = fmt.Errorf("%w in %s: %v", errPanic, function, cause)
			r.logger.Error(err, "recovered", "controller", r.name, "stack", string(debug.Stack()))
		}
	}()
	call()
	return nil
}

// byWorkloadName is the index of reconciler.converted.
const byWorkloadName = "name"

func newConverted() toolscache.ThreadSafeStore {
	name := func(workload any) ([]string, error) { return []string{keyOf(workload.(plan.Object))}, nil }
	return toolscache.NewThreadSafeStore(toolscache.Indexers{byWorkloadName: name}, toolscache.Indices{})
}

func keyOf(obj plan.Object) string { return client.ObjectKeyFromObject(obj).String() }

// lastWorkload returns the workload from the last plan of an object. The event handlers use it, so
// no function of the user's runs in an informer. If the object has changed since, another plan is
// due anyway. Before the first plan, the result is the object itself.
func (r *reconciler) lastWorkload(obj plan.Object) plan.Object {
	if workload, found := r.converted.Get(keyOf(obj)); found {
		return workload.(plan.Object)
	}
	return obj
}
