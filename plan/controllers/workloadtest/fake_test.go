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
	policyv1 "k8s.io/api/policy/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	"k8s.io/apimachinery/pkg/util/intstr"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	clienttesting "k8s.io/client-go/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	"github.com/kubeplan/kubeplan/plan/controllers/workloadtest"
)

func TestFakeKinds(t *testing.T) {
	c := fake.NewClientBuilder().Build()
	testKinds(t, c, workloadtest.Fake(t, c))
}

func TestFakeServices(t *testing.T) {
	c := fake.NewClientBuilder().Build()
	testServices(t, c, workloadtest.Fake(t, c))
}

func TestFakeFinish(t *testing.T) {
	c := fake.NewClientBuilder().Build()
	testFinish(t, c, workloadtest.Fake(t, c))
}

func TestFakeOnDelete(t *testing.T) {
	c := fake.NewClientBuilder().Build()
	testOnDelete(t, c, workloadtest.Fake(t, c))
}

// What a subtest sets for an image ends with it.
func TestFakeSubtests(t *testing.T) {
	d := deployment(1, "web")
	c := fake.NewClientBuilder().WithObjects(d).Build()
	cluster := workloadtest.Fake(t, c)
	t.Run("first", func(t *testing.T) {
		cluster := cluster.For(t)
		cluster.Image("web", workloadtest.NeverReady)
		cluster.Settle()
		expect(t, podsOf(t, c), "map[web Running:1]")
	})
	cluster.RolledOut(d)
}

func TestFakeSources(t *testing.T) {
	c := fake.NewClientBuilder().Build()
	testSources(t, c, workloadtest.Fake(t, c))
}

// A Deployment replaces its pods, and takes them along. Each Settle begins with a new cluster.
func TestDeployment(t *testing.T) {
	ctx, c := t.Context(), fake.NewClientBuilder().WithObjects(deployment(3, "web:1")).Build()
	workloadtest.Settle(ctx, t, c)
	expect(t, podsOf(t, c), "map[web:1 Ready:3]")

	d := get(t, c, &appsv1.Deployment{})
	if d.Status.AvailableReplicas != 3 || d.Status.ObservedGeneration != d.Generation {
		t.Errorf("generation %d, status %+v", d.Generation, d.Status)
	}
	d.Spec.Template.Spec.Containers[0].Image = "web:2"
	check(t, c.Update(ctx, d))
	workloadtest.Settle(ctx, t, c)
	expect(t, podsOf(t, c), "map[web:2 Ready:3]")

	check(t, c.Delete(ctx, get(t, c, &appsv1.Deployment{})))
	workloadtest.Settle(ctx, t, c)
	expect(t, podsOf(t, c), "map[]")
}

// What is at rest is not written again.
func TestRest(t *testing.T) {
	c := fake.NewClientBuilder().WithObjects(deployment(1, "web:1")).Build()
	cluster := workloadtest.Fake(t, c)
	cluster.Settle()
	before := get(t, c, &appsv1.Deployment{}).ResourceVersion
	cluster.Settle()
	workloadtest.Settle(t.Context(), t, c)
	expect(t, get(t, c, &appsv1.Deployment{}).ResourceVersion, before)
}

// An image that is never ready holds the rollout up, until the deadline is over.
func TestImages(t *testing.T) {
	c := fake.NewClientBuilder().WithObjects(deployment(1, "web:1")).Build()
	cluster := workloadtest.Fake(t, c)
	cluster.Image("web:bad", workloadtest.NeverReady)
	cluster.Settle()
	d := get(t, c, &appsv1.Deployment{})
	d.Spec.Template.Spec.Containers[0].Image = "web:bad"
	check(t, c.Update(t.Context(), d))
	cluster.Settle()
	expect(t, podsOf(t, c), "map[web:1 Ready:1 web:bad Running:1]")
	if why := cluster.Why(d); !strings.HasPrefix(why, "container web is running, but is not ready (Pod default/web-") {
		t.Errorf("why: %s", why)
	}
	cluster.Advance(11 * time.Minute)
	conditions := get(t, c, &appsv1.Deployment{}).Status.Conditions
	expect(t, conditions[len(conditions)-1].Reason, "ProgressDeadlineExceeded")

	cluster.Image("web:bad", workloadtest.ReadyAfter(time.Hour)) // it was repaired
	cluster.Settle()
	expect(t, podsOf(t, c), "map[web:bad Ready:1]")
}

// A Job is retried after a delay, and deleted when its time is over. Both is left to Advance.
func TestJob(t *testing.T) {
	job := &batchv1.Job{ObjectMeta: named, Spec: batchv1.JobSpec{TTLSecondsAfterFinished: new(int32(60)), Template: jobTemplate()}}
	c := fake.NewClientBuilder().WithObjects(job).Build()
	cluster := workloadtest.Fake(t, c)
	cluster.Image("job", workloadtest.Behavior{Run: time.Hour, ExitCodes: []int32{1}})
	cluster.Settle()
	expect(t, podsOf(t, c), "map[job Failed:1]")
	cluster.Image("job", workloadtest.FinishesAfter(time.Hour, 0))
	cluster.Advance(time.Minute)
	expect(t, podsOf(t, c), "map[job Failed:1 job Ready:1]")
	cluster.RolledOut(job)
	cluster.Advance(time.Minute)
	expect(t, podsOf(t, c), "map[]")
}

// Why knows what became of a workload that is gone.
func TestWhyGone(t *testing.T) {
	job := func(ttl int32) *batchv1.Job {
		return &batchv1.Job{ObjectMeta: named, Spec: batchv1.JobSpec{TTLSecondsAfterFinished: &ttl, Template: jobTemplate()}}
	}
	owned := deployment(1, "web")
	check(t, controllerutil.SetControllerReference(resource("in-memory", nil), owned, clientgoscheme.Scheme))
	for _, tt := range []struct {
		workload client.Object
		want     string
	}{
		{deployment(1, "web"), "it was deleted"},
		{job(60), "it was deleted"},
		{job(0), ""},
		{owned, "it was deleted. Kubernetes does that if the owner does not exist: create the owner in the client, too"},
	} {
		c := fake.NewClientBuilder().WithObjects(tt.workload).Build()
		cluster := workloadtest.Fake(t, c)
		cluster.Settle()
		check(t, client.IgnoreNotFound(c.Delete(t.Context(), tt.workload)))
		expect(t, cluster.Why(tt.workload), tt.want)
	}
}

// The package comment says how a test sees a pod that has restarted, and is terminating.
func TestFakeShowsStoppingPodWithFinalizer(t *testing.T) {
	for _, finalizers := range [][]string{nil, {"example.com/hold"}} {
		set := smallSet("web")
		set.Spec.Replicas = new(int32(1))
		set.Spec.Template.Finalizers = finalizers
		c := fake.NewClientBuilder().WithObjects(set).Build()
		cluster := workloadtest.Fake(t, c)
		cluster.Image("db:1", workloadtest.Behavior{Stop: 20 * time.Second})
		cluster.RolledOut(set)
		var pods corev1.PodList
		check(t, c.List(t.Context(), &pods))
		cluster.Finish(&pods.Items[0], 1)
		cluster.RolledOut(set)
		get(t, c, set).Spec.Template.Spec.Containers[0].Image = "db:2"
		check(t, c.Update(t.Context(), set))
		cluster.Advance(time.Second)
		check(t, c.List(t.Context(), &pods))
		isShown := len(pods.Items) == 1 && pods.Items[0].DeletionTimestamp != nil
		if isShown != (finalizers != nil) {
			t.Errorf("with the finalizers %v, the pods are %s", finalizers, podsOf(t, c))
		}
	}
}

// Settle never starts the run of a CronJob, even if something else takes long.
func TestCronJob(t *testing.T) {
	c := fake.NewClientBuilder().WithObjects(cronJob("* * * * *"), deployment(1, "slow")).Build()
	cluster := workloadtest.Fake(t, c)
	cluster.Image("slow", workloadtest.ReadyAfter(time.Hour))
	cluster.Settle()
	expect(t, podsOf(t, c), "map[slow Running:1]")
	cluster.Advance(2 * time.Minute)
	expect(t, podsOf(t, c), "map[job Succeeded:2 slow Running:1]")
}

// What the test does to pods has its consequences.
func TestPods(t *testing.T) {
	ctx := t.Context()
	set := &appsv1.StatefulSet{ObjectMeta: named, Spec: appsv1.StatefulSetSpec{Replicas: new(int32(2)), Selector: selector, Template: template("db")}}
	c := fake.NewClientBuilder().WithObjects(set).Build()
	cluster := workloadtest.Fake(t, c)
	cluster.Settle()
	pod := func() *corev1.Pod {
		pod := &corev1.Pod{}
		check(t, c.Get(ctx, client.ObjectKey{Namespace: "default", Name: "web-0"}, pod))
		return pod
	}

	cluster.SetPodReady(pod(), false)
	cluster.Settle()
	expect(t, cluster.Why(set), "container web of pod web-0 is running, but is not ready")
	cluster.SetPodReady(pod(), true)
	cluster.RolledOut(set)

	first := pod()
	check(t, c.Delete(ctx, first))
	expect(t, podsOf(t, c), "map[db Ready:1]")
	cluster.RolledOut(set)

	second := pod()
	second.Finalizers = []string{"example.com/backup"}
	check(t, c.Update(ctx, second))
	check(t, c.Delete(ctx, second))
	cluster.Settle()
	if third := pod(); third.UID != second.UID || third.DeletionTimestamp == nil {
		t.Errorf("the pod has not waited for its finalizer: %+v", third.ObjectMeta)
	}
	expect(t, cluster.Why(set), "pod web-0 is being deleted, but the finalizer example.com/backup blocks the deletion")
	second = pod()
	second.Finalizers = nil
	check(t, c.Update(ctx, second))
	cluster.RolledOut(set)
	if third := pod(); third.UID == second.UID || second.UID == first.UID {
		t.Errorf("the pods have the UIDs %s, %s, %s", first.UID, second.UID, third.UID)
	}

	failed := pod()
	failed.Status.Phase = corev1.PodFailed
	check(t, c.Status().Update(ctx, failed))
	cluster.RolledOut(set)
	if pod().UID == failed.UID {
		t.Error("the failed pod is not replaced")
	}
}

// A PodDisruptionBudget also counts pods that a custom resource controls.
func TestBudgetOfCustomResource(t *testing.T) {
	owner := resource("owner", nil)
	c := fake.NewClientBuilder().WithObjects(owner).Build()
	for _, name := range []string{"a", "b", "c"} {
		pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: name, Labels: selector.MatchLabels}, Spec: template("db").Spec}
		check(t, controllerutil.SetControllerReference(owner, pod, c.Scheme()))
		check(t, c.Create(t.Context(), pod))
	}
	budget := &policyv1.PodDisruptionBudget{ObjectMeta: named, Spec: policyv1.PodDisruptionBudgetSpec{MaxUnavailable: new(intstr.FromInt32(2)), Selector: selector}}
	check(t, c.Create(t.Context(), budget))
	workloadtest.Settle(t.Context(), t, c)
	expect(t, fmt.Sprint(get(t, c, budget).Status.DisruptionsAllowed), "2")
}

// What an operator creates goes with the object that it was created for, although a fake client
// gives no UIDs. The owner may have no namespace.
func TestOwnerOfAnotherKind(t *testing.T) {
	for _, owner := range []client.Object{resource("owner", nil), &rbacv1.ClusterRole{ObjectMeta: metav1.ObjectMeta{Name: "owner"}}} {
		ctx, c := t.Context(), fake.NewClientBuilder().Build()
		check(t, c.Create(ctx, owner))
		d := deployment(2, "web")
		check(t, controllerutil.SetControllerReference(owner, d, c.Scheme()))
		check(t, c.Create(ctx, d))
		cluster := workloadtest.Fake(t, c)
		cluster.RolledOut(d)
		if d := get(t, c, d); !metav1.IsControlledBy(d, owner) {
			t.Errorf("the owner references are %+v", d.OwnerReferences)
		}
		check(t, c.Update(ctx, owner)) // as it was created: no other client has written it
		check(t, c.Delete(ctx, owner))
		cluster.Settle()
		expect(t, podsOf(t, c), "map[]")
	}
}

// The kind of a custom resource need not be in the scheme. The fake client learns the kind when the
// test deletes the resource.
func TestOwnerOfUnknownKind(t *testing.T) {
	scheme := runtime.NewScheme()
	check(t, clientgoscheme.AddToScheme(scheme))
	owner := &unstructured.Unstructured{}
	owner.SetGroupVersionKind(schema.GroupVersionKind{Group: "example.com", Version: "v1", Kind: "Database"})
	owner.SetNamespace("default")
	owner.SetName("orders")
	c := fake.NewClientBuilder().WithScheme(scheme).WithObjects(owner).Build()
	d, secret := deployment(1, "web"), &corev1.Secret{ObjectMeta: named}
	for _, obj := range []client.Object{d, secret} {
		check(t, controllerutil.SetControllerReference(owner, obj, scheme))
		check(t, c.Create(t.Context(), obj))
	}
	cluster := workloadtest.Fake(t, c)
	cluster.RolledOut(d)
	get(t, c, secret)
	check(t, c.Delete(t.Context(), owner))
	cluster.Settle()
	if !isGone(t, c, d) || !isGone(t, c, secret) {
		t.Error("an object remains without its owner")
	}
}

// unreadable is a client that cannot read single objects.
type unreadable struct{ client.Client }

func (unreadable) Get(context.Context, client.ObjectKey, client.Object, ...client.GetOption) error {
	return errors.New("the API server is down")
}

// An object is not deleted if it is unknown whether its owner exists.
func TestUnreadableOwner(t *testing.T) {
	owner, secret := resource("owner", nil), &corev1.Secret{ObjectMeta: named}
	c := fake.NewClientBuilder().WithObjects(owner).Build()
	check(t, controllerutil.SetControllerReference(owner, secret, c.Scheme()))
	check(t, c.Create(t.Context(), secret))
	failure := failureOf(t, func(t testing.TB) { workloadtest.Settle(t.Context(), t, unreadable{c}) })
	expect(t, failure, "workloadtest: the API server is down")
	get(t, c, secret)
}

// An error that a test injects is for its operator only.
func TestInjectedError(t *testing.T) {
	c := fake.NewClientBuilder().WithObjects(deployment(1, "web")).Build()
	refuse := func(context.Context, client.Client, string, client.Object, ...client.SubResourceUpdateOption) error {
		return errors.New("the API server is down")
	}
	intercepted := interceptor.NewClient(c, interceptor.Funcs{SubResourceUpdate: refuse})
	if _, ok := intercepted.(interface{ Unwrap() client.WithWatch }); !ok {
		t.Skip("controller-runtime hides the client below the interceptors before 0.25")
	}
	workloadtest.Settle(t.Context(), t, intercepted)
	expect(t, podsOf(t, c), "map[web Ready:1]")
}

// An API server looks for an owner by its kind, so a wrong kind is no owner.
func TestOwnerOfWrongKind(t *testing.T) {
	c := fake.NewClientBuilder().WithObjects(deployment(1, "web")).Build()
	cluster := workloadtest.Fake(t, c)
	cluster.Settle()
	owner := metav1.NewControllerRef(get(t, c, &appsv1.Deployment{}), appsv1.SchemeGroupVersion.WithKind("StatefulSet"))
	job := &batchv1.Job{ObjectMeta: named, Spec: batchv1.JobSpec{Template: jobTemplate()}}
	job.OwnerReferences = []metav1.OwnerReference{*owner}
	check(t, c.Create(t.Context(), job))
	cluster.Settle()
	if !isGone(t, c, job) {
		t.Error("the Job still exists")
	}
}

// Objects of all kinds go with their owners.
func TestFakeGarbage(t *testing.T) {
	owner, d := resource("owner", nil), deployment(1, "web")
	secret, service := &corev1.Secret{ObjectMeta: named}, &corev1.Service{ObjectMeta: named}
	c := fake.NewClientBuilder().Build()
	check(t, c.Create(t.Context(), owner))
	for _, pair := range [][2]client.Object{{owner, secret}, {secret, d}, {d, service}} {
		check(t, controllerutil.SetControllerReference(pair[0], pair[1], c.Scheme()))
		check(t, c.Create(t.Context(), pair[1]))
	}
	cluster := workloadtest.Fake(t, c)
	cluster.RolledOut(d)
	get(t, c, secret)
	get(t, c, service)
	check(t, c.Delete(t.Context(), owner))
	cluster.Settle()
	for _, obj := range []client.Object{secret, d, service} {
		if !isGone(t, c, obj) {
			t.Errorf("%T still exists", obj)
		}
	}
	expect(t, podsOf(t, c), "map[]")
}

// logged is a test that keeps its log.
type logged struct {
	testing.TB
	lines []string
}

func (l *logged) Logf(format string, args ...any) {
	l.lines = append(l.lines, fmt.Sprintf(format, args...))
}

// The log tells about the workload of an operator, and not about the ReplicaSet of that workload.
func TestLog(t *testing.T) {
	d, owner := deployment(1, "web"), resource("owner", nil)
	c := fake.NewClientBuilder().WithObjects(owner).Build()
	check(t, controllerutil.SetControllerReference(owner, d, c.Scheme()))
	check(t, c.Create(t.Context(), d))
	log := &logged{TB: t}
	cluster := workloadtest.Fake(log, c)
	cluster.Image("web", workloadtest.NeverReady)
	cluster.Settle()
	if len(log.lines) != 1 || !strings.HasPrefix(log.lines[0], "workloadtest: Deployment default/web: container web is running, but is not ready") {
		t.Errorf("the log is %q", log.lines)
	}
}

func TestBadInput(t *testing.T) {
	wrong := deployment(1, "web")
	wrong.Spec.Selector = &metav1.LabelSelector{MatchLabels: map[string]string{"app": "other"}}
	nowhere := deployment(1, "web")
	nowhere.Namespace = ""
	empty := deployment(1, "web")
	empty.Spec.Template.Spec.Containers = nil
	restarted := &batchv1.Job{ObjectMeta: named, Spec: batchv1.JobSpec{Template: template("job")}}
	for _, tt := range []struct {
		name   string
		client *fake.ClientBuilder
		want   string
	}{
		{"scheme", fake.NewClientBuilder().WithScheme(runtime.NewScheme()), "add clientgoscheme.AddToScheme to the scheme of the client"},
		{"selector", fake.NewClientBuilder().WithObjects(wrong), "an API server would refuse Deployment default/web: "},
		{"namespace", fake.NewClientBuilder().WithObjects(nowhere), "an API server would refuse Deployment web: set its metadata.namespace"},
		{"containers", fake.NewClientBuilder().WithObjects(empty), "an API server would refuse Deployment default/web: "},
		{"schedule", fake.NewClientBuilder().WithObjects(cronJob("TZ=UTC 0 2 * * *")), "an API server would refuse CronJob default/web: "},
		{"job", fake.NewClientBuilder().WithObjects(restarted), "spec.template.spec.restartPolicy"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			failure := failureOf(t, func(t testing.TB) { workloadtest.Settle(t.Context(), t, tt.client.Build()) })
			if !strings.Contains(failure, tt.want) {
				t.Errorf("the test fails with %q, want %q", failure, tt.want)
			}
		})
	}
}

func TestWrongCalls(t *testing.T) {
	for want, call := range map[string]func(testing.TB){
		"the client is nil": func(t testing.TB) { workloadtest.Settle(t.Context(), t, nil) },
		"*v1.ConfigMap is not a workload: pass the Deployment, ReplicaSet, StatefulSet, DaemonSet, Job or CronJob that your operator creates for it": func(t testing.TB) {
			workloadtest.Fake(t, fake.NewClientBuilder().Build()).RolledOut(resource("orders", nil))
		},
		"it does not exist": func(t testing.TB) {
			workloadtest.Fake(t, fake.NewClientBuilder().Build()).RolledOut(deployment(1, "web"))
		},
		"time cannot advance by -1s": func(t testing.TB) {
			workloadtest.Fake(t, fake.NewClientBuilder().Build()).Advance(-time.Second)
		},
	} {
		if failure := failureOf(t, call); !strings.Contains(failure, want) {
			t.Errorf("the test fails with %q, want %q", failure, want)
		}
	}
}

// A failure tells the course of the workload.
func TestFailure(t *testing.T) {
	c := fake.NewClientBuilder().WithObjects(deployment(1, "web:1")).Build()
	failure := failureOf(t, func(t testing.TB) {
		cluster := workloadtest.Fake(t, c)
		cluster.Image("web:2", workloadtest.NeverReady)
		cluster.Settle()
		cluster.Advance(time.Minute)
		d := get(t, c, &appsv1.Deployment{})
		d.Spec.Template.Spec.Containers[0].Image = "web:2"
		check(t, c.Update(t.Context(), d))
		cluster.Advance(time.Hour)
		cluster.RolledOut(d)
	})
	for _, want := range []string{
		"Deployment default/web is not rolled out: container web is running, but is not ready (Pod default/web-",
		"    1 available   tag 1 #\n     1m1s    1 available   tag 1 #  tag 2 o\n    11m1s    1 available   tag 1 #  tag 2 o  Progressing=False: ReplicaSet ",
		"\n           # available  o starts",
	} {
		if !strings.Contains(failure, want) {
			t.Errorf("the failure\n%s\ndoes not contain\n%s", failure, want)
		}
	}
}

// BenchmarkSettle settles a Deployment of 3. The fake client needs nearly all of the time: it
// builds a RESTMapper of its whole scheme for each of 7 writes. With a plain tracker it builds
// none.
func BenchmarkSettle(b *testing.B) {
	b.Run("usual client", func(b *testing.B) { benchmark(b, fake.NewClientBuilder) })
	b.Run("plain tracker", func(b *testing.B) {
		decoder := serializer.NewCodecFactory(clientgoscheme.Scheme).UniversalDecoder()
		benchmark(b, func() *fake.ClientBuilder {
			return fake.NewClientBuilder().WithObjectTracker(clienttesting.NewObjectTracker(clientgoscheme.Scheme, decoder))
		})
	})
}

func benchmark(b *testing.B, builder func() *fake.ClientBuilder) {
	fastest := time.Hour // is the time on a machine that has nothing else to do
	for range b.N {
		b.StopTimer()
		c := builder().WithObjects(deployment(3, "web:1")).Build()
		start := time.Now()
		b.StartTimer()
		workloadtest.Settle(b.Context(), b, c)
		fastest = min(fastest, time.Since(start))
	}
	b.ReportMetric(fastest.Seconds()*1000, "fastest-ms")
}
