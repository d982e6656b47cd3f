package rollout_test

import (
	"fmt"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/kubeplan/kubeplan/internal/plannertest"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/plantest"
)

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
		spec.Strategy.RollingUpdate = &appsv1.RollingUpdateDeployment{
			MaxSurge:       new(intstr.FromInt32(0)),
			MaxUnavailable: new(intstr.FromInt32(1)),
		}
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
	return only(edit, func(d *appsv1.Deployment) bool {
		return *d.Spec.Replicas == replicas && d.Status.Replicas == replicas
	})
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
	subject.Edits = append(subject.Edits, plantest.EditOf("kubectl cordon node-1", "node-1", func(node *corev1.Node) {
		node.Spec.Unschedulable = true
	}))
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

// createsReplicaSet reports whether an action creates the ReplicaSet of an image.
func createsReplicaSet(image string) func(plan.Action) bool {
	return func(a plan.Action) bool {
		creation, _ := a.(plan.Create)
		rs, isReplicaSet := creation.Object.(*appsv1.ReplicaSet)
		return isReplicaSet && imageOf(&rs.Spec.Template.Spec) == image
	}
}

// endingWith is the goal that the Deployment has its pods after some edits, and that all of them
// are ready and have an image.
func endingWith(image string, edits int64, subject plantest.Subject) plantest.Subject {
	subject.Goal = func(at plantest.Snapshot) error {
		ready, all := plannertest.ReadyPods(at, image), len(at.List("Pod"))
		desired := int(*at.Workload.(*appsv1.Deployment).Spec.Replicas)
		if at.Workload.GetGeneration() > edits && (ready != desired || all != desired) {
			return fmt.Errorf("%d of %d pods are ready with %s, and %d are desired", ready, all, image, desired)
		}
		return nil
	}
	return subject
}
