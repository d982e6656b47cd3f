package job_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/job"
	"github.com/kubeplan/kubeplan/plan"
)

func TestWaits(t *testing.T) {
	terminatingNamespace := []plan.Undone{{
		Action:  plan.Create{Object: pod("train-12345")},
		Refusal: &metav1.Status{Details: &metav1.StatusDetails{Causes: []metav1.StatusCause{{Type: corev1.NamespaceTerminatingCause}}}},
	}}
	for _, tt := range []struct {
		name   string
		job    *batchv1.Job
		pods   []*corev1.Pod
		undone []plan.Undone
		want   []string
		wake   time.Time
	}{
		{name: "pods are active", job: train(), pods: []*corev1.Pod{pod("a", ready), pod("b", ready)},
			want: []string{"PodFinished: 0 of 3 completions are reached, and 2 pods are active"}},
		{name: "a pod cannot start", job: train(queue(1)), pods: []*corev1.Pod{pod("a", func(p *corev1.Pod) {
			p.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodScheduled, Status: corev1.ConditionFalse, Message: "0/3 nodes are available"}}
		})}, want: []string{"PodFinished: 0 pods have succeeded, and 1 pod is active: pod a cannot be scheduled: 0/3 nodes are available"}},
		{name: "the deadline of an active Job", job: train(deadline(3601)), pods: []*corev1.Pod{pod("a", ready), pod("b", ready)},
			want: []string{"PodFinished: 0 of 3 completions are reached, and 2 pods are active"}, wake: now.Add(time.Second)},
		{name: "a pod has failed", job: train(desires(1, 1)), pods: []*corev1.Pod{pod("a", exits(1, 4*time.Second))},
			want: []string{"Backoff until 12:00:06: 1 pod is missing, and the last one failed"}, wake: now.Add(6 * time.Second)},
		{name: "one of two indexes has failed", job: train(indexed(2, 2), perIndex(5)), pods: []*corev1.Pod{pod("a", at(0), exits(1, time.Second))},
			want: []string{"Backoff until 12:00:09: 1 of 2 missing pods wait for the backoff of their index"}, wake: now.Add(9 * time.Second)},
		{name: "the namespace is being deleted", job: train(desires(1, 1)), undone: terminatingNamespace,
			want: []string{"Namespace: 1 pod is missing, and the namespace is being deleted"}},
		{name: "a pod is replaced once it has failed", job: train(desires(1, 1), onlyFailed), pods: []*corev1.Pod{pod("a", terminating)},
			want: []string{"PodGone: 1 pod is being deleted, and a pod is replaced only once it has failed"}},
		{name: "pods are removed before the end", job: train(has(batchv1.JobFailureTarget)), pods: []*corev1.Pod{pod("a", terminating, withoutFinalizer)},
			want: []string{"PodGone: 1 pod is being deleted: as before"}},
		{name: "the Job is suspended", job: train(suspended), want: []string{"Person: resume Job default/train to go on: spec.suspend is true"}},
		{name: "parallelism is 0", job: train(desires(3, 0)),
			want: []string{"Person: raise spec.parallelism of Job default/train to go on: it is 0"}},
		{name: "the Job has another manager", job: train(func(j *batchv1.Job) { j.Spec.ManagedBy = new("example.com/queue") }),
			want: []string{"JobFinished: the Job is managed by example.com/queue"}},
		{name: "the Job is being deleted", job: train(beingDeleted), want: []string{"Deletion: the Job is being deleted"}},
		{name: "the finished Job is kept", job: train(has(batchv1.JobFailureTarget, batchv1.JobFailed), ttl(90)),
			want: []string{"Expiry until 12:00:30: the finished Job is kept for 90 s"}, wake: now.Add(30 * time.Second)},
		{name: "nobody knows when the Job finished", job: train(ttl(90), func(j *batchv1.Job) {
			j.Status.Conditions = []batchv1.JobCondition{{Type: batchv1.JobFailed, Status: corev1.ConditionTrue}}
		}), want: []string{"Person: delete Job train to go on: its status does not tell when it finished [train]"}},
		{name: "the Job has finished", job: train(has(batchv1.JobSuccessCriteriaMet, batchv1.JobComplete))},
	} {
		t.Run(tt.name, func(t *testing.T) {
			result := mustPlan(t, tt.job, job.Observed{Pods: tt.pods, Undone: tt.undone}, job.Policy{})
			if diff := cmp.Diff(tt.want, waits(result)); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
			if !result.Wake.Equal(tt.wake) {
				t.Errorf("wake at %s, want %s", result.Wake, tt.wake)
			}
		})
	}
}
