package check

import (
	"cmp"
	"slices"
	"strings"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/input/release"
	"github.com/kubeplan/kubeplan/internal/kube/references"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/plan"
)

// Clients know a host and a path, and not the name of an Ingress. So a change is judged by what
// serves the same requests afterward.

// routeRule is one host and one path of an Ingress or of a route of the Gateway API.
type routeRule struct {
	object  plan.Ref
	class   string
	host    string // empty for all hosts
	path    string // empty for a default backend
	isExact bool
	// backend has no port unless the rule leads to a single Service.
	backend references.Reference
}

// routing has rules by their hosts. A wildcard counts as no host.
type routing map[string][]routeRule

// routes returns the Ingresses and routes in some namespaces.
func (s *state) routes(namespaces ...string) (all []plan.Object) {
	for _, namespace := range namespaces {
		for _, kind := range []string{"Ingress", "HTTPRoute", "GRPCRoute", "TLSRoute"} {
			all = append(all, s.List(kind, namespace)...)
		}
	}
	return all
}

func rulesOf(routes ...plan.Object) (all []routeRule) {
	for _, route := range routes {
		if plan.KindOf(route).Kind == "Ingress" {
			all = append(all, rulesOfIngress(route)...)
		} else {
			all = append(all, rulesOfRoute(route)...)
		}
	}
	return all
}

func textAt(value any, path string) string { return strings.Join(objects.Texts(value, path), ",") }

// eachAt is like objects.At, but returns one empty value for an empty list, which matches everything.
func eachAt(value any, path string) []any {
	if all := objects.At(value, path); all != nil {
		return all
	}
	return []any{nil}
}

func rulesOfIngress(ingress plan.Object) (all []routeRule) {
	spec, backends := objects.Fields(ingress)["spec"], map[string]references.Reference{}
	for _, r := range references.Of(ingress) {
		backends[r.Place] = r
	}
	r := routeRule{object: plan.RefTo(ingress), class: textAt(spec, "ingressClassName")}
	if r.backend = backends[references.DefaultBackend]; objects.At(spec, "defaultBackend") != nil {
		all = append(all, r)
	}
	for _, rule := range objects.At(spec, "rules") {
		for _, path := range eachAt(rule, "http.paths") {
			r.host, r.path = textAt(rule, "host"), cmp.Or(textAt(path, "path"), "/")
			r.isExact, r.backend = textAt(path, "pathType") == "Exact", backends[references.IngressPath+" "+r.host+r.path]
			all = append(all, r)
		}
	}
	return all
}

func rulesOfRoute(route plan.Object) (all []routeRule) {
	spec, backends := objects.Fields(route)["spec"], references.Of(route)
	for _, rule := range eachAt(spec, "rules") {
		r := routeRule{object: plan.RefTo(route)}
		for _, b := range backends {
			if b.To.Name == textAt(rule, "backendRefs.name") && b.Port.String() == textAt(rule, "backendRefs.port") {
				r.backend = b
			}
		}
		for _, host := range eachAt(spec, "hostnames") {
			for _, match := range eachAt(rule, "matches") {
				r.host, r.path = textAt(host, ""), cmp.Or(textAt(match, "path.value"), "/")
				r.isExact = textAt(match, "path.type") == "Exact"
				all = append(all, r)
			}
		}
	}
	return all
}

func routingOf(routes []plan.Object) routing {
	return generic.GroupBy(rulesOf(routes...), func(r routeRule) string {
		return onlyIf(!strings.HasPrefix(r.host, "*"), r.host)
	})
}

// forHost returns the rules that match a host. The wildcard of an Ingress stands for one label, and
// that of a route for any number.
func (all routing) forHost(host string) []routeRule {
	return slices.Concat(all[host], generic.Filter(all[""], func(r routeRule) bool {
		labels, matches := strings.CutSuffix(host, strings.TrimPrefix(r.host, "*"))
		return r.host == "" || matches && (r.object.Kind != "Ingress" || !strings.Contains(labels, "."))
	}))
}

// coversPath reports whether a rule matches all paths that another rule matches. Some controllers
// write a prefix with a * at its end.
func (r routeRule) coversPath(old routeRule) bool {
	if r.isExact {
		return old.isExact && r.path == old.path
	}
	return strings.HasPrefix(old.path+"/", strings.TrimRight(r.path, "/*")+"/") || r.path == old.path
}

// successorOf returns the most specific rule that gets the requests of an old rule.
func (all routing) successorOf(old routeRule) (_ routeRule, exists bool) {
	matching := generic.Filter(all.forHost(old.host), func(r routeRule) bool { return r.coversPath(old) })
	if len(matching) == 0 {
		return routeRule{}, false
	}
	return slices.MaxFunc(matching, func(a, b routeRule) int {
		return cmp.Or(
			pods.FalseFirst(a.host == old.host, b.host == old.host),
			cmp.Compare(len(a.host), len(b.host)),
			cmp.Compare(len(a.path), len(b.path)),
			pods.FalseFirst(release.Key(a.object) == release.Key(old.object), release.Key(b.object) == release.Key(old.object)),
			pods.FalseFirst(a.class == old.class, b.class == old.class),
			pods.FalseFirst(a.backend.To == old.backend.To, b.backend.To == old.backend.To),
		)
	}), true
}
