package plantest_test

import (
	"fmt"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/plantest"
)

// This file tests the advice of the manual and of Subject.Step for a limit of the user's own.

// withOwnLimit borrows the built-in bounds.
func withOwnLimit(builtIn plantest.Subject, setLimit func(plan.Object)) plantest.Subject {
	bounds := builtIn.Step
	builtIn.Step = func(before, after plantest.Snapshot) error {
		if err := bounds(before, after); err != nil {
			return err
		}
		before.Workload = generic.DeepCopy(before.Workload)
		setLimit(before.Workload)
		if err := bounds(before, after); err != nil {
			return fmt.Errorf("the own limit is exceeded: %w", err)
		}
		return nil
	}
	return builtIn
}

// settingMaxUnavailable overwrites the field of each workload that has it.
func settingMaxUnavailable(pods int32) func(plan.Object) {
	return func(workload plan.Object) {
		if limit := maxUnavailableOf(workload); limit != nil && !isZero(limit) {
			*limit = intstr.FromInt32(pods)
		}
	}
}

func settingDaemonSurge(pods int32) func(plan.Object) {
	return func(workload plan.Object) {
		rolling := workload.(*appsv1.DaemonSet).Spec.UpdateStrategy.RollingUpdate
		if rolling != nil && rolling.MaxSurge != nil && !isZero(rolling.MaxSurge) {
			*rolling.MaxSurge = intstr.FromInt32(pods)
		}
	}
}

func settingParallelism(pods int32) func(plan.Object) {
	return func(workload plan.Object) {
		if spec := &workload.(*batchv1.Job).Spec; generic.Deref(spec.Parallelism, 0) > 0 {
			spec.Parallelism = &pods
		}
	}
}

func isZero(limit *intstr.IntOrString) bool { return strings.TrimSuffix(limit.String(), "%") == "0" }

// Each wrapper overwrites the limit, so it would hide a rule that is set after WrapperScope.
func TestOwnLimitAndItsMutant(t *testing.T) {
	withFewerChecks(t, 10)
	daemonSets := plantest.DaemonSets()
	daemonSets.Start = append(daemonSets.Start, &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "node-3"}})
	for name, test := range map[string]struct {
		builtIn plantest.Subject
		start   string
		setting func(pods int32) func(plan.Object)
	}{
		"Job":                {plantest.Jobs(), "parallelism: 4, completions: 4", settingParallelism},
		"DaemonSet":          {daemonSets, rollingUpdateStrategy("maxUnavailable: 4"), settingMaxUnavailable},
		"DaemonSet, a surge": {daemonSets, rollingUpdateStrategy("maxUnavailable: 0, maxSurge: 4"), settingDaemonSurge},
		"Deployment":         {plantest.Deployments(), "replicas: 4, " + rollingStrategy("maxUnavailable: 4"), settingMaxUnavailable},
		"StatefulSet":        {parallel, "replicas: 4, " + rollingUpdateStrategy("maxUnavailable: 4"), settingMaxUnavailable},
	} {
		t.Run(name, func(t *testing.T) {
			scopeOf := func(pods int32) plantest.Scope {
				scope := plantest.WrapperScope(withOwnLimit(test.builtIn, test.setting(2)), showing(test.setting(pods)))
				setSpec(scope.Start[0], test.start)
				return scope
			}
			correct := scopeOf(2)
			plantest.CheckHistories(t, correct)
			if failure := failureOf(ruleOf(correct.Subject, "every subset is safe"), 100); failure != "" {
				t.Error(failure)
			}
			if failure := failureOf(plantest.Histories(scopeOf(3)), 500); !strings.Contains(failure, "the own limit is exceeded") {
				t.Errorf("a limit that is one too high: got %q", failure)
			}
		})
	}
}
