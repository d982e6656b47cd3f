package why

import (
	"cmp"
	"fmt"
	"reflect"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/why/internal/controllers"
	"github.com/kubeplan/kubeplan/plan/why/internal/finding"
	"github.com/kubeplan/kubeplan/plan/why/internal/fix"
	"github.com/kubeplan/kubeplan/plan/why/internal/network"
	"github.com/kubeplan/kubeplan/plan/why/internal/scheduler"
	"github.com/kubeplan/kubeplan/plan/why/internal/subject"
)

// A rule is a function from a narrow value to a finding. It returns nil if it does not apply.
type rule[T any] = func(T) *finding.Finding

// list is one of the lists of order.go.
type list[Rule any] struct {
	rules []Rule
	names []string // for each rule, as in "podCauses[3]". A finding records them for tests.
}

func inOrder[Rule any](name string, rules ...Rule) list[Rule] {
	l := list[Rule]{rules: rules}
	for i := range rules {
		l.names = append(l.names, fmt.Sprintf("%s[%d]", name, i))
	}
	return l
}

// object is what the rules about nodes and claims get.
type object struct {
	plan.Object
	cluster *subject.Cluster
}

// forKind returns a rule that applies only to the objects that have the type T.
func forKind[T plan.Object](run func(*subject.Cluster, T) *finding.Finding) rule[object] {
	return func(o object) *finding.Finding {
		if typed, ok := o.Object.(T); ok {
			return run(o.cluster, typed)
		}
		return nil
	}
}

// forWorkloadKind is like forKind, for a list of rules about workloads.
func forWorkloadKind[T plan.Object](run func(*subject.Cluster, T) *finding.Finding) rule[controllers.Workload] {
	return func(w controllers.Workload) *finding.Finding {
		return forKind(run)(object{w.Object, w.Cluster})
	}
}

// forBackend returns a rule that applies to the Service of a route, if that Service exists.
func forBackend(run func(*subject.Cluster, *corev1.Service) *finding.Finding) rule[network.Route] {
	return func(r network.Route) *finding.Finding {
		if r.Service == nil {
			return nil
		}
		return run(r.Cluster, r.Service)
	}
}

// first returns the finding of the first rule that has one, or nil.
func first[T any](l list[rule[T]], value T) *finding.Finding {
	for i, run := range l.rules {
		if found := run(value); found != nil {
			found.Rules = append(found.Rules, l.names[i])
			return found
		}
	}
	return nil
}

func diagnose(p subject.Pod) *finding.Finding { return first(podCauses, p) }

func whyNotScheduled(p subject.Pod) *finding.Finding {
	unscheduled := scheduler.Examine(p)
	if unscheduled.IsRejected() {
		return first(rejectedRules, unscheduled)
	}
	return first(undecidedRules, unscheduled)
}

func whyNoTraffic(cluster *subject.Cluster, service *corev1.Service) *finding.Finding {
	return first(trafficRules, object{service, cluster})
}

func findTrouble(cluster *subject.Cluster, obj plan.Object) *finding.Finding {
	found := first(troubleRules, object{obj, cluster})
	if found != nil && found.Fixes == nil {
		found.Reason = cmp.Or(found.Reason, reasons.ResourceNotReady)
		found.Fixes = fix.Look(obj.GetNamespace(), "describe %s", plan.RefTo(obj))
	}
	return found.At(obj)
}

// whyItFails says what is wrong with an owner itself.
func whyItFails(cluster *subject.Cluster, obj plan.Object) *finding.Finding {
	for _, route := range network.RoutesOf(cluster, obj) {
		if found := first(routeRules, route); found != nil {
			return found
		}
	}
	return first(ownRules, object{obj, cluster})
}

// addHints runs all hints, and records those that have changed the finding.
func addHints(p subject.Pod, found *finding.Finding) {
	for i, hint := range podHints.rules {
		before := *found
		hint(p, found)
		if !reflect.DeepEqual(before, *found) {
			found.Rules = append(found.Rules, podHints.names[i])
		}
	}
}
