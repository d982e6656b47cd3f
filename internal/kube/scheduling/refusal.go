package scheduling

import (
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/kubeplan/kubeplan/plan"
)

// Rule names a rule of Kubernetes. Each constant stands beside its rule, and says which fields of a
// [Refusal] the rule sets.
type Rule string

// Refusal says that a rule is not met.
type Refusal struct {
	Rule Rule
	// Message is what Kubernetes says: "Insufficient cpu".
	Message string
	// Objects are at fault, the most important first: the pods that are in the way, a claim, a
	// budget. Refusals may share the list, so do not change it.
	Objects []plan.Object
	// Missing is the object that is needed and does not exist.
	Missing plan.Ref

	// Requested more of the Resource, on top of Used, would exceed Limit.
	Resource               corev1.ResourceName
	Requested, Used, Limit resource.Quantity

	// Key is the label, the driver or the field that the rule is about.
	Key         string
	Taint       *corev1.Taint
	Requirement *corev1.NodeSelectorRequirement
	Port        *corev1.ContainerPort

	// blame finds Objects. That takes time, and the simulated scheduler does not ask.
	blame func() []plan.Object
}

// withObjects completes refusals before they leave the package.
func withObjects(refusals []Refusal) []Refusal {
	for i := range refusals {
		if r := &refusals[i]; r.blame != nil {
			r.Objects, r.blame = r.blame(), nil
		}
	}
	return refusals
}

// join appends new refusals. A refusal is large, and most nodes have only one, so that is not
// copied.
func join(refusals, more []Refusal) []Refusal {
	if len(refusals) == 0 && len(more) > 0 {
		return more
	}
	return append(refusals, more...)
}

func asObjects[T plan.Object](typed ...T) (objects []plan.Object) {
	for _, obj := range typed {
		objects = append(objects, obj)
	}
	return objects
}

func quantity[N int | int32](n N) resource.Quantity {
	return *resource.NewQuantity(int64(n), resource.DecimalSI)
}
