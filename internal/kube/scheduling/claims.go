package scheduling

import (
	"cmp"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/nodematch"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/internal/planner/reservations"
	"github.com/kubeplan/kubeplan/plan"
)

// VolumeMismatch: the volume in Objects does not fit a claim. Key is the field of the volume that
// is in the way, such as "capacity" or "claimRef".
const VolumeMismatch Rule = "VolumeMismatch"

const (
	// SelectedNode is the annotation by which the scheduler tells a claim where its pod will run.
	SelectedNode = "volume.kubernetes.io/selected-node"

	noProvisioner = "kubernetes.io/no-provisioner" // in classes whose volumes are created by people
)

// Claim is a claim that a pod mounts.
type Claim struct {
	Name        string
	IsEphemeral bool
	Object      *corev1.PersistentVolumeClaim // nil if it does not exist
	Volume      *corev1.PersistentVolume      // nil if the claim has none, or the volume was not read
}

// IsBound reports whether the claim can be mounted.
func (c Claim) IsBound() bool { return c.Object != nil && c.Object.Status.Phase == corev1.ClaimBound }

// Claims returns the claims that a pod mounts, without those that may exist unread. An ephemeral
// volume counts once it has its claim: some clusters for tests have nobody who creates it.
func (c *Cluster) Claims(pod *corev1.Pod) (claims []Claim) {
	for _, volume := range pod.Spec.Volumes {
		claim := Claim{Name: pods.ClaimName(pod, volume), IsEphemeral: volume.Ephemeral != nil}
		if claim.Name == "" {
			continue
		}
		if claim.Object = Find[*corev1.PersistentVolumeClaim](c, pod.Namespace, claim.Name); claim.Object != nil {
			claim.Volume = Find[*corev1.PersistentVolume](c, "", claim.Object.Spec.VolumeName)
		} else if claim.IsEphemeral || !c.isComplete("PersistentVolumeClaim", pod.Namespace) {
			continue
		}
		claims = append(claims, claim)
	}
	return claims
}

// Mounts reports whether a pod mounts a claim.
func Mounts(pod *corev1.Pod, claim *corev1.PersistentVolumeClaim) bool {
	return pod.Namespace == claim.Namespace && slices.ContainsFunc(pod.Spec.Volumes, func(v corev1.Volume) bool {
		return pods.ClaimName(pod, v) == claim.Name
	})
}

// ClassName returns the name of the StorageClass of a claim. An old annotation comes before the
// field.
func ClassName(claim *corev1.PersistentVolumeClaim) string {
	return className(claim.Annotations, generic.Deref(claim.Spec.StorageClassName, ""))
}

func className(annotations map[string]string, field string) string {
	if name, isAnnotated := annotations[corev1.BetaStorageClassAnnotation]; isAnnotated {
		return name
	}
	return field
}

// ClassOf returns the StorageClass of a claim, or nil if the claim has none or the class does not
// exist. If the class may exist unread, it stands for one that creates volumes where the pods are.
func (c *Cluster) ClassOf(claim *corev1.PersistentVolumeClaim) *storagev1.StorageClass {
	name := ClassName(claim)
	if class := Find[*storagev1.StorageClass](c, "", name); class != nil || c.isComplete("StorageClass", "") {
		return class
	}
	if claim.Spec.StorageClassName != nil && name == "" {
		return nil // the claim is for volumes without a class
	}
	return &storagev1.StorageClass{
		ObjectMeta:  metav1.ObjectMeta{Name: name},
		Provisioner: "unknown", VolumeBindingMode: new(storagev1.VolumeBindingWaitForFirstConsumer), AllowVolumeExpansion: new(true),
	}
}

// DefaultClass returns the StorageClass for claims that name none, or nil. Of several defaults the
// newest counts.
func (c *Cluster) DefaultClass() (newest *storagev1.StorageClass) {
	for _, class := range all[*storagev1.StorageClass](c, "") {
		isDefault := class.Annotations["storageclass.kubernetes.io/is-default-class"] == "true" ||
			class.Annotations["storageclass.beta.kubernetes.io/is-default-class"] == "true"
		if isDefault && (newest == nil || cmp.Or(newest.CreationTimestamp.Compare(class.CreationTimestamp.Time), objects.ByName(class, newest)) < 0) {
			newest = class
		}
	}
	return newest
}

// Provisions reports whether a class creates volumes. The class may be nil.
func Provisions(class *storagev1.StorageClass) bool {
	return class != nil && class.Provisioner != noProvisioner
}

// WaitsForConsumer reports whether a claim gets its volume only when a pod has a node.
func (c *Cluster) WaitsForConsumer(claim *corev1.PersistentVolumeClaim) bool {
	return claim.Spec.VolumeName == "" && bindsLate(c.ClassOf(claim))
}

// bindsLate reports whether the claims of a class wait for their pods. The class may be nil.
func bindsLate(class *storagev1.StorageClass) bool {
	return class != nil && generic.Deref(class.VolumeBindingMode, "") == storagev1.VolumeBindingWaitForFirstConsumer
}

// VolumeFor returns the existing volume that a claim gets, or nil: the volume that is reserved for
// the claim, or else the smallest that fits. If a node is given, it must be able to mount the
// volume.
func (c *Cluster) VolumeFor(claim *corev1.PersistentVolumeClaim, node *corev1.Node) *corev1.PersistentVolume {
	return bestVolume(all[*corev1.PersistentVolume](c, ""), claim, node)
}

func bestVolume(volumes []*corev1.PersistentVolume, claim *corev1.PersistentVolumeClaim, node *corev1.Node) (best *corev1.PersistentVolume) {
	for _, volume := range volumes {
		isReserved := reservations.IsFor(volume, claim)
		if volume.Spec.ClaimRef != nil && !isReserved || len(Mismatches(volume, claim)) > 0 {
			continue
		}
		isReachable := node == nil || len(outOfReach(volume, node)) == 0
		switch {
		case isReserved && isReachable:
			return volume
		case isReserved:
			return nil
		case isReachable && (best == nil || volume.Spec.Capacity.Storage().Cmp(*best.Spec.Capacity.Storage()) < 0):
			best = volume
		}
	}
	return best
}

// Mismatches returns every reason why a volume does not fit a claim. A volume that is reserved for
// the claim needs neither its class nor its labels nor its access modes.
func Mismatches(volume *corev1.PersistentVolume, claim *corev1.PersistentVolumeClaim) (refusals []Refusal) {
	refuse := func(field, format string, args ...any) *Refusal {
		refusals = append(refusals, Refusal{Rule: VolumeMismatch, Key: field, Message: fmt.Sprintf(format, args...), Objects: []plan.Object{volume}})
		return &refusals[len(refusals)-1]
	}
	has, wants, isReserved := &volume.Spec, &claim.Spec, reservations.IsFor(volume, claim)
	if ref := has.ClaimRef; ref != nil && !isReserved {
		refuse("claimRef", "the volume is reserved for another PVC, %s/%s", ref.Namespace, ref.Name)
	}
	if volume.DeletionTimestamp != nil {
		refuse("deletionTimestamp", "the volume is being deleted")
	}
	if size, requested := has.Capacity.Storage(), wants.Resources.Requests.Storage(); size.Cmp(*requested) < 0 {
		r := refuse("capacity", "the volume has %s, but the PVC requests %s", size, requested)
		r.Resource, r.Requested, r.Limit = corev1.ResourceStorage, *requested, *size
	}
	const filesystem = corev1.PersistentVolumeFilesystem
	if mode, wanted := generic.Deref(has.VolumeMode, filesystem), generic.Deref(wants.VolumeMode, filesystem); mode != wanted {
		refuse("volumeMode", "the volume has volumeMode %s, but the PVC requests %s", mode, wanted)
	}
	if class, wanted := generic.Deref(has.VolumeAttributesClassName, ""), generic.Deref(wants.VolumeAttributesClassName, ""); class != wanted {
		refuse("volumeAttributesClassName", "the volume has volumeAttributesClassName %q, but the PVC requests %q", class, wanted)
	}
	if isReserved {
		return refusals
	}
	if class, wanted := className(volume.Annotations, has.StorageClassName), ClassName(claim); class != wanted {
		refuse("storageClassName", "the volume has storageClassName %q, but the PVC requests %q", class, wanted)
	}
	for _, mode := range wants.AccessModes {
		if !slices.Contains(has.AccessModes, mode) {
			refuse("accessModes", "the volume lacks the access mode %s", mode)
		}
	}
	if wants.Selector != nil && !objects.Selects(wants.Selector, volume.Labels) {
		refuse("labels", "the labels of the volume do not match the selector %s", metav1.FormatLabelSelector(wants.Selector))
	}
	return refusals
}

// outOfReach says why a node cannot mount a volume. Only the labels of the node count, not its
// name.
func outOfReach(volume *corev1.PersistentVolume, node *corev1.Node) []Refusal {
	affinity := volume.Spec.NodeAffinity
	if affinity == nil || affinity.Required == nil {
		return nil
	}
	nameless := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Labels: node.Labels}}
	if nodematch.Matches(affinity.Required, nameless) {
		return nil
	}
	return []Refusal{unmet(VolumeNodeAffinity, "node(s) didn't match PersistentVolume's node affinity", affinity.Required, nameless)}
}

// AllowedNodes returns where a class may create volumes. It is nil if that is everywhere.
func AllowedNodes(class *storagev1.StorageClass) *corev1.NodeSelector {
	if len(class.AllowedTopologies) == 0 {
		return nil
	}
	selector := &corev1.NodeSelector{}
	for _, term := range class.AllowedTopologies {
		var requirements []corev1.NodeSelectorRequirement
		for _, r := range term.MatchLabelExpressions {
			requirements = append(requirements, objects.KeyIn(r.Key, r.Values...))
		}
		selector.NodeSelectorTerms = append(selector.NodeSelectorTerms, corev1.NodeSelectorTerm{MatchExpressions: requirements})
	}
	return selector
}
