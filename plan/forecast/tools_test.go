package forecast_test

import (
	"strings"
	"testing"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/forecast"
	"github.com/kubeplan/kubeplan/plan/snapshot"
)

// annotated adds annotations to the first object of some manifests.
func annotated(manifests, annotations string) string {
	return strings.Replace(manifests, "metadata: {", "metadata: {annotations: {"+annotations+"}, ", 1)
}

func nodePort(name, port string) string {
	return object("v1", "Service", "name: "+name, "spec: {type: NodePort, ports: [{port: 80, nodePort: "+port+"}]}")
}

func quota(claims string) string {
	return object("v1", "ResourceQuota", "name: all", "spec: {hard: {persistentvolumeclaims: "+claims+"}}")
}

// The module internal/judges compares kubectl, Helm and Flux with the real programs. This test has
// what it cannot run: Argo CD, the waiting for pods, and the words of a report.
func TestTools(t *testing.T) {
	const (
		sync      = "argocd.argoproj.io/sync-options: "
		wave      = "argocd.argoproj.io/sync-wave: "
		fluxForce = "kustomize.toolkit.fluxcd.io/force: enabled"
		staysHook = "helm.sh/hook: 'pre-install,pre-upgrade', helm.sh/hook-delete-policy: hook-failed"
	)
	plain, login := deployment("", ""), secret("name: db", "password: a")
	needsLogin, lateLogin := deployment("", password), annotated(login, "helm.sh/hook: post-upgrade")
	recreate := app("Deployment", "replicas: 2, strategy: {type: Recreate},", "", "")
	nulled := strings.Replace(recreate, "Recreate", "Recreate, rollingUpdate: null", 1)
	rolls := func(fields string) string {
		return app("Deployment", "replicas: 2, strategy: {rollingUpdate: {"+fields+"}},", "", "")
	}
	account, migrate := object("v1", "ServiceAccount", "name: robot", ""), job("name: migrate", "", "")
	role := object("rbac.authorization.k8s.io/v1", "Role", "name: reader", "")
	namespace, inStore := object("v1", "Namespace", "name: store", ""), secret("name: db, namespace: store", "a: b")
	definition := object("apiextensions.k8s.io/v1", "CustomResourceDefinition", "name: widgets.example.com", "spec: {names: {kind: Widget}}")
	widget := object("example.com/v1", "Widget", "name: one", "")
	encrypted := object("v1", "Secret", "name: db", "data: {password: 'ENC[AES256_GCM,data:YQ==]'}, sops: {mac: 'ENC[a]'}")
	node := object("v1", "Node", "name: one", "status: {nodeInfo: {kubeletVersion: v1.30.2-eks}}")
	binding := func(role string) string {
		return object("rbac.authorization.k8s.io/v1", "RoleBinding", "name: web", "roleRef: {kind: Role, name: "+role+"}")
	}
	budget := object("policy/v1beta1", "PodDisruptionBudget", "name: web", "spec: {maxUnavailable: 1}")
	for _, test := range []struct{ name, tool, base, change, findings, says string }{
		// Helm
		{"a hook becomes an object", "helm", annotated(role, "helm.sh/hook: pre-install"), role, "refusal ObjectExists Role reader", "cannot be applied"},
		{"and is adopted", "helm4,take-ownership", annotated(account, "helm.sh/hook: pre-install"), account, "", ""},
		{"also by Flux", "helm-controller", annotated(account, "helm.sh/hook: pre-install"), account, "", "(forecast for helm-controller)"},
		{"a test becomes an object", "helm", annotated(account, "helm.sh/hook: test"), account, "", ""},
		{"a hook needs a test", "helm", annotated(login, "helm.sh/hook: test"), annotated(job("name: migrate", "", password), "helm.sh/hook: pre-upgrade"),
			"failure SecretNotFound Job migrate", ""},
		{"a hook with a generated name", "helm3", plain, plain + job("generateName: migrate-, "+preHook, "", ""),
			"refusal RefusedByTool Job ", "cannot delete"},
		{"a StatefulSet that runs twice", "helm3", plain, plain + annotated(app("StatefulSet", "", "", ""), "helm.sh/hook: 'pre-upgrade,post-upgrade'"),
			"", "StatefulSet default/web"},
		{"a hook stays", "helm", annotated(migrate, staysHook), next(annotated(migrate, staysHook)), "refusal ObjectExists Job migrate", ""},
		{"only Helm 3 minds", "helm", annotated(login, staysHook), annotated(login, staysHook), "warning ObjectExists Secret db", "as by Helm 3"},
		{"Helm 4 does not", "helm4", annotated(login, staysHook), annotated(login, staysHook), "", ""},
		{"Recreate with Helm 3", "helm3", plain, recreate, "", ""},
		{"Recreate with Helm 4", "helm4", plain, recreate, "refusal Refused Deployment web", "(forecast for Helm 4)"},
		{"null removes nothing", "helm4", plain, nulled, "refusal Refused Deployment web", "kubectl patch"},
		{"Recreate with either", "helm", plain, recreate, "warning Refused Deployment web", "that Helm 4 has installed"},
		{"OnDelete", "helm3", app("StatefulSet", "", "", ""), app("StatefulSet", "updateStrategy: {type: OnDelete},", "", ""),
			"refusal Refused StatefulSet web", "rollingUpdate"},
		{"a StatefulSet with Recreate", "helm3", app("StatefulSet", "", "", ""), app("StatefulSet", "updateStrategy: {type: Recreate},", "", ""),
			"refusal Refused StatefulSet web", "rollingUpdate"},
		{"and without the default", "helm3", app("StatefulSet", "", "", ""),
			app("StatefulSet", "updateStrategy: {type: Recreate, rollingUpdate: null},", "", ""), "", "needs the feature gate"},
		{"Recreate in place of own values", "helm4", rolls("maxSurge: 1, maxUnavailable: 1"), recreate, "", ""},
		{"null removes own values", "helm4", rolls("maxSurge: 1, maxUnavailable: 1"), nulled, "", ""},
		{"but no default", "helm4", rolls("maxSurge: 1"), nulled, "refusal Refused Deployment web", "rollingUpdate"},
		{"a post hook that pods need", "helm", plain, needsLogin + lateLogin, "", "whether Helm runs with --wait"},
		{"and --wait", "helm,wait", plain, needsLogin + lateLogin, "failure SecretNotFound Deployment web", "Helm waits for this workload"},
		{"Keep is not keep", "helm", plain + annotated(claim("data", ""), "helm.sh/resource-policy: Keep"), plain,
			"warning DataDeleted PersistentVolumeClaim data", ""},
		{"a claim that is a hook", "helm3", claim("data", ""), annotated(claim("data", ""), "helm.sh/hook: pre-upgrade, helm.sh/resource-policy: keep"),
			"warning DataDeleted PersistentVolumeClaim data", "creates the PVC again"},
		{"an old version in the last release", "helm", plain + budget, plain, "warning APIVersionRemoved PodDisruptionBudget web", "1.25 and later"},
		{"on a new node", "helm", node + budget, node, "refusal APIVersionRemoved PodDisruptionBudget web", ""},
		{"a chart with an annotation for Flux", "", plain, annotated(plain, fluxForce) + annotated(migrate, "helm.sh/hook: pre-upgrade"), "", "for Helm"},

		// Order
		{"a namespace comes late", "kubectl", "", inStore + namespace, "refusal NamespaceNotFound Secret db", ""},
		{"for a tool that is assumed", "", "", inStore + namespace, "warning NamespaceNotFound Secret db", ""},
		{"for a tool that sorts", "flux", "", inStore + namespace, "", ""},
		{"in a later wave", "argocd", "", inStore + annotated(namespace, wave+"'1'"), "", ""},
		{"a definition with its resource", "helm", plain, plain + definition + widget, "refusal RefusedByTool Widget one", ""},
		{"a definition goes before a hook", "helm", plain + definition, plain + annotated(widget, "helm.sh/hook: post-upgrade"),
			"refusal RefusedByTool Widget one, warning DataDeleted CustomResourceDefinition widgets.example.com", ""},
		{"in an installation", "helm", "", definition + widget, "", ""},
		{"with Argo CD", "argocd", plain, plain + widget + definition, "", ""},
		{"a node port moves", "helm", nodePort("a", "30001"), nodePort("b", "30001"), "refusal Refused Service b", "still has the node port 30001"},
		{"Argo CD prunes first", "argocd", nodePort("a", "30001"), annotated(nodePort("b", "30001"), wave+"'1'"), "", ""},
		{"and does not wait", "argocd", nodePort("a", "30001"), nodePort("b", "30001"), "warning Refused Service b", "may still have"},
		{"a Service stands twice", "kubectl", "", nodePort("a", "30001") + nodePort("a", "30001"), "", ""},
		{"or last", "argocd", annotated(nodePort("a", "30001"), sync+"PruneLast=true"), nodePort("b", "30001"), "refusal Refused Service b", ""},
		{"a quota grows", "helm", quota("0"), claim("data", "") + quota("1"), "", ""},
		{"too late", "kubectl", quota("0"), claim("data", "") + quota("1"), "refusal Refused PersistentVolumeClaim data", "exceeded quota"},
		{"for a dry run of Flux", "flux", quota("0"), quota("1") + claim("data", ""), "refusal Refused PersistentVolumeClaim data", ""},
		{"a generated name", "kubectl", plain, plain + job("generateName: migrate-", "", ""), "refusal RefusedByTool Job ", "generateName"},

		// Argo CD
		{"a Secret of a later wave", "argocd", plain, needsLogin + annotated(login, wave+"'1'"), "failure SecretNotFound Deployment web", "Argo CD waits"},
		{"of an earlier wave", "argocd", plain, annotated(needsLogin, wave+"'2'") + annotated(login, wave+"'1'"), "", ""},
		{"Force and Replace", "argocd", plain, annotated(plain, sync+"'Force=true,Replace=true'"), "warning Downtime Deployment web", "created again"},
		{"Force alone", "argocd", plain, next(annotated(plain, sync+"Force=true")), "", "never below 2"},
		{"Force on the server", "argocd,server-side", plain, annotated(plain, sync+"Force=true"), "refusal RefusedByTool Deployment web", ""},
		{"a confirmation", "argocd", plain + annotated(login, sync+"Prune=confirm"), plain, "warning ConfirmationRequired Secret db", "deleted: Secret"},
		{"an option in lower case", "argocd", plain + annotated(login, sync+"prune=false"), plain, "", "deleted: Secret"},
		{"a definition stays", "argocd", plain + definition, plain, "", "whether Argo CD deletes"},
		{"another role", "argocd", binding("a"), binding("b"), "", ""},
		{"a claim becomes a hook of another event", "argocd", claim("data", ""), annotated(claim("data", ""), "helm.sh/hook: pre-delete"),
			"warning DataDeleted PersistentVolumeClaim data", ""},
		{"a claim is skipped", "argocd", claim("data", ""), annotated(claim("data", ""), "argocd.argoproj.io/hook: Skip"), "", ""},
		{"a claim before its pod", "argocd", "", annotated(claim("data", ""), wave+"'-1'") + app("Deployment", "", mountData, ""), "", "WaitForFirstConsumer"},
		{"a hook that Argo CD keeps", "argocd", annotated(migrate, staysHook), next(annotated(migrate, staysHook)), "refusal FieldImmutable Job migrate", ""},

		// Flux
		{"an unknown field", "flux", plain, deployment("", "pullPolicy: Always,"), "warning UnknownField Deployment web", "Flux drops"},
		{"force and an invalid value", "flux", plain, annotated(deployment("", "ports: [{containerPort: 70000}],"), fluxForce),
			"refusal Refused Deployment web", "deletes the existing object before it fails"},
		{"force and a claim in use", "flux", deployment(mountData, "") + claim("data", ""),
			annotated(claim("data", "volumeMode: Block,"), fluxForce) + deployment(mountData, ""),
			"failure RolloutIncomplete PersistentVolumeClaim data, warning DataDeleted PersistentVolumeClaim data", "while a pod uses it"},
		{"a namespace that Flux ignores", "flux", plain, plain + annotated(namespace, "kustomize.toolkit.fluxcd.io/ssa: Ignore"),
			"warning RefusedByTool Namespace store", "unless the object exists"},
		{"force and Recreate", "flux", plain, annotated(recreate, fluxForce), "warning Downtime Deployment web", "created again"},
		{"SOPS", "flux", needsLogin + encrypted, next(needsLogin) + encrypted, "", "never below 2"},
		{"a new ciphertext", "flux", plain, needsLogin + encrypted, "", "which SOPS has encrypted"},
		{"SOPS without Flux", "kubectl", plain, plain + encrypted, "refusal RefusedByTool Secret db", ""},
	} {
		t.Run(test.name, func(t *testing.T) {
			report := previewOf(t, test.base, test.change, test.tool)
			if got := findingsOf(report); got != test.findings || !strings.Contains(report.String(), test.says) {
				t.Errorf("got the findings %q, want %q and %q:\n%s", got, test.findings, test.says, report)
			}
		})
	}
}

// Helm installs the folder crds/ once, before all else, and never touches it again.
func TestFolderOfDefinitions(t *testing.T) {
	source := func(file, manifest string) string {
		return strings.Replace(manifest, "---\n", "---\n# Source: shop/"+file+"\n", 1)
	}
	definition := object("apiextensions.k8s.io/v1", "CustomResourceDefinition", "name: widgets.example.com", "spec: {names: {kind: Widget}}")
	web, widget := source("templates/web.yaml", deployment("", "")), source("templates/widget.yaml", object("example.com/v1", "Widget", "name: one", ""))
	for _, test := range []struct{ name, base, change, findings string }{
		{"an installation", "", source("crds/all.yaml", definition) + widget, ""},
		{"an installation with a template", "", source("templates/crd.yaml", definition) + widget, "refusal RefusedByTool Widget one"},
		{"an upgrade", web, source("crds/all.yaml", definition) + web + widget, "refusal RefusedByTool Widget one"},
		{"a template moves there", source("templates/crd.yaml", definition) + web, source("crds/all.yaml", definition) + web,
			"warning DataDeleted CustomResourceDefinition widgets.example.com"},
		{"and back", source("crds/all.yaml", definition) + web, source("templates/crd.yaml", definition) + web,
			"refusal ObjectExists CustomResourceDefinition widgets.example.com"},
		{"a base without comments", definition + deployment("", ""), source("crds/all.yaml", definition) + web, ""},
		{"a removed file", source("crds/all.yaml", definition) + web, web, ""},
		{"a removed template", source("templates/crd.yaml", definition) + web, web, "warning DataDeleted CustomResourceDefinition widgets.example.com"},
	} {
		change, err := forecast.ReadChange("", []byte(test.change), []byte(test.base))
		if err != nil {
			t.Fatal(err)
		}
		change.ApplyWith = "helm"
		report, err := forecast.Preview(running(t, test.base), change, forecast.Options{})
		if err != nil || findingsOf(report) != test.findings {
			t.Errorf("%s: %v\n%s", test.name, err, report)
		}
	}
}

// A dry run sees the old cluster.
func TestRefusalThatTheChangeRemoves(t *testing.T) {
	const overQuota = `persistentvolumeclaims "data" is forbidden: exceeded quota: all, requested: persistentvolumeclaims=1`
	const denied = `persistentvolumeclaims "data" is forbidden: ValidatingAdmissionPolicy 'sizes' with binding 'everywhere' denied request`
	policy := func(expression string) string {
		return object("admissionregistration.k8s.io/v1", "ValidatingAdmissionPolicy", "name: sizes", "spec: {validations: [{expression: '"+expression+"'}]}")
	}
	const refused = "refusal Refused PersistentVolumeClaim data"
	data := claim("data", "")
	for _, test := range []struct{ name, tool, base, change, refusal, findings, says string }{
		{"a quota grows", "helm", quota("0"), quota("1") + data, overQuota, "", ""},
		{"a quota stays", "helm", quota("0"), quota("0") + data, overQuota, refused, ""},
		{"a quota grows too little", "helm", quota("0"), quota("1") + claim("cache", "") + data, overQuota, refused, "exceeded quota"},
		{"a policy changes first", "kubectl", policy("false"), policy("true") + data, denied, "", "the change modifies the cause"},
		{"a policy changes later", "helm", policy("false"), policy("true") + data, denied, refused, ""},
		{"a policy is pruned first", "argocd", policy("false"), data, denied, "", "the change modifies the cause"},
	} {
		change := forecast.Change{Manifests: manifestsOf(t, test.change), Previous: manifestsOf(t, test.base), ApplyWith: test.tool}
		change.Refused = map[plan.Ref]string{plan.RefTo(manifestsOf(t, data)[0]): test.refusal}
		report, err := forecast.Preview(running(t, test.base), change, forecast.Options{})
		if err != nil || findingsOf(report) != test.findings || !strings.Contains(report.String(), test.says) {
			t.Errorf("%s: %v\n%s", test.name, err, report)
		}
	}
}

// The live objects show who owns them and their fields.
func TestOwners(t *testing.T) {
	const marks = "labels: {app.kubernetes.io/managed-by: Helm}, annotations: {meta.helm.sh/release-namespace: default, meta.helm.sh/release-name: "
	managed := func(manager, operation, fields string) string {
		return "managedFields: [{manager: " + manager + ", operation: " + operation + ", fieldsType: FieldsV1, fieldsV1: {" + fields + "}}]"
	}
	settings := func(name, metadata, value string) string {
		return object("v1", "ConfigMap", "name: "+name+", "+metadata, "data: {level: "+value+"}")
	}
	own := settings("own", "uid: a, "+marks+"shop}, "+managed("helm", "Apply", ""), "info")
	const level = "'f:data': {'f:level': {}}"
	const stamp = "'f:metadata': {'f:annotations': {'f:meta.helm.sh/release-name': {}}}"
	markedBy := func(manager, operation, release string) string {
		return settings("flags", "uid: b, "+marks+release+"}, "+managed(manager, operation, stamp), "info")
	}
	for _, test := range []struct{ name, tool, live, findings string }{
		{"made by hand", "helm", settings("flags", "uid: b", "info"), "refusal ObjectExists ConfigMap flags"},
		{"of another release", "helm", settings("flags", "uid: b, "+marks+"other}", "info"), "refusal ObjectExists ConfigMap flags"},
		{"of this release", "helm", settings("flags", "uid: b, "+marks+"shop}", "info"), ""},
		{"adopted from Helm", "helm,take-ownership", markedBy("helm", "Apply", "other"), ""},
		{"adopted from a backup", "helm,take-ownership", markedBy("velero", "Update", "other"), "warning RefusedByTool ConfigMap flags"},
		{"from a backup of this release", "helm,take-ownership", markedBy("velero", "Update", "shop"), ""},
		{"adopted by force", "helm,take-ownership,force-conflicts", markedBy("velero", "Update", "other"), ""},
		{"edited by hand", "helm", settings("flags", "uid: b, "+marks+"shop}, "+managed("kubectl-edit", "Update", level), "info"),
			"refusal FieldConflict ConfigMap flags"},
		{"to the same value", "helm", settings("flags", "uid: b, "+marks+"shop}, "+managed("kubectl-edit", "Update", level), "debug"), ""},
		{"and forced", "helm,force-conflicts", settings("flags", "uid: b, "+marks+"shop}, "+managed("kubectl-edit", "Update", level), "info"), ""},
	} {
		cluster, err := snapshot.Read([]byte(own + test.live))
		if err != nil {
			t.Fatal(err)
		}
		previous := settings("own", "", "info")
		change := forecast.Change{Manifests: manifestsOf(t, previous+settings("flags", "", "debug")), Previous: manifestsOf(t, previous), ApplyWith: test.tool}
		report, err := forecast.Preview(cluster, change, forecast.Options{})
		if err != nil || findingsOf(report) != test.findings {
			t.Errorf("%s: %v\n%s", test.name, err, report)
		}
	}
}
