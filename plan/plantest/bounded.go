package plantest

import (
	"errors"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// BoundedScope is [WrapperScope] for a wrapper that must keep the limits of the stored workload:
// maxSurge, maxUnavailable, parallelism, minReadySeconds, the partition of a StatefulSet, and the
// strategies Recreate and OnDelete. The wrapper may be stricter. If it loosens one of them on
// purpose, use WrapperScope.
//
// The pods have to stay within the limits that the wrapper shows to the planner, and those limits
// have to stay within the stored ones. Both are compared as numbers of pods, for the size that the
// wrapper shows. Other changes are accepted, such as those of replicas, of paused or of the policy.
// The check is part of Step, so call the previous Step from your own.
func BoundedScope(s Subject, wrapper func(workloads.Kind) workloads.Kind) Scope {
	scope := WrapperScope(s, wrapper)
	w, shownBounds := scope.wrapped, scope.Step
	if shownBounds == nil {
		return scope // the rules report that
	}
	scope.Step = func(before, after Snapshot) error {
		shown := w.shown(before)
		if err := limitsOf(shown.Workload, shown).within(limitsOf(before.Workload, shown)); err != nil {
			return explain(before, shown, err)
		}
		return shownBounds(before, after)
	}
	return scope
}

// limits are what a spec allows. The first four are numbers of pods.
type limits struct {
	surge, unavailable, parallelism, partition int
	strategy                                   string // empty for a rolling update
	minReadySeconds                            int32
}

const recreate, onDelete = "Recreate", "OnDelete"

func (l limits) within(stored limits) error {
	raised := func(name string, from, to int) error {
		if to <= from {
			return nil
		}
		return fmt.Errorf("the wrapper raises the stored %s from %d to %d", name, from, to)
	}
	updatesPods := l.surge+l.unavailable > 0 // not with OnDelete, or a partition that holds all pods
	switch {
	case updatesPods && l.strategy != stored.strategy && stored.strategy != "":
		return fmt.Errorf("the wrapper replaces the stored strategy %s", stored.strategy)
	case updatesPods && l.partition < stored.partition:
		return fmt.Errorf("the wrapper lowers the stored partition from %d to %d", stored.partition, l.partition)
	case l.minReadySeconds < stored.minReadySeconds:
		return fmt.Errorf("the wrapper lowers the stored minReadySeconds from %d to %d", stored.minReadySeconds, l.minReadySeconds)
	}
	return errors.Join(
		raised("maxSurge", stored.surge, l.surge),
		raised("maxUnavailable", stored.unavailable, l.unavailable),
		raised("parallelism", stored.parallelism, l.parallelism),
	)
}

// limitsOf returns the limits of a workload, for the size of the shown workload.
func limitsOf(workload plan.Object, shown Snapshot) (l limits) {
	size := 0
	switch w := generic.DeepCopy(workload).(type) {
	case *appsv1.ReplicaSet:
		l.minReadySeconds = w.Spec.MinReadySeconds
	case *appsv1.Deployment:
		w.Spec.Replicas = shown.Workload.(*appsv1.Deployment).Spec.Replicas
		desired, most, least := deploymentLimits(w)
		size, l.surge, l.unavailable, l.minReadySeconds = desired, most-desired, desired-least, w.Spec.MinReadySeconds
		if w.Spec.Strategy.Type == recreate {
			l.strategy = recreate
		}
	case *appsv1.DaemonSet:
		nodes := countDaemonPods(shown, nil)
		nodes.ds, size, l.minReadySeconds = w, nodes.desired, w.Spec.MinReadySeconds
		if w.Spec.UpdateStrategy.Type == onDelete {
			l.strategy = onDelete
		} else {
			l.unavailable, l.surge = nodes.limits(size)
		}
	case *appsv1.StatefulSet:
		size = int(generic.Deref(shown.Workload.(*appsv1.StatefulSet).Spec.Replicas, 1))
		l.minReadySeconds = w.Spec.MinReadySeconds
		rolling := generic.Deref(w.Spec.UpdateStrategy.RollingUpdate, appsv1.RollingUpdateStatefulSetStrategy{})
		switch w.Spec.UpdateStrategy.Type {
		case recreate:
			l.strategy, l.unavailable = recreate, size
		case onDelete:
			l.strategy = onDelete
		default:
			l.partition = min(size, int(generic.Deref(rolling.Partition, 0)))
			rounded, _ := intstr.GetScaledValueFromIntOrPercent(rolling.MaxUnavailable, size, false)
			l.unavailable = min(max(1, rounded), size-l.partition)
		}
	case *batchv1.Job:
		l.parallelism = int(generic.Deref(w.Spec.Parallelism, 1))
	case *batchv1.CronJob:
		l.parallelism = int(generic.Deref(w.Spec.JobTemplate.Spec.Parallelism, 1))
	}
	l.surge, l.unavailable = min(l.surge, size), min(l.unavailable, size)
	return l
}
