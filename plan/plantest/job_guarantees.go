package plantest

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/planner/names"
	"github.com/kubeplan/kubeplan/job"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

func jobStep(before, after Snapshot) error {
	had, has := countJobPods(before), countJobPods(after)
	return errors.Join(
		guarantee("Parallelism", jobParallelism(had, has)),
		guarantee("OnePodPerIndex", onePodPerIndex(had, has)),
		guarantee("CountsOnce", cmp.Or(compareSuccesses(had, has), compareJobCounts(had, has))),
	)
}

func jobFormulas(s Snapshot, result workloads.Result) error {
	count, created := countJobPods(s), createdBy[*corev1.Pod](result)
	return errors.Join(
		guarantee("Parallelism", count.checkMissing(created)),
		guarantee("BackoffLimit", count.checkBackoffLimit(created)),
		guarantee("OnePodPerIndex", count.checkFreeIndexes(created)),
		guarantee("CountsOnce", checkFinalizers(created)),
		guarantee("Pace", count.checkBurst(s, result)),
	)
}

// jobBounds are the formulas that Strict adds.
func jobBounds(s Snapshot, result workloads.Result) error {
	count := countJobPods(s)
	errs := []error{guarantee("Pace", count.checkRemovals(result))}
	for _, pod := range createdBy[*corev1.Pod](result) {
		errs = append(errs,
			guarantee("RetryDelay", count.checkDelay(s, pod)),
			guarantee("OnePodPerIndex", checkIndex(count.job, pod)),
		)
	}
	return errors.Join(errs...)
}

func jobParallelism(had, has jobPods) error {
	existing := len(had.active) + had.orphans
	if most := max(existing, had.desired()); len(has.active) > most {
		return fmt.Errorf("the number of active pods grows from %d to %d, and %s", existing, len(has.active), had.describeDesired())
	}
	running := len(has.active) + has.terminating
	if most := max(existing+had.terminating, had.desired()); had.replacesOnlyFailed() && running > most {
		return fmt.Errorf("the number of active and terminating pods grows to %d, podReplacementPolicy is Failed, and %s",
			running, had.describeDesired())
	}
	return nil
}

func (c *jobPods) describeDesired() string {
	return fmt.Sprintf("parallelism, completions and suspend call for %d", c.desired())
}

// checkMissing: no more pods are created than are missing. An orphan may be one of them.
func (c *jobPods) checkMissing(created []*corev1.Pod) error {
	most := max(0, c.missing())
	if c.orphans > 0 || c.job.DeletionTimestamp != nil {
		most = 0
	}
	if len(created) > most {
		return fmt.Errorf("of the pods, the plan creates %d, not at most %d: %s", len(created), most, c.describeDesired())
	}
	return nil
}

func (c *jobPods) checkBackoffLimit(created []*corev1.Pod) error {
	limit := int(*c.job.Spec.BackoffLimit)
	if len(created) > 0 && (c.failed > limit || isEnding(c.job)) {
		return fmt.Errorf("a Job that has to end gets a pod: %d pods have failed, and the limit is %d", c.failed, limit)
	}
	return nil
}

// jobGivesUp: a Job fails for its backoffLimit if, and only if, it has more failures than that, or
// as many restarts.
func jobGivesUp(s Snapshot, result workloads.Result) error {
	c := countJobPods(s)
	limit := int(*c.job.Spec.BackoffLimit)
	isOver := c.failed > limit || c.restarts >= max(1, limit)
	isForLimit := func(c batchv1.JobCondition) bool { return c.Reason == batchv1.JobReasonBackoffLimitExceeded }
	givesUp := !isEnding(c.job) && slices.ContainsFunc(result.Status.(batchv1.JobStatus).Conditions, isForLimit)
	counts := fmt.Sprintf("failed pods: %d, restarts: %d, spec.backoffLimit: %d", c.failed, c.restarts, limit)
	switch {
	case isOver && c.goesOn(result):
		return fmt.Errorf("the Job goes on, and has to fail (%s)", counts)
	case givesUp && !isOver:
		return fmt.Errorf("the Job fails with BackoffLimitExceeded too early (%s)", counts)
	}
	return nil
}

func onePodPerIndex(had, has jobPods) error {
	before := podsAtIndexes(had)
	for index, count := range podsAtIndexes(has) {
		if count > max(1, before[index]) && had.orphans == 0 {
			return fmt.Errorf("%d pods are active at index %d", count, index)
		}
	}
	return nil
}

// checkFreeIndexes: a new pod gets an index that is not completed and has no active pod.
func (c *jobPods) checkFreeIndexes(created []*corev1.Pod) error {
	if !isIndexed(c.job) {
		return nil
	}
	active := podsAtIndexes(*c)
	for _, pod := range created {
		index := indexOf(c.job, pod)
		if index < 0 || c.indexes[index] || active[index] > 0 {
			return fmt.Errorf("a pod is created at index %d", index)
		}
		active[index]++
	}
	return nil
}

func checkFinalizers(created []*corev1.Pod) error {
	if len(generic.Without(created, hasJobFinalizer)) > 0 {
		return errors.New("a pod is created that will not be counted")
	}
	return nil
}

func compareSuccesses(had, has jobPods) error {
	if !hasFinished(had.job) && (has.succeeded != had.succeeded || !maps.Equal(had.indexes, has.indexes)) {
		return fmt.Errorf("%d pods have succeeded, and were %d", has.succeeded, had.succeeded)
	}
	return nil
}

// compareJobCounts: each pod counts once. So whatever part of a plan is carried out, the sum of
// what is counted and what is to be counted stays the same. Only the active pods of a Job that
// fails are added. A pod that succeeds while the host takes it for failed counts as failed.
func compareJobCounts(had, has jobPods) error {
	if hasFinished(had.job) {
		if !hasFinished(has.job) || has.job.Status.Succeeded != had.job.Status.Succeeded || has.job.Status.Failed != had.job.Status.Failed {
			return errors.New("a finished Job changes")
		}
		return nil
	}
	most := had.succeeded + had.failed
	if hasCondition(has.job, batchv1.JobFailureTarget) {
		most += had.failWithJob
	}
	if sum := has.succeeded + has.failed; has.succeeded > had.succeeded || sum < had.succeeded+had.failed || sum > most {
		return fmt.Errorf("%d pods have succeeded and %d have failed, and were %d and %d", has.succeeded, has.failed, had.succeeded, had.failed)
	}
	return nil
}

func (c *jobPods) checkBurst(s Snapshot, result workloads.Result) error {
	policy, _ := s.Policy.(job.Policy)
	burst := cmp.Or(policy.Burst, 500)
	created, released := len(createdBy[*corev1.Pod](result)), removedFinalizers(c.job, result)
	if created > burst || released-burst > burst { // one burst of surplus pods, and one of counted pods
		return fmt.Errorf("%d pods are created, %d lose their finalizer, and the burst is %d", created, released, burst)
	}
	return nil
}

// checkRemovals: a plan never both creates and removes pods, and removes no pod that is needed.
func (c *jobPods) checkRemovals(result workloads.Result) error {
	removed := len(c.removedBy(result))
	if removed > 0 && len(createdBy[*corev1.Pod](result)) > 0 {
		return errors.New("one plan creates and removes pods")
	}
	if surplus := c.surplus(); c.goesOn(result) && removed > surplus {
		return fmt.Errorf("%d active pods are removed, and %d are surplus", removed, surplus)
	}
	return nil
}

func (c *jobPods) checkDelay(s Snapshot, created *corev1.Pod) error {
	if failure := c.recentFailure(s, created); failure != nil {
		return fmt.Errorf("a pod is created less than 10 s after %s has failed", failure.Name)
	}
	return nil
}

// removedBy returns the active pods that a plan deletes, or whose finalizer it removes.
func (c *jobPods) removedBy(result workloads.Result) map[types.UID]bool {
	removed := map[types.UID]bool{}
	for _, pod := range c.active {
		for _, a := range result.Actions {
			update, updates := a.(plan.Update)
			_, deletes := a.(plan.Delete)
			if plan.Targets(pod, a) && (deletes || updates && !hasJobFinalizer(update.After.(*corev1.Pod))) {
				removed[pod.UID] = true
			}
		}
	}
	return removed
}

// goesOn reports whether the Job is not about to end, and knows all its pods.
func (c *jobPods) goesOn(result workloads.Result) bool {
	after := &batchv1.Job{Status: result.Status.(batchv1.JobStatus)}
	return c.orphans == 0 && c.job.DeletionTimestamp == nil && !isManagedElsewhere(c.job) && !isEnding(after) && !hasFinished(after)
}

// surplus is how many active pods are not needed. One pod is enough for an index.
func (c *jobPods) surplus() int {
	useful := len(c.active)
	if isIndexed(c.job) {
		useful = len(podsAtIndexes(*c))
	}
	return len(c.active) - min(useful, c.desired())
}

// recentFailure returns a pod whose failure has to delay the new pod. A success ends the delay.
func (c *jobPods) recentFailure(s Snapshot, created *corev1.Pod) (failure *corev1.Pod) {
	isPerIndex := c.job.Spec.BackoffLimitPerIndex != nil
	for _, pod := range All[*corev1.Pod](s) {
		if !isControlledBy(pod, c.job) || !selects(c.job.Spec.Selector, pod) || !isFinished(pod) {
			continue
		}
		if pod.Status.Phase == corev1.PodSucceeded {
			return nil
		}
		isRecent := slices.ContainsFunc(pod.Status.ContainerStatuses, func(c corev1.ContainerStatus) bool {
			return c.State.Terminated != nil && s.Now.Sub(c.State.Terminated.FinishedAt.Time) < 10*time.Second
		})
		isOnlyFailure := hasJobFinalizer(pod) && c.terminating == 0 && c.toCount == 1 // or another pod sets the delay
		isSameIndex := isOnlyFailure && indexOf(c.job, pod) == indexOf(c.job, created)
		if isRecent && pod.DeletionTimestamp == nil && (!isPerIndex || isSameIndex) {
			failure = pod
		}
	}
	return failure
}

const indexVariable = "JOB_COMPLETION_INDEX"

// checkIndex: a pod of an Indexed Job has its index in its name, hostname and environment. With
// backoffLimitPerIndex it also has the number of failures. Other pods have none of that.
func checkIndex(j *batchv1.Job, pod *corev1.Pod) error {
	hostname := fmt.Sprintf("%s-%d", j.Name, indexOf(j, pod))
	end := fmt.Sprintf("-%d-", indexOf(j, pod))
	prefix := j.Name[:min(len(j.Name), names.MaxPrefix-len(end))] + end // a long name is cut, and the index stays
	isIndex := func(v corev1.EnvVar) bool { return v.Name == indexVariable }
	hasVariable := slices.ContainsFunc(pod.Spec.Containers[0].Env, isIndex)
	if slices.ContainsFunc(j.Spec.Template.Spec.Containers[0].Env, isIndex) {
		hasVariable = isIndexed(j) // the variable of the template stays, and proves nothing
	}
	for _, hasIndex := range []bool{strings.HasPrefix(pod.Name, prefix), pod.Spec.Hostname == hostname, hasVariable} {
		if hasIndex != isIndexed(j) {
			return errors.New("a pod must have an index in name, hostname and environment exactly if the Job is Indexed")
		}
	}
	_, counts := pod.Annotations[batchv1.JobIndexFailureCountAnnotation]
	if counts != (j.Spec.BackoffLimitPerIndex != nil) {
		return errors.New("a pod must count the failures of its index if, and only if, backoffLimitPerIndex is set")
	}
	return nil
}

// jobOrder: a plan removes all surplus pods, those with the least progress first. Or it creates all
// missing pods, at the lowest free indexes, unless a failure delays them.
func jobOrder(s Snapshot, result workloads.Result) error {
	count := countJobPods(s)
	if !count.goesOn(result) {
		return count.checkDeletedJob(result)
	}
	policy, _ := s.Policy.(job.Policy)
	burst, removed := cmp.Or(policy.Burst, 500), count.removedBy(result)
	if want := min(burst, count.surplus()); len(removed) < want {
		return fmt.Errorf("%d active pods are removed, not %d", len(removed), want)
	}
	if len(removed) == 0 {
		return count.checkCreations(s, result, burst)
	}
	atIndex := podsAtIndexes(count)
	for _, victim := range count.active {
		for _, survivor := range count.active {
			index := indexOf(count.job, victim)
			areRivals := !isIndexed(count.job) || atIndex[index] == 1 || index == indexOf(count.job, survivor)
			if !removed[victim.UID] || removed[survivor.UID] || !areRivals {
				continue
			}
			if err := checkVictim(victim, survivor, progressOrder()); err != nil {
				return err
			}
		}
	}
	return nil
}

// checkDeletedJob: a Job that is being deleted cannot count its active pods, and lets go of them.
func (c *jobPods) checkDeletedJob(result workloads.Result) error {
	fails := hasCondition(&batchv1.Job{Status: result.Status.(batchv1.JobStatus)}, batchv1.JobFailureTarget)
	// Other pods may use up the burst, even those that the selector no longer matches.
	holdsPods := len(c.active) > c.unprotected && !slices.ContainsFunc(result.Actions, removesFinalizer)
	// A Job that fails lists its pods first.
	if c.job.DeletionTimestamp != nil && !isManagedElsewhere(c.job) && holdsPods && !fails {
		return errors.New("the Job is being deleted, and its active pods keep the finalizer")
	}
	return nil
}

// progressOrder begins with the pod that loses the least work.
func progressOrder() []criterion {
	latest := func(instant time.Time) int64 {
		if instant.IsZero() {
			return math.MinInt64
		}
		return -instant.Unix()
	}
	return slices.Concat(
		[]criterion{{"has lost its finalizer", func(pod *corev1.Pod) int64 { return oneIf(hasJobFinalizer(pod)) }}},
		healthOrder(),
		[]criterion{
			{"became ready later", func(pod *corev1.Pod) int64 { return latest(readySince(pod)) }},
			byRestarts(),
			bySidecarRestarts(),
			{"is younger", func(pod *corev1.Pod) int64 { return latest(pod.CreationTimestamp.Time) }},
		},
	)
}

func (c *jobPods) checkCreations(s Snapshot, result workloads.Result, burst int) error {
	missing := c.missing()
	taken, hasFailure := podsAtIndexes(*c), false
	for _, pod := range All[*corev1.Pod](s) {
		if isControlledBy(pod, c.job) && selects(c.job.Spec.Selector, pod) && !isActive(pod) {
			hasFailure = hasFailure || pod.Status.Phase == corev1.PodFailed || !isFinished(pod) && !c.replacesOnlyFailed()
			taken[indexOf(c.job, pod)] += int(oneIf(!isFinished(pod) && c.replacesOnlyFailed()))
		}
	}
	waits := slices.ContainsFunc(result.Actions, func(a plan.Action) bool {
		wait, _ := a.(plan.Wait)
		return wait.For == plan.WaitBackoff
	})
	if waits && (!hasFailure || missing <= 0) {
		return fmt.Errorf("the plan backs off, and %d pods are missing; a pod has failed: %t", missing, hasFailure)
	}
	created := createdBy[*corev1.Pod](result)
	if !isIndexed(c.job) {
		if want := min(burst, missing); len(created) < want && !waits {
			return fmt.Errorf("%d pods are created, not %d", len(created), want)
		}
		return nil
	}
	var failedIndexes map[int]bool
	if text := result.Status.(batchv1.JobStatus).FailedIndexes; text != nil {
		failedIndexes = indexesOf(c.job, *text)
	}
	var free, got []int
	for index := range int(*c.job.Spec.Completions) {
		if taken[index] == 0 && !c.indexes[index] && !failedIndexes[index] && len(free) < min(burst, missing) {
			free = append(free, index)
		}
	}
	for _, pod := range created {
		got = append(got, indexOf(c.job, pod))
	}
	isSubset := !slices.ContainsFunc(got, func(index int) bool { return !slices.Contains(free, index) })
	if !isSubset || len(got) < len(free) && !waits {
		return fmt.Errorf("pods are created at the indexes %v, and the lowest free indexes are %v", got, free)
	}
	return nil
}

// jobGoal: the Job has finished, or as many pods are active as desired. Every finished pod is
// counted, and the status says so.
func jobGoal(s Snapshot) error {
	count := countJobPods(s)
	status := count.job.Status
	isWaiting := count.job.Spec.BackoffLimitPerIndex != nil && !hasFinished(count.job) // failed pods may wait for the next pod
	switch {
	case isManagedElsewhere(count.job) && hasFinished(count.job):
		return nil
	case count.toCount > 0 && !isWaiting:
		return fmt.Errorf("%d finished pods are not counted", count.toCount)
	case count.job.DeletionTimestamp != nil:
		return errors.New("the Job is being deleted")
	case count.toRelease > 0:
		return fmt.Errorf("%d pods are to be released", count.toRelease)
	case hasFinished(count.job):
		return nil
	case isEnding(count.job):
		return errors.New("the Job is ending")
	case count.orphans > 0:
		return fmt.Errorf("%d pods are to be adopted", count.orphans)
	case count.unprotected > 0:
		return fmt.Errorf("%d active pods will not be counted", count.unprotected)
	case hasCondition(count.job, batchv1.JobSuspended) != *count.job.Spec.Suspend:
		return fmt.Errorf("spec.suspend is %t, and the condition Suspended says otherwise", *count.job.Spec.Suspend)
	case len(count.active) == 0 && *count.job.Spec.Parallelism == 0 && !*count.job.Spec.Suspend:
		return errors.New("spec.parallelism is 0, so the Job cannot finish: if that is intended, let your Goal accept it")
	case len(count.active) != count.desired() || len(count.active) == 0 && !*count.job.Spec.Suspend:
		return fmt.Errorf("the number of active pods is %d, and %s", len(count.active), count.describeDesired())
	case int(status.Active) != len(count.active):
		return fmt.Errorf("%d pods are active, and the status says %d", len(count.active), status.Active)
	}
	return nil
}

// followsInJob: the status records how a pod ended before the pod loses its finalizer, and the end
// of the Job before pods are removed for it. A pod that was created in the place of an orphan is
// removed once the orphan is adopted. Surplus pods are removed before a failed pod is replaced, and
// before the Job ends. Only then does a pod that has ended lose its finalizer, and is the Job
// deleted.
func followsInJob(_ Snapshot, waiting, refused plan.Action) bool {
	switch refused := refused.(type) {
	case plan.UpdateStatus:
		_, isCreate := waiting.(plan.Create)
		return !isCreate
	case plan.Delete:
		return waiting.Target().Kind != "Pod"
	case plan.Update:
		removal, isUpdate := waiting.(plan.Update)
		return isUpdate && removal.Live == nil && (refused.Live != nil || isActive(refused.Before.(*corev1.Pod)) && !isActive(removal.Before.(*corev1.Pod)))
	}
	return false
}
