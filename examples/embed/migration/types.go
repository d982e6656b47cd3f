package main

import (
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

var groupVersion = schema.GroupVersion{Group: "example.com", Version: "v1"}

// App is a server whose database has to be migrated for each new image.
type App struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	Spec   AppSpec   `json:"spec"`
	Status AppStatus `json:"status,omitempty"`
}

// AppSpec is what a user writes.
type AppSpec struct {
	Replicas int32  `json:"replicas"`
	Image    string `json:"image"`
	// Migration is the command in the image that migrates the database.
	Migration []string `json:"migration"`
}

// AppStatus has one field for each of the two controllers.
type AppStatus struct {
	Inputs     Inputs                  `json:"inputs"`
	Deployment appsv1.DeploymentStatus `json:"deployment"`
}

// Inputs is what the workload needs from outside the App.
type Inputs struct {
	// SecretChecksum changes with the data of the Secret, and so replaces the pods.
	SecretChecksum string `json:"secretChecksum,omitempty"`
	// MigratedImage is the image that the pods may run.
	MigratedImage string `json:"migratedImage,omitempty"`
	// Waiting tells a person why the inputs are not up to date.
	Waiting string `json:"waiting,omitempty"`
}

// AppList is a list of Apps.
type AppList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`

	Items []App `json:"items"`
}

func addToScheme(scheme *runtime.Scheme) {
	scheme.AddKnownTypes(groupVersion, &App{}, &AppList{})
	metav1.AddToGroupVersion(scheme, groupVersion)
}

// DeepCopyObject is what controller-gen would generate.
func (a *App) DeepCopyObject() runtime.Object {
	copied := *a
	copied.ObjectMeta = *a.ObjectMeta.DeepCopy()
	copied.Spec.Migration = slices.Clone(a.Spec.Migration)
	copied.Status.Deployment = *a.Status.Deployment.DeepCopy()
	return &copied
}

// DeepCopyObject is what controller-gen would generate.
func (l *AppList) DeepCopyObject() runtime.Object {
	copied := &AppList{TypeMeta: l.TypeMeta, ListMeta: *l.ListMeta.DeepCopy()}
	for i := range l.Items {
		copied.Items = append(copied.Items, *l.Items[i].DeepCopyObject().(*App))
	}
	return copied
}
