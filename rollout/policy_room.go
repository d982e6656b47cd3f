package rollout

import (
	"fmt"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"

	"github.com/kubeplan/kubeplan/internal/planner/nodematch"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/plan"
)

// makeRoom implements MakeRoomAfter. It allows one unavailable pod if a pod is still unschedulable
// the given time after its creation, and would fit in the place of a pod that the rollout will
// delete.
func (goal *target) makeRoom(d deployment, sets replicaSets, observed Observed, after time.Duration) {
	if sets.new == nil || d.Spec.Paused || goal.keepAvailable < d.desired {
		return
	}
	final := goal.final
	if final == nil {
		final = sizes{sets.new: goal.pods}
	}
	var growing, shrinking []*appsv1.ReplicaSet
	for _, rs := range sets.all() {
		if replicas(rs) > final[rs] {
			shrinking = append(shrinking, rs)
		} else {
			growing = append(growing, rs)
		}
	}
	if len(shrinking) == 0 {
		return
	}
	var explanation []plan.Action
	for _, rs := range growing {
		for _, pod := range activePods(rs, observed.Pods) {
			if pod.Spec.NodeName != "" || len(pod.Spec.SchedulingGates) > 0 {
				continue
			}
			if due := pod.CreationTimestamp.Add(after); due.After(d.now) {
				goal.waits.Wake = plan.Earliest(goal.waits.Wake, due)
				continue
			}
			obstacle := whyNoRoom(pod, rs, shrinking, observed)
			if obstacle == "" {
				goal.keepAvailable = max(0, d.desired-1)
				return
			}
			explanation = []plan.Action{plan.Wait{
				For: plan.WaitPodScheduled, Object: plan.RefTo(pod),
				Reason: fmt.Sprintf("makeRoomAfter deletes no pod for pod %s: %s", pod.Name, obstacle),
			}}
		}
	}
	goal.waits.Actions = append(goal.waits.Actions, explanation...)
}

// heldByPods are the phrases by which the scheduler reports that other pods are in the way. The
// deletion of a pod can solve these problems.
var heldByPods = []string{
	"Insufficient ", "Too many pods", "free ports", "anti-affinity rules", "ReadWriteOncePod", "max volume count", "cannot allocate all claims",
}

// whyNoRoom says why a pending pod may not fit in the place of a pod of the shrinking ReplicaSets.
// It is empty if the pod fits in the place of every such pod. One such pod is not enough, because
// the ReplicaSet chooses which pod it deletes.
//
// The planner does not see the pods of other workloads, so it cannot calculate what is free on a
// node. Instead it relies on the old pod: the old pod runs on that node, and the pending pod needs
// no more than the old pod.
func whyNoRoom(pending *corev1.Pod, rs *appsv1.ReplicaSet, shrinking []*appsv1.ReplicaSet, observed Observed) string {
	message := pods.Condition(pending, corev1.PodScheduled).Message
	mentions := func(reason string) bool { return strings.Contains(message, reason) }
	if len(observed.Nodes) > 0 && !slices.ContainsFunc(heldByPods, mentions) {
		return "the scheduler does not report that other pods are in the way"
	}
	for _, old := range shrinking {
		running := activePods(old, observed.Pods)
		if len(running) == 0 {
			running = []*corev1.Pod{{Spec: old.Spec.Template.Spec}}
		}
		for _, pod := range running {
			// Compare the templates, not the pods. The API server adds the pod-template-hash to
			// some selectors of a pod, so an old and a new pod would differ.
			wanted, had := constraints(rs.Spec.Template.Spec), constraints(old.Spec.Template.Spec)
			if i := slices.IndexFunc(observed.Nodes, func(node *corev1.Node) bool { return node.Name == pod.Spec.NodeName }); i >= 0 {
				if !acceptsPod(observed.Nodes[i], &pending.Spec) {
					return fmt.Sprintf("node %s of pod %s does not accept it", pod.Spec.NodeName, pod.Name)
				}
				wanted.Node = had.Node
			}
			if !equality.Semantic.DeepEqual(wanted, had) {
				return "it has other scheduling constraints, host ports or claims than the old pods"
			}
			if name := lackingResource(pending, pod, message); name != "" {
				return fmt.Sprintf("it requests more %s than an old pod would free", name)
			}
		}
	}
	return ""
}

// podConstraints are the fields of a pod that restrict its node, apart from resources.
type podConstraints struct {
	Node  corev1.PodSpec // the Node object shows whether a node meets these
	Other corev1.PodSpec
}

func constraints(spec corev1.PodSpec) (c podConstraints) {
	c.Node = corev1.PodSpec{NodeSelector: spec.NodeSelector, Tolerations: spec.Tolerations}
	c.Other = corev1.PodSpec{
		SchedulerName: spec.SchedulerName, RuntimeClassName: spec.RuntimeClassName, HostNetwork: spec.HostNetwork,
		TopologySpreadConstraints: spec.TopologySpreadConstraints, ResourceClaims: spec.ResourceClaims, Affinity: &corev1.Affinity{},
	}
	if a := spec.Affinity; a != nil {
		c.Node.Affinity = &corev1.Affinity{NodeAffinity: a.NodeAffinity}
		c.Other.Affinity = &corev1.Affinity{PodAffinity: a.PodAffinity, PodAntiAffinity: a.PodAntiAffinity}
	}
	for _, volume := range spec.Volumes {
		if volume.PersistentVolumeClaim != nil || volume.Ephemeral != nil {
			c.Other.Volumes = append(c.Other.Volumes, corev1.Volume{VolumeSource: volume.VolumeSource})
		}
	}
	var ports []corev1.ContainerPort
	for _, container := range pods.Containers(&spec) {
		for _, port := range container.Ports {
			if port.HostPort != 0 || spec.HostNetwork {
				port.Name = ""
				ports = append(ports, port)
			}
		}
	}
	c.Other.Containers = []corev1.Container{{Ports: ports}}
	return c
}

// acceptsPod reports whether the labels and the taints of a node allow a new pod.
func acceptsPod(node *corev1.Node, pod *corev1.PodSpec) bool {
	return !node.Spec.Unschedulable && nodematch.SelectsNode(pod, node) &&
		nodematch.Untolerated(pod, node, corev1.TaintEffectNoSchedule, corev1.TaintEffectNoExecute) == nil
}

// lackingResource returns a resource that may still be insufficient after the old pod is deleted,
// because the pending pod requests more of it. If the message of the scheduler names insufficient
// resources, only those are compared. The exception is a message that also mentions host ports: the
// scheduler does not check the resources of a node that it has ruled out for a host port.
func lackingResource(pending, old *corev1.Pod, message string) (first corev1.ResourceName) {
	namesAll := strings.Contains(message, "Insufficient ") && !strings.Contains(message, "free ports")
	freed := nodematch.Requests(&old.Spec)
	for name, amount := range nodematch.Requests(&pending.Spec) {
		mayLack := !namesAll || strings.Contains(message, "Insufficient "+string(name))
		if mayLack && amount.Cmp(freed[name]) > 0 && (first == "" || name < first) {
			first = name
		}
	}
	return first
}
