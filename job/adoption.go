package job

import (
	"slices"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/planner/owners"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/internal/planner/refusals"
	"github.com/kubeplan/kubeplan/plan"
)

// withoutRefused leaves out the orphans whose adoption the API server refused. The Job continues
// without these pods. But it waits for a success that it has yet to count, as Kubernetes does.
// Otherwise it would repeat that work, or fail an index that has succeeded.
func withoutRefused(orphans []pod, undone []plan.Undone) []pod {
	refused := refusals.Of[plan.Action](undone)
	return generic.Without(orphans, func(p pod) bool {
		isUncountedSuccess := p.tracked && p.Status.Phase == corev1.PodSucceeded
		return refused.Has(p) && !isUncountedSuccess
	})
}

// adopt makes the Job the controller of orphans. An active pod gets the finalizer, so that the Job
// will count it, unless the stored status already has FailureTarget or SuccessCriteriaMet. A
// finished pod does not get the finalizer. The Job may have counted that pod before the pod lost
// its controller or its labels, and would count it twice.
func adopt(j job, orphans []pod) plan.Result {
	var updates []plan.Action
	for _, p := range orphans {
		if pods.IsActive(p.Pod) && j.announcedEnd() == nil {
			updates = append(updates, j.owner.Adopt(p.Pod, finalizer))
		} else {
			updates = append(updates, j.owner.Adopt(p.Pod))
		}
	}
	return plan.Result{Actions: updates}
}

// release removes the controller reference and the finalizer from the pods that the selector no
// longer matches. A pod that is being deleted only loses its finalizer.
func release(j job, released []pod) plan.Result {
	var updates []plan.Action
	for _, p := range released {
		switch {
		case p.DeletionTimestamp == nil && j.DeletionTimestamp == nil:
			updates = append(updates, j.owner.Release(p.Pod, finalizer))
		case p.DeletionTimestamp != nil && p.tracked:
			updates = append(updates, untrack(p.Pod))
		}
	}
	return plan.Result{Actions: updates}
}

// Cleanup removes the tracking finalizer from a pod whose Job no longer exists. Otherwise the
// finalizer would block the deletion of the pod forever. kind is the apiVersion and kind of the
// Jobs, and jobs are all Jobs of that kind in the namespace. A host calls Cleanup for each pod, in
// addition to [Plan] for each Job.
//
// If a pod still has a controller reference, Cleanup waits until the garbage collector deletes the
// pod or removes the reference. If a pod has no controller, Cleanup finds the Job by the labels of
// the pod. While that Job exists, it may adopt the pod, so the finalizer stays unless the pod is
// being deleted. The labels do not include the kind. So Cleanup handles pods without a controller
// only for the kind batch/v1 Job, as Kubernetes does.
func Cleanup[J metav1.Object](p *corev1.Pod, kind metav1.TypeMeta, jobs []J) plan.Result {
	isGone := func(uid types.UID) bool {
		return !slices.ContainsFunc(jobs, func(j J) bool { return owners.IDOf(j) == uid })
	}
	isLeft := p.DeletionTimestamp != nil
	if controller := metav1.GetControllerOfNoCopy(p); controller != nil {
		isLeft = isLeft && owners.IsOfKind(*controller, kind) && isGone(owners.ID(controller.UID, controller.Name))
	} else if uid, found := p.Labels[batchv1.ControllerUidLabel]; found {
		isLeft = (isLeft || isGone(owners.ID(types.UID(uid), p.Labels[batchv1.JobNameLabel]))) && kind == builtIn
	}
	if !isLeft || !hasFinalizer(p) {
		return plan.Result{}
	}
	return plan.Result{Actions: []plan.Action{untrack(p)}}
}
