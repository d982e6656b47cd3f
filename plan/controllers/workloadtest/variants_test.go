package workloadtest_test

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/kubeplan/kubeplan/plan/controllers"
	"github.com/kubeplan/kubeplan/plan/controllers/testenv"
	"github.com/kubeplan/kubeplan/plan/controllers/workloadtest"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

func expectReady(t *testing.T, c client.Client, count int, image string) {
	t.Helper()
	var pods corev1.PodList
	check(t, c.List(t.Context(), &pods))
	got := ""
	for _, pod := range pods.Items {
		statuses := pod.Status.ContainerStatuses
		got += fmt.Sprintf("[%s %t]", pod.Spec.Containers[0].Image, len(statuses) > 0 && statuses[0].Ready)
	}
	if want := strings.Repeat("["+image+" true]", count); got != want {
		t.Fatalf("the pods are %s, want %s", got, want)
	}
}

// Each call of the function Settle has a new simulation, which has seen no update.
func TestUpdatesBetweenSettles(t *testing.T) {
	set := smallSet("agent")
	ds := &appsv1.DaemonSet{ObjectMeta: set.ObjectMeta, Spec: appsv1.DaemonSetSpec{Selector: set.Spec.Selector, Template: set.Spec.Template}}
	ds.Annotations = map[string]string{appsv1.DeprecatedTemplateGeneration: "1"}
	for name, tt := range map[string]struct {
		workload   client.Object
		pods       int
		overwrites bool // the annotations
	}{
		"ephemeral volume":       {workload: withEphemeralVolume(nil), pods: 2},
		"ephemeral with a class": {workload: withEphemeralVolume(new("fast")), pods: 2},
		"annotated class":        {workload: withAnnotatedClass(), pods: 2},
		"template generation":    {workload: ds.DeepCopy(), pods: 1},
		"overwritten generation": {workload: ds.DeepCopy(), pods: 1, overwrites: true},
	} {
		test := func(t *testing.T) {
			ctx, w := t.Context(), tt.workload
			c := fake.NewClientBuilder().WithObjects(w).Build()
			settle := func() (version string) {
				workloadtest.Settle(ctx, t, c)
				check(t, c.Get(ctx, client.ObjectKeyFromObject(w), w))
				return w.GetResourceVersion()
			}
			for _, image := range []string{"db:1", "db:2", "db:3", "db:1"} {
				workloads.Template(w).Spec.Containers[0].Image = image
				if tt.overwrites {
					w.SetAnnotations(ds.DeepCopy().Annotations)
				}
				check(t, c.Update(ctx, w))
				version := settle()
				expectReady(t, c, tt.pods, image)
				if settle() != version {
					t.Error("a second Settle changes the workload")
				}
			}
		}
		// The clock stands still, since a Settle in the next minute would change the creationTimestamp.
		t.Run(name, func(t *testing.T) { synctest.Test(t, test) })
	}
}

func TestInitContainerCrashes(t *testing.T) {
	for name, policy := range map[string]*corev1.ContainerRestartPolicy{"init": nil, "sidecar": new(corev1.ContainerRestartPolicyAlways)} {
		t.Run(name, func(t *testing.T) {
			set := withInitContainer(policy)
			cluster := workloadtest.Fake(t, fake.NewClientBuilder().WithObjects(set).Build())
			cluster.Image("migrate", workloadtest.FinishesAfter(0, 1))
			cluster.Settle()
			if why := cluster.Why(set); !strings.Contains(why, "exits with code 1") {
				t.Errorf("why: %q", why)
			}
			cluster.Image("migrate", workloadtest.Usual)
			cluster.RolledOut(set)
		})
	}
}

func TestInitContainerRecovers(t *testing.T) {
	set := withInitContainer(nil)
	cluster := workloadtest.Fake(t, fake.NewClientBuilder().WithObjects(set).Build())
	cluster.Image("migrate", workloadtest.Behavior{ExitCodes: []int32{1, 1, 1, 0}})
	cluster.Image("db:1", workloadtest.ReadyAfter(time.Minute))
	cluster.RolledOut(set)
}

func TestSearchWithCrashingInitContainer(t *testing.T) {
	workloadtest.Search(t, func(s *workloadtest.Scenario) {
		s.Images = map[string]workloadtest.Behavior{"migrate": workloadtest.FinishesAfter(0, 1)}
		searchWith(s, func(ctx context.Context, c client.Client) error {
			return client.IgnoreAlreadyExists(c.Create(ctx, withInitContainer(nil)))
		})
	})
}

func TestSearchWithUnstructuredApply(t *testing.T) {
	workloadtest.Search(t, func(s *workloadtest.Scenario) {
		searchWith(s, func(ctx context.Context, c client.Client) error {
			secret := &unstructured.Unstructured{Object: map[string]any{
				"apiVersion": "v1", "kind": "Secret", "metadata": map[string]any{"namespace": "default", "name": "db"},
			}}
			err := c.Apply(ctx, client.ApplyConfigurationFromUnstructured(secret), client.FieldOwner("db"))
			if version := secret.GetResourceVersion(); (version == "") != (err != nil) {
				t.Errorf("the resourceVersion is %q after the error %v", version, err)
			}
			return err
		})
	})
}

type oneClient struct{ client.Client }

func (c oneClient) GetClient() client.Client    { return c.Client }
func (c oneClient) GetAPIReader() client.Reader { return c.Client }

// The package comment has this advice for operators that read the clock.
func TestSteerOnTheClockOfTheCluster(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, set := t.Context(), smallSet("db")
		set.Spec.MinReadySeconds, set.Spec.UpdateStrategy.Type = 30, appsv1.OnDeleteStatefulSetStrategyType
		c := fake.NewClientBuilder().WithObjects(set).Build()
		cluster := workloadtest.Fake(t, c)
		cluster.Settle()
		check(t, c.Get(ctx, client.ObjectKeyFromObject(set), set))
		set.Spec.Template.Spec.Containers[0].Image = "db:2"
		check(t, c.Update(ctx, set))
		for step := range 3 {
			cluster.Settle()
			time.Sleep(time.Until(cluster.Now()))
			steered, err := controllers.Steer(ctx, oneClient{c}, controllers.Application{Namespace: "default", StatefulSets: []string{"db"}})
			if err != nil || steered.Done != (step == 2) {
				t.Fatalf("step %d: %+v, %v", step, steered, err)
			}
		}
		expectReady(t, c, 2, "db:2")
	})
}

func TestVariantsInEnvtest(t *testing.T) {
	if testing.Short() {
		t.Skip("it starts an API server")
	}
	server := testenv.Start(t)
	c, cluster := server.Client, workloadtest.Start(t, server.Config)
	rollOut := func(t *testing.T, set *appsv1.StatefulSet) {
		check(t, c.Create(t.Context(), set))
		cluster.For(t).RolledOut(set)
	}
	t.Run("annotated class", func(t *testing.T) { rollOut(t, withAnnotatedClass()) })
	t.Run("CSI volume", func(t *testing.T) {
		check(t, c.Create(t.Context(), &storagev1.CSIDriver{ObjectMeta: metav1.ObjectMeta{Name: "keys.example.com"}}))
		rollOut(t, mounting(smallSet("csi"), corev1.VolumeSource{CSI: &corev1.CSIVolumeSource{Driver: "keys.example.com"}}))
	})
	t.Run("pod by name", func(t *testing.T) {
		set, cluster := smallSet("db"), cluster.For(t)
		rollOut(t, set)
		cluster.SetPodReady(&corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "db-0"}}, false)
		cluster.Settle()
		if cluster.Why(set) == "" {
			t.Error("the pod is still ready")
		}
	})
	t.Run("init container crashes", func(t *testing.T) {
		set, cluster := withInitContainer(nil), cluster.For(t)
		cluster.Image("migrate", workloadtest.FinishesAfter(0, 1))
		check(t, c.Create(t.Context(), set))
		giveUp := time.AfterFunc(90*time.Second, func() { _ = c.Delete(t.Context(), set) })
		cluster.Settle()
		if !giveUp.Stop() {
			t.Error("Settle waits for the retries")
		}
	})
}
