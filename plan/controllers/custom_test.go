package controllers_test

import (
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/controllers"
	"github.com/kubeplan/kubeplan/plan/controllers/testenv"
	"github.com/kubeplan/kubeplan/plan/workloads"
	"github.com/kubeplan/kubeplan/rollout"
)

// website is a custom resource that is planned as a Deployment: see testdata/website.yaml.
type website struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata"`
	Status            websiteStatus `json:"status"`
}

type websiteStatus struct {
	Replicas *int32 `json:"replicas"`
	Ready    int32  `json:"ready"`
	Observed int64  `json:"observed"` // the API server drops it
}

func (w *website) DeepCopyObject() runtime.Object {
	return &website{w.TypeMeta, *w.ObjectMeta.DeepCopy(), w.Status} // nobody changes *w.Status.Replicas
}

type websiteList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata"`
	Items           []website `json:"items"`
}

func (l *websiteList) DeepCopyObject() runtime.Object {
	list := &websiteList{l.TypeMeta, *l.ListMeta.DeepCopy(), nil}
	for i := range l.Items {
		list.Items = append(list.Items, *l.Items[i].DeepCopyObject().(*website))
	}
	return list
}

// The API server gets the whole status, also zeros. It may drop a part. The annotations that the
// workload leaves out stay.
func TestCustomResource(t *testing.T) {
	t.Parallel()
	c := testenv.Start(t, func(env *envtest.Environment) {
		env.CRDDirectoryPaths = []string{"testdata/website.yaml"}
		env.ControlPlane.GetAPIServer().Configure().Disable("enable-admission-plugins")
	})
	scheme, group := runtime.NewScheme(), schema.GroupVersion{Group: "example.com", Version: "v1"}
	if err := clientgoscheme.AddToScheme(scheme); err != nil {
		t.Fatal(err)
	}
	scheme.AddKnownTypeWithName(group.WithKind("Website"), &website{})
	scheme.AddKnownTypeWithName(group.WithKind("WebsiteList"), &websiteList{})
	metav1.AddToGroupVersion(scheme, group)
	withScheme := func(options *ctrl.Options) { options.Scheme = scheme }

	var plans atomic.Int32
	controller := controllers.Controller[*website]{
		Planner: workloads.Deployment(rollout.Policy{}),
		Workload: func(w *website) plan.Object {
			plans.Add(1)
			labels := map[string]string{"website": w.Name}
			d := &appsv1.Deployment{ObjectMeta: *w.ObjectMeta.DeepCopy(), Spec: appsv1.DeploymentSpec{
				Selector: &metav1.LabelSelector{MatchLabels: labels},
				Template: corev1.PodTemplateSpec{
					ObjectMeta: metav1.ObjectMeta{Labels: labels},
					Spec:       corev1.PodSpec{Containers: []corev1.Container{{Name: "web", Image: "server:1"}}},
				},
			}}
			delete(d.Annotations, "owner")
			d.Status.ObservedGeneration = w.Status.Observed
			return d
		},
		SetStatus: func(w *website, d plan.Object) {
			status := d.(*appsv1.Deployment).Status
			w.Status = websiteStatus{&status.Replicas, status.ReadyReplicas, status.ObservedGeneration}
		},
	}
	err := controller.SetupWithManager(emptyManager(t, c.User("nobody").Config(), withScheme))
	if err == nil || !strings.Contains(err.Error(), "patch websites, update websites/status, ") {
		t.Errorf("error %v", err)
	}
	// This cluster does not ask for the permission to update finalizers, so the setup must not.
	rights := grant(t, c, "operator", []string{""}, "websites", "websites/status", "replicasets", "pods", "events")
	mgr := emptyManager(t, rights, withScheme)
	if err := controller.SetupWithManager(mgr); err != nil {
		t.Fatal(err)
	}
	c.Run(mgr)
	direct, err := client.New(c.Config, client.Options{Scheme: scheme})
	if err != nil {
		t.Fatal(err)
	}
	home := &website{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "home", Annotations: map[string]string{"owner": "shop"}}}
	if err := direct.Create(t.Context(), home); err != nil {
		t.Fatal(err)
	}
	testenv.Eventually(t, func() string {
		before := plans.Load()
		time.Sleep(3 * time.Second)
		if err := direct.Get(t.Context(), client.ObjectKeyFromObject(home), home); err != nil {
			return err.Error()
		}
		isWritten := home.Status.Replicas != nil && home.Annotations["deployment.kubernetes.io/revision"] == "1"
		if now := plans.Load(); now != before || !isWritten || home.Annotations["owner"] != "shop" {
			return fmt.Sprintf("%d plans, then %d for %v", before, now, home)
		}
		return ""
	})
}

// testShopExample runs the operator of ExampleController_customResource.
func testShopExample(n tenant) {
	mgr := emptyManager(n.t, n.Config, func(options *ctrl.Options) {
		options.Scheme = runtime.NewScheme() // the example adds to it, while other tests run
		succeed(n.t, clientgoscheme.AddToScheme(options.Scheme))
		options.Cache.DefaultNamespaces = map[string]cache.Config{n.namespace: {}}
	})
	succeed(n.t, addShops(mgr))
	n.t.Cleanup(n.Run(mgr))
	shop := &Shop{ObjectMeta: n.widget().ObjectMeta, Spec: ShopSpec{Replicas: 2, Image: "server:1"}}
	awaitReady := func(want metav1.ConditionStatus) {
		n.await("Ready to be "+string(want), func() bool {
			n.refresh(shop)
			isObserved := shop.Status.ObservedGeneration == shop.Generation
			return isObserved && meta.IsStatusConditionPresentAndEqual(shop.Status.Conditions, "Ready", want)
		})
	}
	n.create(shop)
	awaitReady(metav1.ConditionTrue)
	n.patch(shop, `{"spec": {"image": "unready"}}`)
	awaitReady(metav1.ConditionFalse)
}
