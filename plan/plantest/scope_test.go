package plantest_test

import (
	"fmt"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/plantest"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// showing returns a wrapper that shows the planner a changed copy of the workload.
func showing(changes ...func(plan.Object)) func(workloads.Kind) workloads.Kind {
	return func(kind workloads.Kind) workloads.Kind {
		planner := kind.Plan
		kind.Plan = func(workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
			shown := generic.DeepCopy(workload)
			for _, change := range changes {
				change(shown)
			}
			return planner(shown, observed)
		}
		return kind
	}
}

func changeTemplate(workload plan.Object) {
	delete(workload.GetAnnotations(), appsv1.DeprecatedTemplateGeneration)
	addSidecar(workloads.Template(workload))
}

// templateScope follows the manual for a wrapper that changes the pod template and a limit.
func templateScope(builtIn plantest.Subject, changeLimit func(plan.Object)) plantest.Scope {
	scope := plantest.WrapperScope(builtIn, showing(changeTemplate, changeLimit))
	scope.Step = plantest.Wrap(builtIn, showing(changeTemplate)).Step
	return scope
}

// maxUnavailableOf returns nil if the workload does not set that field.
func maxUnavailableOf(workload plan.Object) *intstr.IntOrString {
	switch w := workload.(type) {
	case *appsv1.Deployment:
		return generic.Deref(w.Spec.Strategy.RollingUpdate, appsv1.RollingUpdateDeployment{}).MaxUnavailable
	case *appsv1.DaemonSet:
		return generic.Deref(w.Spec.UpdateStrategy.RollingUpdate, appsv1.RollingUpdateDaemonSet{}).MaxUnavailable
	case *appsv1.StatefulSet:
		return generic.Deref(w.Spec.UpdateStrategy.RollingUpdate, appsv1.RollingUpdateStatefulSetStrategy{}).MaxUnavailable
	}
	return nil
}

func TestRecipesWithAChangedTemplate(t *testing.T) {
	withFewerChecks(t, 10)
	lowerLimit := func(workload plan.Object) {
		if limit := maxUnavailableOf(workload); limit != nil {
			limit.IntVal = min(1, limit.IntVal)
		}
	}
	for _, builtIn := range builtIns() {
		t.Run(builtIn.Kind(nil).Name, func(t *testing.T) {
			scope := templateScope(builtIn, lowerLimit)
			plantest.Check(t, scope)

			// Few snapshots make a Step fail that reads the stored template.
			if failure := failureOf(ruleOf(scope.Subject, "every subset is safe"), 100); failure != "" {
				t.Error(failure)
			}
		})
	}
}

func TestRecipesFindARaisedLimitBesideAChangedTemplate(t *testing.T) {
	raiseLimit := func(workload plan.Object) { *maxUnavailableOf(workload) = intstr.FromString("100%") }
	for _, builtIn := range []plantest.Subject{plantest.Deployments(), plantest.DaemonSets(), parallel} {
		scope := templateScope(builtIn, raiseLimit)
		scope.Defaults(scope.Start[0]) // sets maxUnavailable
		scope.Edits = []plantest.Edit{{
			Command: "set the image to web:2",
			Object:  plan.RefTo(scope.Start[0]),
			Change:  func(workload plan.Object) { workloads.Template(workload).Spec.Containers[0].Image = "web:2" },
		}}
		scope.Faults, scope.Budget = nil, plantest.Budget{Edits: 1}
		_, found := plantest.Explore(scope, 10_000)
		if want := "guarantee MaxUnavailable"; found == nil || !strings.Contains(found.Script, want) {
			t.Errorf("%s: got %v, want %q", builtIn.Kind(nil).Name, found, want)
		}
	}
}

func TestExampleOfCheckFindsAMutantWithAWrongSize(t *testing.T) {
	for _, size := range []int{1, 3} {
		scope := atMostTwoScope(asWrapper(showingSpec(fmt.Sprint("replicas: ", size))))
		scope.Budget = plantest.Budget{}
		_, found := plantest.Explore(scope, 10_000)
		if want := fmt.Sprint(size, " pods are active"); found == nil || !strings.Contains(found.Script, want) {
			t.Errorf("got %v, want %q", found, want)
		}
	}
}
