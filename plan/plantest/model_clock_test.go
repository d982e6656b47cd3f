package plantest_test

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/plannertest"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/plantest"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// asOwnPlanner keeps a test from seeing the built-in planner.
func asOwnPlanner(planner plannertest.Planner, workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
	observed.Intercept = nil
	return planner(workload, observed)
}

func wakingEvery(period time.Duration) plannertest.Bug {
	return plannertest.Spoil(func(_ plan.Object, observed workloads.Observed, r *workloads.Result) {
		r.Wake = plan.Earliest(r.Wake, observed.Now.Truncate(period).Add(period))
	})
}

var pausesInOddHours = inOddHours(plannertest.Misreading(func(d *appsv1.Deployment) { d.Spec.Paused = true }))

// startingWithSpec has only histories that begin with its workload.
func startingWithSpec(subject plantest.Subject, fields string) plantest.Subject {
	subject.Start = slices.Clone(subject.Start)
	subject.Start[0] = subject.Start[0].DeepCopyObject().(plan.Object)
	setSpec(subject.Start[0], fields)
	return drawingStart(subject)
}

// checkComesToRest demands that no history misses the goal, and that there is a last state.
func checkComesToRest(t *testing.T, scope plantest.Scope) {
	t.Helper()
	plantest.CheckHistories(t, scope)
	if report := plantest.CheckStates(t, scope, 5000); !report.Complete {
		t.Errorf("the search does not end: %s", report)
	}
}

// No scope has a tick, so only the timer of a built-in planner moves the clock.
func TestCalendarWaitsForMinReadySeconds(t *testing.T) {
	withFewerChecks(t, 10)
	const slow = "replicas: 1, minReadySeconds: 10"
	deployments := withCalendar(startingWithSpec(plantest.Deployments(), slow))
	replicaSets := withCalendar(startingWithSpec(plantest.ReplicaSets(), slow))

	own := plannertest.Mutated(plannertest.Mutated(deployments, wakingEvery(3*time.Second)), asOwnPlanner)
	wrappedBeside := deployments
	wrappedBeside.Beside = []workloads.Kind{asWrapper(wakingEvery(time.Hour))(deployments.Beside[0])}

	for name, subject := range map[string]plantest.Subject{
		"a wrapper reads the time":           wrap(deployments, pausesInOddHours),
		"the wrapper wakes first":            wrap(deployments, wakingEvery(3*time.Second)),
		"two wrappers":                       plantest.Wrap(wrap(deployments, pausesInOddHours), asWrapper(wakingEvery(3*time.Second))),
		"the wrapper drops Intercept":        wrap(replicaSets, asOwnPlanner),
		"no wrapper":                         replicaSets,
		"a wrapper without Wrap":             plannertest.Mutated(replicaSets, wakingEvery(time.Hour)),
		"a wrapper in Beside":                wrappedBeside,
		"the user's planner has ReplicaSets": own,
	} {
		t.Run(name, func(t *testing.T) {
			checkComesToRest(t, plantest.Scope{Subject: subject, Budget: plantest.Budget{Edits: 1}})
		})
	}
}

// Check has its own interceptor for StatefulSets.
func TestCheckWithCalendarSeesTheTimerBehindAWrapper(t *testing.T) {
	withFewerChecks(t, 10)
	slow := withCalendar(startingWithSpec(ordered, "minReadySeconds: 10"))
	slow.Invalid = nil
	plantest.Check(t, plantest.Scope{Subject: plannertest.Mutated(slow, unchanged)})
}

// cronJobScope has one run. Its Goal forbids the Jobs for which isLeft holds.
func cronJobScope(spec, jobSpec string, isLeft func(*batchv1.Job) bool) plantest.Scope {
	subject := startingWithSpec(plantest.CronJobs(), "successfulJobsHistoryLimit: 3, jobTemplate: {spec: {"+jobSpec+"}}, "+spec)
	subject.Goal = func(at plantest.Snapshot) error {
		if slices.ContainsFunc(plantest.All[*batchv1.Job](at), isLeft) {
			return errors.New("a Job is left")
		}
		return nil
	}
	return plantest.Scope{Subject: subject, Budget: plantest.Budget{Ticks: 1}}
}

func anyJob(*batchv1.Job) bool { return true }
func noJob(*batchv1.Job) bool  { return false }

func TestCalendarWaitsForTheJobOfACronJob(t *testing.T) {
	t.Run("a back-off", func(t *testing.T) {
		isRunning := func(j *batchv1.Job) bool { return j.Status.CompletionTime == nil }
		scope := cronJobScope("", "backoffLimit: 3", isRunning)
		scope.Faults, scope.Budget.Faults = []plantest.Fault{plantest.PodFails}, 1
		checkComesToRest(t, scope)
	})
	t.Run("a TTL", func(t *testing.T) {
		checkComesToRest(t, cronJobScope("", "ttlSecondsAfterFinished: 30", anyJob))
	})
}

// In these scopes, there is always a Job that waits for a timer.
func TestTimersOfJobsStartNoEndlessRuns(t *testing.T) {
	t.Run("each run hangs until its deadline", func(t *testing.T) {
		scope := cronJobScope("", "activeDeadlineSeconds: 600", noJob)
		image := workloads.Template(scope.Start[0]).Spec.Containers[0].Image
		scope.Defects = map[string]plantest.Defect{image: plantest.NeverReady}
		checkComesToRest(t, scope)
	})
	t.Run("a Job expires after the next run", func(t *testing.T) {
		_, found := plantest.Explore(cronJobScope("", "ttlSecondsAfterFinished: 600", anyJob), 1000)
		if found == nil || !strings.Contains(found.Problem.Error(), "a Job is left") {
			t.Errorf("the missed goal is not reported: %v", found)
		}
	})
}

// recycles replaces each pod as soon as it is available, and so never comes to rest.
var recycles = plannertest.Spoil(func(workload plan.Object, observed workloads.Observed, r *workloads.Result) {
	if workload.(*appsv1.Deployment).Status.AvailableReplicas == 0 || !r.Empty() || len(observed.List("Pod")) != 1 {
		return
	}
	for _, pod := range observed.List("Pod") {
		isOld := observed.Now.Sub(pod.GetCreationTimestamp().Time) >= time.Minute
		if isOld && pod.GetDeletionTimestamp() == nil {
			r.Actions = append(r.Actions, plan.Delete{Object: plan.RefTo(pod)})
		}
	}
})

// Each new pod starts a timer of its ReplicaSet.
func TestTimersOfReplicaSetsEndOnceTheGoalHolds(t *testing.T) {
	withFewerChecks(t, 10)
	deployments := withCalendar(startingWithSpec(plantest.Deployments(), "replicas: 1, minReadySeconds: 60"))
	subject := plantest.Wrap(deployments, asWrapper(recycles))
	subject.Goal = func(at plantest.Snapshot) error {
		if len(plantest.All[*corev1.Pod](at)) != 1 {
			return errors.New("there is not one pod")
		}
		return nil
	}
	checkComesToRest(t, plantest.Scope{Subject: subject, Budget: plantest.Budget{Ticks: 1}})
}

// The timers of the wrapped planner always end, so they need no Goal that waits for them.
func TestCalendarWaitsForTheProgressDeadline(t *testing.T) {
	subject := wrap(withCalendar(startingWithSpec(plantest.Deployments(), "replicas: 1")), wakingEvery(time.Hour))
	subject.Beside = []workloads.Kind{asWrapper(unchanged)(subject.Beside[0])}
	subject.Goal = func(plantest.Snapshot) error { return nil }
	isExceeded := func(c appsv1.DeploymentCondition) bool { return c.Reason == "ProgressDeadlineExceeded" }
	plantest.CheckStates(t, plantest.Scope{
		Subject: subject,
		Defects: map[string]plantest.Defect{"web:1": plantest.NeverReady},
		Sometimes: map[string]func(plantest.Snapshot) bool{"the deadline is exceeded": func(at plantest.Snapshot) bool {
			return slices.ContainsFunc(at.Workload.(*appsv1.Deployment).Status.Conditions, isExceeded)
		}},
	}, 1000)
}
