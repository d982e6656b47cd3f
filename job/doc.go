// Package job plans Jobs: it runs pods until enough of them have succeeded, and counts each pod
// exactly once.
//
// [Plan] takes a Job and the objects that exist, and returns a plan: the actions to take next. The
// program that carries them out is called the host. Package [github.com/kubeplan/kubeplan/plan]
// describes the actions, and [the manual] helps you choose a host. [The reference] lists what this
// planner guarantees.
//
// # What a plan does
//
// Let P be spec.parallelism, C be spec.completions, and B be [Policy].Burst. Let A be the number of
// active pods, and let S be the number of succeeded pods (for an Indexed Job: completed indexes). A
// plan has
//
//	desired = min(P, C - S)               P until the first success, if C is not set
//	creates = min(B, max(0, desired - A))
//	removes = min(B, max(0, A - desired)) plus Indexed pods with a duplicate or no index
//
// A plan never both creates and removes pods. With podReplacementPolicy Failed, terminating pods
// count in A for the creations. A Job that is never suspended or scaled down creates at most C +
// backoffLimit pods, and at most 1 + backoffLimitPerIndex pods for each index. A failed pod does
// not count if podFailurePolicy ignores the failure.
//
// For example, C is 3, P is 2, and backoffLimit is 1.
//
//	 0 s  desired = min(2, 3)                        create a and b
//	10 s  a succeeds: desired = min(2, 2), A = 1     create c
//	20 s  b fails: 1 failure is not more than 1      wait until 30 s
//	30 s  desired = 2, A = 1                         create d
//	40 s  c fails: 2 failures are more than 1        set FailureTarget, list d as failed
//	      d is no longer needed                      remove the finalizer of d, then delete d
//	      no pod is left                             the Job is Failed: BackoffLimitExceeded
//
// # Counting
//
// A pod keeps a finalizer until the Job has counted the pod. Counting takes three steps:
//
//  1. The status lists the UID of the finished pod in uncountedTerminatedPods. If the pod succeeded
//     at an index, the status records the index instead. A pod without a UID is listed by name.
//  2. The finalizer is removed from the pod.
//  3. One write removes the UID from the list and increments the counter.
//
// Each step happens in a separate plan. If the host stops after any step, the status and the
// finalizers show where to continue. So no pod is counted twice, and none is lost.
//
// # Completion and failure
//
// The first rule that applies decides how a Job ends:
//
//	the Job already has the condition FailureTarget or SuccessCriteriaMet
//	a failed pod matches a rule of podFailurePolicy with the action FailJob
//	failures > backoffLimit, or with restartPolicy OnFailure: restarts >= max(1, backoffLimit)
//	activeDeadlineSeconds is exceeded
//	failed indexes > maxFailedIndexes
//	every index is completed or failed, and some have failed
//	a rule of successPolicy is met
//	S >= C, and no pod is active; if C is not set: S > 0, and no pod is active
//
// First the Job gets the condition FailureTarget or SuccessCriteriaMet. Then the active pods are
// removed. The Job is Failed or Complete once no pod is active or terminating, and all pods are
// counted.
//
// # Differences from Kubernetes
//
// The zero [Policy] does what the Job controller and the TTL controller of Kubernetes 1.37 do with
// their default feature gates. [The list of deviations] has the known differences.
//
// [The list of deviations]: https://github.com/kubeplan/kubeplan/blob/main/internal/conformance/DEVIATIONS.md
// [the manual]: https://github.com/kubeplan/kubeplan/blob/main/docs/embedding.md
// [The reference]: https://github.com/kubeplan/kubeplan/blob/main/docs/guarantees-reference.md#job
package job
