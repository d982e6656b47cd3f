package wrappertest

import (
	"crypto/sha256"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// followConfig replaces the pods of a DaemonSet when the ConfigMap of the same name changes.
func followConfig(kind workloads.Kind) workloads.Kind {
	kind.Observes = append(kind.Observes, "ConfigMap")
	inner := kind.Plan
	kind.Plan = func(workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
		ds := workload.(*appsv1.DaemonSet).DeepCopy()
		delete(ds.Annotations, appsv1.DeprecatedTemplateGeneration) // it would mark the old pods as updated
		for _, config := range observed.List("ConfigMap") {
			if config.GetName() == ds.Name {
				sum := checksum(config.(*corev1.ConfigMap))
				metav1.SetMetaDataAnnotation(&ds.Spec.Template.ObjectMeta, "example.com/config", sum)
				return inner(ds, observed)
			}
		}
		return workloads.Result{}, fmt.Errorf("the ConfigMap %s is missing", ds.Name) // becomes an event
	}
	return kind
}

func checksum(config *corev1.ConfigMap) string {
	return fmt.Sprintf("%x", sha256.Sum256(fmt.Appendf(nil, "%q %q", config.Data, config.BinaryData)))
}
