package job_test

import (
	"testing"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"pgregory.net/rapid"

	"github.com/kubeplan/kubeplan/internal/plannertest/plain"
	"github.com/kubeplan/kubeplan/plan"
)

// A Job runs at most parallelism pods at a time, and no more pods than it still needs for its
// completions, even while pods fail.
func TestPlainParallelismAndCompletions(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		parallelism := rapid.IntRange(1, 4).Draw(t, "parallelism")
		completions := rapid.IntRange(1, 10).Draw(t, "completions")
		modes := []batchv1.CompletionMode{batchv1.NonIndexedCompletion, batchv1.IndexedCompletion}
		mode := rapid.SampledFrom(modes).Draw(t, "completionMode")
		c := plain.NewCluster(t, plainJob(parallelism, completions, mode))

		c.AfterEachWrite = func(plan.Action) {
			active, succeeded := len(c.Pods().Active()), len(c.Pods().InPhase(corev1.PodSucceeded))
			if active > parallelism {
				t.Fatalf("%d pods are active, want at most %d", active, parallelism)
			}
			if active > completions-succeeded {
				t.Fatalf("%d pods are active, want at most %d - %d", active, completions, succeeded)
			}
		}

		for range rapid.IntRange(1, 5).Draw(t, "rounds") {
			c.RunWithFaults()
			c.FailSomePods()
		}
		c.Settle()
		if succeeded := len(c.Pods().InPhase(corev1.PodSucceeded)); succeeded != completions {
			t.Fatalf("%d pods have succeeded in the end, want %d", succeeded, completions)
		}
		if c.Workload().(*batchv1.Job).Status.CompletionTime == nil {
			t.Fatal("the Job is not complete")
		}
	})
}

func plainJob(parallelism, completions int, mode batchv1.CompletionMode) *batchv1.Job {
	template := plain.Template
	template.Spec.RestartPolicy = corev1.RestartPolicyNever
	return &batchv1.Job{ObjectMeta: plain.Web, Spec: batchv1.JobSpec{
		Parallelism:    new(int32(parallelism)),
		Completions:    new(int32(completions)),
		CompletionMode: &mode,
		BackoffLimit:   new(int32(100)), // more than the pods that can fail here
		Template:       template,
	}}
}
