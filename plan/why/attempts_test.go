package why_test

import (
	"testing"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/snapshot"
	"github.com/kubeplan/kubeplan/plan/why"
)

// The Job of a failed pod decides whether a person has to act.
func TestFailedAttempt(t *testing.T) {
	start := metav1.Date(2026, 1, 1, 12, 0, 0, 0, time.UTC)
	end := metav1.NewTime(start.Add(5 * time.Minute))
	oncePerIndex := func(job *batchv1.Job) {
		job.Spec.CompletionMode = new(batchv1.IndexedCompletion)
		job.Spec.Completions = new(int32(2))
		job.Spec.BackoffLimitPerIndex = new(int32(0))
	}
	for name, tt := range map[string]struct {
		phase     corev1.PodPhase
		retries   int32
		since     time.Duration
		completed *metav1.Time
		edit      func(*batchv1.Job)
		want      why.State
	}{
		"the pod is stopping":   {phase: corev1.PodRunning, retries: 6, since: 20 * time.Second, want: why.OnItsWay},
		"the pod does not stop": {phase: corev1.PodRunning, retries: 6, since: time.Hour, want: why.Stuck},
		"the last attempt":      {phase: corev1.PodRunning, since: 20 * time.Second, want: why.Stuck},
		"the Job is complete":   {phase: corev1.PodFailed, retries: 6, since: time.Hour, completed: &end, want: why.Done},
		"another Job of that name is complete": {
			phase: corev1.PodFailed, retries: 6, since: time.Hour, completed: &end, want: why.Stuck,
			edit: func(job *batchv1.Job) { job.UID = "another" },
		},
		"the Job tries again": {phase: corev1.PodFailed, retries: 6, since: time.Second, want: why.OnItsWay},
		"the exit code fails the Job": {
			phase: corev1.PodRunning, retries: 6, since: 20 * time.Second, want: why.Stuck,
			edit: func(job *batchv1.Job) {
				codes := &batchv1.PodFailurePolicyOnExitCodesRequirement{Operator: "In", Values: []int32{1}}
				rules := []batchv1.PodFailurePolicyRule{{Action: "FailJob", OnExitCodes: codes}}
				job.Spec.PodFailurePolicy = &batchv1.PodFailurePolicy{Rules: rules}
			},
		},
		"the last attempt of an index": {phase: corev1.PodRunning, retries: 6, since: 20 * time.Second, edit: oncePerIndex, want: why.Stuck},
		"the index has failed": {
			phase: corev1.PodFailed, retries: 6, since: time.Second, want: why.Stuck,
			edit: func(job *batchv1.Job) {
				oncePerIndex(job)
				job.Status.FailedIndexes = new("0")
			},
		},
	} {
		spec := corev1.PodSpec{RestartPolicy: corev1.RestartPolicyNever, NodeName: "n1"}
		spec.Containers = []corev1.Container{{Name: "app", Image: "app"}}
		job := &batchv1.Job{
			ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "task", UID: "task", CreationTimestamp: start},
			Spec:       batchv1.JobSpec{BackoffLimit: &tt.retries, Template: corev1.PodTemplateSpec{Spec: spec}},
			Status:     batchv1.JobStatus{CompletionTime: tt.completed},
		}
		pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "task-1", UID: "task-1", CreationTimestamp: start}, Spec: spec}
		pod.OwnerReferences = append(pod.OwnerReferences, *metav1.NewControllerRef(job, batchv1.SchemeGroupVersion.WithKind("Job")))
		failed := corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{ExitCode: 1, StartedAt: start, FinishedAt: end}}
		pod.Status = corev1.PodStatus{Phase: tt.phase, ContainerStatuses: []corev1.ContainerStatus{{Name: "app", State: failed}}}
		if tt.edit != nil {
			tt.edit(job)
		}
		if answer := why.Explain(snapshot.New(end.Add(tt.since), job, pod), plan.RefTo(pod)); answer.State != tt.want {
			t.Errorf("%s: want %v, got %v", name, tt.want, answer)
		}
	}
}
