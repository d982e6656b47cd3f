// Package children relates a workload to the objects through which it runs its pods.
package children

import (
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// Kind returns the kind through which one of the six planners runs its pods, and "" for another
// planner.
func Kind(planner string) string {
	switch planner {
	case "ReplicaSet", "StatefulSet", "DaemonSet", "Job":
		return "Pod"
	case "Deployment":
		return "ReplicaSet"
	case "CronJob":
		return "Job"
	}
	return ""
}

// Selects reports whether the selector of a workload matches an object.
func Selects(workload plan.Object, obj metav1.Object) bool {
	matcher, err := metav1.LabelSelectorAsSelector(workloads.Selector(workload))
	return err == nil && matcher.Matches(labels.Set(obj.GetLabels()))
}

// NamePrefix returns a name without its last part, such as an ordinal or a hash.
func NamePrefix(name string) string { return name[:max(0, strings.LastIndexByte(name, '-'))] }

// maxGenerateName is how many characters of a generateName the API server puts into a name.
const maxGenerateName = 58

// NamedAfter returns the name of the workload after which an object may be named.
//
// Known limitation: the name of a ControllerRevision has only 223 characters of its workload's
// name, and that of a ReplicaSet about 242.
func NamedAfter(obj metav1.Object) string {
	if pod, isPod := obj.(*corev1.Pod); isPod && len(pod.GenerateName) > maxGenerateName {
		return strings.TrimSuffix(pod.GenerateName, "-")
	}
	return NamePrefix(obj.GetName())
}
