package plannertest

import (
	"context"
	"fmt"
	"slices"
	"testing"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"pgregory.net/rapid"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/plannertest/violation"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/host"
	"github.com/kubeplan/kubeplan/plan/plantest"
	"github.com/kubeplan/kubeplan/plan/sim/apiserver"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// Refusals returns the Runner for the guarantee RefusalsExpire: a refusal that has ended leaves no
// trace, although other refusals last. The API server refuses some writes for ever. Other writes are
// refused or meet a conflict in the first rounds. Then the host must come to rest, so no condition
// flaps. And a new host, which meets only the lasting refusals, must find nothing left to do.
func Refusals(subjects ...plantest.Subject) *Runner[Bug] {
	return &Runner[Bug]{
		run: func(t *testing.T) (failures []failure) {
			for _, subject := range subjects {
				failures = append(failures, drawFailures(t, refusalsExpire(subject), nil)...)
			}
			return failures
		},
		catches: func(t *testing.T, bug Bug, guarantee string) bool {
			return !slices.ContainsFunc(subjects, func(subject plantest.Subject) bool {
				failures := violation.Catch(refusalsExpire(Mutated(subject, bug)))
				return !FindsSeed(t, 5_000, func(seed int) bool { return violation.Breaks(failures.Example(seed), guarantee) })
			})
		},
	}
}

// OnlyRepeats is the mutant of the guarantee RefusalsExpire.
var OnlyRepeats = Mutant{Name: "only repeats what was refused", Bug: onlyRepeats}

var onlyRepeats = Spoil(func(_ plan.Object, observed workloads.Observed, r *workloads.Result) {
	repeated := generic.Filter(r.Actions, func(a plan.Action) bool { return wasRefused(observed, a) })
	if len(repeated) > 0 {
		r.Actions = repeated
	}
})

func wasRefused(observed workloads.Observed, a plan.Action) bool {
	return slices.ContainsFunc(observed.Undone, func(u plan.Undone) bool {
		return u.Refusal != nil && u.Action.Target() == a.Target()
	})
}

func refusalsExpire(subject plantest.Subject) func(*rapid.T) {
	return func(t *rapid.T) {
		fail := func(format string, args ...any) {
			violation.Fatal(t, violation.Of("RefusalsExpire", fmt.Errorf(format, args...)))
		}
		start := subject.Draw(t)
		s := &refusingServer{t: t, subject: subject, at: start, lasting: map[writeOf]bool{}, isFlaky: true}
		s.refusedKind = plantest.Pick(t, "always refused kind", append([]string{""}, start.Server.Kinds()...)...)
		var first host.Workload
		for range 3 {
			s.round(&first)
		}
		s.isFlaky = false
		if !s.settle(&first) {
			fail("the host does not come to rest: %v\n%#v", s.done, start)
		}
		second := host.Workload{Memory: first.Memory}
		for _, u := range first.Undone {
			if _, creates := u.Action.(plan.Create); creates { // or a CronJob would take its run for started
				second.Undone = append(second.Undone, plan.Undone{Action: u.Action})
			}
			if s.leavesNodeWithoutPod(u.Action) {
				second.Undone = append(second.Undone, u)
			}
		}
		s.done = nil
		if s.settle(&second); len(s.done) > 0 {
			fail("only a new host goes on with %v\nlasting refusals: %v\n%#v", s.done, s.lasting, start)
		}
	}
}

// refusingServer is the host.Server and the host.View of a snapshot. Time stands still.
type refusingServer struct {
	t           *rapid.T
	subject     plantest.Subject
	at          plantest.Snapshot
	lasting     map[writeOf]bool // whether a write is always refused
	refusedKind string           // a webhook or a missing permission refuses all writes of this kind
	isFlaky     bool             // other writes may fail, too
	done        []plan.Action
}

// writeOf names the writes that share a lasting refusal: those of one object, or all creations of
// one kind.
type writeOf struct{ kind, name string }

// leavesNodeWithoutPod reports whether the action adopts a daemon pod that can never be adopted or
// replaced. Deletions wait for that missing pod, but only in a host that knows of the refusal.
func (s *refusingServer) leavesNodeWithoutPod(a plan.Action) bool {
	update, isUpdate := a.(plan.Update)
	if !isUpdate || a.Target().Kind != "Pod" || s.subject.Kind(s.at.Policy).Name != "DaemonSet" {
		return false
	}
	adopts := metav1.GetControllerOf(update.Before) == nil
	return adopts && s.lasting[writeOf{kind: "Pod", name: a.Target().Name}] && s.lasting[writeOf{kind: "Pod"}]
}

// settle reports whether the host comes to rest: it gets nothing done in some rounds in a row.
func (s *refusingServer) settle(w *host.Workload) bool {
	const maxRounds, idleRounds = 100, 8
	idle := 0
	for range maxRounds {
		before := len(s.done)
		if hasWrites := s.round(w); !hasWrites {
			return true
		}
		idle++
		if len(s.done) > before {
			idle = 0
		}
		if idle == idleRounds {
			return true
		}
	}
	return false
}

func (s *refusingServer) round(w *host.Workload) (hasWrites bool) {
	workload, err := s.at.Server.Get(plan.RefTo(s.at.Workload))
	if err != nil {
		return false // a Job has deleted itself
	}
	planner := func(undone []plan.Undone, memory any) (plan.Result, any, error) {
		observed := workloads.Observed{Now: s.at.Now, List: s.at.List, Undone: undone, Memory: memory}
		result, err := s.subject.Kind(s.at.Policy).Plan(workload, observed)
		return result.Result, result.Memory, err
	}
	round, err := w.Reconcile(context.Background(), s, currentView{&s.at.Server}, planner)
	if err != nil {
		s.t.Fatal(err)
	}
	return !round.Plan.Empty()
}

func (s *refusingServer) Send(_ context.Context, actions []plan.Action) []host.Answer {
	answers := make([]host.Answer, len(actions))
	for i, a := range actions {
		if answers[i].Err = s.refusal(a); answers[i].Err != nil {
			continue
		}
		if answers[i].Object, answers[i].Err = s.at.Server.Send(s.at.Now, a); answers[i].Err == nil {
			s.done = append(s.done, a)
		}
	}
	return answers
}

func (s *refusingServer) refusal(a plan.Action) error {
	target := a.Target()
	write := writeOf{target.Kind, target.Name}
	_, creates := a.(plan.Create)
	if creates {
		write.name = ""
	}
	if _, isKnown := s.lasting[write]; !isKnown {
		s.lasting[write] = target.Kind == s.refusedKind || s.isFlaky && rapid.Bool().Draw(s.t, "always refused")
	}
	passing := []error{nil, apiserver.OverQuota(target), apiserver.OverQuota(target), apiserver.Modified(target)}
	switch {
	case s.lasting[write]:
		return apiserver.OverQuota(target)
	case !s.isFlaky:
		return nil
	case target.Kind == "PersistentVolume": // Forbidden would mean a missing permission, which lasts
		passing = []error{nil, apierrors.NewBadRequest("denied by a webhook"), apiserver.Modified(target)}
	case creates: // a creation has no conflict
		passing = slices.Delete(passing, 3, 4)
	}
	return rapid.SampledFrom(passing).Draw(s.t, "answer")
}

func (s *refusingServer) Get(_ context.Context, ref plan.Ref) (plan.Object, error) {
	return s.at.Server.Get(ref)
}

func (s *refusingServer) Record(plan.Event) {}

// currentView is a host.View that never lags.
type currentView struct{ server *apiserver.Server }

func (v currentView) Get(ref plan.Ref) plan.Object {
	obj, _ := v.server.Get(ref) // nil if it does not exist
	return obj
}

func (v currentView) Version(string) string { return v.server.Version() }
