package statefulset_test

import (
	"slices"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/kubeplan/kubeplan/internal/plannertest"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/plantest"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

func TestCommonMutants(t *testing.T) {
	plannertest.Run(t, plannertest.CheckCommonMutants, "StatefulSet", "StatefulSet in Parallel")
}

func TestStatefulSetMutants(t *testing.T) {
	const subsets, formulas = "every subset is safe", "formulas hold"
	plannertest.CheckMutants(t, plantest.StatefulSets(appsv1.OrderedReadyPodManagement), []plannertest.Mutant{
		{Name: "creates a pod together with its claims", Rule: subsets,
			Mistake: twoPlansInOne},
		{Name: "does not wait for the pods before", Rule: subsets,
			Mistake: givenStatefulSet(func(sts *appsv1.StatefulSet) {
				sts.Spec.PodManagementPolicy = appsv1.ParallelPodManagement
			})},
		{Name: "ignores the partition", Rule: subsets,
			Mistake: givenStatefulSet(func(sts *appsv1.StatefulSet) { rollingUpdate(sts).Partition = nil })},
		{Name: "ignores OnDelete", Rule: subsets,
			Mistake: givenStatefulSet(func(sts *appsv1.StatefulSet) { rollingUpdate(sts) })},
		{Name: "replaces all pods at once", Rule: subsets,
			Mistake: givenStatefulSet(func(sts *appsv1.StatefulSet) {
				if sts.Spec.UpdateStrategy.Type == "" {
					rollingUpdate(sts).MaxUnavailable = new(intstr.FromString("100%"))
				}
			})},
		{Name: "does not see whose the claims are", Rule: subsets,
			Mistake: plannertest.Observing(func(obj, _ plan.Object) {
				if _, isClaim := obj.(*corev1.PersistentVolumeClaim); isClaim {
					obj.SetOwnerReferences(nil)
				}
			})},
		{Name: "ignores that claims are retained", Rule: subsets,
			Mistake: givenStatefulSet(func(sts *appsv1.StatefulSet) {
				sts.Spec.PersistentVolumeClaimRetentionPolicy = &appsv1.StatefulSetPersistentVolumeClaimRetentionPolicy{
					WhenDeleted: appsv1.DeletePersistentVolumeClaimRetentionPolicyType, WhenScaled: appsv1.DeletePersistentVolumeClaimRetentionPolicyType,
				}
			})},
		{Name: "deletes claims with their pods", Rule: subsets,
			Mistake: plannertest.Spoil(func(_ plan.Object, observed workloads.Observed, r *workloads.Result) {
				for _, claim := range observed.List("PersistentVolumeClaim") {
					if len(plannertest.All[plan.Delete](r)) > 0 {
						r.Actions = append(r.Actions, plan.Delete{Object: plan.RefTo(claim)})
					}
				}
			})},
		{Name: "forgets the claims of former pods", Rule: "plans come to an end",
			Mistake: plannertest.Spoil(func(_ plan.Object, observed workloads.Observed, r *workloads.Result) {
				r.Actions = slices.DeleteFunc(r.Actions, func(a plan.Action) bool {
					hasPod := func(pod plan.Object) bool { return strings.HasSuffix(a.Target().Name, "-"+pod.GetName()) }
					_, updates := a.(plan.Update)
					return updates && a.Target().Kind == "PersistentVolumeClaim" && !slices.ContainsFunc(observed.List("Pod"), hasPod)
				})
			})},
		{Name: "creates one pod too many", Rule: subsets,
			Mistake: givenStatefulSet(func(sts *appsv1.StatefulSet) {
				if sts.Spec.Replicas != nil {
					*sts.Spec.Replicas++
				}
			})},
		{Name: "ignores the first ordinal", Rule: subsets,
			Mistake: givenStatefulSet(func(sts *appsv1.StatefulSet) { sts.Spec.Ordinals = nil })},
		{Name: "ignores minReadySeconds", Rule: subsets,
			Mistake: givenStatefulSet(func(sts *appsv1.StatefulSet) { sts.Spec.MinReadySeconds = 0 })},
		{Name: "deletes updated pods, too", Rule: subsets,
			Mistake: plannertest.Spoil(func(_ plan.Object, observed workloads.Observed, r *workloads.Result) {
				for _, pod := range observed.List("Pod") {
					r.Actions = append(r.Actions, plan.Delete{Object: plan.RefTo(pod)})
				}
			})},
		{Name: "binds claims without being asked", Rule: formulas,
			Mistake: plannertest.Spoil(func(_ plan.Object, observed workloads.Observed, r *workloads.Result) {
				for _, claim := range observed.List("PersistentVolumeClaim") {
					r.Actions = append(r.Actions, plan.Bind{Object: plan.RefTo(claim), To: plan.Ref{Kind: "PersistentVolume", Name: "pv-0"}})
				}
			})},
		{Name: "reports the status of the last plan", Rule: formulas,
			Mistake: plannertest.Spoil(func(w plan.Object, _ workloads.Observed, r *workloads.Result) {
				r.Status = w.(*appsv1.StatefulSet).Status
			})},
		{Name: "takes nil replicas for none", Rule: "nil means the default",
			Mistake: givenStatefulSet(func(sts *appsv1.StatefulSet) {
				if sts.Spec.Replicas == nil {
					sts.Spec.Replicas = new(int32(0))
				}
			})},
	})
	plannertest.CheckMutants(t, plantest.StatefulSets(appsv1.ParallelPodManagement), []plannertest.Mutant{
		{Name: "creates new pods while old pods run", Rule: subsets,
			Mistake: givenStatefulSet(func(sts *appsv1.StatefulSet) {
				if sts.Spec.UpdateStrategy.Type == "Recreate" {
					sts.Spec.UpdateStrategy.Type = ""
				}
			})},
		{Name: "replaces the lowest pod first", Rule: formulas,
			Mistake: plannertest.Spoil(func(_ plan.Object, observed workloads.Observed, r *workloads.Result) {
				for i, a := range r.Actions {
					if d, deletes := a.(plan.Delete); deletes && d.Object.Kind == "Pod" {
						d.Object = plan.RefTo(observed.List("Pod")[0])
						r.Actions[i] = d
					}
				}
			})},
		{Name: "tries first again what was refused", Rule: "a refusal delays nothing else",
			Mistake: func(healthy plannertest.Planner, w plan.Object, observed workloads.Observed) (workloads.Result, error) {
				observed.Undone = nil
				return healthy(w, observed)
			}},
	})
}

// givenStatefulSet makes a mutant that takes the StatefulSet for another one.
func givenStatefulSet(change func(*appsv1.StatefulSet)) plannertest.Mistake {
	return func(healthy plannertest.Planner, w plan.Object, observed workloads.Observed) (workloads.Result, error) {
		sts := w.(*appsv1.StatefulSet).DeepCopy()
		change(sts)
		return healthy(sts, observed)
	}
}

func rollingUpdate(sts *appsv1.StatefulSet) *appsv1.RollingUpdateStatefulSetStrategy {
	if sts.Spec.UpdateStrategy.RollingUpdate == nil {
		sts.Spec.UpdateStrategy = appsv1.StatefulSetUpdateStrategy{RollingUpdate: &appsv1.RollingUpdateStatefulSetStrategy{}}
	}
	return sts.Spec.UpdateStrategy.RollingUpdate
}

// twoPlansInOne also creates the pods of the next plan, which needs what this plan creates.
func twoPlansInOne(healthy plannertest.Planner, w plan.Object, observed workloads.Observed) (workloads.Result, error) {
	first, err := healthy(w, observed)
	if err != nil {
		return first, err
	}
	list := observed.List
	observed.List = func(kind string) []plan.Object {
		objects := slices.Clone(list(kind))
		for _, create := range plannertest.All[plan.Create](&first) {
			if create.Target().Kind == kind {
				objects = append(objects, create.Object)
			}
		}
		return objects
	}
	second, err := healthy(w, observed)
	for _, create := range plannertest.All[plan.Create](&second) {
		if create.Target().Kind == "Pod" && len(plannertest.All[plan.Create](&first)) > 0 && !slices.Contains(list("Pod"), create.Object) {
			first.Actions = append(first.Actions, create)
		}
	}
	return first, err
}

func TestStrictMutants(t *testing.T) {
	const order = "the order is kept"
	plannertest.CheckMutants(t, plannertest.Subjects["StatefulSet in Parallel"], []plannertest.Mutant{
		{Name: "does not update the leader last", Rule: order,
			Mistake: plannertest.Seeing(func(pod *corev1.Pod, _ plan.Object) {
				if pod.Labels["role"] == "leader" {
					delete(pod.Labels, "role")
				}
			})},
		{Name: "deletes a held pod", Rule: "formulas hold",
			Mistake: plannertest.Seeing(func(pod *corev1.Pod, _ plan.Object) {
				if pod.Labels["role"] == "backup" {
					delete(pod.Labels, "role")
				}
			})},
		{Name: "takes an old orphan for an updated pod", Rule: "formulas hold",
			Mistake: plannertest.Seeing(func(pod *corev1.Pod, w plan.Object) {
				if len(pod.OwnerReferences) == 0 && pod.Labels != nil {
					pod.Labels[appsv1.StatefulSetRevisionLabel] = w.(*appsv1.StatefulSet).Status.UpdateRevision
				}
			})},
		{Name: "deletes no pod", Rule: order,
			Mistake: plannertest.Silently(func(a plan.Action) bool { _, deletes := a.(plan.Delete); return deletes })},
	})
}
