package job_test

import (
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/job"
)

func TestStatusCountsOnlyActivePodsAsReady(t *testing.T) {
	pods := []*corev1.Pod{pod("a", ready), pod("b", ready), pod("c"), pod("d", ready, terminating)}
	status := mustPlan(t, train(desires(4, 4), onlyFailed), job.Observed{Now: now, Pods: pods}, job.Policy{}).Status
	if status.Active != 3 || *status.Ready != 2 || *status.Terminating != 1 {
		t.Errorf("%d pods are active, %d ready and %d terminating, want 3, 2 and 1", status.Active, *status.Ready, *status.Terminating)
	}
}
