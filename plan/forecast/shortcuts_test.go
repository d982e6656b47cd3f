package forecast_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/kubeplan/kubeplan/internal/testsize"
	"github.com/kubeplan/kubeplan/plan/forecast"
)

// agentOn returns the report on a DaemonSet whose pods grow from 1 to 2 CPUs. The first node has
// so many CPUs.
func agentOn(t testing.TB, nodes, cpusOfFirst int, spec string) *forecast.Report {
	const node = `{apiVersion: v1, kind: Node, metadata: {name: n%04d}, status: {allocatable: {cpu: %d, pods: 9}}}`
	const agent = `{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: agent}, spec: {%s selector: {matchLabels: {app: a}},
 template: {metadata: {labels: {app: a}}, spec: {containers: [{name: a, image: a, resources: {requests: {cpu: %d}}}]}}}}`
	base := []string{fmt.Sprintf(agent, spec, 1), fmt.Sprintf(node, 0, cpusOfFirst)}
	for i := 1; i < nodes; i++ {
		base = append(base, fmt.Sprintf(node, i, 4))
	}
	return previewOf(t, strings.Join(base, "\n---\n"), fmt.Sprintf(agent, spec, 2), "")
}

// An extrapolated rollout goes on as the rollouts on a few nodes do, which are played in full.
func TestLargeDaemonSet(t *testing.T) {
	testsize.SkipIfQuick(t) // a smaller rollout is not extrapolated
	const many = 510
	for _, spec := range []string{"", "minReadySeconds: 30, updateStrategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}},"} {
		five, six, report := agentOn(t, 5, 4, spec).Forecasts[0], agentOn(t, 6, 4, spec).Forecasts[0], agentOn(t, many, 4, spec)
		got, want := report.Forecasts[0], five.Duration+(many-5)*(six.Duration-five.Duration)
		if (got.Duration-want).Abs() > time.Second || many-got.Lowest != 5-five.Lowest || got.Highest-many != five.Highest-5 {
			t.Errorf("%q: %s with %d to %d pods, want %s as in\n%s", spec, got.Duration, got.Lowest, got.Highest, want, five)
		}
		if !strings.Contains(report.String(), "extrapolated") || report.Worst() == forecast.Failure {
			t.Errorf("%q:\n%s", spec, report)
		}
	}
	if report := agentOn(t, many, 1, ""); report.Worst() != forecast.Failure || report.Forecasts[0].Lowest != many-1 {
		t.Errorf("the new pod does not fit one node:\n%s", report)
	}
}

func jobWith(t testing.TB, completions int) *forecast.Report {
	const job = `{apiVersion: batch/v1, kind: Job, metadata: {name: work}, spec: {completions: %d, parallelism: 2,
 template: {spec: {restartPolicy: Never, containers: [{name: a, image: a}]}}}}`
	return previewOf(t, "", fmt.Sprintf(job, completions), "")
}

func TestLargeJob(t *testing.T) {
	small, large := jobWith(t, 10), jobWith(t, 10_000)
	got, want := large.Forecasts[0].Duration, 1000*small.Forecasts[0].Duration
	if got != want || !strings.Contains(large.String(), "10000 pods succeed") || !strings.Contains(large.String(), "extrapolated") {
		t.Errorf("%s, want %s:\n%s", got, want, large)
	}
}

// Ten times the nodes, or a hundred times the completions, cost about ten times as much.
func BenchmarkLarge(b *testing.B) {
	for _, size := range []int{510, 5000} {
		b.Run(fmt.Sprint("nodes=", size), func(b *testing.B) {
			for b.Loop() {
				agentOn(b, size, 4, "")
			}
		})
	}
	for _, size := range []int{1000, 100_000} {
		b.Run(fmt.Sprint("completions=", size), func(b *testing.B) {
			for b.Loop() {
				jobWith(b, size)
			}
		})
	}
}
