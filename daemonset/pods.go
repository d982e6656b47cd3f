package daemonset

import (
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/internal/planner/nodematch"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/internal/planner/templates"
)

// NewPod returns the pod that the DaemonSet runs on a node, as an API server stores it: with the
// tolerations of daemon pods, and with requests where the template has only limits. The required
// node affinity of the template is replaced with the name of the node, so the scheduler binds the
// pod to that node. The pod has no name yet, and no label for its revision: [Plan] adds them.
func NewPod(ds *appsv1.DaemonSet, node string) *corev1.Pod {
	pod := newPod(newDaemonSet(ds, Policy{}), "", node)
	templates.SetPodDefaults(pod)
	return pod
}

// NodeOf returns the node that a pod runs on, or that it was made for. Otherwise it returns "".
//
// A new daemon pod has no spec.nodeName yet. Its required node affinity names one node, and a host
// without a scheduler has to bind the pod to that node. If the terms of another pod's affinity name
// several nodes, NodeOf returns the first, as the DaemonSet controller of Kubernetes does.
func NodeOf(pod *corev1.Pod) string {
	if pod == nil {
		return ""
	}
	return nodematch.TargetNode(pod)
}

func newPod(ds daemonSet, name, node string) *corev1.Pod {
	pod := pods.FromTemplate(&ds.Spec.Template, ds, name, ds.owner.Reference())
	pod.Spec.Tolerations = nodematch.DaemonTolerations(&pod.Spec)
	if pod.Spec.Affinity == nil {
		pod.Spec.Affinity = &corev1.Affinity{}
	}
	if pod.Spec.Affinity.NodeAffinity == nil {
		pod.Spec.Affinity.NodeAffinity = &corev1.NodeAffinity{}
	}
	pod.Spec.Affinity.NodeAffinity.RequiredDuringSchedulingIgnoredDuringExecution = &corev1.NodeSelector{
		NodeSelectorTerms: []corev1.NodeSelectorTerm{{
			MatchFields: []corev1.NodeSelectorRequirement{{
				Key: metav1.ObjectNameField, Operator: corev1.NodeSelectorOpIn, Values: []string{node},
			}},
		}},
	}
	return pod
}

// podSpec is the template with the tolerations of its pods.
func podSpec(ds *appsv1.DaemonSet) corev1.PodSpec {
	spec := ds.Spec.Template.Spec
	spec.Tolerations = nodematch.DaemonTolerations(&spec)
	return spec
}

// generationLabel identified the template of a pod before Kubernetes had ControllerRevisions.
const generationLabel = "pod-template-generation"
