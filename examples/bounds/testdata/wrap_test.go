// The wrappers of both tests share this file.

package bounds

import (
	"flag"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

var wrapperName = flag.String("wrapper", "", "a key of the map changes")

// wrap shows the planner the copies that change has edited.
func wrap(kind workloads.Kind, change func(workload plan.Object, list func(kind string) []plan.Object)) workloads.Kind {
	inner := kind.Plan
	kind.Plan = func(workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
		copies := map[string][]plan.Object{}
		shown := observed
		shown.List = func(kind string) []plan.Object {
			if copies[kind] == nil {
				for _, obj := range observed.List(kind) {
					copies[kind] = append(copies[kind], obj.DeepCopyObject().(plan.Object))
				}
			}
			return copies[kind]
		}
		workload = workload.DeepCopyObject().(plan.Object)
		change(workload, shown.List)
		return inner(workload, shown)
	}
	return kind
}
