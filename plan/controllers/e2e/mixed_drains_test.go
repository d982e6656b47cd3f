package e2e

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/controllers/internal/await"
	"github.com/kubeplan/kubeplan/plan/controllers/testenv"
	"github.com/kubeplan/kubeplan/plan/sim/components"
)

// TestMixedDrains forecasts the drain of nodes with operators, budgets, affinity, disks, priorities
// and quotas. Then kubectl drains them, with the scheduler and the controllers of Kubernetes. Each
// population has a namespace and three nodes of its own, and all are drained at the same time.
func TestMixedDrains(t *testing.T) {
	t.Parallel()
	c := testenv.Start(t, testenv.DefaultAdmission)
	kubectl, tool, all := newKubectl(t, c), buildTool(t), populations()
	if _, err := kubectl.run(forPopulations, "apply", "-f", "-"); err != nil {
		t.Fatal(err)
	}
	populate(t, c, kubectl, all)
	before := podsOnNodes(t, c)

	saved := filepath.Join(t.TempDir(), "cluster.json")
	dump, err := kubectl.run("", "get", "no,ns,pc,pv,csinodes,deploy,rs,sts,ds,controllerrevisions,po,pvc,pdb,quota", "-A", "-o", "json")
	if err := errors.Join(err, os.WriteFile(saved, []byte(dump), 0o600)); err != nil {
		t.Fatal(err)
	}
	forecasts := make([]drainOutcome, len(all))
	for i, p := range all {
		source := "--from=" + saved // that is much quicker
		if p.isLive {
			source = "--kubeconfig=" + kubectl.kubeconfig
		}
		if forecasts[i] = previewDrain(t, tool, source, namespaceOf(i)+"-a"); forecasts[i] != p.want {
			t.Errorf("%s: the forecast is %+v, want %+v", p.name, forecasts[i], p.want)
		}
	}
	for i := range all {
		inBackground(t, kubectl.command("drain", namespaceOf(i)+"-a", "--ignore-daemonsets"))
	}
	// The outcome has to last for longer than kubectl waits between two attempts.
	const lasting = 12 * time.Second
	since := time.Now()
	failure := await.Until(time.Second, drainTimeout, func() string {
		now := podsOnNodes(t, c)
		var differences []string
		for i, p := range all {
			namespace := namespaceOf(i)
			if got := (drainOutcome{now[namespace+"-a"], before[namespace] - now[namespace]}); got != forecasts[i] {
				differences = append(differences,
					fmt.Sprintf("%s: the forecast is %+v, and the cluster shows %+v", p.name, forecasts[i], got))
				since = time.Now()
			}
		}
		if differences == nil && time.Since(since) < lasting {
			return "the outcome has not lasted yet"
		}
		return strings.Join(differences, "\n")
	})
	if failure != nil {
		budgets, _ := kubectl.run("", "get", "pdb", "-A")
		t.Fatalf("%v\n%s", failure, budgets)
	}
}

func namespaceOf(i int) string { return fmt.Sprint("population", i) }

// populate opens the nodes a, b and c one after the other, so that each gets its pods.
func populate(t *testing.T, c *testenv.Cluster, kubectl kubectl, all []population) {
	var nodes []*corev1.Node
	for i := range all {
		if err := c.Create(t.Context(), &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: namespaceOf(i)}}); err != nil {
			t.Fatal(err)
		}
		for name, zone := range map[string]string{"a": "x", "b": "x", "c": "y"} {
			node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: namespaceOf(i) + "-" + name}, Spec: corev1.NodeSpec{Unschedulable: true}}
			node.Labels = map[string]string{"pool": namespaceOf(i), "zone": zone, corev1.LabelHostname: node.Name}
			node.Status.Allocatable = corev1.ResourceList{"cpu": resource.MustParse("2"), "memory": resource.MustParse("4Gi"), "pods": resource.MustParse("20")}
			nodes = append(nodes, node)
		}
	}
	c.AddKubelets(map[string]components.Behavior{"": {Stop: time.Second}}, nodes...)
	c.RunScheduler()
	c.RunKubernetes("deployment-controller", "replicaset-controller", "statefulset-controller", "daemonset-controller",
		"replicationcontroller-controller", "serviceaccount-controller", "resourcequota-controller", "disruption-controller",
		"persistentvolume-binder-controller")
	go operate(t.Context(), c)

	step := func(isOpen func(p population, node string) bool, manifests func(population) []string) {
		var documents []string
		for i, p := range all {
			for _, name := range []string{"a", "b", "c"} {
				patch := client.RawPatch(types.MergePatchType, fmt.Appendf(nil, `{"spec": {"unschedulable": %v}}`, !isOpen(p, name)))
				if err := c.Patch(t.Context(), &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: namespaceOf(i) + "-" + name}}, patch); err != nil {
					t.Fatal(err)
				}
			}
			for _, manifest := range manifests(p) {
				manifest = strings.ReplaceAll(manifest, "\nmetadata: {", "\nmetadata: {namespace: NAMESPACE, ") // kubectl ignores it where none belongs
				documents = append(documents, strings.ReplaceAll(manifest, "NAMESPACE", namespaceOf(i)))
			}
		}
		if _, err := kubectl.run(strings.Join(documents, "\n---\n"), "apply", "--server-side", "-f", "-"); err != nil {
			t.Fatal(err)
		}
		waitUntilAllRun(t, c)
	}
	only := func(name string) func(population, string) bool {
		return func(_ population, node string) bool { return node == name }
	}
	step(only("a"), func(p population) []string { return slices.Concat(common, p.a) })
	step(only("b"), func(p population) []string { return p.b })
	step(only("c"), func(p population) []string { return p.c })
	step(func(p population, node string) bool { return node != "c" || p.c != nil }, func(p population) []string { return p.then })
}

// waitUntilAllRun waits until all pods are ready, the controllers have seen that, and no pod comes.
func waitUntilAllRun(t *testing.T, c *testenv.Cluster) {
	t.Helper()
	last, since := "", time.Now()
	err := await.Until(500*time.Millisecond, veryQuiet, func() string {
		var state string
		var missing []string
		for _, list := range []client.ObjectList{&corev1.PodList{}, &appsv1.DeploymentList{}, &policyv1.PodDisruptionBudgetList{},
			&corev1.ResourceQuotaList{}} {
			if err := c.List(t.Context(), list); err != nil {
				t.Fatal(err)
			}
			_ = meta.EachListItem(list, func(item runtime.Object) error {
				isDone := true
				switch obj := item.(type) {
				case *corev1.Pod:
					isDone = obj.Status.Phase == corev1.PodRunning
				case *appsv1.Deployment:
					isDone = obj.Status.AvailableReplicas == *obj.Spec.Replicas
				case *policyv1.PodDisruptionBudget:
					isDone = len(obj.Status.Conditions) > 0
				case *corev1.ResourceQuota:
					isDone = len(obj.Status.Used) > 0
				}
				if state += item.(client.Object).GetResourceVersion() + " "; !isDone {
					missing = append(missing, plan.RefTo(item.(client.Object)).String())
				}
				return nil
			})
		}
		if state != last || missing != nil {
			last, since = state, time.Now()
		}
		if time.Since(since) < 3*time.Second {
			return fmt.Sprintf("the cluster is not at rest, and these objects are not ready: %q", missing)
		}
		return ""
	})
	if err != nil {
		t.Fatal(err)
	}
}

// podsOnNodes counts the pods that have a node, by node and by namespace, without those of
// DaemonSets.
func podsOnNodes(t *testing.T, c *testenv.Cluster) map[string]int {
	t.Helper()
	all, counts := &corev1.PodList{}, map[string]int{}
	if err := c.List(t.Context(), all); err != nil {
		t.Fatal(err)
	}
	for _, pod := range all.Items {
		if pod.Spec.NodeName != "" && pod.Labels["app"] != "agent" {
			counts[pod.Spec.NodeName]++
			counts[pod.Namespace]++
		}
	}
	return counts
}

func previewDrain(t *testing.T, tool, source, node string) drainOutcome {
	t.Helper()
	output, err := runPreview(exec.Command(tool, "preview", "drain", node, source, "-o", "json"))
	var data struct {
		Staying, Homeless []any
		Findings          []struct{ Reason, Message string }
	}
	if jsonErr := json.Unmarshal(output, &data); jsonErr != nil {
		t.Fatalf("%s: %v %v\n%s", node, err, jsonErr, output)
	}
	outcome := drainOutcome{len(data.Staying), len(data.Homeless)}
	if t.Logf("%s: %v", node, data.Findings); (outcome == drainOutcome{}) != (err == nil) {
		t.Errorf("%s: the forecast is %+v, and the tool ends with %v", node, outcome, err)
	}
	return outcome
}

// operate is the operator of Databases. It creates the pods that are missing, with fixed names.
func operate(ctx context.Context, c *testenv.Cluster) {
	for ; ctx.Err() == nil; time.Sleep(500 * time.Millisecond) {
		databases := &unstructured.UnstructuredList{}
		databases.SetGroupVersionKind(schema.GroupVersionKind{Group: "example.com", Version: "v1", Kind: "DatabaseList"})
		_ = c.List(ctx, databases) // after an error it tries again
		for _, db := range databases.Items {
			var spec corev1.ReplicationControllerSpec
			_ = runtime.DefaultUnstructuredConverter.FromUnstructured(db.Object["spec"].(map[string]any), &spec)
			for i := range *spec.Replicas {
				pod := &corev1.Pod{ObjectMeta: spec.Template.ObjectMeta, Spec: spec.Template.Spec}
				pod.Namespace, pod.Name = db.GetNamespace(), fmt.Sprint(db.GetName(), "-", i)
				pod.OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(&db, db.GroupVersionKind())}
				_ = c.Create(ctx, pod.DeepCopy()) // usually it exists
			}
		}
	}
}
