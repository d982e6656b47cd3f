package local_test

import (
	"fmt"
	"reflect"
	"runtime"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"pgregory.net/rapid"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/host/local"
	"github.com/kubeplan/kubeplan/plan/plantest"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// Only the planners without a wrapper get their objects from the index. A wrapper sees the whole
// namespace, and both make the same writes.
func TestIndexChangesNoPlan(t *testing.T) {
	for _, subject := range []plantest.Subject{
		plantest.ReplicaSets(), plantest.Deployments(), plantest.DaemonSets(),
		plantest.StatefulSets(appsv1.ParallelPodManagement), plantest.Jobs(), plantest.CronJobs(),
	} {
		t.Run(subject.Kind(nil).Name, rapid.MakeCheck(func(t *rapid.T) {
			var plain, wrapped *local.Host
			kinds := workloads.All()
			for i, kind := range kinds {
				kinds[i].Plan = func(workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
					all := wrapped.Store.List("Pod", workload.GetNamespace())
					if seen := observed.List("Pod"); len(seen) != len(all) {
						t.Fatalf("a wrapper sees %d of %d pods", len(seen), len(all))
					}
					return kind.Plan(workload, observed)
				}
			}
			plain, wrapped = local.New(workloads.All()...), local.New(kinds...)
			start := subject.Draw(t)
			for _, h := range []*local.Host{plain, wrapped} {
				h.Store = start.Server
				h.Settle(start.Now)
			}
			for _, kind := range wrapped.Store.Kinds() {
				if got, want := plain.Store.List(kind, ""), wrapped.Store.List(kind, ""); !reflect.DeepEqual(got, want) {
					t.Fatalf("the %ss differ:\n got %v\nwant %v", kind, got, want)
				}
			}
		}))
	}
}

// withDeployments returns a host with new Deployments of five pods, all in one namespace.
func withDeployments(t testing.TB, count int) *local.Host {
	h := local.New(workloads.All()...)
	for i := range count {
		d := &appsv1.Deployment{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: fmt.Sprint("web-", i)}}
		d.Spec.Replicas = new(int32(5))
		d.Spec.Selector = &metav1.LabelSelector{MatchLabels: map[string]string{"app": d.Name}}
		d.Spec.Template.Labels = d.Spec.Selector.MatchLabels
		d.Spec.Template.Spec.Containers = []corev1.Container{{Name: "main", Image: "server:1"}}
		if err := h.Apply(time.Now(), d); err != nil {
			t.Fatal(err)
		}
	}
	return h
}

// Allocated bytes stand in for the time, which depends on the load of the machine.
func TestSettleIsLinear(t *testing.T) {
	allocated := func(count int) uint64 {
		h, now := withDeployments(t, count), time.Now()
		h.Settle(now)
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		h.Settle(now)
		runtime.ReadMemStats(&after)
		return after.TotalAlloc - before.TotalAlloc
	}
	if few, many := allocated(30), allocated(300); many > 15*few {
		t.Errorf("30 Deployments allocate %d bytes, and 300 allocate %d", few, many)
	}
}

func BenchmarkSettle(b *testing.B) {
	for _, count := range []int{100, 1_000, 10_000} {
		b.Run(fmt.Sprint("create/", count), func(b *testing.B) {
			for b.Loop() {
				withDeployments(b, count).Settle(time.Now())
			}
		})
		b.Run(fmt.Sprint("rest/", count), func(b *testing.B) {
			h, now := withDeployments(b, count), time.Now()
			h.Settle(now)
			for b.Loop() {
				h.Settle(now)
			}
		})
	}
}
