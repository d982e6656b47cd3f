package controllers

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/why/internal/finding"
	"github.com/kubeplan/kubeplan/plan/why/internal/fix"
	"github.com/kubeplan/kubeplan/plan/why/internal/subject"
	"github.com/kubeplan/kubeplan/plan/why/internal/words"
	"github.com/kubeplan/kubeplan/plan/workloads"
	"github.com/kubeplan/kubeplan/statefulset"
)

// isSteeredDeletion reports whether the planner asks a person to delete a pod that
// "kubeplan-controllers --steer" replaces. A scale-down is not its job.
func isSteeredDeletion(cluster *subject.Cluster, workload plan.Object, wait plan.Wait) bool {
	sts, isStatefulSet := workload.(*appsv1.StatefulSet)
	if !isStatefulSet || !subject.IsSteered(sts) || wait.Delete.Kind != "Pod" {
		return false
	}
	pod := cluster.Get(wait.Delete)
	return pod == nil || objects.ControllerOf(pod) == sts.UID && isInRange(sts, pod.GetName())
}

func isInRange(sts *appsv1.StatefulSet, pod string) bool {
	index := subject.IndexIn(sts, pod)
	return index >= 0 && index < objects.Replicas(sts)
}

// WhyNotSteered says that the annotation of a steered StatefulSet, or one of its group, is invalid.
func WhyNotSteered(cluster *subject.Cluster, sts *appsv1.StatefulSet) *finding.Finding {
	_, err := workloads.Steered(sts, objects.List[*appsv1.StatefulSet](cluster, sts.Namespace))
	if err == nil {
		return nil
	}
	return &finding.Finding{
		Reason: reasons.InvalidPolicy,
		Cause:  "steering replaces no pod: " + err.Error(),
		Fixes:  fix.Edit(plan.RefTo(sts)).With("or edit the StatefulSet that the message names"),
	}
}

// ExplainSteering says what the update of a steered StatefulSet waits for.
func ExplainSteering(w Workload) *finding.Finding {
	sts, isStatefulSet := w.Object.(*appsv1.StatefulSet)
	if !isStatefulSet || !subject.IsSteered(sts) {
		return nil
	}
	if objects.WorkloadOf(sts).IsStale {
		return finding.Plain(finding.OnItsWay, "the status of "+w.name()+" does not reflect its spec yet")
	}
	outdated := generic.Filter(w.Cluster.PodsOf(sts), func(pod *corev1.Pod) bool {
		return isOutdated(pod, sts) && isInRange(sts, pod.Name)
	})
	if len(outdated) == 0 {
		return nil
	}
	found := cmp.Or(WhyNotSteered(w.Cluster, sts), steer(w.Cluster, sts))
	if found != nil {
		found.State = fmt.Sprintf("%d of %d pods are outdated", len(outdated), objects.Replicas(sts))
	}
	return found
}

func isOutdated(pod *corev1.Pod, sts *appsv1.StatefulSet) bool {
	return sts.Status.UpdateRevision != "" && pod.Labels[appsv1.StatefulSetRevisionLabel] != sts.Status.UpdateRevision
}

// steer plans as the steering controller does, and explains that plan.
func steer(cluster *subject.Cluster, sts *appsv1.StatefulSet) *finding.Finding {
	app, _ := workloads.Steered(sts, objects.List[*appsv1.StatefulSet](cluster, sts.Namespace))
	app.Now = cluster.Now()
	for _, member := range app.StatefulSets {
		if subject.Missing(cluster, member) > 0 {
			return finding.Unknown("the input lacks pods of StatefulSet " + member.Name + ", which is steered in the same group")
		}
		app.Pods = append(app.Pods, cluster.PodsOf(member)...)
	}
	result, err := statefulset.Steer(app)
	if err != nil || len(result.Actions) == 0 {
		return nil
	}
	// of names the StatefulSet of a pod, unless it is the one that the answer is about.
	of := func(pod *corev1.Pod) string {
		if owner := metav1.GetControllerOfNoCopy(pod); owner.UID != sts.UID {
			return " of StatefulSet " + owner.Name + " in the same group"
		}
		return ""
	}
	if next := subject.NextStep(result.Actions); next != nil {
		pod := cluster.Get(next.Target()).(*corev1.Pod)
		return whyNotDeletedYet(cluster, app, pod.Name+of(pod))
	}
	for _, member := range app.StatefulSets {
		for _, pod := range cluster.PodsOf(member) {
			if found := whyPodBlocks(cluster.Examine(pod), member); found != nil {
				if of(pod) != "" {
					found.Lead("steering waits for pod %s%s", pod.Name, of(pod))
				}
				return found
			}
		}
	}
	waits := obstacles(result)
	if at := slices.IndexFunc(waits, func(wait plan.Wait) bool { return wait.For == plan.WaitPodHeld }); at >= 0 {
		return whyHeld(cluster.Get(waits[at].Object), waits[at].Reason)
	}
	if at := slices.IndexFunc(waits, func(wait plan.Wait) bool { return wait.For == plan.WaitPerson }); at >= 0 {
		return &finding.Finding{Reason: reasons.ManualActionRequired, Cause: waits[at].Reason, Culprit: waits[at].Object}
	}
	found := &finding.Finding{Cause: "steering waits, because " + waits[0].Reason, Transient: true}
	if pod, isPod := cluster.Get(waits[0].Object).(*corev1.Pod); isPod && of(pod) != "" {
		found.Add("that is a pod%s", of(pod))
	}
	return found
}

// whyPodBlocks returns the cause of a pod that fails, unless steering will replace it as broken.
func whyPodBlocks(p subject.Pod, sts *appsv1.StatefulSet) *finding.Finding {
	if isOutdated(p.Pod, sts) && p.DeletionTimestamp == nil {
		return nil
	}
	if found := p.Cluster.Follow(p.Pod); found != nil && !found.Transient {
		return found
	}
	return nil
}

// whyNotDeletedYet is for a pod whose turn has come. The controller acts within seconds, so it is
// probably down if nothing has changed for minutes.
func whyNotDeletedYet(cluster *subject.Cluster, app statefulset.Application, pod string) *finding.Finding {
	var changed time.Time
	for _, member := range app.StatefulSets {
		last, _ := Workload{Object: member, Cluster: cluster}.lastStep()
		changed = pods.Latest(changed, last.Add(objects.MinReady(member)))
		// Only these entries show when an annotation or a label was changed.
		for _, obj := range append(slices.Clip(cluster.Below(member)), member) {
			for _, entry := range obj.GetManagedFields() {
				changed = pods.Latest(changed, generic.Deref(entry.Time, metav1.Time{}).Time)
			}
		}
	}
	found := &finding.Finding{
		Cause:     "kubeplan-controllers --steer should replace pod " + pod + " next",
		Transient: true,
		Fixes: fix.Look("", "get pods -A -l app=kubeplan-steer").With("shows whether the steering controller runs").
			Then(fix.Look("", "get leases -A --field-selector metadata.name=kubeplan-steer -o yaml").
				With("renewTime shows when it was last alive")),
	}
	if idle := cluster.Since(changed); idle > subject.Late {
		found.Reason, found.Transient = reasons.ControllerUnavailable, false
		found.Add("it may not be running, because nothing has changed for %s", words.Duration(idle))
	}
	return found
}
