package main

import (
	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

var groupVersion = schema.GroupVersion{Group: "example.com", Version: "v1"}

// Database is a database with one pod and one volume for each replica.
//
// The scale subresource is for "kubectl scale" and autoscalers. Without it, the PodDisruptionBudget
// cannot tell how many pods there should be, and blocks every drain.
//
// +kubebuilder:object:root=true
// +kubebuilder:resource:shortName=db
// +kubebuilder:subresource:status
// +kubebuilder:subresource:scale:specpath=.spec.replicas,statuspath=.status.replicas,selectorpath=.status.selector
// +kubebuilder:printcolumn:name=Replicas,type=integer,JSONPath=.spec.replicas
// +kubebuilder:printcolumn:name=Ready,type=integer,JSONPath=.status.readyReplicas
// +kubebuilder:printcolumn:name=Image,type=string,JSONPath=.spec.image
type Database struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	Spec DatabaseSpec `json:"spec"`

	// Helm and Flux take a resource without a status for ready. The default makes them wait for the
	// operator. It has to include each required field.
	// +kubebuilder:default={observedGeneration:-1,replicas:0}
	Status DatabaseStatus `json:"status,omitempty"`
}

// DatabaseSpec is what a user writes.
type DatabaseSpec struct {
	// +kubebuilder:validation:Minimum=0
	Replicas int32 `json:"replicas"`

	// +kubebuilder:validation:MinLength=1
	Image string `json:"image"`

	// Storage is the size of each volume. One value that Go cannot decode would block all Databases,
	// and the default pattern of a Quantity allows such values, for example 1e1.5.
	// +kubebuilder:validation:XIntOrString
	// +kubebuilder:validation:Pattern=`^[0-9]+(\.[0-9]+)?([KMGTPE]i|[kMGTPE])?$`
	// +kubebuilder:validation:XValidation:rule="type(self) == int ? self > 0 : self.matches('[1-9]')",message="must be greater than 0"
	Storage resource.Quantity `json:"storage"`
}

// DatabaseStatus is what the operator writes. The inline status already has the fields
// observedGeneration and conditions. A second field Conditions would make the CRD invalid.
type DatabaseStatus struct {
	appsv1.StatefulSetStatus `json:",inline"`

	// Selector tells an autoscaler which pods to measure, through the scale subresource.
	Selector string `json:"selector,omitempty"`
}

// DatabaseList is a list of Databases.
//
// +kubebuilder:object:root=true
type DatabaseList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`

	Items []Database `json:"items"`
}

func addToScheme(scheme *runtime.Scheme) {
	scheme.AddKnownTypes(groupVersion, &Database{}, &DatabaseList{})
	metav1.AddToGroupVersion(scheme, groupVersion)
}
