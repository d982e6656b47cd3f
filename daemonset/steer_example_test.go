package daemonset_test

import (
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/daemonset"
	"github.com/kubeplan/kubeplan/plan"
)

// A driver may be replaced only after its node is drained. Steer says which node to drain next.
func ExampleSteer_drain() {
	fleet := fleetWithOldPods("a", "b")
	isDrained := map[string]bool{} // an operator keeps this in a label of the node
	fleet.Facts = func(node *corev1.Node, _ *corev1.Pod) daemonset.NodeFacts {
		if isDrained[node.Name] {
			return daemonset.NodeFacts{OutOfService: true}
		}
		return daemonset.NodeFacts{Hold: "it is not drained", OutOfService: node.Spec.Unschedulable}
	}
	takeStep(fleet)
	isDrained["a"] = true
	takeStep(fleet)
	takeStep(fleet)
	isDrained["a"] = false // the operator has tested the driver, and has uncordoned the node
	takeStep(fleet)
	// Output:
	// PodHeld: the update waits for pod pod-a on node a, which is held: it is not drained
	// delete pod-a
	// PodAvailable: pod pod-a on node a is ready, but the node is out of service
	// PodHeld: the update waits for pod pod-b on node b, which is held: it is not drained
}

// A release reaches the labeled nodes first, and the other nodes after its approval.
func ExampleSteer_labeledNodesFirst() {
	fleet := fleetWithOldPods("a", "b")
	fleet.Nodes[1].Labels["canary"] = "true"
	isApproved := false
	fleet.Facts = func(node *corev1.Node, _ *corev1.Pod) daemonset.NodeFacts {
		if isApproved || node.Labels["canary"] == "true" {
			return daemonset.NodeFacts{}
		}
		return daemonset.NodeFacts{Hold: "the release is not approved"}
	}
	takeStep(fleet)
	takeStep(fleet)
	isApproved = true
	takeStep(fleet)
	// Output:
	// delete pod-b
	// PodHeld: the update waits for pod pod-a on node a, which is held: the release is not approved
	// delete pod-a
}

// takeStep prints a plan. In place of Kubernetes, it replaces each deleted pod with an updated one.
func takeStep(fleet daemonset.Fleet) {
	result, err := daemonset.Steer(fleet)
	if err != nil {
		panic(err)
	}
	for _, action := range result.Actions {
		switch action := action.(type) {
		case plan.Wait:
			fmt.Printf("%s: %s\n", action.For, action.Reason)
		case plan.Delete:
			fmt.Println("delete", action.Object.Name)
			i := slices.IndexFunc(fleet.Pods, func(p *corev1.Pod) bool { return p.Name == action.Object.Name })
			fleet.Pods[i] = pod(fleet.Pods[i].Spec.NodeName)
		}
	}
}
