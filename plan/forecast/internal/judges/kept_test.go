package judges

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubeplan/kubeplan/internal/reasons"
)

// testKeptFields judges one change that drops fields which the cluster may keep. Few draws have
// one.
func testKeptFields(t *trial) {
	t.draw, t.counts = &draw{namespace: t.judge.name + "-kept"}, &counts{of: map[string]int{}}
	add := func(s shape, knob, old, next string) {
		t.old = append(t.old, t.render([]variant{{s, map[string]string{knob: old}}})...)
		t.next = append(t.next, t.render([]variant{{s, map[string]string{knob: next}}})...)
	}
	deployment := func(name string) shape {
		return shape{name: name, apiVersion: "apps/v1", kind: "Deployment", text: `spec: {selector: {matchLabels: {app: ` + name + `}},
			template: {metadata: {labels: {app: ` + name + `}}, spec: {$account containers: [{name: app, image: 'web:1'}]}}}`}
	}
	add(deployment("dropped"), "account", "serviceAccountName: cloud,", "")
	add(deployment("deprecated"), "account", "serviceAccount: cloud,", "serviceAccount: other,")
	add(deployment("both"), "account", "serviceAccountName: cloud, serviceAccount: cloud,", "")
	add(deployment("advised"), "account", "serviceAccountName: cloud,", "serviceAccountName: default,")
	if t.judge.name == "flux" { // the new selector makes it create the Deployment again
		forced := func(app string) []*unstructured.Unstructured {
			s := deployment(app)
			s.name = "forced"
			knobs := map[string]string{"account": "serviceAccountName: cloud,", "note": "kustomize.toolkit.fluxcd.io/force: enabled,"}
			return t.render([]variant{{s, knobs}})
		}
		t.old, t.next = append(t.old, forced("old")...), append(t.next, forced("new")...)
	}
	add(shape{name: "settings", apiVersion: "v1", kind: "ConfigMap"}, "note", "note: a,", "")
	policy := shape{name: "all", apiVersion: "networking.k8s.io/v1", kind: "NetworkPolicy", text: "spec: {$egress podSelector: {}}"}
	add(policy, "egress", "egress: [{}],", "")

	t.check(t.cluster.Create(t.Context(), &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: t.namespace}}))
	t.check(t.install(false))
	ofBase := t.preview("--base", t.judge.name, "--base", t.write("old.yaml", asYAML(t.old)))
	delete(ofBase.Objects, "ConfigMap settings") // a base does not know of the annotation
	t.history = []string{annotate("ConfigMap settings")(t)}
	real := outcome{before: t.state()}
	predictions := append(t.previews(t.judge.name, real.before), ofBase)
	t.check(t.judge.apply(t, t.old, t.next))
	real.after = t.state()
	t.compare(real, predictions...)

	types, _, _ := unstructured.NestedStringSlice(real.after["NetworkPolicy all"].Object, "spec", "policyTypes")
	for _, p := range predictions {
		if p.warns(reasons.NetworkPolicyBlocks) != slices.Contains(types, "Egress") {
			t.Errorf("%s: the policyTypes are %q, and preview says: %s", p.source, types, p.output)
		}
	}
}
