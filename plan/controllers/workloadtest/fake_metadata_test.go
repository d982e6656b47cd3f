package workloadtest_test

import (
	"context"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	appsv1apply "k8s.io/client-go/applyconfigurations/apps/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	"github.com/kubeplan/kubeplan/plan/controllers/workloadtest"
)

// deployers are the ways in which operators write a Deployment. Each leaves the response in d.
var deployers = map[string]func(ctx context.Context, c client.Client, d *appsv1.Deployment) error{
	"update": func(ctx context.Context, c client.Client, d *appsv1.Deployment) error {
		_, err := controllerutil.CreateOrUpdate(ctx, c, d, restoringSpec(d))
		return err
	},
	"patch": func(ctx context.Context, c client.Client, d *appsv1.Deployment) error {
		_, err := controllerutil.CreateOrPatch(ctx, c, d, restoringSpec(d))
		return err
	},
	"apply": func(ctx context.Context, c client.Client, d *appsv1.Deployment) error {
		config := appsv1apply.Deployment(d.Name, d.Namespace)
		if err := copyAsJSON(d.Spec, &config.Spec); err != nil {
			return err
		}
		if err := c.Apply(ctx, config, client.FieldOwner("operator"), client.ForceOwnership); err != nil {
			return err
		}
		return copyAsJSON(config, d)
	},
}

func restoringSpec(d *appsv1.Deployment) controllerutil.MutateFn {
	spec := d.Spec.DeepCopy()
	return func() error {
		d.Spec = *spec
		return nil
	}
}

func TestWithGenerations(t *testing.T) {
	for name, deploy := range deployers {
		t.Run(name, func(t *testing.T) {
			c := fake.NewClientBuilder().Build()
			cluster := workloadtest.Fake(t, c)
			isObserved := func(c client.Client, image string) bool {
				d := deployment(1, image)
				check(t, deploy(t.Context(), c, d))
				return d.Status.ObservedGeneration >= d.Generation
			}
			for _, image := range []string{"web:1", "web:2"} {
				for range 2 {
					if isObserved(withGenerations(c), image) {
						t.Errorf("%s counts as observed before its rollout", image)
					}
				}
				cluster.Settle()
				if !isObserved(withGenerations(c), image) {
					t.Errorf("%s does not count as observed after its rollout", image)
				}
			}
			if !isObserved(c, "web:3") {
				t.Log("this fake client increments the generation itself, so it needs no withGenerations")
			}
		})
	}
}

// An operator that caches only metadata can still patch a spec.
func TestWithGenerationsAndPartialMetadata(t *testing.T) {
	c, d := withGenerations(fake.NewClientBuilder().Build()), deployment(1, "web:1")
	check(t, c.Create(t.Context(), d))
	partial := &metav1.PartialObjectMetadata{ObjectMeta: d.ObjectMeta}
	partial.SetGroupVersionKind(appsv1.SchemeGroupVersion.WithKind("Deployment"))

	check(t, c.Patch(t.Context(), partial, client.RawPatch(types.MergePatchType, []byte(`{"spec":{"replicas":3}}`))))

	d = get(t, c, d)
	if d.Generation != 2 || *d.Spec.Replicas != 3 {
		t.Errorf("got generation %d with %d replicas, want 2 with 3", d.Generation, *d.Spec.Replicas)
	}
	expect(t, partial.ResourceVersion, d.ResourceVersion)
}

func TestFakeSetsTheCreationTimestampOnce(t *testing.T) {
	pod := &corev1.Pod{ObjectMeta: named, Spec: template("web").Spec}
	pod.CreationTimestamp = metav1.NewTime(time.Now().Add(-48 * time.Hour))
	c := fake.NewClientBuilder().WithObjects(pod).Build()
	cluster := workloadtest.Fake(t, c)

	for _, want := range []string{"1h0m0s", "2h0m0s"} {
		cluster.Advance(time.Hour)
		expect(t, cluster.Now().Sub(get(t, c, pod).CreationTimestamp.Time).String(), want)
	}
}
