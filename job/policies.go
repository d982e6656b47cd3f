package job

import (
	"cmp"
	"fmt"
	"slices"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/planner/indexset"
)

// failJobMessage says which failed pod fails the whole Job, by a rule of podFailurePolicy with the
// action FailJob.
func failJobMessage(j job, found observedPods) string {
	for _, p := range found.uncounted {
		if !p.failed {
			continue
		}
		if action, message := matchFailurePolicy(j, p); action == batchv1.PodFailurePolicyActionFailJob {
			return message
		}
	}
	return ""
}

// isIgnored reports whether podFailurePolicy says that the failure of a pod does not count.
func isIgnored(j job, p pod) bool {
	action, _ := matchFailurePolicy(j, p)
	return action == batchv1.PodFailurePolicyActionIgnore
}

// matchFailurePolicy returns the action of the first rule of podFailurePolicy that a failed pod
// matches, and how the pod matches. The default is Count.
func matchFailurePolicy(j job, p pod) (action batchv1.PodFailurePolicyAction, message string) {
	if j.Spec.PodFailurePolicy == nil {
		return batchv1.PodFailurePolicyActionCount, ""
	}
	for i, rule := range j.Spec.PodFailurePolicy.Rules {
		match := ""
		if rule.OnExitCodes != nil {
			match = matchExitCodes(p, rule.OnExitCodes)
		} else {
			match = matchConditions(p, rule.OnPodConditions)
		}
		if match != "" {
			return rule.Action, fmt.Sprintf("%s matching %s rule at index %d", match, rule.Action, i)
		}
	}
	return batchv1.PodFailurePolicyActionCount, ""
}

func matchExitCodes(p pod, codes *batchv1.PodFailurePolicyOnExitCodesRequirement) string {
	for _, c := range slices.Concat(p.Status.ContainerStatuses, p.Status.InitContainerStatuses) {
		if c.State.Terminated == nil || c.State.Terminated.ExitCode == 0 || codes.ContainerName != nil && *codes.ContainerName != c.Name {
			continue
		}
		isListed := slices.Contains(codes.Values, c.State.Terminated.ExitCode)
		if isListed == (codes.Operator == batchv1.PodFailurePolicyOnExitCodesOpIn) {
			return fmt.Sprintf("Container %s for pod %s/%s failed with exit code %d", c.Name, p.Namespace, p.Name, c.State.Terminated.ExitCode)
		}
	}
	return ""
}

func matchConditions(p pod, patterns []batchv1.PodFailurePolicyOnPodConditionsPattern) string {
	for _, c := range p.Status.Conditions {
		if slices.ContainsFunc(patterns, func(pattern batchv1.PodFailurePolicyOnPodConditionsPattern) bool {
			return pattern.Type == c.Type && cmp.Or(pattern.Status, corev1.ConditionTrue) == c.Status
		}) {
			return fmt.Sprintf("Pod %s/%s has condition %s", p.Namespace, p.Name, c.Type)
		}
	}
	return ""
}

// successPolicyMessage says which rule of successPolicy the completed indexes meet. A rule requires
// all of its succeededIndexes, or succeededCount of its succeededIndexes, or succeededCount of all
// indexes.
func successPolicyMessage(j job, completed indexset.Set) string {
	if j.Spec.SuccessPolicy == nil || len(completed) == 0 {
		return ""
	}
	for i, rule := range j.Spec.SuccessPolicy.Rules {
		reached, required := completed.Size(), 0
		if rule.SucceededIndexes != nil {
			asked, _ := indexset.Parse(*rule.SucceededIndexes, int(*j.Spec.Completions))
			if required = asked.Size(); required == 0 {
				continue
			}
			reached = completed.Size() + asked.Size() - completed.Union(asked).Size() // the indexes in both sets
		}
		if rule.SucceededCount != nil {
			required = int(*rule.SucceededCount)
		}
		if reached >= required {
			return fmt.Sprintf("Matched rules at index %d", i)
		}
	}
	return ""
}
