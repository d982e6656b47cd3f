package plantest

import (
	"cmp"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/plan"
)

// limits are what the spec of a workload allows. A limit that its kind lacks is zero.
type limits struct {
	strategy        string
	minReadySeconds int32
	parallelism     int32
	// These are numbers of pods, up to the size of the workload.
	surge, unavailable, partition int
}

// The strategies have the same names in all kinds.
const (
	rollingUpdateType = "RollingUpdate"
	recreateType      = "Recreate"
)

// updatesPods is false with OnDelete, without replicas, and if the partition keeps all pods.
func (l limits) updatesPods() bool { return l.surge+l.unavailable > 0 }

// limitsOf returns the limits of a workload, for the size of the shown workload. Otherwise a
// wrapper that only adds replicas would raise each limit that is a percentage.
func limitsOf(workload plan.Object, shown Snapshot) limits {
	switch w := workload.(type) {
	case *appsv1.ReplicaSet:
		return limits{minReadySeconds: w.Spec.MinReadySeconds}
	case *appsv1.Deployment:
		return limitsOfDeployment(*w, shown)
	case *appsv1.DaemonSet:
		return limitsOfDaemonSet(w, shown)
	case *appsv1.StatefulSet:
		return limitsOfStatefulSet(w, shown)
	case *batchv1.Job:
		return limits{parallelism: generic.Deref(w.Spec.Parallelism, 1)}
	case *batchv1.CronJob:
		return limits{parallelism: generic.Deref(w.Spec.JobTemplate.Spec.Parallelism, 1)}
	}
	return limits{}
}

func limitsOfDeployment(d appsv1.Deployment, shown Snapshot) limits {
	d.Spec.Replicas = shown.Workload.(*appsv1.Deployment).Spec.Replicas
	size, most, least := deploymentLimits(&d)
	return limits{
		strategy:        cmp.Or(string(d.Spec.Strategy.Type), rollingUpdateType),
		minReadySeconds: d.Spec.MinReadySeconds,
		surge:           min(most-size, size),
		unavailable:     size - least,
	}
}

func limitsOfDaemonSet(ds *appsv1.DaemonSet, shown Snapshot) limits {
	size := countDaemonPods(shown, nil).desired
	unavailable, surge := daemonNodes{ds: ds}.limits(size)
	return limits{
		strategy:        cmp.Or(string(ds.Spec.UpdateStrategy.Type), rollingUpdateType),
		minReadySeconds: ds.Spec.MinReadySeconds,
		surge:           min(surge, size),
		unavailable:     min(unavailable, size),
	}
}

func limitsOfStatefulSet(sts *appsv1.StatefulSet, shown Snapshot) limits {
	size := int(generic.Deref(shown.Workload.(*appsv1.StatefulSet).Spec.Replicas, 1))
	l := limits{
		strategy:        cmp.Or(string(sts.Spec.UpdateStrategy.Type), rollingUpdateType),
		minReadySeconds: sts.Spec.MinReadySeconds,
	}
	switch l.strategy {
	case recreateType:
		l.unavailable = size
	case rollingUpdateType:
		rolling := generic.Deref(sts.Spec.UpdateStrategy.RollingUpdate, appsv1.RollingUpdateStatefulSetStrategy{})
		l.partition = min(int(generic.Deref(rolling.Partition, 0)), size)
		rounded, _ := intstr.GetScaledValueFromIntOrPercent(rolling.MaxUnavailable, size, false) // 0 if it is unset
		if l.partition < size {
			l.unavailable = min(max(1, rounded), size) // an unavailable pod below the partition counts, too
		}
	}
	return l
}
