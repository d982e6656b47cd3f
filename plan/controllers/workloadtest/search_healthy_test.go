package workloadtest_test

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/rand"
	"k8s.io/apimachinery/pkg/util/wait"
	appsapply "k8s.io/client-go/applyconfigurations/apps/v1"
	coreapply "k8s.io/client-go/applyconfigurations/core/v1"
	metaapply "k8s.io/client-go/applyconfigurations/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/kubeplan/kubeplan/plan/controllers/workloadtest"
)

// careful is an operator without faults that uses what operators use: server-side apply, patches, a
// finalizer, the status subresource, and reads past its cache. Its custom resources are
// HorizontalPodAutoscalers, since they have a status.
type careful struct {
	client.Client
	live client.Reader
}

func (r careful) Reconcile(ctx context.Context, request ctrl.Request) (ctrl.Result, error) {
	resource := &autoscalingv2.HorizontalPodAutoscaler{}
	if err := r.live.Get(ctx, request.NamespacedName, resource); err != nil {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	before := resource.DeepCopy()
	registration := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "registered-" + request.Name}}
	if resource.DeletionTimestamp != nil {
		if err := r.Delete(ctx, registration); client.IgnoreNotFound(err) != nil {
			return ctrl.Result{}, err
		}
		controllerutil.RemoveFinalizer(resource, "example.com/registered")
		return ctrl.Result{}, client.IgnoreNotFound(r.Patch(ctx, resource, client.MergeFrom(before)))
	}
	if controllerutil.AddFinalizer(resource, "example.com/registered") {
		return ctrl.Result{RequeueAfter: time.Second}, r.Patch(ctx, resource, client.MergeFrom(before))
	}
	owner := client.FieldOwner("careful")
	if err := r.Apply(ctx, coreapply.ConfigMap(registration.Name, "default").WithData(map[string]string{"by": "careful"}), owner, client.ForceOwnership); err != nil {
		return ctrl.Result{}, err
	}
	labels := map[string]string{"app": request.Name}
	deployment := appsapply.Deployment(request.Name, "default").
		WithOwnerReferences(metaapply.OwnerReference().WithAPIVersion("autoscaling/v2").WithKind("HorizontalPodAutoscaler").WithName(resource.Name).WithUID(resource.UID).WithController(true)).
		WithSpec(appsapply.DeploymentSpec().WithReplicas(resource.Spec.MaxReplicas).WithSelector(metaapply.LabelSelector().WithMatchLabels(labels)).
			WithTemplate(coreapply.PodTemplateSpec().WithLabels(labels).WithSpec(coreapply.PodSpec().WithContainers(coreapply.Container().WithName("web").WithImage("web:1")))))
	if err := r.Apply(ctx, deployment, owner, client.ForceOwnership); err != nil {
		return ctrl.Result{}, err
	}
	stored := &appsv1.Deployment{}
	if err := r.Get(ctx, request.NamespacedName, stored); err != nil {
		return ctrl.Result{}, err
	}
	resource.Status.CurrentReplicas = stored.Status.ReadyReplicas
	return ctrl.Result{}, r.Status().Patch(ctx, resource, client.MergeFrom(before))
}

// Search is silent about an operator without faults, and its client does what operators need.
func TestSearchIsSilent(t *testing.T) {
	skipIfShort(t)
	resource := func(name string, size int32) *autoscalingv2.HorizontalPodAutoscaler {
		return &autoscalingv2.HorizontalPodAutoscaler{
			ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: name}, Spec: autoscalingv2.HorizontalPodAutoscalerSpec{MaxReplicas: size},
		}
	}
	deleted := resource("b", 1)
	deleted.DeletionTimestamp = new(metav1.Now())
	runs, report := workloadtest.FindFaults(t, func(s *workloadtest.Scenario) {
		s.Client = fake.NewClientBuilder().WithObjects(resource("a", 1), resource("b", 1)).WithStatusSubresource(deleted)
		s.Operator = func(c client.Client) reconcile.Reconciler { return careful{c, s.APIReader} }
		s.For = &autoscalingv2.HorizontalPodAutoscaler{}
		s.Edits = []client.Object{deleted, resource("b", 2)}
		s.OldCaches = true
	})
	if report != "" || runs < 30 {
		t.Errorf("%d runs: %s", runs, report)
	}
}

// An operator may wait in a call until its workload is ready. This one begins anew if that takes
// too long.
func TestSearchLetsOperatorWait(t *testing.T) {
	patient := func(ctx context.Context, c client.Client, resource *corev1.ConfigMap) error {
		web := deployment(2, "web")
		if err := c.Create(ctx, web); client.IgnoreAlreadyExists(err) != nil {
			return err
		}
		err := wait.PollUntilContextTimeout(ctx, 5*time.Second, time.Minute, true, func(ctx context.Context) (bool, error) {
			err := c.Get(ctx, client.ObjectKeyFromObject(web), web)
			return web.Status.ReadyReplicas == 2, client.IgnoreNotFound(err)
		})
		if wait.Interrupted(err) {
			return errors.Join(err, c.Delete(ctx, web))
		}
		return err
	}
	_, report := workloadtest.FindFaults(t, func(s *workloadtest.Scenario) {
		faulty(patient).begin(s, resource("orders", map[string]string{"replicas": "3"}))
	})
	expect(t, report, "")
}

// An operator may choose names at random, and remember them.
func TestSearchLetsNamesBeRandom(t *testing.T) {
	random := func(ctx context.Context, c client.Client, resource *corev1.ConfigMap) error {
		if name := resource.Data["secret"]; name != "" {
			return client.IgnoreAlreadyExists(c.Create(ctx, &corev1.Secret{ObjectMeta: owned(c, resource, name)}))
		}
		resource.Data["secret"] = rand.String(10)
		return c.Update(ctx, resource)
	}
	_, report := workloadtest.FindFaults(t, func(s *workloadtest.Scenario) {
		faulty(random).begin(s, resource("orders", map[string]string{"replicas": "3"}))
	})
	expect(t, report, "")
}

// An operator may write to its pods, leave a conflict to the next call, and remember how it began.
func TestSearchLetsOperatorRemember(t *testing.T) {
	skipIfShort(t)
	remember := func(ctx context.Context, c client.Client, resource *corev1.ConfigMap) error {
		set := stateful(c, resource)
		_, err := controllerutil.CreateOrUpdate(ctx, c, set, func() error {
			set.Spec.Template.Spec.Containers[0].Image = "db:" + resource.Data["replicas"]
			return nil
		})
		if err != nil {
			return err
		}
		var pods corev1.PodList
		if err := c.List(ctx, &pods); err != nil {
			return err
		}
		for _, pod := range pods.Items {
			if !metav1.HasAnnotation(pod.ObjectMeta, "seen") {
				metav1.SetMetaDataAnnotation(&pod.ObjectMeta, "seen", "true")
				return c.Update(ctx, &pod)
			}
		}
		if len(pods.Items) == 0 || resource.Data["first"] != "" {
			return nil
		}
		resource.Data["first"] = resource.Data["replicas"]
		if err := c.Update(ctx, resource); !apierrors.IsConflict(err) {
			return err
		}
		return nil
	}
	database := func(replicas string) client.Object {
		return resource("orders", map[string]string{"replicas": replicas})
	}
	_, report := workloadtest.FindFaults(t, func(s *workloadtest.Scenario) {
		faulty(remember).begin(s, database("1"))
		s.Edits = []client.Object{database("2"), database("3"), database("4")}
	})
	expect(t, report, "")
}

// A Job creates a new pod for one that has failed, but not at once.
func TestSearchLetsJobsRun(t *testing.T) {
	train := func(ctx context.Context, c client.Client, resource *corev1.ConfigMap) error {
		job := &batchv1.Job{ObjectMeta: owned(c, resource, "train"), Spec: batchv1.JobSpec{Template: jobTemplate()}}
		return client.IgnoreAlreadyExists(c.Create(ctx, job))
	}
	runs, report := workloadtest.FindFaults(t, func(s *workloadtest.Scenario) {
		faulty(train).begin(s, resource("orders", map[string]string{"replicas": "1"}))
		s.Images = map[string]workloadtest.Behavior{"job": workloadtest.ReadyAfter(0)}
	})
	if report != "" || runs < 7 { // without a running pod nothing can fail
		t.Errorf("%d runs: %s", runs, report)
	}
}

// A cache that always shows what the operator has written hides no child from it.
func TestSearchReadsOwnWrites(t *testing.T) {
	_, report := workloadtest.FindFaults(t, func(s *workloadtest.Scenario) {
		faulty(secondChild).begin(s, resource("orders", map[string]string{"replicas": "3"}))
		s.ReadsOwnWrites = true
	})
	expect(t, report, "")
}

// telling is an operator without faults that tells in the status what has happened: that the last
// call has failed, that it was paused while pods started, and the phases of its pods, by name. Its
// custom resources are Services.
type telling struct{ client.Client }

func (r telling) Reconcile(ctx context.Context, request ctrl.Request) (ctrl.Result, error) {
	resource := &corev1.Service{}
	if err := r.Get(ctx, request.NamespacedName, resource); err != nil {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	if resource.Annotations["paused"] != "" {
		return ctrl.Result{}, nil
	}
	before := resource.DeepCopy()
	web := deployment(0, "web")
	_, err := controllerutil.CreateOrUpdate(ctx, r, web, func() error {
		web.Spec.Replicas = new(int32(2))
		return controllerutil.SetControllerReference(resource, web, r.Scheme())
	})
	ready := metav1.Condition{Type: "Ready", Status: metav1.ConditionTrue, Reason: "Installed"}
	if meta.FindStatusCondition(resource.Status.Conditions, "Failed") != nil {
		ready.Reason = "Repaired"
		meta.SetStatusCondition(&resource.Status.Conditions, metav1.Condition{Type: "Failed", Status: metav1.ConditionFalse})
	}
	if err != nil {
		ready = metav1.Condition{Type: "Failed", Status: metav1.ConditionTrue}
	}
	meta.SetStatusCondition(&resource.Status.Conditions, ready)
	starting := metav1.Condition{Type: "Starting", Status: metav1.ConditionFalse}
	if web.Status.ReadyReplicas < 2 {
		starting.Status = metav1.ConditionTrue
	}
	meta.SetStatusCondition(&resource.Status.Conditions, starting)
	var pods corev1.PodList
	if err := r.List(ctx, &pods, client.MatchingFields{"controller": "ReplicaSet"}); err != nil {
		return ctrl.Result{}, err
	}
	resource.Status.LoadBalancer.Ingress = nil
	for _, pod := range pods.Items {
		told := corev1.LoadBalancerIngress{Hostname: string(pod.Status.Phase) + " " + pod.Name}
		resource.Status.LoadBalancer.Ingress = append(resource.Status.LoadBalancer.Ingress, told)
	}
	return ctrl.Result{}, errors.Join(err, r.Status().Patch(ctx, resource, client.MergeFrom(before)))
}

// A status may tell the truth about what has gone wrong.
func TestSearchLetsStatusTell(t *testing.T) {
	skipIfShort(t)
	runs, report := workloadtest.FindFaults(t, func(s *workloadtest.Scenario) {
		s.Client = fake.NewClientBuilder().WithObjects(&corev1.Service{ObjectMeta: named}).WithStatusSubresource(&corev1.Service{})
		s.Client.WithIndex(&corev1.Pod{}, "controller", func(pod client.Object) []string { return []string{metav1.GetControllerOf(pod).Kind} })
		s.Operator = func(c client.Client) reconcile.Reconciler { return telling{c} }
		s.For = &corev1.Service{}
		s.Edits = []client.Object{&corev1.Service{ObjectMeta: metav1.ObjectMeta{
			Namespace: named.Namespace, Name: named.Name, Annotations: map[string]string{"paused": "true"},
		}}}
	})
	if report != "" || runs < 15 {
		t.Errorf("%d runs: %s", runs, report)
	}
}

// Known limitation: a container that is ready between its crashes never lets this rollout rest.
// The comment of Search advises this behavior instead.
func TestSearchRestsIfImagesCrashBeforeTheyAreReady(t *testing.T) {
	crashes := workloadtest.Behavior{NeverReady: true, Run: 1, ExitCodes: []int32{1}}
	edited := manifest(strings.Replace(string(webDeployment), "image: web", "image: next", 1))
	workloadtest.Search(t, func(s *scenario) {
		searchWith(s, func(ctx context.Context, c client.Client) error {
			return applies(aSecret)(&caller{ctx: ctx, client: c, namespace: "default"})
		})
		s.Images = map[string]workloadtest.Behavior{"web": crashes, "next": crashes}
		s.Edits = []client.Object{webDeployment.in("default"), edited.in("default")}
	})
}
