package check

import (
	"cmp"
	"fmt"
	"maps"
	"net/netip"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/input/release"
	"github.com/kubeplan/kubeplan/internal/kube/endpoints"
	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/internal/text"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/finding"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/play"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/timeline"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/words"
	"github.com/kubeplan/kubeplan/plan/snapshot"
)

// serviceCheck follows the Services and Ingresses through a change or a drain. What had no ready
// endpoint before is no finding: the change cannot have broken it.
type serviceCheck struct {
	timeline.History
	members      map[string][]*play.Outcome // by namespace
	minAvailable *intstr.IntOrString
	isDrain      bool
	// unsimulated are the new objects of the change that may bring pods: custom resources and pods.
	unsimulated []*unstructured.Unstructured
	// lacksPods says that the input does not show the pods of the namespace that is checked.
	lacksPods bool

	found    finding.List
	followed []Followed
	isLost   map[plan.Ref]bool // by release.Key: the objects that lose all endpoints
}

// Followed is the traffic of a Service or of a path of an Ingress.
type Followed struct {
	Object plan.Ref
	timeline.Traffic
	Behind []*play.Outcome // the workloads whose pods are endpoints at any time
}

// checkServices reports the Services and Ingresses that lose their endpoints, temporarily or
// permanently.
func checkServices(p *change) finding.List { return p.services.found }

// followServices follows the Services and Ingresses through a change.
func followServices(p *change) *serviceCheck {
	c := &serviceCheck{isLost: map[plan.Ref]bool{}, History: p.Main, minAvailable: p.MinAvailable}
	for _, m := range p.Rollouts {
		c.addMember(m.Outcome)
	}
	for _, step := range p.Release.Steps {
		mayMakePods := !kinds.IsBuiltIn(step.Ref) || step.Ref.Kind == "Pod" || step.Ref.Kind == "ReplicationController"
		if mayMakePods && !step.IsHook && step.Previous == nil {
			c.unsimulated = append(c.unsimulated, step.Manifest)
		}
	}
	for _, namespace := range p.Namespaces() {
		c.lacksPods = p.LacksPods(namespace)
		c.checkServicesIn(namespace)
		isAbsent := func(ref plan.Ref) bool { return p.Deleted[release.Key(ref)] || p.HasAll("Service", namespace) }
		c.followRules(rulesOf(p.before.routes(namespace)...), routingOf(p.after.routes(namespace)), isAbsent)
	}
	return c
}

func (c *serviceCheck) addMember(m *play.Outcome) {
	if c.members == nil {
		c.members = map[string][]*play.Outcome{}
	}
	c.members[m.Ref.Namespace] = append(c.members[m.Ref.Namespace], m)
}

func serviceIn(cluster *snapshot.Cluster, namespace, name string) *corev1.Service {
	service, _ := cluster.Find(plan.Ref{Kind: "Service", Namespace: namespace, Name: name}).(*corev1.Service)
	return service
}

func (c *serviceCheck) checkServicesIn(namespace string) {
	for _, old := range objects.List[*corev1.Service](c.Before, namespace) {
		// A deleted Service is in the list of removed objects. Others keep the endpoints of a
		// Service without a selector.
		service := serviceIn(c.After, namespace, old.Name)
		if service == nil || !endpoints.HasSelector(old) || !endpoints.HasSelector(service) {
			continue
		}
		var all []timeline.Traffic
		isChanged := !maps.Equal(old.Spec.Selector, service.Spec.Selector)
		for _, from := range routesOf(old) {
			to, exists := successor(from, service)
			if !exists || from.Port != nil && to.Port != nil && from.Port.Port != to.Port.Port {
				if c.Traffic(from, from).Before > 0 {
					c.found.Add(finding.Note, reasons.ServicePortRemoved, plan.RefTo(old),
						"the change removes port %d from the Service, so clients that use this port will fail", from.Port.Port)
				}
			}
			if exists {
				all = append(all, c.Traffic(from, to))
				isChanged = isChanged || from.Port != nil && to.Port != nil && targetOf(*from.Port) != targetOf(*to.Port)
			}
		}
		// Ports usually have the same pods. Then the Service as a whole is meant.
		isAlike := !slices.ContainsFunc(all, func(t timeline.Traffic) bool {
			return t.Before != all[0].Before || !slices.Equal(t.Levels, all[0].Levels)
		})
		for i, t := range all {
			switch {
			case isAlike && i == 0:
				c.judge(t, plan.RefTo(service), "the Service", isChanged)
			case !isAlike:
				c.judge(t, plan.RefTo(service), fmt.Sprintf("port %d of the Service", t.Port.Port), isChanged)
			}
		}
	}
}

func routesOf(service *corev1.Service) (routes []timeline.Route) {
	if endpoints.IsHeadless(service) {
		return []timeline.Route{{Service: service}}
	}
	for i := range service.Spec.Ports {
		routes = append(routes, timeline.Route{Service: service, Port: &service.Spec.Ports[i]})
	}
	return routes
}

// successor returns the port of the new Service with the same number, or else with the same name.
func successor(from timeline.Route, service *corev1.Service) (to timeline.Route, exists bool) {
	if from.Port == nil || endpoints.IsHeadless(service) {
		return timeline.Route{Service: service}, true
	}
	at := slices.IndexFunc(service.Spec.Ports, func(p corev1.ServicePort) bool {
		return p.Port == from.Port.Port && endpoints.Protocol(p.Protocol) == endpoints.Protocol(from.Port.Protocol)
	})
	if at < 0 {
		at = slices.IndexFunc(service.Spec.Ports, func(p corev1.ServicePort) bool { return p.Name == from.Port.Name })
	}
	if at < 0 {
		return timeline.Route{}, false
	}
	return timeline.Route{Service: service, Port: &service.Spec.Ports[at]}, true
}

func targetOf(port corev1.ServicePort) string {
	return fmt.Sprintf("%s/%s", cmp.Or(port.TargetPort.StrVal, fmt.Sprint(cmp.Or(port.TargetPort.IntVal, port.Port))), endpoints.Protocol(port.Protocol))
}

// judge adds the findings about the traffic of a Service or an Ingress. isChanged says that the
// change has changed the route itself, and not only the pods.
func (c *serviceCheck) judge(t timeline.Traffic, object plan.Ref, subject string, isChanged bool) {
	if isChanged {
		c.noteUnreadPods(object)
	}
	if t.Before == 0 || t.IsSteady() {
		return
	}
	behind := generic.Filter(c.members[t.Service.Namespace], func(m *play.Outcome) bool { return isBehind(m, t) })
	if unknown := c.unknownAbout(t, behind); unknown != "" {
		c.found.NotChecked("whether %s keeps its ready endpoints. %s", object, unknown)
		return
	}
	c.followed = append(c.followed, Followed{object, t, behind})
	start := "the change is applied"
	if c.isDrain {
		start = "the drain starts"
	}
	var spans []string
	for _, gap := range t.Gaps() {
		if from, to := words.Roughly(gap[0]), words.Roughly(gap[1]); from == to {
			spans = append(spans, "for a moment, about "+from)
		} else {
			spans = append(spans, fmt.Sprintf("from %s to %s", from, to))
		}
	}
	// If the same route leads to the same workloads, the gap is their downtime, which has a
	// finding.
	// A changed route adds nothing to a time in which all its workloads are down anyway.
	isCovered := len(t.Gaps()) == 1 && !slices.ContainsFunc(behind, func(m *play.Outcome) bool {
		return m.Outage < t.Gaps()[0][1]-t.Gaps()[0][0]
	})
	isDowntime := c.isDrain || (!isChanged || isCovered) && len(behind) > 0 && !slices.ContainsFunc(behind, func(m *play.Outcome) bool { return m.Before() == nil })
	switch {
	case t.Last().Ready == 0:
		when := "as soon as " + start
		if after := t.Last().After; after >= time.Second {
			when = fmt.Sprintf("about %s after %s", words.Roughly(after), start)
		}
		c.isLost[release.Key(object)] = true
		f := c.found.Add(finding.Failure, reasons.EndpointsLost, object, "%s loses %s %s, because ", subject, allEndpoints(t.Before), when)
		if at := slices.IndexFunc(behind, isScaledToZero); at >= 0 {
			f.Message += fmt.Sprintf("%s is scaled to 0 replicas", behind[at].Ref)
			f.Fix = "If that is intended, accept this finding with --accept EndpointsLost. Otherwise keep a replica."
		} else {
			c.explainLoss(t, f)
		}
		return
	case spans != nil && !isDowntime:
		c.found.Add(finding.Warning, reasons.EndpointsInterrupted, object, "%s has no ready endpoint %s after %s%s", subject, words.Some(spans), start, c.whyInterrupted(t))
	case spans != nil && t.Port != nil: // a headless Service usually has a sibling that says the same
		c.found.Add(finding.Note, reasons.EndpointsInterrupted, object, "%s has no ready endpoint %s after %s", subject, words.Some(spans), start)
	}
	if c.minAvailable != nil {
		least, _ := intstr.GetScaledValueFromIntOrPercent(c.minAvailable, min(t.Before, t.Last().Ready), true) // package forecast has checked it
		if t.Before >= least && t.Lowest() < least && !slices.ContainsFunc(behind, func(m *play.Outcome) bool { return !m.IsBatch() && !m.Keeps(least) }) {
			f := c.found.Add(finding.Failure, reasons.MinAvailableViolated, object,
				"%s has %s at the lowest point, but --min-available is %s", subject, text.Count(t.Lowest(), "ready endpoint"), c.minAvailable)
			if entry, _ := reasons.Find(reasons.EndpointsInterrupted); !isDowntime {
				f.Fix = entry.Fix
			}
		}
	}
}

// noteUnreadPods says that a changed route could not be followed to its pods.
func (c *serviceCheck) noteUnreadPods(object plan.Ref) {
	if c.lacksPods {
		c.found.NotChecked("whether %s keeps its ready endpoints (the input has no Pods of this namespace). To check this, add pods to kubectl get", object)
	}
}

// allEndpoints names the ready endpoints that a route loses.
func allEndpoints(number int) string {
	if number == 1 {
		return "its only ready endpoint"
	}
	return fmt.Sprintf("all of its %d ready endpoints", number)
}

// isBehind reports whether pods of a workload in the same namespace are endpoints at any time.
func isBehind(m *play.Outcome, t timeline.Traffic) bool {
	return slices.ContainsFunc(m.Lives, func(l timeline.Life) bool { return t.Pods[l.Pod] })
}

// unknownAbout says why the simulation cannot tell what becomes of the endpoints.
func (c *serviceCheck) unknownAbout(t timeline.Traffic, behind []*play.Outcome) string {
	switch {
	case t.Lowest() >= min(t.Before, t.Last().Ready) && t.Last().Ready > 0:
		return ""
	case slices.ContainsFunc(behind, func(m *play.Outcome) bool { return m.IsCutOff }):
		return "The simulation ends early"
	case len(generic.Filter(behind, takesTurns)) > 1:
		return "Steering updates its StatefulSets one after the other, which the forecast does not simulate"
	case c.DependsOnOthers(t.Route):
		return "The endpoints depend on a label or a port that another controller adds to the pods"
	}
	for _, obj := range c.unsimulated {
		// Operators usually label the pods of a custom resource with its name.
		own, _, _ := unstructured.NestedStringMap(obj.Object, "spec", "template", "metadata", "labels")
		if obj.GetKind() == "Pod" {
			own = obj.GetLabels()
		}
		isNamed := obj.GetKind() != "Pod" && slices.Contains(slices.Collect(maps.Values(t.Service.Spec.Selector)), obj.GetName()) && own == nil &&
			!strings.HasSuffix(obj.GetKind(), "Monitor")
		if t.Last().Ready == 0 && (endpoints.Selects(t.Service, own) || isNamed && t.Levels[0].Ready == 0) {
			return fmt.Sprintf("The endpoints may be pods of %s, which is not simulated", plan.RefTo(obj))
		}
	}
	return ""
}

// explainLoss adds to a finding which part of a route no longer leads to pods.
func (c *serviceCheck) explainLoss(t timeline.Traffic, f *finding.Finding) {
	var selected []*corev1.Pod
	for _, pod := range objects.List[*corev1.Pod](c.After, t.Service.Namespace) {
		if endpoints.Selects(t.Service, pod.Labels) && pod.DeletionTimestamp == nil {
			selected = append(selected, pod)
		}
	}
	hasPort := func(pod *corev1.Pod) bool {
		_, exists := endpoints.TargetPort(*t.Port, &pod.Spec)
		return exists
	}
	switch {
	case len(selected) == 0:
		f.Message += fmt.Sprintf("no pod has the labels of the selector (%s)", labels.Set(t.Service.Spec.Selector))
	case t.Port != nil && !slices.ContainsFunc(selected, hasPort):
		f.Message += "no container declares the targetPort " + targetOf(*t.Port)
	default:
		f.Message += "the selected pods are not ready"
		f.Fix = "Correct the workload of these pods."
	}
}

// whyInterrupted continues the sentence about a gap that begins with the new Service.
func (c *serviceCheck) whyInterrupted(t timeline.Traffic) string {
	for _, pod := range c.Before.List("Pod", t.Service.Namespace) {
		if t.Pods[pod.GetName()] && t.Levels[0].Ready == 0 {
			if !endpoints.Selects(t.Service, pod.GetLabels()) {
				return ", because the new selector does not match the old pods"
			}
			if t.Port != nil && !t.Reaches(pod) && (timeline.Route{Service: t.Service}).Reaches(pod) {
				return ", because the old pods do not declare the new targetPort " + targetOf(*t.Port)
			}
		}
	}
	return ""
}

func takesTurns(m *play.Outcome) bool {
	return m.Steering != nil && m.Steering.HasPeers && m.HasNewPods
}

func isScaledToZero(m *play.Outcome) bool {
	return objects.Replicas(m.Object()) == 0
}

// checkAddresses finds a Service that loses its load balancer. A new one usually has another
// address.
func checkAddresses(p *change) (found finding.List) {
	for _, old := range p.oldServices() {
		const effect = "so its load balancer is deleted. A new load balancer usually gets another address"
		switch service := serviceIn(p.Current, old.Namespace, old.Name); {
		case old.Spec.Type != corev1.ServiceTypeLoadBalancer:
		case slices.ContainsFunc(p.Current.List("Service", old.Namespace), takesAddressOf(old)):
		case service == nil:
			found.Add(finding.Warning, reasons.LoadBalancerDeleted, plan.RefTo(old), "the change deletes the Service, "+effect)
		case service.Spec.Type != old.Spec.Type:
			found.Add(finding.Warning, reasons.LoadBalancerDeleted, plan.RefTo(old),
				"the type changes to %s, "+effect, cmp.Or(service.Spec.Type, corev1.ServiceTypeClusterIP))
		}
	}
	return found
}

// takesAddressOf returns a test for a load balancer that asks for the same IP address as an old
// one, in its spec or in an annotation.
func takesAddressOf(old *corev1.Service) func(plan.Object) bool {
	addresses := func(service *corev1.Service) []string {
		values := append(slices.Collect(maps.Values(service.Annotations)), service.Spec.LoadBalancerIP)
		return slices.DeleteFunc(values, func(value string) bool {
			first, _, _ := strings.Cut(value, ",")
			_, err := netip.ParseAddr(first)
			return err != nil
		})
	}
	return func(obj plan.Object) bool {
		service, isService := obj.(*corev1.Service)
		return isService && service.Spec.Type == corev1.ServiceTypeLoadBalancer &&
			sets.New(addresses(service)...).HasAny(addresses(old)...)
	}
}
