package cluster

import (
	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/sim/components"
)

// Provide returns the storage classes that claims ask for.
func Provide(view components.View) (result plan.Result) {
	for _, obj := range view.List("PersistentVolumeClaim", "") {
		if class := MissingClass(view, obj.(*corev1.PersistentVolumeClaim)); class != nil {
			result.Actions = append(result.Actions, plan.Create{Object: class})
		}
	}
	return result
}

// DefaultClass is the storage class of claims that ask for none.
const DefaultClass = "standard"

// ClassName returns the class that a claim asks for. An old annotation comes before the field.
func ClassName(claim *corev1.PersistentVolumeClaim) *string {
	if name, isAnnotated := claim.Annotations[corev1.BetaStorageClassAnnotation]; isAnnotated {
		return &name
	}
	return claim.Spec.StorageClassName
}

// MissingClass returns the storage class that a claim asks for, or nil if it exists.
func MissingClass(view components.View, claim *corev1.PersistentVolumeClaim) *storagev1.StorageClass {
	name := ClassName(claim)
	if name == nil || *name == "" || Find(view, plan.Ref{Kind: "StorageClass", Name: *name}) != nil {
		return nil
	}
	return NewClass(*name)
}

// NewClass returns a class whose volumes are made at once.
func NewClass(name string) *storagev1.StorageClass {
	class := &storagev1.StorageClass{ObjectMeta: metav1.ObjectMeta{Name: name}, Provisioner: "workloadtest"}
	if name == DefaultClass {
		class.Annotations = map[string]string{"storageclass.kubernetes.io/is-default-class": "true"}
	}
	return class
}
