package controllers_test

import (
	"log"
	"log/slog"
	"slices"

	"github.com/go-logr/logr"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/controllers"
	"github.com/kubeplan/kubeplan/plan/workloads"
	"github.com/kubeplan/kubeplan/rollout"
)

// This operator runs the custom resource Shop as a Deployment. No Deployment is created: each Shop
// owns its ReplicaSets. Install a CustomResourceDefinition with the status subresource first. The
// [Database example] has such a definition and a role, both from controller-gen.
//
// [Database example]: https://github.com/kubeplan/kubeplan/blob/main/examples/embed/README.md
func ExampleController_customResource() {
	ctrl.SetLogger(logr.FromSlogHandler(slog.Default().Handler()))
	// Outside a cluster, also set LeaderElectionNamespace.
	options := ctrl.Options{LeaderElection: true, LeaderElectionID: "shops.example.com"}
	mgr, err := ctrl.NewManager(ctrl.GetConfigOrDie(), options)
	if err != nil {
		log.Fatal(err)
	}
	if err := addShops(mgr); err != nil {
		log.Fatal(err)
	}
	if err := mgr.Start(ctrl.SetupSignalHandler()); err != nil {
		log.Fatal(err)
	}
}

func addShops(mgr ctrl.Manager) error {
	version := schema.GroupVersion{Group: "example.com", Version: "v1"}
	mgr.GetScheme().AddKnownTypes(version, &Shop{}, &ShopList{})
	metav1.AddToGroupVersion(mgr.GetScheme(), version)
	return controllers.Controller[*Shop]{
		Planner:   workloads.Deployment(rollout.Policy{}),
		Workload:  deploymentOfShop,
		SetStatus: setShopStatus,
	}.SetupWithManager(mgr)
}

func deploymentOfShop(shop *Shop) plan.Object {
	labels := map[string]string{"example.com/shop": shop.Name}
	return &appsv1.Deployment{
		ObjectMeta: shop.ObjectMeta,
		Spec: appsv1.DeploymentSpec{
			Replicas: &shop.Spec.Replicas,
			Selector: &metav1.LabelSelector{MatchLabels: labels},
			Template: corev1.PodTemplateSpec{
				ObjectMeta: metav1.ObjectMeta{Labels: labels},
				Spec:       corev1.PodSpec{Containers: []corev1.Container{{Name: "shop", Image: shop.Spec.Image}}},
			},
		},
		Status: shop.Status.Deployment, // the planner reads what it has written before
	}
}

func setShopStatus(shop *Shop, workload plan.Object) {
	shop.Status.Deployment = workload.(*appsv1.Deployment).Status
	shop.Status.ObservedGeneration = shop.Status.Deployment.ObservedGeneration

	// Helm and "kubectl wait" read the condition Ready.
	progress := workloads.Status(workload)
	ready := metav1.Condition{Type: "Ready", Status: metav1.ConditionFalse, Reason: "RollingOut", Message: progress.Message}
	switch {
	case progress.Done:
		ready.Status, ready.Reason = metav1.ConditionTrue, "RolledOut"
	case progress.Err != nil:
		ready.Reason, ready.Message = "RolloutFailed", progress.Err.Error()
	}
	ready.ObservedGeneration = shop.Generation
	meta.SetStatusCondition(&shop.Status.Conditions, ready)
}

type Shop struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	Spec ShopSpec `json:"spec"`
	// +kubebuilder:default={observedGeneration:-1}
	Status ShopStatus `json:"status,omitzero"`
}

type ShopSpec struct {
	Replicas int32  `json:"replicas"`
	Image    string `json:"image"`
}

type ShopStatus struct {
	ObservedGeneration int64                   `json:"observedGeneration,omitempty"`
	Conditions         []metav1.Condition      `json:"conditions,omitempty"`
	Deployment         appsv1.DeploymentStatus `json:"deployment,omitempty"`
}

type ShopList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`

	Items []Shop `json:"items"`
}

// In a project, controller-gen generates the two methods below.

func (s *Shop) DeepCopyObject() runtime.Object {
	copied := *s
	copied.ObjectMeta = *s.ObjectMeta.DeepCopy()
	copied.Status.Conditions = slices.Clone(s.Status.Conditions)
	copied.Status.Deployment = *s.Status.Deployment.DeepCopy()
	return &copied
}

func (l *ShopList) DeepCopyObject() runtime.Object {
	copied := &ShopList{TypeMeta: l.TypeMeta, ListMeta: *l.ListMeta.DeepCopy()}
	for i := range l.Items {
		copied.Items = append(copied.Items, *l.Items[i].DeepCopyObject().(*Shop))
	}
	return copied
}
