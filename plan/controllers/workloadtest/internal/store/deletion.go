package store

import (
	"errors"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/controllers/internal/apicalls"
	"github.com/kubeplan/kubeplan/plan/controllers/workloadtest/internal/cluster"
	"github.com/kubeplan/kubeplan/plan/sim/components"
)

// hasContainers reports whether an object is a pod that its kubelet has to stop before it is gone.
func hasContainers(obj client.Object) bool {
	pod, isPod := obj.(*corev1.Pod)
	return isPod && pod.Spec.NodeName != "" && !cluster.HasEnded(pod) &&
		(pod.DeletionGracePeriodSeconds == nil || *pod.DeletionGracePeriodSeconds > 0)
}

// holdFinalizer is on a terminating pod or an applied object while a fake client writes it. A fake
// client removes each terminating object that has no finalizer. The finalizer is never stored.
const holdFinalizer = "workloadtest/terminating"

// holdPod keeps a fake client from removing a terminating pod that it writes.
func holdPod(obj client.Object) {
	if obj.GetDeletionTimestamp() != nil && hasContainers(obj) {
		hold(obj)
	}
}

func hold(obj client.Object) {
	obj.SetFinalizers(append(slices.Clone(obj.GetFinalizers()), holdFinalizer))
}

// release undoes hold.
func release(obj client.Object) {
	if i := slices.Index(obj.GetFinalizers(), holdFinalizer); i >= 0 {
		obj.SetFinalizers(slices.Delete(slices.Clone(obj.GetFinalizers()), i, i+1))
	}
}

// prepareDeletion follows the options that a fake client ignores.
func (t *Tracker) prepareDeletion(obj client.Object, options *client.DeleteOptions) error {
	kind := t.store.KindOf(obj)
	stored := t.store.Get(kind, client.ObjectKeyFromObject(obj))
	if stored == nil {
		return nil
	}
	if wanted := options.Preconditions; wanted != nil {
		if wanted.UID != nil && *wanted.UID != stored.GetUID() {
			cause := errors.New("the UID in the precondition does not match")
			return apierrors.NewConflict(resourceOf(kind).GroupResource(), obj.GetName(), cause)
		}
		if wanted.ResourceVersion != nil && *wanted.ResourceVersion != stored.GetResourceVersion() {
			return nil // the fake client refuses the request
		}
	}
	t.isGraceful = options.GracePeriodSeconds == nil || *options.GracePeriodSeconds > 0
	if policy := options.PropagationPolicy; policy != nil && *policy == metav1.DeletePropagationOrphan && !t.isDry {
		t.store.orphanDependents(stored)
	}
	return nil
}

func (s *Store) orphanDependents(owner client.Object) {
	isOwner := func(ref metav1.OwnerReference) bool { return ref.UID == owner.GetUID() }
	for _, kind := range s.Kinds() {
		for _, dependent := range s.All(kind) {
			if slices.ContainsFunc(dependent.GetOwnerReferences(), isOwner) {
				orphan := apicalls.Copy(dependent)
				orphan.SetOwnerReferences(slices.DeleteFunc(orphan.GetOwnerReferences(), isOwner))
				s.Commit(dependent, orphan)
			}
		}
	}
}

// spendBudget refuses the eviction of a pod that a PodDisruptionBudget protects.
func (t *Tracker) spendBudget(obj client.Object) error {
	pod, exists := t.store.Get(cluster.PodKind, client.ObjectKeyFromObject(obj)).(*corev1.Pod)
	if !exists {
		return nil // the fake client refuses the request
	}
	budgets := cluster.View{}
	for _, budget := range t.store.All(cluster.BudgetKind) {
		budgets[cluster.BudgetKind.Kind] = append(budgets[cluster.BudgetKind.Kind], budget)
	}
	writes, err := components.Evict(pod, time.Now(), budgets)
	for _, write := range writes {
		if update, ok := write.(plan.UpdateStatus); ok && update.Target().Kind == cluster.BudgetKind.Kind && !t.isDry {
			t.store.Commit(update.Before, update.After)
		}
	}
	return err
}
