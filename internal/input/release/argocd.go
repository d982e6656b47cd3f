package release

import (
	"strconv"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

const (
	argoHook    = "argocd.argoproj.io/hook"
	argoWave    = "argocd.argoproj.io/sync-wave"
	argoOptions = "argocd.argoproj.io/sync-options"
)

type argoCD struct{}

// IsHook is false for the obsolete crd-install hooks, which Argo CD applies as ordinary objects.
func (argoCD) IsHook(obj metav1.Object) bool {
	annotations := obj.GetAnnotations()
	return annotations[argoHook] != "" || annotations[helmHook] != "" && annotations[helmHook] != "crd-install"
}

// isKept ignores the resource policy of Helm, which counts only when an application is deleted.
func (argoCD) isKept(obj metav1.Object) bool {
	return lists(obj, argoOptions, "Prune=false", "Prune=confirm")
}

func (argoCD) configure(s *Step, _ bool) {
	m := s.Manifest
	if m.GetAnnotations()[argoHook] != "" { // then the hook annotation of Helm does not count
		s.Phase = s.phaseOf(lists(m, argoHook, "PreSync"), lists(m, argoHook, "Sync"), lists(m, argoHook, "PostSync"))
	} else { // Argo CD cannot tell an installation from an upgrade
		s.Phase = s.phaseOf(lists(m, helmHook, "pre-install", "pre-upgrade"), false, lists(m, helmHook, "post-install", "post-upgrade"))
	}
	var err error
	if s.weight, err = strconv.Atoi(m.GetAnnotations()[argoWave]); err != nil {
		s.weight, _ = strconv.Atoi(m.GetAnnotations()[helmWeight])
	}
	// IsTemporary stays false: Argo CD deletes succeeded hooks only at the end of the whole sync.
	s.isReplaced = lists(m, argoOptions, "Replace=true")
	s.IsForced = lists(m, argoOptions, "Force=true")
	if lists(m, argoOptions, "ServerSideApply=true") {
		s.Manager = "argocd-controller"
	}
	s.ForcesConflicts = true
}
