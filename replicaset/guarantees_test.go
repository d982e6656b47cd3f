package replicaset_test

import (
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/plannertest"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

var world = plannertest.NewWorld(plannertest.WithFaults(plannertest.Subjects["ReplicaSet"]), poolWithFaults())

// A ReplicaSet creates no pod beyond spec.replicas, not counting terminating and finished pods.
//
// Definition: If the API server refuses the adoption of an orphan, a new pod takes its place.
//
// See replicaSetMaxPods in ../plan/plantest/replicaset_guarantees.go.
func TestGuaranteeMaxPods(t *testing.T) {
	world.Check(t, "MaxPods", plannertest.Mutant{
		Name: "counts only running pods",
		Bug: plannertest.Seeing(func(pod *corev1.Pod, _ plan.Object) {
			if pod.Status.Phase == corev1.PodPending {
				pod.Status.Phase = corev1.PodFailed
			}
		}),
	})
}

// A ReplicaSet deletes a pod only if at least spec.replicas pods remain.
//
// See replicaSetMinPods in ../plan/plantest/replicaset_guarantees.go.
func TestGuaranteeMinPods(t *testing.T) {
	world.Check(t, "MinPods", plannertest.Mutant{
		Name: "counts terminating pods as active",
		Bug:  plannertest.Seeing(func(pod *corev1.Pod, _ plan.Object) { pod.DeletionTimestamp = nil }),
	})
}

// One plan creates all missing pods or deletes all surplus pods, up to the burst.
//
// Definition: A ReplicaSet that is being deleted creates and deletes no pods.
//
// Definition: Surplus pods that the policy keep selects are not deleted.
//
// See replicaSetPace in ../plan/plantest/replicaset_guarantees.go.
func TestGuaranteePace(t *testing.T) {
	world.Check(t, "Pace", plannertest.Mutant{
		Name: "does one thing at a time",
		Bug: plannertest.Spoil(func(_ plan.Object, _ workloads.Observed, r *workloads.Result) {
			r.Actions = r.Actions[:min(1, len(r.Actions))]
		}),
	})
}

// A scale-down deletes pods in the order of Kubernetes: first unscheduled, pending and unready
// pods, and then by deletion cost, pods per node and age.
//
// Definition: Pods per node count only if the ReplicaSet has a controller, such as a Deployment.
//
// Definition: The policy scaleDown replaces the criteria after the deletion cost.
//
// Definition: Pods that the policy keep selects are skipped.
//
// See replicaSetOrder in ../plan/plantest/replicaset_guarantees.go.
func TestGuaranteeScaleDownOrder(t *testing.T) {
	world.Check(t, "ScaleDownOrder", plannertest.Mutant{
		Name: "ignores the deletion cost",
		Bug:  plannertest.Seeing(func(pod *corev1.Pod, _ plan.Object) { pod.Annotations = nil }),
	})
}

// A pod that the policy keep selects is never deleted, even if the cache does not show its label
// yet.
//
// See keptPodsStay in ../plan/plantest/replicaset_guarantees.go.
func TestGuaranteeKeep(t *testing.T) {
	world.Check(t, "Keep", plannertest.Mutant{
		Name: "deletes busy pods",
		Bug:  ignoresTheLabel,
	})
}

// The status has the exact numbers of existing, ready, available and terminating pods.
//
// See compareReplicaSetStatus in ../plan/plantest/replicaset_guarantees.go.
func TestGuaranteeStatus(t *testing.T) {
	world.Check(t, "Status", plannertest.Mutant{
		Name: "reports the status of the last plan",
		Bug: plannertest.Spoil(func(w plan.Object, _ workloads.Observed, r *workloads.Result) {
			r.Status = w.(*appsv1.ReplicaSet).Status
		}),
	})
}

// After the last fault or edit, a ReplicaSet comes to rest with spec.replicas available pods, or
// its plan says what it waits for.
//
// Definition: If the policy keep selects more pods than spec.replicas, all of these pods stay.
//
// See replicaSetGoal in ../plan/plantest/replicaset_guarantees.go.
func TestGuaranteeConverges(t *testing.T) {
	world.Check(t, "Converges", plannertest.Mutant{
		Name: "never adopts",
		Bug: plannertest.Actions(func(a plan.Action) plan.Action {
			if u, updates := a.(plan.Update); updates && u.Live != nil {
				return nil
			}
			return a
		}),
	})
}

// A write that was refused is tried again, even while the API server keeps refusing other objects.
func TestGuaranteeRefusalsExpire(t *testing.T) {
	refusals := plannertest.Refusals(plannertest.Subjects["ReplicaSet"])
	refusals.Check(t, "RefusalsExpire", plannertest.OnlyRepeats)
}
