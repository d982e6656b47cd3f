package local

import (
	"reflect"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/internal/planner/reservations"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/sim/components"
)

// tidy does the work of the garbage collector, and a part of the volume controller's. It reads the
// whole store.
func (h *Host) tidy(now time.Time) {
	if !h.index.isTidy {
		h.index.isTidy = true
		h.reserveNamedVolumes(now)
		h.collectGarbage(now)
	}
}

// staysTidy reports whether a change surely gives tidy no work. That is true of most new statuses.
func staysTidy(before, after plan.Object) bool {
	switch after := after.(type) {
	case nil, *corev1.PersistentVolume, *corev1.PersistentVolumeClaim:
		return false
	case *corev1.Pod:
		if len(after.Spec.Volumes) > 0 && !mayRun(after) {
			return false
		}
	}
	mayAwaitDependents := after.GetDeletionTimestamp() != nil && len(after.GetFinalizers()) > 0
	if before == nil || before.GetDeletionTimestamp() != nil || mayAwaitDependents {
		return false
	}
	isNewVersion := before.GetUID() == after.GetUID() && before.GetResourceVersion() != after.GetResourceVersion()
	return isNewVersion && reflect.DeepEqual(before.GetOwnerReferences(), after.GetOwnerReferences())
}

// reserveNamedVolumes writes each bound claim into the claimRef of its volume. The user may have
// bound the claim, and a planner does not see the claims of other namespaces.
func (h *Host) reserveNamedVolumes(now time.Time) {
	for _, claim := range objects.List[*corev1.PersistentVolumeClaim](&h.Store, "") {
		if claim.Spec.VolumeName == "" {
			continue
		}
		stored, _ := h.Store.Get(kinds.Ref("PersistentVolume", "", claim.Spec.VolumeName))
		if volume, exists := stored.(*corev1.PersistentVolume); exists && reservations.IsNeeded(volume, claim) {
			_, _ = h.send(now, reservations.Update(volume, claim)) // it has just been read
		}
	}
}

// collectGarbage deletes the objects whose owners are gone. As in Kubernetes, a claim stays while
// a pod uses it.
func (h *Host) collectGarbage(now time.Time) {
	inUse := sync.OnceValue(h.claimsInUse)
	for _, action := range components.CollectGarbage(now, &h.Store).Actions {
		deletion, _ := action.(plan.Delete)
		name := types.NamespacedName{Namespace: deletion.Object.Namespace, Name: deletion.Object.Name}
		if deletion.Object.Kind != claimKind || !inUse()[name] {
			_, _ = h.send(now, action) // after a conflict, the next round plans it again
		}
	}
}

// claimsInUse returns the claims of the pods whose processes may run.
func (h *Host) claimsInUse() map[types.NamespacedName]bool {
	inUse := map[types.NamespacedName]bool{}
	for _, pod := range objects.List[*corev1.Pod](&h.Store, "") {
		if !mayRun(pod) {
			continue
		}
		for _, volume := range pod.Spec.Volumes {
			inUse[types.NamespacedName{Namespace: pod.Namespace, Name: pods.ClaimName(pod, volume)}] = true
		}
	}
	return inUse
}

func mayRun(pod *corev1.Pod) bool {
	// After its process has stopped, a pod that is deleted in the foreground waits for its claims.
	hasStopped := pods.IsFinished(pod) || generic.Deref(pod.DeletionGracePeriodSeconds, 1) == 0
	return pod.Spec.NodeName != "" && !hasStopped
}
