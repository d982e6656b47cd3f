package main

import (
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/kubeplan/kubeplan/plan/sim"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

func playDaemonSet(h *history) {
	policy := fmt.Sprintf("{ignoreDownNodes: %t}", pick(h, true, false, false))
	ds := h.drawDaemonSet(metadata(workloads.PolicyAnnotation, policy))
	maxSurge, maxUnavailable := intstr.FromInt32(0), intstr.Parse(pick(h, "1", "1", "2", "50%"))
	if pick(h, true, false) {
		maxSurge, maxUnavailable = maxUnavailable, maxSurge
		h.addTrait("with a surge")
	}
	ds.Spec.UpdateStrategy.RollingUpdate = &appsv1.RollingUpdateDaemonSet{MaxSurge: &maxSurge, MaxUnavailable: &maxUnavailable}
	h.Setup += fmt.Sprintf(", maxSurge %s, maxUnavailable %s, policy %s", &maxSurge, &maxUnavailable, policy)
	nodes := int(h.replicas)
	h.addQuota(pick(h, 0, 0, 0, nodes-1, nodes+1))
	h.countLossesBy("daemonset")
	h.playFaults(ds, false)
}

// drawDaemonSet adds the nodes, and returns a DaemonSet without a strategy.
func (h *history) drawDaemonSet(meta metav1.ObjectMeta) *appsv1.DaemonSet {
	h.replicas = pick[int32](h, 4, 4, 7)
	for node := int32(5); node <= h.replicas; node++ {
		must(h.AddNode(fmt.Sprint("node", node), nil))
	}
	ds := &appsv1.DaemonSet{ObjectMeta: meta, Spec: appsv1.DaemonSetSpec{
		Selector: selector, Template: template(h.image), MinReadySeconds: pick[int32](h, 0, 30, 30),
	}}
	h.Setup = fmt.Sprintf("%d nodes, minReadySeconds %d", h.replicas, ds.Spec.MinReadySeconds)
	h.addHosts("daemonset")
	h.setTemplate = func(t corev1.PodTemplateSpec) {
		must(sim.Edit(h.Cluster, namespace, name, func(ds *appsv1.DaemonSet) { ds.Spec.Template = t }))
	}
	return ds
}
