package scheduler

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/kube/scheduling"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/why/internal/finding"
	"github.com/kubeplan/kubeplan/plan/why/internal/fix"
	"github.com/kubeplan/kubeplan/plan/why/internal/storage"
	"github.com/kubeplan/kubeplan/plan/why/internal/words"
)

// whyNoVolumeThere is for a claim that waits for its pod, and finds no volume on the pod's nodes.
func (p pendingPod) whyNoVolumeThere(o obstacle) finding.Finding {
	for _, name := range p.Claims() {
		claim := p.Claim(name)
		if claim == nil || claim.Status.Phase == corev1.ClaimBound {
			continue
		}
		if found := storage.WhyNotBound(p.examined, claim); found.Reason != reasons.ClaimPending {
			return *found
		}
		found := finding.Finding{
			Reason:  reasons.NoMatchingVolume,
			Cause:   fmt.Sprintf("no volume matches PVC %s on %s", name, o.where()),
			Culprit: plan.RefTo(claim),
			Fixes:   fix.Look("", "get pv").Then(fix.Look(p.Namespace, "describe pvc %s", name)),
		}
		if volume := p.Cluster.Scheduling().VolumeFor(claim, nil); volume != nil && affinityOf(volume) != "" {
			found.Add("the nodeAffinity of volume %s requires %s", volume.Name, affinityOf(volume))
		}
		return found
	}
	return finding.Finding{
		Reason: reasons.NoMatchingVolume,
		Cause:  "no volume matches the PVCs of the pod on " + o.where(),
		Fixes:  fix.Look("", "get pv").Then(fix.Look(p.Namespace, "get pvc")),
	}
}

// placeOf returns the claim that ties a pod to some nodes, and where its volume is: "zone eu-1c".
func placeOf(r scheduling.Refusal) (claim plan.Ref, place string) {
	for _, volume := range objects.OfType[*corev1.PersistentVolume](r.Objects) {
		place = cmp.Or(affinityOf(volume), shortLabel(r.Key)+" "+volume.Labels[r.Key])
	}
	return plan.RefTo(r.Objects[0]), place
}

// affinityOf returns the nodeAffinity of a volume in words. It is empty if the volume has none.
func affinityOf(volume *corev1.PersistentVolume) string {
	if volume.Spec.NodeAffinity == nil || volume.Spec.NodeAffinity.Required == nil {
		return ""
	}
	var needs []string
	for _, term := range volume.Spec.NodeAffinity.Required.NodeSelectorTerms {
		for _, r := range term.MatchExpressions {
			needs = append(needs, shortLabel(r.Key)+" "+strings.Join(r.Values, " or "))
		}
	}
	return strings.Join(needs, ", ")
}

// whyOutOfReach says that no node that is meant for the pod can mount its volume.
func (p pendingPod) whyOutOfReach(all []candidate) finding.Finding {
	found := finding.Finding{
		Reason: reasons.VolumeNodeAffinityConflict,
		Cause:  "the volume of the pod is in a zone or on a node where the pod cannot run",
		Fixes:  fix.Look("", "get pv -o yaml").With("nodeAffinity shows where each volume is"),
	}
	var places []string
	isLocal := false
	for _, c := range all {
		for _, r := range generic.Filter(c.refusals, func(r scheduling.Refusal) bool {
			return r.Rule == scheduling.VolumeNodeAffinity
		}) {
			claim, place := placeOf(r)
			if place = fmt.Sprintf("%s (PVC %s)", place, claim.Name); !slices.Contains(places, place) {
				found.Culprit, places, isLocal = claim, append(places, place), r.Key == corev1.LabelHostname
				found.Fixes = fix.Look("", "get nodes -L %s", r.Key).
					With("shows where the nodes are. Add a node where the volume is")
			}
		}
	}
	there := generic.Filter(all, func(c candidate) bool { return !c.breaks(scheduling.VolumeNodeAffinity) })
	switch {
	case len(places) == 0: // only the scheduler knows the other nodes
		for _, claim := range p.Cluster.Scheduling().Claims(p.Pod) {
			if claim.Volume != nil && affinityOf(claim.Volume) != "" {
				found.Cause = fmt.Sprintf("the volume is in %s (PVC %s), but the pod cannot be scheduled on any node there",
					affinityOf(claim.Volume), claim.Name)
				found.Culprit = plan.RefTo(claim.Object)
			}
		}
	case len(places) > 1:
		found.Cause = "the volumes of the pod are in different places: " + words.List(places)
	case len(there) > 0 && !there[0].isSelected():
		found.Cause = fmt.Sprintf("the volume is in %s, but the pod selects other nodes: %s", places[0], p.selects())
		found.Fixes = p.Correct("select the nodes that can mount the volume")
	case len(there) > 0:
		found.Cause = fmt.Sprintf("the volume is in %s, but the pod cannot be scheduled on node %s there",
			places[0], there[0].Name)
		found.Fixes = fix.DescribeNode(there[0].Name)
	case isLocal:
		found.Cause = fmt.Sprintf("the volume is a local disk of %s, and that node does not exist", places[0])
		found.Fixes = fix.Look("", "get nodes").
			With("if the node does not come back, the data is lost. Then restore a backup into a new PVC")
	default:
		found.Cause = fmt.Sprintf("the volume is in %s, but no node is there", places[0])
	}
	return found
}
