package controllers

import (
	"cmp"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/daemonset"
	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/nodematch"
	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/why/internal/finding"
	"github.com/kubeplan/kubeplan/plan/why/internal/fix"
	"github.com/kubeplan/kubeplan/plan/why/internal/subject"
	"github.com/kubeplan/kubeplan/plan/why/internal/words"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// whyFleetNotSteered says that the annotation of a steered DaemonSet is invalid.
func whyFleetNotSteered(ds *appsv1.DaemonSet) *finding.Finding {
	_, err := workloads.SteeredFleet(ds)
	if err == nil {
		return nil
	}
	return &finding.Finding{
		Reason: reasons.InvalidPolicy,
		Cause:  "steering replaces no pod: " + err.Error(),
		Fixes:  fix.Edit(plan.RefTo(ds)),
	}
}

// explainFleetSteering says what the update of a steered DaemonSet waits for.
func explainFleetSteering(cluster *subject.Cluster, ds *appsv1.DaemonSet) *finding.Finding {
	if !subject.IsSteered(ds) {
		return nil
	}
	if objects.WorkloadOf(ds).IsStale {
		return finding.Plain(finding.OnItsWay, "the status of DaemonSet "+ds.Name+" does not reflect its spec yet")
	}
	history := workloads.History(ds, cluster.Owned()[ds.UID])
	s := steering{cluster: cluster, workload: ds, members: []plan.Object{ds}}
	s.isOutdated = func(pod *corev1.Pod) bool {
		return len(history) == 0 || !subject.IsOfRevision(pod, history[len(history)-1])
	}
	if len(history) == 0 || !cluster.Knows("Node") {
		if isUpdated(ds) {
			return nil
		}
		return cmp.Or(s.whyPodBlocks(nil), finding.Unknown("the input lacks the nodes or the ControllerRevisions, which steering reads"))
	}
	all := cluster.PodsOf(ds)
	outdated := generic.Filter(all, s.isOutdated)
	if len(outdated) == 0 {
		return nil
	}
	fleet, _ := workloads.SteeredFleet(ds) // whyFleetNotSteered has the error
	fleet.Pods, fleet.Nodes = all, objects.List[*corev1.Node](cluster, "")
	fleet.Revisions = objects.List[*appsv1.ControllerRevision](cluster, ds.Namespace)
	s.planAt = func(now time.Time) plan.Result {
		fleet.Now = now
		result, _ := daemonset.Steer(fleet) // WhyInvalid reports an error
		return result
	}
	found := cmp.Or(whyFleetNotSteered(ds), s.explain())
	if found != nil {
		found.State = words.PodsAre(len(outdated), len(all), "outdated")
	}
	return found
}

// whyNodeHeld is for a daemon pod that holdNodes keeps.
func whyNodeHeld(pod *corev1.Pod, message string) *finding.Finding {
	found := whyHeld(pod, message)
	found.Fixes = fix.Look("", "get node %s --show-labels", nodematch.TargetNode(pod)).
		With("the hold ends when these labels no longer match holdNodes")
	return found
}

// lastEditOfNode returns when a label may last have ended the hold of a daemon pod, or zero.
func (s steering) lastEditOfNode(pod *corev1.Pod) time.Time {
	node := s.cluster.Get(kinds.Ref("Node", "", pod.Spec.NodeName))
	if _, isDaemonSet := s.workload.(*appsv1.DaemonSet); !isDaemonSet || node == nil {
		return time.Time{}
	}
	return lastEdit(node)
}
