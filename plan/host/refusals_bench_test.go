package host_test

import (
	"context"
	"fmt"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/internal/simtest"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/host"
	"github.com/kubeplan/kubeplan/plan/sim/apiserver"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// refusingPods is an API server that accepts no write of a pod.
type refusingPods struct{ api }

func (refusingPods) Record(plan.Event) {}

func (s refusingPods) Send(_ context.Context, actions []plan.Action) []host.Answer {
	answers := make([]host.Answer, len(actions))
	for i, a := range actions {
		if a.Target().Kind == "Pod" {
			answers[i].Err = quota
		} else {
			answers[i].Object, answers[i].Err = s.Server.Send(time.Now(), a)
		}
	}
	return answers
}

// BenchmarkRefusals measures one round of a host that remembers a refusal for each pod. Ten times
// the pods should cost at most about ten times as much.
func BenchmarkRefusals(b *testing.B) {
	for _, name := range []string{"ReplicaSet", "DaemonSet", "StatefulSet", "Job"} {
		for _, verb := range []string{"create", "adopt"} {
			for _, size := range []int32{500, 5000} {
				b.Run(fmt.Sprint(name, "/", verb, "/", size), func(b *testing.B) { benchmarkRound(b, name, verb, size) })
			}
		}
	}
}

func benchmarkRound(b *testing.B, name, verb string, size int32) {
	store, workload := &apiserver.Server{}, largeWorkload(name, size)
	must := func(_ any, err error) {
		if err != nil {
			b.Fatal(err)
		}
	}
	must(store.Create(time.Now(), workload))
	for i := range size {
		orphan := simtest.Pod(fmt.Sprint("web-", i))
		orphan.Labels, orphan.Spec.NodeName = simtest.WebLabels, fmt.Sprint("node-", i)
		must(store.Create(time.Now(), &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: orphan.Spec.NodeName}}))
		if verb == "adopt" {
			must(store.Create(time.Now(), orphan))
		}
	}
	round := func(kind workloads.Kind, undone []plan.Undone) plan.Result {
		planner := func(undone []plan.Undone, _ any) (plan.Result, any, error) {
			list := func(kind string) []plan.Object { return store.List(kind, "") }
			result, err := kind.Plan(list(name)[0], workloads.Observed{Now: time.Now(), List: list, Undone: undone})
			return result.Result, nil, err
		}
		w := host.Workload{Undone: undone}
		done, err := w.Reconcile(b.Context(), refusingPods{api{Server: store}}, cache{Server: *store}, planner)
		must(nil, err)
		return done.Plan
	}
	kind, _ := workloads.Find(name)
	unlimited, err := kind.WithPolicy("burst", fmt.Appendf(nil, `{"burst": %d}`, size))
	must(nil, err)
	round(kind, nil) // it creates the revision
	var undone []plan.Undone
	for _, a := range round(unlimited, nil).Actions {
		if a.Target().Kind == "Pod" {
			undone = append(undone, plan.Undone{Action: a, Refusal: &metav1.Status{Code: 403}})
		}
	}
	if len(undone) < int(size) {
		b.Fatalf("there are only %d refusals", len(undone))
	}
	for b.Loop() {
		round(kind, undone)
	}
}

func largeWorkload(kind string, size int32) plan.Object {
	rs := simtest.WebSet(size)
	meta, selector, template := rs.ObjectMeta, rs.Spec.Selector, rs.Spec.Template
	switch kind {
	case "DaemonSet":
		return &appsv1.DaemonSet{ObjectMeta: meta, Spec: appsv1.DaemonSetSpec{Selector: selector, Template: template}}
	case "StatefulSet":
		return &appsv1.StatefulSet{ObjectMeta: meta, Spec: appsv1.StatefulSetSpec{
			Replicas: &size, Selector: selector, Template: template, PodManagementPolicy: appsv1.ParallelPodManagement,
		}}
	case "Job":
		template.Spec.RestartPolicy = corev1.RestartPolicyNever
		return &batchv1.Job{ObjectMeta: meta, Spec: batchv1.JobSpec{
			Parallelism: &size, Completions: &size, CompletionMode: new(batchv1.IndexedCompletion),
			ManualSelector: new(true), Selector: selector, Template: template,
		}}
	}
	return rs
}
