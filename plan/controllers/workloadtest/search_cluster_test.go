package workloadtest_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/kubeplan/kubeplan/plan/controllers/workloadtest"
)

// jobOnce runs one Job, and notes in the resource how it has ended. change may edit the Job.
func jobOnce(change func(*batchv1.Job)) faulty {
	return func(ctx context.Context, c client.Client, cr *corev1.ConfigMap) error {
		job := &batchv1.Job{ObjectMeta: named, Spec: batchv1.JobSpec{Template: jobTemplate()}}
		if cr.Data["phase"] == "" {
			change(job)
			if err := ensure(ctx, c, job); err != nil {
				return err
			}
			cr.Data["phase"] = "Started"
		} else if err := c.Get(ctx, client.ObjectKeyFromObject(job), job); err != nil {
			return client.IgnoreNotFound(err)
		}
		for _, condition := range job.Status.Conditions {
			cr.Data["phase"] = string(condition.Type)
		}
		return c.Update(ctx, cr)
	}
}

func expires(seconds int32) func(*batchv1.Job) {
	return func(job *batchv1.Job) { job.Spec.TTLSecondsAfterFinished = &seconds }
}

// endsWith requires an object named "web" at the end of the scenario, for which a condition holds.
func endsWith[T client.Object](obj T, holds func(obj T, exists bool) bool) func(*scenario) {
	return func(s *scenario) {
		s.Final = func(ctx context.Context, c client.Reader) error {
			err := c.Get(ctx, client.ObjectKey{Namespace: "default", Name: "web"}, obj)
			if !holds(obj, err == nil) {
				return fmt.Errorf("%v: %v", err, obj)
			}
			return nil
		}
	}
}

// A run continues until nothing has changed for an hour, so the deadlines within that hour pass.
func TestSearchDeadlines(t *testing.T) {
	skipIfShort(t)
	jobExists := func(want bool) func(*scenario) {
		return endsWith(&batchv1.Job{}, func(_ *batchv1.Job, exists bool) bool { return exists == want })
	}
	hangs := func(s *scenario) {
		s.Images = map[string]workloadtest.Behavior{"job": workloadtest.NeverReady, "web": workloadtest.NeverReady}
		s.Check = keepVolumes // no evictions
	}
	creates := func(obj client.Object) faulty {
		return func(ctx context.Context, c client.Client, _ *corev1.ConfigMap) error {
			return ensure(ctx, c, obj.DeepCopyObject().(client.Object))
		}
	}
	limitedPod := &corev1.Pod{ObjectMeta: named, Spec: jobTemplate().Spec}
	limitedPod.Spec.ActiveDeadlineSeconds = new(int64(300))
	expiringJob := &batchv1.Job{ObjectMeta: named, Spec: batchv1.JobSpec{Template: jobTemplate()}}
	expires(60)(expiringJob)
	const restless = "the operator does not come to rest: it still changes something after 300 calls"
	testCases(t, map[string]searchCase{
		"a TTL of a minute": {setUp: with(jobOnce(expires(60)), jobExists(false))},
		"a TTL of an hour":  {setUp: with(jobOnce(expires(3600)), jobExists(false))},
		"a TTL of a day":    {setUp: with(jobOnce(expires(86400)), jobExists(true))},
		"the Job runs again after its TTL": {
			setUp:  with(creates(expiringJob)),
			report: restless + "\nJob default/web has ttlSecondsAfterFinished",
		},
		"an initial Job expires at once": {setUp: with(creates(&corev1.Secret{ObjectMeta: named}), jobExists(false), func(s *scenario) {
			initial := expiringJob.DeepCopy()
			expires(0)(initial)
			s.Client.WithObjects(initial)
		})},
		"the Job is meant to run again": {setUp: with(creates(expiringJob), func(s *scenario) { s.Duration = 90 * time.Second })},
		"the Job is known to run again": {setUp: with(creates(expiringJob), func(s *scenario) { s.Known = []string{restless} })},
		"the deadline of a Job": {setUp: with(
			jobOnce(func(job *batchv1.Job) { job.Spec.ActiveDeadlineSeconds = new(int64(1800)) }), hangs,
			endsWith(&batchv1.Job{}, func(job *batchv1.Job, _ bool) bool { return job.Status.Failed == 1 }))},
		"the deadline of a pod": {setUp: with(creates(limitedPod), hangs,
			endsWith(&corev1.Pod{}, func(pod *corev1.Pod, _ bool) bool { return pod.Status.Phase == corev1.PodFailed }))},
		"the deadline of a rollout": {setUp: with(creates(deployment(1, "web")), hangs,
			endsWith(&appsv1.Deployment{}, func(web *appsv1.Deployment, _ bool) bool {
				return strings.Contains(fmt.Sprint(web.Status.Conditions), "ProgressDeadlineExceeded")
			}))},
	})
}

// An operator may report the failure of a Job as its result, also if nothing remains of the pod.
func TestSearchLetsJobsFail(t *testing.T) {
	skipIfShort(t)
	report := func(change func(*batchv1.Job), deletesFailed bool) func(*scenario) {
		return func(s *scenario) {
			operate(s, &corev1.Service{ObjectMeta: named}, func(c client.Client) reconcile.Func {
				return func(ctx context.Context, request reconcile.Request) (reconcile.Result, error) {
					return reconcile.Result{}, reportJob(ctx, c, change, deletesFailed)
				}
			})
			s.For = &corev1.Service{}
			s.Images = map[string]workloadtest.Behavior{"job": workloadtest.FinishesAfter(10*time.Second, 0)}
		}
	}
	const note = "Search assumes that this is intended"
	testCases(t, map[string]searchCase{
		"the TTL removes the pod":      {setUp: report(expires(120), false), note: note},
		"the operator removes the pod": {setUp: report(func(*batchv1.Job) {}, true), note: note},
	})
}

// reportJob runs a Job without retries, and copies its last condition to a Service.
func reportJob(ctx context.Context, c client.Client, change func(*batchv1.Job), deletesFailed bool) error {
	cr := &corev1.Service{ObjectMeta: named}
	job := &batchv1.Job{ObjectMeta: named, Spec: batchv1.JobSpec{BackoffLimit: new(int32(0)), Template: jobTemplate()}}
	change(job)
	if err := c.Get(ctx, client.ObjectKeyFromObject(cr), cr); err != nil {
		return err
	}
	if conditions := cr.Status.Conditions; len(conditions) > 0 {
		if deletesFailed && conditions[0].Type == "Failed" {
			return client.IgnoreNotFound(c.Delete(ctx, job))
		}
		return nil
	}
	if err := errors.Join(ensure(ctx, c, job), c.Get(ctx, client.ObjectKeyFromObject(job), job)); err != nil {
		return err
	}
	for _, condition := range job.Status.Conditions {
		if condition.Type == batchv1.JobComplete || condition.Type == batchv1.JobFailed {
			cr.Status.Conditions = []metav1.Condition{{Type: string(condition.Type), Status: metav1.ConditionTrue}}
		}
	}
	return c.Status().Update(ctx, cr)
}

// An edit can be "kubectl delete --cascade=orphan".
func TestSearchOrphans(t *testing.T) {
	skipIfShort(t)
	deletion := func(finalizers ...string) func(*scenario) {
		return with(members, func(s *scenario) {
			edit := deleted(orders("1"))
			edit.SetFinalizers(finalizers)
			s.Edits = []client.Object{edit}
			s.Known = []string{"edits-together", "edit-before"} // there is no StatefulSet yet
			s.Final = func(ctx context.Context, c client.Reader) error {
				return c.Get(ctx, client.ObjectKey{Namespace: "default", Name: "orders-0"}, &corev1.Pod{})
			}
		})
	}
	testCases(t, map[string]searchCase{
		"orphan": {setUp: deletion(metav1.FinalizerOrphanDependents)},
		"an operator that has nothing to do": {note: "the search proves little", setUp: with(
			func(context.Context, client.Client, *corev1.ConfigMap) error { return nil },
			func(s *scenario) {
				set := &appsv1.ReplicaSet{ObjectMeta: named, Spec: appsv1.ReplicaSetSpec{Selector: selector, Template: template("web")}}
				edit := deleted(set.DeepCopy())
				edit.SetFinalizers([]string{metav1.FinalizerOrphanDependents})
				s.Client.WithObjects(set)
				s.Edits = []client.Object{edit}
				s.Final = func(ctx context.Context, c client.Reader) error {
					var pods corev1.PodList
					if err := c.List(ctx, &pods); err != nil || len(pods.Items) == 1 {
						return err
					}
					return errors.New("the pod is gone")
				}
			})},
		"background": {setUp: deletion(), report: `pods "orders-0" not found`},
	})
}

// A report names the cause that Search has seen, and does not guess another one.
func TestSearchNamesCauses(t *testing.T) {
	runs := func(change func(*corev1.PodSpec)) func(*scenario) {
		return with(func(ctx context.Context, c client.Client, _ *corev1.ConfigMap) error {
			pod := &corev1.Pod{ObjectMeta: named, Spec: template("web").Spec}
			change(&pod.Spec)
			return ensure(ctx, c, pod)
		}, func(s *scenario) {
			s.Images = map[string]workloadtest.Behavior{"typo": workloadtest.CannotBePulled}
			s.Final = func(context.Context, client.Reader) error { return errors.New("show the history") }
		})
	}
	violates := func(known ...string) func(*scenario) {
		return func(s *scenario) {
			strategy := appsv1.DeploymentStrategy{RollingUpdate: &appsv1.RollingUpdateDeployment{
				MaxUnavailable: new(intstr.FromInt32(1)),
			}}
			operate(s, webServer("web:1"), func(c client.Client) servers { return servers{c, strategy} })
			s.Images = map[string]workloadtest.Behavior{"typo": workloadtest.CannotBePulled}
			s.Client.WithObjects(&corev1.Pod{ObjectMeta: named, Spec: template("typo").Spec})
			s.Edits, s.Known = []client.Object{webServer("web:2")}, known
			s.MinReady(4)
		}
	}
	testCases(t, map[string]searchCase{
		"a stuck pod in a bound":     {setUp: violates(), report: "web cannot start"},
		"known as a pod that starts": {setUp: violates("web is starting"), note: "The problem is listed in Known"},
		"a missing claim": {report: `persistentvolumeclaim "data" not found`, setUp: runs(func(spec *corev1.PodSpec) {
			claim := &corev1.PersistentVolumeClaimVolumeSource{ClaimName: "data"}
			spec.Volumes = []corev1.Volume{{Name: "data", VolumeSource: corev1.VolumeSource{PersistentVolumeClaim: claim}}}
		})},
		"a missing image": {
			report: "web cannot start (its image cannot be pulled)",
			setUp:  runs(func(spec *corev1.PodSpec) { spec.Containers[0].Image = "typo" }),
		},
		"a nil pointer after NotFound": {report: "has returned NotFound for Deployment default/web", setUp: with(
			func(ctx context.Context, c client.Client, _ *corev1.ConfigMap) error {
				web := &appsv1.Deployment{}
				err := c.Get(ctx, client.ObjectKey{Namespace: "default", Name: "web"}, web)
				*web.Spec.Replicas++
				return client.IgnoreNotFound(err)
			})},
	})
}
