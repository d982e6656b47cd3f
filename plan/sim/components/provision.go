package components

import (
	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/kube/scheduling"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/reservations"
)

// newVolume is what the provisioner of a class makes for a claim. The node is that of the pod, if
// the claim has waited for the pod.
func newVolume(claim *corev1.PersistentVolumeClaim, class *storagev1.StorageClass, node *corev1.Node, cluster *scheduling.Cluster) *corev1.PersistentVolume {
	name := "pvc-" + string(claim.UID)
	return &corev1.PersistentVolume{
		TypeMeta:   metav1.TypeMeta{APIVersion: "v1", Kind: "PersistentVolume"},
		ObjectMeta: metav1.ObjectMeta{Name: name},
		Spec: corev1.PersistentVolumeSpec{
			Capacity:                      claim.Spec.Resources.Requests,
			AccessModes:                   claim.Spec.AccessModes,
			StorageClassName:              class.Name,
			PersistentVolumeReclaimPolicy: generic.Deref(class.ReclaimPolicy, corev1.PersistentVolumeReclaimDelete),
			VolumeMode:                    claim.Spec.VolumeMode,
			VolumeAttributesClassName:     claim.Spec.VolumeAttributesClassName,
			ClaimRef:                      reservations.To(claim),
			NodeAffinity:                  reach(class, node, cluster),
			PersistentVolumeSource: corev1.PersistentVolumeSource{
				CSI: &corev1.CSIPersistentVolumeSource{Driver: class.Provisioner, VolumeHandle: name},
			},
		},
	}
}

// reach returns on which nodes a new volume can be mounted: those with the same labels as the node
// for which it is made, of the labels that its driver names. It is nil if that is everywhere.
func reach(class *storagev1.StorageClass, node *corev1.Node, cluster *scheduling.Cluster) *corev1.VolumeNodeAffinity {
	if node == nil {
		if len(class.AllowedTopologies) == 0 {
			return nil
		}
		return &corev1.VolumeNodeAffinity{Required: scheduling.AllowedNodes(class)}
	}
	csi := scheduling.Find[*storagev1.CSINode](cluster, "", node.Name)
	if csi == nil {
		return nil
	}
	var same []corev1.NodeSelectorRequirement
	for _, driver := range csi.Spec.Drivers {
		for _, key := range driver.TopologyKeys {
			if value, hasLabel := node.Labels[key]; hasLabel && driver.Name == class.Provisioner {
				same = append(same, objects.KeyIn(key, value))
			}
		}
	}
	if same == nil {
		return nil
	}
	return &corev1.VolumeNodeAffinity{Required: &corev1.NodeSelector{NodeSelectorTerms: []corev1.NodeSelectorTerm{{MatchExpressions: same}}}}
}
