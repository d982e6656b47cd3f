package guard

import (
	"maps"
	"slices"
	"strconv"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/controllers/internal/apicalls"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// This file records what a hold has to know, and the pods cannot show. The records are annotations
// of the newest revision: a ControllerRevision of a StatefulSet, or a ReplicaSet of a Deployment.

const (
	// partitionAnnotation has the partition of the last plan that was not held, unless that is 0. If
	// the pod beside the partition is lost, it may have had either revision.
	partitionAnnotation = "kubeplan.io/partition"
	// stoppedAnnotation says that the last plan had no replicas. Missing pods may also be lost, or
	// wait for a Recreate. The annotation desired-replicas of an empty ReplicaSet is out of date.
	stoppedAnnotation = "kubeplan.io/stopped"
)

func recordedPartition(revision *appsv1.ControllerRevision) int32 {
	partition, _ := strconv.ParseInt(revision.Annotations[partitionAnnotation], 10, 32)
	return int32(partition)
}

// isStopped reports whether a workload was scaled to 0, and has not started since. Its data may
// have been migrated meanwhile, so the old template must not start.
func isStopped(workload plan.Object, observed workloads.Observed) bool {
	newest := revisionWithRecords(workload, observed)
	if newest == nil || newest.GetAnnotations()[stoppedAnnotation] == "" {
		return false
	}
	if d, isDeployment := workload.(*appsv1.Deployment); isDeployment {
		return len(activeReplicaSets(d, observed)) == 0
	}
	return len(childrenOf[*corev1.Pod](workload, observed.List("Pod"))) == 0
}

// A recorder brings one annotation up to date.
type recorder func(workload plan.Object, annotations map[string]string)

func recordPartition(workload plan.Object, annotations map[string]string) {
	set, isStatefulSet := workload.(*appsv1.StatefulSet)
	if !isStatefulSet {
		return
	}
	delete(annotations, partitionAnnotation)
	if rolling := set.Spec.UpdateStrategy.RollingUpdate; rolling != nil && rolling.Partition != nil && *rolling.Partition > 0 {
		annotations[partitionAnnotation] = strconv.Itoa(int(*rolling.Partition))
	}
}

func recordStop(workload plan.Object, annotations map[string]string) {
	delete(annotations, stoppedAnnotation)
	if replicasOf(workload) == 0 {
		annotations[stoppedAnnotation] = "true"
	}
}

// withRecords returns a plan that also keeps the records up to date.
func withRecords(workload plan.Object, observed workloads.Observed, actions []plan.Action, recorders ...recorder) []plan.Action {
	update := func(revision plan.Object) (hasChanged bool) {
		annotations := map[string]string{}
		maps.Copy(annotations, revision.GetAnnotations())
		for _, record := range recorders {
			record(workload, annotations)
		}
		if maps.Equal(annotations, revision.GetAnnotations()) {
			return false
		}
		revision.SetAnnotations(annotations)
		return true
	}
	for _, created := range createdBy(actions) {
		if keepsRecords(workload, created) {
			update(created)
			return actions
		}
	}
	newest := revisionWithRecords(workload, observed)
	if newest == nil {
		return actions
	}
	if slices.ContainsFunc(actions, func(action plan.Action) bool { return plan.Targets(newest, action) }) {
		return actions // the next plan writes the records
	}
	if after := apicalls.Copy(newest); update(after) {
		return append(actions, plan.Update{Before: apicalls.Copy(newest), After: after})
	}
	return actions
}

// keepsRecords reports whether a child of the workload is of the kind that has the records.
func keepsRecords(workload, child plan.Object) (keeps bool) {
	switch workload.(type) {
	case *appsv1.StatefulSet:
		_, keeps = child.(*appsv1.ControllerRevision)
	case *appsv1.Deployment:
		_, keeps = child.(*appsv1.ReplicaSet)
	}
	return keeps
}

// revisionWithRecords returns the newest revision of a StatefulSet or a Deployment, or else nil.
func revisionWithRecords(workload plan.Object, observed workloads.Observed) plan.Object {
	switch workload.(type) {
	case *appsv1.StatefulSet:
		if newest := newestRevision(workload, observed); newest != nil {
			return newest
		}
	case *appsv1.Deployment:
		sets := observed.List("ReplicaSet")
		if history := workloads.History(workload, sets); len(history) > 0 {
			newest := history[len(history)-1].Name
			return sets[slices.IndexFunc(sets, func(rs plan.Object) bool { return rs.GetName() == newest })]
		}
	}
	return nil
}
