package play

import (
	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/kubeplan/kubeplan/daemonset"
	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/input/release"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/world"
	"github.com/kubeplan/kubeplan/plan/workloads"
	"github.com/kubeplan/kubeplan/statefulset"
)

// Steering says how "kubeplan-controllers --steer" updates a workload. Only the running application
// knows its leaders and its holds, so the forecast plays a rolling update with the same budget.
type Steering struct {
	// Obstacle says why steering replaces no pod for now. The forecast assumes that it is removed.
	Obstacle string
	// HasPeers says that other StatefulSets take turns with this one. The forecast plays each alone.
	HasPeers bool

	maxUnavailable   intstr.IntOrString
	ignoresDownNodes bool
}

// SteeringOf returns nil unless a workload is steered. Sets are the StatefulSets around it.
func SteeringOf(workload plan.Object, sets []*appsv1.StatefulSet) *Steering {
	if !objects.WorkloadOf(workload).IsOnDelete {
		return nil
	}
	if _, isAnnotated := workload.GetAnnotations()[workloads.SteerAnnotation]; !isAnnotated {
		return nil
	}
	s := &Steering{}
	var err error
	switch workload := workload.(type) {
	case *appsv1.StatefulSet:
		var app statefulset.Application
		app, err = workloads.Steered(workload, sets)
		s.Obstacle, s.HasPeers, s.maxUnavailable = app.Pause, len(app.StatefulSets) > 1, intstr.FromInt(app.MaxUnavailable)
	case *appsv1.DaemonSet:
		var fleet daemonset.Fleet
		fleet, err = workloads.SteeredFleet(workload)
		s.Obstacle, s.maxUnavailable, s.ignoresDownNodes = fleet.Pause, fleet.MaxUnavailable, fleet.IgnoreDownNodes
	}
	if err != nil {
		s.Obstacle, s.maxUnavailable = err.Error(), intstr.FromInt32(1)
	}
	return s
}

// AsRollingUpdate returns a workload as the forecast plays it. The receiver may be nil.
func (s *Steering) AsRollingUpdate(workload plan.Object) plan.Object {
	if s == nil {
		return workload
	}
	workload = generic.DeepCopy(workload)
	switch set := workload.(type) {
	case *appsv1.StatefulSet:
		set.Spec.UpdateStrategy = appsv1.StatefulSetUpdateStrategy{
			Type:          appsv1.RollingUpdateStatefulSetStrategyType,
			RollingUpdate: &appsv1.RollingUpdateStatefulSetStrategy{MaxUnavailable: &s.maxUnavailable},
		}
		metav1.SetMetaDataAnnotation(&set.ObjectMeta, workloads.PolicyAnnotation, "{replaceBrokenPods: true}")
	case *appsv1.DaemonSet:
		set.Spec.UpdateStrategy = appsv1.DaemonSetUpdateStrategy{
			Type:          appsv1.RollingUpdateDaemonSetStrategyType,
			RollingUpdate: &appsv1.RollingUpdateDaemonSet{MaxUnavailable: &s.maxUnavailable, MaxSurge: new(intstr.FromInt32(0))},
		}
		if s.ignoresDownNodes {
			metav1.SetMetaDataAnnotation(&set.ObjectMeta, workloads.PolicyAnnotation, "{ignoreDownNodes: true}")
		}
	}
	return workload
}

// findSteering reads the annotations as they are once the whole batch is written.
func (b *batch) findSteering() {
	sets := objects.List[*appsv1.StatefulSet](b.player.Current, "")
	for _, m := range b.members {
		if m.Ref.Kind == "StatefulSet" {
			sets = generic.Without(sets, func(set *appsv1.StatefulSet) bool { return world.KeyOf(set) == release.Key(m.Ref) })
		}
		if set, isSet := m.Desired.(*appsv1.StatefulSet); isSet {
			sets = append(sets, set)
		}
	}
	for _, m := range b.members {
		m.Steering = SteeringOf(m.Desired, sets)
	}
}
