package signs

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/kube/events"
	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/internal/text"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/why/internal/finding"
	"github.com/kubeplan/kubeplan/plan/why/internal/fix"
	"github.com/kubeplan/kubeplan/plan/why/internal/health"
	"github.com/kubeplan/kubeplan/plan/why/internal/nodes"
	"github.com/kubeplan/kubeplan/plan/why/internal/subject"
	"github.com/kubeplan/kubeplan/plan/why/internal/words"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// Trouble finds a bad condition, a failed phase or an overdue deletion. Pods, workloads, nodes and
// autoscalers have conditions with a meaning of their own.
func Trouble(cluster *subject.Cluster, obj plan.Object) *finding.Finding {
	ref := plan.RefTo(obj)
	hasOwnRules := slices.Contains([]string{"Pod", "Node", "HorizontalPodAutoscaler"}, ref.Kind) && !kinds.IsCustom(ref)
	if hasOwnRules || objects.IsWorkload(obj) {
		return nil
	}
	return cluster.Trouble(obj)
}

// manyWarnings is how often a Warning must repeat. Conflicts and slow starts cause one or two.
const manyWarnings = 3

// RepeatedWarning finds the Warnings that repeat, and are newer than the last success of the object.
func RepeatedWarning(cluster *subject.Cluster, obj plan.Object) (found *finding.Finding) {
	if len(cluster.Events(obj)) == 0 {
		return nil
	}
	ref := plan.RefTo(obj)
	for _, warning := range warningsOf(cluster, obj) {
		isMinor := warning.Reason == "DNSConfigForming" // all pods of a node with four name servers have it
		said := warning.Reason + words.SayingBegin(warning.Message)
		switch {
		case subject.TimesSeen(warning) < manyWarnings:
		case found == nil || found.Minor:
			found = &finding.Finding{
				Reason:   reasons.RepeatedWarning,
				Term:     warning.Reason,
				SaysTerm: true,
				Cause:    kinds.Short(ref) + " has the Warning " + said,
				Facts:    []string{cluster.Seen(warning)},
				Fixes:    fix.Look(ref.Namespace, "describe %s", ref),
				Minor:    isMinor,
			}
		case !isMinor:
			found.Add("another Warning is %s", said)
		}
	}
	return found
}

func warningsOf(cluster *subject.Cluster, obj plan.Object) []*corev1.Event {
	if pod, isPod := obj.(*corev1.Pod); isPod {
		if !pods.IsActive(pod) {
			return nil
		}
		return cluster.PodOf(nil, pod).Warnings()
	}
	since := cluster.Now().Add(-events.Recently)
	for _, c := range generic.Filter(health.Conditions(obj), health.Condition.IsGood) {
		since = pods.Latest(since, c.LastTransitionTime.Add(pods.Patience/2))
	}
	return cluster.Warnings(obj, since)
}

// StatusLags finds a workload whose status does not count pods that have long been available.
// Kubernetes and the tools that wait for a rollout go by that status.
func StatusLags(cluster *subject.Cluster, workload plan.Object) *finding.Finding {
	var counted int32
	switch workload := workload.(type) { // a Deployment only adds up its ReplicaSets
	case *appsv1.ReplicaSet:
		counted = workload.Status.AvailableReplicas
	case *appsv1.StatefulSet:
		counted = workload.Status.ReadyReplicas // older versions do not count available pods
	case *appsv1.DaemonSet:
		counted = workload.Status.NumberAvailable + workload.Status.NumberMisscheduled
	default:
		return nil
	}
	if seen, _ := workloads.Counted(workload); seen == 0 || workloads.Status(workload).Done {
		return nil
	}
	// The files of a support bundle are saved minutes apart.
	due := objects.MinReady(workload) + subject.Late
	available := generic.Filter(cluster.PodsOf(workload), func(pod *corev1.Pod) bool {
		since := pods.ReadySince(pod)
		return objects.IsServing(pod) && !since.IsZero() && cluster.Since(since) > due
	})
	if len(available) <= int(counted) {
		return nil
	}
	ref := plan.RefTo(workload)
	return &finding.Finding{
		Reason: reasons.ControllerUnavailable,
		Cause: fmt.Sprintf("the status of %s counts only %d of %s that became ready long ago",
			kinds.Short(ref), counted, text.Count(len(available), "pod")),
		Fixes: fix.Look("kube-system", "get pods -l component=kube-controller-manager").
			With("check that kube-controller-manager is running, and that its clock agrees with the nodes"),
	}
}

// ClaimSize finds a claim that requests more than it has.
func ClaimSize(cluster *subject.Cluster, claim *corev1.PersistentVolumeClaim) *finding.Finding {
	requested, actual := claim.Spec.Resources.Requests.Storage(), claim.Status.Capacity.Storage()
	if claim.Status.Phase != corev1.ClaimBound || actual.IsZero() || requested.Cmp(*actual) <= 0 {
		return nil
	}
	found := &finding.Finding{
		Reason: reasons.ResizePending,
		Cause: fmt.Sprintf("PVC %s requests %s, and has only %s. The resize has not finished",
			claim.Name, requested, actual),
		Fixes: fix.Look(claim.Namespace, "describe pvc %s", claim.Name).
			With("check that the CSI driver supports expansion, and that its resizer is running"),
	}
	for _, c := range claim.Status.Conditions {
		if c.Status == corev1.ConditionTrue {
			found.Add("the PVC has the condition %s%s", c.Type, words.SayingBegin(c.Message))
		}
	}
	if event := cmp.Or(cluster.LastWarning(claim),
		events.Last(cluster.Events(claim), time.Time{}, "ExternalExpanding", "Resizing")); event != nil {
		found.Add("the event %s was %s%s",
			event.Reason, cluster.Ago(events.Time(event)), words.SayingBrief(event.Message))
	}
	return found
}

// Autoscaler finds a HorizontalPodAutoscaler that cannot scale, or that may not scale further.
func Autoscaler(_ *subject.Cluster, obj plan.Object) *finding.Finding {
	ref := plan.RefTo(obj)
	if ref.Kind != "HorizontalPodAutoscaler" {
		return nil
	}
	found := &finding.Finding{
		Reason: reasons.AutoscalerLimited,
		Fixes:  fix.Look(ref.Namespace, "describe hpa %s", ref.Name),
	}
	for _, c := range health.Conditions(obj) {
		switch {
		case (c.Type == "ScalingActive" || c.Type == "AbleToScale") && c.Status == "false" &&
			c.Reason != "ScalingDisabled":
			found.Cause = fmt.Sprintf("autoscaler %s does not scale the workload%s",
				ref.Name, words.SayingBrief(c.Message))
			return found
		case c.Type == "ScalingLimited" && c.Status == "true" && c.Reason == "TooManyReplicas":
			most, _, _ := unstructured.NestedInt64(objects.Fields(obj), "spec", "maxReplicas")
			found.Cause = fmt.Sprintf("autoscaler %s is at its maxReplicas (%d), and the metrics call for more replicas", ref.Name, most)
			return found
		}
	}
	return nil
}

// NodeProblem finds a condition with which an agent reports a fault of a node.
func NodeProblem(_ *subject.Cluster, node *corev1.Node) *finding.Finding {
	for _, c := range node.Status.Conditions {
		if c.Status == corev1.ConditionTrue && nodes.ProblemCondition.MatchString(string(c.Type)) {
			return &finding.Finding{
				Reason: reasons.NodeMisconfigured,
				Cause:  fmt.Sprintf("node %s has the condition %s%s", node.Name, c.Type, words.SayingBegin(c.Message)),
				Fixes:  fix.DescribeNode(node.Name),
			}
		}
	}
	return nil
}

// Unsaved returns the signs of objects that only their events show, because the input lacks their
// kind. kubectl cluster-info dump, for example, saves no autoscalers. Pods and workloads are left
// out: the rules for their owners read these events.
func Unsaved(cluster *subject.Cluster, namespace string) (found []*finding.Finding) {
	seen := map[types.UID]bool{"": true}
	for _, event := range objects.List[*corev1.Event](cluster, namespace) {
		about := events.About(event)
		if seen[about.UID] || cluster.Knows(about.Kind) || about.Kind == "Pod" || kinds.IsWorkload(about) {
			continue
		}
		seen[about.UID] = true
		standIn := &unstructured.Unstructured{Object: map[string]any{
			"apiVersion": about.APIVersion,
			"kind":       about.Kind,
			"metadata":   map[string]any{"namespace": about.Namespace, "name": about.Name, "uid": string(about.UID)},
		}}
		if sign := RepeatedWarning(cluster, standIn); sign != nil {
			sign.Guess = true // the status of the object may show that the problem is over
			sign.Add("the input lacks the object itself")
			found = append(found, sign.Conclude(about))
		}
	}
	return found
}
