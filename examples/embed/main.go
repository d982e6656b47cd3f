// Command embed is an operator for the custom resource Database. It uses the StatefulSet planner.
// The README shows what a Database can do that a StatefulSet cannot.
package main

import (
	"log"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/log/zap"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/controllers"
	"github.com/kubeplan/kubeplan/plan/workloads"
	"github.com/kubeplan/kubeplan/statefulset"
)

func main() {
	ctrl.SetLogger(zap.New())
	// Before you deploy an operator, also set LeaderElection, as the one in the folder migration
	// does.
	mgr, err := ctrl.NewManager(ctrl.GetConfigOrDie(), ctrl.Options{Scheme: clientgoscheme.Scheme})
	if err != nil {
		log.Fatal(err)
	}
	if err := addDatabases(mgr); err != nil {
		log.Fatal(err)
	}
	if err := mgr.Start(ctrl.SetupSignalHandler()); err != nil {
		log.Fatal(err)
	}
}

// addDatabases runs all Databases through the StatefulSet planner.
func addDatabases(mgr ctrl.Manager) error {
	if err := addToScheme(mgr.GetScheme()); err != nil {
		return err
	}
	return controllers.Controller[*Database]{
		Planner: workloads.StatefulSet(statefulset.Policy{
			UpdateLast:        "role=leader",    // so that a rollout causes only one failover
			Hold:              "backup=running", // a backup must not lose its pod
			ReplaceBrokenPods: true,             // StatefulSets wait until a user deletes the broken pod
		}),
		Workload: func(db *Database) plan.Object { return statefulSet(db) },
		SetStatus: func(db *Database, workload plan.Object) {
			set := workload.(*appsv1.StatefulSet)
			db.Status = DatabaseStatus{StatefulSetStatus: set.Status, Selector: metav1.FormatLabelSelector(set.Spec.Selector)}
		},
	}.SetupWithManager(mgr)
}

// statefulSet converts a Database to the StatefulSet that the planner expects. No StatefulSet is
// ever created.
func statefulSet(db *Database) *appsv1.StatefulSet {
	labels := map[string]string{"database": db.Name}
	return &appsv1.StatefulSet{
		ObjectMeta: db.ObjectMeta,
		Spec: appsv1.StatefulSetSpec{
			Replicas: &db.Spec.Replicas,
			Selector: &metav1.LabelSelector{MatchLabels: labels},
			Template: corev1.PodTemplateSpec{
				ObjectMeta: metav1.ObjectMeta{Labels: labels},
				Spec: corev1.PodSpec{Containers: []corev1.Container{{
					Name: "database", Image: db.Spec.Image, // of Redis, which keeps its files in /data
					Args:         []string{"redis-server", "--appendonly", "yes"}, // so that every write is on the disk
					VolumeMounts: []corev1.VolumeMount{{Name: "data", MountPath: "/data"}},
				}}},
			},
			VolumeClaimTemplates: []corev1.PersistentVolumeClaim{{
				ObjectMeta: metav1.ObjectMeta{Name: "data"},
				Spec: corev1.PersistentVolumeClaimSpec{
					AccessModes: []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce},
					Resources:   corev1.VolumeResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceStorage: db.Spec.Storage}},
				},
			}},
		},
		Status: db.Status.StatefulSetStatus,
	}
}
