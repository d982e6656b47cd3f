package local_test

import (
	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/host/local"
)

// This file has the recipes of docs/local-host.md. Copy it for your own program.

// reclaim wipes and frees each volume whose claim is gone, unless a pod may still use it. reserved
// has the claimRefs of your manifests, by the name of the volume. It may be nil.
func reclaim(h *local.Host, reserved map[string]*corev1.ObjectReference, wipe func(*corev1.PersistentVolume) error) error {
	for _, obj := range h.Store.List("PersistentVolume", "") {
		volume := obj.(*corev1.PersistentVolume)
		ref := volume.Spec.ClaimRef
		if ref == nil || ref.UID == "" || claimExists(h, ref) || isMounted(h, ref) {
			continue
		}
		if err := wipe(volume); err != nil {
			return err
		}
		volume = volume.DeepCopy()
		volume.Spec.ClaimRef = reserved[volume.Name]
		if _, err := h.Store.Update(volume); err != nil {
			return err
		}
	}
	return nil
}

func claimExists(h *local.Host, ref *corev1.ObjectReference) bool {
	claim, err := h.Store.Get(plan.Ref{Kind: "PersistentVolumeClaim", Namespace: ref.Namespace, Name: ref.Name})
	return err == nil && claim.GetUID() == ref.UID
}

// isMounted reports whether a pod with a node names the claim. A terminating pod counts, too.
func isMounted(h *local.Host, ref *corev1.ObjectReference) bool {
	for _, obj := range h.Store.List("Pod", ref.Namespace) {
		pod := obj.(*corev1.Pod)
		for _, v := range pod.Spec.Volumes {
			if pod.Spec.NodeName != "" && v.PersistentVolumeClaim != nil && v.PersistentVolumeClaim.ClaimName == ref.Name {
				return true
			}
		}
	}
	return false
}

// disksOf returns the volumes of a pod, by their names in the pod. Do not bind or start the pod
// until ok is true.
func disksOf(h *local.Host, pod *corev1.Pod) (disks map[string]*corev1.PersistentVolume, ok bool) {
	disks = map[string]*corev1.PersistentVolume{}
	for _, v := range pod.Spec.Volumes {
		if v.PersistentVolumeClaim == nil {
			continue
		}
		name := v.PersistentVolumeClaim.ClaimName
		claim, err := h.Store.Get(plan.Ref{Kind: "PersistentVolumeClaim", Namespace: pod.Namespace, Name: name})
		if err != nil {
			return nil, false
		}
		obj, _ := h.Store.Get(plan.Ref{Kind: "PersistentVolume", Name: claim.(*corev1.PersistentVolumeClaim).Spec.VolumeName})
		volume, exists := obj.(*corev1.PersistentVolume)
		if !exists || volume.Spec.ClaimRef == nil || volume.Spec.ClaimRef.UID != claim.GetUID() {
			return nil, false
		}
		disks[v.Name] = volume
	}
	return disks, true
}
