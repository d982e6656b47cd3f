package forecast_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/kubeplan/kubeplan/plan/forecast"
	"github.com/kubeplan/kubeplan/plan/snapshot"
)

// A saved cluster may be written by hand, or a tool may have removed its timestamps.
func TestCronJobWithoutCreationTimestamp(t *testing.T) {
	const cronJob = `
apiVersion: batch/v1
kind: CronJob
metadata: {name: report, namespace: default}
spec:
  schedule: %q
  jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: %q}]}}}}`
	const hourly = "0 * * * *"
	cluster := snapshot.New(noon, decode(t, fmt.Sprintf(cronJob, hourly, "report:1"))...)
	for _, tt := range []struct{ schedule, image, want string }{
		{schedule: hourly, image: "report:1", want: "OK: no pod changes"},
		{schedule: hourly, image: "report:2", want: "OK: pods change in 1 workload"},
		{schedule: "0 0 30 2 *", image: "report:1", want: "Failed"},
	} {
		change := forecast.Change{Manifests: manifestsOf(t, fmt.Sprintf(cronJob, tt.schedule, tt.image))}
		report, err := forecast.Preview(cluster, change, forecast.Options{})
		if err != nil || !strings.HasPrefix(fmt.Sprint(report), tt.want) {
			t.Errorf("%+v: got %v (%v)", tt, report, err)
		}
	}
}
