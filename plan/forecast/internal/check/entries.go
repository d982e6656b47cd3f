package check

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/input/release"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/internal/planner/templates"
	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/apply"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/finding"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/world"
	"github.com/kubeplan/kubeplan/plan/sim/apiserver"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// entry is an item of a list in which the API server allows a merge key twice. A client-side patch
// finds an item only by that key. So it deletes all items with the key, and changes the first one.
type entry struct {
	owner string // such as "container app"
	key   any
	name  string // what tells the entries apart in a server-side apply
	value string // it may be secret
}

// entriesOf returns the entries of a workload or a Service.
func entriesOf(obj plan.Object) (all []entry) {
	owner := "the Service"
	add := func(key any, name string, value ...any) {
		all = append(all, entry{owner, key, name, fmt.Sprintf("%v", value)})
	}
	obj, _ = release.Decode(obj) // an error is a refusal
	if service, isService := obj.(*corev1.Service); isService {
		apiserver.Default(service)
		for _, p := range service.Spec.Ports {
			add(p.Port, fmt.Sprintf("the port %d/%s", p.Port, p.Protocol), p.Name, p.TargetPort)
		}
	}
	template := workloads.Template(obj)
	if template == nil {
		return all
	}
	pod := &templates.WithDefaults(template).Spec
	for _, c := range pods.Containers(pod) {
		owner = "container " + c.Name
		last := map[string]*corev1.EnvVar{} // the program gets only the last value
		for _, v := range slices.Backward(c.Env) {
			last[v.Name] = cmp.Or(last[v.Name], &v)
			add(v.Name, "the environment variable "+v.Name, last[v.Name])
		}
		for _, p := range c.Ports {
			add(p.ContainerPort, fmt.Sprintf("the port %d/%s", p.ContainerPort, p.Protocol), p)
		}
	}
	owner = "the pod"
	for _, c := range pod.TopologySpreadConstraints {
		add(c.TopologyKey, fmt.Sprintf("the %s constraint for %s", c.WhenUnsatisfiable, c.TopologyKey), c.MaxSkew)
	}
	for _, alias := range pod.HostAliases {
		add(alias.IP, "the host alias for "+alias.IP, alias)
	}
	for _, secret := range pod.ImagePullSecrets {
		add(secret.Name, "the image pull secret "+secret.Name)
	}
	return all
}

// mergedEntries returns the entries that a step stores.
func mergedEntries(step *release.Step) []entry {
	merged, err := step.Merged()
	if err != nil {
		return entriesOf(step.Manifest) // no entry is lost, because the simulation refuses the object
	}
	return entriesOf(merged)
}

// lostEntries finds the entries of a manifest that a client-side patch does not store as written.
func lostEntries(r *apply.Request, step *release.Step) (found finding.List) {
	if step.Manager != "" || step.Live == nil || r.IsMerged || !world.IsWorkload(step.Ref) && step.Ref.Kind != "Service" {
		return nil
	}
	wanted, live, stored := entriesOf(step.Manifest), entriesOf(step.Live), mergedEntries(step)
	for _, e := range wanted {
		count := func(all []entry) int {
			return len(generic.Filter(all, func(other entry) bool { return other.owner == e.owner && other.key == e.key }))
		}
		// An entry with a key of its own differs only in the fields that others have set.
		if slices.Contains(stored, e) || count(wanted) == 1 && count(live) <= 1 && count(stored) == 1 {
			continue
		}
		f := found.Add(finding.Warning, reasons.DuplicateKey, step.Ref,
			"after a client-side patch, %s will not have %s as the manifest has it. "+
				"The patch deletes or mixes up entries that share the key %v",
			e.owner, e.name, e.key)
		f.Fix = replaceObject
		if strings.HasPrefix(e.owner, "container") {
			f.Fix = renameContainer
		}
	}
	return found
}

// The judges try both ways on objects that have repeated keys.
const (
	renameContainer = "Rename the container in the same change. The patch then writes the whole container."
	replaceObject   = "Replace the object once, with kubectl replace --save-config or helm upgrade --force. " +
		"That drops the fields that others have set, and Helm replaces all objects of the release."
)
