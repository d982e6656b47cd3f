package forecast_test

import (
	"bytes"
	"fmt"
	"log"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/kubeplan/kubeplan/plan/forecast"
	"github.com/kubeplan/kubeplan/plan/why"
)

// A gate: may this change be applied? Here the cluster is built from the old manifests. For a real
// cluster, pass the output of "kubectl get -o yaml" to snapshot.Read.
func ExamplePreview() {
	old, err := forecast.Manifests("default", oldManifests)
	if err != nil {
		log.Fatal(err)
	}
	cluster, err := forecast.Running(time.Now(), old...)
	if err != nil {
		log.Fatal(err)
	}
	change, err := forecast.Manifests("default", manifests)
	if err != nil {
		log.Fatal(err)
	}
	report, err := forecast.Preview(cluster, forecast.Change{Manifests: change}, forecast.Options{})
	if err != nil {
		log.Fatal(err)
	}
	fmt.Print(report)
	// Output:
	// OK: pods change in 1 workload (forecast for kubectl apply)
	//
	// Deployment default/web (v1 → v2)
	//    before    2 available   v1 ##
	//        0s    1 available   v1 #x  v2 o
	//        1s    1 available   v1 #  v2 o
	//        7s    1 available   v1 x  v2 #o
	//        8s    1 available   v2 #o
	//       14s    2 available   v2 ##
	// never below 1 available, never more than 2 pods (3 with terminating pods), done after about 14 s
	//
	// times are assumed: no real pod shows how long the containers take to start, so real times may be much longer
}

// Only the forecasts of the workloads, for objects as they will be stored.
func ExampleRollout() {
	old, err := forecast.Manifests("default", oldManifests)
	if err != nil {
		log.Fatal(err)
	}
	cluster, err := forecast.Running(time.Now(), old...)
	if err != nil {
		log.Fatal(err)
	}
	change, err := cluster.Apply("", manifests)
	if err != nil {
		log.Fatal(err)
	}
	forecasts, err := forecast.Rollout(cluster, change, forecast.Options{})
	if err != nil {
		log.Fatal(err)
	}
	for _, f := range forecasts {
		if f.End.State != why.Done || f.Lowest < 2 {
			fmt.Print(f)
		}
	}
	// Output:
	//    before    2 available   v1 ##
	//        0s    1 available   v1 #x  v2 o
	//        1s    1 available   v1 #  v2 o
	//        7s    1 available   v1 x  v2 #o
	//        8s    1 available   v2 #o
	//       14s    2 available   v2 ##
	// never below 1 available, never more than 2 pods (3 with terminating pods), done after about 14 s
}

// The documentation begins with the example.
func TestDoc(t *testing.T) {
	doc, err := os.ReadFile("doc.go")
	if err != nil {
		t.Fatal(err)
	}
	tests, err := os.ReadFile("example_test.go")
	if err != nil {
		t.Fatal(err)
	}
	lines := 0
	for line := range strings.Lines(string(doc)) {
		if code, isCode := strings.CutPrefix(line, "//\t"); isCode {
			lines++
			if !strings.Contains(string(tests), "\t"+code) {
				t.Errorf("the example lacks %s", code)
			}
		}
	}
	if lines < 10 {
		t.Errorf("only %d lines of code", lines)
	}
}

var manifests = []byte(`
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: app, image: "shop:v2", readinessProbe: {tcpSocket: {port: 80}}}]}
`)

var oldManifests = bytes.ReplaceAll(manifests, []byte("shop:v2"), []byte("shop:v1"))
