package workloads

import (
	"fmt"
	"math"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/kubeplan/kubeplan/daemonset"
)

// SteeredFleet reads the [SteerAnnotation] of a DaemonSet. Fill in Now, Revisions, Nodes and Pods,
// and pass the fleet to [daemonset.Steer]. The fleet has no DaemonSet if ds lacks the annotation.
//
// All fields of the annotation are optional:
//
//   - maxUnavailable, ignoreDownNodes and brokenAfter are described in [daemonset.Fleet].
//   - holdNodes is a label selector for the nodes whose pods are not deleted.
//   - paused: true stops all deletions.
//
// SteeredFleet returns an error if the annotation is invalid, or if the strategy is not OnDelete.
func SteeredFleet(ds *appsv1.DaemonSet) (daemonset.Fleet, error) {
	if ds == nil || !metav1.HasAnnotation(ds.ObjectMeta, SteerAnnotation) {
		return daemonset.Fleet{}, nil
	}
	fleet := daemonset.Fleet{DaemonSet: ds}
	var pace steerPace
	var held labels.Selector
	fields := pace.fields()
	fields["holdNodes"] = storeSelector(&held, "pool=gpu")
	fields["ignoreDownNodes"] = storeBool(&fleet.IgnoreDownNodes)
	name := fmt.Sprintf("%s of DaemonSet %s", steerAnnotationName, ds.Name)
	if err := fields.read(name, ds.Annotations[SteerAnnotation]); err != nil {
		return daemonset.Fleet{}, err
	}
	if ds.Spec.UpdateStrategy.Type != appsv1.OnDeleteDaemonSetStrategyType {
		return daemonset.Fleet{}, fmt.Errorf("%s: %s", name, needsOnDelete)
	}

	fleet.BrokenAfter = pace.brokenAfter
	fleet.MaxUnavailable = intstr.FromInt(min(pace.maxUnavailable.pods, math.MaxInt32))
	if percent := pace.maxUnavailable.percent; percent > 0 {
		fleet.MaxUnavailable = intstr.FromString(fmt.Sprintf("%d%%", percent))
	}
	if pace.paused {
		fleet.Pause = name + " has paused: true"
	}
	hold := daemonset.NodeFacts{Hold: fmt.Sprintf("the node matches %q", held)}
	fleet.Facts = func(node *corev1.Node, _ *corev1.Pod) daemonset.NodeFacts {
		if held.Matches(labels.Set(node.Labels)) {
			return hold
		}
		return daemonset.NodeFacts{}
	}
	return fleet, nil
}
