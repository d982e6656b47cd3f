package rollout_test

import (
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/rollout"
)

// The error names the field and has the words of the API server.
func TestInvalid(t *testing.T) {
	for _, test := range []struct {
		want   string
		d      *appsv1.Deployment
		policy rollout.Policy
	}{
		{want: "deployment: Required value"},
		{want: "metadata.name: Required value: name or generateName is required", d: web(1, func(d *appsv1.Deployment) {
			d.Name = ""
		})},
		{want: "spec.replicas: Invalid value: -1: must be greater than or equal to 0", d: web(-1)},
		{want: "spec.selector: Required value", d: web(1, func(d *appsv1.Deployment) { d.Spec.Selector = nil })},
		{want: "spec.template.metadata.labels: Invalid value: null: `selector` does not match template `labels`", d: web(1, func(d *appsv1.Deployment) {
			d.Spec.Template.Labels = nil
		})},
		{want: `spec.template.spec.restartPolicy: Unsupported value: "Never": supported values: "Always"`, d: web(1, func(d *appsv1.Deployment) {
			d.Spec.Template.Spec.RestartPolicy = corev1.RestartPolicyNever
		})},
		{want: `spec.strategy.type: Unsupported value: "Blue": supported values: "Recreate", "RollingUpdate"`, d: web(1, func(d *appsv1.Deployment) {
			d.Spec.Strategy.Type = "Blue"
		})},
		{want: "spec.strategy.rollingUpdate: Forbidden: may not be specified when strategy `type` is 'Recreate'", d: web(1, func(d *appsv1.Deployment) {
			d.Spec.Strategy.Type = appsv1.RecreateDeploymentStrategyType
		})},
		{want: "spec.strategy.rollingUpdate.maxUnavailable: Invalid value: \"0\": may not be 0 when `maxSurge` is 0", d: web(1, limits(0, 0))},
		{want: "spec.strategy.rollingUpdate.maxUnavailable: Invalid value: \"0%\": may not be 0 when `maxSurge` is 0", d: web(1, limits("0%", "0%"))},
		{want: "spec.strategy.rollingUpdate.maxSurge: Invalid value: -1: must be greater than or equal to 0", d: web(1, limits(-1, 1))},
		{want: `spec.strategy.rollingUpdate.maxUnavailable: Invalid value: "101%": must not be greater than 100%`, d: web(1, limits(1, "101%"))},
		{want: `spec.strategy.rollingUpdate.maxUnavailable: Invalid value: "half": a valid percent string must be`, d: web(1, limits(1, "half"))},
		{want: "spec.minReadySeconds: Invalid value: -1: must be greater than or equal to 0", d: web(1, func(d *appsv1.Deployment) {
			d.Spec.MinReadySeconds = -1
		})},
		{want: "spec.revisionHistoryLimit: Invalid value: -1: must be greater than or equal to 0", d: web(1, func(d *appsv1.Deployment) {
			d.Spec.RevisionHistoryLimit = new(int32(-1))
		})},
		{want: "spec.progressDeadlineSeconds: Invalid value: 600: must be greater than minReadySeconds", d: web(1, func(d *appsv1.Deployment) {
			d.Spec.MinReadySeconds = 600
		})},
		{want: "spec.progressDeadlineSeconds: Invalid value: 10: must be greater than minReadySeconds", d: web(1, withDeadline(10), func(d *appsv1.Deployment) {
			d.Spec.MinReadySeconds = 10
		})},
	} {
		t.Run(test.want, func(t *testing.T) {
			result, err := rollout.Plan(test.d, rollout.Observed{Now: now}, test.policy)
			if err == nil || !strings.Contains(err.Error(), test.want) {
				t.Errorf("got %v", err)
			}
			if len(result.Actions) > 0 {
				t.Errorf("a plan comes with the error: %v", result.Actions)
			}
		})
	}
}
