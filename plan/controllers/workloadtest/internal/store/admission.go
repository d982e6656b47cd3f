package store

import (
	"cmp"
	"errors"
	"fmt"
	"hash/crc32"
	"maps"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubeplan/kubeplan/plan/controllers/internal/apicalls"
	"github.com/kubeplan/kubeplan/plan/controllers/workloadtest/internal/cluster"
	"github.com/kubeplan/kubeplan/plan/sim/apiserver"
)

// admit fills in defaults, and refuses a workload, pod or claim that is invalid.
func (s *Store) admit(before, after client.Object) error {
	kind := s.KindOf(after)
	if !cluster.IsBuiltIn(kind) {
		return nil
	}
	if set, ok := after.(*appsv1.StatefulSet); ok {
		for i := range set.Spec.VolumeClaimTemplates {
			set.Spec.VolumeClaimTemplates[i].TypeMeta = metav1.TypeMeta{} // an API server stores protobuf, which lacks it
		}
	}
	// The spec of a pod is immutable, and the pods of workloads have only the defaults of a
	// template.
	if !s.options.NoDefaults && (kind != cluster.PodKind || before == nil) {
		sent := apicalls.Copy(after)
		apiserver.Default(after)
		if before != nil {
			s.options.Defaulted(!isSameSpec(sent, after) && isSameSpec(before, after))
		}
	}
	if service, ok := after.(*corev1.Service); ok {
		old, _ := before.(*corev1.Service)
		s.allocate(cmp.Or(old, &corev1.Service{}), service)
	}
	if !slices.Contains(cluster.Simulated, kind) || before != nil && isSameSpec(before, after) {
		return nil
	}
	sent := apicalls.Copy(after)
	sent.GetObjectKind().SetGroupVersionKind(kind)
	stored, err := s.options.Validate(before, sent)
	if status := apierrors.APIStatus(nil); err != nil && !errors.As(err, &status) {
		invalid := apierrors.NewInvalid(kind.GroupKind(), after.GetName(), nil)
		invalid.ErrStatus.Message += ": " + err.Error()
		return invalid
	}
	if err != nil || before != nil {
		return err
	}
	if status := cluster.StatusOf(after); status.IsValid() && status.IsZero() {
		status.Set(cluster.StatusOf(stored)) // a new pod is Pending
	}
	if job, isJob := after.(*batchv1.Job); isJob {
		generated := stored.(*batchv1.Job)
		job.Spec.Selector, job.Spec.Template.Labels = generated.Spec.Selector, generated.Spec.Template.Labels
		if len(job.Labels) == 0 { // otherwise the first update would get them as a default
			job.Labels = maps.Clone(job.Spec.Template.Labels)
		}
	}
	return nil
}

func isSameSpec(a, b client.Object) bool {
	specA, specB := cluster.FieldOf(a, "Spec"), cluster.FieldOf(b, "Spec")
	return !specA.IsValid() || !specB.IsValid() || equality.Semantic.DeepEqual(specA.Interface(), specB.Interface())
}

// allocate gives a Service its cluster IP and its node ports. An update that omits them keeps them.
func (s *Store) allocate(before, service *corev1.Service) {
	spec := &service.Spec
	if spec.Type == corev1.ServiceTypeExternalName || s.options.NoDefaults {
		return
	}
	free := fmt.Sprintf("10.96.%d.%d", s.version/250%250, s.version%250+2)
	spec.ClusterIP = cmp.Or(spec.ClusterIP, before.Spec.ClusterIP, free)
	if len(spec.ClusterIPs) == 0 {
		spec.ClusterIPs = []string{spec.ClusterIP}
	}
	if len(spec.IPFamilies) == 0 {
		spec.IPFamilies = []corev1.IPFamily{corev1.IPv4Protocol}
	}
	spec.IPFamilyPolicy = cmp.Or(spec.IPFamilyPolicy, before.Spec.IPFamilyPolicy, new(corev1.IPFamilyPolicySingleStack))
	balancesToNodePorts := spec.AllocateLoadBalancerNodePorts != nil && *spec.AllocateLoadBalancerNodePorts
	if spec.Type != corev1.ServiceTypeNodePort && !balancesToNodePorts {
		return
	}
	for i := range spec.Ports {
		port := &spec.Ports[i]
		// The port follows from the name, so that it does not depend on the order of writes.
		hash := crc32.ChecksumIEEE([]byte(service.Namespace + "/" + service.Name + "/" + port.Name))
		port.NodePort = cmp.Or(port.NodePort, int32(30000+hash%2768))
	}
}
