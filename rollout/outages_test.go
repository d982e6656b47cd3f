package rollout_test

import (
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/kubeplan/kubeplan/internal/plannertest"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/plantest"
	"github.com/kubeplan/kubeplan/plan/workloads"
	"github.com/kubeplan/kubeplan/rollout"
)

var outages = []plannertest.Outage{
	{Search: plannertest.Search{Name: "a canary is scaled to 0 and back", Scope: plantest.Scope{
		Subject: webOf(2, update("web:2"), besideCanary(scaleTo(0)), onlyAt(0, scaleTo(2))),
		Policy:  rollout.Policy{Partition: intstr.FromString("50%")},
		Budget:  plantest.Budget{Edits: 3},
		Always:  atMost(1, "web:2"),
	}}, Mistake: forgetsAtZero},
	{Search: plannertest.Search{Name: "a revision that is held back meets an autoscaler and a second change", Scope: plantest.Scope{
		Subject: reaching("web:1", webOf(1, update("web:2"), update("web:3"), scaleTo(0), onlyAt(0, scaleTo(1)))),
		Policy:  rollout.Policy{Partition: intstr.FromString("100%")},
		Budget:  plantest.Budget{Edits: 4},
		Always:  atMost(0, "web:2", "web:3"),
	}}, Mistake: forgetsAtZero},
	{Search: plannertest.Search{Name: "a rollout that fails is scaled to 0 and back", Scope: plantest.Scope{
		Subject: reaching("web:1", withoutSurge(webOf(1, update("web:2"), scaleTo(0), onlyAt(0, scaleTo(1))))),
		Policy:  rollout.Policy{AbortOnDeadline: true},
		Defects: map[string]plantest.Defect{"web:2": plantest.NeverReady},
		Budget:  plantest.Budget{Edits: 3},
	}}, Mistake: forgetsAtZero},
	{Search: plannertest.Search{Name: "an autoscaler moves while a rollout fails", Scope: plantest.Scope{
		Subject: reaching("web:1", webOf(1, update("web:2"), duringSurge(scaleTo(2)))),
		Policy:  rollout.Policy{AbortOnDeadline: true},
		Defects: map[string]plantest.Defect{"web:2": plantest.NeverReady},
		Pause:   4 * time.Minute,
		Budget:  plantest.Budget{Edits: 2, Faults: 1},
		Always:  abortedInTime,
	}}, Mistake: plannertest.Observing(func(obj, w plan.Object) { // scaling is progress
		if scaledFor := obj.GetAnnotations()["deployment.kubernetes.io/desired-replicas"]; scaledFor == "1" && *w.(*appsv1.Deployment).Spec.Replicas == 2 {
			delete(obj.GetAnnotations(), "kubeplan.io/rollout")
		}
	})},
	{Search: plannertest.Search{Name: "a crash loop is ready for less than minReadySeconds", Scope: plantest.Scope{
		Subject: reaching("web:1", withSpec(webOf(1, update("web:2")), func(spec *appsv1.DeploymentSpec) { spec.MinReadySeconds = 30 })),
		Policy:  rollout.Policy{AbortOnDeadline: true},
		Defects: map[string]plantest.Defect{"web:2": plantest.CrashLoops},
		Pause:   4 * time.Minute,
		Budget:  plantest.Budget{Edits: 1, Faults: 2},
		Always:  abortedInTime,
	}}, Mistake: plannertest.Seeing(func(pod *corev1.Pod, _ plan.Object) { // a ready pod is progress
		for i := range pod.Status.Conditions {
			pod.Status.Conditions[i].LastTransitionTime = metav1.Unix(1, 0)
		}
	})},
	{Search: plannertest.Search{Name: "old pods fail beside a healthy canary", Scope: plantest.Scope{
		Subject: reachingAnyway(0, 1, "web:2", webOf(3, update("web:2"), only(scaleTo(4), func(d *appsv1.Deployment) bool {
			return d.Status.Replicas == 3 && d.Status.UpdatedReplicas == 1 && d.Status.AvailableReplicas == 2
		}))),
		Policy:  rollout.Policy{AbortOnDeadline: true, Partition: intstr.FromString("66%")},
		Defects: map[string]plantest.Defect{"web:1": plantest.WearsOut},
		Pause:   time.Hour, // it never comes, but the new ReplicaSet is younger than the old one
		Budget:  plantest.Budget{Edits: 2, Faults: 1},
	}}, Mistake: plannertest.Seeing(func(pod *corev1.Pod, w plan.Object) { // every unavailable pod counts against the canary
		if w.(*appsv1.Deployment).Status.UnavailableReplicas > 0 {
			pod.Status.Conditions = nil
		}
	})},
	{Search: plannertest.Search{Name: "a node is drained while a revision is held back", Scope: plantest.Scope{
		Subject: draining(reaching("web:1", webOf(1, update("web:2")))),
		Policy:  rollout.Policy{SurgeOnDrain: true, Partition: intstr.FromString("100%")},
		Budget:  plantest.Budget{Edits: 2},
		Always:  atMost(0, "web:2"),
	}}, Mistake: func(_ plannertest.Planner, w plan.Object, observed workloads.Observed) (workloads.Result, error) { // the partition is of D, not of D + 1
		policy := rollout.Policy{SurgeOnDrain: true, Partition: intstr.FromString("100%")}
		if observed.List("Node")[0].(*corev1.Node).Spec.Unschedulable {
			policy.Partition = intstr.IntOrString{}
		}
		return workloads.Deployment(policy).Plan(w, observed)
	}},
	{Search: plannertest.Search{Name: "a node is drained while a rollout is stuck", Scope: plantest.Scope{
		Subject: draining(reachingAnyway(1, 1, "web:1", webOf(1, update("web:2")))),
		Policy:  rollout.Policy{SurgeOnDrain: true},
		Defects: map[string]plantest.Defect{"web:2": plantest.NeverReady},
		Budget:  plantest.Budget{Edits: 2},
	}}, Mistake: seeingReplicaSets(func(rs *appsv1.ReplicaSet) { // no old revision can replace the pod
		if rs.Status.AvailableReplicas > 0 && rs.Annotations["deployment.kubernetes.io/revision"] == "1" {
			rs.DeletionTimestamp = new(metav1.Unix(1, 0))
		}
	})},
	{Search: plannertest.Search{Name: "a new pod fits on no node", Scope: plantest.Scope{
		Subject: withNodes(reaching("web:1", webOf(1, misplaced)), "node-1"),
		Policy:  rollout.Policy{MakeRoomAfter: metav1.Duration{Duration: time.Minute}, AbortOnDeadline: true},
		Budget:  plantest.Budget{Edits: 1},
		Always: func(at plantest.Snapshot) error {
			if at.Workload.GetGeneration() > 1 && plannertest.ReadyPods(at, "web:1") == 0 {
				return errors.New("the only pod is gone")
			}
			return nil
		},
	}}, Mistake: plannertest.Seeing(func(pod *corev1.Pod, _ plan.Object) { // every pending pod lacks only room
		if pod.Spec.NodeSelector = nil; pod.Spec.NodeName == "" {
			pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodScheduled, Message: "Insufficient cpu"}}
		}
	})},
}

func TestOutageStates(t *testing.T) { plannertest.CheckOutageStates(t, outages) }

func TestOutageMutants(t *testing.T) { plannertest.CheckOutageMutants(t, outages) }

// forgetsAtZero knows the rollout only as long as a ReplicaSet has pods.
func forgetsAtZero(healthy plannertest.Planner, w plan.Object, observed workloads.Observed) (workloads.Result, error) {
	if slices.ContainsFunc(observed.List("ReplicaSet"), func(rs plan.Object) bool { return *rs.(*appsv1.ReplicaSet).Spec.Replicas > 0 }) {
		return healthy(w, observed)
	}
	return seeingReplicaSets(func(rs *appsv1.ReplicaSet) { delete(rs.Annotations, "kubeplan.io/rollout") })(healthy, w, observed)
}

// webOf is a Deployment of the image web:1 with these edits.
func webOf(replicas int32, edits ...plantest.Edit) plantest.Subject {
	subject := withSpec(plantest.Deployments(), func(spec *appsv1.DeploymentSpec) { spec.Replicas = &replicas })
	subject.Edits = edits
	return subject
}

func withSpec(subject plantest.Subject, change func(*appsv1.DeploymentSpec)) plantest.Subject {
	change(&subject.Start[0].(*appsv1.Deployment).Spec)
	return subject
}

func withoutSurge(subject plantest.Subject) plantest.Subject {
	return withSpec(subject, func(spec *appsv1.DeploymentSpec) {
		spec.Strategy.RollingUpdate = &appsv1.RollingUpdateDeployment{MaxSurge: new(intstr.FromInt32(0)), MaxUnavailable: new(intstr.FromInt32(1))}
	})
}

func withNodes(subject plantest.Subject, names ...string) plantest.Subject {
	for _, name := range names {
		subject.Start = append(subject.Start, &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: name}})
	}
	return subject
}

// only restricts an edit to some states. That keeps a scope small.
func only(edit plantest.Edit, may func(*appsv1.Deployment) bool) plantest.Edit {
	change := edit.Change
	edit.Change = func(obj plan.Object) {
		if may(obj.(*appsv1.Deployment)) {
			change(obj)
		}
	}
	return edit
}

// besideCanary restricts an edit to a Deployment with one old pod and one new pod.
func besideCanary(edit plantest.Edit) plantest.Edit {
	return only(edit, func(d *appsv1.Deployment) bool {
		return d.Status.UpdatedReplicas == 1 && d.Status.Replicas == 2 && d.Status.AvailableReplicas == 2
	})
}

func onlyAt(replicas int32, edit plantest.Edit) plantest.Edit {
	return only(edit, func(d *appsv1.Deployment) bool { return *d.Spec.Replicas == replicas && d.Status.Replicas == replicas })
}

// duringSurge restricts an edit to a rollout that has started a pod.
func duringSurge(edit plantest.Edit) plantest.Edit {
	return only(edit, func(d *appsv1.Deployment) bool { return d.Status.Replicas > *d.Spec.Replicas })
}

// update changes the image while all pods are available.
func update(image string) plantest.Edit {
	return only(plantest.EditOf("kubectl set image deploy web main="+image, "web", func(d *appsv1.Deployment) {
		d.Spec.Template.Spec.Containers[0].Image = image
	}), func(d *appsv1.Deployment) bool {
		return d.Status.ObservedGeneration == d.Generation && d.Status.AvailableReplicas == *d.Spec.Replicas &&
			*d.Spec.Replicas > 0 && d.Spec.Template.Spec.Containers[0].Image < image
	})
}

// scaleTo scales the Deployment after its image has changed.
func scaleTo(replicas int32) plantest.Edit {
	return only(plantest.EditOf(fmt.Sprint("kubectl scale deploy web --replicas ", replicas), "web", func(d *appsv1.Deployment) {
		d.Spec.Replicas = &replicas
	}), func(d *appsv1.Deployment) bool { return d.Generation > 1 })
}

// misplaced selects a label that no node has.
var misplaced = plantest.EditOf("kubectl edit deploy web", "web", func(d *appsv1.Deployment) {
	if update("web:2").Change(d); d.Spec.Template.Spec.Containers[0].Image == "web:2" {
		d.Spec.Template.Spec.NodeSelector = map[string]string{"typo": "yes"}
	}
})

// reaching adds to the goal that all desired pods are ready and have an image.
func reaching(image string, subject plantest.Subject) plantest.Subject {
	reached := subject.Goal
	subject.Goal = func(at plantest.Snapshot) error {
		if ready, desired := plannertest.ReadyPods(at, image), int(*at.Workload.(*appsv1.Deployment).Spec.Replicas); ready != desired {
			return fmt.Errorf("%d of %d pods of %s are ready", ready, desired, image)
		}
		return reached(at)
	}
	return subject
}

// reachingAnyway is the goal that D pods and a surge exist after an update, and that some of them
// are ready and have an image.
func reachingAnyway(surge, count int, image string, subject plantest.Subject) plantest.Subject {
	subject.Goal = func(at plantest.Snapshot) error {
		all := int(*at.Workload.(*appsv1.Deployment).Spec.Replicas) + surge
		if ready := plannertest.ReadyPods(at, image); at.Workload.GetGeneration() > 1 && (ready != count || len(at.List("Pod")) != all) {
			return fmt.Errorf("%d of %d pods are ready with %s, want %d of %d", ready, len(at.List("Pod")), image, count, all)
		}
		return nil
	}
	return subject
}

// draining adds two nodes, and a user may drain the first node. The drain has to end.
func draining(subject plantest.Subject) plantest.Subject {
	subject = withNodes(subject, "node-1", "node-2")
	subject.Edits = append(subject.Edits, plantest.EditOf("kubectl cordon node-1", "node-1", func(node *corev1.Node) { node.Spec.Unschedulable = true }))
	reached := subject.Goal
	subject.Goal = func(at plantest.Snapshot) error {
		for _, pod := range plantest.All[*corev1.Pod](at) {
			node, err := at.Server.Get(plan.Ref{Kind: "Node", Name: pod.Spec.NodeName})
			if err == nil && node.(*corev1.Node).Spec.Unschedulable {
				return fmt.Errorf("%s is left on the drained node", pod.Name)
			}
		}
		return reached(at)
	}
	return subject
}

// atMost is the rule that no more than some pods of these images are desired.
func atMost(most int32, images ...string) func(plantest.Snapshot) error {
	return func(at plantest.Snapshot) error {
		for _, rs := range plantest.All[*appsv1.ReplicaSet](at) {
			if image := rs.Spec.Template.Spec.Containers[0].Image; slices.Contains(images, image) && *rs.Spec.Replicas > most {
				return fmt.Errorf("%s gets %d pods, and may have %d", image, *rs.Spec.Replicas, most)
			}
		}
		return nil
	}
}

// abortedInTime is the rule that web:2 has no pods after the default progress deadline.
func abortedInTime(at plantest.Snapshot) error {
	for _, rs := range plantest.All[*appsv1.ReplicaSet](at) {
		if age := at.Now.Sub(rs.CreationTimestamp.Time); rs.Spec.Template.Spec.Containers[0].Image == "web:2" && *rs.Spec.Replicas > 0 && age > 11*time.Minute {
			return fmt.Errorf("web:2 still has pods after %s", age)
		}
	}
	return nil
}
