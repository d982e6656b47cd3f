package release

import (
	"strconv"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

const (
	helmHook   = "helm.sh/hook"
	helmWeight = "helm.sh/hook-weight"
	helmDelete = "helm.sh/hook-delete-policy"
	helmKeep   = "helm.sh/resource-policy"
)

type helm struct{}

func (helm) IsHook(obj metav1.Object) bool { return obj.GetAnnotations()[helmHook] != "" }
func (helm) isKept(obj metav1.Object) bool { return lists(obj, helmKeep, "keep") }

func (helm) configure(s *Step, isInstall bool) {
	m := s.Manifest
	event := "upgrade"
	if isInstall {
		event = "install"
	}
	s.Phase = s.phaseOf(lists(m, helmHook, "pre-"+event), false, lists(m, helmHook, "post-"+event))
	s.weight, _ = strconv.Atoi(m.GetAnnotations()[helmWeight])
	s.IsTemporary = s.IsHook && lists(m, helmDelete, "hook-succeeded")
	s.ForcesConflicts = s.Manager == "helm-controller"
}
