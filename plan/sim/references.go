package sim

import (
	"fmt"

	corev1 "k8s.io/api/core/v1"
	nodev1 "k8s.io/api/node/v1"
	schedulingv1 "k8s.io/api/scheduling/v1"
	"k8s.io/apimachinery/pkg/api/equality"

	"github.com/kubeplan/kubeplan/internal/kube/references"
	"github.com/kubeplan/kubeplan/internal/kube/scheduling"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/nodematch"
)

// resolveReferences refuses a new pod that names a ServiceAccount, a PriorityClass or a
// RuntimeClass that does not exist. Otherwise it copies into the pod what the classes say.
func (c *Cluster) resolveReferences(pod *corev1.Pod, namespace string) error {
	account := references.AccountOf(namespace, &pod.Spec)
	if !c.mayExist(account) {
		return fmt.Errorf("error looking up service account %s/%s: serviceaccount %q not found", namespace, account.Name, account.Name)
	}
	if err := c.setPriority(&pod.Spec); err != nil {
		return err
	}
	return c.setRuntime(&pod.Spec)
}

// setPriority looks up the priority of a pod. A pod without a class gets the default one. If the
// class may exist unseen, other pods tell its priority.
func (c *Cluster) setPriority(pod *corev1.PodSpec) error {
	name := pod.PriorityClassName
	if value, isBuiltIn := builtIn[name]; isBuiltIn {
		pod.Priority = &value
		return nil
	}
	for _, class := range objects.Decoded[*schedulingv1.PriorityClass](c.server.List("PriorityClass", "")) {
		if class.Name == name || name == "" && class.GlobalDefault {
			pod.PriorityClassName, pod.Priority, pod.PreemptionPolicy = class.Name, &class.Value, class.PreemptionPolicy
			return nil
		}
	}
	if name == "" {
		return nil
	}
	if c.view().IsKnown("PriorityClass") {
		return fmt.Errorf("no PriorityClass with name %s was found", name)
	}
	for _, other := range objects.List[*corev1.Pod](&c.server, "") {
		if other.Spec.PriorityClassName == name && other.Spec.Priority != nil {
			pod.Priority, pod.PreemptionPolicy = other.Spec.Priority, other.Spec.PreemptionPolicy
			return nil
		}
	}
	return nil
}

// builtIn are the PriorityClasses that exist in each cluster.
var builtIn = map[string]int32{"system-cluster-critical": 2_000_000_000, "system-node-critical": 2_000_001_000}

// setRuntime adds what the RuntimeClass of a pod needs beside the containers, and on which nodes it
// runs.
func (c *Cluster) setRuntime(pod *corev1.PodSpec) error {
	if pod.RuntimeClassName == nil {
		return nil
	}
	name := *pod.RuntimeClassName
	class := scheduling.Find[*nodev1.RuntimeClass](c.rules, "", name)
	if class == nil {
		if c.view().IsKnown("RuntimeClass") {
			return fmt.Errorf("pod rejected: RuntimeClass %q not found", name)
		}
		return nil
	}
	if overhead := class.Overhead; overhead != nil && !equality.Semantic.DeepEqual(pod.Overhead, overhead.PodFixed) {
		total := pod.Overhead.DeepCopy() // a function of OnNewPod may have added some
		if total == nil {
			total = corev1.ResourceList{}
		}
		nodematch.Add(total, overhead.PodFixed)
		pod.Overhead = total
	}
	if nodes := class.Scheduling; nodes != nil {
		for key, value := range nodes.NodeSelector {
			if own, isSet := pod.NodeSelector[key]; isSet && own != value {
				return fmt.Errorf("conflict: runtimeClass.scheduling.nodeSelector[%s] = %s; pod.spec.nodeSelector[%s] = %s", key, value, key, own)
			}
			if pod.NodeSelector == nil {
				pod.NodeSelector = map[string]string{}
			}
			pod.NodeSelector[key] = value
		}
		pod.Tolerations = append(pod.Tolerations, nodes.Tolerations...)
	}
	return nil
}
