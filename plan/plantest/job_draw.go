package plantest

import (
	"fmt"
	"slices"
	"strconv"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"pgregory.net/rapid"

	"github.com/kubeplan/kubeplan/job"
	"github.com/kubeplan/kubeplan/plan"
)

const otherManager = "example.com/queue"

// drawJob draws a Job at any point of its lifecycle, and up to six pods around it.
func drawJob(t *rapid.T) Snapshot {
	policy := job.Policy{Burst: Pick(t, "burst", 0, 0, 1, 2)}
	j := &batchv1.Job{
		TypeMeta:   metav1.TypeMeta{APIVersion: "batch/v1", Kind: "Job"},
		ObjectMeta: metav1.ObjectMeta{Namespace: metav1.NamespaceDefault, Name: "train", UID: "uid-of-train", Generation: 1},
		Spec: batchv1.JobSpec{
			Parallelism:  Pick(t, "parallelism", new(int32(2)), new(int32(3)), new(int32(1)), nil, new(int32(0))),
			Completions:  Pick(t, "completions", new(int32(3)), new(int32(2)), new(int32(5)), nil, new(int32(0))),
			BackoffLimit: Pick(t, "backoffLimit", nil, new(int32(1)), new(int32(0)), new(int32(3))),
			Template:     jobTemplate(),
		},
	}
	if Rarely(t, "own kind", 6) {
		j.TypeMeta = metav1.TypeMeta{APIVersion: "example.com/v1", Kind: "Errand"}
	}
	drawNotes(t, &j.ObjectMeta)
	drawTemplateNotes(t, &j.Spec.Template.ObjectMeta)
	j.Spec.Template.Spec.InitContainers = drawInitContainers(t)
	if Rarely(t, "own variable", 6) {
		j.Spec.Template.Spec.Containers[0].Env = []corev1.EnvVar{{Name: Pick(t, "variable", "MODE", indexVariable), Value: "7"}}
	}
	if Rarely(t, "managedBy", 8) {
		j.Spec.ManagedBy = new(Pick(t, "manager", batchv1.JobControllerName, otherManager))
	}
	podLabels := jobLabels(j)
	if rapid.Bool().Draw(t, "manual selector") {
		j.Spec.ManualSelector, j.Spec.Selector, podLabels = new(true), drawSelector(t), j.Spec.Template.Labels
	}
	drawJobPolicies(t, &j.Spec)
	drawJobStatus(t, j)

	owner := *metav1.NewControllerRef(j, j.GroupVersionKind())
	template := j.Spec.Template
	template.Labels = podLabels
	var others []plan.Object
	for _, pod := range DrawPods(t, 6, owner, template, func(t *rapid.T, _ int, pod *corev1.Pod) { varyJobPod(t, j, pod) }) {
		others = append(others, pod)
	}
	return jobSnapshot(t, policy, j, others)
}

func jobSnapshot(t *rapid.T, policy any, j *batchv1.Job, pods []plan.Object) Snapshot {
	for _, pod := range pods {
		drawEnd(t, pod.(*corev1.Pod))
	}
	return NewSnapshot(policy, j, pods...)
}

func drawJobPolicies(t *rapid.T, spec *batchv1.JobSpec) {
	if spec.Completions != nil && rapid.Bool().Draw(t, "indexed") {
		spec.CompletionMode = new(batchv1.IndexedCompletion)
		if rapid.Bool().Draw(t, "limit per index") {
			spec.BackoffLimitPerIndex = Pick(t, "backoffLimitPerIndex", new(int32(1)), new(int32(0)), new(int32(2)))
			spec.MaxFailedIndexes = Pick(t, "maxFailedIndexes", nil, new(int32(0)), new(min(1, *spec.Completions)))
		}
		if *spec.Completions > 1 && Rarely(t, "success policy", 4) {
			spec.SuccessPolicy = &batchv1.SuccessPolicy{Rules: []batchv1.SuccessPolicyRule{Pick(t, "rule",
				batchv1.SuccessPolicyRule{SucceededCount: new(int32(1))}, batchv1.SuccessPolicyRule{SucceededIndexes: new("0-1")},
				batchv1.SuccessPolicyRule{SucceededIndexes: new("0-1"), SucceededCount: new(int32(1))},
				batchv1.SuccessPolicyRule{SucceededIndexes: new("1"), SucceededCount: new(int32(0))})}}
		}
	}
	switch Pick(t, "pods", "", "", "", "failure policy", "on failure", "replaced once failed") {
	case "failure policy":
		spec.PodFailurePolicy = drawFailurePolicy(t, spec)
	case "on failure":
		spec.Template.Spec.RestartPolicy = corev1.RestartPolicyOnFailure
	case "replaced once failed":
		spec.PodReplacementPolicy = new(batchv1.Failed)
	}
	if Rarely(t, "suspended", 5) {
		spec.Suspend = new(true)
	}
	if Rarely(t, "deadline", 5) {
		spec.ActiveDeadlineSeconds = Pick(t, "activeDeadlineSeconds", new(int64(60)), new(int64(5)), new(int64(0)))
	}
	if Rarely(t, "ttl", 4) {
		spec.TTLSecondsAfterFinished = Pick(t, "ttlSecondsAfterFinished", new(int32(10)), new(int32(0)))
	}
}

func drawFailurePolicy(t *rapid.T, spec *batchv1.JobSpec) *batchv1.PodFailurePolicy {
	actions := []batchv1.PodFailurePolicyAction{
		batchv1.PodFailurePolicyActionIgnore, batchv1.PodFailurePolicyActionFailJob, batchv1.PodFailurePolicyActionCount,
	}
	if spec.BackoffLimitPerIndex != nil {
		actions = slices.Insert(actions, 0, batchv1.PodFailurePolicyActionFailIndex)
	}
	rules := make([]batchv1.PodFailurePolicyRule, Pick(t, "rules", 1, 2))
	for i := range rules {
		rules[i].Action = Pick(t, "action", actions...)
		if Rarely(t, "onPodConditions", 3) {
			disrupted := batchv1.PodFailurePolicyOnPodConditionsPattern{Type: corev1.DisruptionTarget, Status: corev1.ConditionTrue}
			rules[i].OnPodConditions = append(rules[i].OnPodConditions, disrupted)
			continue
		}
		rules[i].OnExitCodes = &batchv1.PodFailurePolicyOnExitCodesRequirement{
			Operator: Pick(t, "operator", batchv1.PodFailurePolicyOnExitCodesOpIn, batchv1.PodFailurePolicyOnExitCodesOpNotIn),
			Values:   []int32{3}, ContainerName: Pick(t, "container", nil, new("main")),
		}
	}
	return &batchv1.PodFailurePolicy{Rules: rules}
}

// drawEnd adds what a podFailurePolicy reads beside the main container: a disruption, and an init
// container.
func drawEnd(t *rapid.T, pod *corev1.Pod) {
	if (pod.Status.Phase == corev1.PodFailed || pod.DeletionTimestamp != nil) && rapid.Bool().Draw(t, "disrupted") {
		status := Pick(t, "DisruptionTarget", corev1.ConditionTrue, corev1.ConditionTrue, corev1.ConditionFalse)
		pod.Status.Conditions = append(pod.Status.Conditions, corev1.PodCondition{Type: corev1.DisruptionTarget, Status: status})
	}
	// A kubelet may refuse a pod, or its node may be lost.
	if pod.Status.Phase == corev1.PodFailed && Rarely(t, "no container has ended", 5) {
		pod.Status.ContainerStatuses = Pick(t, "containers", nil, []corev1.ContainerStatus{{Name: "main"}})
	}
	if pod.Annotations[batchv1.JobCompletionIndexAnnotation] != "" && Rarely(t, "ignored failures", 4) {
		pod.Annotations[batchv1.JobIndexIgnoredFailureCountAnnotation] = "1"
	}
	if len(pod.Spec.InitContainers) == 0 || len(pod.Status.ContainerStatuses) == 0 {
		pod.Status.InitContainerStatuses = nil
		return
	}
	side := corev1.ContainerStatus{Name: "side", RestartCount: Pick[int32](t, "restarts", 0, 0, 1)}
	if main := pod.Status.ContainerStatuses[0].State.Terminated; main != nil {
		side.State.Terminated = &corev1.ContainerStateTerminated{FinishedAt: main.FinishedAt}
		if pod.Spec.InitContainers[0].RestartPolicy != nil { // a sidecar ends last, and with any code
			side.State.Terminated.ExitCode = Pick[int32](t, "exit code", 0, 3)
			if later := Past(t, "finished"); main.FinishedAt.Before(&later) {
				side.State.Terminated.FinishedAt = later
			}
		}
	}
	pod.Status.InitContainerStatuses = []corev1.ContainerStatus{side}
}

func drawJobStatus(t *rapid.T, j *batchv1.Job) {
	if Rarely(t, "deleted", 10) {
		j.DeletionTimestamp, j.Finalizers = new(Past(t, "deleted at")), []string{metav1.FinalizerDeleteDependents}
	}
	if rapid.Bool().Draw(t, "not started") {
		return
	}
	status := &j.Status
	status.StartTime = new(Past(t, "started"))
	status.Active = rapid.Int32Range(0, 2).Draw(t, "status.active")
	status.Ready = Pick(t, "status.ready", nil, new(status.Active))
	status.Terminating = Pick(t, "status.terminating", nil, new(int32(1)))
	status.Failed = rapid.Int32Range(0, 2).Draw(t, "status.failed")
	if isIndexed(j) {
		status.CompletedIndexes = Pick(t, "completedIndexes", "", "0", "0,1", "1,4")
		status.Succeeded = int32(len(indexesOf(j, status.CompletedIndexes)))
		if j.Spec.BackoffLimitPerIndex != nil {
			status.FailedIndexes = Pick(t, "failedIndexes", nil, new(""), new("2"))
		}
	} else {
		status.Succeeded = rapid.Int32Range(0, 2).Draw(t, "status.succeeded")
	}
	set := func(kinds ...batchv1.JobConditionType) {
		for _, kind := range kinds {
			since := Past(t, "since")
			status.Conditions = append(status.Conditions, batchv1.JobCondition{
				Type: kind, Status: corev1.ConditionTrue, Reason: "Before", Message: "as before", LastProbeTime: since, LastTransitionTime: since,
			})
		}
	}
	switch Pick(t, "end", "", "", "", "", "", "", "fails", "succeeds", "failed", "succeeded") {
	case "fails":
		set(batchv1.JobFailureTarget)
	case "failed":
		set(batchv1.JobFailureTarget, batchv1.JobFailed)
	case "succeeds":
		set(batchv1.JobSuccessCriteriaMet)
	case "succeeded":
		set(batchv1.JobSuccessCriteriaMet, batchv1.JobComplete)
		status.CompletionTime = new(status.Conditions[1].LastTransitionTime)
	}
	if Rarely(t, "was suspended", 5) {
		set(batchv1.JobSuspended)
		suspended := &status.Conditions[len(status.Conditions)-1]
		suspended.Reason, suspended.Message = "JobSuspended", "Job suspended"
	}
}

// varyJobPod gives a pod the finalizer, an index and an exit code. The status may list it already.
func varyJobPod(t *rapid.T, j *batchv1.Job, pod *corev1.Pod) {
	if !Rarely(t, "counted", 5) {
		pod.Finalizers = append(pod.Finalizers, batchv1.JobTrackingFinalizer)
	}
	if isIndexed(j) {
		pod.Annotations = map[string]string{
			batchv1.JobCompletionIndexAnnotation:   Pick(t, "index", "0", "1", "2", "0", "1", "2", "7", ""),
			batchv1.JobIndexFailureCountAnnotation: Pick(t, "failures of the index", "0", "0", "1"),
		}
	}
	pod.Status.Phase = Pick(t, "phase of a Job's pod", pod.Status.Phase, corev1.PodSucceeded, corev1.PodFailed)
	if !isFinished(pod) {
		return
	}
	code := int32(0)
	if pod.Status.Phase == corev1.PodFailed {
		code = Pick[int32](t, "exit code", 1, 3)
	}
	pod.Status.Conditions = nil
	pod.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: "main", State: corev1.ContainerState{
		Terminated: &corev1.ContainerStateTerminated{ExitCode: code, FinishedAt: Past(t, "finished")},
	}}}
	if j.Status.StartTime == nil || hasFinished(j) || !Rarely(t, "listed", 4) {
		return
	}
	if j.Status.UncountedTerminatedPods == nil {
		j.Status.UncountedTerminatedPods = &batchv1.UncountedTerminatedPods{}
	}
	if list := j.Status.UncountedTerminatedPods; code != 0 {
		list.Failed = append(list.Failed, pod.UID)
	} else if !isIndexed(j) {
		list.Succeeded = append(list.Succeeded, pod.UID)
	}
}

// drawRunningJob draws a Job that is far from its end, with too many or too few pods.
func drawRunningJob(t *rapid.T, at Snapshot) Snapshot {
	j := at.Workload.(*batchv1.Job)
	j.Spec.ActiveDeadlineSeconds, j.Spec.SuccessPolicy, j.Spec.BackoffLimit = nil, nil, new(Pick[int32](t, "backoffLimit", 6, 6, 1))
	if j.Spec.Completions != nil {
		j.Spec.Completions = new(int32(5))
	}
	j.Status = batchv1.JobStatus{StartTime: new(seconds(Epoch.Add(-time.Hour)))}
	failures := 0
	if j.Spec.Template.Spec.RestartPolicy == corev1.RestartPolicyNever && Rarely(t, "failures with a policy", 3) {
		if rapid.Bool().Draw(t, "an index is retried") {
			j.Spec.CompletionMode, j.Spec.Completions = new(batchv1.IndexedCompletion), new(int32(5))
			j.Spec.BackoffLimitPerIndex = new(int32(2))
		}
		failures, j.Spec.PodFailurePolicy = Pick(t, "failures", 1, 2), drawFailurePolicy(t, &j.Spec)
	}
	withDefaults := j.DeepCopy()
	setJobDefaults(withDefaults)
	var others []plan.Object
	for i := range Pick(t, "pods", 1, 2, 3, 4, 5, 0) {
		name := fmt.Sprintf("train-%d", i)
		pod := drawSimilarPod(t, name, j, withDefaults.Spec.Template)
		index := Pick(t, "index", i, i, i, 4-i, 0, 7)
		switch {
		case i < failures:
			index = 0
			finish(pod, corev1.PodFailed, Pick(t, "failed", Epoch.Add(-time.Hour), Epoch))
			pod.Spec.NodeName, pod.Status.ContainerStatuses[0].State.Terminated.ExitCode = "node-1", 3
		case Rarely(t, "not active", 3):
			state := Pick(t, "state", failed, terminating, succeeded)
			pod = podIn(state, name, "node-1", j, withDefaults.Spec.Template)
			if state != terminating {
				finish(pod, pod.Status.Phase, Past(t, "finished").Time)
			}
		}
		if !Rarely(t, "without the finalizer", 8) {
			pod.Finalizers = []string{batchv1.JobTrackingFinalizer}
		}
		if isIndexed(j) {
			pod.Annotations = map[string]string{batchv1.JobCompletionIndexAnnotation: strconv.Itoa(index)}
		}
		others = append(others, pod)
	}
	return jobSnapshot(t, at.Policy, j, others)
}
