package check

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/internal/input/release"
	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/snapshot"
)

// collector follows ownerReferences as the garbage collector does, which deletes an object when all
// its owners are gone. It compares names and not UIDs, because the input often lacks the owner: the
// role view may not read most custom resources.
type collector struct {
	observed *snapshot.Cluster
	// causes has, by release.Key, the deletion that removes an object, or nil if the object stays.
	causes map[plan.Ref]*plan.Ref
}

// claimsByOwner has claims by the release.Key of the object with which they are deleted.
type claimsByOwner map[plan.Ref][]*corev1.PersistentVolumeClaim

// collectedClaims returns the claims that Kubernetes deletes with some objects. An empty namespace
// stands for all. Ephemeral volumes are left out: they are meant to be deleted with their pods.
func collectedClaims(observed *snapshot.Cluster, namespace string, deletedKeys ...plan.Ref) claimsByOwner {
	c := collector{observed: observed, causes: map[plan.Ref]*plan.Ref{}}
	for _, key := range deletedKeys {
		c.causes[key] = &key
	}
	claims := claimsByOwner{}
	for _, claim := range objects.List[*corev1.PersistentVolumeClaim](observed, namespace) {
		if cause := c.causeOf(claim); cause != nil && !c.isEphemeral(claim) {
			claims[*cause] = append(claims[*cause], claim)
		}
	}
	return claims
}

// causeOf returns the deletion that removes the last owner of an object, or nil if an owner stays.
func (c collector) causeOf(obj plan.Object) (cause *plan.Ref) {
	for _, reference := range obj.GetOwnerReferences() {
		ref := refToOwner(obj, reference)
		key := release.Key(ref)
		if _, isVisited := c.causes[key]; !isVisited {
			c.causes[key] = nil // references can form a cycle
			if owner := release.Find(c.observed, ref); owner != nil {
				c.causes[key] = c.causeOf(owner)
			}
		}
		if cause = c.causes[key]; cause == nil {
			return nil
		}
	}
	return cause
}

func (c collector) isEphemeral(claim *corev1.PersistentVolumeClaim) bool {
	return slices.ContainsFunc(claim.OwnerReferences, func(reference metav1.OwnerReference) bool {
		pod, isPod := c.observed.Find(refToOwner(claim, reference)).(*corev1.Pod)
		return isPod && slices.ContainsFunc(pod.Spec.Volumes, func(volume corev1.Volume) bool {
			return volume.Ephemeral != nil && pods.ClaimName(pod, volume) == claim.Name
		})
	})
}

// refToOwner returns the object that an ownerReference names.
//
// Known limitation: it assumes that a custom resource has a namespace.
func refToOwner(obj plan.Object, reference metav1.OwnerReference) plan.Ref {
	namespace := onlyIf(kinds.HasNamespaces(reference.Kind), obj.GetNamespace())
	return plan.Ref{APIVersion: reference.APIVersion, Kind: reference.Kind, Namespace: namespace, Name: reference.Name}
}

func sortedNames(claims []*corev1.PersistentVolumeClaim) (names []string) {
	for _, claim := range claims {
		names = append(names, claim.Name)
	}
	slices.Sort(names)
	return names
}
