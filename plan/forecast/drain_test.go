package forecast_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/internal/testsize"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/forecast"
	"github.com/kubeplan/kubeplan/plan/snapshot"
	"github.com/kubeplan/kubeplan/plan/why"
)

// A drain of a tenth of the nodes takes seconds.
func TestLargeDrain(t *testing.T) {
	size := testsize.Of(20, 100)
	var objects []plan.Object
	for i := range size {
		node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: fmt.Sprintf("node%d", i)}}
		node.Status.Allocatable = corev1.ResourceList{"cpu": resource.MustParse("8"), "memory": resource.MustParse("32Gi"), "pods": resource.MustParse("110")}
		objects = append(objects, node)
	}
	for i := range size {
		manifest := strings.NewReplacer("web", fmt.Sprintf("web%d", i), "replicas: 3", "replicas: 20", "{name: web}", fmt.Sprintf("{name: web%d, namespace: team%d}", i, i%10)).Replace(web)
		manifest += fmt.Sprintf("---\napiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: {name: web%d, namespace: team%d}\nspec: {maxUnavailable: 1, selector: {matchLabels: {app: web%d}}}\n", i, i%10, i)
		objects = append(objects, decode(t, manifest)...)
	}
	cluster, err := forecast.Running(noon, objects...)
	if err != nil {
		t.Fatal(err)
	}
	var nodes []string
	for i := range size / 10 {
		nodes = append(nodes, fmt.Sprintf("node%d", i))
	}
	start := time.Now()
	drain, err := forecast.Drain(cluster, nodes, forecast.Options{})
	if err != nil || !drain.IsDone() || len(drain.Leaving) < size {
		t.Fatalf("%v\n%s", err, drain)
	}
	t.Logf("%d of %d pods leave: forecast in %s", len(drain.Leaving), len(cluster.List("Pod", "")), time.Since(start))
}

// A drain matters to a run of a CronJob that is at work, not to the CronJob and its finished runs.
func TestDrainOfRuns(t *testing.T) {
	objects := decode(t, `apiVersion: v1
kind: Node
metadata: {name: node1}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: report}
spec:
  schedule: "*/10 * * * *"
  jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: app, image: app}]}}}}`)
	cluster, err := forecast.Running(noon.Add(5*time.Second), objects...) // the run of noon is at work
	if err != nil {
		t.Fatal(err)
	}
	spare := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "node2"}, Status: corev1.NodeStatus{Conditions: []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionTrue}}}}
	cluster = snapshot.New(cluster.Now(), append(cluster.List("", ""), spare)...)
	drain, err := forecast.Drain(cluster, []string{"node1"}, forecast.Options{})
	if err != nil {
		t.Fatal(err)
	}
	if len(drain.Forecasts) != 1 || drain.Forecasts[0].Workload.Kind != "Job" || drain.Forecasts[0].End.State != why.Done || !drain.IsDone() {
		t.Errorf("got\n%s", drain)
	}
}

// inCluster returns a cluster with two nodes of 2 CPUs, and more objects.
func inCluster(t *testing.T, documents ...string) *snapshot.Cluster {
	for _, name := range []string{"n1", "n2"} {
		documents = append(documents, "apiVersion: v1\nkind: Node\nmetadata: {name: "+name+", labels: {kubernetes.io/hostname: "+name+"}}\n"+
			"status: {allocatable: {cpu: 2, pods: 9}, conditions: [{type: Ready, status: 'True'}]}")
	}
	return snapshot.New(noon, decode(t, strings.Join(documents, "\n---\n"))...)
}

// operated returns a running pod whose controller is not in the cluster.
func operated(name, owner, node, spec string) string {
	apiVersion := map[bool]string{true: "apps/v1", false: "example.com/v1"}[owner == "ReplicaSet"]
	app, _, _ := strings.Cut(name, "-")
	return fmt.Sprintf(`apiVersion: v1
kind: Pod
metadata: {name: %s, namespace: shop, uid: %[1]s, labels: {app: %s}, ownerReferences: [{apiVersion: %s, kind: %s, name: %[2]s, uid: %[2]s, controller: true}]}
spec: {nodeName: %[5]s, %[6]s containers: [{name: app, image: app, resources: {requests: {cpu: 1}}}]}
status:
  phase: Running
  startTime: 2020-01-01T00:00:00Z
  conditions: [{type: Ready, status: "True"}]
  containerStatuses: [{name: app, ready: true, state: {running: {startedAt: 2020-01-01T00:00:00Z}}}]`, name, app, apiVersion, owner, node, spec)
}

func TestDrainFindings(t *testing.T) {
	budget := func(name, limit string, expected int) string {
		return fmt.Sprintf("apiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: {name: %s, namespace: shop}\n"+
			"spec: {selector: {matchLabels: {app: db}}, %s}\nstatus: {expectedPods: %d}", name, limit, expected)
	}
	db := func(name, node, spec string) string { return operated(name, "Database", node, spec) }
	broken := func(status string) string {
		return "apiVersion: v1\nkind: Node\nmetadata: {name: n1}\nstatus: {conditions: [{type: Ready, status: '" + status + "'}]}"
	}
	const avoidsDB = "affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: " +
		"[{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: db}}}]}},"
	const high = "priorityClassName: high, priority: 5,"
	const ephemeral = "volumes: [{name: tmp, ephemeral: {volumeClaimTemplate: {spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}}}],"
	for _, test := range []struct {
		name    string
		objects []string
		want    string // the findings
	}{
		{"an operator with a budget", []string{db("db-0", "n1", ""), db("db-1", "n1", ""), budget("db", "maxUnavailable: 1", 2)}, ""},
		{"a ReplicaSet that was not saved", []string{operated("db-0", "ReplicaSet", "n1", ""), budget("db", "maxUnavailable: 1", 1)}, ""},
		{"another object has the UID of the operator", []string{db("db-0", "n1", ""), "apiVersion: v1\nkind: Namespace\nmetadata: {name: shop, uid: db}"}, ""},
		{"an ephemeral volume", []string{db("db-0", "n1", ephemeral)}, ""},
		{"a replica is missing", []string{db("db-0", "n1", ""), budget("db", "maxUnavailable: 1", 2)}, "failure DisruptionBudgetExhausted db-0"},
		{"two budgets", []string{db("db-0", "n1", ""), budget("a", "minAvailable: 0", 1), budget("b", "minAvailable: 0", 1)}, "failure MultipleDisruptionBudgets db-0"},
		{"an emptyDir", []string{db("db-0", "n1", "volumes: [{name: tmp, emptyDir: {}}],")}, "failure EmptyDirData db-0"},
		{"another pod avoids it", []string{db("db-0", "n1", ""), db("web-0", "n2", avoidsDB)}, "failure FailedScheduling db-0"},
		{"a quota", []string{db("db-0", "n1", ""), "apiVersion: v1\nkind: ResourceQuota\nmetadata: {name: q, namespace: shop}\nspec: {hard: {pods: 0}}"}, "failure FailedCreate db-0"},
		{"a victim", []string{db("db-0", "n1", high), db("web-0", "n2", high), db("batch-0", "n2", "")},
			"failure FailedScheduling batch-0, warning PreemptsPods n1"},
		{"a placeholder", []string{db("db-0", "n1", ""), db("web-0", "n2", ""), db("spare-0", "n2", "priority: -1,")},
			"warning FailedScheduling spare-0, warning PreemptsPods n1"},
		{"a kubelet that says it is not ready", []string{db("db-0", "n1", ""), broken("False")}, ""},
		{"a kubelet that does not answer", []string{db("db-0", "n1", ""), broken("Unknown")}, "failure PodTerminating db-0"},
	} {
		drain, err := forecast.Drain(inCluster(t, test.objects...), []string{"n1"}, forecast.Options{})
		if err != nil {
			t.Fatalf("%s: %v", test.name, err)
		}
		var found []string
		for _, f := range drain.Findings {
			if found = append(found, fmt.Sprint(f.Severity, " ", f.Reason, " ", f.Object.Name)); f.Fix == "" {
				t.Errorf("%s: %s is not in the catalog of reasons", test.name, f.Reason)
			}
		}
		if got := strings.Join(found, ", "); got != test.want || drain.IsDone() == strings.Contains(got, "failure") {
			t.Errorf("%s: got %q, want %q\n%s", test.name, got, test.want, drain)
		}
	}
}

func TestDrainOfRedactedPods(t *testing.T) {
	twin := strings.Replace(operated("db-1", "Database", "n1", ""), "uid: db-1", "uid: db-0", 1)
	_, err := forecast.Drain(inCluster(t, operated("db-0", "Database", "n1", ""), twin), []string{"n1"}, forecast.Options{})
	if err == nil || !strings.Contains(err.Error(), "the same metadata.uid") {
		t.Errorf("got %v", err)
	}
}
