package store

import (
	"fmt"
	"sync"

	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/managedfields"
	clientgoapply "k8s.io/client-go/applyconfigurations"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/kube-openapi/pkg/validation/spec"
	"sigs.k8s.io/yaml"

	"github.com/kubeplan/kubeplan/plan/controllers/workloadtest/internal/cluster"
)

// builtInTypes has the schemas of all kinds of Kubernetes. It takes long to make.
var builtInTypes = sync.OnceValue(func() managedfields.TypeConverter {
	return clientgoapply.NewTypeConverter(clientgoscheme.Scheme)
})

// customSchema has the lists of a custom resource whose items can have different field managers.
// Only the metadata is the same for all kinds. Many CustomResourceDefinitions merge no conditions.
const customSchema = `
x-kubernetes-group-version-kind: [{group: %q, version: %q, kind: %q}]
type: object
properties:
  metadata:
    type: object
    properties:
      finalizers: {type: array, items: {type: string}, x-kubernetes-list-type: set}
      ownerReferences: {type: array, items: {type: object}, x-kubernetes-list-type: map, x-kubernetes-list-map-keys: [uid]}
`

// schemaOf says how an apply merges the fields of a kind.
func schemaOf(kind schema.GroupVersionKind) (managedfields.TypeConverter, error) {
	if cluster.IsBuiltIn(kind) {
		return builtInTypes(), nil
	}
	custom := &spec.Schema{}
	if err := yaml.Unmarshal(fmt.Appendf(nil, customSchema, kind.Group, kind.Version, kind.Kind), custom); err != nil {
		return nil, err
	}
	const preserveUnknownFields = true
	return managedfields.NewTypeConverter(map[string]*spec.Schema{kind.Kind: custom}, preserveUnknownFields)
}
