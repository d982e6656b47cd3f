package components

import (
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/plan"
)

// unmounted is how the message begins if a volume of a pod cannot be mounted.
const unmounted = "MountVolume.SetUp failed"

// holdBack keeps a new container waiting if it needs a Secret or a ConfigMap that does not exist,
// or a key that is not there. If a volume needs it, a real kubelet records the event FailedMount.
// Here the status has the message of that event.
func (k *Kubelets) holdBack(pod *corev1.Pod, status *corev1.ContainerStatus) bool {
	if k.Exists == nil || hasRun(*status) {
		return false
	}
	for _, volume := range objects.MountedVolumes(&pod.Spec) {
		if missing := k.missingSource(pod.Namespace, pods.VolumeSources(volume), true); missing != "" {
			status.State.Waiting.Message = fmt.Sprintf(unmounted+" for volume %q : %s", volume.Name, missing)
			return true
		}
	}
	if missing := k.missingSource(pod.Namespace, pods.EnvSources(pods.Container(pod, status.Name)), false); missing != "" {
		status.State = waiting("CreateContainerConfigError", missing)
		return true
	}
	return false
}

// missingSource says which object or key a volume or a container needs although it does not exist.
// It is empty if there is none.
func (k *Kubelets) missingSource(namespace string, sources []pods.Source, isVolume bool) string {
	for _, needed := range sources {
		ref := kinds.Ref(needed.Kind, namespace, needed.Name)
		switch {
		case needed.IsOptional:
			continue
		case needed.Kind == "CSIDriver":
			if !k.Exists(ref) {
				return fmt.Sprintf("driver name %s not found in the list of registered CSI drivers", needed.Name)
			}
		case !k.Exists(ref):
			return fmt.Sprintf("%s %q not found", strings.ToLower(needed.Kind), needed.Name)
		}
		for _, key := range needed.Keys {
			switch {
			case k.hasKey(ref, key):
			case isVolume:
				return fmt.Sprintf("references non-existent %s key: %s", strings.TrimSuffix(strings.ToLower(needed.Kind), "map"), key)
			default:
				return fmt.Sprintf("couldn't find key %s in %s %s/%s", key, ref.Kind, ref.Namespace, ref.Name)
			}
		}
	}
	return ""
}

func (k *Kubelets) hasKey(ref plan.Ref, key string) bool {
	return k.HasKey == nil || k.HasKey(ref, key)
}
