package subject

import (
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/why/internal/fix"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// Undo returns the command that goes back to the newest version that still runs, if there is one.
// Without a number, kubectl goes back to the version before this one, which may never have run.
func (p Pod) Undo() fix.Commands {
	old := generic.Filter(p.oldPods(), func(pod *corev1.Pod) bool { return IsSteady(pod, p.Now()) })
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
