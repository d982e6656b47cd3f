package main

import (
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/plan/sim"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// leader is the field that has one pod updated last, in a policy and in a steering annotation.
const leader = "updateLast: " + appsv1.StatefulSetPodNameLabel + "=" + name + "-1"

func playStatefulSet(h *history) {
	const repair = "replaceBrokenPods: true"
	policy := "{" + pick(h, "", repair, repair, repair+", "+leader, leader) + "}"
	if policy == "{}" {
		h.addTrait("without a policy")
	}
	h.countLossesBy("statefulset")
	set := h.drawStatefulSet(metadata(workloads.PolicyAnnotation, policy), appsv1.OrderedReadyPodManagement)
	h.Setup += ", policy " + policy
	h.playFaults(set, false, h.scaleStatefulSet())
}

// drawStatefulSet returns a StatefulSet, with the usual pod management in three of four histories.
func (h *history) drawStatefulSet(meta metav1.ObjectMeta, usual appsv1.PodManagementPolicyType) *appsv1.StatefulSet {
	h.replicas = pick[int32](h, 3, 3, 5)
	set := &appsv1.StatefulSet{ObjectMeta: meta, Spec: appsv1.StatefulSetSpec{
		Replicas: new(h.replicas), Selector: selector, Template: template(h.image), MinReadySeconds: pick[int32](h, 0, 30, 30),
		PodManagementPolicy: pick(h, usual, usual, appsv1.OrderedReadyPodManagement, appsv1.ParallelPodManagement),
	}}
	h.Setup = fmt.Sprintf("%d replicas, %s, minReadySeconds %d", h.replicas, set.Spec.PodManagementPolicy, set.Spec.MinReadySeconds)
	h.addTrait(string(set.Spec.PodManagementPolicy))
	h.addHosts("statefulset")
	h.addQuota(pick(h, 0, 0, 0, 5))
	h.setTemplate = func(t corev1.PodTemplateSpec) {
		must(sim.Edit(h.Cluster, namespace, name, func(set *appsv1.StatefulSet) { set.Spec.Template = t }))
	}
	return set
}

func (h *history) scaleStatefulSet() event {
	return h.scale(1, func(replicas *int32) {
		must(sim.Edit(h.Cluster, namespace, name, func(set *appsv1.StatefulSet) { set.Spec.Replicas = replicas }))
	}, 3, 4, 6)
}
