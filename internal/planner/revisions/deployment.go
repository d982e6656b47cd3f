package revisions

import (
	"strconv"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
)

// The annotations of a ReplicaSet say which revision of a Deployment it holds, and for how many
// replicas of the Deployment it was scaled. The Deployment has only the revision.
const (
	NumberAnnotation          = "deployment.kubernetes.io/revision"
	FormerNumbersAnnotation   = "deployment.kubernetes.io/revision-history"
	DesiredReplicasAnnotation = "deployment.kubernetes.io/desired-replicas" // D
	MaxReplicasAnnotation     = "deployment.kubernetes.io/max-replicas"     // D + S
)

// PolicyAnnotation has the policy of one workload. RolloutAnnotation is on a ReplicaSet of a
// Deployment: it records what a policy has to remember of the rollout.
const (
	PolicyAnnotation  = "kubeplan.io/policy"
	RolloutAnnotation = "kubeplan.io/rollout"
)

// stoppedAnnotation is on the newest ReplicaSet of a custom resource that was scaled to 0. The
// module plan/controllers sets it.
const stoppedAnnotation = "kubeplan.io/stopped"

// These conditions of a Deployment say that a policy has stopped its rollout.
const (
	AbortedCondition appsv1.DeploymentConditionType = "RolloutAborted"
	HeldCondition    appsv1.DeploymentConditionType = "RolloutHeld"
)

// These are the reasons of HeldCondition.
const (
	PartitionReason   = "PartitionReached"
	DrainReason       = "NodeDrain"
	TerminatingReason = "PodTerminating"
)

// NumberOf is 0 if the ReplicaSet has no revision yet, or none that is a number.
func NumberOf(rs *appsv1.ReplicaSet) int64 {
	number, _ := strconv.ParseInt(rs.Annotations[NumberAnnotation], 10, 64)
	return number
}

// IsShared reports whether a Deployment and its ReplicaSets copy an annotation from each other.
// They do not copy annotations that describe only the object itself, such as its revision.
func IsShared(annotation string) bool {
	switch annotation {
	case corev1.LastAppliedConfigAnnotation, appsv1.DeprecatedRollbackTo,
		NumberAnnotation, FormerNumbersAnnotation, DesiredReplicasAnnotation, MaxReplicasAnnotation,
		RolloutAnnotation, RequestedAnnotation, stoppedAnnotation:
		return false
	}
	return true
}
