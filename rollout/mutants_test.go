package rollout_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/internal/plannertest"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/plantest"
	"github.com/kubeplan/kubeplan/plan/workloads"
	"github.com/kubeplan/kubeplan/rollout"
)

func TestCommonMutants(t *testing.T) {
	plannertest.Run(t, plannertest.CheckCommonMutants, "Deployment")
}

func TestDeploymentMutants(t *testing.T) {
	const safe, formulas = "every subset is safe", "formulas hold"
	plannertest.CheckMutants(t, plantest.Deployments(), []plannertest.RuleMutant{
		{Name: "trusts a status that is behind", Rule: safe,
			Bug: seeingReplicaSets(func(rs *appsv1.ReplicaSet) { rs.Status.ObservedGeneration = rs.Generation })},
		{Name: "relies on the pods of a ReplicaSet that is being deleted", Rule: safe,
			Bug: seeingReplicaSets(func(rs *appsv1.ReplicaSet) {
				if metav1.GetControllerOf(rs) != nil {
					rs.DeletionTimestamp = nil
				}
			})},
		{Name: "does not look whether old pods run", Rule: safe,
			Bug: func(healthy plannertest.Planner, w plan.Object, observed workloads.Observed) (workloads.Result, error) {
				list := observed.List
				observed.List = func(kind string) []plan.Object {
					if kind == "Pod" {
						return nil
					}
					return list(kind)
				}
				return healthy(w, observed)
			}},
		{Name: "gives to one ReplicaSet what another one gives up", Rule: formulas,
			Bug: plannertest.Spoil(func(_ plan.Object, observed workloads.Observed, r *workloads.Result) {
				for _, a := range r.Actions {
					if change := scaledBy(a); change < 0 {
						for _, obj := range observed.List("ReplicaSet") {
							if obj.GetUID() != a.Target().UID {
								r.Actions = append(r.Actions, scale(obj.(*appsv1.ReplicaSet), -change))
								return
							}
						}
					}
				}
			})},
		{Name: "lets the new ReplicaSet grow by one too many", Rule: safe,
			Bug: plannertest.Spoil(func(_ plan.Object, _ workloads.Observed, r *workloads.Result) {
				for i, a := range r.Actions {
					if scaledBy(a) > 0 {
						if update, updates := a.(plan.Update); updates {
							r.Actions[i] = scale(update.Before.(*appsv1.ReplicaSet), scaledBy(a)+1)
						}
					}
				}
			})},
		{Name: "makes room for a new pod before its time", Rule: safe,
			Bug: plannertest.Seeing(func(pod *corev1.Pod, _ plan.Object) {
				pod.CreationTimestamp = metav1.NewTime(time.Unix(0, 0))
			})},
		{Name: "takes nil replicas for none", Rule: "nil means the default",
			Bug: func(healthy plannertest.Planner, w plan.Object, observed workloads.Observed) (workloads.Result, error) {
				if d := w.(*appsv1.Deployment).DeepCopy(); d != nil && d.Spec.Replicas == nil {
					d.Spec.Replicas = new(int32(0))
					w = d
				}
				return healthy(w, observed)
			}},
	})
}

// seeingReplicaSets makes a mutant that sees other ReplicaSets than there are.
func seeingReplicaSets(change func(*appsv1.ReplicaSet)) plannertest.Bug {
	return plannertest.Observing(func(obj, _ plan.Object) {
		if rs, isReplicaSet := obj.(*appsv1.ReplicaSet); isReplicaSet {
			change(rs)
		}
	})
}

// scaledBy is by how many replicas an action changes a ReplicaSet.
func scaledBy(a plan.Action) int32 {
	if update, updates := a.(plan.Update); updates {
		return *update.After.(*appsv1.ReplicaSet).Spec.Replicas - *update.Before.(*appsv1.ReplicaSet).Spec.Replicas
	}
	return 0
}

func scale(rs *appsv1.ReplicaSet, by int32) plan.Action {
	after := rs.DeepCopy()
	*after.Spec.Replicas += by
	return plan.Update{Before: rs, After: after}
}

// ignoresRefusedOrphans does not wait for the pods of a ReplicaSet that it could not adopt.
func ignoresRefusedOrphans(
	healthy plannertest.Planner, w plan.Object, observed workloads.Observed,
) (workloads.Result, error) {
	isRecreated := w.(*appsv1.Deployment).Spec.Strategy.Type == appsv1.RecreateDeploymentStrategyType
	list := observed.List
	observed.List = func(kind string) []plan.Object {
		return slices.DeleteFunc(slices.Clone(list(kind)), func(obj plan.Object) bool {
			return isRecreated && metav1.GetControllerOf(obj) == nil && plan.IsRefused(obj, observed.Undone)
		})
	}
	return healthy(w, observed)
}

// forgetting makes a mutant that reads a field of the policy annotation as false.
func forgetting(field string) plannertest.Bug {
	return plannertest.Misreading(func(d *appsv1.Deployment) {
		policy := d.Annotations[workloads.PolicyAnnotation]
		d.Annotations[workloads.PolicyAnnotation] = strings.Replace(policy, field+": true", field+": false", 1)
	})
}

func ignoresThePolicy(_ plannertest.Planner, d plan.Object, observed workloads.Observed) (workloads.Result, error) {
	return workloads.Deployment(rollout.Policy{}).Plan(d, observed)
}

// neverScaling makes a mutant that leaves out some updates of ReplicaSets.
func neverScaling(isLeftOut func(image string, by int32) bool) plannertest.Bug {
	return plannertest.Silently(func(a plan.Action) bool {
		update, updates := a.(plan.Update)
		return updates && isLeftOut(imageOf(&update.After.(*appsv1.ReplicaSet).Spec.Template.Spec), scaledBy(a))
	})
}

// skipsRefusedScaling continues the rollout as if a refused ReplicaSet had been scaled.
func skipsRefusedScaling(
	healthy plannertest.Planner, d plan.Object, observed workloads.Observed,
) (workloads.Result, error) {
	return seeingReplicaSets(func(rs *appsv1.ReplicaSet) {
		if plan.IsRefused(rs, observed.Undone) {
			delete(rs.Annotations, prefix+"desired-replicas")
		}
	})(healthy, d, observed)
}

// recordsEachScaling notes the current replicas in each ReplicaSet that it updates.
var recordsEachScaling = plannertest.Spoil(func(d plan.Object, _ workloads.Observed, r *workloads.Result) {
	for _, update := range plannertest.All[plan.Update](r) {
		update.After.GetAnnotations()[prefix+"desired-replicas"] = fmt.Sprint(*d.(*appsv1.Deployment).Spec.Replicas)
	}
})
