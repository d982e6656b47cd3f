package plantest

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/internal/planner/owners"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// readAudit notes what a planner reads in a test, and would not get from a host.
type readAudit struct {
	unobserved map[string]bool // kinds
	foreignPod error
	candidates int // the snapshots so far that had foreign pods
}

// watch returns the Subject whose checks feed the audit. They draw the same cases as before.
func (a *readAudit) watch(s Subject) Subject {
	a.unobserved = map[string]bool{}
	watched := s
	watched.Kind = around(s.Kind, func(_ any, kind workloads.Kind) planFunc {
		return func(workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
			list := observed.List
			observed.List = func(name string) []plan.Object {
				if !observes(kind, workload, name) {
					a.unobserved[name] = true
				}
				return list(name)
			}
			return kind.Plan(workload, observed)
		}
	})
	if s.wrapped != nil && s.Step != nil && s.Goal != nil {
		watched.Step = func(before, after Snapshot) error {
			a.hideForeignPods(s, before)
			return s.Step(before, after)
		}
		watched.Goal = func(at Snapshot) error {
			a.hideForeignPods(s, at)
			return s.Goal(at)
		}
	}
	return watched
}

func (a *readAudit) err() error {
	var errs []error
	for _, kind := range slices.Sorted(maps.Keys(a.unobserved)) {
		errs = append(errs, fmt.Errorf("the planner lists the kind %s, and would get no objects in a cluster: add %[1]q to Observes", kind))
	}
	return errors.Join(append(errs, a.foreignPod)...)
}

// observes reports whether a host lists a kind for a planner. The workload may be a custom
// resource.
func observes(kind workloads.Kind, workload plan.Object, name string) bool {
	isName := func(known string) bool { return kinds.WithoutGroup(known) == kinds.WithoutGroup(name) }
	if isName(kind.Name) || slices.ContainsFunc(kind.Observes, isName) || slices.ContainsFunc(kind.Optional, isName) {
		return true
	}
	return !isNil(workload) && isName(plan.KindOf(workload).Kind)
}

// hideForeignPods plans a snapshot with and without the pods of other workloads.
func (a *readAudit) hideForeignPods(s Subject, at Snapshot) {
	const oneIn = 16 // a run has thousands of snapshots, and two more plans for each would slow it down
	if a.foreignPod != nil || at.Workload == nil {
		return
	}
	foreign := generic.Filter(at.List("Pod"), at.isForeign)
	if len(foreign) == 0 {
		return
	}
	if a.candidates++; a.candidates%oneIn != 1 {
		return
	}
	kind := s.Kind(at.Policy)
	builtIn, _ := workloads.Find(kind.Name)
	if !slices.Contains(builtIn.Observes, "Pod") || slices.Contains(kind.ObservesAll, "Pod") {
		return // a host shortens only the lists of the built-in planners
	}
	short := at.observed()
	short.List = func(name string) []plan.Object {
		return generic.Without(at.List(name), func(obj plan.Object) bool { return slices.Contains(foreign, obj) })
	}
	needsThem := func(kind workloads.Kind) bool {
		return outcomeOf(kind, at.Workload, short).differs(outcomeOf(kind, at.Workload, at.observed()))
	}
	if needsThem(kind) && !needsThem(builtIn) {
		a.foreignPod = fmt.Errorf("a plan depends on the pods of other workloads, such as %s. "+
			"A host may hide these pods or their changes: "+
			`add "Pod" to ObservesAll, or let the wrapper read only the pods of its workload`, foreign[0].GetName())
	}
}

// isForeign reports whether no built-in planner needs a pod. The workload does not select the pod,
// does not need its name, and controls it neither itself nor through a sibling ReplicaSet.
func (s Snapshot) isForeign(pod plan.Object) bool {
	suffix, hasPrefix := strings.CutPrefix(pod.GetName(), s.Workload.GetName()+"-")
	isNamedAfter := hasPrefix && !strings.Contains(suffix, "-")
	if isNamedAfter || owners.Matcher(workloads.Selector(s.Workload)).Matches(labels.Set(pod.GetLabels())) || s.controls(pod) {
		return false
	}
	controller := metav1.GetControllerOfNoCopy(s.Workload)
	return controller == nil || !s.isBelow(pod, controller.UID)
}
