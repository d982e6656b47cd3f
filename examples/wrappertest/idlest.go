package wrappertest

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// sessions is the annotation in which a pod reports the number of its sessions.
const sessions = "example.com/sessions"

// idlestFirst makes a ReplicaSet delete the pods with the fewest sessions first.
func idlestFirst(kind workloads.Kind) workloads.Kind {
	inner := kind.Plan
	kind.Plan = func(workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
		list := observed.List
		observed.List = func(kind string) []plan.Object {
			objects := slices.Clone(list(kind))
			for i, obj := range objects {
				if pod, isPod := obj.(*corev1.Pod); isPod {
					pod = pod.DeepCopy()
					metav1.SetMetaDataAnnotation(&pod.ObjectMeta, corev1.PodDeletionCost, pod.Annotations[sessions])
					objects[i] = pod
				}
			}
			return objects
		}
		return inner(workload, observed)
	}
	return kind
}
