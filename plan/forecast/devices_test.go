package forecast_test

import (
	"strings"
	"testing"

	"github.com/kubeplan/kubeplan/plan/forecast"
	"github.com/kubeplan/kubeplan/plan/snapshot"
)

const (
	nodeWithOneGPU = `
apiVersion: v1
kind: Node
metadata: {name: n1}
status: {allocatable: {cpu: 4, memory: 8Gi, pods: 9}, conditions: [{type: Ready, status: "True"}]}
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata: {name: gpu}
---
apiVersion: resource.k8s.io/v1
kind: ResourceSlice
metadata: {name: n1}
spec: {driver: gpu, nodeName: n1, pool: {name: n1}, devices: [{name: a}]}
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata: {name: gpu, namespace: shop}
spec: {spec: {devices: {requests: [{name: gpu, exactly: {deviceClassName: gpu}}]}}}
`
	claimOfOtherTeam = `---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata: {name: training, namespace: research}
spec: {devices: {requests: [{name: gpu, exactly: {deviceClassName: gpu}}]}}
status:
  allocation: {devices: {results: [{request: gpu, driver: gpu, pool: n1, device: a}]}}
  reservedFor: [{resource: pods, name: training, uid: training}]
---
apiVersion: v1
kind: Pod
metadata: {name: training, namespace: research, uid: training}
spec:
  nodeName: n1
  containers: [{name: main, image: "training:1"}]
  resourceClaims: [{name: gpu, resourceClaimName: training}]
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
`
	needsGPU = `
apiVersion: apps/v1
kind: Deployment
metadata: {name: model}
spec:
  selector: {matchLabels: {app: model}}
  template:
    metadata: {labels: {app: model}}
    spec:
      containers: [{name: main, image: "model:1"}]
      resourceClaims: [{name: gpu, resourceClaimTemplateName: gpu}]
`
)

// A claim of any namespace can hold a device. If the forecast may miss one, the report says so.
func TestDeviceOfAnotherNamespace(t *testing.T) {
	claim, pod, _ := strings.Cut(strings.TrimPrefix(claimOfOtherTeam, "---\n"), "---\n")
	claim, pod = "---\n"+claim, "---\n"+pod
	fromTemplate := strings.Replace(pod, "resourceClaimName: training", "resourceClaimTemplateName: gpu", 1)
	const generated = "resourceClaimStatuses: [{name: gpu, resourceClaimName: training}], "
	withStatus := strings.Replace(fromTemplate, "status: {", "status: {"+generated, 1)
	template := object("resource.k8s.io/v1", "ResourceClaimTemplate", "name: gpu, namespace: research",
		"spec: {spec: {devices: {requests: [{name: gpu, exactly: {deviceClassName: gpu}}]}}}")
	unusedClaim := object("resource.k8s.io/v1", "ResourceClaim", "name: spare, namespace: lab", "spec: {}")
	onAllNodes := object("resource.k8s.io/v1", "ResourceSlice", "name: rack",
		"spec: {driver: gpu, allNodes: true, pool: {name: rack}, devices: [{name: b}]}")
	needsExtendedResource := deployment("", "resources: {limits: {deviceclass.resource.kubernetes.io/gpu: 1}},")
	needsExtendedResource = strings.Replace(needsExtendedResource, "replicas: 2", "replicas: 1", 1)
	withResult := func(old, result string) string { return strings.Replace(claim, old, result, 1) + withStatus }
	monitor := object("resource.k8s.io/v1", "ResourceClaimTemplate", "name: monitor, namespace: shop",
		"spec: {spec: {devices: {requests: [{name: gpu, exactly: {deviceClassName: gpu, adminAccess: true}}]}}}")
	twoWatches := strings.Replace(monitor, "[", "[{name: other, exactly: {deviceClassName: gpu, adminAccess: true}}, ", 1)
	watchesGPU := strings.Replace(needsGPU, "TemplateName: gpu", "TemplateName: monitor", 1)

	for _, test := range []struct {
		name, saved, change string
		isHeld, isNamed     bool
	}{
		{name: "no claim is known", change: needsGPU, isNamed: true},
		{name: "no claim holds the device", saved: unusedClaim, change: needsGPU},
		{name: "a pod names its claim", saved: claim + pod, change: needsGPU, isHeld: true},
		{name: "a claim has outlived its template", saved: claim + withStatus, change: needsGPU, isHeld: true},
		{name: "only the template shows the need", saved: claim + fromTemplate + template, change: needsGPU, isHeld: true},
		{name: "the change requests an extended resource", saved: claim + pod, change: needsExtendedResource, isHeld: true},
		{name: "the other pod only watches", saved: withResult("device: a", "device: a, adminAccess: true"), change: needsGPU},
		{name: "the other pod has a share", saved: withResult("device: a", "device: a, shareID: one"), change: needsGPU},
		{name: "the other pod has a device of another driver", saved: withResult("driver: gpu", "driver: nic"), change: needsGPU},
		{name: "the change only watches", saved: claim + withStatus + monitor, change: watchesGPU},
		{name: "one claim watches two devices", saved: claim + withStatus + twoWatches, change: watchesGPU, isHeld: true},
		{name: "the pod of a claim is unknown", saved: claim, change: needsGPU, isNamed: true},
		{name: "the claim of a pod is unknown", saved: pod + unusedClaim, change: needsGPU, isNamed: true},
		{name: "nodes share a device", saved: claim + pod + onAllNodes, change: needsGPU, isNamed: true},
	} {
		t.Run(test.name, func(t *testing.T) {
			cluster, err := snapshot.Read([]byte(nodeWithOneGPU + test.saved))
			if err != nil {
				t.Fatal(err)
			}
			change, err := forecast.Manifests("shop", []byte(test.change))
			if err != nil {
				t.Fatal(err)
			}
			report, err := forecast.Preview(cluster, forecast.Change{Manifests: change}, forecast.Options{})
			if err != nil {
				t.Fatal(err)
			}
			isNamed := strings.Contains(report.String(), "whether other namespaces hold the devices")
			if fails := !strings.HasPrefix(report.String(), "OK"); fails != test.isHeld || isNamed != test.isNamed {
				t.Errorf("want a failure: %t, want a note: %t\n%s", test.isHeld, test.isNamed, report)
			}
		})
	}
}
