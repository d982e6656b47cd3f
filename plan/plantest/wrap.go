package plantest

import (
	"encoding/json"
	"maps"
	"reflect"
	"slices"
	"strings"
	"sync/atomic"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/input/patch"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// Wrap returns the Subject for a wrapper that shows the planner of s changed copies of the workload
// or of the observed objects:
//
//	subject := plantest.Wrap(plantest.Strict(plantest.ReplicaSets()), IdlestFirst)
//
// The rules of s then judge each plan by what the wrapper has shown to the planner, and an update
// stores only what the planner has changed, as with a real host. That finds mechanical bugs, such
// as a changed original, a dropped action or a forgotten Wake.
//
// Wrap cannot know what the wrapper is meant to do, so a wrapper that shows the wrong thing passes.
// State the purpose in a Goal, Step or Order of your own, and call the previous rule from it. A
// rule that you set after Wrap sees the stored objects. A rule that you set before Wrap sees only
// what the wrapper shows.
//
// Before Wrap:
//
//   - If the wrapper has a limit of its own, set the rule that checks it: see Subject.Step. After
//     Wrap, the previous Step passes its snapshot through the wrapper, which may overwrite the
//     limit that your rule has set.
//   - If the wrapper observes another kind, add such an object to Start. Each drawn snapshot then
//     has that object, too.
//   - If the wrapper reads the time, set Calendar. Half of the snapshots of the rules are then up to
//     a week later. Each history begins at [Epoch], and each wake-up of the wrapper costs a tick of
//     the [Budget].
//
// A wrapper that shows another Now has to convert Wake and each Wait.Until to the real time. If the
// plan also writes, no check finds a Wake in the past. A wrapper that shows an object that does not
// exist has to correct the status, which counts that object.
//
// The wrapper hardly ever gets these unusual workloads, since a plain rule of yours could fail for
// them: another controller in managedBy, finalizers in the template, a name of 253 characters, or
// a selector without matchLabels. Only a ReplicaSet often has such a selector.
//
// The DaemonSet of Start gets the annotation deprecated.daemonset.template.generation, as from an
// API server. While it is there, pods count as updated until the stored template changes. So a
// wrapper that changes the template must delete the annotation from its copy.
//
// Wrap removes the mistakes in the spec and in the policy from Invalid, because a wrapper may
// overwrite them. For the other mistakes, a wrapper that calls the planner has to return its error.
// That check misses a direct call of a function such as replicaset.Plan if the wrapper changes each
// plan. It can fail a wrapper that returns before such a call at midnight, because a missing Now is
// midnight, too. So call kind.Plan. If the wrapper itself has to refuse a mistake, add that to
// Invalid after Wrap.
func Wrap(s Subject, wrapper func(workloads.Kind) workloads.Kind) Subject {
	w := wrapped{s, wrapper, new(atomic.Pointer[sight])}
	s.Kind, s.Draw, s.Start = w.kind, w.draw, withTemplateGeneration(s.Start)
	s.Step, s.StaleStep = w.step(s.Step), w.step(s.StaleStep)
	s.Formulas, s.Order = w.check(s.Formulas), withAdviceOnOrder(w.check(s.Order))
	s.Goal = func(at Snapshot) error {
		shown := w.shown(at)
		return explain(at, shown, w.Goal(shown))
	}
	s.MayIdle, s.wrapped = w.defaultMayIdle, &w
	if s.Follows != nil {
		s.Follows = func(at Snapshot, waiting, refused plan.Action) bool { return w.Follows(w.shown(at), waiting, refused) }
	}
	s.Invalid = maps.Clone(s.Invalid)
	maps.DeleteFunc(s.Invalid, func(field string, _ func(*Snapshot)) bool {
		return strings.HasPrefix(field, "spec.") || strings.HasPrefix(field, "policy.")
	})
	return s
}

// wrapped is a Subject as it was before [Wrap], and its wrapper.
type wrapped struct {
	Subject
	wrapper func(workloads.Kind) workloads.Kind
	last    *atomic.Pointer[sight] // parallel tests may share a Subject
}

// sight is a snapshot, and what the wrapper shows of it.
type sight struct{ at, shown Snapshot }

// kind is the wrapper as a host runs it: updates change only what the planner has changed.
func (w wrapped) kind(policy any) workloads.Kind {
	inner := w.Kind(policy)
	kind := w.wrapper(inner)
	outer := kind.Plan
	kind.Plan = func(workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
		if reflect.ValueOf(workload).IsNil() { // the rule about invalid input does that, but no host
			return inner.Plan(workload, observed)
		}
		result, err := outer(workload, observed)
		result.Actions = slices.Clone(result.Actions)
		for i, action := range result.Actions {
			switch a := action.(type) {
			case plan.Update:
				a.Before, a.After = onObserved(workload, observed, a.Before, a.After)
				result.Actions[i] = a
			case plan.UpdateStatus:
				a.Before, a.After = onObserved(workload, observed, a.Before, a.After)
				result.Actions[i] = a
			}
		}
		return result, err
	}
	return kind
}

// onObserved moves the change from before to after onto the object that the host has observed. If
// there is no such object, the change stays as it is, for the rules to report.
func onObserved(workload plan.Object, observed workloads.Observed, before, after plan.Object) (_, _ plan.Object) {
	for _, obj := range append([]plan.Object{workload}, observed.List(plan.KindOf(before).Kind)...) {
		if plan.RefTo(obj) != plan.RefTo(before) || obj.GetResourceVersion() != before.GetResourceVersion() {
			continue
		}
		stored := generic.DeepCopy(obj)
		stored.GetObjectKind().SetGroupVersionKind(before.GetObjectKind().GroupVersionKind())
		return stored, patched(stored, before, after)
	}
	return before, after
}

// patched returns obj with the change from before to after. It returns after for a type that has no
// strategic merge patch.
func patched(obj, before, after plan.Object) plan.Object {
	if isEquivalent(obj, before) {
		return after
	}
	result := reflect.New(reflect.TypeOf(after).Elem()).Interface().(plan.Object)
	if data, err := patch.Difference(obj, before, after); err != nil || json.Unmarshal(data, result) != nil {
		return after
	}
	return result
}

// withTemplateGeneration gives a DaemonSet the annotation that a real API server sets. The
// simulated one counts it up only if it exists.
func withTemplateGeneration(start []plan.Object) []plan.Object {
	start = deepCopies(start)
	for _, obj := range start {
		if ds, isDaemonSet := obj.(*appsv1.DaemonSet); isDaemonSet {
			metav1.SetMetaDataAnnotation(&ds.ObjectMeta, appsv1.DeprecatedTemplateGeneration, "1")
		}
	}
	return start
}

// step judges the writes of a plan in the cluster that the planner saw. The wrapper is not asked
// about the second snapshot: it may react to the writes, for example with another size.
func (w wrapped) step(step func(before, after Snapshot) error) func(before, after Snapshot) error {
	if step == nil {
		return nil
	}
	return func(before, after Snapshot) error {
		shown := w.shown(before)
		return explain(before, shown, step(shown, withWrites(shown, before, after)))
	}
}

func (w wrapped) check(check planCheck) planCheck {
	if check == nil {
		return nil
	}
	return func(at Snapshot, result workloads.Result) error {
		shown := w.shown(at)
		if !shown.isShown && result.Empty() {
			return nil // the wrapper waits without asking the planner, and the Goal judges that
		}
		return explain(at, shown, check(shown, result))
	}
}

// planner returns the Kind behind each [Wrap].
func (s Subject) planner(policy any) workloads.Kind {
	if s.wrapped != nil {
		return s.wrapped.planner(policy)
	}
	return s.Kind(policy)
}

// plannerRefuses reports whether an entry of Invalid is that of the planner, and not of a wrapper.
func (w wrapped) plannerRefuses(mistake string) bool {
	if inner := w.Subject.wrapped; inner != nil {
		return inner.plannerRefuses(mistake)
	}
	return w.Invalid[mistake] != nil
}

// plannerWaits reports whether the planner waits for a time, for what the wrapper shows it.
func (w wrapped) plannerWaits(at Snapshot) bool {
	if inner := w.Subject.wrapped; inner != nil { // the planner is wrapped twice
		return inner.plannerWaits(w.shown(at))
	}
	result, _ := w.Plan(w.shown(at))
	return !result.Wake.IsZero()
}
