package release

import (
	"encoding/base64"
	"encoding/json"
	"strings"

	apivalidation "k8s.io/apimachinery/pkg/api/validation"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubeplan/kubeplan/internal/input/manifest"
	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/plan"
)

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
	written, _ = decrypted(written)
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

// decrypted returns a manifest that SOPS has encrypted as a valid one. Each ciphertext stands in
// for its value.
func decrypted(manifest *unstructured.Unstructured) (_ *unstructured.Unstructured, wasEncrypted bool) {
	if mac, _, _ := unstructured.NestedString(manifest.Object, "sops", "mac"); mac == "" {
		return manifest, false
	}
	m := manifest.DeepCopy()
	delete(m.Object, "sops")
	if data, ok := m.Object["data"].(map[string]any); ok && m.GetKind() == "Secret" {
		for key, value := range data {
			if text, _ := value.(string); strings.HasPrefix(text, "ENC[") {
				data[key] = base64.StdEncoding.EncodeToString([]byte(text))
			}
		}
	}
	return m, true
}
