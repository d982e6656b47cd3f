package controllers

import (
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/kubeplan/kubeplan/internal/kube/events"
	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/internal/text"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/why/internal/finding"
	"github.com/kubeplan/kubeplan/plan/why/internal/fix"
	"github.com/kubeplan/kubeplan/plan/why/internal/subject"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// ExplainPartly answers as far as it can if pods are unknown. It believes the status of the
// workload.
func ExplainPartly(cluster *subject.Cluster, workload plan.Object) *finding.Finding {
	if subject.Missing(cluster, workload) <= 0 {
		return nil
	}
	known := cluster.Below(workload)
	if selector, err := metav1.LabelSelectorAsSelector(workloads.Selector(workload)); err == nil {
		for _, pod := range cluster.List("Pod", workload.GetNamespace()) { // the ReplicaSets between them may be unknown
			if selector.Matches(labels.Set(pod.GetLabels())) {
				known = append(known, pod)
			}
		}
	}
	gap := fmt.Sprintf("the input lacks %s of this workload. Add rs,po,ev to your kubectl get command",
		text.Count(subject.Missing(cluster, workload), "pod"))
	status := workloads.Status(workload)
	_, isJob := workload.(*batchv1.Job) // its other pods may work
	if pod := subject.GonePod(cluster, workload); pod != nil && !status.Done && !isJob {
		pod.CreationTimestamp = metav1.NewTime(cluster.Now())
		for _, event := range cluster.Events(pod) {
			if first := events.FirstTime(event); first.Before(pod.CreationTimestamp.Time) {
				pod.CreationTimestamp = metav1.NewTime(first)
			}
		}
		known = append(known, pod)
	}
	var passing *finding.Finding
	for _, pod := range objects.OfType[*corev1.Pod](known) {
		if status.Done && pods.IsFinished(pod) { // others have taken its place
			continue
		}
		p := cluster.PodOf(workload, pod)
		if found := p.Diagnose(); contradictsStatus(found) && !found.Vague {
			p.AddHints(found)
			found.State = gap
			if !found.Transient {
				return found.At(pod)
			}
			passing = found.At(pod)
		}
	}
	if passing != nil && status.Done {
		return passing
	}
	ref := plan.RefTo(workload)
	found := &finding.Finding{
		Steps: []finding.Step{{Object: ref, State: gap}},
		Fixes: fix.Look(ref.Namespace, "get pods"),
	}
	switch {
	case status.Done && status.Err == nil:
		found.Verdict, found.Statement = finding.Done, kinds.Short(ref)+goal(workload)+", according to its status"
	case status.Err != nil && !status.Done:
		found.Reason, found.Culprit = reasons.ProgressDeadlineExceeded, ref
		found.Verdict, found.Statement = finding.Stuck, fmt.Sprintf("%v. The input lacks the pods that would show the cause", status.Err)
	default:
		found.Verdict, found.Unknown = finding.OnItsWay, true
		found.Statement = "the progress of " + kinds.Short(ref) +
			" is unknown, because the input lacks some of its pods"
	}
	return found
}

// contradictsStatus reports whether the finding about a pod counts more than the status of its
// workload. That status takes a pod between two crashes for available.
func contradictsStatus(found *finding.Finding) bool {
	return found != nil && (!found.Transient || found.Ended != nil)
}

// BelieveStatus answers for a DaemonSet if the input has no nodes. Then only its controller knows
// on which nodes its pods should run, so the plan says nothing. The pods still do.
func BelieveStatus(w Workload) *finding.Finding {
	if _, isDaemonSet := w.Object.(*appsv1.DaemonSet); !isDaemonSet || w.Cluster.Knows("Node") {
		return nil
	}
	if status := workloads.Status(w.Object); !status.Done || status.Err != nil {
		return nil
	}
	if subject.Missing(w.Cluster, w.Object) > 0 {
		return ExplainPartly(w.Cluster, w.Object)
	}
	w.Waits = nil
	if found := WhyPodsFail(w); contradictsStatus(found) {
		return found
	}
	return IsRolledOut(w)
}
