package plantest_test

import (
	"os"
	"os/exec"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/plantest"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

func TestNoteOnMissedEdits(t *testing.T) {
	const builtInName = "metadata: {namespace: default, name: web}"
	const isOn = "metadata: {name: web, annotations: {mesh: enabled}}"
	switchOn := merging("metadata: {annotations: {mesh: enabled}}")
	switchOff := func(workload plan.Object) { delete(workload.GetAnnotations(), "mesh") }
	updateGateway := func(workload plan.Object) {
		updated, _ := workloads.SetImage(workload, "gateway", "gateway:2")
		*workloads.Template(workload) = *workloads.Template(updated)
	}
	withEdit := func(s plantest.Subject, edit plantest.Edit) plantest.Subject {
		s.Edits = append(s.Edits, edit)
		return s
	}
	labelPod := func(name string) plantest.Edit {
		return plantest.EditOf("label", name, func(pod *corev1.Pod) { pod.Labels = nil })
	}
	prodWeb := fromManifest("ReplicaSet", "metadata: {name: prod-web}")
	cordon := plantest.EditOf("cordon", "gpu-1", func(node *corev1.Node) { node.Spec.Unschedulable = true })

	for name, test := range map[string]struct {
		subject plantest.Subject
		want    string // empty if all edits arrive
	}{
		"built-in edits":       {subject: plantest.DaemonSets()},
		"no edits":             {subject: fromManifest("Job", "")},
		"the built-in name":    {subject: fromManifest("Deployment", builtInName, switchOn)},
		"another namespace":    {subject: fromManifest("Deployment", "metadata: {name: web}", switchOn)},
		"pods of a history":    {subject: withEdit(plantest.CronJobs(), labelPod("tick-*"))},
		"another name":         {subject: fromManifest("Job", "", switchOn, switchOn), want: `the name "train"`},
		"pods of another name": {subject: withEdit(prodWeb, labelPod("prod-web-*")), want: `the name "web"`},
		"a second container":   {subject: fromManifest("Deployment", builtInName, updateSecondImage), want: "only Start has"},
		"a container by name":  {subject: fromManifest("Deployment", builtInName, updateGateway), want: "only Start has"},
		"an edit that undoes":  {subject: fromManifest("Deployment", isOn, switchOff, switchOn)},
		"another object":       {subject: withEdit(plantest.DaemonSets(), cordon), want: `no Node "gpu-1", so add it in Draw`},
	} {
		note := plantest.NoteOnMissedEdits(plantest.Scope{Subject: plantest.Strict(test.subject), Budget: plantest.Budget{Edits: 2}})
		if (note == "") != (test.want == "") || !strings.Contains(note, test.want) {
			t.Errorf("%s: got %q, want %q", name, note, test.want)
		}
	}
}

// Only another process can read the log of a test.
func TestCheckLogsMissedEditsOnce(t *testing.T) {
	if os.Getenv("PLANTEST_LOG") != "" {
		plantest.Check(t, plantest.WrapperScope(fromManifest("ReplicaSet", "", updateSecondImage), showing(changeTemplate)))
		return
	}
	child := exec.Command(os.Args[0], "-test.run=^"+t.Name()+"$", "-test.v", "-rapid.checks=1")
	child.Env = append(os.Environ(), "PLANTEST_LOG=1")
	if output, err := child.CombinedOutput(); err != nil || strings.Count(string(output), "the random clusters miss") != 1 {
		t.Errorf("the error is %v, and the output:\n%s", err, output)
	}
}
