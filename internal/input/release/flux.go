package release

import (
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

const fluxPrefix = "kustomize.toolkit.fluxcd.io/"

type flux struct{}

func (flux) IsHook(metav1.Object) bool { return false }

func (flux) isKept(obj metav1.Object) bool {
	return tellsFlux(obj, "prune", "disabled") || isLeftAlone(obj)
}

func (flux) configure(s *Step, _ bool) {
	m := s.Manifest
	s.Manager, s.ForcesConflicts = "kustomize-controller", true
	s.IsForced = tellsFlux(m, "force", "enabled") || s.Live != nil && tellsFlux(s.Live, "force", "enabled")
	if isLeftAlone(m) || s.Live != nil && (isLeftAlone(s.Live) || tellsFlux(m, "ssa", "IfNotPresent")) {
		s.Phase = Skipped
	}
}

func isLeftAlone(obj metav1.Object) bool {
	return tellsFlux(obj, "reconcile", "disabled") || tellsFlux(obj, "ssa", "ignore")
}

// tellsFlux reports whether an object has a setting of Flux, as a label or as an annotation.
func tellsFlux(obj metav1.Object, setting, value string) bool {
	return lists(obj, fluxPrefix+setting, value) || strings.EqualFold(obj.GetLabels()[fluxPrefix+setting], value)
}
