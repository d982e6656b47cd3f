package controllers

import (
	"fmt"

	appsv1 "k8s.io/api/apps/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/why/internal/finding"
	"github.com/kubeplan/kubeplan/plan/why/internal/fix"
	"github.com/kubeplan/kubeplan/plan/why/internal/subject"
	"github.com/kubeplan/kubeplan/plan/why/internal/words"
	"github.com/kubeplan/kubeplan/rollout"
)

// Impact says how many pods of a workload are serving. It is empty for Jobs and CronJobs, and for a
// workload that should have no pods.
func Impact(cluster *subject.Cluster, workload plan.Object) string {
	serving, desired := serving(cluster, workload)
	switch {
	case desired == 0:
		return ""
	case serving > desired:
		return fmt.Sprintf("%d pods are serving, and the desired number is %d", serving, desired)
	}
	return words.PodsAre(serving, desired, "serving")
}

// serving counts the pods of all revisions that get traffic. If pods are missing from the input,
// the status of the workload counts.
func serving(cluster *subject.Cluster, workload plan.Object) (ready, desired int32) {
	fields := objects.WorkloadOf(workload)
	if subject.Missing(cluster, workload) > 0 {
		return fields.Ready, fields.Desired
	}
	return int32(len(generic.Filter(cluster.PodsOf(workload), objects.IsServing))), fields.Desired
}

// WhyDowntime says that the strategy of a Deployment has stopped all old pods before a new one is
// ready.
func WhyDowntime(cluster *subject.Cluster, workload plan.Object) *finding.Finding {
	d, isDeployment := workload.(*appsv1.Deployment)
	if ready, desired := serving(cluster, workload); !isDeployment || ready > 0 || desired == 0 {
		return nil
	}
	surge, unavailable := rollout.Limits(d)
	if len(objects.OfType[*appsv1.ReplicaSet](cluster.Below(d))) < 2 || len(cluster.PodsOf(d)) == 0 {
		return nil
	}
	found := &finding.Finding{Reason: reasons.RolloutDowntime, Transient: true}
	switch {
	case d.Spec.Strategy.Type == appsv1.RecreateDeploymentStrategyType:
		found.Cause = "the strategy Recreate stops all old pods before it starts new pods"
	case unavailable >= objects.Replicas(d):
		found.Cause = fmt.Sprintf("maxUnavailable %d and maxSurge %d let all old pods stop before a new pod is ready",
			unavailable, surge)
		found.Fixes = fix.Edit(plan.RefTo(d)).
			With("if two pods may run at once, set maxSurge to 1 and maxUnavailable to 0 to avoid the downtime")
	default:
		return nil
	}
	return found
}
