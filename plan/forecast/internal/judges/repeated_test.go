package judges

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/plan/forecast"
)

const (
	variable, override = "{name: A, value: a},", "{name: A, value: b},"
	otherVariable      = "{name: B, value: b},"

	containerTCP, containerUDP = "{name: tcp, containerPort: 53},", "{name: udp, containerPort: 53, protocol: UDP},"
	otherContainerPort         = "{name: admin, containerPort: 80},"

	serviceTCP, serviceUDP = "{name: tcp, port: 53},", "{name: udp, port: 53, protocol: UDP},"
	otherServicePort       = "{name: admin, port: 80},"
)

// repeatedShapes have lists in which a merge key may stand twice. They get draws of their own,
// because a tool that refuses any other object would hide what it does to these lists.
var repeatedShapes = []shape{
	{
		name: "web", apiVersion: "apps/v1", kind: "Deployment", often: 0.85,
		text: `spec: {selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {$pod
			containers: [{name: app$suffix, image: 'web:1', env: [$variables], ports: [$containerPorts]}]}}}`,
		knobs: map[string][]string{
			"variables": {
				variable + otherVariable, override, variable + override, variable + otherVariable + override,
				override + "{name: B, value: c}," + variable, variable + variable,
				variable + "{name: A, valueFrom: {fieldRef: {fieldPath: metadata.name}}}",
			},
			"containerPorts": {
				containerTCP + containerUDP, containerTCP, containerUDP, containerUDP + containerTCP, otherContainerPort,
				containerTCP + otherContainerPort + containerUDP, containerTCP + "{name: twin, containerPort: 53}",
				"{name: tcp, containerPort: 53, protocol: TCP}," + containerUDP,
			},
			"pod": {
				"", "imagePullSecrets: [{name: a}],", "imagePullSecrets: [{name: a}, {name: a}],",
				"hostAliases: [{ip: 192.0.2.1, hostnames: [a]}],",
				"hostAliases: [{ip: 192.0.2.1, hostnames: [a]}, {ip: 192.0.2.1, hostnames: [b]}],",
			},
		},
	},
	{
		name: "front", apiVersion: "v1", kind: "Service", often: 0.6,
		text: "spec: {selector: {app: web}, ports: [$servicePorts]}",
		knobs: map[string][]string{"servicePorts": {
			otherServicePort + serviceTCP + serviceUDP, otherServicePort + serviceTCP, serviceTCP, serviceUDP, otherServicePort,
			serviceUDP + serviceTCP, serviceTCP + otherServicePort + serviceUDP,
			serviceTCP + "{name: udp, port: 53, protocol: UDP, targetPort: 5353}",
		}},
	},
}

// lostIn returns what a stored object lacks of its manifest.
func lostIn(stored, manifest *unstructured.Unstructured) []string {
	has := listEntries(stored)
	return generic.Without(listEntries(manifest), func(entry string) bool { return slices.Contains(has, entry) })
}

func listEntries(obj *unstructured.Unstructured) (entries []string) {
	const pod = "spec.template.spec."
	for _, path := range []string{"spec.ports", pod + "containers.ports", pod + "imagePullSecrets", pod + "hostAliases"} {
		for _, item := range objects.At(obj.Object, path) {
			f := item.(map[string]any)
			target := cmp.Or(f["targetPort"], f["port"], f["containerPort"])
			entries = append(entries, fmt.Sprintln(f["name"], target, cmp.Or(f["protocol"], "TCP"), f["hostnames"]))
		}
	}
	last := map[any]any{}
	for _, item := range objects.At(obj.Object, pod+"containers.env") {
		f := item.(map[string]any)
		last[f["name"]] = f["value"]
	}
	for name, value := range last {
		entries = append(entries, fmt.Sprint(name, "=", value))
	}
	return entries
}

// judgeLosses demands a warning if the tool has lost an entry, and none otherwise.
func (t *trial) judgeLosses(p prediction, after *unstructured.Unstructured) []string {
	manifest := find(t.next, nameOf(after))
	if manifest == nil {
		return nil
	}
	warns := slices.ContainsFunc(p.Findings, func(f forecast.Finding) bool {
		return f.Object.Name == after.GetName() && strings.Contains(f.Message, "will not have")
	})
	lost := lostIn(after, manifest)
	if len(lost) > 0 && p.source == "--from" {
		t.counts.add("objects that lost an entry")
	}
	if warns != (len(lost) > 0) {
		return []string{fmt.Sprintf("%s lacks %q, and preview warns: %t", nameOf(after), lost, warns)}
	}
	return nil
}

// testRepeatedAdvice follows the fixes of DuplicateKey, after a client-side installation. Each
// change has to store the manifest as it is written, with one write.
func testRepeatedAdvice(t *trial) {
	t.draw = &draw{namespace: t.judge.name + "-repeated"}
	t.check(t.cluster.Create(t.Context(), &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: t.namespace}}))
	knobs := map[string]string{
		"variables": variable + otherVariable + override, "containerPorts": containerTCP, "servicePorts": serviceTCP,
	}
	release := []variant{{repeatedShapes[0], knobs}, {repeatedShapes[1], knobs}}
	t.old = t.render(release)
	t.check(t.install(t.judge.installOtherwise != nil))

	knobs["suffix"], knobs["variables"], knobs["containerPorts"] = "-2", variable+otherVariable, containerTCP+containerUDP
	t.store(release, t.judge.apply)

	for _, knobs["servicePorts"] = range []string{serviceTCP + serviceUDP, serviceUDP} {
		if t.judge.canPatch() {
			t.replace(release)
		}
		t.store(release, t.judge.apply) // the next release does no harm
	}
	if t.judge.canPatch() {
		testPrintedAdvice(t)
	}
}

// canPatch reports whether the tool sends client-side patches after a client-side installation.
func (j judge) canPatch() bool { return j.name == "kubectl" || strings.HasPrefix(j.name, "helm") }

// store applies a release, and demands that the stored objects have just its entries.
func (t *trial) store(release []variant, apply applyFunc, flags ...string) {
	t.Helper()
	t.next = t.render(release)
	t.check(apply(t, t.old, t.next, flags...))
	for _, manifest := range t.next {
		stored := t.live(manifest)
		if lost, left := lostIn(stored, manifest), lostIn(manifest, stored); len(lost)+len(left) > 0 {
			t.Errorf("%s lacks %q, and keeps %q", nameOf(manifest), lost, left)
		}
	}
	t.old = t.next
}

func (t *trial) replace(release []variant) {
	t.Helper()
	if t.judge.name == "kubectl" {
		t.store(release, kubectlReplace)
	} else {
		t.store(release, t.judge.apply, "--force")
	}
}

func kubectlReplace(t *trial, _, manifests []*unstructured.Unstructured, _ ...string) error {
	return t.runTool("kubectl", "kubectl", "replace", "--save-config", "-f", t.write("applied.yaml", asYAML(manifests)))
}
