package plantest_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/internal/testsize"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/plantest"
)

// podEvents are what can happen to a pod of a Job. withFailurePolicy explains the exit codes.
var podEvents = map[string]func(*corev1.Pod){
	"succeeds":     exiting(0),
	"fails":        exiting(1),
	"is-ignored":   exiting(2),
	"fails-job":    exiting(3),
	"fails-index":  exiting(4),
	"is-deleted":   terminate,
	"is-evicted":   evict,
	"is-relabeled": func(pod *corev1.Pod) { pod.Labels = nil },
	"is-counted":   func(pod *corev1.Pod) { pod.Finalizers = nil },
	"is-orphaned":  func(pod *corev1.Pod) { pod.OwnerReferences = nil },
	"has-no-index": func(pod *corev1.Pod) { pod.Annotations = nil },
	"runs-out-of-disk": func(pod *corev1.Pod) {
		pod.Status.Conditions = append(pod.Status.Conditions, corev1.PodCondition{Type: "DiskFull", Status: corev1.ConditionTrue})
	},
	"has-index-one": func(pod *corev1.Pod) { pod.Annotations[batchv1.JobCompletionIndexAnnotation] = "1" },
}

func exiting(code int32) func(*corev1.Pod) {
	return func(pod *corev1.Pod) {
		pod.Status.Phase = corev1.PodFailed
		if code == 0 {
			pod.Status.Phase = corev1.PodSucceeded
		}
		end := &corev1.ContainerStateTerminated{ExitCode: code}
		pod.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: "main", State: corev1.ContainerState{Terminated: end}}}
	}
}

func terminate(pod *corev1.Pod) {
	pod.DeletionTimestamp, pod.DeletionGracePeriodSeconds = new(metav1.NewTime(plantest.Epoch)), new(int64(30))
}

func evict(pod *corev1.Pod) {
	terminate(pod)
	pod.Status.Conditions = append(pod.Status.Conditions, corev1.PodCondition{Type: corev1.DisruptionTarget, Status: corev1.ConditionTrue})
}

// stalePod has the events that the host has seen, and those that it has missed.
type stalePod struct{ seen, missed string }

// stalePods returns each life of a pod, with each moment at which a host may have seen it last.
func stalePods(ends ...string) (pods []stalePod) {
	for _, deletion := range []string{"", "is-deleted", "is-evicted", "is-relabeled"} {
		for _, end := range append(ends, "") {
			for _, events := range [][]string{{deletion, end}, {end, deletion}} {
				events = strings.Fields(strings.Join(events, " "))
				for seen := range len(events) + 1 {
					if pod := (stalePod{strings.Join(events[:seen], " "), strings.Join(events[seen:], " ")}); !slices.Contains(pods, pod) {
						pods = append(pods, pod)
					}
				}
			}
		}
	}
	return pods
}

const (
	indexed           = "spec: {completionMode: Indexed}"
	withLimitPerIndex = "spec: {completionMode: Indexed, backoffLimitPerIndex: 0}"
	pastItsDeadline   = "spec: {activeDeadlineSeconds: 0}"
	withFailurePolicy = `spec: {podFailurePolicy: {rules: [
		{action: Ignore, onExitCodes: {operator: In, values: [2]}},
		{action: FailJob, onExitCodes: {operator: In, values: [3]}},
		{action: Count, onExitCodes: {operator: In, values: [1]}},
		{action: Ignore, onPodConditions: [{type: DisruptionTarget, status: "True"}]}]}}`
	countingEvictions = `spec: {podFailurePolicy: {rules: [
		{action: Count, onPodConditions: [{type: DisruptionTarget, status: "True"}]},
		{action: Ignore, onExitCodes: {operator: In, values: [2]}}]}}`
)

func jobWith(fields ...string) *batchv1.Job {
	j := plantest.Jobs().Start[0].(*batchv1.Job)
	merging("apiVersion: batch/v1, kind: Job, metadata: {uid: uid-of-train}, spec: {completions: 3, backoffLimit: 6}")(j)
	for _, field := range fields {
		merging(field)(j)
	}
	policy := j.Spec.PodFailurePolicy
	if policy != nil && j.Spec.BackoffLimitPerIndex != nil {
		codes := &batchv1.PodFailurePolicyOnExitCodesRequirement{Operator: batchv1.PodFailurePolicyOnExitCodesOpIn, Values: []int32{4}}
		failsIndex := batchv1.PodFailurePolicyRule{Action: batchv1.PodFailurePolicyActionFailIndex, OnExitCodes: codes}
		policy.Rules = append(policy.Rules, failsIndex)
	}
	return j
}

// staleCluster returns what a host sees, and what is stored. The pods are a and b, at index 0.
func staleCluster(j *batchv1.Job, pods ...stalePod) (seen, stored plantest.Snapshot) {
	var running []plan.Object
	for i, life := range pods {
		name := string(rune('a' + i))
		pod := &corev1.Pod{Spec: *j.Spec.Template.Spec.DeepCopy(), Status: corev1.PodStatus{Phase: corev1.PodRunning}}
		pod.Namespace, pod.Name, pod.UID, pod.Spec.NodeName = j.Namespace, name, types.UID(name), "node-1"
		pod.Labels = map[string]string{batchv1.ControllerUidLabel: string(j.UID)}
		pod.Annotations = map[string]string{batchv1.JobCompletionIndexAnnotation: "0"}
		pod.Finalizers = []string{batchv1.JobTrackingFinalizer}
		pod.OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(j, j.GroupVersionKind())}
		running = append(running, afterEvents(pod, life.seen))
	}
	seen = plantest.NewSnapshot(nil, j, running...)
	stored = seen
	for i, pod := range plantest.All[*corev1.Pod](seen) {
		if pods[i].missed != "" {
			must(pod, stored.Server.Load(afterEvents(pod, pods[i].missed)))
		}
	}
	return seen, stored
}

func afterEvents(pod *corev1.Pod, events string) *corev1.Pod {
	pod = pod.DeepCopy()
	for event := range strings.FieldsSeq(events) {
		podEvents[event](pod)
	}
	return pod
}

// judgeStalePlan plans what the host sees, and asks StaleStep after each write. spoil may change
// the status that the plan writes.
func judgeStalePlan(seen, stored plantest.Snapshot, spoil func(*batchv1.JobStatus)) error {
	subject, after := plantest.Jobs(), stored
	for _, action := range must(subject.Plan(seen)).Actions {
		if update, isStatus := action.(plan.UpdateStatus); isStatus && spoil != nil {
			spoil(&update.After.(*batchv1.Job).Status)
		}
		if _, isWait := action.(plan.Wait); isWait {
			continue
		}
		_, _ = after.Server.Send(after.Now, action) // a stale write may meet a conflict
		after.Workload = must(after.Server.Get(plan.RefTo(after.Workload)))
		if err := subject.StaleStep(stored, after); err != nil {
			return fmt.Errorf("%s: %w", action, err)
		}
	}
	return nil
}

func TestStaleJobAllowsEachOutcomeOfAPod(t *testing.T) {
	modes := map[string]string{
		"NonIndexed":             "",
		"Indexed":                indexed,
		"a completed index":      indexed + ", status: {completedIndexes: '0', succeeded: 1}",
		"no retry for an index":  withLimitPerIndex,
		"one retry for an index": "spec: {completionMode: Indexed, backoffLimitPerIndex: 1}",
		"a failed index":         withLimitPerIndex + ", status: {failedIndexes: '0'}",
	}
	replacements := map[string]string{
		"TerminatingOrFailed": "spec: {podReplacementPolicy: TerminatingOrFailed}",
		"Failed":              "spec: {podReplacementPolicy: Failed}",
		"ignoring evictions":  withFailurePolicy,
		"counting evictions":  countingEvictions,
	}
	courses := map[string]string{
		"runs":       "",
		"suspended":  "spec: {suspend: true}",
		"fails now":  pastItsDeadline,
		"is failing": "status: {conditions: [{type: FailureTarget, status: 'True'}]}",
	}
	pods := stalePods("succeeds", "fails", "is-ignored", "fails-job", "fails-index")
	neighbors := testsize.Of([]stalePod{{missed: "succeeds"}}, []stalePod{{}, {missed: "succeeds"}, {seen: "succeeds"}, {seen: "fails"}})
	for mode, completing := range modes {
		for replacement, replacing := range replacements {
			for course, going := range courses {
				j := jobWith(completing, replacing, going)
				t.Run(mode+"/"+replacement+"/"+course, func(t *testing.T) {
					for _, pod := range pods {
						for _, neighbor := range neighbors {
							seen, stored := staleCluster(j, pod, neighbor)
							if err := judgeStalePlan(seen, stored, nil); err != nil {
								t.Errorf("%+v beside %+v: %v", pod, neighbor, err)
							}
						}
					}
				})
			}
		}
	}
}

func listingAsFailed(uid types.UID) func(*batchv1.JobStatus) {
	return func(status *batchv1.JobStatus) {
		status.UncountedTerminatedPods.Failed = append(status.UncountedTerminatedPods.Failed, uid)
	}
}

// In each case, the plan is right until its status is spoiled.
func TestStaleJobStillCountsOnce(t *testing.T) {
	ignoredSince := stalePod{seen: "is-deleted", missed: "is-ignored"}
	countsAFailure := func(status *batchv1.JobStatus) { status.Failed++ }
	for name, test := range map[string]struct {
		job   *batchv1.Job
		pods  []stalePod
		spoil func(*batchv1.JobStatus)
	}{
		"a pod is listed and counted": {
			job:   jobWith(withFailurePolicy, pastItsDeadline),
			pods:  []stalePod{ignoredSince},
			spoil: countsAFailure,
		},
		"a counted pod is listed again, beside an ignored one": {
			job:   jobWith(withFailurePolicy, pastItsDeadline, "status: {failed: 1}"),
			pods:  []stalePod{{seen: "fails is-counted"}, {seen: "is-ignored"}},
			spoil: listingAsFailed("a"),
		},
		"an ignored pod is listed although the Job goes on": {
			job:   jobWith(withFailurePolicy),
			pods:  []stalePod{ignoredSince},
			spoil: listingAsFailed("a"),
		},
		"a success is counted twice": {
			job:   jobWith(),
			pods:  []stalePod{{seen: "succeeds", missed: "is-relabeled"}},
			spoil: func(status *batchv1.JobStatus) { status.Succeeded++ },
		},
		"a terminating pod is listed and counted": {
			job:   jobWith(indexed, "status: {completedIndexes: '0', succeeded: 1}"),
			pods:  []stalePod{{seen: "is-deleted", missed: "succeeds"}},
			spoil: countsAFailure,
		},
		"a pod is listed twice": {
			job:   jobWith("status: {uncountedTerminatedPods: {failed: [a]}}"),
			pods:  []stalePod{{seen: "fails"}},
			spoil: listingAsFailed("a"),
		},
		"the pod of nobody is listed": {
			job:   jobWith(),
			pods:  []stalePod{{seen: "fails is-relabeled is-orphaned"}},
			spoil: listingAsFailed("a"),
		},
		"a pod without an index is listed": {
			job:   jobWith(indexed),
			pods:  []stalePod{{seen: "has-no-index fails"}},
			spoil: listingAsFailed("a"),
		},
		"a terminating pod is listed although the Job waits for its end": {
			job:   jobWith("spec: {podReplacementPolicy: Failed}"),
			pods:  []stalePod{{seen: "is-deleted"}},
			spoil: listingAsFailed("a"),
		},
		"a running pod is listed as succeeded": {
			job:   jobWith(),
			pods:  []stalePod{{}},
			spoil: func(status *batchv1.JobStatus) { status.UncountedTerminatedPods.Succeeded = []types.UID{"a"} },
		},
		"a running pod completes its index": {
			job:   jobWith(indexed),
			pods:  []stalePod{{}},
			spoil: func(status *batchv1.JobStatus) { status.CompletedIndexes = "0" },
		},
		"a failed index completes": {
			job:   jobWith(withLimitPerIndex, "status: {failedIndexes: '0'}"),
			pods:  []stalePod{{seen: "succeeds"}},
			spoil: func(status *batchv1.JobStatus) { status.CompletedIndexes, status.FailedIndexes = "0", new("") },
		},
		"an index fails without a failed pod": {
			job:   jobWith(withLimitPerIndex),
			pods:  []stalePod{{missed: "succeeds"}, {seen: "has-index-one fails"}},
			spoil: func(status *batchv1.JobStatus) { status.FailedIndexes = new("0,1") },
		},
		"a completed index fails": {
			job:   jobWith(withLimitPerIndex, "status: {completedIndexes: '0', succeeded: 1}"),
			pods:  []stalePod{{seen: "fails"}, {seen: "has-index-one succeeds"}},
			spoil: func(status *batchv1.JobStatus) { status.CompletedIndexes, status.FailedIndexes = "1", new("0") },
		},
	} {
		t.Run(name, func(t *testing.T) {
			seen, stored := staleCluster(test.job, test.pods...)
			if err := judgeStalePlan(seen, stored, nil); err != nil {
				t.Errorf("a false alarm: %v", err)
			}
			if err := judgeStalePlan(seen, stored, test.spoil); err == nil || !strings.Contains(err.Error(), "CountsOnce") {
				t.Errorf("want a breach of CountsOnce, got %v", err)
			}
		})
	}
}

// The plan ignores a failure, and removes the finalizer. Only an eviction can have changed the pod.
func TestStaleJobLosesNoFailure(t *testing.T) {
	j := jobWith(`spec: {podFailurePolicy: {rules: [
		{action: Count, onPodConditions: [{type: DisruptionTarget, status: "True"}, {type: DiskFull, status: "True"}]},
		{action: Ignore, onExitCodes: {operator: In, values: [2]}}]}}`)
	seen, _ := staleCluster(j, stalePod{seen: "is-ignored"})
	for events, isLost := range map[string]bool{
		"is-ignored is-evicted":       false,
		"fails is-evicted":            true,
		"runs-out-of-disk is-ignored": true,
	} {
		_, stored := staleCluster(j, stalePod{seen: events})
		if err := judgeStalePlan(seen, stored, nil); (err != nil) != isLost {
			t.Errorf("%s: got %v, want an error: %t", events, err, isLost)
		}
	}
}
