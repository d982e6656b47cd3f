package rollout_test

import (
	"fmt"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/rollout"
)

// shop returns a Deployment during a rollout. Its old ReplicaSet still has all 10 pods. The new one
// has 3 pods that do not start.
func shop() (*appsv1.Deployment, []*appsv1.ReplicaSet) {
	labels := map[string]string{"app": "shop"}
	template := func(image string) corev1.PodTemplateSpec {
		return corev1.PodTemplateSpec{
			ObjectMeta: metav1.ObjectMeta{Labels: labels},
			Spec:       corev1.PodSpec{Containers: []corev1.Container{{Name: "shop", Image: image}}},
		}
	}
	deployment := &appsv1.Deployment{
		ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "shop", UID: "7d0e"},
		Spec: appsv1.DeploymentSpec{
			Replicas: new(int32(10)),
			Selector: &metav1.LabelSelector{MatchLabels: labels},
			Template: template("shop:2"),
		},
	}
	replicaSet := func(revision string, replicas, available int32) *appsv1.ReplicaSet {
		return &appsv1.ReplicaSet{
			ObjectMeta: metav1.ObjectMeta{
				Namespace: "default", Name: "shop-" + revision, UID: "c1a4", Labels: labels,
				Annotations: map[string]string{
					"deployment.kubernetes.io/revision":         revision,
					"deployment.kubernetes.io/desired-replicas": "10",
					"deployment.kubernetes.io/max-replicas":     "13",
				},
				OwnerReferences: []metav1.OwnerReference{*metav1.NewControllerRef(deployment, appsv1.SchemeGroupVersion.WithKind("Deployment"))},
			},
			Spec:   appsv1.ReplicaSetSpec{Replicas: &replicas, Template: template("shop:" + revision)},
			Status: appsv1.ReplicaSetStatus{Replicas: replicas, ReadyReplicas: available, AvailableReplicas: available},
		}
	}
	return deployment, []*appsv1.ReplicaSet{replicaSet("1", 10, 10), replicaSet("2", 3, 0)}
}

func ExamplePlan() {
	deployment, replicaSets := shop()
	pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{
		Namespace: "default", Name: "shop-2-x7k2p",
		OwnerReferences: []metav1.OwnerReference{*metav1.NewControllerRef(replicaSets[1], appsv1.SchemeGroupVersion.WithKind("ReplicaSet"))},
	}}
	pod.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: "shop", State: corev1.ContainerState{
		Waiting: &corev1.ContainerStateWaiting{Reason: "ImagePullBackOff", Message: `Back-off pulling image "shop:2"`},
	}}}
	observed := rollout.Observed{Now: time.Now(), ReplicaSets: replicaSets, Pods: []*corev1.Pod{pod}}

	result, err := rollout.Plan(deployment, observed, rollout.Policy{})
	if err != nil {
		fmt.Println(err)
	}
	for _, action := range result.Actions {
		if _, isStatus := action.(plan.UpdateStatus); !isStatus {
			fmt.Println(action)
		}
	}
	// Output:
	// update ReplicaSet default/shop-1: spec.replicas 10 -> 8
	// wait: 0 of 10 new pods are available: pod shop-2-x7k2p waits for container shop: ImagePullBackOff: Back-off pulling image "shop:2"
}

func ExampleReplicaSets() {
	deployment, replicaSets := shop()
	current, old := rollout.ReplicaSets(deployment, replicaSets)
	_, maxUnavailable := rollout.Limits(deployment)

	enough := *deployment.Spec.Replicas - maxUnavailable
	fmt.Printf("%s: %d of %d pods are available, %d are enough\n",
		current.Name, current.Status.AvailableReplicas, *deployment.Spec.Replicas, enough)
	for _, replicaSet := range old {
		fmt.Printf("%s: %d pods are left\n", replicaSet.Name, replicaSet.Status.Replicas)
	}
	// Output:
	// shop-2: 0 of 10 pods are available, 8 are enough
	// shop-1: 10 pods are left
}

func ExampleLimits() {
	deployment, _ := shop()
	maxSurge, maxUnavailable := rollout.Limits(deployment) // 25 % of 10, which is the default
	fmt.Println(maxSurge, maxUnavailable)
	// Output:
	// 3 2
}

func ExamplePause() {
	deployment, _ := shop()
	paused, err := rollout.Pause(deployment)
	fmt.Println(paused.Spec.Paused, err)
	_, err = rollout.Pause(paused)
	fmt.Println("deployment", deployment.Name, err)
	// Output:
	// true <nil>
	// deployment shop is already paused
}

func ExampleResume() {
	deployment, _ := shop()
	deployment.Spec.Paused = true
	resumed, err := rollout.Resume(deployment)
	fmt.Println(resumed.Spec.Paused, err)
	// Output:
	// false <nil>
}
