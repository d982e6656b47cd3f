package forecast_test

import (
	"fmt"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/kubeplan/kubeplan/plan/forecast"
	"github.com/kubeplan/kubeplan/plan/snapshot"
)

func serviceWith(spec, port string) string {
	return object("v1", "Service", "name: web", "spec: {"+spec+" selector: {app: web}, ports: [{"+port+"}]}")
}

func declares(name string, number int) string {
	return deployment("", fmt.Sprintf("ports: [{name: %s, containerPort: %d}],", name, number))
}

func policy(spec string) string {
	return object("networking.k8s.io/v1", "NetworkPolicy", "name: web", "spec: {podSelector: {matchLabels: {app: web}}, "+spec+"}")
}

// A finding is about what holds after a change, and has not held before it.
func TestDifference(t *testing.T) {
	const rbac = "rbac.authorization.k8s.io/v1"
	const recreated = "updateStrategy: {type: Recreate, rollingUpdate: null},"
	plain, http := deployment("", ""), declares("http", 80)
	named := func(port int) string { return http + serviceWith("", fmt.Sprint("targetPort: http, port: ", port)) }
	route := object("gateway.networking.k8s.io/v1", "HTTPRoute", "name: web", "spec: {rules: [{backendRefs: [{name: web, port: 80}]}]}")
	hook := object("admissionregistration.k8s.io/v1", "ValidatingWebhookConfiguration", "name: web",
		"webhooks: [{name: w, clientConfig: {service: {namespace: default, name: web}}}]")
	binding := func(verb string) string {
		return object(rbac, "Role", "name: reader", "rules: [{verbs: ["+verb+"]}]") +
			object(rbac, "RoleBinding", "name: reader", "roleRef: {kind: Role, name: reader}, subjects: [{kind: ServiceAccount, name: default}]")
	}
	mounts := func(mount string) string {
		return app("StatefulSet", ownClaims, "", "volumeMounts: [{name: data, mountPath: /data, "+mount+"}],")
	}
	ingress := func(metadata, path string) string {
		return object("networking.k8s.io/v1", "Ingress", "name: web, "+metadata, "spec: {rules: [{http: {paths: [{path: /, "+path+"}]}}]}")
	}
	const backend = "pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}"
	chart := func(tag string) string {
		return object("helm.toolkit.fluxcd.io/v2", "HelmRelease", "name: web", "spec: {chart: {spec: {chart: shop}}, values: {tag: "+tag+"}}")
	}
	checksum := func(sum, value string) string {
		return secret("name: db", "password: "+value) +
			strings.Replace(app("StatefulSet", "", "", password), "labels: {app: web}}", "labels: {app: web}, annotations: {checksum: "+sum+"}}", 1)
	}
	settings := func(value string) string { return object("v1", "ConfigMap", "name: flags", "data: {a: "+value+"}") }
	sidecar := job("name: migrate, "+preHook, "initContainers: [{name: proxy, image: proxy, restartPolicy: Always}],", "")
	slow := app("Deployment", "minReadySeconds: 120, strategy: {type: Recreate},", "", "")
	pinned := serviceWith("type: LoadBalancer, loadBalancerIP: 192.0.2.1,", "port: 80")
	single := func(port string) string {
		return app("StatefulSet", "", "", "ports: [{containerPort: 80, name: "+port+"}],") + serviceWith("", "port: 80, targetPort: "+port)
	}
	seed := job("name: seed", "", "") + job("name: cleanup, annotations: {helm.sh/hook: post-upgrade}", "", "args: [delete-job, seed],")
	leftOver := object(rbac, "RoleBinding", "name: once, "+preHook, "subjects: [{kind: ServiceAccount, name: once}]")
	allowsHTTP := policy("ingress: [{ports: [{port: http}]}]")

	for _, test := range []struct{ name, base, change, tool, findings, says, never string }{
		{"a route keeps its port", named(80) + route, named(81) + route,
			"", "warning ReferenceBroken HTTPRoute web, note ServicePortRemoved Service web", "has no port 80", ""},
		{"a route that was broken", named(81) + route, next(named(81)) + route, "", "", "", ""},
		{"a route to a Service of others", plain, plain + route, "", "", "simulated: HTTPRoute web", ""},
		{"a webhook loses its Service", named(443) + hook, http + hook,
			"helm", "warning ReferenceBroken ValidatingWebhookConfiguration web", "Service web does not exist", ""},
		{"a policy keeps a port name", http + allowsHTTP, declares("web", 80) + allowsHTTP, "", "warning ReferenceBroken NetworkPolicy web", "port http", ""},
		{"a container port moves", http + serviceWith("", "port: 80"),
			declares("http", 81) + serviceWith("", "port: 80"),
			"", "warning ReferenceBroken Service web", "port 80", ""},
		{"a port that was never declared", plain + serviceWith("", "port: 80"), next(plain) + serviceWith("", "port: 80"), "", "", "", ""},
		{"a new policy closes a port", named(80), named(80) + policy("ingress: [{ports: [{port: 9}]}]"),
			"", "warning NetworkPolicyBlocks Service web", "port http", ""},
		{"a new policy allows the port", named(80), named(80) + policy("ingress: [{ports: [{port: 9, endPort: 90}]}]"), "", "", "", ""},
		{"a port that was closed", named(80) + policy(""), next(named(80)) + policy(""), "", "", "", ""},
		{"a policy allows no egress", plain, plain + policy("policyTypes: [Egress]"), "", "warning NetworkPolicyBlocks Deployment web", "DNS", ""},
		{"a load balancer keeps its address", plain + pinned, plain + strings.Replace(pinned, "name: web", "name: next", 1), "helm", "", "", ""},
		{"a new targetPort in the usual downtime", single("http"), single("web"),
			"", "note Downtime StatefulSet web, note EndpointsInterrupted Service web", "", ""},
		{"a hook has deleted the Job", seed, next(seed), "helm", "warning FieldImmutable Job seed", "Job default/cleanup has deleted", ""},
		{"a hook outlives its account", plain + leftOver + object("v1", "ServiceAccount", "name: once", ""), plain + leftOver, "helm", "", "", ""},
		{"a binding goes", plain + binding("get"), plain, "helm", "warning PermissionsLost Deployment web", "Role default/reader", ""},
		{"a binding for a security policy goes", plain + binding("use"), plain, "helm", "", "", ""},
		{"a new subPath", mounts(""), mounts("subPath: db"), "", "warning DataLeftBehind StatefulSet web", `from "." to "db"`, ""},
		{"a claim is not mounted", mounts(""), app("StatefulSet", ownClaims, "", ""), "",
			"warning DataLeftBehind StatefulSet web, note SettingRestricted StatefulSet web", "do not mount", ""},
		{"a load balancer goes", plain + serviceWith("type: LoadBalancer,", "port: 80"),
			plain + serviceWith("", "port: 80"),
			"", "warning LoadBalancerDeleted Service web", "ClusterIP", ""},
		{"new downtime", app("StatefulSet", "replicas: 3,", "", ""), next(app("StatefulSet", "replicas: 3, "+recreated, "", "")), "",
			"warning Downtime StatefulSet web", "by assumed start times", ""},
		{"minReadySeconds is no downtime", slow, next(slow), "", "note Downtime Deployment web", "down for about 3 s", "down for about 2 min"},
		{"scaled to 0", named(80), strings.Replace(named(80), "replicas: 2", "replicas: 0", 1),
			"", "failure EndpointsLost Service web", "scaled to 0", "selector"},
		{"the sidecar of a Job", sidecar, next(sidecar), "argocd", "", "", "already failing"},

		{"an invalid Ingress", ingress("", backend), ingress("", "backend: {serviceName: web}"), "", "refusal Refused Ingress web", "pathType", ""},
		{"an invalid autoscaler", plain, plain + object("autoscaling/v2", "HorizontalPodAutoscaler", "name: web",
			"spec: {minReplicas: 3, maxReplicas: 2, scaleTargetRef: {kind: Deployment, name: web}}"), "",
			"refusal Refused HorizontalPodAutoscaler web", "maxReplicas", ""},
		{"annotations of an Ingress", ingress("", backend), ingress("annotations: {rewrite: /a}", backend), "", "", "Ingress web (annotations.rewrite)", ""},
		{"a ConfigMap that no pod reads", settings("x"), settings("z"), "", "", "1 changed object not checked", "no pod changes"},
		{"a HelmRelease", chart("a"), chart("b"), "flux", "", "HelmRelease default/web deploys. To check this, render the chart shop", "no pod changes"},
		{"a generated password", checksum("a", "aQ7xLm2PzR"), checksum("b", "Tn4bWk9EsY"), "helm", "note Downtime StatefulSet web", "may not restart", ""},

		{"the annotation of the tool", plain + claim("data", ""), plain, "argocd", "warning DataDeleted PersistentVolumeClaim data", "Prune=false", "helm.sh"},
		{"a Job of the installation", job("name: seed", "", ""), next(job("name: seed", "", "")),
			"helm", "refusal FieldImmutable Job seed", "--is-upgrade", ""},
		{"a Job with the revision in its name", job("name: migrate-1", "", ""), next(job("name: migrate-1", "", "")),
			"helm", "refusal FieldImmutable Job migrate-1", "--accept FieldImmutable=job/migrate-1.", ""},
		{"a hook deletes the object", app("StatefulSet", "serviceName: a,", "", ""),
			app("StatefulSet", "serviceName: b,", "", "") + job("name: prepare, "+preHook, "", "command: [kubectl, delete, sts, web],"), "helm",
			"warning FieldImmutable StatefulSet web", "1 changed object not checked", ""},
	} {
		t.Run(test.name, func(t *testing.T) {
			report := previewOf(t, test.base, test.change, test.tool)
			text := report.String()
			if findingsOf(report) != test.findings || !strings.Contains(text, test.says) || test.never != "" && strings.Contains(text, test.never) {
				t.Errorf("got the findings %q, want %q with %q and without %q:\n%s", findingsOf(report), test.findings, test.says, test.never, text)
			}
		})
	}
}

// The trial for a disk plays copies of all workloads of its group. Their refusals count too.
func TestRefusalBesideDisk(t *testing.T) {
	web := app("Deployment", "", mountData, "") + claim("data", "")
	api := strings.ReplaceAll(deployment("", ""), "web", "api") + object("v1", "ResourceQuota", "name: pods", "spec: {hard: {pods: '50'}}")
	report := previewOf(t, web+api, next(web)+strings.ReplaceAll(api, "app: api", "app: other"), "", forecast.Options{MinAvailable: new(intstr.FromInt32(1))})
	if !strings.HasPrefix(findingsOf(report), "refusal FieldImmutable Deployment api, failure") {
		t.Error(report)
	}
}

// What is new fits on one screen, and usual downtime stands in one place.
func TestCommentForManyWorkloads(t *testing.T) {
	base := app("StatefulSet", "", "", "") + serviceWith("", "port: 80")
	for i := range 12 {
		base += strings.NewReplacer("name: web", fmt.Sprint("name: w", i), "app: web", fmt.Sprint("app: w", i)).Replace(deployment("", ""))
	}
	visible, _, _ := strings.Cut(previewOf(t, base, next(base), "helm").Markdown(), "<details>")
	if strings.Count(visible, "| 1 → 2 |") != 2 || strings.Count(visible, "down for") != 1 || strings.Contains(visible, "Service") {
		t.Error(visible)
	}
	const noNews = "<!-- kubeplan: no news -->"
	if comment := previewOf(t, web, web, "helm").Markdown(); !strings.HasPrefix(comment, noNews) || strings.Contains(visible, noNews) {
		t.Error(comment)
	}
}

// A Go program gets the findings that need the text of the manifests, or the list of namespaces.
func TestReadChange(t *testing.T) {
	const text = "---\n# Source: shop/templates/a.yaml\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata:\n  a: b\n  a: c\n"
	change, err := forecast.ReadChange("shop", []byte(text), nil)
	if err != nil {
		t.Fatal(err)
	}
	change.ApplyWith = "kubectl"
	report, err := forecast.Preview(snapshot.New(noon).WithAll("Namespace"), change, forecast.Options{})
	if err != nil {
		t.Fatal(err)
	}
	if findingsOf(report) != "refusal NamespaceNotFound Namespace shop, warning DuplicateKey ConfigMap a" ||
		!strings.Contains(report.String(), `shop/templates/a.yaml: key "a" appears twice`) {
		t.Error(report)
	}
	change, _ = forecast.ReadChange("shop", []byte("# Source: shop/templates/b.yaml\napiVersion: v1\nkind: Service\nmetadata: {name: b}\n"), nil)
	if report, err = forecast.Preview(snapshot.New(noon), change, forecast.Options{}); !strings.Contains(fmt.Sprint(report), "See shop/templates/b.yaml") {
		t.Error(report, err)
	}
}
