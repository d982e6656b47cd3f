package references

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/util/yaml"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/snapshot"
)

func object(t *testing.T, apiVersion, kind, rest string) plan.Object {
	t.Helper()
	data, err := yaml.ToJSON(fmt.Appendf(nil, "---\n{apiVersion: %s, kind: %s, metadata: {name: web, namespace: shop}, %s}", apiVersion, kind, rest))
	if err != nil {
		t.Fatal(err)
	}
	obj, err := plan.Decode(data)
	if err != nil {
		t.Fatal(err)
	}
	return obj
}

func TestResolve(t *testing.T) {
	cluster := snapshot.New(time.Time{},
		object(t, "v1", "Service", "spec: {selector: {app: web}, ports: [{name: main, port: 80}]}"),
		object(t, "apps/v1", "Deployment", `spec: {template: {metadata: {labels: {app: web}}, spec: {containers: [
			{name: app, args: ['--metrics=:9090'], env: [{name: CART, value: 'cart:80'}],
			ports: [{name: http, containerPort: 8080}]}]}}}`))
	const network, route, policy = "networking.k8s.io/v1", gatewayAPI + "/v1", "spec: {podSelector: {}, ingress: [{ports: [%s]}]}"
	for _, test := range []struct{ apiVersion, kind, rest, want string }{
		{"v1", "Service", "spec: {selector: {app: web}, ports: [{port: 8080}, {port: 9090}, {port: 1, targetPort: http}]}", ""},
		{"v1", "Service", "spec: {selector: {app: web}, ports: [{port: 80}]}", "port 80: no container of the selected pods declares port 80"},
		{"v1", "Service", "spec: {selector: {app: db}, ports: [{port: 80}]}", "port 80: no pod has the labels of the selector (app=db)"},
		{"serving.knative.dev/v1", "Service", "spec: {selector: {app: db}, ports: [{port: 80}]}", ""},
		{network, "Ingress", "spec: {rules: [{host: a, http: {paths: [{backend: {service: {name: web, port: {name: x}}}}]}}]}",
			"the path a/: Service web has no port x"},
		{route, "HTTPRoute", "spec: {rules: [{backendRefs: [{name: web, port: 80}, {name: b, kind: Backend}, {name: c}]}]}",
			"the backend: Service c does not exist"},
		{"admissionregistration.k8s.io/v1", "ValidatingWebhookConfiguration", "webhooks: [{name: w, clientConfig: {service: {name: web}}}]",
			"the webhook w: Service web has no port 443"},
		{network, "NetworkPolicy", fmt.Sprintf(policy, "{port: old}"), "the rule for port old: no container of the selected pods declares port old"},
		{network, "NetworkPolicy", fmt.Sprintf(policy, "{port: old}, {port: 8080}"), ""},
		{network, "NetworkPolicy", "spec: {podSelector: 5, ingress: [7, {ports: x}]}", ""},
		{"autoscaling/v2", "HorizontalPodAutoscaler", "spec: {scaleTargetRef: {kind: StatefulSet, name: web}}",
			"the scale target: StatefulSet web does not exist"},
		{"rbac.authorization.k8s.io/v1", "RoleBinding", "roleRef: {kind: Role, name: r}, subjects: [{kind: User, name: u}]",
			"the roleRef: Role r does not exist"},
	} {
		var broken []string
		for _, r := range Of(object(t, test.apiVersion, test.kind, test.rest)) {
			if state := r.Resolve(cluster); state != Resolved {
				broken = append(broken, r.Place+": "+r.Explain(state))
			}
		}
		if got := strings.Join(broken, "; "); got != test.want {
			t.Errorf("%s %s:\ngot  %q\nwant %q", test.kind, test.rest, got, test.want)
		}
	}
}
