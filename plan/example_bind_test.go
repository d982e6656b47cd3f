package plan_test

import (
	"fmt"
	"log"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/sim/apiserver"
	"github.com/kubeplan/kubeplan/statefulset"
)

// A host without a volume controller lets the StatefulSet planner bind claims. One plan reserves a
// volume with an Update, and the next plan returns the Bind.
func ExampleBind() {
	var store apiserver.Server // an API server in memory
	if err := store.Load(databaseAndDisk()); err != nil {
		log.Fatal(err)
	}
	for step := 1; ; step++ {
		db := list[*appsv1.StatefulSet](&store, "StatefulSet")[0]
		observed := statefulset.Observed{
			Now:       time.Now(),
			Pods:      list[*corev1.Pod](&store, "Pod"),
			Claims:    list[*corev1.PersistentVolumeClaim](&store, "PersistentVolumeClaim"),
			Revisions: list[*appsv1.ControllerRevision](&store, "ControllerRevision"),
			Volumes:   list[*corev1.PersistentVolume](&store, "PersistentVolume"),
		}
		result, err := statefulset.Plan(db, observed, statefulset.Policy{BindClaims: true})
		if err != nil {
			log.Fatal(err)
		}
		if result.Empty() {
			fmt.Println("the claim has the volumeName", observed.Claims[0].Spec.VolumeName)
			return
		}
		for _, action := range result.Actions {
			switch action := action.(type) {
			case plan.Create:
				fmt.Printf("plan %d: create a %s\n", step, action.Target().Kind)
			case plan.Update:
				fmt.Printf("plan %d: update %s\n", step, action.Target())
			case plan.Bind: // in a store of your own, set spec.volumeName of the claim to action.To.Name
				fmt.Printf("plan %d: bind %s to %s\n", step, action.Object, action.To)
			}
			if _, err := store.Send(time.Now(), action); err != nil {
				log.Fatal(err)
			}
		}
	}
	// Output:
	// plan 1: create a ControllerRevision
	// plan 1: create a PersistentVolumeClaim
	// plan 2: create a Pod
	// plan 3: update PersistentVolume disk-0
	// plan 4: bind PersistentVolumeClaim default/data-db-0 to PersistentVolume disk-0
	// the claim has the volumeName disk-0
}

// databaseAndDisk returns a StatefulSet with one replica, and a volume that fits its claim.
func databaseAndDisk() (*appsv1.StatefulSet, *corev1.PersistentVolume) {
	labels := map[string]string{"app": "db"}
	size := corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("1Gi")}
	modes := []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce}
	db := &appsv1.StatefulSet{
		ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "db"},
		Spec: appsv1.StatefulSetSpec{
			Selector: &metav1.LabelSelector{MatchLabels: labels},
			Template: corev1.PodTemplateSpec{
				ObjectMeta: metav1.ObjectMeta{Labels: labels},
				Spec:       corev1.PodSpec{Containers: []corev1.Container{{Name: "db", Image: "db:1"}}},
			},
			VolumeClaimTemplates: []corev1.PersistentVolumeClaim{{
				ObjectMeta: metav1.ObjectMeta{Name: "data"},
				Spec: corev1.PersistentVolumeClaimSpec{
					AccessModes: modes,
					Resources:   corev1.VolumeResourceRequirements{Requests: size},
				},
			}},
		},
	}
	disk := &corev1.PersistentVolume{
		ObjectMeta: metav1.ObjectMeta{Name: "disk-0"},
		Spec:       corev1.PersistentVolumeSpec{AccessModes: modes, Capacity: size},
	}
	disk.Spec.HostPath = &corev1.HostPathVolumeSource{Path: "/disks/0"}
	return db, disk
}

func list[T plan.Object](store *apiserver.Server, kind string) (objects []T) {
	for _, object := range store.List(kind, "") {
		objects = append(objects, object.(T))
	}
	return objects
}
