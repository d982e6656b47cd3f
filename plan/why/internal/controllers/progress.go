package controllers

import (
	"fmt"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/internal/text"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/why/internal/subject"
	"github.com/kubeplan/kubeplan/plan/why/internal/words"
)

// Progress says how far the workload is: "3 of 6 new pods are available". It uses the reason of a
// Wait only if that names no cause, because the finding tells the cause.
func (w Workload) Progress() string {
	if job, isJob := w.Object.(*batchv1.Job); isJob {
		return jobProgress(w.Cluster, job)
	}
	if len(w.Waits) == 0 {
		return ""
	}
	wait := w.Waits[0]
	switch workload := w.Object.(type) {
	case *appsv1.Deployment:
		return deploymentProgress(w.Cluster, workload, wait)
	case *appsv1.StatefulSet:
		return statefulSetProgress(w.Cluster, workload, wait)
	case *appsv1.DaemonSet:
		return daemonSetProgress(w.Cluster, workload, wait)
	case *batchv1.CronJob:
		return cronJobProgress(w.Cluster, workload, wait)
	}
	switch wait.For {
	case plan.WaitPerson:
		return ""
	case plan.WaitPodAvailable:
		return words.Sentences(wait.Reason, afterMinReady(w.Object))
	}
	return wait.Reason
}

func deploymentProgress(cluster *subject.Cluster, d *appsv1.Deployment, wait plan.Wait) string {
	current := cluster.NewReplicaSet(d)
	var status appsv1.ReplicaSetStatus
	if current != nil {
		status = current.Status
	}
	desired := objects.Replicas(d)
	hasNoNewPods := current == nil || status.Replicas == 0 && current.DeletionTimestamp == nil
	isRecreated := d.Spec.Strategy.Type == appsv1.RecreateDeploymentStrategyType

	state := wait.Reason
	switch {
	case wait.For == plan.WaitPerson && d.Spec.Paused:
		state = "the Deployment is paused"
	case wait.For == plan.WaitPerson, wait.For == plan.WaitPodReady, wait.For == plan.WaitPodScheduled:
		state = fmt.Sprintf("%d of %s available", status.AvailableReplicas, text.Phrase(desired, "new pod is", "new pods are"))
	case wait.For == plan.WaitPodGone && isRecreated && hasNoNewPods && desired > 0:
		state = "old pods still run. With the strategy Recreate, new pods start only after all old pods are gone"
	}
	if ready := int(status.ReadyReplicas); d.Spec.MinReadySeconds > 0 && ready > int(status.AvailableReplicas) {
		state = words.Sentences(state, text.Count(ready, "new pod")+words.IsOrAre(ready)+"ready", afterMinReady(d))
	}
	if objects.IsTooLate(d) {
		state = words.Sentences(state, "the rollout has exceeded progressDeadlineSeconds")
	}
	return state
}

func statefulSetProgress(cluster *subject.Cluster, sts *appsv1.StatefulSet, wait plan.Wait) string {
	if wait.For == plan.WaitPodAvailable {
		return words.Sentences("pod "+wait.Object.Name+" is ready", afterMinReady(sts))
	}
	all, desired := cluster.PodsOf(sts), int(objects.Replicas(sts))
	staying := generic.Filter(all, func(pod *corev1.Pod) bool { return objects.IsInRange(sts, pod.Name) })
	ready := len(generic.Filter(staying, pods.IsReady))
	if surplus := len(all) - len(staying); ready == desired && surplus > 0 {
		return "the StatefulSet still has to remove " + text.Count(surplus, "pod")
	}
	return words.PodsAre(ready, desired, "ready")
}

func daemonSetProgress(cluster *subject.Cluster, ds *appsv1.DaemonSet, wait plan.Wait) string {
	pod, isPod := cluster.Get(wait.Object).(*corev1.Pod)
	switch {
	case !isUpdated(ds):
		return words.PodsAre(ds.Status.UpdatedNumberScheduled, ds.Status.DesiredNumberScheduled, "updated")
	case wait.For == plan.WaitPerson:
		return ""
	case isPod && wait.For == plan.WaitPodScheduled:
		return "pod " + pod.Name + " is not scheduled"
	case isPod && wait.For == plan.WaitPodReady:
		return fmt.Sprintf("pod %s on node %s is not ready", pod.Name, pod.Spec.NodeName)
	case isPod && wait.For == plan.WaitPodAvailable:
		return words.Sentences("pod "+pod.Name+" is ready", afterMinReady(ds))
	}
	return wait.Reason
}

func isUpdated(ds *appsv1.DaemonSet) bool {
	return ds.Status.UpdatedNumberScheduled >= ds.Status.DesiredNumberScheduled
}

func cronJobProgress(cluster *subject.Cluster, cj *batchv1.CronJob, wait plan.Wait) string {
	switch job := lastJob(cluster, cj); {
	case wait.For == plan.WaitPerson && objects.WorkloadOf(cj).IsSuspended:
		return "spec.suspend is true"
	case wait.For == plan.WaitPerson:
		return ""
	case wait.For == plan.WaitJobFinished && job != nil && job.Status.StartTime != nil:
		if running := cluster.Since(job.Status.StartTime.Time); running > time.Hour { // somebody may wonder
			return words.Sentences(wait.Reason, "that Job has been running for "+words.Duration(running))
		}
	}
	return wait.Reason
}

func jobProgress(cluster *subject.Cluster, job *batchv1.Job) string {
	total := generic.Deref(job.Spec.Completions, 1)
	if job.Status.StartTime == nil {
		return ""
	}
	running := " for " + words.Duration(cluster.Since(job.Status.StartTime.Time))
	if total > 1 {
		return fmt.Sprintf("%d of %d completions have succeeded, and the Job has been running%s",
			job.Status.Succeeded, total, running)
	}
	if job.Status.Failed > 0 {
		running += fmt.Sprintf(", with %s so far", text.Count(int(job.Status.Failed), "failed pod"))
	}
	return "the Job has been running" + running
}

// afterMinReady explains why a ready pod is not available yet.
func afterMinReady(workload plan.Object) string {
	return fmt.Sprintf("a pod counts as available after it has been ready for %s (minReadySeconds)",
		text.Duration(objects.MinReady(workload)))
}
