package rollout_test

import (
	"fmt"
	"math"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"pgregory.net/rapid"

	"github.com/kubeplan/kubeplan/internal/plannertest/plain"
	"github.com/kubeplan/kubeplan/plan"
)

// A rolling update stays within maxSurge and maxUnavailable, even if a release is broken, or begins
// before the previous one has ended. The ReplicaSet planner creates and deletes the pods.
func TestPlainRollingUpdate(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		replicas := rapid.IntRange(1, 10).Draw(t, "replicas")
		maxSurge := rapid.IntRange(0, 4).Draw(t, "maxSurge")
		maxUnavailable := rapid.IntRange(0, 4).Draw(t, "maxUnavailable")
		if maxSurge == 0 && maxUnavailable == 0 {
			t.Skip("the API server refuses this")
		}
		c := plain.NewCluster(t, plainDeployment(replicas, inPods(maxSurge, maxUnavailable)))
		c.Settle()

		c.AfterEachWrite = func(plan.Action) {
			if active := len(c.Pods().Active()); active > replicas+maxSurge {
				t.Fatalf("%d pods are active, want at most %d + %d", active, replicas, maxSurge)
			}
			if ready := len(c.Pods().Ready()); ready < replicas-maxUnavailable {
				t.Fatalf("%d pods are ready, want at least %d - %d", ready, replicas, maxUnavailable)
			}
		}

		for _, image := range plain.DrawReleases(t) {
			c.SetImage(image)
			c.RunWithFaults()
		}
		c.Settle()
		c.WantPods(replicas, "web:final")
	})
}

// As in Kubernetes, a percentage is rounded up for maxSurge, and down for maxUnavailable.
func TestPlainPercentages(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		replicas := rapid.IntRange(1, 10).Draw(t, "replicas")
		percent := rapid.SampledFrom([]int{25, 50, 0, 10, 33, 99, 100})
		surgePercent, unavailablePercent := percent.Draw(t, "maxSurge"), percent.Draw(t, "maxUnavailable")
		if surgePercent == 0 && unavailablePercent == 0 {
			t.Skip("the API server refuses this")
		}
		maxSurge := int(math.Ceil(float64(replicas*surgePercent) / 100))
		maxUnavailable := int(math.Floor(float64(replicas*unavailablePercent) / 100))
		if maxSurge == 0 && maxUnavailable == 0 {
			maxUnavailable = 1 // or no pod could ever be replaced
		}
		c := plain.NewCluster(t, plainDeployment(replicas, inPercent(surgePercent, unavailablePercent)))
		c.Settle()

		c.AfterEachWrite = func(plan.Action) {
			if active := len(c.Pods().Active()); active > replicas+maxSurge {
				t.Fatalf("%d pods are active, want at most %d + %d", active, replicas, maxSurge)
			}
			if ready := len(c.Pods().Ready()); ready < replicas-maxUnavailable {
				t.Fatalf("%d pods are ready, want at least %d - %d", ready, replicas, maxUnavailable)
			}
		}

		for _, image := range plain.DrawReleases(t) {
			c.SetImage(image)
			c.RunWithFaults()
		}
		c.Settle()
		c.WantPods(replicas, "web:final")
	})
}

// With the strategy Recreate, pods of two releases never exist together. Terminating pods count.
func TestPlainRecreate(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		replicas := rapid.IntRange(1, 5).Draw(t, "replicas")
		recreate := appsv1.DeploymentStrategy{Type: appsv1.RecreateDeploymentStrategyType}
		c := plain.NewCluster(t, plainDeployment(replicas, recreate))
		c.Settle()

		c.AfterEachWrite = func(plan.Action) {
			if releases := len(c.Pods().ByImage()); releases > 1 {
				t.Fatalf("pods of %d releases exist together", releases)
			}
		}

		for _, image := range plain.DrawReleases(t) {
			c.SetImage(image)
			c.RunWithFaults()
		}
		c.Settle()
		c.WantPods(replicas, "web:final")
	})
}

func plainDeployment(replicas int, strategy appsv1.DeploymentStrategy) *appsv1.Deployment {
	return &appsv1.Deployment{ObjectMeta: plain.Web, Spec: appsv1.DeploymentSpec{
		Replicas: new(int32(replicas)),
		Strategy: strategy,
		Selector: plain.Selector,
		Template: plain.Template,
	}}
}

func inPods(maxSurge, maxUnavailable int) appsv1.DeploymentStrategy {
	return appsv1.DeploymentStrategy{RollingUpdate: &appsv1.RollingUpdateDeployment{
		MaxSurge:       new(intstr.FromInt(maxSurge)),
		MaxUnavailable: new(intstr.FromInt(maxUnavailable)),
	}}
}

func inPercent(maxSurge, maxUnavailable int) appsv1.DeploymentStrategy {
	return appsv1.DeploymentStrategy{RollingUpdate: &appsv1.RollingUpdateDeployment{
		MaxSurge:       new(intstr.FromString(fmt.Sprint(maxSurge, "%"))),
		MaxUnavailable: new(intstr.FromString(fmt.Sprint(maxUnavailable, "%"))),
	}}
}
