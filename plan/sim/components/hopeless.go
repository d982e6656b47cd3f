package components

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/kubeplan/kubeplan/internal/generic"
)

// leastMemory is what the runtime itself needs to start a container, roughly. A limit below it is a
// typing error: 512m are not 512 MB, but half a byte.
const leastMemory = 1 << 20

// imageName is how an image may be called: registry.example.com:5000/team/app:v1@sha256:... Only a
// registry and a tag may have capitals. A digest has the length of its algorithm.
var imageName = regexp.MustCompile(`^(?:(?:[a-zA-Z0-9](?:[a-zA-Z0-9.-]*[a-zA-Z0-9])?|\[[0-9a-fA-F:]+\])(?::\d+)?/)?` +
	`[a-z0-9]+(?:(?:[._/]|__|-+)[a-z0-9]+)*` + `(?::\w[\w.-]{0,127})?` +
	`(?:@(?:sha256:[0-9a-f]{64}|sha384:[0-9a-f]{96}|sha512:[0-9a-f]{128}))?$`)

// hopeless returns the state of a container that no kubelet can start, whatever is in its image.
// The API server accepts such a container. The state is nil if the container may start.
func (k *Kubelets) hopeless(pod *corev1.Pod, c corev1.Container) *corev1.ContainerStateWaiting {
	var user *int64
	isNonRoot := false
	if of := pod.Spec.SecurityContext; of != nil {
		user, isNonRoot = of.RunAsUser, generic.Deref(of.RunAsNonRoot, false)
	}
	if of := c.SecurityContext; of != nil { // it comes before that of the pod
		user, isNonRoot = cmp.Or(of.RunAsUser, user), generic.Deref(of.RunAsNonRoot, isNonRoot)
	}
	if isNonRoot && user != nil && *user == 0 {
		message := fmt.Sprintf("container's runAsUser breaks non-root policy (pod: %q, container: %s)", pod.Name, c.Name)
		return waiting("CreateContainerConfigError", message).Waiting
	}
	if c.Image != "" && !k.isImageName(c.Image) {
		message := fmt.Sprintf("Failed to apply default image tag %q: couldn't parse image name %q: invalid reference format", c.Image, c.Image)
		return waiting("InvalidImageName", message).Waiting
	}
	if missing := missingVariable(c); missing != "" {
		return waiting("CreateContainerConfigError", "missing value for "+missing).Waiting
	}
	if limit := c.Resources.Limits.Memory(); !limit.IsZero() && limit.Value() < leastMemory {
		return waiting("RunContainerError", "container init was OOM-killed (memory limit too low?)").Waiting
	}
	return nil
}

// isImageName remembers its answers, since each step of each container asks.
func (k *Kubelets) isImageName(image string) bool {
	isValid, isKnown := k.imageNames[image]
	if !isKnown {
		if k.imageNames == nil {
			k.imageNames = map[string]bool{}
		}
		isValid = imageName.MatchString(image)
		k.imageNames[image] = isValid
	}
	return isValid
}

// variable is a reference to a variable, and fromService a variable that Kubernetes sets.
var (
	variable    = regexp.MustCompile(`(?:^|[^$])\$\(([^)]+)\)`)
	fromService = regexp.MustCompile(`_(?:SERVICE|PORT)(?:_|$)`)
)

// missingVariable returns a variable that a subPathExpr needs and the container does not have.
func missingVariable(c corev1.Container) string {
	for _, mount := range c.VolumeMounts {
		for _, match := range variable.FindAllStringSubmatch(mount.SubPathExpr, -1) {
			isSet := slices.ContainsFunc(c.Env, func(e corev1.EnvVar) bool { return e.Name == match[1] && (e.Value != "" || e.ValueFrom != nil) })
			if !isSet && len(c.EnvFrom) == 0 && !fromService.MatchString(match[1]) {
				return match[1]
			}
		}
	}
	return ""
}

// isProbedInVain reports whether a probe names a port that the container does not have. Then the
// probe never succeeds. It may be nil.
func isProbedInVain(c corev1.Container, probe *corev1.Probe) bool {
	var port intstr.IntOrString
	switch {
	case probe == nil:
	case probe.HTTPGet != nil:
		port = probe.HTTPGet.Port
	case probe.TCPSocket != nil:
		port = probe.TCPSocket.Port
	}
	return port.Type == intstr.String && !slices.ContainsFunc(c.Ports, func(p corev1.ContainerPort) bool { return p.Name == port.StrVal })
}
