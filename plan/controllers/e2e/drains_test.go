package e2e

import (
	"encoding/json"
	"errors"
	"fmt"
	"os/exec"
	"strings"
	"testing"

	"github.com/kubeplan/kubeplan/plan/controllers/testenv"
)

// drained is a workload on two nodes, one of which is drained. The third node takes no pods.
type drained struct {
	name   string
	around string
	before fields
	flags  string // of kubectl drain and of the tool
}

func budgetOf(name, spec string) string {
	return "apiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: {name: " + name + "}\nspec: {selector: {matchLabels: {app: app}}, " + spec + "}"
}

func drains() []drained {
	const emptyDir = "volumes: [{name: scratch, emptyDir: {}}]\n      "
	unready := strings.Replace(plain, "app:v1", "unready:v1", 1)
	return []drained{
		{name: "no budget", before: fields{"replicas: 4", plain}},
		{name: "one after the other", around: budgetOf("one", "maxUnavailable: 1"), before: fields{"replicas: 4", plain}},
		{name: "no disruption allowed", around: budgetOf("none", "maxUnavailable: 0"), before: fields{"replicas: 2", plain}},
		{name: "a budget and no room", around: budgetOf("one", "maxUnavailable: 1"), before: fields{"replicas: 4", oneCPU}},
		{name: "no room", before: fields{"replicas: 4", oneCPU}},
		{name: "two budgets", around: budgetOf("one", "maxUnavailable: 1") + "\n---\n" + budgetOf("two", "maxUnavailable: 1"),
			before: fields{"replicas: 2", plain}},
		{name: "broken pods that count", around: budgetOf("one", "maxUnavailable: 1"), before: fields{"replicas: 4", unready}},
		{name: "broken pods that always leave",
			around: budgetOf("one", "maxUnavailable: 1, unhealthyPodEvictionPolicy: AlwaysAllow"),
			before: fields{"replicas: 4", unready}},
		{name: "an emptyDir", before: fields{"replicas: 4", emptyDir + plain}},
		{name: "an emptyDir that may go", before: fields{"replicas: 4", emptyDir + plain}, flags: "--delete-emptydir-data"},
	}
}

// compare drains a node with kubectl, and compares what happens with the forecast.
func (d drained) compare(t *testing.T, c *testenv.Cluster, kubectl kubectl, tool, namespace string) {
	pods := follow(t, c, namespace)
	apply(t, kubectl, namespace, obstacle{}.manifest(d.before))
	if d.around != "" {
		apply(t, kubectl, namespace, d.around)
	}
	pods.settle(t, d.before)

	node, flags := namespace+"-node-a", strings.Fields(d.flags)
	args := append([]string{"preview", "drain", node, "--kubeconfig", kubectl.kubeconfig, "-o", "json"}, flags...)
	output, err := runPreview(exec.Command(tool, args...))
	var data struct {
		Done      bool
		Workloads []struct{ MinAvailable, MaxPods int }
	}
	if jsonErr := json.Unmarshal(output, &data); jsonErr != nil || len(data.Workloads) != 1 || data.Done != (err == nil) {
		t.Fatalf("%v %v\n%s", err, jsonErr, output)
	}
	want := outcome{data.Done, data.Workloads[0].MinAvailable, data.Workloads[0].MaxPods}

	pods.reset()
	args = append([]string{"drain", node, "--ignore-daemonsets"}, flags...)
	result := inBackground(t, kubectl.command(args...))
	err = pods.await(drainTimeout, func() string {
		err := result()
		if strings.Contains(fmt.Sprint(err), "Timeout: request did not complete") {
			result = inBackground(t, kubectl.command(args...)) // kubectl gives up if a busy API server times out
			return "the API server has timed out"
		}
		got := pods.outcome()
		got.isDone = err == nil && pods.hasNodes()
		switch {
		case !got.agreesWith(want):
			return fmt.Sprintf("the forecast is %+v, and the cluster shows %+v", want, got)
		case pods.quietFor() <= pause, errors.Is(err, errStillRuns) && pods.quietFor() <= hangsAfter:
			return "the pods may still change"
		}
		return ""
	})
	if err != nil {
		t.Errorf("%v\n%s", err, output)
	}
}
