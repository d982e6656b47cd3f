// Rollingupdate shows what the planners decide in each step of a rolling update. It needs no
// cluster: the objects are in memory, and the program acts as the kubelet.
//
//	go run ./examples/rollingupdate
package main

import (
	"fmt"
	"io"
	"log"
	"os"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/host/local"
	"github.com/kubeplan/kubeplan/plan/workloads"
	"github.com/kubeplan/kubeplan/replicaset"
	"github.com/kubeplan/kubeplan/rollout"
)

const replicas, maxSurge, maxUnavailable = 2, 1, 0

func main() {
	if err := run(os.Stdout); err != nil {
		log.Fatal(err)
	}
}

func run(out io.Writer) error {
	p := &printer{out: out}
	h := local.New(p.wrap(workloads.Deployment(rollout.Policy{})), p.wrap(workloads.ReplicaSet(replicaset.Policy{})))
	for _, image := range []string{"web:1", "web:2"} {
		fmt.Fprintf(out, "A user applies a Deployment of %s, with replicas %d, maxSurge %d and maxUnavailable %d.\n",
			image, replicas, maxSurge, maxUnavailable)
		if err := h.Apply(time.Now(), deployment(image)); err != nil {
			return err
		}
		p.settle(h)
		for pod := pendingPod(h); pod != nil; pod = pendingPod(h) {
			fmt.Fprintf(out, "Pod %s becomes ready.\n", pod.Name)
			pod.Status.Phase = corev1.PodRunning
			pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}}
			if _, err := h.Store.UpdateStatus(pod); err != nil {
				return err
			}
			p.settle(h)
		}
		fmt.Fprintln(out, "The rollout is done.")
	}
	return nil
}

func deployment(image string) *appsv1.Deployment {
	labels := map[string]string{"app": "web"}
	return &appsv1.Deployment{
		ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "web"},
		Spec: appsv1.DeploymentSpec{
			Replicas: new(int32(replicas)),
			Strategy: appsv1.DeploymentStrategy{RollingUpdate: &appsv1.RollingUpdateDeployment{
				MaxSurge: new(intstr.FromInt32(maxSurge)), MaxUnavailable: new(intstr.FromInt32(maxUnavailable)),
			}},
			Selector: &metav1.LabelSelector{MatchLabels: labels},
			Template: corev1.PodTemplateSpec{
				ObjectMeta: metav1.ObjectMeta{Labels: labels},
				Spec:       corev1.PodSpec{Containers: []corev1.Container{{Name: "web", Image: image}}},
			},
		},
	}
}

// pendingPod returns a copy of a pod that does not run yet, or nil.
func pendingPod(h *local.Host) *corev1.Pod {
	for _, obj := range h.Store.List("Pod", "") {
		if pod := obj.(*corev1.Pod); pod.Status.Phase != corev1.PodRunning {
			return pod.DeepCopy()
		}
	}
	return nil
}

// printer prints the actions of planners, except for the updates of a status.
type printer struct {
	out   io.Writer
	waits []plan.Wait // of the last plan for the Deployment
}

func (p *printer) wrap(kind workloads.Kind) workloads.Kind {
	inner := kind.Plan
	kind.Plan = func(workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
		result, err := inner(workload, observed)
		var waits []plan.Wait
		for _, action := range result.Actions {
			switch action := action.(type) {
			case plan.Create, plan.Update, plan.Delete:
				fmt.Fprintln(p.out, "   ", action)
			case plan.Wait:
				waits = append(waits, action)
			}
		}
		if kind.Name == "Deployment" {
			p.waits = waits
		}
		return result, err
	}
	return kind
}

// settle plans until nothing changes, and then prints the pods, and what the Deployment waits for.
func (p *printer) settle(h *local.Host) {
	h.Settle(time.Now())
	for _, wait := range p.waits {
		fmt.Fprintln(p.out, "   ", wait)
	}
	pods, available := h.Store.List("Pod", ""), 0
	for _, pod := range pods {
		if pod.(*corev1.Pod).Status.Phase == corev1.PodRunning { // here, each running pod is ready
			available++
		}
	}
	fmt.Fprintf(p.out, "    pods: %d (at most %d), available: %d\n", len(pods), replicas+maxSurge, available)
}
