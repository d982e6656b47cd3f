package play

import (
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	resourcev1 "k8s.io/api/resource/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/nodematch"
	"github.com/kubeplan/kubeplan/plan"
)

// needsDevices reports whether a pod has a ResourceClaim, or requests an extended resource that a
// DeviceClass serves.
func (p *Player) needsDevices(pod *corev1.PodSpec) bool {
	isRequested := func(class *resourcev1.DeviceClass) bool {
		requests := nodematch.Requests(pod)
		_, byName := requests[corev1.ResourceName(generic.Deref(class.Spec.ExtendedResourceName, ""))]
		_, byClass := requests[corev1.ResourceName(resourcev1.ResourceDeviceClassPrefix+class.Name)]
		return byName || byClass
	}
	return len(pod.ResourceClaims) > 0 ||
		slices.ContainsFunc(objects.Decoded[*resourcev1.DeviceClass](p.Current.List("DeviceClass", "")), isRequested)
}

// holdsDevices is like [Player.needsDevices] for a pod that exists.
func holdsDevices(pod *corev1.Pod) bool {
	return len(pod.Spec.ResourceClaims) > 0 || pod.Status.ExtendedResourceClaimStatus != nil
}

// whyDevicesAreUncounted says why the simulation may miss a device that another namespace holds.
// The simulation counts the claims of the pods on each node. The result is empty if that is enough.
func (p *Player) whyDevicesAreUncounted(namespace string) string {
	isElsewhere := func(obj plan.Object) bool { return obj.GetNamespace() != namespace }
	claims := generic.Filter(p.Observed.List("ResourceClaim", ""), isElsewhere)
	if len(claims) == 0 {
		return "The input has no ResourceClaim of another namespace"
	}
	for _, claim := range objects.Decoded[*resourcev1.ResourceClaim](claims) {
		isKnownPod := func(user resourcev1.ResourceClaimConsumerReference) bool {
			return user.Resource == "pods" && p.FindObserved(kinds.Ref("Pod", claim.Namespace, user.Name)) != nil
		}
		if claim.Status.Allocation != nil && !slices.ContainsFunc(claim.Status.ReservedFor, isKnownPod) {
			return fmt.Sprintf("%s is not counted, because the input has no pod that uses it", plan.RefTo(claim))
		}
	}
	for _, pod := range p.neighbors() {
		if pod.hasDevices && isElsewhere(pod.Pod) && len(p.Observed.List("ResourceClaim", pod.Namespace)) == 0 {
			return "The input has no ResourceClaim of the namespace " + pod.Namespace
		}
	}
	for _, slice := range objects.Decoded[*resourcev1.ResourceSlice](p.Observed.List("ResourceSlice", "")) {
		if slice.Spec.NodeName == nil {
			return fmt.Sprintf("The devices of %s are counted for each node on its own", plan.RefTo(slice))
		}
	}
	return ""
}
