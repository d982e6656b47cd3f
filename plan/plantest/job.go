package plantest

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/job"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// Jobs returns the Subject for package job.
//
// Start has the Job train, with a parallelism of 2, 2 completions and a backoffLimit of 1. The
// Edits set the parallelism to 1, suspend the Job, and resume it.
func Jobs() Subject {
	return Subject{
		Kind:     WithPolicy(workloads.Job),
		Draw:     drawJob,
		Invalid:  invalidJobs(),
		Defaults: func(obj plan.Object) { setJobDefaults(obj.(*batchv1.Job)) },

		Step:      jobStep,
		StaleStep: jobStaleStep,
		Formulas:  jobFormulas,
		Goal:      jobGoal,
		Rounds:    30, // with a burst of 1: each pod loses its finalizer and is deleted
		Follows:   followsInJob,

		Start: []plan.Object{&batchv1.Job{
			ObjectMeta: metav1.ObjectMeta{Namespace: metav1.NamespaceDefault, Name: "train"},
			Spec:       batchv1.JobSpec{Parallelism: new(int32(2)), Completions: new(int32(2)), BackoffLimit: new(int32(1)), Template: jobTemplate()},
		}},
		Edits: []Edit{
			EditOf("kubectl patch job train -p '{\"spec\":{\"parallelism\":1}}'", "train", func(j *batchv1.Job) { j.Spec.Parallelism = new(int32(1)) }),
			EditOf("kubectl patch job train -p '{\"spec\":{\"suspend\":true}}'", "train", func(j *batchv1.Job) { j.Spec.Suspend = new(true) }),
			EditOf("kubectl patch job train -p '{\"spec\":{\"suspend\":false}}'", "train", func(j *batchv1.Job) { j.Spec.Suspend = new(false) }),
		},
		Finish: true,
	}.withSecondLook()
}

func invalidJobs() map[string]func(*Snapshot) {
	spec := func(change func(*batchv1.JobSpec)) func(*Snapshot) {
		return Change(func(j *batchv1.Job) { change(&j.Spec) })
	}
	return map[string]func(*Snapshot){
		"observed.now":                 forgetNow,
		"spec.parallelism":             spec(func(s *batchv1.JobSpec) { s.Parallelism = new(int32(-1)) }),
		"spec.completions":             spec(func(s *batchv1.JobSpec) { s.Completions = new(int32(-1)) }),
		"spec.backoffLimit":            spec(func(s *batchv1.JobSpec) { s.BackoffLimit = new(int32(-1)) }),
		"spec.activeDeadlineSeconds":   spec(func(s *batchv1.JobSpec) { s.ActiveDeadlineSeconds = new(int64(-1)) }),
		"spec.ttlSecondsAfterFinished": spec(func(s *batchv1.JobSpec) { s.TTLSecondsAfterFinished = new(int32(-1)) }),
		"spec.completionMode":          spec(func(s *batchv1.JobSpec) { s.CompletionMode = new(batchv1.CompletionMode("Sorted")) }),
		"spec.managedBy":               spec(func(s *batchv1.JobSpec) { s.ManagedBy = new("somebody") }),
		"spec.podReplacementPolicy": spec(func(s *batchv1.JobSpec) {
			s.PodReplacementPolicy = new(batchv1.PodReplacementPolicy("Never"))
		}),
		"spec.template.spec.restartPolicy": spec(func(s *batchv1.JobSpec) { s.Template.Spec.RestartPolicy = "" }),
		"spec.selector": Change(func(j *batchv1.Job) {
			j.DeletionTimestamp, j.Spec.ManualSelector = nil, new(true)
			j.Spec.CompletionMode, j.Spec.Completions = new(batchv1.IndexedCompletion), new(int32(2))
			selectOwnLabel("batch.kubernetes.io/job-completion-index", &j.Spec.Selector, &j.Spec.Template)
		}),
		"spec.template.metadata.labels": spec(func(s *batchv1.JobSpec) { s.ManualSelector, s.Selector = new(true), selectApp("other") }),
		"spec.backoffLimitPerIndex": spec(func(s *batchv1.JobSpec) {
			s.CompletionMode, s.BackoffLimitPerIndex = nil, new(int32(1))
		}),
		"spec.podFailurePolicy.rules[0].action": spec(func(s *batchv1.JobSpec) {
			s.PodFailurePolicy = &batchv1.PodFailurePolicy{Rules: []batchv1.PodFailurePolicyRule{{Action: "Retry"}}}
		}),
		"policy.burst": ChangePolicy(func(p *job.Policy) { p.Burst = -1 }),
	}
}

func jobTemplate() corev1.PodTemplateSpec {
	template := webTemplate()
	template.Spec.RestartPolicy = corev1.RestartPolicyNever
	template.Spec.Containers[0].Image = "train:1" // simulated clusters finish pods by their image
	return template
}

// setJobDefaults fills in what the API server fills in, the selector and the labels included.
func setJobDefaults(j *batchv1.Job) {
	spec := &j.Spec
	if spec.Completions == nil && spec.Parallelism == nil {
		spec.Completions = new(int32(1))
	}
	if spec.Parallelism == nil {
		spec.Parallelism = new(int32(1))
	}
	if spec.BackoffLimit == nil {
		spec.BackoffLimit = new(int32(6))
		if spec.BackoffLimitPerIndex != nil {
			spec.BackoffLimit = new(int32(1<<31 - 1))
		}
	}
	if spec.CompletionMode == nil {
		spec.CompletionMode = new(batchv1.NonIndexedCompletion)
	}
	if spec.Suspend == nil {
		spec.Suspend = new(false)
	}
	if spec.PodReplacementPolicy == nil {
		spec.PodReplacementPolicy = new(batchv1.TerminatingOrFailed)
		if spec.PodFailurePolicy != nil {
			spec.PodReplacementPolicy = new(batchv1.Failed)
		}
	}
	if spec.ManualSelector == nil {
		spec.ManualSelector = new(false)
		spec.Template.Labels = labels.Merge(spec.Template.Labels, jobLabels(j))
		spec.Selector = &metav1.LabelSelector{MatchLabels: map[string]string{batchv1.ControllerUidLabel: string(j.UID)}}
	}
}

func jobLabels(j *batchv1.Job) map[string]string {
	return map[string]string{
		batchv1.ControllerUidLabel: string(j.UID), batchv1.JobNameLabel: j.Name,
		"controller-uid": string(j.UID), "job-name": j.Name, "app": "web",
	}
}

// jobPods are the pods of a Job, counted in the plainest way.
type jobPods struct {
	job         *batchv1.Job // with its defaults
	active      []*corev1.Pod
	terminating int
	orphans     int // to be adopted
	toRelease   int
	toCount     int // finished pods that have the finalizer
	unprotected int // active pods without the finalizer
	restarts    int // in running and pending pods, with the restartPolicy OnFailure

	// What has succeeded and failed, whether it is counted, listed, or neither. An Indexed Job
	// counts indexes.
	succeeded, failed int
	indexes           map[int]bool
	failWithJob       int // active pods that fail if the Job fails
}

func countJobPods(s Snapshot) jobPods {
	withDefaults := *s.Workload.(*batchv1.Job)
	j := &withDefaults
	setJobDefaults(j)
	count := jobPods{job: j, succeeded: int(j.Status.Succeeded), failed: int(j.Status.Failed)}
	if isIndexed(j) {
		count.indexes = indexesOf(j, j.Status.CompletedIndexes)
	}
	listed := listedPods(j)
	if list := j.Status.UncountedTerminatedPods; list != nil {
		count.succeeded, count.failed = count.succeeded+len(list.Succeeded), count.failed+len(list.Failed)
	}
	for _, pod := range All[*corev1.Pod](s) {
		selected, controlled := selects(j.Spec.Selector, pod), isControlledBy(pod, j)
		isOrphan := selected && metav1.GetControllerOf(pod) == nil && pod.DeletionTimestamp == nil && j.DeletionTimestamp == nil
		switch {
		case controlled && !selected:
			isStuck := pod.DeletionTimestamp != nil && hasJobFinalizer(pod)
			if isStuck || j.DeletionTimestamp == nil && pod.DeletionTimestamp == nil && !hasFinished(j) {
				count.toRelease++
			}
			continue
		case isOrphan:
			count.orphans++
		case !controlled:
			continue
		}
		count.restarts += countedRestarts(j, pod)
		if !isFinished(pod) && pod.DeletionTimestamp != nil {
			count.terminating++
		} else if !isFinished(pod) && !isOrphan {
			count.active = append(count.active, pod)
			if !hasJobFinalizer(pod) {
				count.unprotected++
			}
		}
		if hasJobFinalizer(pod) && !listed[pod.UID] && (!isIndexed(j) || indexOf(j, pod) >= 0) {
			count.add(pod)
		}
		if hasJobFinalizer(pod) && isFinished(pod) && !isOrphan {
			count.toCount++
		}
	}
	if isIndexed(j) {
		count.succeeded = len(count.indexes)
	}
	return count
}

// countedRestarts are the restarts of a pod that count against the backoffLimit.
func countedRestarts(j *batchv1.Job, pod *corev1.Pod) (restarts int) {
	mayRestart := pod.Status.Phase == corev1.PodRunning || pod.Status.Phase == corev1.PodPending
	if !mayRestart || j.Spec.Template.Spec.RestartPolicy != corev1.RestartPolicyOnFailure {
		return 0
	}
	for _, container := range slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses) {
		restarts += int(container.RestartCount)
	}
	return restarts
}

// add counts a pod that the status does not know yet.
func (c *jobPods) add(pod *corev1.Pod) {
	hasFailed := pod.Status.Phase == corev1.PodFailed || !isFinished(pod) && pod.DeletionTimestamp != nil && !c.replacesOnlyFailed()
	switch {
	case pod.Status.Phase == corev1.PodSucceeded && isIndexed(c.job):
		if c.job.Status.FailedIndexes == nil || !indexesOf(c.job, *c.job.Status.FailedIndexes)[indexOf(c.job, pod)] {
			c.indexes[indexOf(c.job, pod)] = true
		}
	case pod.Status.Phase == corev1.PodSucceeded:
		c.succeeded++
	case hasFailed && !ignoresFailure(c.job, pod):
		c.failed++
	case !hasFailed:
		c.failWithJob++
	}
}

func (c *jobPods) replacesOnlyFailed() bool {
	return *c.job.Spec.PodReplacementPolicy == batchv1.Failed
}

// ignoresFailure: the first rule that matches decides.
func ignoresFailure(j *batchv1.Job, pod *corev1.Pod) bool {
	for _, rule := range generic.Deref(j.Spec.PodFailurePolicy, batchv1.PodFailurePolicy{}).Rules {
		codes := rule.OnExitCodes
		hasCode := func(c corev1.ContainerStatus) bool {
			end := c.State.Terminated
			return codes != nil && end != nil && end.ExitCode != 0 && generic.Deref(codes.ContainerName, c.Name) == c.Name &&
				slices.Contains(codes.Values, end.ExitCode) == (codes.Operator == batchv1.PodFailurePolicyOnExitCodesOpIn)
		}
		hasCondition := func(c corev1.PodCondition) bool {
			return slices.ContainsFunc(rule.OnPodConditions, func(pattern batchv1.PodFailurePolicyOnPodConditionsPattern) bool {
				return pattern.Type == c.Type && cmp.Or(pattern.Status, corev1.ConditionTrue) == c.Status
			})
		}
		if slices.ContainsFunc(slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses), hasCode) ||
			slices.ContainsFunc(pod.Status.Conditions, hasCondition) {
			return rule.Action == batchv1.PodFailurePolicyActionIgnore
		}
	}
	return false
}

func isManagedElsewhere(j *batchv1.Job) bool {
	return generic.Deref(j.Spec.ManagedBy, batchv1.JobControllerName) != batchv1.JobControllerName
}

// desired is the most pods that may be active.
func (c *jobPods) desired() int {
	parallelism := int(*c.job.Spec.Parallelism)
	switch completions := c.job.Spec.Completions; {
	case *c.job.Spec.Suspend:
		return 0
	case completions != nil:
		return max(0, min(parallelism, int(*completions)-c.succeeded))
	case c.succeeded > 0: // the active pods continue, and no other pod starts
		return len(c.active)
	}
	return parallelism
}

// missing is how many pods may be created. It is negative if there are too many.
func (c *jobPods) missing() int {
	if c.replacesOnlyFailed() {
		return c.desired() - len(c.active) - c.terminating
	}
	return c.desired() - len(c.active)
}

func podsAtIndexes(count jobPods) map[int]int {
	pods := map[int]int{}
	for _, pod := range count.active {
		if index := indexOf(count.job, pod); isIndexed(count.job) && index >= 0 {
			pods[index]++
		}
	}
	return pods
}

// removedFinalizers is how many pods lose the finalizer, apart from those that are released.
func removedFinalizers(j *batchv1.Job, result workloads.Result) (count int) {
	for _, a := range result.Actions {
		if removesFinalizer(a) && selects(j.Spec.Selector, a.(plan.Update).After) {
			count++
		}
	}
	return count
}

func removesFinalizer(a plan.Action) bool {
	update, _ := a.(plan.Update)
	before, isPod := update.Before.(*corev1.Pod)
	return isPod && hasJobFinalizer(before) && !hasJobFinalizer(update.After.(*corev1.Pod))
}

func isIndexed(j *batchv1.Job) bool {
	return j.Spec.CompletionMode != nil && *j.Spec.CompletionMode == batchv1.IndexedCompletion
}

func hasCondition(j *batchv1.Job, kind batchv1.JobConditionType) bool {
	return slices.ContainsFunc(j.Status.Conditions, func(c batchv1.JobCondition) bool { return c.Type == kind && c.Status == corev1.ConditionTrue })
}

func isEnding(j *batchv1.Job) bool {
	return hasCondition(j, batchv1.JobFailureTarget) || hasCondition(j, batchv1.JobSuccessCriteriaMet)
}

func hasFinished(j *batchv1.Job) bool {
	return hasCondition(j, batchv1.JobFailed) || hasCondition(j, batchv1.JobComplete)
}

func hasJobFinalizer(pod *corev1.Pod) bool {
	return slices.Contains(pod.Finalizers, batchv1.JobTrackingFinalizer)
}

func listedPods(j *batchv1.Job) map[types.UID]bool {
	listed := map[types.UID]bool{}
	if list := j.Status.UncountedTerminatedPods; list != nil {
		for _, uid := range slices.Concat(list.Succeeded, list.Failed) {
			listed[uid] = true
		}
	}
	return listed
}

// indexOf is the completion index of a pod, or -1.
func indexOf(j *batchv1.Job, pod *corev1.Pod) int {
	index, err := strconv.Atoi(pod.Annotations[batchv1.JobCompletionIndexAnnotation])
	if err != nil || index < 0 || j.Spec.Completions == nil || index >= int(*j.Spec.Completions) {
		return -1
	}
	return index
}

// indexesOf reads "0,2-4", as far as these are indexes of the Job.
func indexesOf(j *batchv1.Job, text string) map[int]bool {
	indexes := map[int]bool{}
	for part := range strings.SplitSeq(text, ",") {
		first, last, _ := strings.Cut(part, "-")
		from, err := strconv.Atoi(first)
		to, _ := strconv.Atoi(cmp.Or(last, first))
		for i := from; err == nil && i <= min(to, int(*j.Spec.Completions)-1); i++ {
			indexes[i] = true
		}
	}
	return indexes
}
