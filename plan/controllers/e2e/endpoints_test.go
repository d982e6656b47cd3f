package e2e

import (
	"encoding/json"
	"fmt"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubeplan/kubeplan/plan/controllers/internal/await"
	"github.com/kubeplan/kubeplan/plan/controllers/testenv"
	"github.com/kubeplan/kubeplan/plan/sim/components"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// behindService has the Service first, as Helm writes it.
const behindService = `apiVersion: v1
kind: Service
metadata: {name: app}
spec: {selector: {app: app, version: one}, ports: [{name: web, port: 80, targetPort: http}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: app}
spec:
  replicas: 2
  selector: {matchLabels: {app: app}}
  template:
    metadata: {labels: {app: app, version: one}}
    spec:
      terminationGracePeriodSeconds: 1
      containers: [{name: app, image: "app:v1", ports: [{name: http, containerPort: 8080}]}]
`

// serviceChanges are replacements in behindService: those that hold before and after, and the
// change.
var serviceChanges = map[string][2][]string{
	"new image":               {nil, {"app:v1", "app:v2"}},
	"no surge":                {{"replicas: 2", "replicas: 2" + noSurge}, {"app:v1", "app:v2"}},
	"Recreate":                {{"replicas: 2", "replicas: 2\n  strategy: {type: Recreate}"}, {"app:v1", "app:v2"}},
	"scale up":                {nil, {"replicas: 2", "replicas: 4"}},
	"scale to 0":              {nil, {"replicas: 2", "replicas: 0"}},
	"selector runs ahead":     {nil, {"version: one", "version: two"}},
	"selector stays behind":   {nil, {"labels: {app: app, version: one}", "labels: {app: app, version: two}"}},
	"only the selector":       {nil, {"selector: {app: app, version: one}", "selector: {app: app, version: two}"}},
	"container port renamed":  {nil, {"name: http", "name: main"}},
	"both ports renamed":      {nil, {"http", "main"}},
	"protocol of the pod":     {nil, {"containerPort: 8080", "containerPort: 8080, protocol: UDP"}},
	"port moves to a sidecar": {nil, {`containers: [{name: app, image: "app:v1",`, `containers: [{name: app, image: "app:v2"}]` + "\n      initContainers: [{name: proxy, image: proxy, restartPolicy: Always,"}},
	"not ready is published":  {{"spec: {selector", "spec: {publishNotReadyAddresses: true, selector"}, {"version: one", "version: two"}},
	"headless StatefulSet":    {{"Deployment", "StatefulSet", "spec: {selector", "spec: {clusterIP: None, selector"}, {"version: one", "version: two"}},
	"one pod of a set":        {{"Deployment", "StatefulSet", "selector: {app: app, version: one}", "selector: {statefulset.kubernetes.io/pod-name: app-0}"}, {"app:v1", "app:v2"}},
	"DaemonSet":               {{"Deployment", "DaemonSet", "replicas: 2", "minReadySeconds: 0"}, {"version: one", "version: two"}},
}

// readyLevel is how many ready endpoints there are from some time on.
type readyLevel struct {
	Seconds float64
	Ready   int
}

// lasting returns the levels that last. The others depend on which controller is faster.
func lasting(before int, levels []readyLevel) []int {
	found := []int{before}
	for i, l := range levels {
		if i == len(levels)-1 || levels[i+1].Seconds-l.Seconds >= pause.Seconds() {
			found = append(found, l.Ready)
		}
	}
	return slices.Compact(found)
}

// TestEndpointsOnControlPlane previews changes, and then compares the ready endpoints of the
// forecast with those that the controllers of Kubernetes write.
func TestEndpointsOnControlPlane(t *testing.T) {
	if !*runsRealTime {
		t.Skip("it takes 2 minutes or more: add -real-time")
	}
	c := testenv.Start(t)
	c.AddNodes(2, map[string]components.Behavior{"": {Ready: 12 * time.Second}, "proxy": {}})
	c.RunKubernetes("deployment-controller", "replicaset-controller", "statefulset-controller", "daemonset-controller", "endpointslice-controller")
	tool, kubeconfig, cache := buildTool(t), c.Kubeconfig(), t.TempDir()
	var all sync.WaitGroup
	isBusy := make(chan bool, 2) // many kubectl at once would slow the controllers down
	for name, replacements := range serviceChanges {
		all.Go(func() {
			t.Run(name, func(t *testing.T) {
				namespace, file := strings.ToLower(strings.ReplaceAll(name, " ", "-")), filepath.Join(t.TempDir(), "app.yaml")
				run := func(manifests, program string, args ...string) []byte {
					command := exec.Command(program, append(args, "-f", file, "-n", namespace, "--kubeconfig", kubeconfig)...)
					command.Env = append(os.Environ(), "PATH="+c.Programs(), "KUBECACHEDIR="+cache)
					if err := os.WriteFile(file, []byte(manifests), 0o600); err != nil {
						t.Fatal(err)
					}
					isBusy <- true
					output, err := command.Output()
					<-isBusy
					if failure, ok := err.(*exec.ExitError); ok && (program != tool || failure.ExitCode() != 1) {
						t.Fatalf("%s: %v\n%s", args[0], err, failure.Stderr)
					}
					return output
				}
				kubectl, before := filepath.Join(c.Programs(), "kubectl"), strings.NewReplacer(replacements[0]...).Replace(behindService)
				after := strings.NewReplacer(replacements[1]...).Replace(before)
				if err := c.Create(t.Context(), &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: namespace}}); err != nil {
					t.Fatal(err)
				}
				run(before, kubectl, "apply", "--validate=false")
				awaitFirstPods(t, c, namespace)
				var report struct {
					Workloads []struct{ Seconds float64 }
					Endpoints []struct{ Moments []readyLevel }
				}
				if output := run(after, tool, "preview", "-o", "report"); json.Unmarshal(output, &report) != nil || len(report.Workloads) != 1 {
					t.Fatalf("%s", output)
				}
				first := readyEndpoints(t, c, namespace)
				want, real := []int{first}, []readyLevel{}
				for _, e := range report.Endpoints {
					want = lasting(first, e.Moments)
				}
				run(after, kubectl, "apply", "--validate=false")
				start, last := time.Now(), 0.0
				// The endpoints may stay the same for the whole rollout.
				timeout := time.Duration(report.Workloads[0].Seconds)*time.Second + time.Minute
				err := await.Until(500*time.Millisecond, timeout, func() string {
					now, ready := time.Since(start).Seconds(), readyEndpoints(t, c, namespace)
					if len(real) == 0 || real[len(real)-1].Ready != ready {
						real, last = append(real, readyLevel{math.Round(now), ready}), now
					}
					isOver := now > max(report.Workloads[0].Seconds, last)+pause.Seconds()
					if got := lasting(first, real); isOver && slices.Equal(got, want) {
						return ""
					}
					return fmt.Sprintf("the ready endpoints are %v, the forecast was %v", real, report.Endpoints)
				})
				if err != nil {
					t.Fatal(err)
				}
				t.Logf("before %d, forecast %v, real %v", first, report.Endpoints, real)
			})
		})
	}
	all.Wait()
}

// awaitFirstPods waits until the status of the workload shows ready pods, and the endpoints rest.
func awaitFirstPods(t *testing.T, c *testenv.Cluster, namespace string) {
	t.Helper()
	last := -1
	err := await.Until(2*time.Second, veryQuiet, func() string {
		isRolledOut := func(workload client.Object) bool {
			err := c.Get(t.Context(), client.ObjectKey{Namespace: namespace, Name: "app"}, workload)
			return err == nil && workloads.Status(workload).Done
		}
		if !isRolledOut(&appsv1.Deployment{}) && !isRolledOut(&appsv1.StatefulSet{}) && !isRolledOut(&appsv1.DaemonSet{}) {
			return "the first pods are not ready"
		}
		if ready := readyEndpoints(t, c, namespace); ready != last {
			last = ready
			return fmt.Sprintf("the ready endpoints have changed to %d", ready)
		}
		return ""
	})
	if err != nil {
		t.Fatal(err)
	}
}

func readyEndpoints(t *testing.T, c *testenv.Cluster, namespace string) (ready int) {
	var list discoveryv1.EndpointSliceList
	if err := c.List(t.Context(), &list, client.InNamespace(namespace)); err != nil {
		t.Fatal(err)
	}
	for _, slice := range list.Items {
		for _, endpoint := range slice.Endpoints {
			if *endpoint.Conditions.Ready && len(slice.Ports) > 0 {
				ready++
			}
		}
	}
	return ready
}
