package check

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/input/release"
	"github.com/kubeplan/kubeplan/internal/kube/endpoints"
	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/internal/kube/references"
	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/finding"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/timeline"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/words"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/world"
	"github.com/kubeplan/kubeplan/plan/snapshot"
)

// followRules follows each host and path that is served before and after the change. isAbsent says
// whether a Service that the input lacks really does not exist.
func (c *serviceCheck) followRules(before []routeRule, after routing, isAbsent func(plan.Ref) bool) {
	isSeen := map[string]bool{} // many paths have the same backend
	for _, old := range before {
		next, _ := after.successorOf(old)
		pair := fmt.Sprint(next.object, old.backend.To, old.backend.Port, next.backend.To, next.backend.Port)
		if old.backend.Port != nil && next.backend.Port != nil && !isSeen[pair] {
			isSeen[pair] = true
			c.checkPath(old.backend, next.backend, isAbsent)
		}
	}
}

func (c *serviceCheck) checkPath(old, backend references.Reference, isAbsent func(plan.Ref) bool) {
	from, to := routeTo(c.Before, old), routeTo(c.After, backend)
	if from.Port == nil || to.Port == nil && backend.From.Kind != "Ingress" { // checkReferences has such a route
		return
	}
	had, ingress := c.Traffic(from, from).Before, backend.From
	switch {
	case to.Service != nil && !endpoints.HasSelector(to.Service):
	case had == 0:
		if backend.To != old.To || backend.Port.String() != old.Port.String() || to.Port == nil {
			c.noteUnreadPods(ingress)
		}
	case to.Service == nil && !isAbsent(backend.To):
		c.found.NotChecked("whether %s exists. %s routes requests to this Service", backend.To, ingress)
	case to.Port == nil:
		c.isLost[release.Key(ingress)] = true
		c.found.Add(finding.Failure, reasons.EndpointsLost, ingress,
			"%s loses %s, because %s", backend.Place, allEndpoints(had), backend.Explain(backend.Resolve(c.After)))
	default:
		// If the path stays on its port, the Service has the finding.
		if same, _ := successor(from, to.Service); backend.To != old.To || same.Port != nil && same.Port != to.Port || same.Service == nil {
			c.judge(c.Traffic(from, to), ingress, backend.Place, true)
		}
	}
}

// routeTo returns a route without a Service or without a port if that does not exist.
func routeTo(cluster *snapshot.Cluster, backend references.Reference) timeline.Route {
	r := timeline.Route{Service: serviceIn(cluster, backend.To.Namespace, backend.To.Name)}
	if r.Service != nil {
		r.Port = backend.ServicePort(r.Service)
	}
	return r
}

// checkHosts finds the hosts and paths that lose their rule.
func checkHosts(p *change) (found finding.List) {
	after := routingOf(p.after.routes(p.Namespaces()...))
	for _, route := range p.before.routes(p.Namespaces()...) {
		var hosts, losses []string
		for _, old := range rulesOf(route) {
			next, isServed := after.successorOf(old)
			isWider, requests := next.host != old.host || next.path != old.path, cmp.Or(old.host+old.path, "other paths")
			switch {
			case isWider && next.backend.Port != nil && next.backend.To != old.backend.To:
				losses = append(losses, fmt.Sprintf("a wider rule now sends requests for %s to %s", requests, next.backend.To))
			case isServed || p.mayTakeOver(old.host):
				continue
			case len(after.forHost(old.host)) == 0:
				hosts = append(hosts, cmp.Or(old.host, "requests for other hosts"))
			default:
				losses = append(losses, "no rule matches all requests for "+requests+" any more")
			}
		}
		if hosts != nil {
			found.Add(finding.Warning, reasons.HostRemoved, plan.RefTo(route),
				"after the change, no Ingress or route in the input serves %s", words.Some(generic.Distinct(hosts)))
		}
		if losses != nil {
			found.Add(finding.Note, reasons.SettingRestricted, plan.RefTo(route), "%s", words.Some(losses))
		}
	}
	return found
}

// mayTakeOver reports whether a changed custom resource of an unknown kind names a host.
func (p *change) mayTakeOver(host string) bool {
	return host != "" && slices.ContainsFunc(p.Release.Steps, func(s *release.Step) bool {
		mayServe := kinds.IsCustom(s.Ref) && s.Ref.Kind != "Certificate" && s.Ref.Kind != "HTTPRoute" && s.ChangesContent()
		return mayServe && world.HasWord(fmt.Sprint(s.Manifest.Object["spec"]), host)
	})
}
