package components

import (
	"slices"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/kube/scheduling"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/reservations"
	"github.com/kubeplan/kubeplan/plan"
)

const (
	// ClaimProtection and VolumeProtection are the finalizers of claims and volumes. They are
	// removed when the object is no longer in use.
	ClaimProtection  = "kubernetes.io/pvc-protection"
	VolumeProtection = "kubernetes.io/pv-protection"
)

// BindClaims chooses a volume for each claim: the smallest volume that fits, or a new volume if the
// StorageClass of the claim has a provisioner. The volume is reserved first, so that two claims
// never get the same volume.
func BindClaims(_ time.Time, view View) plan.Result {
	var actions []plan.Action
	cluster := rulesOf(view)
	for _, claim := range objects.List[*corev1.PersistentVolumeClaim](view, "") {
		if claim.DeletionTimestamp != nil || claim.Spec.VolumeName != "" {
			continue
		}
		node := scheduling.Find[*corev1.Node](cluster, "", claim.Annotations[scheduling.SelectedNode])
		volume, class := cluster.VolumeFor(claim, node), cluster.ClassOf(claim)
		switch {
		case volume != nil && reservations.IsFor(volume, claim): // it need not wait for a pod
			actions = append(actions, plan.Bind{Object: plan.RefTo(claim), To: plan.RefTo(volume)})
		case node == nil && cluster.WaitsForConsumer(claim):
		case volume != nil:
			actions = append(actions, reserve(volume, claim))
		case scheduling.Provisions(class):
			actions = append(actions, plan.Create{Object: newVolume(claim, class, node, cluster)})
		}
	}
	return plan.Assemble(plan.Result{Actions: actions})
}

// KeepVolumes updates the status of claims and volumes. It removes the finalizer from a terminating
// claim or volume that is no longer in use.
func KeepVolumes(_ time.Time, view View) plan.Result {
	var actions []plan.Action
	cluster := rulesOf(view)
	visit(view, "PersistentVolumeClaim", func(claim *corev1.PersistentVolumeClaim) (isSettled bool, wake time.Time) {
		before := len(actions)
		volume := scheduling.Find[*corev1.PersistentVolume](cluster, "", claim.Spec.VolumeName)
		phase := claim.Status.Phase
		switch {
		case claim.DeletionTimestamp != nil:
			if !isUsed(claim, view) && slices.Contains(claim.Finalizers, ClaimProtection) {
				actions = append(actions, removeFinalizer(claim, ClaimProtection))
			}
			return false, never
		case volume != nil && reservations.IsNeeded(volume, claim):
			actions = append(actions, reserve(volume, claim))
		case volume != nil && reservations.IsFor(volume, claim):
			phase = corev1.ClaimBound
		case volume == nil && phase == corev1.ClaimBound && isKnown(view, "PersistentVolume"):
			phase = corev1.ClaimLost
		}
		if phase != claim.Status.Phase {
			actions = append(actions, updateStatus(claim, func(after *corev1.PersistentVolumeClaim) {
				after.Status.Phase = phase
				if volume != nil {
					after.Status.AccessModes, after.Status.Capacity = volume.Spec.AccessModes, volume.Spec.Capacity
				}
			}))
		}
		return len(actions) == before, never
	})
	claims := sync.OnceValue(func() map[types.UID][]plan.Object {
		return generic.GroupBy(view.List("PersistentVolumeClaim", ""), plan.Object.GetUID)
	})
	visit(view, "PersistentVolume", func(volume *corev1.PersistentVolume) (isSettled bool, wake time.Time) {
		phase := corev1.VolumeAvailable
		if ref := volume.Spec.ClaimRef; ref != nil && ref.UID != "" {
			phase = corev1.VolumeBound
			if claims()[ref.UID] == nil {
				phase = corev1.VolumeReleased
			}
		}
		mustGo := phase == corev1.VolumeReleased && volume.Spec.PersistentVolumeReclaimPolicy == corev1.PersistentVolumeReclaimDelete
		switch {
		case phase != volume.Status.Phase:
			actions = append(actions, updateStatus(volume, func(after *corev1.PersistentVolume) { after.Status.Phase = phase }))
		case volume.DeletionTimestamp == nil && mustGo:
			actions = append(actions, plan.Delete{Object: plan.RefTo(volume), Reason: "its claim is gone"})
		case volume.DeletionTimestamp != nil && phase != corev1.VolumeBound && slices.Contains(volume.Finalizers, VolumeProtection):
			actions = append(actions, removeFinalizer(volume, VolumeProtection))
		default:
			return true, never
		}
		return false, never
	})
	return plan.Assemble(plan.Result{Actions: actions})
}

// isUsed reports whether a pod that has a node mounts the claim.
func isUsed(claim *corev1.PersistentVolumeClaim, view View) bool {
	return slices.ContainsFunc(objects.List[*corev1.Pod](view, claim.Namespace), func(pod *corev1.Pod) bool {
		return pod.Spec.NodeName != "" && scheduling.Mounts(pod, claim)
	})
}

func reserve(volume *corev1.PersistentVolume, claim *corev1.PersistentVolumeClaim) plan.Update {
	return update(volume, func(after *corev1.PersistentVolume) { after.Spec.ClaimRef = reservations.To(claim) })
}
