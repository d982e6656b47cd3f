package controllers_test

import (
	"context"
	"fmt"
	"log"
	"maps"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/rollout"
)

// writeStatus carries out an UpdateStatus for the resource from which the plan was made. It returns
// the stored resource.
func writeStatus(ctx context.Context, c client.Client, planned *Blog, update plan.UpdateStatus) (*Blog, error) {
	blog := planned.DeepCopy() // planned may belong to a cache
	before, after := update.Before.GetAnnotations(), update.After.GetAnnotations()
	if !maps.Equal(before, after) {
		// Patch only the annotations that the planner has changed. An Update would also write the
		// spec, and the annotations that you or a wrapper have added to the workload.
		base := planned.DeepCopy()
		base.Annotations, blog.Annotations = before, maps.Clone(after)
		patch := client.MergeFromWithOptions(base, client.MergeFromWithOptimisticLock{})
		if err := c.Patch(ctx, blog, patch); err != nil {
			return nil, err
		}
	}
	blog.Status = update.After.(*appsv1.Deployment).Status
	return blog, c.Status().Update(ctx, blog)
}

// Blog is a custom resource that is planned as a Deployment.
type Blog struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	Spec   appsv1.DeploymentSpec   `json:"spec"`
	Status appsv1.DeploymentStatus `json:"status,omitempty"`
}

func (b *Blog) DeepCopy() *Blog {
	return &Blog{b.TypeMeta, *b.ObjectMeta.DeepCopy(), *b.Spec.DeepCopy(), *b.Status.DeepCopy()}
}

func (b *Blog) DeepCopyObject() runtime.Object { return b.DeepCopy() }

func deploymentOfBlog(blog *Blog) *appsv1.Deployment {
	return &appsv1.Deployment{
		// Do not copy blog.TypeMeta, which a typed client leaves empty.
		TypeMeta:   metav1.TypeMeta{APIVersion: "example.com/v1", Kind: "Blog"},
		ObjectMeta: blog.ObjectMeta,
		Spec:       blog.Spec,
		Status:     blog.Status,
	}
}

// Send cannot write the status of a custom resource. Copy the function writeStatus for that action,
// and pass all other actions to Send. Here a fake client stands in for the cluster.
func ExampleSend_customStatus() {
	blog := &Blog{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "news", Generation: 1}}
	blog.Spec.Selector = &metav1.LabelSelector{MatchLabels: map[string]string{"blog": "news"}}
	blog.Spec.Template.Labels = blog.Spec.Selector.MatchLabels
	blog.Spec.Template.Spec.Containers = []corev1.Container{{Name: "main", Image: "blog:1"}}
	scheme := runtime.NewScheme()
	scheme.AddKnownTypes(schema.GroupVersion{Group: "example.com", Version: "v1"}, blog)
	c := fake.NewClientBuilder().WithScheme(scheme).WithObjects(blog).WithStatusSubresource(blog).Build()

	observed := rollout.Observed{Now: time.Now()}
	for range 2 { // the first plan creates a ReplicaSet, and the second one writes the status
		result, err := rollout.Plan(deploymentOfBlog(blog), observed, rollout.Policy{})
		if err != nil {
			log.Fatal(err)
		}
		for _, action := range result.Actions {
			switch action := action.(type) {
			case plan.UpdateStatus:
				if blog, err = writeStatus(context.Background(), c, blog, action); err != nil {
					log.Fatal(err)
				}
			case plan.Create: // in a cluster, call Send, and read the ReplicaSets for each plan
				observed.ReplicaSets = append(observed.ReplicaSets, action.Object.(*appsv1.ReplicaSet))
			}
		}
	}
	fmt.Println("annotations:", blog.Annotations)
	fmt.Println("observedGeneration:", blog.Status.ObservedGeneration)
	// Output:
	// annotations: map[deployment.kubernetes.io/revision:1]
	// observedGeneration: 1
}
