package release

import (
	"strconv"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/internal/input/patch"
)

const (
	helmHook   = "helm.sh/hook"
	helmWeight = "helm.sh/hook-weight"
	helmDelete = "helm.sh/hook-delete-policy"
	helmKeep   = "helm.sh/resource-policy"

	managedBy     = "app.kubernetes.io/managed-by"
	helmName      = "meta.helm.sh/release-name"
	helmNamespace = "meta.helm.sh/release-namespace"
)

var helmOrder = strings.Fields(`PriorityClass Namespace NetworkPolicy ResourceQuota LimitRange
	PodDisruptionBudget ServiceAccount Secret ConfigMap StorageClass PersistentVolume
	PersistentVolumeClaim CustomResourceDefinition ClusterRole ClusterRoleBinding Role RoleBinding
	Service DaemonSet Pod ReplicationController ReplicaSet Deployment HorizontalPodAutoscaler
	StatefulSet Job CronJob IngressClass Ingress APIService`)

type helm struct{}

func (helm) IsHook(obj metav1.Object) bool { return obj.GetAnnotations()[helmHook] != "" }

func (helm) outlives(hook metav1.Object) bool {
	runs := hasAny(toldHelm(hook, helmHook), "pre-install", "post-install", "pre-upgrade", "post-upgrade")
	return runs && !hasAny(toldHelm(hook, helmDelete), "hook-succeeded")
}

func (helm) configure(s *Step, r *Release) {
	event := "upgrade"
	if r.isInstall {
		event = "install"
	}
	events, policies := toldHelm(s.Manifest, helmHook), toldHelm(s.Manifest, helmDelete)
	s.setPhase(hasAny(events, "pre-"+event), false, hasAny(events, "post-"+event))
	switch {
	case s.IsHook:
		s.wave, _ = strconv.Atoi(s.Manifest.GetAnnotations()[helmWeight])
		isDeletable := !isDefinition(s.Ref)
		s.IsRecreated = isDeletable && (len(policies) == 0 || hasAny(policies, "before-hook-creation"))
		s.IsTemporary = isDeletable && hasAny(policies, "hook-succeeded")
		s.MustBeNew = !s.IsRecreated && s.Manager == ""
		s.ForcesConflicts = false
	case isDefinition(s.Ref) && s.folder == crds:
		s.comesFirst = true
		if !s.IsNew() || !r.isInstall && !s.Tool.addsDefinitions {
			s.Phase = Skipped
		}
	case isDefinition(s.Ref) && s.folder == "" && r.isInstall: // most charts have them in crds/
		s.comesFirst = true
	case s.Tool.refusesForeign:
		r.checkOwner(s)
	case s.Live != nil && s.Previous == nil && s.Manager != "" && !s.ForcesConflicts:
		r.checkMarks(s)
	}
	switch {
	case s.Ref.Name != "":
	case s.Manager != "":
		s.Objection = "a server-side apply cannot use generateName. Give the object a name"
	case s.IsRecreated || s.IsTemporary:
		s.Objection = "Helm cannot delete a hook that has generateName. Give the hook a name"
	case !s.IsHook:
		s.Objection = "Helm 3 cannot use generateName outside of a hook. Give the object a name"
	}
}

// checkOwner finds an object that exists outside of the release. That includes what a hook has left
// behind.
func (r *Release) checkOwner(s *Step) {
	if s.lastFolder == crds && s.Live == nil { // it has installed the object without its marks
		s.MustBeNew = true
	}
	isOnlyName := s.Live != nil && s.Live.GetUID() == "" && s.Previous == nil
	if s.Live == nil || isOnlyName || s.Previous != nil && !s.WasHook() && s.lastFolder != crds {
		return
	}
	owner := stampOf(s.Live, helmNamespace) + "/" + stampOf(s.Live, helmName)
	own, isOwnKnown := r.stamp(helmNamespace)+"/"+r.stamp(helmName), r.stamp(helmName) != ""
	switch isMarked := stampOf(s.Live, helmName) != "" && stampOf(s.Live, managedBy) == "Helm"; {
	case isMarked && owner == own:
	case isMarked && isOwnKnown && r.knowsPrevious:
		s.MustBeNew = true
	case isMarked:
		s.Doubt = "the object belongs to the release " + owner + ", and Helm refuses to import it into another"
	case isDefinition(s.Ref) && s.folder != templates: // Helm does not mark those of crds/
	default: // a dump may have lost the marks of all objects
		s.MustBeNew = r.knowsPrevious || isOwnKnown || len(s.Live.GetManagedFields()) > 0
	}
}

// checkMarks finds an adopted object whose marks belong to another field manager. Helm adds its own
// marks to each manifest. The input may not show their values.
func (r *Release) checkMarks(s *Step) {
	marks := map[string]any{"metadata": map[string]any{
		"labels":      map[string]any{managedBy: "Helm"},
		"annotations": map[string]any{helmName: r.stamp(helmName), helmNamespace: r.stamp(helmNamespace)},
	}}
	if conflicts := patch.Conflicts(s.Live, s.isOwn, marks, nil); len(conflicts) > 0 {
		s.Doubt = "the field manager " + conflicts[0].Manager + " owns " + strings.TrimPrefix(conflicts[0].Path, ".") +
			". If Helm has to change that field to adopt the object, it needs --force-conflicts"
	}
}

// prunes compares the policy exactly, as an upgrade does.
func (helm) prunes(_ *Release, dropped *Step, current metav1.Object) bool {
	return dropped.folder != crds && current.GetAnnotations()[helmKeep] != "keep"
}

func (helm) takesOver(*Step, metav1.ManagedFieldsEntry) bool { return false }

// toldHelm returns the words of an annotation of a hook. Helm ignores their case.
func toldHelm(obj metav1.Object, annotation string) []string {
	words := listed(obj, annotation)
	for i, word := range words {
		words[i] = strings.ToLower(word)
	}
	return words
}
