package forecast_test

import (
	"encoding/json"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/plan/forecast"
)

// A report does not assume that a probe passes while it says that the probe fails.
func TestFailingProbeIsNoAssumption(t *testing.T) {
	report := previewOf(t, deployment("", ""), deployment("", "readinessProbe: {httpGet: {port: missing}},"), "")
	if findingsOf(report) != "failure ReadinessProbeFailed Deployment web" || len(report.NotChecked) > 0 {
		t.Error(report)
	}
}

// The timeline of a Job ends with its last pod, and not when ttlSecondsAfterFinished deletes it.
func TestTimelineOfJob(t *testing.T) {
	manifest := strings.Replace(job("name: migrate", "", ""), "spec: {", "spec: {ttlSecondsAfterFinished: 600, ", 1)
	text := previewOf(t, "", manifest, "").String()
	if !strings.Contains(text, " +\n1 pod succeeds") {
		t.Error(text)
	}
}

// The empty values of a Secret that was saved with only its keys are no old values.
func TestSavedKeys(t *testing.T) {
	report := previewOf(t, deployment("", password)+secret("name: db", "password: ''"), deployment("", password)+secret("name: db", "password: a"), "")
	if findingsOf(report) != "" || !strings.Contains(report.String(), "the input has only its keys") {
		t.Error(report)
	}
}

// A comment has no green mark beside a Service that loses its endpoints.
func TestMarkOfLostEndpoints(t *testing.T) {
	service := object("v1", "Service", "name: web", "spec: {selector: {app: web}, ports: [{port: 80, targetPort: http}]}")
	base := deployment("", "ports: [{name: http, containerPort: 80}],") + service
	if comment := previewOf(t, base, strings.Replace(base, "name: http", "name: other", 1), "").Markdown(); strings.Contains(comment, "✅") ||
		!strings.Contains(comment, "drops to 0") {
		t.Error(comment)
	}
}

// A fix fits its finding, and a report states each cause once.
func TestAdvice(t *testing.T) {
	hook := strings.Replace(deployment("", ""), "metadata: {", "metadata: {"+preHook+", ", 1)
	definition := func(scope string) string {
		return object("apiextensions.k8s.io/v1", "CustomResourceDefinition", "name: widgets.example.com", "spec: {scope: "+scope+"}")
	}
	namespace := object("v1", "Namespace", "name: default", "")
	for _, test := range []struct{ base, change, once string }{
		{deployment("", ""), hook, "Do not make it a hook"},
		{definition("Cluster"), definition("Namespaced"), "without a backup"},
		{namespace + deployment("", ""), deployment("", ""), "includes the objects of this change"},
		{deployment("", ""), deployment("", "readinessProbe: {httpGet: {port: missing}},"), "has no port named missing"},
	} {
		if comment := previewOf(t, test.base, test.change, "helm").Markdown(); strings.Count(comment, test.once) != 1 {
			t.Errorf("want %q once in\n%s", test.once, comment)
		}
	}
}

// A report may become a public comment.
func TestValueOfRefusedVariableIsNotShown(t *testing.T) {
	cluster := running(t, deployment("", ""))
	pod := cluster.List("Pod", "")[0].(*corev1.Pod)
	*pod = *crashing(pod)
	pod.Status.ContainerStatuses[0].State.Waiting = &corev1.ContainerStateWaiting{
		Reason: "RunContainerError", Message: `environment variable value can't contain null(\x00): "TOKEN=hunter\x00"`,
	}
	report, err := json.Marshal(previewIn(t, cluster, deployment("", ""), forecast.Options{}))
	if err != nil || !strings.Contains(string(report), "TOKEN") || strings.Contains(string(report), "hunter") {
		t.Errorf("%v: %s", err, report)
	}
}
