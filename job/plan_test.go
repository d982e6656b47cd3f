package job_test

import (
	"testing"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/job"
	"github.com/kubeplan/kubeplan/plan"
)

func TestPlan(t *testing.T) {
	denied := &metav1.Status{Reason: metav1.StatusReasonForbidden, Message: "denied by a webhook"}
	refusedAdoption := plan.Undone{Action: plan.Update{Before: pod("a", orphan), After: pod("a")}, Refusal: denied}
	refusedRemoval := plan.Undone{Action: plan.Update{Before: pod("a"), After: pod("a", withoutFinalizer)}, Refusal: denied}
	conflict := plan.Undone{Action: plan.Update{Before: pod("a"), After: pod("a", withoutFinalizer)}}
	refusedCreation := plan.Undone{Action: plan.Create{Object: pod("train-0-12345", at(0))}, Refusal: denied}
	announcedFailure, announcedSuccess := has(batchv1.JobFailureTarget), has(batchv1.JobSuccessCriteriaMet)
	lastPod := []*corev1.Pod{pod("b", terminating, withoutFinalizer)}
	for _, tt := range []struct {
		name   string
		job    *batchv1.Job
		pods   []*corev1.Pod
		undone []plan.Undone
		policy job.Policy
		want   []string
	}{
		{name: "a new Job starts parallelism pods", job: train(), want: []string{create, create}},
		{name: "no more pods than completions that are missing", job: train(counted(2, 0)), want: []string{create}},
		{name: "a pod that succeeded is a completion before it is counted", job: train(counted(1, 0)), pods: []*corev1.Pod{pod("a", succeeded)}, want: []string{create}},
		{name: "enough pods are active", job: train(), pods: []*corev1.Pod{pod("a"), pod("b")}},
		{name: "no more pods than the burst", job: train(), policy: job.Policy{Burst: 1}, want: []string{create}},
		{name: "parallelism 0 pauses the Job", job: train(desires(3, 0))},
		{name: "completions and parallelism default to 1", job: train(func(j *batchv1.Job) { j.Spec.Completions, j.Spec.Parallelism = nil, nil }), want: []string{create}},
		{name: "pods of other namespaces, owners and earlier Jobs do not matter", job: train(desires(1, 1)), pods: []*corev1.Pod{
			pod("a", func(p *corev1.Pod) { p.Namespace = "other" }),
			pod("b", func(p *corev1.Pod) { p.OwnerReferences[0].Kind = "ReplicaSet" }),
			pod("c", func(p *corev1.Pod) { p.OwnerReferences[0].UID = "earlier" }),
		}, want: []string{create}},

		{name: "a surplus pod first loses its finalizer, the pod that has come least far", job: train(desires(3, 1)),
			pods: []*corev1.Pod{pod("a"), pod("b", ready)}, want: []string{changeFinalizers("a")}},
		{name: "then the pod is deleted, even if it has come further since", job: train(desires(3, 1)),
			pods: []*corev1.Pod{pod("a", ready, withoutFinalizer), pod("b")}, want: []string{remove("a")}},
		{name: "surplus pods are removed in bursts", job: train(desires(3, 0)), pods: []*corev1.Pod{pod("a"), pod("b", withoutFinalizer)},
			policy: job.Policy{Burst: 1}, want: []string{remove("b")}},
		{name: "a pod gets its finalizer back if it is desired again", job: train(), pods: []*corev1.Pod{pod("a", withoutFinalizer), pod("b")},
			want: []string{changeFinalizers("a")}},
		{name: "in bursts, too", job: train(), pods: []*corev1.Pod{pod("a", withoutFinalizer), pod("b", withoutFinalizer)}, policy: job.Policy{Burst: 1},
			want: []string{changeFinalizers("a")}},

		{name: "a terminating pod is replaced at once", job: train(desires(3, 1), counted(0, 1)),
			pods: []*corev1.Pod{pod("a", terminating, withoutFinalizer)}, want: []string{create}},
		{name: "with podReplacementPolicy Failed only once it has failed", job: train(desires(3, 1), onlyFailed), pods: []*corev1.Pod{pod("a", terminating)}},
		{name: "which is the default with a podFailurePolicy", job: train(desires(3, 1), failurePolicy(batchv1.PodFailurePolicyActionCount, 1)),
			pods: []*corev1.Pod{pod("a", terminating)}},

		{name: "without completions parallelism pods start", job: train(queue(2)), want: []string{create, create}},
		{name: "and none after the first success", job: train(queue(2), counted(1, 0)), pods: []*corev1.Pod{pod("a")}},
		{name: "but the active pods go on", job: train(queue(1), counted(1, 0)), pods: []*corev1.Pod{pod("a"), pod("b")}},

		{name: "the lowest indexes start first", job: train(indexed(5, 2)), want: []string{createAt(0), createAt(1)}},
		{name: "completed and active indexes do not start", job: train(indexed(5, 3), completed("0,2", 2)),
			pods: []*corev1.Pod{pod("a", at(1))}, want: []string{createAt(3), createAt(4)}},
		{name: "nor does an index that is completed but not counted", job: train(indexed(2, 1)), pods: []*corev1.Pod{pod("a", at(0), succeeded)}, want: []string{createAt(1)}},
		{name: "nor the index of a terminating pod with podReplacementPolicy Failed", job: train(indexed(2, 2), onlyFailed),
			pods: []*corev1.Pod{pod("a", at(0), terminating)}, want: []string{createAt(1)}},
		{name: "nor a failed index", job: train(indexed(2, 2), perIndex(0), func(j *batchv1.Job) { j.Status.FailedIndexes = new("0") }), want: []string{createAt(1)}},
		{name: "of two pods at an index the one that has come furthest stays", job: train(indexed(2, 2)), pods: []*corev1.Pod{pod("a", at(0), ready), pod("b", at(0))},
			want: []string{changeFinalizers("b")}},
		{name: "pods without a valid index are removed", job: train(indexed(2, 2)),
			pods: []*corev1.Pod{pod("a"), pod("b", at(2)), pod("c", at(1))}, want: []string{changeFinalizers("a"), changeFinalizers("b")}},

		{name: "orphans are adopted, and the next plan counts them", job: train(), pods: []*corev1.Pod{pod("a", orphan, withoutFinalizer)},
			want: []string{"update Pod default/a: metadata.finalizers, metadata.ownerReferences +Job/train"}},
		{name: "a pod that no longer matches is released and replaced", job: train(desires(1, 1)), pods: []*corev1.Pod{pod("a", relabeled)},
			want: []string{create, "update Pod default/a: metadata.finalizers, metadata.ownerReferences -Job/train"}},
		{name: "unless it is being deleted", job: train(desires(1, 1)), pods: []*corev1.Pod{pod("a", relabeled, terminating)}, want: []string{create, changeFinalizers("a")}},

		{name: "a suspended Job removes its pods", job: train(suspended), pods: []*corev1.Pod{pod("a"), pod("b", withoutFinalizer)},
			want: []string{remove("b"), changeFinalizers("a")}},
		{name: "and starts none", job: train(suspended)},
		{name: "a Job that is being deleted leaves its pods to the garbage collector", job: train(beingDeleted), pods: []*corev1.Pod{pod("a"), pod("b", relabeled)},
			want: []string{changeFinalizers("a")}},
		{name: "but lets go of the pods that are counted", job: train(beingDeleted, listed(nil, []types.UID{"a"})), pods: []*corev1.Pod{pod("a", terminating)},
			want: []string{changeFinalizers("a")}},
		{name: "in bursts", job: train(beingDeleted), pods: []*corev1.Pod{pod("a"), pod("b"), pod("c")}, policy: job.Policy{Burst: 2},
			want: []string{changeFinalizers("a"), changeFinalizers("b")}},
		{name: "and the pod that cannot be changed comes last", job: train(beingDeleted), pods: []*corev1.Pod{pod("a"), pod("b")}, undone: []plan.Undone{refusedRemoval},
			policy: job.Policy{Burst: 1}, want: []string{changeFinalizers("b")}},
		{name: "the Job of another manager is left alone", job: train(func(j *batchv1.Job) { j.Spec.ManagedBy = new("example.com/queue") }), pods: []*corev1.Pod{pod("a", failed)}},
		{name: "managedBy may name the controller of Kubernetes", job: train(func(j *batchv1.Job) { j.Spec.ManagedBy = new(batchv1.JobControllerName) }), want: []string{create, create}},

		{name: "no pod is removed before the end is announced", job: train(deadline(60)), pods: []*corev1.Pod{pod("a"), pod("b", withoutFinalizer)}},
		{name: "a Job that fails first lists its active pods as failed", job: train(announcedFailure), pods: []*corev1.Pod{pod("a")}},
		{name: "then it removes them", job: train(announcedFailure, listed(nil, []types.UID{"a"})), pods: []*corev1.Pod{pod("a")}, want: []string{changeFinalizers("a")}},
		{name: "a Job that succeeds early removes its active pods at once", job: train(announcedSuccess), pods: []*corev1.Pod{pod("a"), pod("b", withoutFinalizer)},
			want: []string{remove("b"), changeFinalizers("a")}},

		{name: "a finished Job lets go of all pods", job: train(announcedFailure, has(batchv1.JobFailed)), pods: []*corev1.Pod{pod("a", failed)}, want: []string{changeFinalizers("a")}},
		{name: "also if they no longer match", job: train(announcedFailure, has(batchv1.JobFailed)), pods: []*corev1.Pod{pod("a", relabeled, terminating)},
			want: []string{changeFinalizers("a")}},
		{name: "a finished Job stays", job: train(announcedSuccess, has(batchv1.JobComplete))},
		{name: "until ttlSecondsAfterFinished is over", job: train(announcedSuccess, has(batchv1.JobComplete), ttl(61))},
		{name: "and is then deleted", job: train(announcedSuccess, has(batchv1.JobComplete), ttl(60)), want: []string{"delete Job default/train (Foreground)"}},
		{name: "whoever manages it", job: train(announcedFailure, has(batchv1.JobFailed), ttl(0), func(j *batchv1.Job) { j.Spec.ManagedBy = new("example.com/queue") }),
			want: []string{"delete Job default/train (Foreground)"}},
		{name: "but not twice", job: train(announcedSuccess, has(batchv1.JobComplete), ttl(0), beingDeleted)},

		{name: "pods are created although an adoption is refused", job: train(desires(1, 1)), pods: []*corev1.Pod{pod("a", orphan)}, undone: []plan.Undone{refusedAdoption},
			want: []string{create}},
		{
			name:   "the Job waits for the adoption of a success that it has not counted",
			job:    train(desires(1, 1)),
			pods:   []*corev1.Pod{pod("a", orphan, succeeded)},
			undone: []plan.Undone{refusedAdoption},
			want:   []string{"update Pod default/a: metadata.ownerReferences +Job/train"},
		},
		{name: "the adoption is tried again when there is nothing else to do", job: train(desires(1, 1)), pods: []*corev1.Pod{pod("a", orphan), pod("b")},
			undone: []plan.Undone{refusedAdoption}, want: []string{adopt("a")}},
		{name: "also while the Job waits for its end", undone: []plan.Undone{refusedAdoption},
			job: train(announcedFailure, func(j *batchv1.Job) {
				j.Status = mustPlan(t, j, job.Observed{Pods: lastPod}, job.Policy{}).Status
			}),
			pods: append(lastPod, pod("a", orphan)), want: []string{adopt("a")}},
		{name: "other orphans are adopted", job: train(desires(1, 1)), pods: []*corev1.Pod{pod("a", orphan), pod("b", orphan)}, undone: []plan.Undone{refusedAdoption},
			want: []string{adopt("b")}},
		{name: "a pod that cannot be removed comes last", job: train(suspended), pods: []*corev1.Pod{pod("a"), pod("b")}, undone: []plan.Undone{refusedRemoval},
			policy: job.Policy{Burst: 1}, want: []string{changeFinalizers("b")}},
		{name: "a pod that somebody deletes meanwhile is still removed", job: train(suspended, onlyFailed), pods: []*corev1.Pod{pod("a", terminating)}, undone: []plan.Undone{conflict},
			want: []string{changeFinalizers("a")}},
		{name: "another pod keeps its finalizer until it has finished", job: train(suspended, onlyFailed), pods: []*corev1.Pod{pod("b", terminating)}, undone: []plan.Undone{conflict}},
		{name: "an index whose pod is refused comes last", job: train(indexed(3, 2)), undone: []plan.Undone{refusedCreation}, want: []string{createAt(1), createAt(2)}},
		{name: "but it is tried again", job: train(indexed(2, 2)), undone: []plan.Undone{refusedCreation}, want: []string{createAt(1), createAt(0)}},
		{name: "at once if the other indexes have to wait", job: train(indexed(2, 1), perIndex(3)), pods: []*corev1.Pod{pod("b", at(1), exits(1, 0))},
			undone: []plan.Undone{refusedCreation}, want: []string{createAt(0)}},
	} {
		t.Run(tt.name, func(t *testing.T) {
			expectWrites(t, mustPlan(t, tt.job, job.Observed{Pods: tt.pods, Undone: tt.undone}, tt.policy), tt.want)
		})
	}
}

// The pods of a kind of your own have this kind as their owner.
func TestOwner(t *testing.T) {
	errand := train(func(j *batchv1.Job) { j.TypeMeta = metav1.TypeMeta{APIVersion: "example.com/v1", Kind: "Errand"} })
	own := pod("b", func(p *corev1.Pod) { p.OwnerReferences[0].Kind = "Errand" })
	result := mustPlan(t, errand, job.Observed{Pods: []*corev1.Pod{pod("a"), own}}, job.Policy{})
	expectWrites(t, result, []string{create})
	created := result.Actions[0].(plan.Create)
	if ref := created.Object.GetOwnerReferences()[0]; ref.Kind != "Errand" || ref.APIVersion != "example.com/v1" {
		t.Errorf("the pod is owned by %+v", ref)
	}
}

// A pod whose Job is gone must not stay forever.
func TestCleanup(t *testing.T) {
	other := train(func(j *batchv1.Job) { j.Name, j.UID = "other", "other" })
	for _, tt := range []struct {
		name string
		pod  *corev1.Pod
		jobs []*batchv1.Job
		want []string
	}{
		{"its Job is gone", pod("a", terminating), []*batchv1.Job{other}, []string{changeFinalizers("a")}},
		{"its Job is gone, but nobody deletes it", pod("a"), []*batchv1.Job{other}, nil},
		{"its Job exists", pod("a", terminating), []*batchv1.Job{train()}, nil},
		{"it has no controller", pod("a", terminating, orphan), []*batchv1.Job{train()}, []string{changeFinalizers("a")}},
		{"it has no controller, and its Job is gone", pod("a", orphan), []*batchv1.Job{other}, []string{changeFinalizers("a")}},
		{"it has no controller, but its Job may adopt it", pod("a", orphan), []*batchv1.Job{train()}, nil},
		{"nothing tells its Job", pod("a", orphan, func(p *corev1.Pod) { p.Labels = nil }), nil, nil},
		{"it belongs to another kind", pod("a", terminating, func(p *corev1.Pod) { p.OwnerReferences[0].Kind = "Errand" }), nil, nil},
		{"it has no finalizer", pod("a", terminating, withoutFinalizer), nil, nil},
	} {
		t.Run(tt.name, func(t *testing.T) {
			result := job.Cleanup(tt.pod, metav1.TypeMeta{APIVersion: "batch/v1", Kind: "Job"}, tt.jobs)
			expectWrites(t, job.Result{Result: result}, tt.want)
		})
	}
}

// A pod keeps the version that its owner had then. Pods without a controller may belong to a Job
// that is about to adopt them.
func TestCleanupOfAnotherKind(t *testing.T) {
	errands := metav1.TypeMeta{APIVersion: "example.com/v1", Kind: "Errand"}
	for _, version := range []string{"example.com/v1", "example.com/v1beta1"} {
		own := pod("a", terminating, func(p *corev1.Pod) {
			p.OwnerReferences[0].APIVersion, p.OwnerReferences[0].Kind = version, "Errand"
		})
		expectWrites(t, job.Result{Result: job.Cleanup[*batchv1.Job](own, errands, nil)}, []string{changeFinalizers("a")})
	}
	expectWrites(t, job.Result{Result: job.Cleanup[*batchv1.Job](pod("b", orphan), errands, nil)}, nil)
}
