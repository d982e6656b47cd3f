package network

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/kube/endpoints"
	"github.com/kubeplan/kubeplan/internal/kube/references"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/plan/why/internal/finding"
	"github.com/kubeplan/kubeplan/plan/why/internal/fix"
	"github.com/kubeplan/kubeplan/plan/why/internal/words"
)

// WhyWrongPort finds a port of a Service that leads to no container. A name that no container
// declares gives no endpoints. A number is only a hint, because a container can listen on any port.
// So the finding is certain only if the main port of the Service is affected, and, for a number,
// if a container declares a port that no Service uses.
func (s Path) WhyWrongPort() (found *finding.Finding, isCertain bool) {
	behind := generic.Filter(s.Behind, func(b Backend) bool { return b.GetDeletionTimestamp() == nil })
	for i, port := range s.Spec.Ports {
		lacking := generic.Filter(behind, func(b Backend) bool { return s.lacks(port, b) })
		isNamed := port.TargetPort.Type == intstr.String
		if len(lacking) == 0 || isNamed && len(lacking) < len(behind) { // pods without the name get no traffic
			continue
		}
		b := lacking[0]
		target, _ := endpoints.TargetPort(port, &b.template.Spec)
		shown := fmt.Sprintf("%d/%s", target, endpoints.Protocol(port.Protocol))
		if isNamed {
			shown = fmt.Sprintf("%s/%s", port.TargetPort.StrVal, endpoints.Protocol(port.Protocol))
		}
		found = &finding.Finding{
			Reason: reasons.TargetPortNotFound,
			Cause: fmt.Sprintf("targetPort %s is not a port of %s, which declares %s",
				shown, b, declaredPorts(&b.template.Spec)),
			Detail: fmt.Sprintf("port %d has no endpoints", port.Port),
			Fixes:  fix.Look(s.Namespace, "describe service %s", s.Name),
		}
		if !isNamed {
			found.Guess = true
			found.Detail = fmt.Sprintf("connections to port %d fail, unless a container listens on %s without declaring it", port.Port, shown)
		}
		if len(lacking) < len(behind) {
			found.Cause = fmt.Sprintf("the Service also selects %s, where no container declares targetPort %s",
				b, shown)
			return found, false
		}
		isMain := i == 0 && (len(s.Spec.Ports) == 1 || !auxiliaryPort.MatchString(port.Name))
		if meant, exists := s.meantInstead(b, port); exists && isMain {
			found.Facts = []string{
				found.Cause,
				fmt.Sprintf("%s declares that port, and no Service selects its pods", meant),
			}
			found.Cause = fmt.Sprintf("the selector matches %s instead of %s", b, meant)
			found.Guess = false // the ports and the names agree
			if advice := s.selectorPatch(CompareLabels(s.Service, meant)); advice != "" {
				found.Fixes = append(s.patch("merge", advice), found.Fixes...)
			}
			return found, true
		}
		unused := s.unusedPorts(b)
		if same := slices.IndexFunc(unused, func(p corev1.ContainerPort) bool {
			return p.ContainerPort == target || isNamed && p.Name == port.TargetPort.StrVal ||
				p.Name != "" && p.Name == port.Name
		}); same >= 0 {
			unused = unused[same : same+1]
		}
		if len(unused) == 1 && isNamed {
			found.Fixes = append(s.patch("json", portPatch(i, port, unused[0])), found.Fixes...)
		}
		return found, isMain && !endpoints.IsHeadless(s.Service) && len(s.Selected) > 0 && (isNamed || len(unused) > 0)
	}
	return nil, false
}

// meantInstead returns the backend that the Service should select in place of one that lacks a
// port. That backend declares the port and has no Service. Workers often share a port such as 8080,
// so the names must agree too, or the selected backend must have a Service of its own.
func (s Path) meantInstead(selected Backend, port corev1.ServicePort) (_ Backend, exists bool) {
	services := objects.List[*corev1.Service](s.cluster, s.Namespace)
	hasService := func(b Backend) bool {
		return slices.ContainsFunc(services, func(other *corev1.Service) bool {
			return other.Name != s.Name && !endpoints.IsHeadless(other) && b.IsBehind(other)
		})
	}
	candidates := generic.Filter(s.all, func(b Backend) bool {
		number, _ := endpoints.TargetPort(port, &b.template.Spec)
		declares := slices.ContainsFunc(endpoints.ContainerPorts(&b.template.Spec), func(p corev1.ContainerPort) bool {
			return p.ContainerPort == number
		})
		return declares && len(b.pods) > 0 && !b.IsBehind(s.Service) && !hasService(b)
	})
	isNamedAlike := func(b Backend) bool { return words.IsSimilar(b.GetName(), s.Name) }
	if at := slices.IndexFunc(candidates, func(b Backend) bool { return b.GetName() == s.Name }); at >= 0 {
		return candidates[at], true
	}
	if !hasService(selected) {
		candidates = generic.Filter(candidates, isNamedAlike)
	}
	if len(candidates) != 1 || isNamedAlike(selected) {
		return Backend{}, false
	}
	return candidates[0], true
}

// portPatch returns the JSON patch after which a port of a Service forwards to a declared port.
func portPatch(i int, port corev1.ServicePort, to corev1.ContainerPort) string {
	patch := fmt.Sprintf(`{"op":"add","path":"/spec/ports/%d/targetPort","value":%d}`, i, to.ContainerPort)
	if protocol := endpoints.Protocol(to.Protocol); protocol != endpoints.Protocol(port.Protocol) {
		patch += fmt.Sprintf(`,{"op":"add","path":"/spec/ports/%d/protocol","value":%q}`, i, protocol)
	}
	return "[" + patch + "]"
}

// lacks reports whether neither the template nor a selected pod of a backend has the target of a
// port. A webhook may have added a sidecar to the pods. Clients of a headless Service connect to
// the pods themselves, so its port numbers mean nothing.
func (s Path) lacks(port corev1.ServicePort, b Backend) bool {
	if endpoints.IsHeadless(s.Service) && port.TargetPort.Type == intstr.Int {
		return false
	}
	selected := b.selectedBy(s.Service)
	if staying := generic.Filter(selected, pods.IsActive); len(staying) > 0 {
		selected = staying // a terminating pod says nothing about its successors
	}
	return lacksPort(port, &b.template.Spec) &&
		!slices.ContainsFunc(selected, func(pod *corev1.Pod) bool { return !lacksPort(port, &pod.Spec) })
}

// lacksPort reports whether a pod seems to lack the target of a port of a Service. A pod that
// declares no port at all may listen on any number.
func lacksPort(port corev1.ServicePort, pod *corev1.PodSpec) bool {
	state := references.ResolveTarget(port, pod)
	return state == references.NoSuchPort ||
		state == references.PortNotDeclared && len(endpoints.ContainerPorts(pod)) > 0
}

// targetsOf returns the ports of a backend to which a Service forwards.
func targetsOf(service *corev1.Service, b Backend) (numbers []int32) {
	for _, port := range service.Spec.Ports {
		if number, exists := endpoints.TargetPort(port, &b.template.Spec); exists &&
			!lacksPort(port, &b.template.Spec) {
			numbers = append(numbers, number)
		}
	}
	return numbers
}

// unusedPorts returns the ports of a backend that this Service may mean: it does not forward to
// them yet. Ports for metrics and health checks are usually behind no Service.
func (s Path) unusedPorts(b Backend) []corev1.ContainerPort {
	used := targetsOf(s.Service, b)
	for _, other := range objects.List[*corev1.Service](s.cluster, s.Namespace) {
		if b.IsBehind(other) && !endpoints.IsHeadless(other) {
			used = append(used, targetsOf(other, b)...)
		}
	}
	return slices.DeleteFunc(endpoints.ContainerPorts(&b.template.Spec), func(p corev1.ContainerPort) bool {
		return slices.Contains(used, p.ContainerPort) ||
			auxiliaryPort.MatchString(p.Name) && !auxiliaryPort.MatchString(s.Name+" "+s.Spec.Ports[0].Name)
	})
}

var auxiliaryPort = regexp.MustCompile(`metrics|prom|health|probe|pprof`)

func declaredPorts(pod *corev1.PodSpec) string {
	var all []string
	for _, p := range endpoints.ContainerPorts(pod) {
		all = append(all, strings.TrimPrefix(fmt.Sprintf("%s=%d/%s",
			p.Name, p.ContainerPort, endpoints.Protocol(p.Protocol)), "="))
	}
	if len(all) == 0 {
		return "no ports"
	}
	return strings.Join(all, ", ")
}
