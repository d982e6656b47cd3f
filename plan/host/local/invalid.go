package local

import (
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/kubeplan/kubeplan/internal/kube/apicheck"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// The store leaves the fields of a single kind, such as the strategy, to its planner. A workload
// that its planner rejects replaces no lost pod, and its correction may be refused as immutable.

// checkWorkload refuses the mistakes in an object that the store has just accepted. old is the
// object that it has replaced, or nil. A mistake that both have is no reason, so the manifests of a
// saved store still apply.
func (h *Host) checkWorkload(obj, old plan.Object) error {
	errs := h.mistakes(obj)
	if old != nil && len(errs) > 0 {
		errs = apicheck.NewErrors(errs, h.mistakes(old))
	}
	// A new workload without containers may be the stub of a test.
	if old != nil && h.missingContainers(old) == nil {
		errs = append(errs, h.missingContainers(obj)...)
	}
	if len(errs) == 0 {
		return nil
	}
	kind := plan.KindOf(obj)
	return apierrors.NewInvalid(kind.GroupVersionKind().GroupKind(), obj.GetName(), errs)
}

// mistakes returns the fields for which a workload gets no pods.
func (h *Host) mistakes(workload plan.Object) field.ErrorList {
	if !h.plansWithoutWrapper(workload) {
		return nil
	}
	errs := apicheck.Rejected(workload)
	switch workload := workload.(type) {
	case *appsv1.DaemonSet:
		return append(errs, apicheck.ImpossibleAffinity(workload)...)
	case *appsv1.StatefulSet:
		return append(errs, apicheck.InvalidClaimNames(workload)...)
	case *batchv1.CronJob:
		// An invalid Job never ends, so with Forbid it would block all later runs.
		if h.plansWithoutWrapper(&batchv1.Job{}) {
			return withOtherFields(apicheck.RejectedInJobs(workload), errs)
		}
	}
	return errs
}

// withOtherFields adds the errors about further fields. Both planners check a restartPolicy.
func withOtherFields(errs, more field.ErrorList) field.ErrorList {
	for _, err := range more {
		if !slices.ContainsFunc(errs, func(known *field.Error) bool { return known.Field == err.Field }) {
			errs = append(errs, err)
		}
	}
	return errs
}

// missingContainers finds a template without containers, as in a file that was cut off. The store
// would refuse each pod. The planner of Jobs reports that itself.
func (h *Host) missingContainers(workload plan.Object) field.ErrorList {
	isChecked := false
	switch workload.(type) {
	case *appsv1.ReplicaSet, *appsv1.DaemonSet, *appsv1.StatefulSet:
		isChecked = h.plansWithoutWrapper(workload)
	case *appsv1.Deployment:
		isChecked = h.plansWithoutWrapper(workload) && h.plansWithoutWrapper(&appsv1.ReplicaSet{})
	}
	if !isChecked || len(workloads.Template(workload).Spec.Containers) > 0 {
		return nil
	}
	return field.ErrorList{field.Required(field.NewPath("spec", "template", "spec", "containers"), "")}
}

// plansWithoutWrapper reports whether only a built-in planner plans the kind of an object. A
// wrapper may correct a mistake. Apply cannot call the wrapper to find out, because the wrapper may
// take a lock, or read an object that is applied later.
func (h *Host) plansWithoutWrapper(obj plan.Object) bool {
	ref := plan.RefTo(obj)
	isItsWrapper := func(kind workloads.Kind) bool {
		return kind.Name == ref.Kind && kind.APIVersion == ref.APIVersion && !kind.IsBuiltIn()
	}
	return h.plans(ref) && !slices.ContainsFunc(h.kinds, isItsWrapper)
}
