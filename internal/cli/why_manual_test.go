package cli

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/kubeplan/kubeplan/internal/shelltest"
	"github.com/kubeplan/kubeplan/plan/sim"
	"github.com/kubeplan/kubeplan/plan/sim/components"
)

const stuckByDesign = `
apiVersion: v1
kind: Namespace
metadata: {name: shop}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: report, namespace: shop}
spec:
  schedule: '*/10 * * * *'
  suspend: true
  jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: app, image: report}]}}}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: vault, namespace: shop}
spec:
  replicas: 2
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: vault}}
  template:
    metadata: {labels: {app: vault}}
    spec: {containers: [{name: app, image: standby, readinessProbe: {httpGet: {port: 80}}}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: worker, namespace: shop}
spec:
  selector: {matchLabels: {app: worker}}
  template:
    metadata: {labels: {app: worker}}
    spec: {containers: [{name: app, image: exits}]}
`

// TestScriptForHealthyWorkloads runs the script of docs/why.md that leaves out what is Stuck by
// design.
func TestScriptForHealthyWorkloads(t *testing.T) {
	jq := shelltest.Find(t, "jq")
	script := regexp.MustCompile("kubectl kubeplan why -A -o json[^`]*").FindString(read(t, "../../docs/why.md"))
	passes := func(script, answers string, status int) bool {
		const stubs = `kubectl() { printf %s "$ANSWERS"; return "$STATUS"; }; jq() { "$JQ" "$@"; }; `
		folder := t.TempDir()
		shell := shelltest.Command(t, "sh", folder, stubs+script)
		shell.Dir = folder
		shell.Env = append(shell.Env, "ANSWERS="+answers, fmt.Sprint("STATUS=", status), "JQ="+jq)
		return shell.Run() == nil
	}

	cluster := runStuckByDesign(t, stuckByDesign)
	var all string
	for range 8 { // the worker runs, exits and backs off
		answers, status := explainAll(cluster)
		if status != exitFound || !passes(script, answers, status) {
			t.Fatalf("why exits with %d, and the script has to pass:\n%s", status, answers)
		}
		all += answers
		cluster.Advance(time.Minute)
	}
	for _, reason := range []string{"Suspended", "ReadinessProbeFailed", "CrashLoopBackOff"} {
		if passes(strings.ReplaceAll(script, reason, "Other"), all, exitFound) {
			t.Errorf("the script does not need the reason %s", reason)
		}
	}
	for name, manifests := range map[string]string{
		"another reason":   strings.ReplaceAll(stuckByDesign, "image: exits", "image: missing"),
		"another workload": strings.ReplaceAll(stuckByDesign, "name: report", "name: backup"),
	} {
		if answers, status := explainAll(runStuckByDesign(t, manifests)); passes(script, answers, status) {
			t.Errorf("the script hides %s", name)
		}
	}
	if passes(script, "", exitError) {
		t.Error("the script hides an error of why")
	}
}

func runStuckByDesign(t *testing.T, manifests string) *sim.Cluster {
	cluster := newCluster(noon(), 2)
	cluster.SetImage("standby", components.Behavior{NeverReady: true})
	cluster.SetImage("exits", components.Behavior{Run: 3 * time.Minute})
	cluster.SetImage("missing", components.Behavior{Missing: true})
	create(t, cluster, manifests)
	cluster.Advance(time.Minute)
	if err := cluster.SetPodReady("shop", "vault-0", true); err != nil {
		t.Fatal(err)
	}
	cluster.Advance(time.Hour)
	return cluster
}

func explainAll(cluster *sim.Cluster) (answers string, status int) {
	dump, _ := simulatedGet(cluster, []string{"get", "deploy,rs,sts,controllerrevisions,cj,jobs,po,ev,no", "-A"})
	p, stdout, _ := newProgram(string(dump))
	status = p.run([]string{"why", "-A", "-o", "json", "--from", "-", "--now", cluster.Now().Format(time.RFC3339)})
	return stdout.String(), status
}

// Without Leases, why cannot tell from a saved cluster that an old pod is the leader.
func TestHelpSavesLeases(t *testing.T) {
	if help := session([]string{"-h"}, ""); !regexp.MustCompile(`kubectl get -A -o yaml \S*,leases\b`).MatchString(help) {
		t.Error(help)
	}
}
