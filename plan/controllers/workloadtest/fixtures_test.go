package workloadtest_test

import (
	"context"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	quantity "k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/kubeplan/kubeplan/plan/controllers/workloadtest"
)

func smallSet(name string) *appsv1.StatefulSet {
	set := &appsv1.StatefulSet{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: name}}
	set.Spec.Replicas = new(int32(2))
	set.Spec.Selector = &metav1.LabelSelector{MatchLabels: map[string]string{"app": name}}
	set.Spec.Template.Labels = set.Spec.Selector.MatchLabels
	set.Spec.Template.Spec.Containers = []corev1.Container{{Name: "main", Image: "db:1"}}
	return set
}

func mounting(set *appsv1.StatefulSet, source corev1.VolumeSource) *appsv1.StatefulSet {
	spec := &set.Spec.Template.Spec
	spec.Volumes = []corev1.Volume{{Name: "data", VolumeSource: source}}
	spec.Containers[0].VolumeMounts = []corev1.VolumeMount{{Name: "data", MountPath: "/data"}}
	return set
}

func claimSpec(class *string) corev1.PersistentVolumeClaimSpec {
	return corev1.PersistentVolumeClaimSpec{
		StorageClassName: class,
		AccessModes:      []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce},
		Resources:        corev1.VolumeResourceRequirements{Requests: corev1.ResourceList{"storage": quantity.MustParse("1Gi")}},
	}
}

func withEphemeralVolume(class *string) *appsv1.StatefulSet {
	claim := &corev1.PersistentVolumeClaimTemplate{Spec: claimSpec(class)}
	return mounting(smallSet("db"), corev1.VolumeSource{Ephemeral: &corev1.EphemeralVolumeSource{VolumeClaimTemplate: claim}})
}

func withAnnotatedClass() *appsv1.StatefulSet {
	set := smallSet("annotated")
	meta := metav1.ObjectMeta{Name: "data", Annotations: map[string]string{corev1.BetaStorageClassAnnotation: "fast"}}
	set.Spec.VolumeClaimTemplates = []corev1.PersistentVolumeClaim{{ObjectMeta: meta, Spec: claimSpec(nil)}}
	return set
}

func withInitContainer(policy *corev1.ContainerRestartPolicy) *appsv1.StatefulSet {
	set := smallSet("migrating")
	set.Spec.Template.Spec.InitContainers = []corev1.Container{{Name: "migrate", Image: "migrate", RestartPolicy: policy}}
	return set
}

func searchWith(s *workloadtest.Scenario, write func(context.Context, client.Client) error) {
	s.For = &corev1.ConfigMap{}
	s.Client = fake.NewClientBuilder().WithObjects(&corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "db"}})
	s.Operator = func(c client.Client) reconcile.Reconciler {
		return reconcile.Func(func(ctx context.Context, _ reconcile.Request) (reconcile.Result, error) {
			return reconcile.Result{}, write(ctx, c)
		})
	}
}
