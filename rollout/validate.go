package rollout

import (
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/planner/speccheck"
)

// validate lists what the API server would refuse, and what is wrong in the policy.
func validate(d *appsv1.Deployment, now time.Time, policy Policy) field.ErrorList {
	if d == nil {
		return field.ErrorList{field.Required(field.NewPath("deployment"), "")}
	}
	spec := field.NewPath("spec")
	errs := slices.Concat(
		speccheck.Name(d),
		speccheck.Now(now),
		speccheck.NonNegative(d.Spec.Replicas, spec.Child("replicas")),
		speccheck.Selector(d.Spec.Selector, spec.Child("selector"), appsv1.DefaultDeploymentUniqueLabelKey),
		speccheck.Template(&d.Spec.Template, d.Spec.Selector, spec.Child("template")),
		validateStrategy(d.Spec.Strategy, spec.Child("strategy")),
		speccheck.NonNegative(&d.Spec.MinReadySeconds, spec.Child("minReadySeconds")),
		speccheck.NonNegative(d.Spec.RevisionHistoryLimit, spec.Child("revisionHistoryLimit")),
		speccheck.NonNegative(d.Spec.ProgressDeadlineSeconds, spec.Child("progressDeadlineSeconds")),
	)
	if deadline := generic.Deref(d.Spec.ProgressDeadlineSeconds, defaultProgressDeadline); deadline <= d.Spec.MinReadySeconds {
		errs = append(errs, field.Invalid(spec.Child("progressDeadlineSeconds"), deadline, "must be greater than minReadySeconds"))
	}
	return append(errs, validatePolicy(policy, field.NewPath("policy"))...)
}

func validatePolicy(policy Policy, path *field.Path) field.ErrorList {
	errs := slices.Concat(
		speccheck.IntOrPercent(&policy.Partition, path.Child("partition")),
		speccheck.NotMoreThan100Percent(&policy.Partition, path.Child("partition")),
		speccheck.OneOf(path.Child("podReplacementPolicy"), policy.PodReplacementPolicy,
			"", TerminationStarted, TerminationComplete),
	)
	if policy.MakeRoomAfter.Duration < 0 {
		errs = append(errs, field.Invalid(path.Child("makeRoomAfter"), policy.MakeRoomAfter.Duration.String(), "must be greater than or equal to 0"))
	}
	return errs
}

func validateStrategy(strategy appsv1.DeploymentStrategy, path *field.Path) field.ErrorList {
	limits, path := strategy.RollingUpdate, path.Child("rollingUpdate")
	switch strategy.Type {
	case appsv1.RecreateDeploymentStrategyType:
		if limits != nil {
			return field.ErrorList{field.Forbidden(path, "may not be specified when strategy `type` is 'Recreate'")}
		}
		return nil
	case appsv1.RollingUpdateDeploymentStrategyType, "":
		if limits == nil {
			return nil
		}
	default:
		return speccheck.OneOf(path.Root().Child("strategy", "type"), strategy.Type, appsv1.RecreateDeploymentStrategyType, appsv1.RollingUpdateDeploymentStrategyType)
	}
	errs := slices.Concat(
		speccheck.IntOrPercent(limits.MaxUnavailable, path.Child("maxUnavailable")),
		speccheck.IntOrPercent(limits.MaxSurge, path.Child("maxSurge")),
		speccheck.NotMoreThan100Percent(limits.MaxUnavailable, path.Child("maxUnavailable")),
	)
	if isZero(limits.MaxUnavailable) && isZero(limits.MaxSurge) {
		errs = append(errs, field.Invalid(path.Child("maxUnavailable"), limits.MaxUnavailable.String(), "may not be 0 when `maxSurge` is 0"))
	}
	return errs
}

// isZero reports whether the value is given as 0 or "0%".
func isZero(value *intstr.IntOrString) bool {
	return value != nil && strings.Trim(value.String(), "0%") == ""
}
