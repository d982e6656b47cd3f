// .ci/copied-tests puts these wrappers into the marked line of a copy of order_test.go.

package bounds

import (
	"cmp"
	"slices"
	"strconv"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

func yourWrapper(kind workloads.Kind) workloads.Kind {
	return wrap(kind, func(workload plan.Object, list func(kind string) []plan.Object) {
		changes[*wrapperName](workload.(*appsv1.StatefulSet), list("Pod"))
	})
}

// changes edit the copies that the planner gets. All but the first two are mutants.
var changes = map[string]func(set *appsv1.StatefulSet, pods []plan.Object){
	"sidecar": func(set *appsv1.StatefulSet, _ []plan.Object) {
		spec := &set.Spec.Template.Spec
		spec.Containers = append([]corev1.Container{{Name: "proxy", Image: "proxy:1"}}, spec.Containers...)
	},
	"sorted-by-ordinal": func(set *appsv1.StatefulSet, pods []plan.Object) {
		updateOnlyLast(set, pods, func(a, b plan.Object) int { return cmp.Compare(ordinal(a), ordinal(b)) })
	},
	"sorted-by-name": func(set *appsv1.StatefulSet, pods []plan.Object) {
		updateOnlyLast(set, pods, func(a, b plan.Object) int { return cmp.Compare(a.GetName(), b.GetName()) })
	},
	"parallel": func(set *appsv1.StatefulSet, _ []plan.Object) {
		set.Spec.PodManagementPolicy = appsv1.ParallelPodManagement
	},
	"no-partition": func(set *appsv1.StatefulSet, _ []plan.Object) {
		set.Spec.UpdateStrategy.RollingUpdate.Partition = nil
	},
	"all-ready": func(_ *appsv1.StatefulSet, pods []plan.Object) {
		for _, pod := range pods {
			markReady(pod.(*corev1.Pod))
		}
	},
	"running-is-ready": func(_ *appsv1.StatefulSet, pods []plan.Object) {
		for _, obj := range pods {
			if pod := obj.(*corev1.Pod); pod.Status.Phase == corev1.PodRunning {
				markReady(pod)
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

func markReady(pod *corev1.Pod) {
	pod.Status.Phase = corev1.PodRunning
	pod.Status.Conditions = []corev1.PodCondition{
		{Type: corev1.PodReady, Status: "True", LastTransitionTime: pod.CreationTimestamp},
	}
}

func ordinal(pod plan.Object) int {
	index, _ := strconv.Atoi(pod.GetLabels()[appsv1.PodIndexLabel])
	return index
}

// updateOnlyLast sorts the outdated pods, and holds all pods but the last of them.
func updateOnlyLast(set *appsv1.StatefulSet, pods []plan.Object, compare func(a, b plan.Object) int) {
	var outdated []plan.Object
	for _, pod := range pods {
		isOld := pod.GetLabels()["version"] != set.Spec.Template.Labels["version"]
		if isOld && ordinal(pod) >= int(*set.Spec.UpdateStrategy.RollingUpdate.Partition) {
			outdated = append(outdated, pod)
		}
	}
	if len(outdated) > 0 {
		policy := "hold: " + appsv1.StatefulSetPodNameLabel + "!=" + slices.MaxFunc(outdated, compare).GetName()
		metav1.SetMetaDataAnnotation(&set.ObjectMeta, workloads.PolicyAnnotation, policy)
	}
}
