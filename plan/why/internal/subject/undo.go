package subject

import (
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/nodematch"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/why/internal/fix"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// Undo returns the command that goes back to the newest version that still runs, if there is one.
// Without a number, kubectl goes back to the version before this one, which may never have run.
func (p Pod) Undo() fix.Commands {
	old := generic.Filter(p.oldPods(), func(pod *corev1.Pod) bool { return IsSteady(pod, p.Now()) })
	if len(old) > 0 && objects.ControllerOf(p.Pod) == "" { // only an event shows the pod, so all others seem old
		old = generic.Without(old, p.hasCurrentTemplate)
	}
	needsNewPods := len(old) > 0 && len(old) < int(objects.Replicas(p.Workload))
	if needsNewPods && p.lacksOnlyNode() && p.Cluster.Knows("Node") {
		old = generic.Without(old, p.fitsNoBetter)
	}
	if len(old) == 0 {
		return nil
	}
	command := fix.ChangeSpec("rollout undo", plan.RefTo(p.Workload))
	history := workloads.History(p.Workload, p.Cluster.List("ReplicaSet", p.Namespace))
	for i, revision := range slices.Backward(history) {
		runs := func(pod *corev1.Pod) bool { return metav1.GetControllerOfNoCopy(pod).Name == revision.Name }
		if slices.ContainsFunc(old, runs) {
			if i != len(history)-2 {
				command[0].Args = append(command[0].Args, fmt.Sprintf("--to-revision=%d", revision.Number))
			}
			break
		}
	}
	command[0].Note = "this rolls back to the revision that still has ready pods"
	command[0].NoteIsAboutCommand = true
	if p.Workload.(*appsv1.Deployment).Spec.Paused {
		return fix.ChangeSpec("rollout resume", plan.RefTo(p.Workload)).
			With("run this first, because a paused Deployment cannot be rolled back").
			Then(command)
	}
	return command
}

// hasCurrentTemplate reports whether another pod of a Deployment belongs to its new ReplicaSet.
func (p Pod) hasCurrentTemplate(other *corev1.Pod) bool {
	current := p.Cluster.NewReplicaSet(p.Workload.(*appsv1.Deployment))
	return current != nil && objects.ControllerOf(other) == current.UID
}

// lacksOnlyNode reports whether a pod has no node, and other pods of its revision work.
func (p Pod) lacksOnlyNode() bool {
	return p.Spec.NodeName == "" && slices.ContainsFunc(p.Cluster.Evidence(p.Workload).Steady, p.HasSameController)
}

// fitsNoBetter reports whether a pod of an old revision is at least as large as this pod, and would
// find no node in its place. A rollback to that revision would get stuck in the same way.
func (p Pod) fitsNoBetter(old *corev1.Pod) bool {
	type revisions struct{ current, old types.UID }
	return Memo(p.Cluster, revisions{objects.ControllerOf(p.Pod), objects.ControllerOf(old)}, func() bool {
		if generic.Deref(old.Spec.Priority, 0) > generic.Deref(p.Spec.Priority, 0) { // it may preempt other pods
			return false
		}
		oldRequests := nodematch.Requests(&old.Spec)
		for name, request := range nodematch.Requests(&p.Spec) {
			if request.Cmp(oldRequests[name]) > 0 {
				return false
			}
		}
		substitute := &corev1.Pod{ObjectMeta: p.ObjectMeta, Spec: old.Spec}
		substitute.Labels = old.Labels
		return len(p.Cluster.Scheduling().Fit(substitute).Nodes()) == 0
	})
}
