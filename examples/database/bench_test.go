package main

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/plan"
)

const workloadYAML = `
apiVersion: apps/v1
kind: %s
metadata: {name: app-%d}
spec:
  replicas: 2
  selector: {matchLabels: {app: app-%[2]d}}
  template:
    metadata: {labels: {app: app-%[2]d}}
    spec: {containers: [{name: app, image: "app:1"}]}
`

// eachSize runs a benchmark on hosts with Deployments and StatefulSets of two running pods.
func eachSize(b *testing.B, run func(*testing.B, *host)) {
	for _, workloads := range []int{100, 1000} {
		b.Run(fmt.Sprint(workloads), func(b *testing.B) {
			h := start(b, newDB(b))
			for i := range workloads {
				kind := []string{"Deployment", "StatefulSet"}[i%2]
				apply(b, h, read(b, fmt.Sprintf(workloadYAML, kind, i))...)
			}
			check(b, h.stepUntilIdle(b.Context()))
			run(b, h)
		})
	}
}

// BenchmarkSave loses one pod, and then saves the same store as rows and as one file.
func BenchmarkSave(b *testing.B) {
	eachSize(b, func(b *testing.B, h *host) {
		name := filepath.Join(b.TempDir(), "store.json")
		var rows, file time.Duration
		for i := 0; b.Loop(); i++ {
			pods := h.Store.List("Pod", "")
			_, err := h.Store.Delete(time.Now(), plan.RefTo(pods[i%len(pods)]), metav1.DeleteOptions{GracePeriodSeconds: new(int64(0))})
			check(b, err)
			h.Settle(time.Now())
			rows += measure(b, func() error { return h.database.Save(b.Context()) })
			file += measure(b, func() error { return writeFile(name, h) })
			check(b, h.stepUntilIdle(b.Context()))
		}
		b.ReportMetric(0, "ns/op") // it would include the plans
		b.ReportMetric(rows.Seconds()*1000/float64(b.N), "ms/rows")
		b.ReportMetric(file.Seconds()*1000/float64(b.N), "ms/file")
		b.ReportMetric(float64(file)/float64(rows), "file/rows")
	})
}

func measure(b *testing.B, work func() error) time.Duration {
	begin := time.Now()
	check(b, work())
	return time.Since(begin)
}

// writeFile does the least that a file needs. It has no rename, and no second pass of an Encoder.
func writeFile(name string, h *host) error {
	data, err := h.Store.MarshalJSON()
	if err != nil {
		return err
	}
	file, err := os.Create(name)
	if err != nil {
		return err
	}
	_, err = file.Write(data)
	return errors.Join(err, file.Sync(), file.Close())
}

func BenchmarkLoad(b *testing.B) {
	eachSize(b, func(b *testing.B, h *host) {
		b.ReportAllocs()
		for b.Loop() {
			start(b, h.database.db)
		}
	})
}
