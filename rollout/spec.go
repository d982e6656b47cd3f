package rollout

import (
	"math"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/planner/owners"
)

// defaultProgressDeadline is the progressDeadlineSeconds that the API server fills in.
const defaultProgressDeadline = 600

// deployment is a Deployment with its defaults filled in and its percentages converted to numbers.
// The package documentation defines D, S and U.
type deployment struct {
	*appsv1.Deployment
	owner owners.Owner
	now   time.Time

	recreate         bool
	desired          int // D
	maxPods          int // D + S
	minAvailable     int // D - U
	historyLimit     int // how many old ReplicaSets are kept
	progressDeadline time.Duration
	podReplacement   PodReplacementPolicy
}

func newDeployment(stored *appsv1.Deployment, now time.Time, podReplacement PodReplacementPolicy) deployment {
	spec := stored.Spec
	d := deployment{
		Deployment:       stored,
		owner:            owners.New(stored, spec.Selector),
		now:              now,
		recreate:         spec.Strategy.Type == appsv1.RecreateDeploymentStrategyType,
		desired:          int(generic.Deref(spec.Replicas, 1)),
		historyLimit:     int(generic.Deref(spec.RevisionHistoryLimit, 10)),
		progressDeadline: time.Duration(generic.Deref(spec.ProgressDeadlineSeconds, defaultProgressDeadline)) * time.Second,
		podReplacement:   podReplacement,
	}
	surge, unavailable := resolveLimits(spec.Strategy, d.desired)
	d.maxPods = min(d.desired+surge, math.MaxInt32)
	d.minAvailable = d.desired - unavailable
	return d
}

// resolveLimits returns S (rounded up) and U (rounded down). If both are 0, U is 1: otherwise no
// rollout could begin.
func resolveLimits(strategy appsv1.DeploymentStrategy, replicas int) (surge, unavailable int) {
	if strategy.Type == appsv1.RecreateDeploymentStrategyType {
		return 0, 0
	}
	limits, quarter := strategy.RollingUpdate, intstr.FromString("25%")
	if limits == nil {
		limits = &appsv1.RollingUpdateDeployment{}
	}
	surge, err := intstr.GetScaledValueFromIntOrPercent(intstr.ValueOrDefault(limits.MaxSurge, quarter), replicas, true)
	if err != nil || surge < 0 || surge > math.MaxInt32 { // a percentage that is too large to compute
		surge = math.MaxInt32
	}
	unavailable, _ = intstr.GetScaledValueFromIntOrPercent(intstr.ValueOrDefault(limits.MaxUnavailable, quarter), replicas, false)
	if surge == 0 && unavailable == 0 {
		unavailable = 1
	}
	return surge, min(unavailable, replicas)
}
