package statefulset_test

import (
	"fmt"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/statefulset"
)

// The host carries out each plan and observes the result. Here every action succeeds, and a pod is
// ready at once.
func ExamplePlan() {
	replicas := int32(2)
	labels := map[string]string{"app": "db"}
	db := &appsv1.StatefulSet{
		ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "db", UID: "5a1f", Generation: 1},
		Spec: appsv1.StatefulSetSpec{
			Replicas:             &replicas,
			Selector:             &metav1.LabelSelector{MatchLabels: labels},
			Template:             corev1.PodTemplateSpec{ObjectMeta: metav1.ObjectMeta{Labels: labels}},
			VolumeClaimTemplates: []corev1.PersistentVolumeClaim{{ObjectMeta: metav1.ObjectMeta{Name: "data"}}},
		},
	}
	observed := statefulset.Observed{Now: time.Now()}
	for range 5 {
		result, err := statefulset.Plan(db, observed, statefulset.Policy{})
		if err != nil {
			fmt.Println(err)
		}
		fmt.Println("plan:")
		for _, action := range result.Actions {
			create, ok := action.(plan.Create)
			if !ok {
				continue
			}
			switch object := create.Object.(type) {
			case *appsv1.ControllerRevision:
				fmt.Println("  create a ControllerRevision")
				observed.Revisions = append(observed.Revisions, object)
			case *corev1.PersistentVolumeClaim:
				fmt.Println(" ", create)
				observed.Claims = append(observed.Claims, object)
			case *corev1.Pod:
				fmt.Println(" ", create)
				object.Status.Phase = corev1.PodRunning
				object.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}}
				observed.Pods = append(observed.Pods, object)
			}
		}
	}
	// Output:
	// plan:
	//   create a ControllerRevision
	//   create PersistentVolumeClaim default/data-db-0
	// plan:
	//   create Pod default/db-0
	// plan:
	//   create PersistentVolumeClaim default/data-db-1
	// plan:
	//   create Pod default/db-1
	// plan:
}

// The stored StatefulSet keeps its templates. Only a copy gets the new size.
func ExampleGrowClaims() {
	stored, claims := storedWithClaimsOf1Gi()

	desired := stored.DeepCopy()
	desired.Spec.VolumeClaimTemplates[0].Spec.Resources.Requests[corev1.ResourceStorage] = resource.MustParse("5Gi")
	result, err := statefulset.GrowClaims(desired, claims)
	if err != nil {
		fmt.Println(err)
	}
	for _, action := range result.Actions {
		fmt.Println(action)
	}
	// Output:
	// update PersistentVolumeClaim default/data-web-0: spec.resources.requests.storage 1Gi -> 5Gi
	// wait: claim data-web-1 can grow to 5Gi only when it is bound
}

// storedWithClaimsOf1Gi stands for a read from the API server. Only the first claim is bound.
func storedWithClaimsOf1Gi() (*appsv1.StatefulSet, []*corev1.PersistentVolumeClaim) {
	labels := map[string]string{"app": "web"}
	size := corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("1Gi")}
	claim := func(name string) *corev1.PersistentVolumeClaim {
		return &corev1.PersistentVolumeClaim{
			ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: name, Labels: labels},
			Spec:       corev1.PersistentVolumeClaimSpec{Resources: corev1.VolumeResourceRequirements{Requests: size}},
		}
	}
	sts := &appsv1.StatefulSet{
		ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "web"},
		Spec: appsv1.StatefulSetSpec{
			Replicas:             new(int32(2)),
			Selector:             &metav1.LabelSelector{MatchLabels: labels},
			Template:             corev1.PodTemplateSpec{ObjectMeta: metav1.ObjectMeta{Labels: labels}},
			VolumeClaimTemplates: []corev1.PersistentVolumeClaim{*claim("data")},
		},
	}
	first := claim("data-web-0")
	first.Spec.VolumeName = "disk-0"
	first.Status = corev1.PersistentVolumeClaimStatus{Phase: corev1.ClaimBound, Capacity: size}
	return sts, []*corev1.PersistentVolumeClaim{first, claim("data-web-1")}
}
