package plantest

import (
	"fmt"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"pgregory.net/rapid"

	"github.com/kubeplan/kubeplan/internal/planner/reservations"
	"github.com/kubeplan/kubeplan/plan"
)

// drawVolumes draws free volumes, and volumes that are reserved for one of the first claims, for
// its name, or for a former claim of that name.
func drawVolumes(t *rapid.T, claims []plan.Object) (volumes []plan.Object) {
	for i := range rapid.IntRange(0, 3).Draw(t, "volumes") {
		name := fmt.Sprintf("pv-%d", i)
		volume := &corev1.PersistentVolume{ObjectMeta: metav1.ObjectMeta{Name: name, UID: types.UID("uid-of-" + name)}}
		volume.Spec.Capacity = corev1.ResourceList{corev1.ResourceStorage: resource.MustParse(Pick(t, "capacity", "1Gi", "2Gi", "500Mi"))}
		volume.Spec.AccessModes = []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce}
		volume.Spec.NFS = &corev1.NFSVolumeSource{Server: "nfs", Path: Pick(t, "path", "/a", "/b", "/c")}
		if i < len(claims) && !Rarely(t, "free", 3) {
			ref := reservations.To(claims[i].(*corev1.PersistentVolumeClaim))
			ref.UID = Pick(t, "reserved for", ref.UID, ref.UID, ref.UID, "", "uid-of-a-former-claim")
			volume.Spec.ClaimRef = ref
		}
		volumes = append(volumes, volume)
	}
	return volumes
}

// asBind returns the Bind for which an action reserves a volume, or else the action. Both steps may
// wait for the same refusals.
func asBind(a plan.Action) plan.Action {
	update, _ := a.(plan.Update)
	volume, isVolume := update.After.(*corev1.PersistentVolume)
	if !isVolume || volume.Spec.ClaimRef == nil {
		return a
	}
	ref := volume.Spec.ClaimRef
	claim := plan.Ref{APIVersion: ref.APIVersion, Kind: ref.Kind, Namespace: ref.Namespace, Name: ref.Name, UID: ref.UID}
	return plan.Bind{Object: claim, To: a.Target()}
}

func isRefusedReservation(u plan.Undone) bool {
	return u.Refusal != nil && u.Action.Target().Kind == "PersistentVolume"
}
