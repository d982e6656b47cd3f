// Package progress says how far a rollout is, as "kubectl rollout status" does. A sentence that
// kubectl has stays as it is there, even "1 pods", since scripts look for it.
package progress

import (
	"errors"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/revisions"
	"github.com/kubeplan/kubeplan/internal/text"
	"github.com/kubeplan/kubeplan/plan"
)

// Status is workloads.RolloutStatus, which describes the fields, with a shorter message.
type Status struct {
	Done    bool
	Message string
	Err     error
	// Brief says what a rollout waits for, without the name of the workload.
	Brief string
}

func waitingFor(format string, args ...any) Status {
	what := fmt.Sprintf(format, args...)
	return Status{Message: "Waiting for " + what + "...", Brief: "waiting for " + what}
}

func unfinished(goal, format string, args ...any) Status {
	state := fmt.Sprintf(format, args...)
	return Status{Message: "Waiting for " + goal + ": " + state + "...", Brief: state}
}

func done(format string, args ...any) Status {
	return Status{Done: true, Message: fmt.Sprintf(format, args...)}
}

// errNotRolling is for the other update strategies, such as OnDelete.
var errNotRolling = errors.New("rollout status is only available for RollingUpdate strategy type")

// Of reads the stored status of a workload.
func Of(workload plan.Object) (_ Status, isWorkload bool) {
	switch workload := workload.(type) {
	case *appsv1.Deployment:
		return deploymentStatus(workload), true
	case *appsv1.DaemonSet:
		return daemonSetStatus(workload), true
	case *appsv1.StatefulSet:
		return statefulSetStatus(workload), true
	case *appsv1.ReplicaSet:
		return replicaSetStatus(workload), true
	case *batchv1.Job:
		return jobStatus(workload), true
	case *batchv1.CronJob:
		return done("cron job %q has nothing to roll out", workload.Name), true
	}
	return Status{}, false
}

func replicaSetStatus(rs *appsv1.ReplicaSet) Status {
	status, desired := rs.Status, objects.Replicas(rs)
	switch {
	case status.ObservedGeneration < rs.Generation:
		return waitingFor("replica set spec update to be observed")
	case status.Replicas != desired || status.AvailableReplicas < desired:
		return unfinished(fmt.Sprintf("replica set %q", rs.Name), "%s and %s available, %s desired",
			text.Phrase(status.Replicas, "pod exists", "pods exist"),
			text.Phrase(status.AvailableReplicas, "is", "are"), text.Phrase(desired, "is", "are"))
	}
	return done("replica set %q has %s", rs.Name, text.Count(desired, "available pod"))
}

func deploymentStatus(d *appsv1.Deployment) Status {
	status, desired := d.Status, objects.Replicas(d)
	if status.ObservedGeneration < d.Generation {
		return waitingFor("deployment spec update to be observed")
	}
	if objects.IsTooLate(d) {
		return Status{Err: fmt.Errorf("deployment %q exceeded its progress deadline", d.Name)}
	}
	goal := fmt.Sprintf("deployment %q rollout to finish", d.Name)
	switch {
	case status.UpdatedReplicas < desired:
		return unfinished(goal, "%d out of %d new replicas have been updated", status.UpdatedReplicas, desired)
	case status.Replicas > status.UpdatedReplicas:
		return unfinished(goal, "%d old replicas are pending termination", status.Replicas-status.UpdatedReplicas)
	case status.AvailableReplicas < status.UpdatedReplicas:
		return unfinished(goal, "%d of %d updated replicas are available",
			status.AvailableReplicas, status.UpdatedReplicas)
	}
	return done("deployment %q successfully rolled out", d.Name)
}

func daemonSetStatus(ds *appsv1.DaemonSet) Status {
	status := ds.Status
	goal := fmt.Sprintf("daemon set %q rollout to finish", ds.Name)
	switch {
	case ds.Spec.UpdateStrategy.Type == appsv1.OnDeleteDaemonSetStrategyType:
		return Status{Done: true, Err: errNotRolling}
	case ds.Generation > status.ObservedGeneration:
		return waitingFor("daemon set spec update to be observed")
	case status.UpdatedNumberScheduled < status.DesiredNumberScheduled:
		return unfinished(goal, "%d out of %d new pods have been updated",
			status.UpdatedNumberScheduled, status.DesiredNumberScheduled)
	case status.NumberAvailable < status.DesiredNumberScheduled:
		return unfinished(goal, "%d of %d updated pods are available",
			status.NumberAvailable, status.DesiredNumberScheduled)
	}
	return done("daemon set %q successfully rolled out", ds.Name)
}

func statefulSetStatus(sts *appsv1.StatefulSet) Status {
	status, strategy, replicas := sts.Status, sts.Spec.UpdateStrategy, objects.Replicas(sts)
	switch {
	case strategy.Type != "" && strategy.Type != appsv1.RollingUpdateStatefulSetStrategyType:
		return Status{Done: true, Err: errNotRolling}
	case status.ObservedGeneration == 0 || sts.Generation > status.ObservedGeneration:
		return waitingFor("statefulset spec update to be observed")
	case status.ReadyReplicas < replicas:
		return waitingFor("%d pods to be ready", replicas-status.ReadyReplicas)
	case status.Replicas > replicas && slices.ContainsFunc(status.Conditions, isHeld):
		// kubectl does not wait for a scale-down, but this one does not end by itself.
		return waitingFor("%s to be deleted, which the policy holds", text.Count(status.Replicas-replicas, "surplus pod"))
	case strategy.Type == "" || strategy.RollingUpdate != nil:
		if strategy.RollingUpdate != nil {
			replicas -= generic.Deref(strategy.RollingUpdate.Partition, 0)
		}
		if status.UpdatedReplicas < replicas {
			return unfinished("partitioned roll out to finish",
				"%d out of %d new pods have been updated", status.UpdatedReplicas, replicas)
		}
		return unlessHeld(status, done("partitioned roll out complete: %d new pods have been updated...", status.UpdatedReplicas))
	case status.UpdateRevision != status.CurrentRevision:
		brief := fmt.Sprintf("waiting for statefulset rolling update to complete %d pods at revision %s",
			status.UpdatedReplicas, status.UpdateRevision)
		return Status{Message: brief + "...", Brief: brief} // kubectl starts this sentence in lower case
	}
	return unlessHeld(status, done("statefulset rolling update complete %d pods at revision %s...",
		status.CurrentReplicas, status.CurrentRevision))
}

// unlessHeld corrects kubectl, which would call a held rollback complete: both revisions in the
// status are the same, and the pods below the partition count as updated.
func unlessHeld(status appsv1.StatefulSetStatus, complete Status) Status {
	if status.UpdatedReplicas < status.Replicas && slices.ContainsFunc(status.Conditions, isHeld) {
		return waitingFor("the update of a pod that the policy holds")
	}
	return complete
}

func isHeld(c appsv1.StatefulSetCondition) bool {
	return string(c.Type) == string(revisions.HeldCondition)
}

func jobStatus(job *batchv1.Job) Status {
	for _, c := range job.Status.Conditions {
		switch {
		case c.Status != corev1.ConditionTrue:
		case c.Type == batchv1.JobFailed:
			return Status{Err: fmt.Errorf("job %q has failed: %s", job.Name, c.Message)}
		case c.Type == batchv1.JobComplete:
			return done("job %q is complete", job.Name)
		}
	}
	return unfinished(fmt.Sprintf("job %q", job.Name), "%s succeeded", text.Phrase(job.Status.Succeeded, "pod has", "pods have"))
}
