package controllers

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/kube/events"
	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/why/internal/finding"
	"github.com/kubeplan/kubeplan/plan/why/internal/fix"
	"github.com/kubeplan/kubeplan/plan/why/internal/nodes"
	"github.com/kubeplan/kubeplan/plan/why/internal/subject"
	"github.com/kubeplan/kubeplan/plan/why/internal/words"
)

// WhyNotObserved says that no controller has looked at a workload, or at its ReplicaSet, for some
// time. A controller does so at once, and writes the status.
func WhyNotObserved(cluster *subject.Cluster, workload plan.Object) *finding.Finding {
	below := cluster.Below(workload)
	if objects.Replicas(workload) == 0 || len(objects.OfType[*corev1.Pod](below)) > 0 {
		return nil
	}
	if job, ok := workload.(*batchv1.Job); ok &&
		generic.Deref(job.Spec.ManagedBy, batchv1.JobControllerName) != batchv1.JobControllerName {
		if age := cluster.Since(job.CreationTimestamp.Time); !hasStatus(job) && isLate(job, age) {
			return &finding.Finding{
				Reason: reasons.ControllerUnavailable,
				Cause: fmt.Sprintf("controller %s manages this Job, but has written no status for %s",
					*job.Spec.ManagedBy, words.Duration(age)),
				Detail: "spec.managedBy names the controller, so Kubernetes itself does nothing",
				Fixes:  fix.Look("", "get deploy -A").With("check that this controller is running"),
			}
		}
		return nil
	}
	ignored := []plan.Object{workload}
	for _, rs := range objects.OfType[*appsv1.ReplicaSet](below) {
		if objects.Replicas(rs) > 0 {
			ignored = append(ignored, rs)
		}
	}
	for _, obj := range ignored {
		if age := cluster.Since(obj.GetCreationTimestamp().Time); !hasStatus(obj) && isLate(obj, age) {
			found := &finding.Finding{
				Reason: reasons.ControllerUnavailable,
				Cause: fmt.Sprintf("%s has had no status for %s. kube-controller-manager seems to be down",
					kinds.Short(plan.RefTo(obj)), words.Duration(age)),
				Fixes: fix.CheckControllerManager(),
			}
			nodes.BlameComponent(cluster, found, "kube-controller-manager")
			return found
		}
	}
	return nil
}

// isLate reports whether a controller has had enough time for an object. An object without a
// creationTimestamp was never stored, so it has no age.
func isLate(obj plan.Object, age time.Duration) bool {
	return !obj.GetCreationTimestamp().Time.IsZero() && age > subject.Late
}

// hasStatus reports whether anything but zeros stands in the status of an object. A CronJob may
// have none before its first run.
func hasStatus(obj plan.Object) bool {
	status, _ := objects.Fields(obj)["status"].(map[string]any)
	for _, value := range status {
		if value != int64(0) {
			return true
		}
	}
	return plan.RefTo(obj).Kind == "CronJob"
}

// WhyNoAction says why the next step of a workload does not happen.
func WhyNoAction(w Workload) *finding.Finding {
	cluster, workload, next := w.Cluster, w.Object, subject.NextStep(w.result.Actions)
	if next == nil {
		return nil
	}
	if pod, isPod := cluster.Get(next.Target()).(*corev1.Pod); isPod && pod.Status.Phase == corev1.PodFailed { // it is replaced next
		if found := cluster.Follow(pod); found != nil {
			p := cluster.Examine(pod)
			isHealthy := p.Node() == nil || nodes.WhyUnhealthy(cluster, p.Node()) == nil
			found.Transient = isHealthy && !isAlwaysRejected(p)
			return found
		}
	}
	found := &finding.Finding{
		Reason: reasons.ControllerUnavailable,
		Cause:  "kube-controller-manager has not taken the next step, which is to " + describeStep(next),
	}
	if nodes.BlameComponent(cluster, found, "kube-controller-manager") {
		found.Fixes = found.Fixes.Then(fix.Look("kube-system", "get pods -l component=kube-controller-manager"))
		return found
	}
	// A later creation shows that the warning is over.
	var last time.Time
	if newest := objects.Newest(cluster.Below(workload)); newest != nil {
		last = newest.GetCreationTimestamp().Time
	}
	if warning := cluster.LastWarning(workload); warning != nil && warning.Reason != "FailedCreate" &&
		events.Time(warning).After(last) {
		ref := plan.RefTo(workload)
		known := map[string]reasons.Reason{
			"ReplicaSetCreateError": reasons.FailedCreate,
			"MissSchedule":          reasons.MissSchedule,
		}
		return &finding.Finding{
			Reason: cmp.Or(known[warning.Reason], reasons.ControllerUnavailable),
			Cause: fmt.Sprintf("the controller reports %s%s",
				warning.Reason, words.SayingBrief(warning.Message)),
			Detail:    words.Reported(warning.Message),
			Fixes:     fix.Look(ref.Namespace, "describe %s", ref),
			Transient: subject.TimesSeen(warning) < 3,
		}
	}
	return nil
}

// isAlwaysRejected reports whether a node has rejected the pods of a revision for a while, and has
// not changed since. A DaemonSet doubles its pause after each failed pod, so a long pause is no
// sign of a cure: it shows many failures in a row.
func isAlwaysRejected(p subject.Pod) bool {
	var nodeChanged time.Time
	for _, c := range generic.Deref(p.Node(), corev1.Node{}).Status.Conditions {
		nodeChanged = pods.Latest(nodeChanged, c.LastTransitionTime.Time)
	}
	// An eviction follows from the load of the node, and the next pod may meet another load.
	return p.Status.Reason != "Evicted" && slices.ContainsFunc(p.Cluster.Evidence(p.Workload).Lost, func(lost *corev1.Pod) bool {
		at := subject.LastChange(lost)
		return lost.Spec.NodeName == p.Spec.NodeName && lost.Status.Reason == p.Status.Reason &&
			at.After(nodeChanged) && p.Since(at) > pods.Patience
	})
}
