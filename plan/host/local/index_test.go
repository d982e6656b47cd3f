package local_test

import (
	"reflect"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"pgregory.net/rapid"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/host/local"
	"github.com/kubeplan/kubeplan/plan/plantest"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// The planners get their objects from the index. A wrapper sees the whole namespace, and can pass
// that on. Both make the same writes.
func TestIndexChangesNoPlan(t *testing.T) {
	for _, subject := range []plantest.Subject{
		plantest.ReplicaSets(), plantest.Deployments(), plantest.DaemonSets(),
		plantest.StatefulSets(appsv1.ParallelPodManagement), plantest.Jobs(), plantest.CronJobs(),
	} {
		t.Run(subject.Kind(nil).Name, rapid.MakeCheck(func(t *rapid.T) {
			var plain, wrapped *local.Host
			kinds := planningEverything()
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

// planningEverything returns kinds for which the host can skip no plan and no object.
func planningEverything() []workloads.Kind {
	wrap := func(kind workloads.Kind) workloads.Kind {
		inner := kind.Plan
		kind.Plan = func(workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
			observed.Intercept = nil
			return inner(workload, observed)
		}
		return kind
	}
	kinds := workloads.All()
	for i, kind := range kinds {
		kinds[i] = wrap(kind)
		if kind.Cleanup != nil {
			kinds[i].Cleanup = func(owner metav1.TypeMeta) workloads.Kind { return wrap(kind.Cleanup(owner)) }
		}
	}
	return kinds
}

func TestPlannerGetsTheListOfItsWrapper(t *testing.T) {
	kind, _ := workloads.Find("DaemonSet")
	inner, listed := kind.Plan, map[string]bool{}
	kind.Plan = func(workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
		list := observed.List
		observed.List = func(name string) []plan.Object {
			listed[name] = true
			return list(name)
		}
		return inner(workload, observed)
	}
	settle(t, local.New(kind), newMachine(t).parse(manifest("apps/v1", "DaemonSet", "name: agent", podsOf("agent", "v1"))))
	if !listed["Pod"] || !listed["ControllerRevision"] {
		t.Errorf("the wrapper was asked only for %v", listed)
	}
}
