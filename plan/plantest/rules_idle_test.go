package plantest_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"pgregory.net/rapid"

	"github.com/kubeplan/kubeplan/internal/plannertest"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/plantest"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// Each planner in this file asks to be woken at dusk, and the wrappers change their minds then.
var (
	dusk = plantest.Epoch.Add(time.Minute).Truncate(time.Second)
	dawn = dusk.Add(time.Hour)
)

const idleWakeUp = "there is nothing to do at the wake-up"

// wakingAtDusk returns a subject that always draws Start, with fields that set a timer for dusk.
// So no verdict depends on a seed.
func wakingAtDusk(t *testing.T, subject plantest.Subject, fields string) plantest.Subject {
	workload := subject.Start[0]
	merging(fields)(workload)
	workload.SetUID("uid-of-the-workload")
	workload.SetCreationTimestamp(metav1.NewTime(plantest.Epoch))
	at := plantest.NewSnapshot(nil, workload, subject.Start[1:]...)
	for range subject.Rounds {
		for _, action := range must(subject.Plan(at)).Actions {
			if _, isWait := action.(plan.Wait); !isWait {
				must(at.Server.Send(at.Now, action))
			}
		}
		for _, pod := range plantest.ActivePods(at) {
			ready := pod.DeepCopy()
			ready.Status.Phase = corev1.PodRunning
			ready.Status.Conditions = []corev1.PodCondition{
				{Type: corev1.PodReady, Status: corev1.ConditionTrue, LastTransitionTime: metav1.NewTime(at.Now)},
			}
			must(at.Server.UpdateStatus(ready))
		}
		at.Workload = must(at.Server.Get(plan.RefTo(workload)))
	}
	if wake := must(subject.Plan(at)).Wake; !wake.Equal(dusk) {
		t.Fatalf("the planner wakes at %v, and not at dusk", wake)
	}
	subject.Draw = func(*rapid.T) plantest.Snapshot { return at }
	subject.Edits, subject.Calendar = nil, false
	subject.MayIdle = nil // that of a DaemonSet would allow each mistake at this wake-up
	return subject
}

func cronJobAtDusk(t *testing.T) plantest.Subject {
	return wakingAtDusk(t, plantest.CronJobs(), "spec: {startingDeadlineSeconds: 10, schedule: '1 12 * * *'}")
}

// fromDusk uses a wrapper from dusk on, and sets no Wake.
func fromDusk(wrapper plannertest.Bug) plannertest.Bug {
	return func(planner plannertest.Planner, workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
		if observed.Now.Before(dusk) {
			return planner(workload, observed)
		}
		return wrapper(planner, workload, observed)
	}
}

// untilDawn uses a wrapper until dawn, and sets no Wake.
func untilDawn(wrapper plannertest.Bug) plannertest.Bug {
	return func(planner plannertest.Planner, workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
		if observed.Now.Before(dawn) {
			return wrapper(planner, workload, observed)
		}
		return planner(workload, observed)
	}
}

// atNight uses a wrapper from dusk until dawn, and wakes at dawn.
func atNight(wrapper plannertest.Bug) plannertest.Bug {
	return fromDusk(untilDawn(composed(wakingAt(dawn), wrapper)))
}

func wakingAt(instant time.Time) plannertest.Bug {
	return plannertest.Spoil(func(_ plan.Object, observed workloads.Observed, result *workloads.Result) {
		if observed.Now.Before(instant) {
			result.Wake = plan.Earliest(result.Wake, instant)
		}
	})
}

// composed is one function that applies two wrappers.
func composed(outer, inner plannertest.Bug) plannertest.Bug {
	return func(planner plannertest.Planner, workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
		return outer(func(workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
			return inner(planner, workload, observed)
		}, workload, observed)
	}
}

var showsSuspended = plannertest.Misreading(merging("spec: {suspend: true}"))

func returnsAWait(_ plannertest.Planner, workload plan.Object, _ workloads.Observed) (workloads.Result, error) {
	wait := plan.Wait{For: plan.WaitPaused, Object: plan.RefTo(workload), Reason: "nothing changes at night"}
	return workloads.Result{Result: plan.Result{Actions: []plan.Action{wait}}}, nil
}

func returnsNothing(plannertest.Planner, plan.Object, workloads.Observed) (workloads.Result, error) {
	return workloads.Result{}, nil
}

var dropsThePlan = plannertest.Spoil(func(_ plan.Object, _ workloads.Observed, result *workloads.Result) { *result = workloads.Result{} })

func showingTimePlus(offset time.Duration) plannertest.Bug {
	return func(planner plannertest.Planner, workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
		observed.Now = observed.Now.Add(offset)
		return planner(workload, observed)
	}
}

var isASecondBehind = showingTimePlus(-time.Second)

func swallowsErrors(planner plannertest.Planner, workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
	result, _ := planner(workload, observed)
	return result, nil
}

// wrapAsIs leaves out Strict, which would draw other snapshots.
func wrapAsIs(subject plantest.Subject, wrapper plannertest.Bug) plantest.Subject {
	return plantest.Wrap(subject, asWrapper(wrapper))
}

// inEachWrap returns the subjects that have a wrapper alone, and together with another one.
func inEachWrap(subject plantest.Subject, wrapper plannertest.Bug) map[string]plantest.Subject {
	return map[string]plantest.Subject{
		"alone":   wrapAsIs(subject, wrapper),
		"inside":  wrapAsIs(wrapAsIs(subject, wrapper), unchanged),
		"outside": wrapAsIs(wrapAsIs(subject, unchanged), wrapper),
	}
}

// checkWakeUps expects a failure with a text, or none for "".
func checkWakeUps(t *testing.T, subject plantest.Subject, want string) {
	t.Helper()
	got := failureOf(ruleOf(subject, "wake-ups are exact"), 1)
	if !strings.Contains(got, want) || want == "" && got != "" {
		t.Errorf("want the failure %q, got %q", want, got)
	}
}

func TestWrapperMayBeginToHoldAtAWakeUp(t *testing.T) {
	const becomesAvailable, staysUnavailable = "spec: {minReadySeconds: 60}", "spec: {minReadySeconds: 7200}"
	for _, kind := range []struct {
		subject     plantest.Subject
		timer, hold string
	}{
		{plantest.ReplicaSets(), becomesAvailable, staysUnavailable},
		{plantest.DaemonSets(), becomesAvailable, staysUnavailable},
		{plantest.StatefulSets(appsv1.OrderedReadyPodManagement), becomesAvailable, staysUnavailable},
		{plantest.Deployments(), "spec: {progressDeadlineSeconds: 60}", "spec: {progressDeadlineSeconds: 7200}"},
		{plantest.Jobs(), "spec: {activeDeadlineSeconds: 60}", "spec: {activeDeadlineSeconds: 7200}"},
		{plantest.CronJobs(), "spec: {schedule: '1 12 * * *'}", "spec: {suspend: true}"},
	} {
		subject, shows := wakingAtDusk(t, kind.subject, kind.timer), plannertest.Misreading(merging(kind.hold))
		wakesEarly := plannertest.Waking(func(wake time.Time) time.Time { return wake.Add(-time.Second) })
		for name, test := range map[string]struct {
			wrapper plannertest.Bug
			failure string
		}{
			"shows a hold for a night":  {wrapper: atNight(shows)},
			"shows a hold forever":      {wrapper: fromDusk(shows)},
			"returns early for a night": {wrapper: atNight(returnsAWait)},
			"returns early forever":     {wrapper: fromDusk(returnsAWait)},
			"returns only a Wake":       {wrapper: atNight(returnsNothing)},

			"forgets the end of a hold": {wrapper: fromDusk(untilDawn(shows)), failure: "time alone brings work"},
			"returns early in silence":  {wrapper: fromDusk(returnsNothing), failure: idleWakeUp},
			"wakes before a hold":       {wrapper: composed(wakesEarly, fromDusk(shows)), failure: idleWakeUp},
			"shows an earlier time":     {wrapper: fromDusk(isASecondBehind), failure: idleWakeUp},
			"drops the work":            {wrapper: atNight(dropsThePlan), failure: idleWakeUp},
		} {
			for place, wrapped := range inEachWrap(subject, test.wrapper) {
				t.Run(subject.Kind(nil).Name+"/"+name+"/"+place, func(t *testing.T) { checkWakeUps(t, wrapped, test.failure) })
			}
		}
	}
}

// These wrappers also show objects without work, or return a Wait.
func TestMistakesThatLookLikeAHold(t *testing.T) {
	restartsTheDeadline := func(planner plannertest.Planner, workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
		j := workload.(*batchv1.Job).DeepCopy()
		j.Status.StartTime = new(metav1.NewTime(observed.Now))
		return planner(j, observed)
	}
	wakesAtDusk := plannertest.Waking(func(time.Time) time.Time { return dusk })
	postpones := plannertest.Misreading(merging("spec: {activeDeadlineSeconds: 61}"))
	invalid := plannertest.Misreading(merging("spec: {activeDeadlineSeconds: -1}"))
	for name, wrapper := range map[string]plannertest.Bug{
		"moves the timer with the clock":          restartsTheDeadline,
		"swallows the error of its planner":       fromDusk(composed(swallowsErrors, invalid)),
		"moves the wake-up into its early return": composed(fromDusk(returnsAWait), composed(wakesAtDusk, postpones)),
	} {
		for place, subject := range inEachWrap(wakingAtDusk(t, plantest.Jobs(), "spec: {activeDeadlineSeconds: 60}"), wrapper) {
			t.Run(name+"/"+place, func(t *testing.T) { checkWakeUps(t, subject, idleWakeUp) })
		}
	}
}

// The last call of the planner has no work, whether the wrapper holds it back at night or always.
func TestHoldByPlanningAgain(t *testing.T) {
	plansAgain := func(planner plannertest.Planner, workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
		if result, err := planner(workload, observed); err != nil || result.Empty() {
			return result, err
		}
		return showsSuspended(planner, workload, observed)
	}
	for place, subject := range inEachWrap(cronJobAtDusk(t), atNight(plansAgain)) {
		t.Run("at night/"+place, func(t *testing.T) { checkWakeUps(t, subject, "") })
	}
	for place, subject := range inEachWrap(cronJobAtDusk(t), plansAgain) {
		t.Run("always/"+place, func(t *testing.T) { checkWakeUps(t, subject, idleWakeUp) })
	}
}

func TestHoldOfAWrapperWithAnotherClock(t *testing.T) {
	showsWholeSeconds := func(planner plannertest.Planner, workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
		observed.Now = observed.Now.Truncate(time.Second)
		return planner(workload, observed)
	}
	shifting := func(offset time.Duration) plannertest.Bug {
		convertsWake := plannertest.Waking(func(wake time.Time) time.Time { return wake.Add(-offset) })
		return composed(convertsWake, showingTimePlus(offset))
	}
	for _, hold := range []plannertest.Bug{showsSuspended, returnsAWait} {
		for _, clock := range []plannertest.Bug{shifting(-time.Second), showsWholeSeconds} {
			checkWakeUps(t, wrapAsIs(cronJobAtDusk(t), composed(fromDusk(hold), clock)), "")
		}
		checkWakeUps(t, wrapAsIs(cronJobAtDusk(t), composed(fromDusk(hold), isASecondBehind)), idleWakeUp)

		// The clock of the hold is ahead, too. Otherwise the planner would wake before dusk.
		checkWakeUps(t, wrapAsIs(cronJobAtDusk(t), composed(shifting(time.Second/2), fromDusk(hold))), "")
	}
}

func TestEarlyReturnMaySkipTheWakeUpOfAnotherWrapper(t *testing.T) {
	subject := cronJobAtDusk(t)
	inner := composed(wakingAt(dawn), showsSuspended)
	checkWakeUps(t, wrapAsIs(subject, composed(fromDusk(returnsAWait), inner)), "")
	checkWakeUps(t, wrapAsIs(subject, composed(fromDusk(returnsNothing), inner)), idleWakeUp)
}

func TestGoalMayAcceptASilentHold(t *testing.T) {
	subject := wrapAsIs(cronJobAtDusk(t), fromDusk(returnsNothing))
	subject.Goal = func(plantest.Snapshot) error { return nil }
	checkWakeUps(t, subject, "")

	// The built-in Goal knows no deadline, so it says nothing about the wrapper.
	subject = wrapAsIs(wakingAtDusk(t, plantest.Jobs(), "spec: {activeDeadlineSeconds: 60}"), fromDusk(returnsNothing))
	checkWakeUps(t, subject, idleWakeUp)
}

// To the rule about wake-ups, a hidden deadline looks like an intended hold.
func TestOrderFindsAHiddenDeadline(t *testing.T) {
	const deadline = 30 * time.Second
	isOverdue := func(workload plan.Object, now time.Time) bool {
		status := workload.(*batchv1.Job).Status
		return len(status.Conditions) == 0 && status.StartTime != nil && now.Sub(status.StartTime.Time) >= deadline
	}
	hidesTheDeadline := func(planner plannertest.Planner, workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
		j := workload.(*batchv1.Job).DeepCopy()
		if isOverdue(j, observed.Now) {
			j.Spec.ActiveDeadlineSeconds = nil
		}
		return planner(j, observed)
	}
	explore := func(wrapper plannertest.Bug) *plantest.Counterexample {
		builtIn := plantest.Jobs()
		builtIn.Start[0].(*batchv1.Job).Spec.ActiveDeadlineSeconds = new(int64(deadline.Seconds()))
		scope := plantest.Scope{Subject: wrap(builtIn, wrapper), Budget: plantest.Budget{Ticks: 1}}
		order := scope.Order
		scope.Order = func(at plantest.Snapshot, result workloads.Result) error {
			if result.Empty() && isOverdue(at.Workload, at.Now) {
				return errors.New("the Job outlives its deadline")
			}
			return order(at, result)
		}
		_, failure := plantest.Explore(scope, 1000)
		return failure
	}
	if failure := explore(hidesTheDeadline); !strings.Contains(fmt.Sprint(failure), "outlives its deadline") {
		t.Errorf("want a failure about the deadline, got %v", failure)
	}
	if failure := explore(unchanged); failure != nil {
		t.Error(failure)
	}
}

// The wrapper drops the run at dusk on purpose, and has nothing to do at dawn.
func TestAdviceOnMayIdle(t *testing.T) {
	subject := wrapAsIs(cronJobAtDusk(t), atNight(dropsThePlan))
	checkWakeUps(t, subject, "Save the previous MayIdle")

	previous := subject.MayIdle
	isNight := func(at plantest.Snapshot) bool { return !at.Now.Before(dusk) && at.Now.Before(dawn) }
	subject.MayIdle = func(at plantest.Snapshot) bool { return isNight(at) || previous(at) }
	checkWakeUps(t, subject, "")

	subject.MayIdle = isNight
	checkWakeUps(t, subject, "Save the previous MayIdle")
}

// A planner of the user wakes at dusk without work.
func TestHoldAtAnIdleWakeUpOfThePlanner(t *testing.T) {
	planner := plannertest.Mutated(cronJobAtDusk(t), composed(wakingAt(dusk), showsSuspended))
	checkWakeUps(t, wrapAsIs(planner, fromDusk(showsSuspended)), idleWakeUp)

	planner.MayIdle = func(at plantest.Snapshot) bool { return at.Workload.(*batchv1.CronJob).Spec.Suspend == nil }
	checkWakeUps(t, wrapAsIs(planner, fromDusk(showsSuspended)), "")
}

// A test may be stricter than Wrap. No hold begins at these wake-ups.
func TestHoldDoesNotReplaceMayIdle(t *testing.T) {
	planner := plannertest.Mutated(cronJobAtDusk(t), composed(wakingAt(dusk), showsSuspended))
	planner.MayIdle = func(plantest.Snapshot) bool { return true }
	for name, subject := range map[string]plantest.Subject{
		"of the planner": wrapAsIs(planner, unchanged),
		"of the wrapper": wrapAsIs(cronJobAtDusk(t), composed(wakingAt(dusk), returnsAWait)),
	} {
		t.Run(name, func(t *testing.T) {
			checkWakeUps(t, subject, "")
			subject.MayIdle = nil
			checkWakeUps(t, subject, idleWakeUp)
		})
	}
}
