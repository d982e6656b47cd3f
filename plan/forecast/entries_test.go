package forecast_test

import (
	"strings"
	"testing"

	"github.com/kubeplan/kubeplan/plan/forecast"
	"github.com/kubeplan/kubeplan/plan/snapshot"
)

func TestRepeatedKeys(t *testing.T) {
	const a, override, b = "{name: A, value: hunter1},", "{name: A, value: hunter2},", "{name: B, value: hunter1},"
	const tcp, udp = "{name: tcp, port: 53},", "{name: udp, port: 53, protocol: UDP},"
	const admin, lost = "{name: admin, port: 80},", "warning DuplicateKey Deployment web"
	env := func(variables string) string { return deployment("", "env: ["+variables+"],") }
	ports := func(ports string) string {
		return deployment("", "ports: ["+strings.ReplaceAll(ports, "port", "containerPort")+"],")
	}
	service := func(ports string) string { return object("v1", "Service", "name: dns", "spec: {ports: ["+ports+"]}") }
	spread := func(modes ...string) string {
		list := ""
		for _, mode := range modes {
			list += "{topologyKey: kubernetes.io/hostname, maxSkew: 9, whenUnsatisfiable: " + mode + "},"
		}
		return deployment("topologySpreadConstraints: ["+list+"],", "")
	}
	renamed := strings.Replace(env(a+b), "name: app", "name: main", 1)
	// A server-side apply tells these entries apart.
	twins := []expectation{
		{name: "UDP is added", base: ports(tcp), change: ports(tcp + udp), findings: lost + ", " + lost, says: "not have the port 53/UDP"},
		{name: "UDP is removed", base: ports(udp + tcp), change: ports(tcp), findings: lost, says: "not have the port 53/TCP"},
		{name: "both stay", base: ports(tcp + udp), change: next(ports(tcp + udp))},
		{name: "both are removed", base: ports(admin + tcp + udp), change: ports(admin)},
		{name: "a constraint", base: spread("DoNotSchedule", "ScheduleAnyway"), change: spread("DoNotSchedule"), findings: lost},
		{
			name: "a Service", base: service(admin + udp + tcp), change: service(admin + tcp),
			findings: "warning DuplicateKey Service dns", says: "kubectl replace",
		},
	}
	for _, tool := range []string{"kubectl", "helm3", "argocd"} {
		expect(t, tool, twins)
		expect(t, tool, []expectation{
			{name: "an override stays", base: env(a + b + override), change: next(env(a + b + override))},
			{name: "it is removed", base: env(a + b + override), change: env(a + b), findings: lost + ", " + restricted, never: "hunter"},
			{name: "as advised", base: env(a + b + override), change: renamed, findings: restricted},
			{
				name: "the patch fails", base: env(a + b + override), change: strings.ReplaceAll(env(a+b+override), "hunter", "hunter0"),
				findings: "refusal DuplicateKey Deployment web", says: "rename their container", never: "hunter",
			},
		})
	}
	for i := range twins {
		twins[i].findings, twins[i].says = "", ""
	}
	for _, tool := range []string{"server-side", "helm4", "flux"} {
		expect(t, tool, twins)
	}
}

// Helm 3 sends a patch, and Helm 4 does not. So neither outcome is a verdict.
func TestRepeatedKeysWithUnknownHelm(t *testing.T) {
	const tcp, udp = "{name: tcp, containerPort: 53},", "{name: udp, containerPort: 53, protocol: UDP},"
	const admin, twin = "{name: admin, containerPort: 80},", "{name: twin, containerPort: 53},"
	const lost, question = "warning DuplicateKey Deployment web", "--apply-with helm3 or helm4"
	ports := func(ports string) string { return deployment("", "ports: ["+ports+"],") }
	service := object("v1", "Service", "name: dns", "spec: {selector: {app: web}, ports: [{port: 53, targetPort: tcp}]}")
	expect(t, "helm", []expectation{
		{name: "both stay", base: ports(tcp + udp), change: next(ports(tcp + udp)), never: question},
		{name: "only the order differs", base: ports(tcp + udp), change: ports(tcp + admin + udp), says: question},
		{
			name: "only the patch is refused", base: ports(tcp + udp), change: ports(udp + tcp),
			findings: lost + ", warning Refused Deployment web", says: "as by Helm 3, the object is refused",
		},
		{
			name: "only the patch loses the endpoints", base: service + ports(udp+tcp), change: service + ports(tcp),
			findings: lost, says: question,
		},
		{
			name: "only a client can have installed the base", base: service + ports(tcp+twin), change: service + ports(tcp),
			findings: "failure EndpointsLost Service dns, " + lost, never: question,
		},
	})
}

// The patch sets only a protocol that differs from the stored one, so the default counts.
func TestBaseHasDefaultProtocol(t *testing.T) {
	expect(t, "kubectl", []expectation{{
		name:     "the first port becomes the one for UDP",
		base:     deployment("", "ports: [{name: tcp, containerPort: 53}, {name: twin, containerPort: 53}],"),
		change:   deployment("", "ports: [{name: tcp, containerPort: 53, protocol: TCP}, {name: udp, containerPort: 53, protocol: UDP}],"),
		findings: "warning DuplicateKey Deployment web", never: "not have the port 53/UDP",
	}})
}

func TestServerSideWithStoredDuplicates(t *testing.T) {
	twice := annotated(deployment("", "env: [{name: A}, {name: A}],"), "kustomize.toolkit.fluxcd.io/ssa: merge")
	once := deployment("", "env: [{name: A}],")
	other := object("v1", "ConfigMap", "name: other", "data: {}")
	const refused = "refusal DuplicateKey Deployment web"
	for name, test := range map[string]struct{ tool, stored, change, want string }{
		"they stay":              {tool: "flux", stored: twice, change: twice, want: refused},
		"the object was deleted": {tool: "flux", stored: other, change: twice, want: refused},
		"kubectl removes one":    {tool: "server-side", stored: twice, change: once, want: "warning RefusedByTool Deployment web"},
		"kubectl creates it":     {tool: "server-side", stored: other, change: once},
		"Flux forces conflicts":  {tool: "flux", stored: twice, change: once},
	} {
		cluster, err := snapshot.Read([]byte(strings.Replace(test.stored, "metadata: {", "metadata: {uid: a, ", 1)))
		if err != nil {
			t.Fatal(err)
		}
		change := forecast.Change{Manifests: manifestsOf(t, test.change), Previous: manifestsOf(t, twice), ApplyWith: test.tool}
		report, err := forecast.Preview(cluster, change, forecast.Options{})
		if err != nil || findingsOf(report) != test.want {
			t.Errorf("%s: %v\n%s", name, err, report)
		}
	}
}
