package plantest

import (
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/sim/apiserver"
)

const podSucceeds = "pod succeeds"

// pods are what happens to pods: by themselves, and by faults.
func (m *model) pods(at state) (events []event) {
	for _, obj := range at.server.List("Pod", "") {
		pod := obj.(*corev1.Pod)
		happens := func(sort string, cost Budget, change func(*apiserver.Server)) {
			events = append(events, event{sort, strings.Replace(sort, "pod", "pod "+pod.Name, 1), cost, at.changed(change)})
		}
		becomes := func(text string, cost Budget, change func(*corev1.Pod)) {
			happens(text, cost, func(server *apiserver.Server) {
				after := pod.DeepCopy()
				change(after)
				_ = server.Load(after)
			})
		}
		exits := func(phase corev1.PodPhase) func(*corev1.Pod) {
			return func(pod *corev1.Pod) { finish(pod, phase, at.now) }
		}
		remove := func(server *apiserver.Server) {
			_, _ = server.Delete(at.now, plan.RefTo(pod), metav1.DeleteOptions{GracePeriodSeconds: new(int64(0))})
		}
		unready := func(pod *corev1.Pod) { setReady(pod, corev1.ConditionFalse, seconds(at.now)) }
		node, defect := m.nodeFor(at, pod), m.Defects[pod.Spec.Containers[0].Image]
		isStopping, isStarting := pod.DeletionTimestamp != nil, isActive(pod) && !isReady(pod) && node != ""
		if isUnreachable(at, node) {
			continue
		}
		switch {
		case defect == CutsOffNode && isStopping && pod.Spec.NodeName != "", defect == BreaksNode && isStarting:
			events = append(events, loseNode(at, pod, node))
			continue
		case defect == CrashLoops && isActive(pod) && isReady(pod):
			becomes("pod becomes unready", Budget{}, unready)
		case isStarting && (defect == NeverReady || defect == CrashLoops || pod.Status.Reason == string(WearsOut)):
			if pod.Spec.NodeName == "" {
				becomes("the scheduler binds pod", Budget{}, func(pod *corev1.Pod) { pod.Spec.NodeName, pod.Status.Conditions = node, nil })
			} else if defect == CrashLoops {
				becomes("fault: pod becomes ready briefly", Budget{Faults: 1}, func(pod *corev1.Pod) { start(pod, node, at.now) })
			}
		case pod.DeletionTimestamp != nil && !isFinished(pod) && len(pod.Finalizers) > 0:
			becomes("the kubelet stops pod", Budget{}, exits(corev1.PodFailed))
		case pod.DeletionTimestamp != nil && *pod.DeletionGracePeriodSeconds > 0, pod.DeletionTimestamp == nil && pod.Spec.NodeName != "" && node == "":
			happens("the kubelet removes pod", Budget{}, remove)
		case pod.DeletionTimestamp != nil || isFinished(pod):
		case !isReady(pod) && node != "":
			becomes("pod becomes ready", Budget{}, func(pod *corev1.Pod) { start(pod, node, at.now) })
		case node == "" && requiredNode(pod) == "" && len(pod.Status.Conditions) == 0:
			becomes("the scheduler finds no node for pod", Budget{}, func(pod *corev1.Pod) {
				pod.Status.Conditions = unschedulable(at, pod)
			})
		case m.mayBeEvicted(at, pod):
			happens("the drain evicts pod", Budget{}, func(server *apiserver.Server) {
				_, _ = server.Delete(at.now, plan.RefTo(pod), metav1.DeleteOptions{})
			})
		case m.Finish && isReady(pod):
			becomes(podSucceeds, Budget{}, exits(corev1.PodSucceeded))
		}
		if pod.DeletionTimestamp != nil {
			continue
		}
		if defect == WearsOut && isReady(pod) {
			becomes("fault: pod becomes unready", Budget{Faults: 1}, func(pod *corev1.Pod) {
				unready(pod)
				pod.Status.Reason = string(WearsOut)
			})
		}
		for _, fault := range m.Faults {
			switch {
			case fault == PodFails && !isFinished(pod) && pod.Spec.NodeName != "":
				becomes("fault: pod fails", Budget{Faults: 1}, exits(corev1.PodFailed))
			case fault == PodUnready && isReady(pod):
				becomes("fault: pod becomes unready", Budget{Faults: 1}, unready)
			case fault == PodDeleted:
				happens("fault: a user deletes pod", Budget{Faults: 1}, func(server *apiserver.Server) {
					_, _ = server.Delete(at.now, plan.RefTo(pod), metav1.DeleteOptions{})
				})
			}
		}
	}
	return events
}

// unreachable is the reason of the condition Ready of a node whose kubelet does nothing any more.
const unreachable = "NodeStatusUnknown"

func isUnreachable(at state, name string) bool {
	return slices.ContainsFunc(at.server.List("Node", ""), func(node plan.Object) bool {
		conditions := node.(*corev1.Node).Status.Conditions
		return node.GetName() == name && len(conditions) > 0 && conditions[0].Reason == unreachable
	})
}

// loseNode makes the node of a pod unreachable. The node controller notices that a moment later.
func loseNode(at state, pod *corev1.Pod, name string) event {
	later := at
	later.now = at.now.Add(time.Second)
	return event{"lost node", "pod " + pod.Name + " makes its node unreachable", Budget{}, later.changed(func(server *apiserver.Server) {
		lost := pod.DeepCopy()
		lost.Spec.NodeName = name
		setReady(lost, corev1.ConditionFalse, seconds(later.now))
		_ = server.Load(lost)
		if stored, err := server.Get(plan.Ref{Kind: "Node", Name: name}); err == nil {
			node := stored.(*corev1.Node).DeepCopy()
			node.Status.Conditions = []corev1.NodeCondition{{
				Type: corev1.NodeReady, Status: corev1.ConditionUnknown, Reason: unreachable, LastTransitionTime: seconds(later.now),
			}}
			_ = server.Load(node)
		}
	})}
}

// unschedulable is what the scheduler says about a pod for which nodeFor finds no node.
func unschedulable(at state, pod *corev1.Pod) []corev1.PodCondition {
	message := "node(s) were unschedulable, or didn't match Pod's node affinity/selector"
	if slices.ContainsFunc(at.server.List("Node", ""), func(node plan.Object) bool { return accepts(node.(*corev1.Node), pod) }) {
		message = "node(s) didn't have free ports for the requested pod ports"
	}
	return []corev1.PodCondition{{Type: corev1.PodScheduled, Status: corev1.ConditionFalse, Reason: corev1.PodReasonUnschedulable, Message: message}}
}

// accepts reports whether a node is not cordoned, and has the labels that a pod selects.
func accepts(node *corev1.Node, pod *corev1.Pod) bool {
	return !node.Spec.Unschedulable && hasSelectedLabels(node, &pod.Spec)
}

// hasSelectedLabels takes a missing label for an empty one. Kubernetes does not, but the Nodes in
// the tests of users may rely on that.
func hasSelectedLabels(node *corev1.Node, spec *corev1.PodSpec) bool {
	for key, value := range spec.NodeSelector {
		if node.Labels[key] != value {
			return false
		}
	}
	return true
}

// nodeFor is where a pod runs: on its node, on the node that it asks for by name, or on the first
// one that accepts it and has its port free. It is "" if there is no such node. A cluster
// without any node is taken for one whose nodes make no difference.
func (m *model) nodeFor(at state, pod *corev1.Pod) string {
	name := pod.Spec.NodeName
	if name == "" {
		name = requiredNode(pod)
	}
	nodes := at.server.List("Node", "")
	switch {
	case !m.nodes && name == "":
		return "node"
	case !m.nodes || slices.ContainsFunc(nodes, func(node plan.Object) bool { return node.GetName() == name }):
		return name
	case name == "":
		free := slices.IndexFunc(nodes, func(node plan.Object) bool {
			return accepts(node.(*corev1.Node), pod) && (hostPort(pod) == 0 || !slices.ContainsFunc(at.server.List("Pod", ""), func(other plan.Object) bool {
				there := other.(*corev1.Pod)
				return there.Spec.NodeName == node.GetName() && hostPort(there) == hostPort(pod) && !isFinished(there)
			}))
		})
		if free >= 0 {
			return nodes[free].GetName()
		}
	}
	return ""
}

// mayBeEvicted reports whether the node of a Deployment's pod is being drained, and D other pods
// are ready: the disruption budget does not allow fewer.
func (m *model) mayBeEvicted(at state, pod *corev1.Pod) bool {
	d, isDeployment := m.snapshot(at).Workload.(*appsv1.Deployment)
	node, err := at.server.Get(plan.Ref{Kind: "Node", Name: pod.Spec.NodeName})
	if !isDeployment || err != nil || !node.(*corev1.Node).Spec.Unschedulable {
		return false
	}
	ready := 0
	for _, other := range at.server.List("Pod", pod.Namespace) {
		if other := other.(*corev1.Pod); isActive(other) && isReady(other) {
			ready++
		}
	}
	desired, _, _ := deploymentLimits(d)
	return ready > desired
}

// hostPort is the port of its node that a pod uses, 0 for most pods.
func hostPort(pod *corev1.Pod) int32 {
	for _, port := range pod.Spec.Containers[0].Ports {
		return port.HostPort
	}
	return 0
}
