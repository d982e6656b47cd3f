package scheduling

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	resourcev1 "k8s.io/api/resource/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/nodematch"
	"github.com/kubeplan/kubeplan/plan"
)

// The rules of dynamic resource allocation. Devices are only counted, by their driver.
const (
	// DeviceClaimNotFound: the ResourceClaim or its template, in Missing, does not exist.
	DeviceClaimNotFound Rule = "DeviceClaimNotFound"
	// NoFreeDevice: the node has too few devices left. Objects are its pods that have devices.
	NoFreeDevice Rule = "NoFreeDevice"
	// DeviceElsewhere: the pods in Objects share the ResourceClaim Key, on another node.
	DeviceElsewhere Rule = "DeviceElsewhere"
	// DeviceSelector is never checked: a request or a class selects devices with a CEL expression.
	DeviceSelector Rule = "DeviceSelector"
)

// deviceClaim is what a pod needs of the devices of its node.
type deviceClaim struct {
	shared   string                          // namespace and name of a claim that pods share
	requests [][]resourcev1.DeviceSubRequest // for each request its alternatives
	watches  []resourcev1.DeviceSubRequest   // the requests with adminAccess, which take no device
	result   *resourcev1.AllocationResult    // of a claim that was made from a template
}

func newDeviceClaim(shared string, spec *resourcev1.ResourceClaimSpec) deviceClaim {
	claim := deviceClaim{shared: shared}
	for _, request := range spec.Devices.Requests {
		alternatives := request.FirstAvailable
		if r := request.Exactly; r != nil {
			alternatives = []resourcev1.DeviceSubRequest{{DeviceClassName: r.DeviceClassName, AllocationMode: r.AllocationMode, Count: r.Count, Selectors: r.Selectors}}
			if generic.Deref(r.AdminAccess, false) {
				claim.watches = append(claim.watches, alternatives...)
				continue
			}
		}
		claim.requests = append(claim.requests, alternatives)
	}
	return claim
}

// deviceClaims returns the claims of a pod, and says which do not exist.
func (c *Cluster) deviceClaims(pod *corev1.Pod) (claims []deviceClaim, missing []Refusal) {
	lacks := func(kind, name, message string) {
		if c.isComplete(kind, pod.Namespace) {
			ref := kinds.Ref(kind, pod.Namespace, name)
			missing = append(missing, Refusal{Rule: DeviceClaimNotFound, Message: message, Missing: ref})
		}
	}
	for _, ref := range pod.Spec.ResourceClaims {
		if name := generic.Deref(ref.ResourceClaimName, ""); name != "" {
			if claim := Find[*resourcev1.ResourceClaim](c, pod.Namespace, name); claim != nil {
				claims = append(claims, newDeviceClaim(pod.Namespace+"/"+name, &claim.Spec))
			} else {
				lacks("ResourceClaim", name, fmt.Sprintf("resourceclaim.resource.k8s.io %q not found", name))
			}
		} else if claim := c.generatedClaim(pod, ref.Name); claim != nil { // its template may be unread, or gone
			generated := newDeviceClaim("", &claim.Spec)
			generated.result = claim.Status.Allocation
			claims = append(claims, generated)
		} else if name := generic.Deref(ref.ResourceClaimTemplateName, ""); name != "" {
			if template := Find[*resourcev1.ResourceClaimTemplate](c, pod.Namespace, name); template != nil {
				claims = append(claims, newDeviceClaim("", &template.Spec.Spec))
			} else {
				lacks("ResourceClaimTemplate", name, fmt.Sprintf("pod %q: ResourceClaim not created yet", objects.NameOf(pod).String()))
			}
		}
	}
	return claims, missing
}

// generatedClaim returns the claim that was made from a template for a pod, or nil.
func (c *Cluster) generatedClaim(pod *corev1.Pod, name string) *resourcev1.ResourceClaim {
	for _, status := range pod.Status.ResourceClaimStatuses {
		if status.Name == name && status.ResourceClaimName != nil {
			return Find[*resourcev1.ResourceClaim](c, pod.Namespace, *status.ResourceClaimName)
		}
	}
	return nil
}

// extendedResources returns the DeviceClasses that serve requests such as example.com/gpu, on nodes
// where no device plugin does.
func (c *Cluster) extendedResources(requests corev1.ResourceList) (classes map[corev1.ResourceName]*resourcev1.DeviceClass) {
	for name := range requests {
		if !strings.Contains(string(name), "/") {
			continue
		}
		for _, class := range all[*resourcev1.DeviceClass](c, "") {
			if string(name) == generic.Deref(class.Spec.ExtendedResourceName, "") || string(name) == resourcev1.ResourceDeviceClassPrefix+class.Name {
				if classes == nil {
					classes = map[corev1.ResourceName]*resourcev1.DeviceClass{}
				}
				classes[name] = class
			}
		}
	}
	return classes
}

// extendedClaims returns the claims that the scheduler creates for extended resources on a node.
func (c *Cluster) extendedClaims(requests corev1.ResourceList, n *node) (claims []deviceClaim) {
	classes := c.extendedResources(requests)
	for _, name := range slices.Sorted(maps.Keys(classes)) {
		if amount, allocatable := requests[name], n.Status.Allocatable[name]; allocatable.IsZero() && !amount.IsZero() {
			claims = append(claims, deviceClaim{requests: [][]resourcev1.DeviceSubRequest{{{DeviceClassName: classes[name].Name, Count: amount.Value()}}}})
		}
	}
	return claims
}

func devices(f *Fit) filter {
	c, requests := f.cluster, nodematch.Requests(&f.pod.Spec)
	claims, missing := c.deviceClaims(f.pod)
	f.Everywhere = append(f.Everywhere, missing...)
	isUnread := len(all[*resourcev1.ResourceSlice](c, "")) == 0 && !c.isComplete("ResourceSlice", "")
	if len(claims) == 0 && len(c.extendedResources(requests)) == 0 || isUnread {
		return nil
	}
	if slices.ContainsFunc(claims, c.hasSelectors) {
		const message = "whether a node has a matching device (kubeplan does not evaluate the CEL selectors of devices)"
		f.Unchecked = append(f.Unchecked, Refusal{Rule: DeviceSelector, Message: message})
	}
	checks := []filter{func(n *node) []Refusal {
		free, users := c.devicesOn(n), []plan.Object(nil)
		for _, r := range n.pods {
			if own, _ := c.deviceClaims(r.Pod); len(own)+len(c.extendedClaims(r.requests, n)) > 0 {
				if r.Namespace != f.pod.Namespace {
					own = free.takeAllocated(own)
				}
				free.allocate(append(own, c.extendedClaims(r.requests, n)...))
				users = append(users, r.Pod)
			}
		}
		if free.allocate(append(slices.Clip(claims), c.extendedClaims(requests, n)...)) {
			return nil
		}
		return []Refusal{{Rule: NoFreeDevice, Message: "cannot allocate all claims", Objects: users}}
	}}
	for _, ref := range f.pod.Spec.ResourceClaims {
		if ref.ResourceClaimName != nil {
			checks = append(checks, f.stayWithClaim(*ref.ResourceClaimName))
		}
	}
	return allOf(checks)
}

// stayWithClaim keeps the pods that share a ResourceClaim on one node.
func (f *Fit) stayWithClaim(name string) filter {
	isUser := func(r *resident) bool {
		return r.Namespace == f.pod.Namespace && slices.ContainsFunc(r.Spec.ResourceClaims, func(ref corev1.PodResourceClaim) bool {
			return generic.Deref(ref.ResourceClaimName, "") == name
		})
	}
	nodes := generic.Filter(f.nodes, func(n *node) bool { return slices.ContainsFunc(n.pods, isUser) })
	return func(n *node) []Refusal {
		if users := podsWhere(nodes, isUser); len(users) > 0 && !slices.Contains(nodes, n) {
			return []Refusal{{Rule: DeviceElsewhere, Message: "resourceclaim not available on the node", Key: name, Objects: users}}
		}
		return nil
	}
}

// freeDevices are the devices of a node that no pod has.
type freeDevices struct {
	cluster   *Cluster
	drivers   []string // one for each device
	present   []string // the same, with the devices that are taken
	allocated []string // shared claims
}

func (c *Cluster) devicesOn(n *node) *freeDevices {
	free := &freeDevices{cluster: c}
	reaches := func(name *string, all *bool, selector *corev1.NodeSelector) bool {
		return generic.Deref(name, "") == n.Name || generic.Deref(all, false) || selector != nil && nodematch.Matches(selector, n.Node)
	}
	for _, slice := range all[*resourcev1.ResourceSlice](c, "") {
		isHere := reaches(slice.Spec.NodeName, slice.Spec.AllNodes, slice.Spec.NodeSelector)
		for _, d := range slice.Spec.Devices {
			if isHere || reaches(d.NodeName, d.AllNodes, d.NodeSelector) {
				free.drivers = append(free.drivers, slice.Spec.Driver)
			}
		}
	}
	free.present = slices.Clone(free.drivers)
	return free
}

// takeAllocated takes the devices that some claims are known to hold, and returns the other claims.
// A request only allows a guess, because its class may be unread, and selectors are not evaluated.
func (free *freeDevices) takeAllocated(claims []deviceClaim) (others []deviceClaim) {
	for _, claim := range claims {
		if claim.result == nil {
			others = append(others, claim)
			continue
		}
		for _, device := range claim.result.Devices.Results {
			isExclusive := !generic.Deref(device.AdminAccess, false) && device.ShareID == nil
			if at := slices.Index(free.drivers, device.Driver); at >= 0 && isExclusive {
				free.drivers = slices.Delete(free.drivers, at, at+1)
			}
		}
	}
	return others
}

// allocate takes the devices for some claims, and reports whether there were enough.
func (free *freeDevices) allocate(claims []deviceClaim) bool {
	for _, claim := range claims {
		if claim.shared != "" && slices.Contains(free.allocated, claim.shared) {
			continue
		}
		free.allocated = append(free.allocated, claim.shared)
		whole := freeDevices{cluster: free.cluster, drivers: free.present}
		for _, watched := range claim.watches { // each needs a device of its own, which may be in use
			if !whole.take(watched) {
				return false
			}
		}
		for _, alternatives := range claim.requests {
			if !slices.ContainsFunc(alternatives, free.take) {
				return false
			}
		}
	}
	return true
}

func (free *freeDevices) take(wanted resourcev1.DeviceSubRequest) bool {
	driver, _ := free.cluster.driverOf(wanted.DeviceClassName)
	count, isAll := max(wanted.Count, 1), wanted.AllocationMode == resourcev1.DeviceAllocationModeAll
	left := generic.Without(free.drivers, func(d string) bool {
		isTaken := (driver == "" || d == driver) && (count > 0 || isAll)
		if isTaken {
			count--
		}
		return isTaken
	})
	if count > 0 {
		return false
	}
	free.drivers = left
	return true
}

var ofDriver = regexp.MustCompile(`device\.driver\s*==\s*["']([^"']+)["']`)

// driverOf returns the driver whose devices a class selects. It is empty if the class does not say.
// isAll is false if the class selects only some of them.
func (c *Cluster) driverOf(name string) (driver string, isAll bool) {
	class := Find[*resourcev1.DeviceClass](c, "", name)
	if class == nil {
		return "", true
	}
	isAll = true
	for _, selector := range class.Spec.Selectors {
		expression := strings.TrimSpace(generic.Deref(selector.CEL, resourcev1.CELDeviceSelector{}).Expression)
		match := ofDriver.FindStringSubmatch(expression)
		if isAll = isAll && match != nil && match[0] == expression; match != nil {
			driver = match[1]
		}
	}
	return driver, isAll
}

func (c *Cluster) hasSelectors(claim deviceClaim) bool {
	return slices.ContainsFunc(append(slices.Concat(claim.requests...), claim.watches...), func(wanted resourcev1.DeviceSubRequest) bool {
		_, isAll := c.driverOf(wanted.DeviceClassName)
		return !isAll || len(wanted.Selectors) > 0
	})
}
