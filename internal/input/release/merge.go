package release

import (
	"bytes"
	"encoding/base64"
	"encoding/json"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apivalidation "k8s.io/apimachinery/pkg/api/validation"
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
	if s.Live == nil || s.IsHook || s.isReplaced {
		return Decode(s.Manifest)
	}
	written, err := encode(s.Manifest)
	if err != nil {
		return nil, err
	}
	live, last := s.Live, []byte(nil)
	_, entry := managerOf(live, s.Tool.Family)
	lastApplied := live.GetAnnotations()[corev1.LastAppliedConfigAnnotation]
	switch {
	case entry != nil && (s.Manager != "" || s.Previous == nil && lastApplied == ""):
		live, err = patch.WithoutDropped(live, *entry, written)
	case lastApplied != "" && s.Tool.Family != Helm: // Helm does not read the annotation
		last = []byte(lastApplied)
	case s.Previous != nil:
		last, err = encode(s.Previous)
	}
	if err != nil {
		return nil, err
	}
	merged, err := patch.ThreeWay(live, manifest.Marked(last, live), manifest.Marked(written, live))
	if err != nil {
		return nil, err
	}
	obj, err := plan.Decode(merged)
	if err != nil {
		return nil, err
	}
	obj.SetNamespace(s.Live.GetNamespace())
	if d, ok := obj.(*appsv1.Deployment); ok && d.Spec.Strategy.Type == appsv1.RecreateDeploymentStrategyType && s.keepsRollingUpdate(entry) {
		d.Spec.Strategy.RollingUpdate = &appsv1.RollingUpdateDeployment{}
	}
	return obj, nil
}

// keepsRollingUpdate reports whether a server-side apply leaves the defaults of a rolling update in
// a Deployment, since no manager owns them. Then the API server refuses the strategy Recreate.
func (s *Step) keepsRollingUpdate(manager *metav1.ManagedFieldsEntry) bool {
	names := func(manifest *unstructured.Unstructured) bool {
		_, isNamed, _ := unstructured.NestedFieldNoCopy(manifest.Object, "spec", "strategy", "rollingUpdate")
		return isNamed
	}
	live, _ := s.Live.(*appsv1.Deployment)
	switch {
	case s.Manager == "" || live == nil || live.Spec.Strategy.Type == appsv1.RecreateDeploymentStrategyType || names(s.Manifest):
		return false
	case manager != nil:
		fields, _ := json.Marshal(manager.FieldsV1)
		return !bytes.Contains(fields, []byte(`"f:rollingUpdate"`))
	}
	return s.Previous != nil && !names(s.Previous)
}

// KnowsDroppedFields reports whether [Step.Merged] knows all fields that the tool removes.
// managedFields do not show the fields of a client-side merge that somebody has changed since.
func (s *Step) KnowsDroppedFields() bool {
	if s.Live == nil || s.IsHook || s.Previous != nil || s.Tool.Family == Kubectl {
		return true
	}
	_, entry := managerOf(s.Live, s.Tool.Family)
	return entry != nil && s.Manager != "" || s.Tool.Family != Helm && s.Live.GetAnnotations()[corev1.LastAppliedConfigAnnotation] != ""
}

// UsesKubectlApply reports whether the tool writes the object as a client-side "kubectl apply"
// does.
func (s *Step) UsesKubectlApply() bool {
	return (s.Tool.Family == Kubectl || s.Tool.Family == ArgoCD) && s.Manager == "" && !s.isReplaced
}

// IsTooLong reports whether a manifest does not fit into the annotation in which a client-side
// "kubectl apply" keeps it.
func IsTooLong(manifest *unstructured.Unstructured) bool {
	data, _ := json.Marshal(manifest.Object) // it was read from JSON
	return len(data) > apivalidation.TotalAnnotationSizeLimitB
}

// Decode returns a manifest as its Go type, if [plan.Decode] knows one. An API version that
// Kubernetes has removed is read as its successor.
func Decode(obj plan.Object) (plan.Object, error) {
	written, err := manifest.Unstructured(obj)
	if err != nil {
		return nil, err
	}
	data, err := encode(written)
	if err != nil {
		return nil, err
	}
	return plan.Decode(manifest.Marked(data, nil))
}

// encode returns a manifest as the API server reads it. A Secret stores its stringData as data. The
// server ignores a status, and the metadata that it sets by itself.
func encode(manifest *unstructured.Unstructured) ([]byte, error) {
	m := manifest.DeepCopy()
	if m.GetKind() != "Node" {
		delete(m.Object, "status")
	}
	for _, field := range []string{"uid", "resourceVersion", "generation", "creationTimestamp", "managedFields"} {
		unstructured.RemoveNestedField(m.Object, "metadata", field)
	}
	if removal, isRemoved := kinds.Removed(m.GetAPIVersion(), m.GetKind()); isRemoved && removal.Successor != "" {
		kinds.Stabilize(m.Object)
		m.SetAPIVersion(removal.Successor)
		labels, hasLabels, _ := unstructured.NestedMap(m.Object, "spec", "template", "metadata", "labels")
		if _, hasSelector, _ := unstructured.NestedMap(m.Object, "spec", "selector"); hasLabels && !hasSelector {
			_ = unstructured.SetNestedMap(m.Object, labels, "spec", "selector", "matchLabels") // the default of the beta versions
		}
	}
	if values, ok := m.Object["stringData"].(map[string]any); ok && m.GetAPIVersion() == "v1" {
		data, _ := m.Object["data"].(map[string]any)
		if data == nil {
			data = map[string]any{}
		}
		for key, value := range values {
			if text, isText := value.(string); isText || value == nil {
				data[key] = base64.StdEncoding.EncodeToString([]byte(text))
				delete(values, key)
			}
		}
		m.Object["data"] = data
	}
	return json.Marshal(m.Object)
}
