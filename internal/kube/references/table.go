package references

import (
	"cmp"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/plan"
)

// row is a field that names something.
type row struct {
	kinds []string
	path  string // it passes through lists
	place string
	// read returns what a value of the field names. It may add to the place.
	read func(r Reference, value, root node) []Reference
}

const gatewayAPI, prometheusAPI = "gateway.networking.k8s.io", "monitoring.coreos.com"

var (
	routes   = []string{"HTTPRoute", "GRPCRoute", "TLSRoute", "TCPRoute", "UDPRoute"}
	webhooks = []string{"MutatingWebhookConfiguration", "ValidatingWebhookConfiguration"}
	bindings = []string{"RoleBinding", "ClusterRoleBinding"}
	running  = []string{"Deployment", "StatefulSet", "DaemonSet"}
)

// These are places in an Ingress. A space, the host and the path follow IngressPath.
const DefaultBackend, IngressPath = "the default backend", "the path"

var table = []row{
	{[]string{"Service"}, "spec.ports", "port", targetPort},
	{[]string{"Ingress"}, "spec.defaultBackend.service", DefaultBackend, ingressBackend},
	{[]string{"Ingress"}, "spec.rules", IngressPath, ingressPaths},
	{[]string{"Ingress"}, "spec.tls.secretName", "the TLS certificate", named("Secret")},
	{[]string{"Ingress"}, "spec.ingressClassName", "the class", named("IngressClass")},
	{routes, "spec.rules.backendRefs", "the backend", routeBackend},
	{webhooks, "webhooks", "the webhook", webhook},
	{[]string{"APIService"}, "spec.service", "the API", httpsService},
	{[]string{"CustomResourceDefinition"}, "spec.conversion.webhook.clientConfig.service", "the conversion webhook", httpsService},
	{[]string{"NetworkPolicy"}, "spec.podSelector", "the policy", selectedPods},
	{[]string{"NetworkPolicy"}, "spec.ingress.ports", "the rule for port", policyPort},
	{[]string{"PodDisruptionBudget"}, "spec.selector", "the budget", selectedPods},
	{[]string{"HorizontalPodAutoscaler"}, "spec.scaleTargetRef", "the scale target", ofItsKind},
	{[]string{"StatefulSet"}, "spec.serviceName", "the serviceName", named("Service")},
	{running, "spec.template.spec.imagePullSecrets.name", "an image pull secret", named("Secret")},
	{[]string{"ServiceMonitor"}, "spec.endpoints", "the scrape endpoint", scraped("Service")},
	{[]string{"PodMonitor"}, "spec.podMetricsEndpoints", "the scrape endpoint", scraped("Pod")},
	{bindings, "subjects", "the subject", ofItsKind},
	{bindings, "roleRef", "the roleRef", ofItsKind},
}

// Kinds returns the kinds that have references.
func Kinds() (names []string) {
	for _, row := range table {
		names = append(names, row.kinds...)
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// Of returns the references of an object, which may be typed or unstructured.
func Of(obj plan.Object) (found []Reference) {
	from := plan.RefTo(obj)
	from.UID = ""
	if group := kinds.Group(from.APIVersion); !kinds.IsBuiltIn(from) && group != gatewayAPI && group != prometheusAPI {
		return nil
	}
	var root node
	for _, row := range table {
		if !slices.Contains(row.kinds, from.Kind) {
			continue
		}
		if root.value == nil {
			root = nodeOf(obj)
		}
		for _, value := range root.all(row.path) {
			found = append(found, row.read(Reference{From: from, Place: row.place}, value, root)...)
		}
	}
	return found
}

// to returns the reference to a built-in object. A field without a name refers to nothing.
func (r Reference) to(kind, namespace, name string) []Reference {
	r.To = kinds.Ref(kind, cmp.Or(namespace, r.From.Namespace), name)
	if !kinds.IsBuiltIn(r.To) || name == "" && r.Selector == nil {
		return nil
	}
	return []Reference{r}
}

func named(kind string) func(Reference, node, node) []Reference {
	return func(r Reference, name, _ node) []Reference { return r.to(kind, "", name.text("")) }
}

// ofItsKind reads a field with a kind and a name. Users and custom resources are left out.
func ofItsKind(r Reference, ref, _ node) []Reference {
	version := ref.text("apiVersion")
	if version != "" && !kinds.IsBuiltIn(plan.Ref{APIVersion: version, Kind: ref.text("kind")}) {
		return nil
	}
	return r.to(ref.text("kind"), ref.text("namespace"), ref.text("name"))
}

func targetPort(r Reference, port, service node) []Reference {
	selector := labels.Set{}
	pairs, _ := service.first("spec.selector").value.(map[string]any)
	for key, value := range pairs {
		selector[key] = fmt.Sprint(value)
	}
	if len(selector) == 0 || service.text("spec.type") == string(corev1.ServiceTypeExternalName) {
		return nil
	}
	r.Place += " " + cmp.Or(port.text("name"), port.text("port"))
	r.Selector, r.Protocol = labels.SelectorFromValidatedSet(selector), corev1.Protocol(port.text("protocol"))
	r.Port = cmp.Or(port.port("targetPort"), port.port("port"))
	return r.to("Pod", "", "")
}

func ingressPaths(r Reference, rule, root node) (found []Reference) {
	for _, path := range rule.all("http.paths") {
		own := r
		own.Place += " " + rule.text("host") + cmp.Or(path.text("path"), "/")
		found = append(found, ingressBackend(own, path.first("backend.service"), root)...)
	}
	return found
}

func ingressBackend(r Reference, service, _ node) []Reference {
	if service.text("port.name") == "use-annotation" { // the AWS Load Balancer Controller reads an annotation
		return nil
	}
	r.Port = cmp.Or(service.port("port.name"), service.port("port.number"))
	return r.to("Service", "", service.text("name"))
}

func routeBackend(r Reference, backend, _ node) []Reference {
	if backend.text("group") != "" || cmp.Or(backend.text("kind"), "Service") != "Service" {
		return nil
	}
	r.Port = backend.port("port")
	if r.From.Kind == "UDPRoute" {
		r.Protocol = corev1.ProtocolUDP
	}
	return r.to("Service", backend.text("namespace"), backend.text("name"))
}

func webhook(r Reference, hook, root node) []Reference {
	r.Place += " " + hook.text("name")
	return httpsService(r, hook.first("clientConfig.service"), root)
}

func httpsService(r Reference, service, _ node) []Reference {
	r.Port = cmp.Or(service.port("port"), new(intstr.FromInt32(443)))
	return r.to("Service", service.text("namespace"), service.text("name"))
}

func selectedPods(r Reference, selector, _ node) []Reference {
	var typed metav1.LabelSelector
	fields, _ := selector.value.(map[string]any)
	if runtime.DefaultUnstructuredConverter.FromUnstructured(fields, &typed) != nil {
		return nil
	}
	var err error
	if r.Selector, err = metav1.LabelSelectorAsSelector(&typed); err != nil {
		return nil
	}
	return r.to("Pod", "", "")
}

// scraped reads an endpoint of a monitor of the Prometheus operator, which selects Services or pods.
func scraped(kind string) func(Reference, node, node) []Reference {
	return func(r Reference, endpoint, monitor node) []Reference {
		r.Port = endpoint.port("port")
		found := selectedPods(r, monitor.first("spec.selector"), monitor)
		for i := range found {
			found[i].To.Kind = kind
			if monitor.text("spec.namespaceSelector.any") == "true" || monitor.text("spec.namespaceSelector.matchNames") != "" {
				found[i].To.Namespace = "" // all
			}
		}
		return found
	}
}

func policyPort(r Reference, rule, policy node) []Reference {
	r.Port, r.Protocol = rule.port("port"), corev1.Protocol(rule.text("protocol"))
	if r.Port == nil || rule.text("endPort") != "" {
		return nil
	}
	r.Place += " " + r.Port.String()
	for _, other := range policy.all("spec.ingress.ports") {
		if port := other.port("port"); port != nil {
			r.allowed = append(r.allowed, *port)
		}
	}
	return selectedPods(r, policy.first("spec.podSelector"), policy)
}

// node is a value of an object in its JSON form.
type node struct{ value any }

func nodeOf(obj plan.Object) node { return node{objects.Fields(obj)} }

// all returns the values at a path: see [objects.At].
func (n node) all(path string) (found []node) {
	for _, value := range objects.At(n.value, path) {
		found = append(found, node{value})
	}
	return found
}

func (n node) first(path string) node { return append(n.all(path), node{})[0] }

func (n node) text(path string) string {
	if value := n.first(path).value; value != nil {
		return fmt.Sprint(value)
	}
	return ""
}

// port returns nil if the field is not set.
func (n node) port(path string) *intstr.IntOrString {
	if text := n.text(path); text != "" && text != "0" {
		return new(intstr.Parse(text))
	}
	return nil
}
