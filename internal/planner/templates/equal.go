package templates

import (
	"maps"
	"reflect"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
)

// WithoutHash returns the template of a ReplicaSet as its Deployment has it: without the label that
// keeps the pods of the ReplicaSets apart.
func WithoutHash(template corev1.PodTemplateSpec) *corev1.PodTemplateSpec {
	template.Labels = maps.Clone(template.Labels)
	delete(template.Labels, appsv1.DefaultDeploymentUniqueLabelKey)
	return &template
}

// Equal reports whether an API server would store both templates as the same: a field that is left
// out equals its default.
func Equal(a, b *corev1.PodTemplateSpec) bool {
	// The semantic comparison is slow, and most templates are identical or have another image.
	if reflect.DeepEqual(a, b) {
		return true
	}
	hasSameImage := func(a, b corev1.Container) bool { return a.Image == b.Image }
	if !slices.EqualFunc(a.Spec.Containers, b.Spec.Containers, hasSameImage) {
		return false
	}
	if equality.Semantic.DeepEqual(a, b) {
		return true
	}
	a, b = a.DeepCopy(), b.DeepCopy()
	setDefaults(a)
	setDefaults(b)
	return equality.Semantic.DeepEqual(a, b)
}
