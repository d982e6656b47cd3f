package main

import (
	"errors"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/sim"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// playDeployment begins a rollout, and disturbs it with up to four events.
func playDeployment(h *history) {
	h.replicas = pick[int32](h, 4, 6, 10)
	surge, unavailable := pick(h, "1", "25%", "25%"), pick(h, "0", "0", "25%")
	policy := fmt.Sprintf("{partition: %s, abortOnDeadline: %t, surgeOnDrain: %t%s}",
		pick(h, "0", "2", "2", "50%"), pick(h, true, false, false), pick(h, true, false),
		pick(h, "", "", ", podReplacementPolicy: TerminationComplete"))
	if policy = pick(h, "{}", policy, policy, policy, policy); policy == "{}" {
		h.addTrait("without a policy")
	}
	h.Setup = fmt.Sprintf("%d replicas, maxSurge %s, maxUnavailable %s, policy %s", h.replicas, surge, unavailable, policy)
	h.stopTime = pick(h, 5*second, 25*second)
	h.Setup += fmt.Sprintf(", pods stop in %s", h.stopTime)
	h.addHosts("replicaset", "deployment")
	h.addQuota(pick(h, 0, 0, 14, 20))
	h.setTemplate = func(t corev1.PodTemplateSpec) {
		h.editDeployment(func(spec *appsv1.DeploymentSpec) { spec.Template = t })
	}
	limits := &appsv1.RollingUpdateDeployment{MaxSurge: new(intstr.Parse(surge)), MaxUnavailable: new(intstr.Parse(unavailable))}
	h.begin(&appsv1.Deployment{
		ObjectMeta: metadata(workloads.PolicyAnnotation, policy),
		Spec: appsv1.DeploymentSpec{
			Replicas: new(h.replicas), Selector: selector, Template: template(h.image),
			Strategy: appsv1.DeploymentStrategy{Type: appsv1.RollingUpdateDeploymentStrategyType, RollingUpdate: limits},
		},
	})

	step := func(e event) { h.step(e, pick(h, 2*second, 15*second, 3*minute, 3*minute, 3*minute)) }
	step(h.release("release", 1, "v2", "v2", "v2", slow, missing, crashesLate))
	events := h.deploymentEvents()
	for range pick(h, 1, 2, 3, 4) {
		step(h.draw(events))
	}
	h.step(event{name: "rest", happen: func() string { return "" }}, 20*minute) // longer than the progress deadline
}

func (h *history) editDeployment(change func(*appsv1.DeploymentSpec)) {
	must(sim.Edit(h.Cluster, namespace, name, func(d *appsv1.Deployment) { change(&d.Spec) }))
}

func (h *history) deploymentEvents() []event {
	setReplicas := func(replicas *int32) {
		h.editDeployment(func(spec *appsv1.DeploymentSpec) { spec.Replicas = replicas })
	}
	pause := func(isPaused bool) string {
		h.editDeployment(func(spec *appsv1.DeploymentSpec) { spec.Paused = isPaused })
		return ""
	}
	rollBack := h.release("roll back to", 1, "v1")
	scaleDown, scaleUp := h.scale(0, setReplicas, 2, 3), h.scale(0, setReplicas, 14, 20)
	return []event{
		h.scale(5, setReplicas, 0, 3, 8, 14, 14, 20, 20),
		h.release("release", 2, "v3", missing),
		rollBack,
		h.inQuickSuccession("roll back, and scale", 2, rollBack, scaleUp),
		h.inQuickSuccession("scale down and up", 3, scaleDown, scaleUp),
		{"pause", 1, func() string { return pause(true) }},
		{"resume", 1, func() string { return pause(false) }},
		{"pause, and roll back to", 1, func() string { return pause(true) + rollBack.happen() }},
		{"lose the image", 2, func() string { return h.loseImage(pick(h, "v1", "v2")) }},
		{"roll back to a lost image", 2, func() string { h.loseImage("v1"); return rollBack.happen() }},
		{"roll back to refused pods", 1, func() string {
			h.refusePods("v1")
			rolledBack := rollBack.happen()
			h.pass(pick(h, 0, 15*minute)) // beyond the progress deadline, or not
			return rolledBack
		}},
		{"cordon", 2, h.cordon},
		{"a new pod flaps", 2, h.flap},
	}
}

// loseImage keeps new pods of an image from starting. Its running pods stay.
func (h *history) loseImage(image string) string {
	h.addTrait("without the image " + image)
	h.OnNewPod(func(pod *corev1.Pod) {
		if imageOf(pod) == image {
			metav1.SetMetaDataAnnotation(&pod.ObjectMeta, faultAnnotation, missing)
		}
	})
	return " " + image
}

// refusePods lets admission refuse the new pods of an image.
func (h *history) refusePods(image string) {
	h.addTrait("with refused pods of " + image)
	h.OnNew(func(obj plan.Object) error {
		if pod, isPod := obj.(*corev1.Pod); isPod && imageOf(pod) == image {
			return apierrors.NewForbidden(corev1.Resource("pods"), pod.Name, errors.New("the ServiceAccount is gone"))
		}
		return nil
	})
}

func (h *history) cordon() string {
	node := pick(h, "node1", "node2")
	must(sim.Edit(h.Cluster, "", node, func(n *corev1.Node) { n.Spec.Unschedulable = true }))
	return " " + node
}

// flap lets one pod that is not of v1 fail its probe ten times.
func (h *history) flap() string {
	victim := ""
	for _, pod := range h.activePods() {
		if isReady(pod) && imageOf(pod) != "v1" {
			victim = pod.Name
		}
	}
	for i := range 20 {
		_ = h.SetPodReady(namespace, victim, i%2 == 1) // there may be no such pod
		h.pass(20 * second)
	}
	return ""
}
