package wrappertest

import (
	"os"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/util/yaml"

	"github.com/kubeplan/kubeplan/plan/plantest"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// This is the test of surge_test.go, with a manifest in place of the built-in workload.
func TestOwnManifest(t *testing.T) { plantest.Check(t, manifestScope(t, smallSurge)) }

func manifestScope(t testing.TB, wrapper func(workloads.Kind) workloads.Kind) plantest.Scope {
	manifest, err := os.ReadFile("testdata/cart.yaml")
	if err != nil {
		t.Fatal(err)
	}
	cart := &appsv1.Deployment{}
	if err := yaml.UnmarshalStrict(manifest, cart); err != nil {
		t.Fatal(err)
	}
	builtIn := plantest.Deployments()
	cart.Namespace, cart.Name = "default", builtIn.Start[0].GetName()
	builtIn.Start[0] = cart
	builtIn.Step = withOneMorePod(builtIn.Step)
	return plantest.BoundedScope(builtIn, wrapper)
}
