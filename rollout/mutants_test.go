package rollout_test

import (
	"slices"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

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
	plannertest.CheckMutants(t, plantest.Deployments(), []plannertest.Mutant{
		{Name: "does not wait until old pods are deleted", Rule: safe,
			Mistake: seeingReplicaSets(func(rs *appsv1.ReplicaSet) { rs.Status.Replicas = 0 })},
		{Name: "trusts a status that is behind", Rule: safe,
			Mistake: seeingReplicaSets(func(rs *appsv1.ReplicaSet) { rs.Status.ObservedGeneration = rs.Generation })},
		{Name: "takes ready pods for broken ones before they are available", Rule: safe,
			Mistake: seeingReplicaSets(func(rs *appsv1.ReplicaSet) {
				rs.Status.ReadyReplicas = rs.Status.AvailableReplicas
			})},
		{Name: "relies on the pods of a ReplicaSet that is being deleted", Rule: safe,
			Mistake: seeingReplicaSets(func(rs *appsv1.ReplicaSet) {
				if metav1.GetControllerOf(rs) != nil {
					rs.DeletionTimestamp = nil
				}
			})},
		{Name: "does not look whether old pods run", Rule: safe,
			Mistake: func(healthy plannertest.Planner, w plan.Object, observed workloads.Observed) (workloads.Result, error) {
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
			Mistake: plannertest.Spoil(func(_ plan.Object, observed workloads.Observed, r *workloads.Result) {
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
			Mistake: plannertest.Spoil(func(_ plan.Object, _ workloads.Observed, r *workloads.Result) {
				for i, a := range r.Actions {
					if scaledBy(a) > 0 {
						if update, updates := a.(plan.Update); updates {
							r.Actions[i] = scale(update.Before.(*appsv1.ReplicaSet), scaledBy(a)+1)
						}
					}
				}
			})},
		{Name: "makes room for a new pod before its time", Rule: safe,
			Mistake: plannertest.Seeing(func(pod *corev1.Pod, _ plan.Object) {
				pod.CreationTimestamp = metav1.NewTime(time.Unix(0, 0))
			})},
		{Name: "takes nil replicas for none", Rule: "nil means the default",
			Mistake: func(healthy plannertest.Planner, w plan.Object, observed workloads.Observed) (workloads.Result, error) {
				if d := w.(*appsv1.Deployment).DeepCopy(); d != nil && d.Spec.Replicas == nil {
					d.Spec.Replicas = new(int32(0))
					w = d
				}
				return healthy(w, observed)
			}},
	})
}

// A planner that forgets a policy breaks the bound of the policy.
func TestForgottenPolicies(t *testing.T) {
	for name, forget := range map[string]func(*rollout.Policy){
		"partition":            func(p *rollout.Policy) { p.Partition = intstr.IntOrString{} },
		"podReplacementPolicy": func(p *rollout.Policy) { p.PodReplacementPolicy = "" },
	} {
		subject := plantest.Deployments()
		healthy := subject.Kind
		subject.Kind = func(policy any) workloads.Kind {
			p, _ := policy.(rollout.Policy)
			forget(&p)
			return healthy(p)
		}
		plannertest.CheckMutants(t, subject, []plannertest.Mutant{{Name: name, Rule: "every subset is safe",
			Mistake: plannertest.Spoil(func(plan.Object, workloads.Observed, *workloads.Result) {})}})
	}
}

// seeingReplicaSets makes a mutant that sees other ReplicaSets than there are.
func seeingReplicaSets(change func(*appsv1.ReplicaSet)) plannertest.Mistake {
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

func TestStrictMutants(t *testing.T) {
	const order = "the order is kept"
	plannertest.CheckMutants(t, plannertest.Subjects["Deployment"], []plannertest.Mutant{
		{Name: "shrinks the newest old ReplicaSet first", Rule: order,
			Mistake: seeingReplicaSets(func(rs *appsv1.ReplicaSet) {
				rs.CreationTimestamp = metav1.Unix(4e9-rs.CreationTimestamp.Unix(), 0)
			})},
		{Name: "forgets the shares", Rule: order,
			Mistake: seeingReplicaSets(func(rs *appsv1.ReplicaSet) {
				delete(rs.Annotations, "deployment.kubernetes.io/desired-replicas")
			})},
		{Name: "starts new pods beside an old orphan", Rule: "every subset is safe", Mistake: ignoresRefusedOrphans},
	})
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
