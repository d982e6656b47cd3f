package workloads

import (
	"github.com/kubeplan/kubeplan/internal/kube/progress"
	"github.com/kubeplan/kubeplan/plan"
)

// RolloutStatus says whether a workload is rolled out.
type RolloutStatus struct {
	// Done is true if there is nothing to wait for.
	Done bool
	// Message is the sentence that "kubectl rollout status" prints. It is empty if Err is set.
	Message string
	// Err is the error with which "kubectl rollout status" ends. If Done is false, the rollout has
	// failed. If Done is true, the update strategy is OnDelete, or a StatefulSet's Recreate. Done
	// then says nothing about the pods: it is true even if none runs. To learn whether all pods are
	// updated and ready, pass a copy of the workload without spec.updateStrategy.
	Err error
}

// Status says whether a workload is rolled out. It reads the stored status. Deployments, DaemonSets
// and StatefulSets get the sentences of "kubectl rollout status", without the newline. A ReplicaSet
// is done if all its pods are available, and a Job if it is complete. A CronJob has nothing to roll
// out.
func Status(workload plan.Object) RolloutStatus {
	status, isWorkload := progress.Of(workload)
	if !isWorkload {
		return RolloutStatus{Err: unsupported(workload, "no rollout")}
	}
	return RolloutStatus{Done: status.Done, Message: status.Message, Err: status.Err}
}
