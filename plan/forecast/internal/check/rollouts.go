package check

import (
	"cmp"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/kubeplan/kubeplan/internal/input/release"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/internal/text"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/apply"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/finding"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/learn"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/words"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/world"
)

// checkRollouts runs the checks of each workload, and adds what its simulation has assumed.
func checkRollouts(p *change) (found finding.List) {
	for _, step := range p.WorkloadSteps() {
		if m := p.RolloutOf(step); m != nil {
			found = append(found, runAll(rolloutChecks, m)...)
			found.Checked(step.Ref)
			for _, assumption := range m.Assumptions {
				found.NotChecked("%s", assumption)
			}
		}
	}
	return found
}

// checkEnd finds a workload that is not rolled out in the end.
func checkEnd(m *apply.Rollout) (found finding.List) {
	switch {
	case m.IsCutOff:
		found.Add(finding.Warning, reasons.SimulationCutOff, m.Ref, "the forecast is incomplete, because %s", m.End.Summary)
	case m.WaitsForDisk:
		f := found.Add(finding.Failure, m.End.Reason, m.Ref,
			"%s if the scheduler puts the pods on different nodes. %s", words.Incomplete(m.Ref), words.Cause(m.End))
		f.Fix = fixForAttachedDisk(m)
	case m.Ref.Kind == "ReplicaSet" && m.End.Reason == reasons.RolloutHeld:
		// Real pods finish their work, and simulated pods do not. So this is no failure.
		f := found.Add(finding.Warning, m.End.Reason, m.Ref, "%s", words.Diagnosis(m.End))
		f.Fix = "Nothing, if the pods lose this label when their work ends. The forecast cannot tell when that is."
	case !m.IsDone():
		f := found.Add(finding.Failure, cmp.Or(m.End.Reason, reasons.RolloutIncomplete), m.Ref, "%s. %s", hangs(m), words.Cause(m.End))
		if entry, _ := reasons.Find(reasons.ManualActionRequired); asksToDeletePodWithClaims(m) && f.Fix != entry.Fix {
			f.Fix += " " + entry.Fix
		}
	}
	return found
}

// fixForAttachedDisk says how the pods get a volume that only one node can attach. The replicas and
// the strategy of a workload do not move the pods of other workloads.
func fixForAttachedDisk(m *apply.Rollout) string {
	if m.OtherDiskUser == "" {
		if m.Ref.Kind != "Deployment" {
			return "Use a ReadWriteMany volume, or give each pod its own volume."
		}
		return "Use one replica with the strategy Recreate, or a ReadWriteMany volume."
	}
	return "Pod " + m.OtherDiskUser + " also mounts the volume, and does not belong to this workload. " +
		"Use a ReadWriteMany volume, or run all pods that mount the volume on one node. " +
		"For that, give each workload a required podAffinity that selects all these pods, with the topologyKey kubernetes.io/hostname."
}

// asksToDeletePodWithClaims reports whether the diagnosis needs the steps that keep data. It can
// lack its own warning, because the simulation corrects owners of claims that Kubernetes does not.
func asksToDeletePodWithClaims(m *apply.Rollout) bool {
	set, isSet := m.Desired.(*appsv1.StatefulSet)
	if !isSet || len(set.Spec.VolumeClaimTemplates) == 0 || !objects.WorkloadOf(set).IsOnDelete {
		return false
	}
	return len(m.End.Remedies) > 0 && slices.Contains(m.End.Remedies[0].Command, "delete")
}

// checkDeadline finds a rollout that ends, but only after its progress deadline.
func checkDeadline(m *apply.Rollout) (found finding.List) {
	if m.IsDone() && m.MissesDeadline {
		found.Add(finding.Warning, reasons.RolloutExceedsDeadline, m.Ref,
			"the rollout takes about %s, and exceeds its progress deadline of %s on the way. Tools that wait for the rollout will report a failure",
			words.Roughly(m.Duration), text.Duration(learn.LongestStart(m.Desired)))
	}
	return found
}

// checkTimeout finds a workload that takes longer than the tool waits for it by default.
func checkTimeout(m *apply.Rollout) (found finding.List) {
	tool := m.Write.Tool
	isAwaited := tool.Waits && !m.Write.IsHook && !m.IsBatch() || m.Ref.Kind == "Job" && (m.Write.IsHook || tool.WaitsForJobs)
	if isAwaited && m.IsDone() && tool.Timeout > 0 && m.Took() > tool.Timeout {
		found.Add(finding.Warning, reasons.RolloutExceedsDeadline, m.Ref,
			"the workload takes about %s, but %s gives up after %s by default", words.Roughly(m.Took()), tool.Title, words.Roughly(tool.Timeout),
		).Fix = "Raise --timeout of Helm, or spec.timeout of the HelmRelease."
	}
	return found
}

// noteOldPods says who replaces the pods that the update strategy OnDelete keeps.
func noteOldPods(m *apply.Rollout) (found finding.List) {
	switch {
	case m.Steering != nil && m.Before() != nil && m.HasNewPods:
		f := found.Add(finding.Note, reasons.OnDelete, m.Ref, "kubeplan-controllers --steer replaces the pods. "+
			"The forecast shows a rolling update of this workload alone, so the real order and duration may differ")
		f.Fix = "Check that kubeplan-controllers runs with --steer."
		if m.Steering.Obstacle != "" {
			f.Message += ". The update does not start while this holds: " + m.Steering.Obstacle
		}
	case m.IsDone() && m.WaitsForDeletion:
		found.Add(finding.Note, reasons.OnDelete, m.Ref,
			"the update strategy is OnDelete, so the pods keep the old template until you delete them")
	}
	return found
}

func checkPreemption(m *apply.Rollout) (found finding.List) {
	if len(m.Preempted) > 0 {
		found.Add(finding.Warning, reasons.PreemptsPods, m.Ref,
			"the new pods preempt %s with a lower priority: %s", text.Count(len(m.Preempted), "pod"), words.Some(m.Preempted))
	}
	return found
}

// hangs begins the finding about a workload that is not rolled out in the end.
func hangs(m *apply.Rollout) string {
	switch {
	case m.Write.Phase == release.PreHook:
		return "the hook does not complete, and blocks the rest of the change"
	case m.Write.IsHook:
		return "the hook does not complete"
	}
	return words.Incomplete(m.Ref)
}

// checkReplicas warns if a change takes pods away without saying so: it drops spec.replicas, or it
// overrides an autoscaler.
func checkReplicas(p *change) (found finding.List) {
	for _, m := range p.Rollouts {
		if m.Before() == nil || !world.IsScalable(m.Ref) {
			continue
		}
		before, after := objects.Replicas(m.Before()), objects.Replicas(m.Desired)
		scaler, isSet := p.AutoscalerOf(m.Ref), world.ValueAt(m.Write.Manifest, "spec.replicas") != nil
		cause := "the change removes spec.replicas"
		if isSet {
			cause = "the change sets spec.replicas"
		}
		switch {
		case after >= before || after == 0:
			if !isSet && before > 1 && !m.Write.KnowsDroppedFields() {
				found.NotChecked("whether the last release set spec.replicas in %s (the manifests of that release were not given). If it did, %s removes the field",
					m.Ref, p.Release.Tool.Title)
			}
		case !isSet && m.Write.Previous != nil && world.ValueAt(m.Write.Previous, "spec.replicas") == nil:
			continue // the tool creates or replaces the workload in every release
		case scaler != nil:
			found.Add(finding.Warning, reasons.ReplicasReset, m.Ref,
				"%s, so the workload scales down from %s to %d, until %s scales it again",
				cause, text.Count(before, "pod"), after, scaler.Ref)
		case !isSet:
			found.Add(finding.Warning, reasons.ReplicasReset, m.Ref, "%s, so the workload scales down from %s to %d",
				cause, text.Count(before, "pod"), after)
		}
	}
	return found
}

// noteSpareNodes says that a rollout needs one more node than the workload has pods, if the nodes
// are not known.
func noteSpareNodes(p *change) (found finding.List) {
	for _, m := range p.Rollouts {
		d, isDeployment := m.Desired.(*appsv1.Deployment)
		if !isDeployment || p.Observed.Knows("Node") || !m.IsDone() || !m.HasNewPods || m.Lowest == 0 || m.Lowest < m.Moments[0].Available || m.Highest <= m.Lowest {
			continue
		}
		avoidsOwnPods := func(pod *corev1.PodSpec) bool {
			_, apart := objects.RequiredTerms(pod)
			return slices.ContainsFunc(apart, func(term corev1.PodAffinityTerm) bool {
				return objects.Selects(term.LabelSelector, d.Spec.Template.Labels) &&
					!slices.Contains(term.MatchLabelKeys, appsv1.DefaultDeploymentUniqueLabelKey)
			})
		}
		cause := "pod anti-affinity"
		if sets.New(world.HostPorts(m.Template())...).HasAny(world.HostPorts(m.OldTemplate())...) {
			cause = "a host port"
		} else if !avoidsOwnPods(m.Template()) && !avoidsOwnPods(m.OldTemplate()) {
			continue
		}
		found.NotChecked("whether the cluster has %[2]d nodes for the pods of %[1]s. The old and the new pods cannot share a node, because of %[3]s. With fewer nodes, the rollout does not end",
			m.Ref, m.Lowest+1, cause)
	}
	return found
}

// checkProbes warns of a readiness probe that the change removes.
func checkProbes(p *change) (found finding.List) {
	for _, m := range p.Rollouts {
		old, pod := m.OldTemplate(), m.Template()
		hasProbe := func(c corev1.Container) bool { return c.ReadinessProbe != nil }
		for _, c := range old.Containers {
			at := slices.IndexFunc(pod.Containers, func(other corev1.Container) bool { return other.Name == c.Name })
			if hasProbe(c) && !m.IsBatch() && (at >= 0 && !hasProbe(pod.Containers[at]) || !slices.ContainsFunc(pod.Containers, hasProbe)) {
				found.Add(finding.Warning, reasons.ReadinessProbeRemoved, m.Ref,
					"container %s loses its readiness probe, so new pods count as available before they can serve", c.Name)
				break
			}
		}
	}
	return found
}
