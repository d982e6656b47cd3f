package plantest_test

import (
	"strings"
	"testing"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/internal/plannertest"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/plantest"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

func TestFinishedJobsWaitOnlyForARunningJob(t *testing.T) {
	subject := plantest.CronJobs()
	tick := subject.Start[0].(*batchv1.CronJob)
	tick.UID, tick.CreationTimestamp = "tick", metav1.NewTime(plantest.Epoch)
	tick.Spec.ConcurrencyPolicy = batchv1.ReplaceConcurrent
	jobOf := func(name string, conditions ...batchv1.JobCondition) *batchv1.Job {
		return &batchv1.Job{
			ObjectMeta: metav1.ObjectMeta{
				Namespace: tick.Namespace, Name: name, UID: types.UID(name),
				Annotations:     map[string]string{batchv1.CronJobScheduledTimestampAnnotation: "2026-03-01T11:00:00Z"},
				OwnerReferences: []metav1.OwnerReference{*metav1.NewControllerRef(tick, batchv1.SchemeGroupVersion.WithKind("CronJob"))},
			},
			Spec:   tick.Spec.JobTemplate.Spec,
			Status: batchv1.JobStatus{Conditions: conditions},
		}
	}
	complete := batchv1.JobCondition{Type: batchv1.JobComplete, Status: corev1.ConditionTrue}
	running, alsoRunning, done, alsoDone := jobOf("a"), jobOf("b"), jobOf("c", complete), jobOf("d", complete)
	at := plantest.NewSnapshot(nil, tick, running, alsoRunning, done, alsoDone)
	for name, test := range map[string]struct {
		waiting, refused *batchv1.Job
		mayWait          bool
	}{
		"a finished Job for a running one":  {waiting: done, refused: running, mayWait: true},
		"a finished Job for a finished one": {waiting: done, refused: alsoDone},
		"a running Job for a running one":   {waiting: running, refused: alsoRunning},
		"a running Job for a finished one":  {waiting: running, refused: done},
	} {
		waiting, refused := plan.Delete{Object: plan.RefTo(test.waiting)}, plan.Delete{Object: plan.RefTo(test.refused)}
		if mayWait := subject.Follows(at, waiting, refused); mayWait != test.mayWait {
			t.Errorf("%s: may wait is %t", name, mayWait)
		}
	}
}

func TestOnlyAnEditMayRepeatAnUnreportedRun(t *testing.T) {
	for name, test := range map[string]struct {
		policy     batchv1.ConcurrencyPolicy
		generation int64
		reported   *metav1.Time
		mayRepeat  bool
	}{
		"an edit":        {policy: batchv1.ReplaceConcurrent, generation: 2, mayRepeat: true},
		"no Replace":     {policy: batchv1.AllowConcurrent, generation: 2},
		"no edit":        {policy: batchv1.ReplaceConcurrent, generation: 1},
		"a reported run": {policy: batchv1.ReplaceConcurrent, generation: 2, reported: &metav1.Time{Time: plantest.Epoch}},
	} {
		subject := plantest.CronJobs()
		tick := subject.Start[0].(*batchv1.CronJob)
		tick.UID, tick.Status.LastScheduleTime = "tick", test.reported
		run := &batchv1.Job{ObjectMeta: metav1.ObjectMeta{
			Namespace: tick.Namespace, Name: "tick-29539440",
			Annotations:     map[string]string{batchv1.CronJobScheduledTimestampAnnotation: "2026-03-01T12:00:00Z"},
			OwnerReferences: []metav1.OwnerReference{*metav1.NewControllerRef(tick, batchv1.SchemeGroupVersion.WithKind("CronJob"))},
		}}
		records := subject.Record(plantest.NewSnapshot(nil, tick, run))
		tick.Generation, tick.Spec.ConcurrencyPolicy = test.generation, test.policy
		err := subject.StaleStep(plantest.NewSnapshot(nil, tick, records...), plantest.NewSnapshot(nil, tick, run))
		if (err == nil) != test.mayRepeat {
			t.Errorf("%s: the error is %v", name, err)
		}
	}
}

func TestOnlyAnExpiredJobExcusesAHostThatHasLostTrack(t *testing.T) {
	withTTL := func(seconds string) plantest.Subject {
		return fromManifest("CronJob", "spec: {jobTemplate: {spec: {ttlSecondsAfterFinished: "+seconds+"}}}")
	}
	deletesAtOnce := plannertest.Spoil(func(_ plan.Object, observed workloads.Observed, result *workloads.Result) {
		for _, j := range observed.List("Job") {
			result.Actions = append(result.Actions, plan.Delete{Object: plan.RefTo(j), Propagation: metav1.DeletePropagationBackground})
		}
	})
	deletingItsJobs := func(s plantest.Subject) plantest.Subject {
		s = wrap(s, deletesAtOnce)
		s.Order = nil
		return s
	}
	dropsMemory := wrap(withTTL("0"), plannertest.Spoil(func(_ plan.Object, _ workloads.Observed, result *workloads.Result) {
		result.Memory = nil
	}))
	for name, test := range map[string]struct {
		subject plantest.Subject
		fails   bool
	}{
		"a TTL of a minute": {subject: plantest.Strict(withTTL("60"))},
		"a TTL of 0":        {subject: plantest.Strict(withTTL("0"))},
		"no TTL":            {subject: deletingItsJobs(withTTL("null")), fails: true},
		"a long TTL":        {subject: deletingItsJobs(withTTL("86400")), fails: true},
		"a dropped Memory":  {subject: dropsMemory, fails: true},
	} {
		faults := []plantest.Fault{plantest.Crash, plantest.LoseAnswer}
		scope := plantest.Scope{Subject: test.subject, Faults: faults, Budget: plantest.Budget{Faults: 1, Ticks: 2}}
		report, found := plantest.Explore(scope, 10_000)
		startsTwice := found != nil && strings.Contains(found.Script, "starts a second time")
		if startsTwice != test.fails || !test.fails && (found != nil || !report.Complete) {
			t.Errorf("%s: %s: %v", name, report, found)
		}
	}
}
