package why

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/plan/snapshot"
	"github.com/kubeplan/kubeplan/plan/why/internal/finding"
	"github.com/kubeplan/kubeplan/plan/why/internal/subject"
)

// A long Job looks like one that hangs. So the Job behind its quota is on its way only while the
// input shows progress.
func TestQueueNeedsProgress(t *testing.T) {
	const days = 3 * 24 * 60
	ended := func(phase string, exitCode int, ago float64) string {
		return jobPodYAML("first-2", "n1", days, exitedStatus(phase, exitCode, ago))
	}
	newJob := []string{jobYAML("small", 1, 1, "active: 1"), jobPodYAML("small-1", "n1", 1, readyFor(1, ""))}
	smallJob := withText(newJob, "cpu: 3", "cpu: 1m")
	ofCronJob := func(jobs []string) []string {
		const owner = "ownerReferences: [{apiVersion: batch/v1, kind: CronJob, name: sync, uid: sync, controller: true}]"
		cronJob := fmt.Sprintf(`{apiVersion: batch/v1, kind: CronJob, metadata: {name: sync, namespace: shop, uid: sync},
  spec: {schedule: '@yearly', jobTemplate: {spec: {template: {spec: {%s}}}}}}`, jobPodSpec)
		return append([]string{cronJob}, withText(jobs, "kind: Job, metadata: {", "kind: Job, metadata: {"+owner+", ")...)
	}
	for name, test := range map[string]struct {
		objects []string
		verdict string
	}{
		"the other pod is new":              {objects: behindQuota(9), verdict: "On its way"},
		"the other pod is old":              {objects: behindQuota(11), verdict: "Unknown"},
		"its sibling has just succeeded":    {objects: append(behindQuota(days), ended("Succeeded", 0, 2)), verdict: "On its way"},
		"its sibling succeeded an hour ago": {objects: append(behindQuota(days), ended("Succeeded", 0, 60)), verdict: "Unknown"},
		"its sibling has just failed":       {objects: append(behindQuota(days), ended("Failed", 1, 2)), verdict: "Unknown"},
		"a new Job frees too little":        {objects: slices.Concat(behindQuota(days), smallJob), verdict: "Unknown"},
		"an earlier run is new":             {objects: ofCronJob(behindQuota(9)), verdict: "On its way"},
		"an earlier run is old":             {objects: ofCronJob(behindQuota(days)), verdict: "Unknown"},
	} {
		t.Run(name, func(t *testing.T) {
			answer := answerOf(evidenceCase{objects: test.objects}.explain(t))
			if !strings.HasPrefix(answer.String(), test.verdict) || answer.Reason != reasons.QuotaExceeded {
				t.Errorf("want %s because of the quota, got:\n%s", test.verdict, answer)
			}
			if answer.Unknown && !strings.Contains(answer.String(), "logs first-1") {
				t.Errorf("no command shows whether the other pod works:\n%s", answer)
			}
		})
	}
}

// The diagnosis of a pod can look at all nodes, so a long queue must not repeat it for each Job.
func TestQueueSharesDiagnoses(t *testing.T) {
	all := behindQuota(5)
	all = append(all, withText(all[:2], "second", "third")...)
	cluster := Options{}.inquiry(snapshot.New(evidenceTime, evidenceCase{objects: all}.decode(t)...))
	explain(cluster, kinds.Ref("Job", "shop", "second"))
	cluster.DiagnosePod = func(p subject.Pod) *finding.Finding {
		t.Errorf("pod %s is diagnosed again", p.Name)
		return diagnose(p)
	}
	if found := explain(cluster, kinds.Ref("Job", "shop", "third")); found.Reason != reasons.QuotaExceeded {
		t.Errorf("want the quota as the cause, got:\n%s", answerOf(found))
	}
}
