package check

import (
	"fmt"
	"slices"
	"strings"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/objects"
)

// target is what a rule of RBAC is about: a URL, or a resource. No name means all objects.
type target struct{ url, group, resource, name string }

// String is as in "deployments.apps" or "secrets named login".
func (t target) String() string {
	return t.url + t.resource + onlyIf(t.group != "", "."+t.group) + onlyIf(t.name != "", " named "+t.name)
}

// covers follows the authorizer. Its only wildcards are "*", "*/SUBRESOURCE", and a * at the end of
// a URL. So "pods/*" and the name "db-*" match nothing else.
func (t target) covers(other target) bool {
	if t.url != "" || other.url != "" {
		prefix, isWild := strings.CutSuffix(t.url, "*")
		return t.url == other.url || isWild && other.url != "" && strings.HasPrefix(other.url, prefix)
	}
	_, subresource, _ := strings.Cut(other.resource, "/")
	return (t.group == "*" || t.group == other.group) && (t.name == "" || t.name == other.name) &&
		(t.resource == "*" || t.resource == other.resource || t.resource == "*/"+subresource)
}

// permissionsOf returns the verbs that a role allows on each target.
func permissionsOf(role map[string]any) map[target][]string {
	verbs := map[target][]string{}
	for _, rule := range objects.At(role, "rules") {
		add := func(t target) { verbs[t] = append(verbs[t], objects.Texts(rule, "verbs")...) }
		for _, url := range objects.Texts(rule, "nonResourceURLs") {
			add(target{url: url})
		}
		for _, group := range objects.Texts(rule, "apiGroups") {
			for _, resource := range objects.Texts(rule, "resources") {
				for _, name := range eachAt(rule, "resourceNames") {
					add(target{group: group, resource: resource, name: textAt(name, "")})
				}
			}
		}
	}
	return verbs
}

// lostPermissions says what only the old version of a role allows, as in "get or list on pods/log".
func lostPermissions(before, after map[string]any) (lost []string) {
	kept := permissionsOf(after)
	for old, verbs := range permissionsOf(before) {
		var allowed []string
		for t := range kept {
			if t.covers(old) {
				allowed = append(allowed, kept[t]...)
			}
		}
		if verbs = generic.Distinct(uncovered(verbs, allowed)); len(verbs) > 0 && !slices.Contains(allowed, "*") {
			lost = append(lost, fmt.Sprint(strings.Join(verbs, " or "), " on ", old))
		}
	}
	slices.Sort(lost)
	return lost
}
