package rollout_test

import (
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"pgregory.net/rapid"

	"github.com/kubeplan/kubeplan/plan/plantest"
	"github.com/kubeplan/kubeplan/rollout"
)

// podCounts are the pods of an unfinished rollout from v1 to v2.
type podCounts struct{ old, updated, ready, available, terminating int32 }

func drawPodCounts(t *rapid.T) (c podCounts) {
	count := func(least, most int32) int32 { return rapid.Int32Range(least, most).Draw(t, "count") }
	c.old, c.updated, c.terminating = count(2, 3), count(1, 2), count(0, 1)
	c.ready = count(1, 2)
	c.available = count(0, c.ready)
	return c
}

// The status of an unfinished rollout says what the documentation of Kubernetes demands. Progress is
// more new, ready or available pods, or fewer old pods. Without progress the rollout fails exactly
// at its deadline. A failure of any ReplicaSet is reported, and that of the new one comes first.
func TestStatusProperties(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		for range 10 {
			checkStatus(t, drawPodCounts(t), drawPodCounts(t))
		}
	})
}

func checkStatus(t *rapid.T, before, after podCounts) {
	age := plantest.Pick(t, "age of the last progress", minute, 10*minute-time.Second, 10*minute)
	policy := rollout.Policy{PodReplacementPolicy: plantest.Pick(t, "policy", "", rollout.TerminationComplete)}
	d := web(3, progressing("ReplicaSetUpdated", age), about("web-v2"))
	d.Status.Replicas, d.Status.UpdatedReplicas = before.old+before.updated, before.updated
	d.Status.ReadyReplicas, d.Status.AvailableReplicas = before.ready, before.available
	d.Status.TerminatingReplicas = &before.terminating
	old := set("v1 3/0/0", withPods(after.old), terminating(after.terminating))
	old.Status.ReadyReplicas, old.Status.AvailableReplicas = after.ready, after.available
	all, failure := sets(old, set("v2 2/0/0", withPods(after.updated))), ""
	for _, rs := range all {
		if rapid.Bool().Draw(t, "fails") {
			failure = "quota of " + rs.Name
			rs.Status.Conditions = []appsv1.ReplicaSetCondition{{
				Type: appsv1.ReplicaSetReplicaFailure, Status: corev1.ConditionTrue, Reason: "FailedCreate", Message: failure,
			}}
		}
	}
	result, err := rollout.Plan(d, rollout.Observed{Now: now, ReplicaSets: all}, policy)
	if err != nil {
		t.Fatal(err)
	}
	conditions := map[appsv1.DeploymentConditionType]appsv1.DeploymentCondition{}
	for _, c := range result.Status.Conditions {
		conditions[c.Type] = c
	}

	hasProgressed := after.old < before.old || after.updated > before.updated ||
		after.ready > before.ready || after.available > before.available ||
		policy.PodReplacementPolicy != "" && after.terminating < before.terminating
	reason, updated := "ReplicaSetUpdated", metav1.NewTime(now.Add(-age))
	if hasProgressed {
		updated.Time = now
	} else if age == 10*minute {
		reason, updated.Time = "ProgressDeadlineExceeded", now
	}
	if got := conditions[appsv1.DeploymentProgressing]; got.Reason != reason || !got.LastUpdateTime.Equal(&updated) {
		t.Fatalf("from %+v to %+v: %s at %s, want %s at %s", before, after, got.Reason, got.LastUpdateTime, reason, updated)
	}
	if got := conditions[appsv1.DeploymentReplicaFailure].Message; got != failure {
		t.Fatalf("ReplicaFailure says %q, want %q", got, failure)
	}
	if got := conditions[appsv1.DeploymentAvailable].Status; (got == corev1.ConditionTrue) != (after.available >= 2) {
		t.Fatalf("Available is %s with %d available pods, and 2 are needed", got, after.available)
	}
	status := result.Status
	got := podCounts{
		status.Replicas - status.UpdatedReplicas, status.UpdatedReplicas,
		status.ReadyReplicas, status.AvailableReplicas, *status.TerminatingReplicas,
	}
	if got != after || status.UnavailableReplicas != 5-after.available {
		t.Fatalf("the status counts %+v and %d unavailable pods, want %+v", got, status.UnavailableReplicas, after)
	}
}
