package host_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/internal/planner/nodematch"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/sim"
	"github.com/kubeplan/kubeplan/plan/sim/apiserver"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// crowd is a workload with many objects, of which the API server accepts only the last one.
type crowd struct {
	size     int32
	nodes    int
	workload func(size int32) plan.Object
	kind     string
	isLast   func(obj plan.Object, size int32) bool
}

func parallelSet(size int32) *appsv1.StatefulSet {
	return &appsv1.StatefulSet{ObjectMeta: web, Spec: appsv1.StatefulSetSpec{
		Replicas: &size, Selector: selector, Template: template, PodManagementPolicy: appsv1.ParallelPodManagement,
	}}
}

func hasLastOrdinal(obj plan.Object, size int32) bool {
	return strings.HasSuffix(obj.GetName(), fmt.Sprint("-", size-1))
}

var crowds = map[string]crowd{
	"pods of a StatefulSet": {106, 1, func(size int32) plan.Object { return parallelSet(size) }, "Pod", hasLastOrdinal},
	"one pod in each plan": {26, 1, func(size int32) plan.Object {
		set := parallelSet(size)
		set.Annotations = map[string]string{workloads.PolicyAnnotation: "burst: 1"}
		return set
	}, "Pod", hasLastOrdinal},
	"claims": {26, 1, func(size int32) plan.Object {
		set := parallelSet(size)
		set.Spec.VolumeClaimTemplates = []corev1.PersistentVolumeClaim{{
			ObjectMeta: metav1.ObjectMeta{Name: "data"},
			Spec: corev1.PersistentVolumeClaimSpec{
				AccessModes: []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce},
				Resources: corev1.VolumeResourceRequirements{
					Requests: corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("1Gi")},
				},
			},
		}}
		return set
	}, "PersistentVolumeClaim", hasLastOrdinal},
	"nodes of a DaemonSet": {30, 30, func(int32) plan.Object {
		return &appsv1.DaemonSet{ObjectMeta: web, Spec: appsv1.DaemonSetSpec{Selector: selector, Template: template}}
	}, "Pod", func(obj plan.Object, _ int32) bool {
		return nodematch.TargetNode(obj.(*corev1.Pod)) == "node9" // the last by name
	}},
	"indexes of a Job": {30, 1, func(size int32) plan.Object {
		job := &batchv1.Job{ObjectMeta: web, Spec: batchv1.JobSpec{
			Completions: &size, Parallelism: &size, CompletionMode: new(batchv1.IndexedCompletion), Template: template,
		}}
		job.Spec.Template.Spec.RestartPolicy = corev1.RestartPolicyNever
		return job
	}, "Pod", func(obj plan.Object, size int32) bool {
		return obj.GetAnnotations()[batchv1.JobCompletionIndexAnnotation] == fmt.Sprint(size-1)
	}},
}

// Objects that the API server always refuses do not starve another object, even if that object was
// refused for a time, too. And the host does not flood the API server.
func TestRefusedObjectsStarveNoOther(t *testing.T) {
	for name, crowd := range crowds {
		for _, refusedFor := range []time.Duration{0, 30 * time.Minute} {
			t.Run(fmt.Sprintf("%s, the last is refused for %s", name, refusedFor), func(t *testing.T) {
				c := sim.New(sim.Options{Nodes: crowd.nodes})
				for _, kind := range workloads.All() {
					c.AddHost(kind)
				}
				start, requests, exists := c.Now(), 0, false
				c.OnNew(func(obj plan.Object) error {
					if plan.RefTo(obj).Kind != crowd.kind {
						return nil
					}
					requests++
					if !crowd.isLast(obj, crowd.size) || c.Now().Sub(start) < refusedFor {
						return apiserver.OverQuota(plan.RefTo(obj))
					}
					exists = true
					return nil
				})
				if _, err := c.Create(crowd.workload(crowd.size)); err != nil {
					t.Fatal(err)
				}
				if !c.RunUntil(refusedFor+30*time.Minute, func() bool { return exists }) {
					t.Errorf("the last object does not exist after half an hour, and %d requests", requests)
				}
				most := 10 * int(crowd.size)
				if _, isJob := crowd.workload(crowd.size).(*batchv1.Job); isJob {
					most += int(refusedFor.Minutes()) // its backoff ends at a minute
					most += 5                         // and takes some attempts to get there
				}
				if requests > most {
					t.Errorf("%d requests, want at most %d", requests, most)
				}
			})
		}
	}
}
