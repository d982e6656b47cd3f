package workloads_test

import (
	"fmt"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/workloads"
	"github.com/kubeplan/kubeplan/statefulset"
)

// A table test in the middle of a rollout. Pods returns the pods of each revision, with their
// owners and labels. Add only what a kubelet reports.
func Example_tableTest() {
	labels := map[string]string{"app": "db"}
	db := func(image string) *appsv1.StatefulSet {
		set := &appsv1.StatefulSet{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "db", UID: "7d0e"}}
		set.Spec.Replicas, set.Spec.Selector = new(int32(2)), &metav1.LabelSelector{MatchLabels: labels}
		set.Spec.Template.Labels = labels
		set.Spec.Template.Spec.Containers = []corev1.Container{{Name: "db", Image: image}}
		return set
	}
	pod := func(ordinal int, image string, ready corev1.ConditionStatus) *corev1.Pod {
		pods, _ := workloads.Pods(nil, db(image))
		pod := pods[ordinal]
		pod.Spec.NodeName, pod.Status.Phase = "node1", corev1.PodRunning
		pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: ready}}
		return pod
	}
	// The first plan creates the revision of the new template.
	observed := statefulset.Observed{Now: time.Now()}
	first, _ := statefulset.Plan(db("db:2"), observed, statefulset.Policy{})
	observed.Revisions = append(observed.Revisions, first.Actions[0].(plan.Create).Object.(*appsv1.ControllerRevision))

	for _, pods := range [][]*corev1.Pod{
		{pod(0, "db:1", "True"), pod(1, "db:1", "True")},
		{pod(0, "db:1", "True"), pod(1, "db:2", "False")},
		{pod(0, "db:1", "True"), pod(1, "db:2", "True")},
	} {
		observed.Pods = pods
		result, _ := statefulset.Plan(db("db:2"), observed, statefulset.Policy{})
		for _, action := range result.Actions {
			if _, isStatus := action.(plan.UpdateStatus); !isStatus {
				fmt.Println(action)
			}
		}
	}
	// Output:
	// delete Pod default/db-1: the pod is of an old revision
	// wait: pod db-1 is not ready yet
	// delete Pod default/db-0: the pod is of an old revision
}
