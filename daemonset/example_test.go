package daemonset_test

import (
	"fmt"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/daemonset"
	"github.com/kubeplan/kubeplan/plan"
)

// Two of three nodes run the pod of a new DaemonSet. The pods are created after the revision of
// their template exists.
func ExamplePlan() {
	labels := map[string]string{"app": "agent"}
	agent := &appsv1.DaemonSet{
		ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "agent", UID: "5a1f", Generation: 1},
		Spec: appsv1.DaemonSetSpec{
			Selector: &metav1.LabelSelector{MatchLabels: labels},
			Template: corev1.PodTemplateSpec{ObjectMeta: metav1.ObjectMeta{Labels: labels}},
		},
	}
	master := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "master"}}
	master.Spec.Taints = []corev1.Taint{{Key: "node-role.kubernetes.io/control-plane", Effect: corev1.TaintEffectNoSchedule}}
	observed := daemonset.Observed{Now: time.Now(), Nodes: []*corev1.Node{
		{ObjectMeta: metav1.ObjectMeta{Name: "worker-1"}},
		{ObjectMeta: metav1.ObjectMeta{Name: "worker-2"}},
		master,
	}}

	for range 2 {
		result, err := daemonset.Plan(agent, observed, daemonset.Policy{})
		if err != nil {
			fmt.Println(err)
		}
		for _, action := range result.Actions {
			switch action := action.(type) {
			case plan.Create:
				switch obj := action.Object.(type) {
				case *appsv1.ControllerRevision:
					fmt.Println("create a revision")
					observed.Revisions = append(observed.Revisions, obj)
				case *corev1.Pod:
					fmt.Println("create a pod for", daemonset.NodeOf(obj))
				}
			case plan.UpdateStatus:
				agent = action.After.(*appsv1.DaemonSet)
				fmt.Println("update the status:", agent.Status.DesiredNumberScheduled, "nodes should run a pod")
			}
		}
	}
	fmt.Println("master:", daemonset.ShouldRun(agent, master).Message)
	// Output:
	// create a revision
	// update the status: 2 nodes should run a pod
	// create a pod for worker-1
	// create a pod for worker-2
	// master: the pod does not tolerate the taint node-role.kubernetes.io/control-plane:NoSchedule
}

// An autoscaler asks which daemon pods a new node would get, and what they would request. The node
// does not exist yet.
func ExampleShouldRun() {
	node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "new", Labels: map[string]string{"zone": "b"}}}
	node.Spec.Taints = []corev1.Taint{{Key: "nvidia.com/gpu", Effect: corev1.TaintEffectNoSchedule}}

	logs, cache, proxy := &appsv1.DaemonSet{}, &appsv1.DaemonSet{}, &appsv1.DaemonSet{}
	logs.Name, cache.Name, proxy.Name = "logs", "cache", "proxy"
	logs.Spec.Template.Spec.Tolerations = []corev1.Toleration{{Operator: corev1.TolerationOpExists}}
	proxy.Spec.Template.Spec.NodeSelector = map[string]string{"zone": "a"}

	for _, ds := range []*appsv1.DaemonSet{logs, cache, proxy} {
		if verdict := daemonset.ShouldRun(ds, node); verdict.ShouldRun {
			fmt.Printf("%s: yes, a pod with %d tolerations\n", ds.Name, len(daemonset.NewPod(ds, node.Name).Spec.Tolerations))
		} else {
			fmt.Printf("%s: no (%s), %s\n", ds.Name, verdict.Reason, verdict.Message)
		}
	}
	// Output:
	// logs: yes, a pod with 7 tolerations
	// cache: no (Taint), the pod does not tolerate the taint nvidia.com/gpu:NoSchedule
	// proxy: no (NodeSelector), the node selector requires zone=a: the node has zone=b
}

// The next node of a pool can be small or large. Each size has its own DaemonSet. An autoscaler
// asks which DaemonSet runs on a node of each size.
func ExampleMayRun() {
	pool := []corev1.NodeSelectorRequirement{
		{Key: "zone", Operator: corev1.NodeSelectorOpIn, Values: []string{"a", "b"}},
		{Key: "instance-type", Operator: corev1.NodeSelectorOpExists},
	}
	sizes := map[string]corev1.NodeSelectorRequirement{
		"small": {Key: "cpus", Operator: corev1.NodeSelectorOpIn, Values: []string{"2", "4"}},
		"large": {Key: "cpus", Operator: corev1.NodeSelectorOpIn, Values: []string{"32", "64"}},
	}
	bigCache := &appsv1.DaemonSet{}
	bigCache.Spec.Template.Spec.Affinity = &corev1.Affinity{NodeAffinity: &corev1.NodeAffinity{
		RequiredDuringSchedulingIgnoredDuringExecution: &corev1.NodeSelector{NodeSelectorTerms: []corev1.NodeSelectorTerm{{
			MatchExpressions: []corev1.NodeSelectorRequirement{{Key: "cpus", Operator: corev1.NodeSelectorOpGt, Values: []string{"16"}}},
		}}},
	}}
	for _, size := range []string{"small", "large"} {
		verdict := daemonset.MayRun(bigCache, append(pool, sizes[size]), nil)
		fmt.Println(size, verdict.ShouldRun, verdict.Message)
	}
	// Output:
	// small false the node meets no term of the required node affinity; cpus Gt 16: the node has cpus=2
	// large true
}

// The pod has the defaults of the API server: a missing request equals the limit.
func ExampleNewPod() {
	agent := &appsv1.DaemonSet{ObjectMeta: metav1.ObjectMeta{Name: "agent"}}
	agent.Spec.Template.Spec.Containers = []corev1.Container{{
		Resources: corev1.ResourceRequirements{Limits: corev1.ResourceList{"cpu": resource.MustParse("500m")}},
	}}
	pod := daemonset.NewPod(agent, "worker-1")
	fmt.Println(pod.Spec.Containers[0].Resources.Requests.Cpu(), pod.Spec.Tolerations[0].Key)
	// Output:
	// 500m node.kubernetes.io/not-ready
}
