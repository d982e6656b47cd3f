package plantest

import (
	"errors"
	"fmt"
	"net/http"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"pgregory.net/rapid"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// Strict makes the Subject of a built-in kind, such as [StatefulSets], check more of what the
// package of its planner documents:
//
//   - Order says which pods go first, and that a plan goes as far as the bounds allow. Unless
//     the planner is behind [Wrap], it also says when Recreate has to go on, when a rollout may time
//     out, and when a Job has to fail.
//   - Formulas has more bounds. Histories and the model checker check them, too.
//   - Retries says that a refused action is tried again.
//   - Half of the drawn snapshots are in the middle of an update or a scale-down. Some of these
//     have orphans. In some snapshots, an object has the name that the planner needs. Without
//     Wrap, the workload may also have a name of 253 characters, or no matchLabels.
//
// Without Strict, histories and the model checker accept every order that keeps the bounds. Call
// Strict before you change the rules of the Subject. If your wrapper changes the order on purpose,
// then set Order to your own rule.
func Strict(s Subject) Subject {
	var workload plan.Object
	if len(s.Start) > 0 {
		workload = s.Start[0]
	}
	var midway func(*rapid.T, Snapshot) Snapshot
	switch workload.(type) {
	case *appsv1.ReplicaSet:
		s.Order, midway = replicaSetOrder, drawScaleDown
	case *appsv1.Deployment:
		s.Order, midway = deploymentOrder, drawRollout
		s.Order = both(s.Order, named("Order", s.unlessWrapped(recreateGoesOn))) // the guarantee lets a wrapper delay that
		s.Order = both(s.Order, s.unlessWrapped(named("Deadline", deploymentDeadline)))
	case *appsv1.DaemonSet:
		s.Order, midway = named("UpdateOrder", daemonSetOrder), drawDaemonSetUpdate
		s.Formulas = both(s.Formulas, lookingTwice(named("FinishedPods", finishedDaemonPods)))
	case *appsv1.StatefulSet:
		s.Order, midway = statefulSetOrder, drawStatefulSetUpdate
		s.Formulas = lookingTwice(both(statefulSetStatus, statefulSetBounds)) // the plain Formulas have a part of the order
	case *batchv1.Job:
		s.Order, midway = named("Pace", jobOrder), drawRunningJob
		s.Order = both(s.Order, s.unlessWrapped(named("BackoffLimit", jobGivesUp)))
		s.Formulas = both(s.Formulas, jobBounds)
	case *batchv1.CronJob:
		s.Order, midway = named("History", cronJobOrder), drawMissedRuns
		s.Formulas = both(s.Formulas, cronJobReports)
	default:
		panic(fmt.Sprintf("plantest: Strict needs the Subject of a built-in kind, and Start[0] is %T: "+
			"for your own kind, set Subject.Order", workload))
	}
	s.Order, s.Retries = lookingTwice(s.Order), true
	draw := s.Draw
	s.Draw = func(t *rapid.T) Snapshot {
		at := draw(t)
		if rapid.Bool().Draw(t, "midway") {
			at.Workload = generic.DeepCopy(at.Workload)
			at.Workload.SetDeletionTimestamp(nil)
			at.Workload.SetDeletionGracePeriodSeconds(nil)
			at = midway(t, at) // keeps the spec and the policy, and replaces the other objects
			if Rarely(t, "orphans", 4) {
				at = withOrphans(t, at)
			}
		}
		at = s.withNameTrouble(t, at)
		if s.wrapped == nil {
			drawExpressionsAlone(t, workloads.Selector(at.Workload))
		}
		return at
	}
	return s
}

// withOrphans takes most pods or ReplicaSets from the workload, as if a user had deleted it with
// --cascade=orphan and created it again. A Deployment scales nothing beside an orphan until the API
// server has refused the adoption, so it may get such refusals.
func withOrphans(t *rapid.T, at Snapshot) Snapshot {
	_, isDeployment := at.Workload.(*appsv1.Deployment)
	isRefused := isDeployment && rapid.Bool().Draw(t, "adoption refused")
	for _, adopted := range slices.Concat(at.List("Pod"), at.List("ReplicaSet")) {
		if !isControlledBy(adopted, at.Workload) || Rarely(t, "adopted", 4) {
			continue
		}
		orphan := generic.DeepCopy(adopted)
		orphan.SetOwnerReferences(nil)
		if err := at.Server.Load(orphan); err != nil {
			t.Fatal(err)
		}
		if isRefused {
			at.Undone = append(at.Undone, plan.Undone{
				Action:  plan.Update{Before: orphan, After: adopted},
				Refusal: &metav1.Status{Code: http.StatusForbidden, Reason: metav1.StatusReasonForbidden},
			})
		}
	}
	return at
}

// planCheck is the type of Subject.Formulas and Subject.Order.
type planCheck = func(Snapshot, workloads.Result) error

// named makes a check of plans a part of a guarantee.
func named(name string, check planCheck) planCheck {
	return func(at Snapshot, result workloads.Result) error { return guarantee(name, check(at, result)) }
}

// unlessWrapped spares wrappers a check. What a wrapper shows cannot break it, and a wrapper may
// change the plan on purpose.
func (s Subject) unlessWrapped(check planCheck) planCheck {
	return func(at Snapshot, result workloads.Result) error {
		if at.isWrapped || s.wrapped != nil {
			return nil
		}
		return withAdviceOnOrder(check)(at, result)
	}
}

// withAdviceOnOrder tells the author of another order what to do. The order may be nil.
func withAdviceOnOrder(order planCheck) planCheck {
	if order == nil {
		return nil
	}
	return func(at Snapshot, result workloads.Result) error {
		if err := order(at, result); err != nil {
			return fmt.Errorf("%w (if you change the order on purpose, set Subject.Order to your own rule)", err)
		}
		return nil
	}
}

// both checks a plan twice. The first check may be nil.
func both(first, second planCheck) planCheck {
	if first == nil {
		return second
	}
	return func(at Snapshot, result workloads.Result) error {
		return errors.Join(first(at, result), second(at, result))
	}
}
