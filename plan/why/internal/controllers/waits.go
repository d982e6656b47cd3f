package controllers

import (
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/internal/text"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/why/internal/finding"
	"github.com/kubeplan/kubeplan/plan/why/internal/fix"
	"github.com/kubeplan/kubeplan/plan/why/internal/subject"
)

// lastFailed returns the newest pod that has failed, nil if none has.
func lastFailed(children []plan.Object) *corev1.Pod {
	hasFailed := func(pod *corev1.Pod) bool { return pod.Status.Phase == corev1.PodFailed }
	return objects.Newest(generic.Filter(objects.OfType[*corev1.Pod](children), hasFailed))
}

// awaited returns the pods that a wait of the workload is about. The newest pod that has failed is
// the last one, unless a later pod has worked.
func awaited(cluster *subject.Cluster, wait plan.Wait, workload plan.Object, children []plan.Object) (found []*corev1.Pod) {
	if pod, ok := cluster.Get(wait.Object).(*corev1.Pod); ok &&
		(objects.ControllerOf(pod) != workload.GetUID() || pods.IsFinished(pod)) {
		return []*corev1.Pod{pod}
	}
	waitsForEnd := wait.For == plan.WaitPodGone || wait.For == plan.WaitDeletion
	_, isJob := workload.(*batchv1.Job)
	mayHaveFailed := !waitsForEnd && wait.For != plan.WaitPerson && (wait.For != "" || isJob)
	switch workload := workload.(type) {
	case *appsv1.Deployment:
		if waitsForEnd {
			break
		}
		current := cluster.NewReplicaSet(workload)
		if current == nil {
			return nil
		}
		// Old pods matter only if they hold up a policy: nothing is wrong with the new ones, and
		// still the time is over.
		isHeld := wait.For == plan.WaitPodReady && objects.IsTooLate(workload) &&
			current.Status.AvailableReplicas >= objects.Replicas(current)
		if !isHeld {
			children = cluster.Below(current)
		}
	case *appsv1.StatefulSet:
		mayHaveFailed = mayHaveFailed && !delaysReplacements(cluster, workload, wait)
	case *batchv1.CronJob:
		for _, job := range activeRuns(cluster, workload) {
			result, _ := subject.PlanAt(cluster, job, cluster.Now())
			for _, wait := range obstacles(result.Result) {
				found = append(found, awaited(cluster, wait, job, cluster.Below(job))...)
			}
		}
		return found
	}
	all := objects.OfType[*corev1.Pod](children)
	for _, pod := range all {
		containers, sidecars := pods.Restarts(pod)
		isAwaited := pods.IsActive(pod) &&
			(!subject.IsSteady(pod, cluster.Now()) || max(containers, sidecars) >= subject.ManyRestarts)
		if waitsForEnd {
			isAwaited = pod.DeletionTimestamp != nil
		}
		if isAwaited {
			found = append(found, pod)
		}
	}
	last := lastFailed(children)
	if last != nil && mayHaveFailed && !cluster.PodOf(workload, last).IsSuperseded(all) {
		found = append(found, last)
	}
	return found
}

// request says what a wait asks a person to do. The words are those of the plan, except where only
// its fields say what the plan asks for.
func request(cluster *subject.Cluster, wait plan.Wait, workload plan.Object) *finding.Finding {
	owner, found := plan.RefTo(workload), &finding.Finding{Reason: reasons.ManualActionRequired, Cause: wait.Reason}
	deployment, isDeployment := workload.(*appsv1.Deployment)
	job, isJob := workload.(*batchv1.Job)
	cronJob, isCronJob := workload.(*batchv1.CronJob)
	var help fix.Commands
	switch {
	case wait.Delete.Name != "":
		help = cluster.Delete(wait.Delete)
		if pod, isPod := cluster.Get(wait.Delete).(*corev1.Pod); isPod {
			found.Cause, found.Facts = whyDelete(workload, pod)
			if own := cluster.Examine(pod).Diagnose(); own != nil {
				found.Add("%s", asOldPod(own))
				found.Culprit, found.ShortenedLine = wait.Delete, own.ShortenedLine
			}
		} else if wait.Delete.Kind == "Job" && isCronJob {
			found.Cause = fmt.Sprintf("delete Job %s so that the CronJob can start the run that is due",
				wait.Delete.Name)
			found.Add("the Job of that run needs the same name")
		} else if wait.Delete.Kind == "Job" {
			found.Cause = fmt.Sprintf("ttlSecondsAfterFinished cannot delete Job %s, because the status of the Job has no finish time", wait.Delete.Name)
		}
	case wait.Selector != "":
		selected, _ := labels.ConvertSelectorToLabelsMap(wait.Selector) // the planner has made it
		revision := selected[appsv1.StatefulSetRevisionLabel]
		found.Cause = "delete all pods of revision " + revision + " so that the update can continue"
		found.Facts = []string{keepsUnreadyPods}
		isSelected := func(pod *corev1.Pod) bool { return selected.AsSelector().Matches(labels.Set(pod.Labels)) }
		deleted := generic.Filter(objects.List[*corev1.Pod](cluster, owner.Namespace), isSelected)
		help = cluster.DeletePods(deleted, owner.Namespace, "delete pod -l %s", wait.Selector)
	case wait.Object.Kind == "ReplicaSet": // it is being deleted
		found.Reason, found.Culprit = reasons.FinalizerPending, wait.Object
		help = fix.RemoveFinalizers(wait.Object)
	case objects.WorkloadOf(workload).IsSuspended:
		found.Reason = reasons.Suspended
		found.Cause = kinds.Short(owner) + " is suspended, and waits until somebody resumes it"
		help = fix.ChangeSpec("patch", owner, "-p", `{"spec":{"suspend":false}}`)
	case isDeployment && deployment.Spec.Paused:
		found.Reason, found.Cause = reasons.Paused, kinds.Short(owner)+" is paused, and waits until somebody resumes it"
		help = fix.ChangeSpec("rollout resume", owner)
	default:
		help = fix.Edit(owner)
		switch {
		case isJob && generic.Deref(job.Spec.Parallelism, 1) == 0:
			found.Cause = kinds.Short(owner) + " starts no pod, because spec.parallelism is 0"
		case isCronJob && generic.Deref(cronJob.Spec.StartingDeadlineSeconds, 1) == 0:
			found.Cause = kinds.Short(owner) + " starts no Job, because spec.startingDeadlineSeconds is 0"
		case isCronJob:
			found.Cause = fmt.Sprintf("%s starts no Job, because spec.schedule %q is never due",
				kinds.Short(owner), cronJob.Spec.Schedule)
		}
	}
	found.Fixes = help
	return found
}

// asOldPod says why a pod that has to be deleted fails. The sentence names the old pod, so that it
// does not read as the cause of the answer.
func asOldPod(own *finding.Finding) string {
	switch {
	case own.MayPass():
		return own.Text()
	case own.Term == "" || own.SaysTerm:
		return "the old pod fails, because " + own.Text()
	}
	return fmt.Sprintf("the old pod fails with %s, because %s", own.Term, own.Text())
}

const keepsUnreadyPods = "a StatefulSet does not replace a pod that is not ready"

// whyDelete asks for the deletion of a pod that a StatefulSet or a DaemonSet waits for.
func whyDelete(workload plan.Object, pod *corev1.Pod) (request string, facts []string) {
	request = "delete pod " + pod.Name
	switch sts, isStatefulSet := workload.(*appsv1.StatefulSet); {
	case isStatefulSet && objects.ControllerOf(pod) != sts.UID:
		return request + " so that the StatefulSet can create a pod with this name", []string{
			"the existing pod does not belong to the StatefulSet",
		}
	case isStatefulSet && !objects.IsInRange(sts, pod.Name):
		return request + " so that the scale-down can continue", []string{
			"the StatefulSet waits, because this pod and at least one other pod are not available",
		}
	case subject.IsOnDelete(workload):
		return request + " to update it", []string{"the pod has an old revision, and the update strategy is OnDelete"}
	}
	return request + " so that the update can continue", []string{
		keepsUnreadyPods,
		"this pod still has an old revision",
	}
}

// obstacles returns the Waits that keep a workload from its goal. A workload at its goal can still
// wait for its next run, or until it is deleted. A CronJob that forbids a second Job waits for the
// first one, but only an event says that the next run is due.
func obstacles(result plan.Result) (found []plan.Wait) {
	for _, a := range result.Actions {
		wait, ok := a.(plan.Wait)
		isFine := wait.For == plan.WaitSchedule || wait.For == plan.WaitExpiry ||
			wait.For == plan.WaitJobFinished && len(result.Events) == 0
		if ok && !isFine {
			found = append(found, wait)
		}
	}
	return found
}

// WhyNotReplaced says that a person has to delete the pods of a StatefulSet. If its revisions are
// known, its planner names the pods.
func WhyNotReplaced(cluster *subject.Cluster, workload plan.Object) *finding.Finding {
	sts, ok := workload.(*appsv1.StatefulSet)
	if !ok || !subject.IsOnDelete(sts) || cluster.Knows("ControllerRevision") {
		return nil
	}
	old := sts.Status.Replicas - sts.Status.UpdatedReplicas
	if old <= 0 || sts.Status.CurrentRevision == sts.Status.UpdateRevision {
		return nil
	}
	outdated := generic.Filter(cluster.PodsOf(sts), func(pod *corev1.Pod) bool { return isOutdated(pod, sts) })
	return &finding.Finding{
		Reason: reasons.ManualActionRequired,
		Cause: fmt.Sprintf("the update strategy is OnDelete, so you have to delete %s of the old revision",
			text.Count(int(old), "pod")),
		Fixes: fix.Look(sts.Namespace, "get pods -L %s", appsv1.ControllerRevisionHashLabelKey).
			With("shows the revision of each pod. The new revision is %s", sts.Status.UpdateRevision).
			Warn(cluster.DataWarnings(outdated...)),
	}
}
