package check

import (
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/finding"
)

// expansion is a $(NAME) in a container.
type expansion struct{ name, place string }

// reference also matches "$$", because that escapes a reference.
var reference = regexp.MustCompile(`\$\$|\$\(([^)]+)\)`)

// expansionsOf sorts the references of a container by whether env defines their variable in time.
// A variable sees only the entries above it, and the command sees all of them.
func expansionsOf(c corev1.Container) (defined, undefined []expansion) {
	// The kubelet gives these variables to each container.
	names := []string{"KUBERNETES_SERVICE_HOST", "KUBERNETES_SERVICE_PORT"}
	read := func(text, place string) {
		for _, match := range reference.FindAllStringSubmatch(text, -1) {
			if e := (expansion{match[1], place}); slices.Contains(names, e.name) {
				defined = append(defined, e)
			} else {
				undefined = append(undefined, e)
			}
		}
	}
	for _, variable := range c.Env {
		read(variable.Value, "the variable "+variable.Name)
		names = append(names, variable.Name)
	}
	read(strings.Join(slices.Concat(c.Command, c.Args), " "), "the command")
	return defined, undefined
}

// checkExpansions finds a $(NAME) that the kubelet expands only before the change.
func (p *change) checkExpansions(workload plan.Ref, old, next corev1.Container) (found finding.List) {
	wasDefined, wasUndefined := expansionsOf(old)
	_, undefined := expansionsOf(next)
	for _, e := range undefined {
		wasProvided, _ := envFromProvides(p.FindObserved, workload, old, e.name)
		wasExpanded := slices.Contains(wasDefined, e) || wasProvided && slices.Contains(wasUndefined, e)
		switch isProvided, unread := envFromProvides(p.FindCurrent, workload, next, e.name); {
		case isProvided || !wasExpanded:
			continue
		case unread != nil:
			found.NotChecked("whether %s provides %s. Otherwise $(%[2]s) is no longer expanded in %s of %s",
				unread, e.name, e.place, workload)
		default:
			found.Add(finding.Warning, reasons.ReferenceBroken, workload,
				"$(%s) in %s of container %s is no longer expanded, so the program gets that text as it is", e.name, e.place, next.Name,
			).Fix = "Define " + e.name + " in env, above each entry that uses it."
		}
	}
	return found
}

// envFromProvides reports whether envFrom gives a container a variable. If it does not, unread is a
// source whose keys are unknown, or nil.
func envFromProvides(find func(plan.Ref) plan.Object, workload plan.Ref, c corev1.Container, name string) (_ bool, unread *plan.Ref) {
	for i, from := range c.EnvFrom {
		for _, source := range pods.EnvSources(corev1.Container{EnvFrom: c.EnvFrom[i : i+1]}) {
			ref := kinds.Ref(source.Kind, workload.Namespace, source.Name)
			data := objects.DataOf(find(ref))
			key, hasPrefix := strings.CutPrefix(name, from.Prefix)
			if _, hasKey := data[key]; hasPrefix && hasKey {
				return true, nil
			}
			if hasPrefix && data == nil {
				unread = &ref
			}
		}
	}
	return false, unread
}
