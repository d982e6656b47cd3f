package replicaset_test

import (
	"cmp"
	"fmt"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/plan/sim/apiserver"
	"github.com/kubeplan/kubeplan/replicaset"
)

// runHost plans until nothing is left to do.
func runHost(store *apiserver.Server) (wake time.Time, err error) {
	for {
		web, pods := read(store) // each plan must see the writes of the earlier plans
		result, err := replicaset.Plan(web, replicaset.Observed{Now: time.Now(), Pods: pods}, replicaset.Policy{})
		if err != nil || result.Empty() {
			return result.Wake, err // plan again at that time, or after a change
		}
		for _, action := range result.Actions {
			_, failure := store.Send(time.Now(), action)
			err = cmp.Or(err, failure) // go on, or one refused pod blocks all later actions
		}
		if err != nil {
			return time.Now().Add(time.Second), err
		}
	}
}

func read(store *apiserver.Server) (web *appsv1.ReplicaSet, pods []*corev1.Pod) {
	for _, obj := range store.List("Pod", "default") {
		pods = append(pods, obj.(*corev1.Pod))
	}
	return store.List("ReplicaSet", "default")[0].(*appsv1.ReplicaSet), pods
}

// The smallest host. Package plan/host adds backoffs, events, and support for caches.
func Example_host() {
	web := &appsv1.ReplicaSet{ObjectMeta: metav1.ObjectMeta{Name: "web"}}
	web.Spec.Replicas = new(int32(2))
	web.Spec.Selector = &metav1.LabelSelector{MatchLabels: map[string]string{"app": "web"}}
	web.Spec.Template.Labels = web.Spec.Selector.MatchLabels
	web.Spec.Template.Spec.Containers = []corev1.Container{{Name: "main", Image: "web:1"}}
	store := &apiserver.Server{}
	if _, err := store.Create(time.Now(), web); err != nil {
		panic(err)
	}
	if _, err := runHost(store); err != nil {
		panic(err)
	}
	web, pods := read(store)
	fmt.Println(len(pods), "pods, and status.replicas is", web.Status.Replicas)
	// Output: 2 pods, and status.replicas is 2
}
