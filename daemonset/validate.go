package daemonset

import (
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/kubeplan/kubeplan/internal/planner/speccheck"
)

// validate lists what the API server would refuse, and what is wrong in the policy.
func validate(ds *appsv1.DaemonSet, now time.Time, policy Policy) field.ErrorList {
	if ds == nil {
		return field.ErrorList{field.Required(field.NewPath("daemonSet"), "")}
	}
	spec := field.NewPath("spec")
	return slices.Concat(
		speccheck.Name(ds),
		speccheck.Now(now),
		speccheck.Selector(ds.Spec.Selector, spec.Child("selector"), hashLabel),
		speccheck.Template(&ds.Spec.Template, ds.Spec.Selector, spec.Child("template")),
		speccheck.NonNegative(&ds.Spec.MinReadySeconds, spec.Child("minReadySeconds")),
		validateStrategy(&ds.Spec.UpdateStrategy, spec.Child("updateStrategy")),
		speccheck.NonNegative(ds.Spec.RevisionHistoryLimit, spec.Child("revisionHistoryLimit")),
		speccheck.Burst(policy.Burst),
	)
}

// validateStrategy requires that exactly one of maxUnavailable and maxSurge is more than 0.
func validateStrategy(strategy *appsv1.DaemonSetUpdateStrategy, path *field.Path) field.ErrorList {
	types := []appsv1.DaemonSetUpdateStrategyType{appsv1.RollingUpdateDaemonSetStrategyType, appsv1.OnDeleteDaemonSetStrategyType}
	if strategy.Type != "" && !slices.Contains(types, strategy.Type) {
		return field.ErrorList{field.NotSupported(path, *strategy, types)}
	}
	rolling := strategy.RollingUpdate
	if strategy.Type == appsv1.OnDeleteDaemonSetStrategyType || rolling == nil {
		return nil
	}
	unavailable, surge := path.Child("rollingUpdate", "maxUnavailable"), path.Child("rollingUpdate", "maxSurge")
	errs := speccheck.IntOrPercent(rolling.MaxUnavailable, unavailable)
	errs = append(errs, speccheck.IntOrPercent(rolling.MaxSurge, surge)...)
	errs = append(errs, speccheck.NotMoreThan100Percent(rolling.MaxUnavailable, unavailable)...)
	errs = append(errs, speccheck.NotMoreThan100Percent(rolling.MaxSurge, surge)...)
	if len(errs) > 0 {
		return errs
	}
	mayBeUnavailable := numberOf(100, rolling.MaxUnavailable, 1) > 0
	maySurge := numberOf(100, rolling.MaxSurge, 0) > 0
	switch {
	case mayBeUnavailable && maySurge:
		return field.ErrorList{field.Invalid(surge, rolling.MaxSurge, "may not be set when maxUnavailable is non-zero")}
	case !mayBeUnavailable && !maySurge:
		return field.ErrorList{field.Required(unavailable, "cannot be 0 when maxSurge is 0")}
	}
	return nil
}

// validateFleet lists what is wrong in the input of [Steer].
func validateFleet(fleet Fleet) field.ErrorList {
	budget, path := field.NewPath("maxUnavailable"), field.NewPath("daemonSet")
	errs := slices.Concat(
		speccheck.IntOrPercent(&fleet.MaxUnavailable, budget),
		speccheck.NotMoreThan100Percent(&fleet.MaxUnavailable, budget),
		speccheck.NoNil(fleet.Revisions, field.NewPath("revisions")),
		speccheck.NoNil(fleet.Nodes, field.NewPath("nodes")),
		speccheck.NoNil(fleet.Pods, field.NewPath("pods")),
	)
	if fleet.Now.IsZero() {
		errs = append(errs, field.Required(field.NewPath("now"), "give the current time"))
	}
	if fleet.BrokenAfter < 0 {
		errs = append(errs, field.Invalid(field.NewPath("brokenAfter"), fleet.BrokenAfter.String(),
			"must not be negative: 0 means 10 minutes"))
	}
	ds := fleet.DaemonSet
	if ds == nil {
		return append(errs, field.Required(path, "must not be nil"))
	}
	if strategy := ds.Spec.UpdateStrategy.Type; strategy != appsv1.OnDeleteDaemonSetStrategyType {
		errs = append(errs, field.Invalid(path.Child("spec", "updateStrategy", "type"), strategy,
			"must be OnDelete, or Kubernetes itself replaces the pods"))
	}
	if len(fleet.Nodes) == 0 && ds.Status.DesiredNumberScheduled > 0 { // the update would look finished
		errs = append(errs, field.Required(field.NewPath("nodes"), "give all nodes of the cluster"))
	}
	return append(errs, speccheck.Selector(ds.Spec.Selector, path.Child("spec", "selector"))...)
}
