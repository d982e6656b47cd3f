package release

import (
	"encoding/json"
	"maps"
	"reflect"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubeplan/kubeplan/internal/input/manifest"
	"github.com/kubeplan/kubeplan/internal/input/patch"
	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/plan"
)

// Merged returns the object as the tool leaves it in the cluster: the live object with the fields
// of the manifest, and without the fields that the manifest has dropped.
func (s *Step) Merged() (plan.Object, error) {
	return s.merged(func(entry metav1.ManagedFieldsEntry) bool { return s.isOwn(entry) || s.takesOver(entry) })
}

// MergedBeforeTakeover returns the object after the first request of a step that [Step.TakesOver].
func (s *Step) MergedBeforeTakeover() (plan.Object, error) { return s.merged(s.isOwn) }

// Sent returns the manifest as the tool sends it.
func (s *Step) Sent() *unstructured.Unstructured { return s.converted(s.Manifest) }

// converted passes a manifest through its Go type if the tool does. Then it lacks the unknown
// fields, and has each struct as {}. So a server-side apply keeps what is in such a struct.
func (s *Step) converted(written *unstructured.Unstructured) *unstructured.Unstructured {
	if _, isRemoved := kinds.Removed(written.GetAPIVersion(), written.GetKind()); !s.Tool.DropsUnknownFields || isRemoved {
		return written
	}
	data, _ := encode(written) // it was read from JSON
	typed, err := plan.Decode(manifest.Marked(data, s.Live))
	if err != nil {
		return written // the API server refuses it
	}
	converted, err := manifest.Unstructured(typed)
	if err != nil {
		return written
	}
	delete(converted.Object, "status")
	return converted
}

// TakesOver reports whether the tool first applies the manifest, then takes over the fields of
// another manager, and applies it again. A dry run shows only the first request.
func (s *Step) TakesOver() bool {
	return s.Live != nil && slices.ContainsFunc(s.Live.GetManagedFields(), s.takesOver)
}

func (s *Step) takesOver(entry metav1.ManagedFieldsEntry) bool {
	return s.Manager != "" && entry.Subresource == "" && !s.isOwn(entry) && s.Tool.takesOver(s, entry)
}

func (s *Step) isOwn(entry metav1.ManagedFieldsEntry) bool {
	if s.Manager == "" {
		name, own := managerOf(s.Live, s.Tool.Family)
		return name != "" && entry.Manager == own.Manager && entry.Operation == own.Operation && entry.Subresource == ""
	}
	// When a release switches to a server-side apply, Helm first converts its own entry.
	isConverted := s.Tool.Family == Helm && s.Tool.merge == onServer
	return entry.Manager == s.Manager && entry.Subresource == "" && (isApply(entry) || isConverted)
}

// isClientSideApply reports whether a manager has written an object as "kubectl apply" does.
func isClientSideApply(entry metav1.ManagedFieldsEntry) bool {
	return !isApply(entry) && patch.Owns(entry, "metadata", "annotations", corev1.LastAppliedConfigAnnotation)
}

func (s *Step) merged(isOwn patch.Manager) (plan.Object, error) {
	if s.Live == nil || s.IsRecreated || s.isReplaced {
		return Decode(s.Manifest)
	}
	written, err := encode(s.Sent())
	if err != nil {
		return nil, err
	}
	live, last := s.liveWithDefaults(), []byte(nil)
	if s.Manager != "" {
		written = patch.WithoutNulls(written, live)
	}
	hasManagers := len(live.GetManagedFields()) > 0
	switch {
	case hasManagers && (s.Manager != "" || s.Previous == nil && s.lastApplied() == ""):
		live, err = patch.WithoutDropped(live, isOwn, written, s.Manager != "")
	case s.lastApplied() != "":
		last = []byte(s.lastApplied())
	case s.Previous != nil:
		last, err = encode(s.converted(s.Previous))
	}
	if err != nil {
		return nil, err
	}
	var merged []byte
	if hasManagers && s.Manager != "" {
		merged, err = patch.ServerSide(live, manifest.Marked(written, live))
	} else {
		merged, err = patch.ThreeWay(live, manifest.Marked(last, live), manifest.Marked(written, live))
	}
	if err != nil {
		return nil, err
	}
	obj, err := plan.Decode(merged)
	if err != nil {
		return nil, err
	}
	obj.SetNamespace(s.Live.GetNamespace())
	d, isDeployment := obj.(*appsv1.Deployment)
	if isDeployment && d.Spec.Strategy.Type == appsv1.RecreateDeploymentStrategyType && s.Manager != "" {
		switch update := d.Spec.Strategy.RollingUpdate; {
		case s.keepsRollingUpdate(isOwn):
			d.Spec.Strategy.RollingUpdate = &appsv1.RollingUpdateDeployment{}
		case update != nil && *update == (appsv1.RollingUpdateDeployment{}) && isNull(s.Sent(), rollingUpdate...):
			d.Spec.Strategy.RollingUpdate = nil
		}
	}
	return obj, nil
}

// liveWithDefaults gives a StatefulSet of a base the default that each merge keeps, if the API
// server refuses the new strategy beside it.
func (s *Step) liveWithDefaults() plan.Object {
	set, isSet := s.Live.(*appsv1.StatefulSet)
	next, _, _ := unstructured.NestedString(s.Manifest.Object, "spec", "updateStrategy", "type")
	if !isSet || set.Spec.UpdateStrategy != (appsv1.StatefulSetUpdateStrategy{}) || next != "OnDelete" {
		return s.Live
	}
	set = set.DeepCopy()
	set.Spec.UpdateStrategy.RollingUpdate = &appsv1.RollingUpdateStatefulSetStrategy{Partition: new(int32(0))}
	return set
}

// lastApplied returns the manifest that kubectl has noted in the live object. Helm does not read
// it.
func (s *Step) lastApplied() string {
	if s.Tool.Family == Helm {
		return ""
	}
	return s.Live.GetAnnotations()[corev1.LastAppliedConfigAnnotation]
}

// keepsRollingUpdate reports whether a server-side apply leaves the defaults of a rolling update in
// a Deployment, since the tool does not own them. Then the API server refuses the strategy
// Recreate.
func (s *Step) keepsRollingUpdate(isOwn patch.Manager) bool {
	names := func(manifest *unstructured.Unstructured, inner ...string) bool {
		value, _, _ := unstructured.NestedFieldNoCopy(manifest.Object, slices.Concat(rollingUpdate, inner)...)
		return value != nil
	}
	live, _ := s.Live.(*appsv1.Deployment)
	switch {
	case live == nil || live.Spec.Strategy.Type == appsv1.RecreateDeploymentStrategyType || names(s.Manifest):
		return false
	case len(live.ManagedFields) > 0:
		ownsIt := func(entry metav1.ManagedFieldsEntry) bool { return isOwn(entry) && patch.Owns(entry, rollingUpdate...) }
		return !slices.ContainsFunc(live.ManagedFields, ownsIt)
	case s.Previous == nil:
		return false
	case isNull(s.Sent(), rollingUpdate...): // it removes only the fields that the tool has set
		return !names(s.Previous, "maxSurge") || !names(s.Previous, "maxUnavailable")
	}
	return !names(s.Previous)
}

var rollingUpdate = []string{"spec", "strategy", "rollingUpdate"}

func isNull(manifest *unstructured.Unstructured, path ...string) bool {
	value, isNamed, _ := unstructured.NestedFieldNoCopy(manifest.Object, path...)
	return isNamed && value == nil
}

// Conflicts returns the fields of other managers that a server-side apply may not change. kubectl
// may change what a client-side apply has set.
func (s *Step) Conflicts() []patch.Conflict {
	if s.Manager == "" || s.ForcesConflicts || s.Live == nil || s.IsRecreated {
		return nil
	}
	var excused map[string]any
	_ = json.Unmarshal([]byte(s.lastApplied()), &excused) // it may be missing
	return patch.Conflicts(s.Live, s.isOwn, s.Manifest.Object, excused)
}

// KnowsDroppedFields reports whether [Step.Merged] knows all fields that the tool removes.
// managedFields do not show the fields of a client-side merge that somebody has changed since.
func (s *Step) KnowsDroppedFields() bool {
	if s.Live == nil || s.IsRecreated || s.Previous != nil || s.Tool.Family == Kubectl {
		return true
	}
	return len(s.Live.GetManagedFields()) > 0 && s.Manager != "" || s.lastApplied() != ""
}

// UsesKubectlApply reports whether the tool writes the object as a client-side "kubectl apply"
// does.
func (s *Step) UsesKubectlApply() bool {
	return s.Tool.Family != Helm && s.Manager == "" && !s.isReplaced
}

// ChangesContent reports whether a step changes more than metadata, where charts write their
// version.
func (s *Step) ChangesContent() bool {
	content := func(obj *unstructured.Unstructured) map[string]any {
		fields := maps.Clone(obj.Object)
		delete(fields, "metadata")
		return fields
	}
	if s.Previous != nil {
		return !reflect.DeepEqual(content(s.Previous), content(s.Manifest))
	}
	if s.Live == nil {
		return true
	}
	live, err := manifest.Unstructured(s.Live) // it has defaults too
	return err != nil || !equality.Semantic.DeepDerivative(content(s.Manifest), content(live))
}
