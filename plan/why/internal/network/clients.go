package network

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/kube/endpoints"
	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/internal/kube/references"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/why/internal/finding"
	"github.com/kubeplan/kubeplan/plan/why/internal/fix"
	"github.com/kubeplan/kubeplan/plan/why/internal/subject"
	"github.com/kubeplan/kubeplan/plan/why/internal/words"
)

// WhyRouteFails says what is wrong with an Ingress or a route that leads to a Service.
func WhyRouteFails(cluster *subject.Cluster, service *corev1.Service) *finding.Finding {
	type routesIn string
	routes := subject.Memo(cluster, routesIn(service.Namespace), func() []plan.Object {
		return generic.Filter(cluster.List("", service.Namespace), IsRoute)
	})
	for _, obj := range routes {
		for _, route := range RoutesOf(cluster, obj) {
			if route.To.Name == service.Name && route.To.Namespace == service.Namespace {
				if found := cmp.Or(route.WhyMisrouted(), cluster.Trouble(obj)); found != nil {
					return found
				}
			}
		}
	}
	return nil
}

// WhyMisdirected says that the traffic of a Service goes where nothing answers: to the pods of a
// Job beside those that serve, or to a port that is bound to the loopback address.
func WhyMisdirected(cluster *subject.Cluster, service *corev1.Service) *finding.Finding {
	s := PathOf(cluster, service)
	isBatch := func(b Backend) bool {
		return objects.RunsToEnd(&b.template.Spec)
	}
	jobs := generic.Filter(s.Behind, func(b Backend) bool {
		return isBatch(b) && len(b.pods) > 0 && len(endpoints.ContainerPorts(&b.template.Spec)) == 0
	})
	if len(jobs) > 0 && slices.ContainsFunc(s.Behind, func(b Backend) bool { return !isBatch(b) }) {
		return &finding.Finding{
			Reason: reasons.TargetPortNotFound,
			Cause:  fmt.Sprintf("Service %s also selects the pods of %s, which declare no port", service.Name, jobs[0]),
			Object: plan.RefTo(jobs[0].Object),
			Fixes: fix.Look(service.Namespace, "get pods --show-labels").
				With("shows the labels. Give those pods other labels, or narrow the selector of the Service"),
		}
	}
	for _, endpoint := range endpoints.Of(service, s.Selected) {
		if len(endpoint.Ports) == 1 && len(endpoint.Pod.Spec.Containers) == 1 { // a proxy beside it may forward
			if setting := loopback(endpoint.Pod.Spec.Containers[0],
				strconv.Itoa(int(endpoint.Ports[0].Number))); setting != "" {
				return &finding.Finding{
					Reason: reasons.TargetPortNotFound,
					Cause: fmt.Sprintf("the pods of Service %s listen only on the loopback address: %s",
						service.Name, setting),
					Object: plan.RefTo(endpoint.Pod),
					Fixes:  cluster.Examine(endpoint.Pod).Correct("make the program listen on 0.0.0.0"),
				}
			}
		}
	}
	return nil
}

// loopback returns the argument or the variable that binds a port to the loopback address, or "".
func loopback(c corev1.Container, port string) string {
	words := slices.Concat(c.Command, c.Args)
	for _, variable := range c.Env {
		words = append(words, variable.Name+"="+variable.Value)
	}
	for _, word := range words {
		if strings.HasSuffix(word, ":"+port) && bindsLoopback.MatchString(word) {
			return word
		}
	}
	return ""
}

var bindsLoopback = regexp.MustCompile(`(?i)^[\w.-]*(?:bind|listen|metrics-addr)[\w.-]*=(?:\w+://)?(?:127\.0\.0\.1|localhost):\d+$`)

// WhyNoAddress says that a Service of the type LoadBalancer has no external address.
func WhyNoAddress(cluster *subject.Cluster, service *corev1.Service) *finding.Finding {
	if service.Spec.Type != corev1.ServiceTypeLoadBalancer ||
		len(service.Status.LoadBalancer.Ingress)+len(service.Spec.ExternalIPs) > 0 ||
		service.CreationTimestamp.IsZero() {
		return nil
	}
	found := &finding.Finding{
		Reason: reasons.LoadBalancerPending,
		Cause:  fmt.Sprintf("the external IP of Service %s is pending", service.Name),
		Object: plan.RefTo(service),
		Fixes: fix.Look(service.Namespace, "describe service %s", service.Name).
			With("check that the cluster has a load balancer controller"),
		Transient: cluster.Since(service.CreationTimestamp.Time) < subject.Late,
	}
	if warnings := cluster.Warnings(service, time.Time{}); len(warnings) > 0 {
		found.Cause += words.SayingBrief(warnings[0].Message)
		found.Detail = words.Reported(warnings[0].Message)
		found.Transient = false
		found.Fixes[0].Note = ""
	} else if !found.Transient {
		found.Add("no load balancer controller has assigned an address")
	}
	return found
}

// RoutesOf returns the ways in which an Ingress or a route sends traffic to Services.
func RoutesOf(cluster *subject.Cluster, obj plan.Object) (routes []Route) {
	if !IsRoute(obj) {
		return nil
	}
	for _, r := range references.Of(obj) {
		if r.To.Kind == "Service" {
			service, _ := cluster.Get(r.To).(*corev1.Service)
			routes = append(routes, Route{r, cluster, obj, service})
		}
	}
	return routes
}

// Route is a reference with which an Ingress or a route of the Gateway API sends traffic to a
// Service.
type Route struct {
	references.Reference
	Cluster *subject.Cluster
	From    plan.Object
	Service *corev1.Service // nil if it is not in the input
}

// WhyMisrouted says that the route names a Service or a port that does not exist.
func (r Route) WhyMisrouted() *finding.Finding {
	ref := plan.RefTo(r.From)
	found := &finding.Finding{
		Reason: reasons.BackendNotFound,
		Object: ref,
		Fixes:  fix.Edit(ref).With("correct the backend"),
	}
	switch state := r.Resolve(r.Cluster); {
	case state == references.NotFound && r.Cluster.Lists("Service", r.To.Namespace):
		found.Cause = fmt.Sprintf("%s %s routes to Service %s, which does not exist", ref.Kind, ref.Name, r.To.Name)
		if meant := similarService(r.Cluster, r.To); meant != "" {
			found.Add("Service %s has a similar name", meant)
		}
	case state == references.NoSuchPort && len(r.Service.Spec.Ports) > 0:
		found.Cause = fmt.Sprintf("%s %s routes to port %s, but Service %s has only %s",
			ref.Kind, ref.Name, r.Port, r.To.Name, words.Named("port", portsOf(r.Service)))
	default:
		return nil
	}
	return found
}

// WhyPortFails says that the routed port of the Service leads to no container. The other ports do
// not matter for the route.
func (r Route) WhyPortFails() *finding.Finding {
	if r.Service == nil {
		return nil
	}
	routed := r.Service.DeepCopy()
	if port := r.ServicePort(r.Service); port != nil {
		routed.Spec.Ports = []corev1.ServicePort{*port}
	}
	found, _ := PathOf(r.Cluster, routed).WhyWrongPort()
	if found != nil {
		found.Fixes = fix.Look(routed.Namespace, "describe service %s", routed.Name)
	}
	return found.At(r.Service)
}

// WhyBackendUnknown says why the input does not show ready endpoints for a route, although nothing
// is known to be wrong. It is empty if each Service of the route has ready endpoints.
func WhyBackendUnknown(cluster *subject.Cluster, obj plan.Object) string {
	for _, r := range RoutesOf(cluster, obj) {
		if r.Service == nil || !endpoints.HasSelector(r.Service) {
			continue
		}
		s := PathOf(cluster, r.Service)
		if slices.ContainsFunc(s.Selected, pods.IsReady) {
			continue
		}
		if answer := cluster.Explain(plan.RefTo(r.Service)); answer.Verdict != finding.Done || !s.hasPodsInInput() {
			return answer.StatementWithWarnings()
		}
	}
	return ""
}

// WhyNotServed says that an Ingress has a host without paths, or that no controller serves it.
func WhyNotServed(cluster *subject.Cluster, obj plan.Object) *finding.Finding {
	ref := plan.RefTo(obj)
	if ref.Kind != "Ingress" || kinds.IsCustom(ref) {
		return nil
	}
	for _, ingress := range objects.Decoded[*networkingv1.Ingress]([]plan.Object{obj}) {
		found := &finding.Finding{
			Reason: reasons.BackendNotFound,
			Fixes:  fix.Edit(ref),
		}
		for _, rule := range ingress.Spec.Rules {
			if rule.HTTP == nil && ingress.Spec.DefaultBackend == nil {
				found.Cause = fmt.Sprintf("the rule for host %s has no http paths, so the rule routes no traffic",
					rule.Host)
				return found
			}
		}
		if len(ingress.Status.LoadBalancer.Ingress) == 0 && !ingress.CreationTimestamp.IsZero() {
			if failure := cluster.Trouble(obj); failure != nil {
				failure.Guess = false // the missing address agrees
				return failure
			}
			const annotation = "kubernetes.io/ingress.class"
			class := cmp.Or(generic.Deref(ingress.Spec.IngressClassName, ""), ingress.Annotations[annotation])
			found.Reason, found.Cause = reasons.LoadBalancerPending, "no controller has given the Ingress an address"
			found.Add("the ingress class is %s", cmp.Or(class, "not set"))
			// Some controllers serve an Ingress, and never publish an address.
			lacksClass := class != "" && cluster.Lists("IngressClass", "") &&
				cluster.Get(plan.Ref{Kind: "IngressClass", Name: class}) == nil
			found.Guess = !lacksClass && !publishesAddresses(cluster, class)
			for _, key := range slices.Sorted(maps.Keys(ingress.Annotations)) {
				if class == "" && strings.Contains(key, "ingress.class") {
					found.Add("the annotation %s may be a misspelling of %s", key, annotation)
					found.Guess = false
				}
			}
			found.Fixes = fix.Look("", "get ingressclasses").
				With("check that the controller of this class is running. Some controllers never publish an address")
			found.Transient = cluster.Since(ingress.CreationTimestamp.Time) < subject.Late
			return found
		}
	}
	return nil
}

// WhyOnlyLocal says that a Service takes traffic from outside only on some nodes. That is fine if
// the load balancer checks the health of the nodes.
func WhyOnlyLocal(cluster *subject.Cluster, service *corev1.Service) string {
	policy := ""
	if service.Spec.ExternalTrafficPolicy == corev1.ServiceExternalTrafficPolicyLocal {
		policy = "externalTrafficPolicy"
	} else if generic.Deref(service.Spec.InternalTrafficPolicy, "") == corev1.ServiceInternalTrafficPolicyLocal {
		policy = "internalTrafficPolicy"
	} else {
		return ""
	}
	with := map[string]bool{}
	for _, endpoint := range endpoints.Of(service,
		objects.List[*corev1.Pod](cluster, service.Namespace)) {
		with[endpoint.Pod.Spec.NodeName] = with[endpoint.Pod.Spec.NodeName] || endpoint.Ready
	}
	without := generic.Filter(cluster.List("Node", ""), func(node plan.Object) bool { return !with[node.GetName()] })
	if len(without) == 0 {
		return ""
	}
	return fmt.Sprintf("%s is Local, so nodes without a ready pod drop the traffic of the Service: %s",
		policy, words.List(words.NamesOf(without)))
}

// WhyIsolated says that NetworkPolicies admit no traffic to any port of a Service, from anywhere.
// Policies that admit only some clients may be right.
func WhyIsolated(cluster *subject.Cluster, service *corev1.Service) (found *finding.Finding) {
	if len(cluster.List("NetworkPolicy", service.Namespace)) == 0 {
		return nil
	}
	for _, port := range references.Of(service) {
		blocking := port.Blocking(cluster)
		if len(blocking) == 0 {
			return nil
		}
		if found == nil {
			found = isolatedBy(blocking[0], fmt.Sprintf("allows no traffic to port %s of the pods", port.Port))
		}
	}
	return found
}

func isolatedBy(policy *networkingv1.NetworkPolicy, what string) *finding.Finding {
	ref := kinds.Ref("NetworkPolicy", policy.Namespace, policy.Name) // plan.RefTo does not know this Go type
	ref.UID = policy.UID
	return &finding.Finding{
		Reason: reasons.NetworkPolicyBlocks,
		Cause:  fmt.Sprintf("NetworkPolicy %s %s", policy.Name, what),
		Object: ref,
		Fixes:  fix.Look(policy.Namespace, "describe networkpolicy %s", policy.Name),
	}
}

// AddPolicy names the NetworkPolicy of a container whose connections time out. A policy drops
// packets, so a refused connection has another cause.
func AddPolicy(p subject.Pod, found *finding.Finding) {
	last := words.LastWords(found.Log)
	if !found.IsSymptom() || !isDropped.MatchString(last) {
		return
	}
	pod := &corev1.PodTemplateSpec{ObjectMeta: p.ObjectMeta, Spec: p.Spec}
	policies := references.Policies(p.Cluster, p.Namespace, pod, networkingv1.PolicyTypeEgress)
	if len(policies) > 0 {
		policy := isolatedBy(policies[0], "restricts the egress of the pod")
		found.Add("%s", policy.Cause)
		found.Fixes = found.Fixes.Then(policy.Fixes)
	}
}

var isDropped = regexp.MustCompile(`(?i)time(?:d )?out|EAI_AGAIN|temporary failure in name resolution`)

// IsRoute reports whether an object is an Ingress, or a route of the Gateway API.
func IsRoute(obj plan.Object) bool {
	kind := plan.KindOf(obj).Kind
	return kind == "Ingress" || strings.HasSuffix(kind, "Route")
}

// ServicesOfRoute returns the known Services to which an object sends traffic.
func ServicesOfRoute(cluster *subject.Cluster, obj plan.Object) (services []*corev1.Service) {
	for _, r := range RoutesOf(cluster, obj) {
		if r.Service != nil {
			services = append(services, r.Service)
		}
	}
	return services
}

// publishesAddresses reports whether an Ingress of a class has an address.
func publishesAddresses(cluster *subject.Cluster, class string) bool {
	return slices.ContainsFunc(objects.Decoded[*networkingv1.Ingress](cluster.List("Ingress", "")),
		func(other *networkingv1.Ingress) bool {
			return generic.Deref(other.Spec.IngressClassName, "") == class && len(other.Status.LoadBalancer.Ingress) > 0
		})
}
