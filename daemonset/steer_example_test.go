package daemonset_test

import (
	"fmt"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/kubeplan/kubeplan/daemonset"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// A driver may be replaced only after its node is drained. Steer says which node to drain next.
func ExampleSteer_drain() {
	fleet := readFleet("a", "b")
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
	fleet := readFleet("a", "b")
	fleet.Nodes[1].Labels = map[string]string{"canary": "true"}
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
			fleet.Pods[i].Labels[appsv1.ControllerRevisionHashLabelKey] = "new"
		}
	}
}

// readFleet stands for a read from the API server. Each node has a ready pod of an old revision.
func readFleet(nodeNames ...string) daemonset.Fleet {
	labels := map[string]string{"app": "driver"}
	driver := &appsv1.DaemonSet{
		ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "driver", UID: "5a1f"},
		Spec: appsv1.DaemonSetSpec{
			Selector:       &metav1.LabelSelector{MatchLabels: labels},
			Template:       corev1.PodTemplateSpec{ObjectMeta: metav1.ObjectMeta{Labels: labels}},
			UpdateStrategy: appsv1.DaemonSetUpdateStrategy{Type: appsv1.OnDeleteDaemonSetStrategyType},
		},
		Status: appsv1.DaemonSetStatus{DesiredNumberScheduled: int32(len(nodeNames))},
	}
	owner := metav1.NewControllerRef(driver, appsv1.SchemeGroupVersion.WithKind("DaemonSet"))
	child := func(name, hash string) metav1.ObjectMeta {
		return metav1.ObjectMeta{
			Namespace: "default", Name: name,
			Labels:          map[string]string{"app": "driver", appsv1.ControllerRevisionHashLabelKey: hash},
			OwnerReferences: []metav1.OwnerReference{*owner},
		}
	}
	newest, err := workloads.NewRevision(driver)
	if err != nil {
		panic(err)
	}
	fleet := daemonset.Fleet{Now: time.Now(), DaemonSet: driver}
	fleet.Revisions = []*appsv1.ControllerRevision{
		{ObjectMeta: child("driver-new", "new"), Revision: 2, Data: runtime.RawExtension{Raw: newest.Data}},
	}
	for _, name := range nodeNames {
		fleet.Nodes = append(fleet.Nodes, &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: name}})
		fleet.Pods = append(fleet.Pods, &corev1.Pod{
			ObjectMeta: child("pod-"+name, "old"),
			Spec:       corev1.PodSpec{NodeName: name},
			Status: corev1.PodStatus{
				Phase:      corev1.PodRunning,
				Conditions: []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}},
			},
		})
	}
	return fleet
}
