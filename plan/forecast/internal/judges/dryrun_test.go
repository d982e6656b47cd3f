package judges

import (
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubeplan/kubeplan/plan/controllers/testenv"
	"github.com/kubeplan/kubeplan/plan/forecast"
)

const (
	// labelPolicy refuses the ConfigMaps of the namespace that lack the label of Helm.
	labelPolicy = `{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicy, metadata: {name: marked}, spec: {
  matchConstraints: {resourceRules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [configmaps]}]},
  validations: [{expression: "has(object.metadata.labels) && 'app.kubernetes.io/managed-by' in object.metadata.labels"}]}}
---
{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicyBinding, metadata: {name: marked}, spec: {policyName: marked,
  validationActions: [Deny], matchResources: {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: dry}}}}}`
	// noClaims has the status that its controller would write.
	noClaims = `{apiVersion: v1, kind: ResourceQuota, metadata: {name: all}, spec: {hard: {persistentvolumeclaims: "0"}},
  status: {hard: {persistentvolumeclaims: "0"}, used: {persistentvolumeclaims: "0"}}}`
	oneClaim = `{apiVersion: v1, kind: ResourceQuota, metadata: {name: all}, spec: {hard: {persistentvolumeclaims: "1"}}}`
	aClaim   = `{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {accessModes: [ReadWriteOnce],
  resources: {requests: {storage: 1Gi}}}}`
	someSettings = `{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}}`
)

// testDryRuns covers the admission that the draws lack. The real tools would race with its caches.
func testDryRuns(t *testing.T, cluster *testenv.Cluster, kubeconfig string) {
	tr := &trial{T: t, draw: &draw{namespace: "dry"}, cluster: cluster, kubeconfig: kubeconfig, folder: t.TempDir()}
	read := func(documents ...string) (manifests []*unstructured.Unstructured) {
		objects, err := forecast.Manifests(tr.namespace, []byte(strings.Join(documents, "\n---\n")))
		tr.check(err)
		for _, obj := range objects {
			manifests = append(manifests, obj.(*unstructured.Unstructured))
		}
		return manifests
	}
	for _, obj := range read("{apiVersion: v1, kind: Namespace, metadata: {name: dry}}", labelPolicy, noClaims) {
		status := obj.Object["status"]
		tr.check(cluster.Create(t.Context(), obj))
		if obj.Object["status"] = status; status != nil {
			tr.check(cluster.Status().Update(t.Context(), obj))
		}
	}
	for _, refused := range read(someSettings, aClaim) {
		testenv.Eventually(t, func() string {
			if cluster.Create(t.Context(), refused.DeepCopy(), client.DryRunAll) == nil {
				return "the API server still accepts " + nameOf(refused)
			}
			return ""
		})
	}
	for _, test := range []struct {
		tool      string
		change    []string
		isRefused bool
	}{
		{"kubectl", []string{someSettings}, true},
		{"helm3", []string{someSettings}, false},
		{"helm4", []string{someSettings}, false},
		{"kubectl", []string{aClaim}, true},
		{"kubectl", []string{oneClaim, aClaim}, false},
		{"kubectl", []string{aClaim, oneClaim}, true},
		{"helm3,take-ownership", []string{aClaim, oneClaim}, false},
		{"flux", []string{oneClaim, aClaim}, true},
	} {
		tr.next = read(test.change...)
		p := tr.preview("server", test.tool)
		if slices.ContainsFunc(p.Findings, func(f forecast.Finding) bool { return f.Severity == forecast.Refusal }) != test.isRefused {
			t.Errorf("%+v:\n%s", test, p.output)
		}
	}
}
