package check

import (
	"cmp"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/input/release"
	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/apply"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/finding"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/world"
)

// takenNodePort finds a node port that another Service has when the tool writes this one.
func takenNodePort(r *apply.Request, step *release.Step) finding.List {
	for _, port := range release.NodePorts(step.Manifest) {
		if slices.Contains(release.NodePorts(step.Live), port) {
			continue
		}
		if holder, isHeld := holderOf(r, port, step); isHeld {
			found := refuseByTool(r, step, reasons.Refused,
				"%s still has the node port %d when %s writes this Service", holder, port, step.Tool.Title)
			found[0].Fix = "Choose another node port, or free this one in an earlier change."
			return found
		}
	}
	return nil
}

func holderOf(r *apply.Request, port int32, step *release.Step) (_ plan.Ref, isHeld bool) {
	holders := map[plan.Ref]bool{}
	for _, service := range r.Observed.List("Service", "") {
		holders[world.KeyOf(service)] = slices.Contains(release.NodePorts(service), port)
	}
	for _, other := range r.Release.Dropped {
		if other.IsPrunedBefore(step) {
			delete(holders, release.Key(other.Ref))
		}
	}
	for _, other := range r.Release.Steps {
		if other.Ref.Kind != "Service" || other == step || other.Phase == release.Skipped || step.Precedes(other) {
			continue
		}
		key, ports := release.Key(other.Ref), release.NodePorts(other.Manifest)
		switch {
		case slices.Contains(ports, port):
			holders[key] = true
		case other.Precedes(step) && (other.IsRecreated || !leavesNodePortOpen(other)):
			delete(holders, key)
		}
	}
	maps.DeleteFunc(holders, func(_ plan.Ref, isHeld bool) bool { return !isHeld })
	if len(holders) == 0 {
		return plan.Ref{}, false
	}
	byName := func(a, b plan.Ref) int { return cmp.Compare(a.String(), b.String()) }
	return slices.MinFunc(slices.Collect(maps.Keys(holders)), byName), true
}

// leavesNodePortOpen reports whether a Service keeps a node port because its manifest names none.
func leavesNodePortOpen(step *release.Step) bool {
	obj, _ := release.Decode(step.Manifest)
	service, isService := obj.(*corev1.Service)
	return isService && release.HasNodePorts(service) && len(release.NodePorts(service)) < len(service.Spec.Ports)
}
