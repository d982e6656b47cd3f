// Package apicheck finds common mistakes for which the API server refuses to create or update an
// object. It never refuses an object that Kubernetes accepts: internal/conformance tests this.
//
// Most rules are rows of tables, by Go type and field. A type has the same rules wherever it
// occurs, so a probe gets the same checks in a pod, a CronJob and a sidecar. The planners check the
// fields that only one workload kind has, such as the strategy.
//
// After you add a row, make the generators in internal/conformance/rules set its field at random.
package apicheck

import (
	"slices"

	batchv1 "k8s.io/api/batch/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/plan"
)

// Refusal returns the error with which the API server refuses a manifest, or nil. before is the
// object that the manifest replaces, or nil. The object need not have its defaults or a namespace.
func Refusal(obj, before plan.Object) error {
	obj = generic.DeepCopy(obj)
	if before != nil {
		CarryOver(obj, before)
	}
	errs := check(obj, before, true)
	if len(errs) == 0 {
		return nil
	}
	kind := plan.KindOf(obj)
	return apierrors.NewInvalid(kind.GroupVersionKind().GroupKind(), obj.GetName(), errs)
}

// Errors returns what the simulated API server refuses in an object. before is the object that it
// replaces, or nil. Unlike a real server, it tolerates most omissions, since tests leave out what
// they do not need: a probe without a handler says that there is a probe.
func Errors(obj, before plan.Object) field.ErrorList {
	return slices.DeleteFunc(check(obj, before, false), func(err *field.Error) bool { return err.Origin == tolerated })
}

// tolerated is the origin of the errors that only [Refusal] reports.
const tolerated = "tolerated"

func tolerate(errs ...*field.Error) field.ErrorList {
	for _, err := range errs {
		err.Origin = tolerated
	}
	return errs
}

func check(obj, before plan.Object, isStrict bool) field.ErrorList {
	errs := checkObject(obj, isStrict)
	if before == nil {
		return errs
	}
	if len(errs) > 0 { // a server has accepted the old object, so what is wrong in both is no reason
		errs = NewErrors(errs, checkObject(before, isStrict))
	}
	return append(errs, checkUpdate(obj, before)...)
}

func checkObject(obj plan.Object, isStrict bool) field.ErrorList {
	errs := append(checkMetadata(obj), walk(obj)...)
	if cj, isCronJob := obj.(*batchv1.CronJob); isCronJob && isStrict {
		errs = append(errs, rejectedInCronJob(cj)...)
	}
	return shorten(errs)
}

// NewErrors removes the errors that are known already.
func NewErrors(errs, known field.ErrorList) field.ErrorList {
	return slices.DeleteFunc(errs, func(err *field.Error) bool {
		return slices.ContainsFunc(known, func(old *field.Error) bool { return old.Error() == err.Error() })
	})
}
