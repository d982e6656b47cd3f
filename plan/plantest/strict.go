package plantest

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"pgregory.net/rapid"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// Strict makes the Subject of a built-in kind, such as [StatefulSets], check all that the package
// of its planner documents:
//
//   - Order says which pods go first, and that a plan goes as far as the bounds allow.
//   - Formulas has more bounds. Histories and the model checker check them, too.
//   - Retries says that a refused action is tried again.
//   - Half of the drawn snapshots are in the middle of an update or a scale-down. Some of these
//     have orphans.
//
// Without Strict, histories and the model checker accept every order that keeps the bounds. Call
// Strict before you change the rules of the Subject. If your wrapper changes the order on purpose,
// then set Order to your own rule.
func Strict(s Subject) Subject {
	var workload plan.Object
	if len(s.Start) > 0 {
		workload = s.Start[0]
	}
	var midway func(*rapid.T, Snapshot) Snapshot
	switch workload.(type) {
	case *appsv1.ReplicaSet:
		s.Order, midway = replicaSetOrder, drawScaleDown
	case *appsv1.Deployment:
		s.Order, midway = deploymentOrder, drawRollout
	case *appsv1.DaemonSet:
		s.Order, midway = named("UpdateOrder", daemonSetOrder), drawDaemonSetUpdate
		s.Formulas = both(s.Formulas, named("FinishedPods", finishedDaemonPods))
	case *appsv1.StatefulSet:
		s.Order, midway = statefulSetOrder, drawStatefulSetUpdate
		s.Formulas = both(statefulSetStatus, statefulSetBounds) // the plain Formulas have a part of the order
	case *batchv1.Job:
		s.Order, midway = named("Pace", jobOrder), drawRunningJob
		s.Formulas = both(s.Formulas, jobBounds)
	case *batchv1.CronJob:
		s.Order, midway = named("History", cronJobOrder), drawMissedRuns
		s.Formulas = both(s.Formulas, cronJobReports)
	default:
		panic(fmt.Sprintf("plantest: Strict needs the Subject of a built-in kind, and Start[0] is %T: "+
			"for your own kind, set Subject.Order", workload))
	}
	s.Retries = true
	draw := s.Draw
	s.Draw = func(t *rapid.T) Snapshot {
		at := draw(t)
		if rapid.Bool().Draw(t, "midway") {
			at.Workload = generic.DeepCopy(at.Workload)
			at.Workload.SetDeletionTimestamp(nil)
			at.Workload.SetDeletionGracePeriodSeconds(nil)
			at = midway(t, at) // keeps the spec and the policy, and replaces the other objects
			if Rarely(t, "orphans", 4) {
				at = withOrphans(t, at)
			}
		}
		return at
	}
	return s
}

// withOrphans takes most pods or ReplicaSets from the workload, as if a user had deleted it with
// --cascade=orphan and created it again. A Deployment scales nothing beside an orphan until the API
// server has refused the adoption, so it may get such refusals.
func withOrphans(t *rapid.T, at Snapshot) Snapshot {
	_, isDeployment := at.Workload.(*appsv1.Deployment)
	isRefused := isDeployment && rapid.Bool().Draw(t, "adoption refused")
	for _, adopted := range slices.Concat(at.List("Pod"), at.List("ReplicaSet")) {
		if !isControlledBy(adopted, at.Workload) || Rarely(t, "adopted", 4) {
			continue
		}
		orphan := generic.DeepCopy(adopted)
		orphan.SetOwnerReferences(nil)
		if err := at.Server.Load(orphan); err != nil {
			t.Fatal(err)
		}
		if isRefused {
			at.Undone = append(at.Undone, plan.Undone{
				Action:  plan.Update{Before: orphan, After: adopted},
				Refusal: &metav1.Status{Code: http.StatusForbidden, Reason: metav1.StatusReasonForbidden},
			})
		}
	}
	return at
}

// planCheck is the type of Subject.Formulas and Subject.Order.
type planCheck = func(Snapshot, workloads.Result) error

// named makes a check of plans a part of a guarantee.
func named(name string, check planCheck) planCheck {
	return func(at Snapshot, result workloads.Result) error { return guarantee(name, check(at, result)) }
}

// both checks a plan twice. The first check may be nil.
func both(first, second planCheck) planCheck {
	if first == nil {
		return second
	}
	return func(at Snapshot, result workloads.Result) error {
		return errors.Join(first(at, result), second(at, result))
	}
}

// deletedBy returns the objects of a kind that a plan deletes.
func deletedBy(result workloads.Result, kind string) map[types.UID]bool {
	deleted := map[types.UID]bool{}
	for _, a := range result.Actions {
		if d, deletes := a.(plan.Delete); deletes && d.Object.Kind == kind {
			deleted[d.Object.UID] = true
		}
	}
	return deleted
}

// createdBy returns the objects of a Go type that a plan creates.
func createdBy[T plan.Object](result workloads.Result) (created []T) {
	for _, a := range result.Actions {
		create, _ := a.(plan.Create)
		if obj, isT := create.Object.(T); isT {
			created = append(created, obj)
		}
	}
	return created
}

// criterion is one line of a documented order. The pod with the lower rank is deleted first.
type criterion struct {
	first string // describes the pod that is deleted first
	rank  func(*corev1.Pod) int64
}

// checkVictim fails if the first criterion in which two pods differ prefers the victim to stay.
func checkVictim(victim, survivor *corev1.Pod, order []criterion) error {
	for _, c := range order {
		switch cmp.Compare(c.rank(victim), c.rank(survivor)) {
		case -1:
			return nil
		case 1:
			return fmt.Errorf("%s goes before %s, which %s", victim.Name, survivor.Name, c.first)
		}
	}
	return nil
}

// healthOrder is how ReplicaSets and Jobs begin to compare their pods.
func healthOrder() []criterion {
	phases := map[corev1.PodPhase]int64{corev1.PodUnknown: 1, corev1.PodRunning: 2}
	return []criterion{
		{"has no node", func(pod *corev1.Pod) int64 { return oneIf(pod.Spec.NodeName != "") }},
		{"is in an earlier phase", func(pod *corev1.Pod) int64 { return phases[pod.Status.Phase] }},
		{"is not ready", func(pod *corev1.Pod) int64 { return oneIf(isReady(pod)) }},
	}
}

func byRestarts() criterion {
	return criterion{"has more restarts", func(pod *corev1.Pod) (rank int64) {
		for _, container := range pod.Status.ContainerStatuses {
			rank = min(rank, -int64(container.RestartCount))
		}
		return rank
	}}
}

func oneIf(condition bool) int64 {
	if condition {
		return 1
	}
	return 0
}

// readySince is zero for a pod that is not ready.
func readySince(pod *corev1.Pod) time.Time {
	for _, c := range pod.Status.Conditions {
		if c.Type == corev1.PodReady && c.Status == corev1.ConditionTrue {
			return c.LastTransitionTime.Time
		}
	}
	return time.Time{}
}

// controllerRef makes an object the controller of another one.
func controllerRef(owner plan.Object) metav1.OwnerReference {
	return *metav1.NewControllerRef(owner, owner.GetObjectKind().GroupVersionKind())
}

// ownedMeta is the metadata of an object that the owner controls and selects.
func ownedMeta(name string, owner plan.Object, labels map[string]string) metav1.ObjectMeta {
	return metav1.ObjectMeta{
		Namespace: owner.GetNamespace(), Name: name, UID: types.UID("uid-of-" + name),
		CreationTimestamp: seconds(Epoch.Add(-time.Hour)),
		Labels:            maps.Clone(labels), OwnerReferences: []metav1.OwnerReference{controllerRef(owner)},
	}
}

// podState is how far a pod has come.
type podState string

const (
	available   podState = "available"
	justReady   podState = "just ready" // not available, if minReadySeconds is set
	notReady    podState = "not ready"
	pending     podState = "pending"
	terminating podState = "terminating"
	failed      podState = "failed"
	succeeded   podState = "succeeded"
)

// podIn returns a pod of the owner on a node.
func podIn(state podState, name, node string, owner plan.Object, template corev1.PodTemplateSpec) *corev1.Pod {
	pod := &corev1.Pod{ObjectMeta: ownedMeta(name, owner, template.Labels), Spec: *template.Spec.DeepCopy()}
	start(pod, node, pod.CreationTimestamp.Time)
	switch state {
	case justReady:
		setReady(pod, corev1.ConditionTrue, seconds(Epoch))
	case notReady:
		setReady(pod, corev1.ConditionFalse, seconds(Epoch))
	case pending:
		pod.Status = corev1.PodStatus{Phase: corev1.PodPending}
	case terminating:
		pod.DeletionTimestamp, pod.DeletionGracePeriodSeconds = new(seconds(Epoch)), new(int64(30))
	case failed:
		finish(pod, corev1.PodFailed, Epoch)
	case succeeded:
		finish(pod, corev1.PodSucceeded, Epoch)
	}
	return pod
}

// drawSimilarPod draws an active pod that differs from others in few respects. So the last criteria
// of an order get to decide, too.
func drawSimilarPod(t *rapid.T, name string, owner plan.Object, template corev1.PodTemplateSpec) *corev1.Pod {
	state := Pick(t, "state", available, available, available, available, available, justReady, notReady, pending)
	pod := podIn(state, name, Pick(t, "node", "node-1", "node-2", "node-3"), owner, template)
	if state == pending && rapid.Bool().Draw(t, "no node") {
		pod.Spec.NodeName = ""
	}
	if Rarely(t, "another age", 3) {
		pod.CreationTimestamp = Past(t, "created")
	}
	if state == available && Rarely(t, "ready later", 4) {
		setReady(pod, corev1.ConditionTrue, Pick(t, "ready since", Past(t, "since"), metav1.Time{}))
	}
	restarts := Pick[int32](t, "restarts", 0, 0, 0, 1)
	pod.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: "main", RestartCount: restarts}}
	return pod
}
