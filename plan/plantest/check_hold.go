package plantest

import (
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/workloads"
	"github.com/kubeplan/kubeplan/statefulset"
)

// withHoldPrecondition makes a plan fail if it could delete a pod whose hold the cache does not
// show yet. Strict cannot demand that: it draws holds, also for tests that never use the policy.
func (s Subject) withHoldPrecondition() Subject {
	s.Kind = around(s.Kind, func(policy any, kind workloads.Kind) planFunc {
		if kind.Name != "StatefulSet" {
			return kind.Plan
		}
		return func(workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
			shown := workload // a wrapper may set the policy in an annotation
			ofHost := observed.Intercept
			observed.Intercept = func(workload plan.Object, observed workloads.Observed, next planFunc) (workloads.Result, error) {
				shown = workload
				if ofHost != nil {
					return ofHost(workload, observed, next)
				}
				return next(workload, observed)
			}
			result, err := kind.Plan(workload, observed)
			if err != nil || result.Empty() {
				return result, err
			}
			if policy, _ := annotatedPolicy(kind.Name, policy, shown).(statefulset.Policy); policy.Hold == "" {
				return result, nil
			}
			return result, guarantee("Hold", checkPreconditions(result, observed))
		}
	})
	return s
}

func checkPreconditions(result workloads.Result, observed workloads.Observed) error {
	for _, action := range result.Actions {
		deletion, deletes := action.(plan.Delete)
		isActiveTarget := func(pod plan.Object) bool { return plan.Targets(pod, action) && isActive(pod.(*corev1.Pod)) }
		if deletes && deletion.ResourceVersion == "" && slices.ContainsFunc(observed.List("Pod"), isActiveTarget) {
			return fmt.Errorf("%q can delete a pod that has just got its hold: set Delete.ResourceVersion to that of the pod", action)
		}
	}
	return nil
}
