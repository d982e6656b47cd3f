package rollout_test

import (
	"fmt"
	"log"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/kubeplan/kubeplan/plan/sim"
	"github.com/kubeplan/kubeplan/plan/workloads"
	"github.com/kubeplan/kubeplan/replicaset"
	"github.com/kubeplan/kubeplan/rollout"
)

// A new image reaches 2 of 10 pods, and the other pods after its approval. A simulated cluster calls
// the planners, carries out their plans, and runs the pods.
func ExamplePolicy_canary() {
	cluster := sim.New(sim.Options{Nodes: 3})
	cluster.AddHost(workloads.Deployment(rollout.Policy{Partition: intstr.FromString("80%")}))
	cluster.AddHost(workloads.ReplicaSet(replicaset.Policy{}))
	waitAndPrint := func(step string) {
		cluster.Advance(time.Minute)
		images := map[string]int{}
		for _, pod := range sim.List[*corev1.Pod](cluster, "default") {
			images[pod.Spec.Containers[0].Image]++
		}
		fmt.Printf("%s: %d pods of shop:1, %d of shop:2\n", step, images["shop:1"], images["shop:2"])
	}

	// The first revision gets all pods, and becomes the stable revision.
	labels := map[string]string{"app": "shop"}
	_, err := cluster.Create(&appsv1.Deployment{
		ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "shop"},
		Spec: appsv1.DeploymentSpec{
			Replicas: new(int32(10)),
			Selector: &metav1.LabelSelector{MatchLabels: labels},
			Template: corev1.PodTemplateSpec{
				ObjectMeta: metav1.ObjectMeta{Labels: labels},
				Spec:       corev1.PodSpec{Containers: []corev1.Container{{Name: "shop", Image: "shop:1"}}},
			},
		},
	})
	if err != nil {
		log.Fatal(err)
	}
	waitAndPrint("created")

	// The next rollout stops at the partition.
	err = sim.Edit(cluster, "default", "shop", func(d *appsv1.Deployment) {
		d.Spec.Template.Spec.Containers[0].Image = "shop:2"
	})
	if err != nil {
		log.Fatal(err)
	}
	waitAndPrint("canary")

	// The annotation overrides the Policy that workloads.Deployment was given. Remove it before the
	// next release. If you call rollout.Plan yourself, pass a lower Partition instead.
	err = sim.Edit(cluster, "default", "shop", func(d *appsv1.Deployment) {
		metav1.SetMetaDataAnnotation(&d.ObjectMeta, workloads.PolicyAnnotation, "partition: 0")
	})
	if err != nil {
		log.Fatal(err)
	}
	waitAndPrint("approved")
	// Output:
	// created: 10 pods of shop:1, 0 of shop:2
	// canary: 8 pods of shop:1, 2 of shop:2
	// approved: 0 pods of shop:1, 10 of shop:2
}
