// .ci/copied-tests puts these wrappers into the marked line of a copy of bounds_test.go.

package bounds

import (
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

func yourWrapper(kind workloads.Kind) workloads.Kind {
	return wrap(kind, func(workload plan.Object, list func(kind string) []plan.Object) {
		changes[*wrapperName](workload.(*appsv1.Deployment), list("ReplicaSet"), list("Pod"))
	})
}

// changes edit the copies that the planner gets. All but the first three are mutants.
var changes = map[string]func(d *appsv1.Deployment, sets, pods []plan.Object){
	"rounded-down": func(d *appsv1.Deployment, _, _ []plan.Object) {
		toNumber(d.Spec.Strategy.RollingUpdate.MaxUnavailable, d, roundDown)
	},
	"counts-ready-pods": func(_ *appsv1.Deployment, sets, pods []plan.Object) {
		countAvailable(sets, pods, func(pod *corev1.Pod) bool {
			return len(pod.Status.Conditions) > 0 && pod.Status.Conditions[0].Status == "True"
		})
	},
	"sidecar-and-mirror": func(d *appsv1.Deployment, _, _ []plan.Object) {
		spec := &d.Spec.Template.Spec
		spec.Containers[0].Image = "mirror.example.com/" + spec.Containers[0].Image
		spec.Containers = append([]corev1.Container{{Name: "proxy", Image: "proxy:1"}}, spec.Containers...)
	},
	"rounded-up": func(d *appsv1.Deployment, _, _ []plan.Object) {
		toNumber(d.Spec.Strategy.RollingUpdate.MaxUnavailable, d, roundUp)
	},
	"running-is-ready": func(_ *appsv1.Deployment, sets, pods []plan.Object) {
		countAvailable(sets, pods, func(pod *corev1.Pod) bool { return pod.Status.Phase == corev1.PodRunning })
	},
	"one-more-pod": func(d *appsv1.Deployment, _, _ []plan.Object) {
		d.Spec.Strategy.RollingUpdate.MaxSurge.IntVal++
	},
	"old-image": func(d *appsv1.Deployment, _, _ []plan.Object) {
		d.Spec.Template.Spec.Containers[0].Image = "web:1"
	},
}

const roundUp, roundDown = true, false

// toNumber replaces a percentage, unless it rounds to 0. The other limit may be 0, too.
func toNumber(limit *intstr.IntOrString, d *appsv1.Deployment, roundsUp bool) {
	count, _ := intstr.GetScaledValueFromIntOrPercent(limit, int(*d.Spec.Replicas), roundsUp)
	if count > 0 {
		*limit = intstr.FromInt(count)
	}
}

// countAvailable writes the status of each ReplicaSet from its pods.
func countAvailable(sets, pods []plan.Object, isAvailable func(*corev1.Pod) bool) {
	for _, set := range sets {
		var count int32
		for _, pod := range pods {
			if metav1.IsControlledBy(pod, set) && isAvailable(pod.(*corev1.Pod)) {
				count++
			}
		}
		status := &set.(*appsv1.ReplicaSet).Status
		status.ReadyReplicas, status.AvailableReplicas = count, count
	}
}
