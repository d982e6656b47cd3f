package plantest

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/plannertest/violation"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/sim/components"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// This file says what in a user's manifest keeps a test from working. A wrapper, an edit or a Goal
// may make up for most such fields. So they fail no test: they are logged, or explain a failure.

// checkKind refuses a workload of another kind, if neither the planner nor the Goal can read it.
func (s Scope) checkKind(first Snapshot) error {
	kind := s.Kind(s.Policy)
	readGoal := func() error {
		_ = s.Goal(first)
		return nil
	}
	if slices.Contains(first.List(kind.Name), first.Workload) || s.tryPlan(first).err == nil || catchPanic(readGoal) == nil {
		return nil
	}
	return startError(0, fmt.Errorf("its kind is %s, and the Subject is for a %s: put the workload first, and use the Subject of its kind",
		plan.KindOf(first.Workload).Kind, kind.Name))
}

// unlessOverridden returns a mistake in the stored workload if the planner is shown it, too.
func (s Subject) unlessOverridden(at Snapshot, find func(Snapshot) string) string {
	mistake := find(at)
	if mistake == "" || s.wrapped == nil {
		return mistake
	}
	_ = catchPanic(func() error { // each check reports a wrapper that panics
		mistake = s.wrapped.unlessOverridden(s.wrapped.shown(at), find)
		return nil
	})
	return mistake
}

// whyNoPods names the field for which the workload of Start keeps no pods, if there is one.
func whyNoPods(first Snapshot) string {
	deletesWorkload := func(a plan.Action) bool {
		_, deletes := a.(plan.Delete)
		return deletes && plan.Targets(first.Workload, a)
	}
	if slices.ContainsFunc(components.CollectGarbage(first.Now, &first.Server).Actions, deletesWorkload) {
		return "the garbage collector deletes the workload of Start: remove its metadata.ownerReferences"
	}
	if d, isDeployment := first.Workload.(*appsv1.Deployment); isDeployment && d.Spec.Paused && len(first.List("ReplicaSet")) == 0 {
		return "the Deployment of Start gets no pods until an edit resumes it: remove its spec.paused"
	}
	ds, isDaemonSet := first.Workload.(*appsv1.DaemonSet)
	getsPod := func(node *corev1.Node) bool {
		shouldRun, _ := runsOn(ds, node)
		return shouldRun
	}
	if isDaemonSet && !slices.ContainsFunc(All[*corev1.Node](first), getsPod) {
		return "no Node of Start matches the nodeSelector, affinity and tolerations of the DaemonSet: label the Nodes, or add some"
	}
	return ""
}

// setupError is a failure that the built-in planner could have, too. So it names no guarantee.
type setupError struct {
	mistake string
	symptom error
}

func (e setupError) Error() string {
	symptom := e.symptom
	if broken, isViolation := errors.AsType[*violation.Error](symptom); isViolation {
		symptom = broken.Err
	}
	return fmt.Sprintf("plantest: check the workload in Start and Edits: %s. The symptom: %v", e.mistake, symptom)
}

func (e setupError) Unwrap() error { return e.symptom }

// blameSetup adds to a problem the field of the stored workload that explains it, if there is one.
func (m *model) blameSetup(at state, problem error) error {
	now := m.snapshot(at)
	if problem == nil || m.isDrawn || now.Workload == nil || workloads.Template(now.Workload) == nil {
		return problem
	}
	var mistake string
	_, isViolation := errors.AsType[*violation.Error](problem)
	switch {
	case apierrors.IsInvalid(problem):
		mistake = m.unlessOverridden(now, invalidPods)
	case len(fieldErrors(problem)) > 0 && isInvalid(now.Workload):
		mistake = "it is invalid. Correct the following field"
	case errors.Is(problem, errNoRest):
		mistake = m.unlessOverridden(now, tooManyPods)
	case violation.Breaks(problem, "Converges"):
		mistake = cmp.Or(m.invalidPolicy(now), m.unlessOverridden(now, obstacle))
	case isViolation:
		mistake = m.invalidPolicy(now)
	}
	if mistake == "" {
		return problem
	}
	return setupError{mistake, problem}
}

// invalidPods finds what the simulated API server accepts in a workload, and refuses in its pods.
func invalidPods(at Snapshot) string {
	const maxName = 52 // the label controller-revision-hash has the name, a dash, and a hash of up to 10 characters
	_, isStatefulSet := at.Workload.(*appsv1.StatefulSet)
	switch {
	case len(workloads.Template(at.Workload).Spec.Containers) == 0:
		return "the pod template has no spec.containers. Add a container"
	case isStatefulSet && len(at.Workload.GetName()) > maxName:
		return fmt.Sprintf("metadata.name is too long for the labels of the pods. Shorten it to %d characters", maxName)
	}
	return ""
}

// invalidPolicy finds an annotation for which the planner holds back more than the rules expect.
func (m *model) invalidPolicy(at Snapshot) string {
	if at.Workload.GetAnnotations()[workloads.PolicyAnnotation] == "" {
		return "" // a wrapper that writes an invalid policy has a bug
	}
	for _, event := range m.tryPlan(at).Events {
		if event.Reason == "InvalidPolicy" {
			return event.Message + ". Correct the annotation, or remove it"
		}
	}
	return ""
}

// maxPods is a size at which the slowest rollout still ends well within maxSettleSteps.
const maxPods = 30

func tooManyPods(at Snapshot) string {
	field, pods := "spec.replicas", generic.Deref(workloads.Replicas(at.Workload), 1)
	switch w := at.Workload.(type) {
	case *appsv1.DaemonSet:
		field, pods = "the number of Nodes", int32(len(at.List("Node")))
	case *batchv1.Job:
		field, pods = sizeOfJob("spec", w.Spec)
	case *batchv1.CronJob:
		field, pods = sizeOfJob("spec.jobTemplate.spec", w.Spec.JobTemplate.Spec)
	}
	if pods <= maxPods {
		return ""
	}
	return fmt.Sprintf("%s is %d, so a history is slow, and may end too early. Lower it to %d or less", field, pods, maxPods)
}

func sizeOfJob(path string, spec batchv1.JobSpec) (field string, pods int32) {
	if spec.Completions != nil {
		return path + ".completions", *spec.Completions
	}
	return path + ".parallelism", generic.Deref(spec.Parallelism, 1)
}

// obstacle finds what keeps a correct planner from its goal.
func obstacle(at Snapshot) string {
	return cmp.Or(idleJob(at), heldByFinalizer(at), noSelectedNode(at))
}

func idleJob(at Snapshot) string {
	j, isJob := at.Workload.(*batchv1.Job)
	switch {
	case !isJob || hasFinished(j) || len(ActivePods(at)) > 0:
		return ""
	case isManagedElsewhere(j) && j.Status.StartTime == nil:
		return "spec.managedBy leaves the Job to another controller. Remove that field"
	case generic.Deref(j.Spec.Parallelism, 1) == 0:
		return "spec.parallelism is 0, so the Job gets no pods. Raise it"
	}
	return ""
}

func heldByFinalizer(at Snapshot) string {
	j, isJob := at.Workload.(*batchv1.Job)
	if isJob && j.Spec.TTLSecondsAfterFinished != nil && j.DeletionTimestamp != nil && len(at.List("Pod")) == 0 {
		return "metadata.finalizers holds the Job after its ttlSecondsAfterFinished. Unless your code has to release the Job, remove them"
	}
	for _, finalizer := range workloads.Template(at.Workload).Finalizers {
		isHeld := func(pod *corev1.Pod) bool {
			return pod.DeletionTimestamp != nil && slices.Contains(pod.Finalizers, finalizer)
		}
		if slices.ContainsFunc(All[*corev1.Pod](at), isHeld) {
			return fmt.Sprintf("the finalizer %q holds a deleted pod. "+
				"Unless your code has to release the pod, remove it from metadata.finalizers of the pod template", finalizer)
		}
	}
	return ""
}

func noSelectedNode(at Snapshot) string {
	nodes, spec := All[*corev1.Node](at), &workloads.Template(at.Workload).Spec
	isSelected := func(node *corev1.Node) bool { return hasSelectedLabels(node, spec) }
	isUnscheduled := func(pod *corev1.Pod) bool { return pod.Spec.NodeName == "" }
	if len(nodes) == 0 || slices.ContainsFunc(nodes, isSelected) || !slices.ContainsFunc(ActivePods(at), isUnscheduled) {
		return ""
	}
	return "no Node matches the nodeSelector of the pod template. Give the Nodes of Start these labels"
}
