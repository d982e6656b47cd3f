package check

import (
	"cmp"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/apply"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/finding"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/play"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/words"
)

// checkDowntime finds a workload that has no ready pod for a while. That is a warning only if the
// change introduces it. A single pod of a StatefulSet, for example, is down in every update.
func checkDowntime(m *apply.Rollout) (found finding.List) {
	if !m.IsDone() || m.Outage == 0 {
		return nil
	}
	before := play.SteeringOf(m.Before(), nil).AsRollingUpdate(m.Before())
	wasDown := m.Write.WasHook() || stopsAllPods(before, m.Moments[0].Pods)
	isDown := m.Write.IsRecreated || stopsAllPods(m.Steering.AsRollingUpdate(m.Desired), m.LastMoment().Pods)
	severity := finding.Note
	if isDown && !wasDown {
		severity = finding.Warning
	}
	f := found.Add(severity, reasons.Downtime, m.Ref, "no pod is available for about %s", words.Roughly(m.Outage))
	if m.Write.IsRecreated {
		f.Message += ", because the workload is deleted and created again"
		f.Fix = "Update the workload in place. Do not make it a hook, and do not force its replacement."
	}
	return found
}

// stopsAllPods reports whether the update strategy of a workload lets all its pods stop at once.
func stopsAllPods(workload plan.Object, pods int) bool {
	if objects.WorkloadOf(workload).IsOnDelete {
		return false
	}
	allows := func(unavailable *intstr.IntOrString, usual intstr.IntOrString, roundsUp bool) bool {
		most, _ := intstr.GetScaledValueFromIntOrPercent(cmp.Or(unavailable, &usual), pods, roundsUp) // it was validated
		return most >= pods
	}
	switch w := workload.(type) {
	case *appsv1.Deployment:
		update := generic.Deref(w.Spec.Strategy.RollingUpdate, appsv1.RollingUpdateDeployment{})
		hasNoSurge := update.MaxSurge != nil && strings.TrimSuffix(update.MaxSurge.String(), "%") == "0"
		return w.Spec.Strategy.Type == appsv1.RecreateDeploymentStrategyType || hasNoSurge && pods == 1 ||
			allows(update.MaxUnavailable, intstr.FromString("25%"), false)
	case *appsv1.StatefulSet:
		update := generic.Deref(w.Spec.UpdateStrategy.RollingUpdate, appsv1.RollingUpdateStatefulSetStrategy{})
		return w.Spec.UpdateStrategy.Type == "Recreate" || allows(update.MaxUnavailable, intstr.FromInt32(1), true)
	case *appsv1.DaemonSet:
		update := generic.Deref(w.Spec.UpdateStrategy.RollingUpdate, appsv1.RollingUpdateDaemonSet{})
		return allows(update.MaxUnavailable, intstr.FromInt32(1), true)
	}
	return false
}
