package controllers_test

import (
	"fmt"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/controllers/testenv"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// BenchmarkObservesAll measures what one change of a pod costs an operator that has 200 resources
// of two pods in one namespace. Run it with -benchtime 10x.
func BenchmarkObservesAll(b *testing.B) {
	const resources = 200
	c := testenv.Start(b, func(env *envtest.Environment) { env.CRDDirectoryPaths = []string{"testdata/widgets.yaml"} })
	scheme := runtime.NewScheme()
	succeed(b, clientgoscheme.AddToScheme(scheme))
	addCustomKind[int](scheme, "example.com", "Widget")
	user, err := client.New(c.Config, client.Options{Scheme: scheme})
	succeed(b, err)
	for i := range resources {
		w := tenant{namespace: "default"}.widget()
		w.Name = fmt.Sprint("web", i)
		w.Spec.Selector.MatchLabels["app"], w.Spec.Template.Labels["app"] = w.Name, w.Name
		succeed(b, user.Create(b.Context(), w))
	}
	for _, names := range [][]string{nil, {"Pod"}} {
		b.Run(fmt.Sprint(names), func(b *testing.B) {
			var plans atomic.Int64
			controller := plannedAs[int]("ReplicaSet")
			inner := controller.Planner.Plan
			controller.Planner.ObservesAll = names
			controller.Planner.Plan = func(workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
				plans.Add(1)
				return inner(workload, observed)
			}
			awaitRest := func() {
				for last := int64(0); last == 0 || last != plans.Load(); time.Sleep(2 * time.Second) {
					last = plans.Load()
				}
			}
			mgr := emptyManager(b, c.Config, func(options *ctrl.Options) {
				options.Scheme, options.Logger = scheme, logr.New(log.NullLogSink{})
			})
			succeed(b, controller.SetupWithManager(mgr))
			b.Cleanup(c.Run(mgr))
			awaitRest()
			pods := &corev1.PodList{}
			if err := user.List(b.Context(), pods); err != nil || len(pods.Items) != 2*resources {
				b.Fatalf("%d pods (%v)", len(pods.Items), err)
			}

			plansBefore, cpuBefore := plans.Load(), cpuOfProcess(b)
			for b.Loop() {
				change := fmt.Appendf(nil, `{"metadata": {"annotations": {"changed": %q}}}`, time.Now())
				succeed(b, user.Patch(b.Context(), &pods.Items[0], client.RawPatch(types.MergePatchType, change)))
				awaitRest()
			}
			b.ReportMetric(0, "ns/op") // most of that time is a wait
			b.ReportMetric(float64(plans.Load()-plansBefore)/float64(b.N), "plans/op")
			b.ReportMetric(float64((cpuOfProcess(b)-cpuBefore).Milliseconds())/float64(b.N), "cpu-ms/op")
		})
	}
}

func cpuOfProcess(b *testing.B) time.Duration {
	var usage syscall.Rusage
	succeed(b, syscall.Getrusage(syscall.RUSAGE_SELF, &usage))
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}
