package plantest

import (
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/workloads"
	"github.com/kubeplan/kubeplan/replicaset"
)

// ReplicaSets returns the Subject for package replicaset. Its rules know the policy Keep, but Draw
// does not set it: put it into the Policy of your snapshots or of your Scope.
//
// Start has the ReplicaSet web, with 2 replicas. The Edits scale it to 3, and to 1.
func ReplicaSets() Subject {
	return Subject{
		Kind: WithPolicy(workloads.ReplicaSet),
		Draw: drawReplicaSet,
		Invalid: map[string]func(*Snapshot){
			"observed.now":         forgetNow,
			"spec.replicas":        Change(func(rs *appsv1.ReplicaSet) { rs.Spec.Replicas = new(int32(-1)) }),
			"spec.minReadySeconds": Change(func(rs *appsv1.ReplicaSet) { rs.Spec.MinReadySeconds = -1 }),
			"spec.selector":        Change(func(rs *appsv1.ReplicaSet) { rs.Spec.Selector = nil }),
			"spec.selector.matchExpressions[0].operator": Change(func(rs *appsv1.ReplicaSet) {
				rs.Spec.Selector = &metav1.LabelSelector{MatchExpressions: []metav1.LabelSelectorRequirement{{Key: "app", Operator: "Near"}}}
			}),
			"spec.template.metadata.labels": Change(func(rs *appsv1.ReplicaSet) {
				rs.Spec.Selector, rs.Spec.Template.Labels = selectApp("web"), map[string]string{"app": "site"}
			}),
			"spec.template.spec.restartPolicy": Change(func(rs *appsv1.ReplicaSet) {
				rs.Spec.Template.Spec.RestartPolicy = corev1.RestartPolicyNever
			}),
			"spec.template.spec.activeDeadlineSeconds": Change(func(rs *appsv1.ReplicaSet) {
				rs.Spec.Template.Spec.ActiveDeadlineSeconds = new(int64(1))
			}),
			"policy.burst":     ChangePolicy(func(p *replicaset.Policy) { p.Burst = -1 }),
			"policy.scaleDown": ChangePolicy(func(p *replicaset.Policy) { p.ScaleDown = "Oldest" }),
		},
		Defaults: func(obj plan.Object) {
			if rs := obj.(*appsv1.ReplicaSet); rs.Spec.Replicas == nil {
				rs.Spec.Replicas = new(int32(1))
			}
		},

		Step:      replicaSetStep,
		StaleStep: replicaSetStaleStep,
		Formulas:  replicaSetFormulas,
		Goal:      replicaSetGoal,
		Rounds:    12, // with a burst of 1: the most pods, and the status after each

		Start: []plan.Object{&appsv1.ReplicaSet{
			ObjectMeta: metav1.ObjectMeta{Namespace: metav1.NamespaceDefault, Name: "web"},
			Spec:       appsv1.ReplicaSetSpec{Replicas: new(int32(2)), Selector: selectApp("web"), Template: webTemplate()},
		}},
		Edits: []Edit{
			EditOf("kubectl scale rs web --replicas 3", "web", func(rs *appsv1.ReplicaSet) { rs.Spec.Replicas = new(int32(3)) }),
			EditOf("kubectl scale rs web --replicas 1", "web", func(rs *appsv1.ReplicaSet) { rs.Spec.Replicas = new(int32(1)) }),
		},
	}.withSecondLook()
}

// replicaSetPods are the pods of a ReplicaSet, counted in the plainest way.
type replicaSetPods struct {
	rs        *appsv1.ReplicaSet
	desired   int
	active    int // not finished, not being deleted, and controlled
	kept      int // of the active pods: the policy Keep selects them
	orphans   int // to be adopted
	replaced  int // of the orphans: the API server has refused the adoption
	toRelease int
	status    appsv1.ReplicaSetStatus // which they call for, without the conditions
}

func countReplicaSetPods(s Snapshot) replicaSetPods {
	rs := s.Workload.(*appsv1.ReplicaSet)
	count := replicaSetPods{rs: rs, desired: 1, status: appsv1.ReplicaSetStatus{ObservedGeneration: rs.Generation, TerminatingReplicas: new(int32)}}
	if rs.Spec.Replicas != nil {
		count.desired = int(*rs.Spec.Replicas)
	}
	for _, pod := range All[*corev1.Pod](s) {
		if pod.Status.Phase == corev1.PodSucceeded || pod.Status.Phase == corev1.PodFailed {
			continue
		}
		controlled, orphan := isControlledBy(pod, rs), metav1.GetControllerOf(pod) == nil
		selected, terminating := selects(rs.Spec.Selector, pod), pod.DeletionTimestamp != nil
		switch {
		case controlled && selected && terminating:
			*count.status.TerminatingReplicas++
		case controlled && selected:
			count.active++
			if isKept(s, pod) {
				count.kept++
			}
			count.status.Replicas++
			if selects(&metav1.LabelSelector{MatchLabels: rs.Spec.Template.Labels}, pod) {
				count.status.FullyLabeledReplicas++
			}
			if isReady(pod) {
				count.status.ReadyReplicas++
			}
			if isAvailable(pod, rs.Spec.MinReadySeconds, s.Now) {
				count.status.AvailableReplicas++
			}
		case terminating || rs.DeletionTimestamp != nil:
		case controlled:
			count.toRelease++
		case orphan && selected:
			count.orphans++
			if wasRefused(s.Undone, pod) {
				count.replaced++
			}
		}
	}
	return count
}
