package why_test

import (
	"cmp"
	"slices"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/testsize"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/sim"
	"github.com/kubeplan/kubeplan/plan/sim/components"
	"github.com/kubeplan/kubeplan/plan/snapshot"
	"github.com/kubeplan/kubeplan/plan/why"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// failure is a workload that keeps failing.
type failure struct {
	kind  string
	image components.Behavior
	// These are for a Job or a CronJob.
	restart     corev1.RestartPolicy
	concurrency batchv1.ConcurrencyPolicy
	// lasts is the time after which the failure is certain. The default is 12 minutes.
	lasts time.Duration
}

func exitsAfter(run time.Duration, code int32) components.Behavior {
	return components.Behavior{Run: run, ExitCodes: []int32{code}}
}

// TestVerdictAtAnyMoment asks about a workload that keeps failing, at many moments. After the first
// crash or failed run, no answer is Done. Once the failure has lasted, each answer is Stuck. That
// also holds without events and nodes.
func TestVerdictAtAnyMoment(t *testing.T) {
	const never, onFailure = corev1.RestartPolicyNever, corev1.RestartPolicyOnFailure
	const forbid, replace = batchv1.ForbidConcurrent, batchv1.ReplaceConcurrent
	crashes, missing := exitsAfter(25*time.Second, 2), components.Behavior{Missing: true}
	for name, f := range map[string]failure{
		"Deployment":                        {kind: "Deployment", image: crashes},
		"Deployment that exits with 0":      {kind: "Deployment", image: exitsAfter(25*time.Second, 0)},
		"ReplicaSet":                        {kind: "ReplicaSet", image: crashes},
		"StatefulSet":                       {kind: "StatefulSet", image: crashes},
		"StatefulSet with long runs":        {kind: "StatefulSet", image: exitsAfter(7*time.Minute, 2), lasts: 45 * time.Minute},
		"DaemonSet":                         {kind: "DaemonSet", image: crashes},
		"Job with restarts":                 {kind: "Job", image: crashes, restart: onFailure},
		"Job with new pods":                 {kind: "Job", image: crashes, restart: never},
		"overlapping runs with restarts":    {kind: "CronJob", image: crashes, restart: onFailure},
		"overlapping runs with new pods":    {kind: "CronJob", image: crashes, restart: never},
		"overlapping runs without an image": {kind: "CronJob", image: missing, restart: never},
		"one run at a time":                 {kind: "CronJob", image: crashes, restart: never, concurrency: forbid},
		"replaced runs that crash":          {kind: "CronJob", image: crashes, restart: onFailure, concurrency: replace},
		"replaced runs without an image":    {kind: "CronJob", image: missing, restart: never, concurrency: replace},
		"replaced runs that are too slow": {
			kind: "CronJob", image: exitsAfter(time.Hour, 0), restart: never, concurrency: replace,
		},
	} {
		t.Run(name, f.check)
	}
}

func (f failure) check(t *testing.T) {
	w := &world{Cluster: sim.New(sim.Options{Nodes: 2}), kind: f.kind}
	w.SetImage("web:1", f.image)
	for _, kind := range workloads.All() {
		w.AddHost(kind)
	}
	workload, err := w.Create(f.workload())
	if err != nil {
		t.Fatal(err)
	}
	step := testsize.Of(23*time.Second, 11*time.Second) // shorter than a run, and out of step with the back-offs
	lasts, hasFailed := cmp.Or(f.lasts, 12*time.Minute), false
	for elapsed := step; elapsed < 2*lasts; elapsed += step {
		w.Advance(step)
		whole := w.snapshot()
		all := whole.List("", "")
		hasFailed = hasFailed || slices.ContainsFunc(all, showsFailure)
		less := snapshot.New(w.Now(), generic.Without(all, func(obj plan.Object) bool {
			return plan.KindOf(obj).Kind == "Event" || plan.KindOf(obj).Kind == "Node"
		})...)
		for _, cluster := range []*snapshot.Cluster{whole, less} {
			answer := why.Explain(cluster, plan.RefTo(workload))
			if hasFailed && answer.State == why.Done || elapsed > lasts && answer.State != why.Stuck {
				t.Fatalf("after %s (whole input: %t):\n%s", elapsed, cluster == whole, answer)
			}
		}
	}
	if !hasFailed {
		t.Error("nothing has failed")
	}
}

// showsFailure finds a crash, a failed pull, and a run that was replaced.
func showsFailure(obj plan.Object) bool {
	switch obj := obj.(type) {
	case *corev1.Event:
		return obj.InvolvedObject.Kind == "CronJob" && obj.Reason == "SuccessfulDelete"
	case *corev1.Pod:
		c := objects.StatusOf(obj, "web")
		isBackingOff := c.State.Waiting != nil && strings.HasSuffix(c.State.Waiting.Reason, "BackOff")
		return isBackingOff || c.RestartCount > 0 || c.State.Terminated != nil
	}
	return false
}

// workload has no readiness probe, so that its pods are ready between two crashes.
func (f failure) workload() plan.Object {
	pod := template(f.restart)
	pod.Spec.Containers = []corev1.Container{{Name: "web", Image: "web:1"}}
	job := batchv1.JobSpec{Template: pod}
	workload := map[string]plan.Object{
		"Deployment":  &appsv1.Deployment{Spec: appsv1.DeploymentSpec{Selector: selector, Template: pod}},
		"ReplicaSet":  &appsv1.ReplicaSet{Spec: appsv1.ReplicaSetSpec{Selector: selector, Template: pod}},
		"StatefulSet": &appsv1.StatefulSet{Spec: appsv1.StatefulSetSpec{Selector: selector, Template: pod}},
		"DaemonSet":   &appsv1.DaemonSet{Spec: appsv1.DaemonSetSpec{Selector: selector, Template: pod}},
		"Job":         &batchv1.Job{Spec: job},
		"CronJob": &batchv1.CronJob{Spec: batchv1.CronJobSpec{
			Schedule: "*/2 * * * *", ConcurrencyPolicy: f.concurrency, JobTemplate: batchv1.JobTemplateSpec{Spec: job},
		}},
	}[f.kind]
	workload.SetNamespace(metav1.NamespaceDefault)
	workload.SetName("web")
	return workload
}
