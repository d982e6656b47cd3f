// .ci/copied-tests puts these wrappers into the marked line of a copy of order_test.go.

package bounds

import (
	"flag"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

var wrapperName = flag.String("wrapper", "", "a key of the map changes")

// changes edit the copies that the planner gets. All but the first are mutants.
var changes = map[string]func(set *appsv1.StatefulSet, pods []plan.Object){
	"sidecar": func(set *appsv1.StatefulSet, _ []plan.Object) {
		spec := &set.Spec.Template.Spec
		spec.Containers = append([]corev1.Container{{Name: "proxy", Image: "proxy:1"}}, spec.Containers...)
	},
	"parallel": func(set *appsv1.StatefulSet, _ []plan.Object) {
		set.Spec.PodManagementPolicy = appsv1.ParallelPodManagement
	},
	"no-partition": func(set *appsv1.StatefulSet, _ []plan.Object) {
		set.Spec.UpdateStrategy.RollingUpdate.Partition = nil
	},
	"all-ready": func(_ *appsv1.StatefulSet, pods []plan.Object) {
		for _, pod := range pods {
			status := &pod.(*corev1.Pod).Status
			status.Phase = corev1.PodRunning
			status.Conditions = []corev1.PodCondition{
				{Type: corev1.PodReady, Status: "True", LastTransitionTime: pod.GetCreationTimestamp()},
			}
		}
	},
	"second-pod-last": func(set *appsv1.StatefulSet, _ []plan.Object) {
		const policy = "updateLast: " + appsv1.PodIndexLabel + "=1"
		metav1.SetMetaDataAnnotation(&set.ObjectMeta, workloads.PolicyAnnotation, policy)
	},
	"parallel-scale-down": func(set *appsv1.StatefulSet, pods []plan.Object) {
		if len(pods) > int(*set.Spec.Replicas) {
			set.Spec.PodManagementPolicy = appsv1.ParallelPodManagement
		}
	},
	"no-update": func(set *appsv1.StatefulSet, _ []plan.Object) {
		set.Spec.UpdateStrategy.RollingUpdate.Partition = set.Spec.Replicas
	},
}

func yourWrapper(kind workloads.Kind) workloads.Kind {
	inner := kind.Plan
	kind.Plan = func(workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
		set := workload.(*appsv1.StatefulSet).DeepCopy()
		var pods []plan.Object
		for _, pod := range observed.List("Pod") {
			pods = append(pods, pod.(*corev1.Pod).DeepCopy())
		}
		changes[*wrapperName](set, pods)

		shown := observed
		shown.List = func(kind string) []plan.Object {
			if kind == "Pod" {
				return pods
			}
			return observed.List(kind)
		}
		return inner(set, shown)
	}
	return kind
}
