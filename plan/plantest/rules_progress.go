package plantest

import (
	"fmt"
	"reflect"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"pgregory.net/rapid"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/host"
)

// This file has the rules about progress: plans end, say what they wait for, and wake the host.

const adviceOnSilence = "Return an action, or a plan.Wait that says why there is none. " +
	"If this cluster should count as done, correct Subject.Goal."

func (s Subject) checkNeverSilent(t *rapid.T) {
	at := s.draw(t)
	if s.isSilent(t, at) && s.isSilent(t, s.afterBeside(at)) {
		t.Fatalf("the plan is empty, and the goal is not reached: %v. %s\n%#v", s.Goal(at), adviceOnSilence, at)
	}
}

// isSilent reports whether the plan has no action, not even a Wait, although the goal is not
// reached.
func (s Subject) isSilent(t *rapid.T, at Snapshot) bool {
	return len(s.mustPlan(t, at).Actions) == 0 && s.Goal(at) != nil
}

// afterBeside returns the snapshot after the planners of Subject.Beside have done their work. A
// Goal may be about the objects that they write. Then the planner under test is right to be silent
// until they have acted, as a Deployment is if the status of its ReplicaSet is out of date. The
// pods of a workload that is being deleted are left to the garbage collector, so they go, too.
func (s Subject) afterBeside(at Snapshot) Snapshot {
	const maxRounds = 50 // these planners are not under test, so it is no failure if they go on
	hosts := map[types.UID]*host.Workload{}
	for round, version := 0, ""; round < maxRounds && version != at.Server.Version(); round++ {
		version = at.Server.Version()
		for _, kind := range s.Beside {
			for _, workload := range at.Server.List(kind.Name, "") {
				if workload.GetDeletionTimestamp() != nil {
					deletePodsOf(workload, &at)
				}
				if hosts[workload.GetUID()] == nil {
					hosts[workload.GetUID()] = &host.Workload{}
				}
				other := &turn{view: view{server: at.Server}, plan: guarded(kind), workload: plan.RefTo(workload), now: at}
				other.run(hosts[workload.GetUID()]) // a drawn object may be invalid for its planner
				at.Server = other.now.Server
			}
		}
	}
	return at.refresh()
}

func deletePodsOf(workload plan.Object, at *Snapshot) {
	for _, pod := range ActivePods(Snapshot{Workload: workload, Server: at.Server}) {
		_, _ = at.Server.Send(at.Now, plan.Delete{Object: plan.RefTo(pod)}) // the pod exists
	}
}

// rest carries out plans until one is empty. It says what is left after too many of them.
func (s Subject) rest(t *rapid.T, at Snapshot, w *host.Workload, fate func(plan.Action) fate) (Snapshot, *turn) {
	var turn *turn
	for range s.Rounds {
		if turn = s.turn(t, at, w, fate); turn.requests == 0 {
			return turn.now, nil
		}
		at = turn.now
	}
	return at, turn
}

func (s Subject) checkPlansEnd(t *rapid.T) {
	at, busy := s.rest(t, s.Draw(t), &host.Workload{}, nil)
	if busy != nil {
		t.Fatalf("the plans do not end: one may undo another, or Subject.Rounds is too low. After %d plans the host still sends\n%s%#v",
			s.Rounds, lines(busy.log), at)
	}
	if s.isSilent(t, s.afterBeside(at)) && s.isSilent(t, at) {
		t.Fatalf("after some plans the plan is empty, and the goal is not reached: %v. %s\n%#v", s.Goal(at), adviceOnSilence, at)
	}
}

const missedWork = "%s, but time alone brings work, so no host would do it in time: set Result.Wake, with plan.Earliest. " +
	"Already at %s the plan is\n%s\n%#v"

// checkWake goes from rest to rest by the wake-ups. Before a wake-up the plan stays empty, to the
// last nanosecond. At the wake-up there is work, unless rules_idle.go has a reason for none.
func (s Subject) checkWake(t *rapid.T) {
	at := s.Draw(t)
	var w host.Workload
	for wakeUps, holds := 0, 0; wakeUps < 3; {
		at, _ = s.rest(t, at, &w, nil)
		at.Undone, at.Memory = w.Undone, w.Memory
		result := s.mustPlan(t, at)
		if !result.Empty() {
			t.Skip("the plans do not end, which another rule finds")
		}
		for _, later := range drawQuiet(t, at.Now, result.Wake) {
			early := at
			early.Now = later
			if plan := s.mustPlan(t, early); !plan.Empty() {
				t.Fatalf(missedWork, tellWake(result.Wake), s.tellTime(early), text(plan), at)
			}
		}
		if result.Wake.IsZero() {
			return
		}
		if !result.Wake.After(at.Now) {
			t.Fatalf("%s, which is not after %s: the host would plan without a pause\n%#v", tellWake(result.Wake), s.tellTime(at), at)
		}
		asked := at
		at.Now = result.Wake
		switch woken := s.mustPlan(t, at); {
		case !woken.Empty() || s.allowsIdle(at):
			wakeUps++
		case holds < maxHolds && s.beginsToHold(asked, at, woken):
			holds++ // the next round checks that the wrapper wakes at the end of the hold
		default:
			t.Fatalf("%s\nAt %s the plan is\n%s\nAt %s the plan is\n%s\n%#v",
				s.adviceOnIdle(), s.tellTime(asked), text(result), s.tellTime(at), text(woken), asked)
		}
	}
}

// tellTime is the time of a snapshot, and the time that a wrapper shows instead.
func (s Subject) tellTime(at Snapshot) string {
	if s.wrapped != nil {
		if shown := s.wrapped.shown(at).Now; !shown.Equal(at.Now) {
			return fmt.Sprintf("%s (the wrapper shows the planner %s)", at.Now, shown)
		}
	}
	return at.Now.String()
}

func tellWake(wake time.Time) string {
	if wake.IsZero() {
		return "the plan sets no Wake"
	}
	return fmt.Sprint("the wake-up is at ", wake)
}

// drawQuiet draws instants at which nothing is due: before the wake-up, or at any time if there is
// none.
func drawQuiet(t *rapid.T, now, wake time.Time) []time.Time {
	if wake.IsZero() {
		return []time.Time{
			now.Add(1), now.Add(time.Second), now.Add(time.Minute), now.Add(time.Hour),
			now.Add(drawUpToAWeek(t)), now.AddDate(1, 0, 0),
		}
	}
	if wake.Sub(now) < 2 {
		return nil
	}
	between := rapid.Int64Range(1, int64(wake.Sub(now)-1)).Draw(t, "time before the wake-up")
	return []time.Time{wake.Add(-1), now.Add(time.Duration(between))}
}

const adviceOnRefusals = "Observed.Undone lists the refused writes, so that a planner tries other objects first. " +
	"A wrapper has to pass it on, and to leave the planner another object to try. " +
	"If the delay is intended, allow it in Subject.Follows."

// checkRefusal has the API server refuse all writes to one object, or to the status of the
// workload. Everything else gets done. So once the writes are allowed again, no other object has to
// be written in the same way. If the status was refused, no other object has to be written at all.
func (s Subject) checkRefusal(t *rapid.T) {
	first := s.Draw(t)
	at := first
	candidates := generic.Without(s.mustPlan(t, at).Actions, func(a plan.Action) bool {
		creation, creates := a.(plan.Create)
		return isWait(a) || creates && hasGeneratedName(creation.Object) // no API server refuses such a name forever
	})
	if len(candidates) == 0 {
		return
	}
	victim := rapid.SampledFrom(candidates).Draw(t, "refused")
	_, isStatus := victim.(plan.UpdateStatus)
	var w host.Workload
	repeat := func(turns int, fate func(plan.Action) fate) {
		for range turns {
			known, version := copyOf(w), at.Server.Version()
			at = s.turn(t, at, &w, fate).now
			w.RefusedRounds, w.RereadRounds = 0, 0 // the delay makes no difference here
			if at.Server.Version() == version && reflect.DeepEqual(w, known) {
				return // all later turns would be the same
			}
		}
	}
	repeat(3*s.Rounds, func(a plan.Action) fate {
		if a.Target() == victim.Target() {
			return refused
		}
		return answered
	})
	stuck := at // the victim still exists
	repeat(s.Rounds, func(a plan.Action) fate {
		late, cause := asBind(a), asBind(victim)
		sameVerb := reflect.TypeOf(late) == reflect.TypeOf(cause)
		isOther := a.Target() != victim.Target() && late.Target() != cause.Target()
		if isOther && (sameVerb || isStatus) && (s.Follows == nil || !s.Follows(stuck, late, cause)) {
			t.Fatalf("%q was not done until the API server accepted %q. %s\nThe refusals began in %#v", a, victim, adviceOnRefusals, first)
		}
		return answered
	})
}
