package workloadtest_test

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	klabels "k8s.io/apimachinery/pkg/labels"
	"k8s.io/client-go/rest"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/config"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
	"sigs.k8s.io/controller-runtime/pkg/metrics/server"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/kubeplan/kubeplan/plan/controllers/testenv"
	"github.com/kubeplan/kubeplan/plan/controllers/workloadtest"
)

// Here are three operators with their tests, to copy from. Their custom resources are ConfigMaps,
// so that the examples need no CustomResourceDefinitions. You can copy this file as it is.

// databases creates a StatefulSet for each database, and waits until its pods are ready.
type databases struct{ client.Client }

func (r databases) Reconcile(ctx context.Context, request ctrl.Request) (ctrl.Result, error) {
	database := &corev1.ConfigMap{}
	if err := r.Get(ctx, request.NamespacedName, database); err != nil {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	set := &appsv1.StatefulSet{ObjectMeta: metav1.ObjectMeta{Namespace: request.Namespace, Name: request.Name}}
	_, err := controllerutil.CreateOrUpdate(ctx, r, set, func() error {
		set.Spec.Replicas = new(int32(3))
		set.Spec.Selector = &metav1.LabelSelector{MatchLabels: map[string]string{"database": request.Name}}
		set.Spec.Template.Labels = set.Spec.Selector.MatchLabels
		set.Spec.Template.Spec.Containers = []corev1.Container{{Name: "postgres", Image: "postgres:18"}}
		return controllerutil.SetControllerReference(database, set, r.Scheme())
	})
	if err != nil || set.Status.ReadyReplicas < 3 {
		return ctrl.Result{}, err
	}
	database.Data = map[string]string{"phase": "Ready"}
	return ctrl.Result{}, r.Update(ctx, database)
}

func TestDatabase(t *testing.T) {
	c := fake.NewClientBuilder().WithObjects(resource("orders", nil)).Build()
	operator := databases{c}

	reconcileOnce(t, operator, "orders") // creates the StatefulSet
	expect(t, phase(t, c, "orders"), "")
	workloadtest.Settle(t.Context(), t, c) // its pods are ready now
	reconcileOnce(t, operator, "orders")
	expect(t, phase(t, c, "orders"), "Ready")
}

func TestDatabaseFaults(t *testing.T) {
	workloadtest.Search(t, func(s *workloadtest.Scenario) { // is called for each run
		s.Client = fake.NewClientBuilder().WithObjects(resource("orders", nil))
		s.Operator = func(c client.Client) reconcile.Reconciler { return databases{c} }
		s.For = &corev1.ConfigMap{}
	})
}

func TestDatabaseInEnvtest(t *testing.T) {
	env := &envtest.Environment{}
	cfg, err := env.Start()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = env.Stop() })

	workloadtest.Start(t, cfg) // from now on, pods run
	c := start(t, cfg, func(c client.Client) reconcile.Reconciler { return databases{c} }, &appsv1.StatefulSet{})
	if err := c.Create(t.Context(), resource("orders", nil)); err != nil {
		t.Fatal(err)
	}
	eventually(t, c, func() bool { return phase(t, c, "orders") == "Ready" })
}

// migrations runs a Job for each migration, and reports how it ended.
type migrations struct{ client.Client }

func (r migrations) Reconcile(ctx context.Context, request ctrl.Request) (ctrl.Result, error) {
	migration := &corev1.ConfigMap{}
	if err := r.Get(ctx, request.NamespacedName, migration); err != nil {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	job := &batchv1.Job{ObjectMeta: metav1.ObjectMeta{Namespace: request.Namespace, Name: request.Name}}
	_, err := controllerutil.CreateOrUpdate(ctx, r, job, func() error {
		if job.ResourceVersion != "" {
			return nil // the template of a Job never changes
		}
		job.Spec.BackoffLimit = new(int32(1))
		job.Spec.Template.Spec.RestartPolicy = corev1.RestartPolicyNever
		job.Spec.Template.Spec.Containers = []corev1.Container{{Name: "migrate", Image: migration.Data["image"]}}
		return controllerutil.SetControllerReference(migration, job, r.Scheme())
	})
	if err != nil {
		return ctrl.Result{}, err
	}
	for _, condition := range job.Status.Conditions {
		if condition.Type == batchv1.JobFailed || condition.Type == batchv1.JobComplete {
			migration.Data["phase"] = string(condition.Type)
			return ctrl.Result{}, r.Update(ctx, migration)
		}
	}
	return ctrl.Result{}, nil
}

func TestFailedMigration(t *testing.T) {
	c := fake.NewClientBuilder().WithObjects(resource("index", map[string]string{"image": "migrate:bad"})).Build()
	operator := migrations{c}
	cluster := workloadtest.Fake(t, c)
	cluster.Image("migrate:bad", workloadtest.FinishesAfter(time.Second, 1))

	reconcileOnce(t, operator, "index") // creates the Job
	cluster.Settle()                    // its first pod has failed, and the second one waits for 10 s
	reconcileOnce(t, operator, "index")
	expect(t, phase(t, c, "index"), "")
	cluster.Advance(time.Minute) // the second pod has failed, too
	reconcileOnce(t, operator, "index")
	expect(t, phase(t, c, "index"), "Failed")
}

// repairs empties a node that is to be repaired. It deletes one pod after the other, and waits
// until the Deployments are complete again.
type repairs struct{ client.Client }

func (r repairs) Reconcile(ctx context.Context, request ctrl.Request) (ctrl.Result, error) {
	repair, node := &corev1.ConfigMap{}, &corev1.Node{}
	if err := r.Get(ctx, request.NamespacedName, repair); err != nil {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	if err := r.Get(ctx, client.ObjectKey{Name: repair.Data["node"]}, node); err != nil {
		return ctrl.Result{}, err
	}
	if !node.Spec.Unschedulable {
		node.Spec.Unschedulable = true
		if err := r.Update(ctx, node); err != nil {
			return ctrl.Result{}, err
		}
	}
	var deployments appsv1.DeploymentList
	var pods corev1.PodList
	if err := errors.Join(r.List(ctx, &deployments), r.List(ctx, &pods)); err != nil {
		return ctrl.Result{}, err
	}
	for _, d := range deployments.Items {
		// The status of the Deployment may be older than the list of the pods. Then it does not know yet
		// that a pod is gone. So this counts the pods themselves.
		if readyPods(pods.Items, d.Spec.Selector.MatchLabels) < int(*d.Spec.Replicas) {
			return ctrl.Result{RequeueAfter: time.Second}, nil
		}
	}
	// A cache lists in any order. Two calls that see the same pods must choose the same one.
	slices.SortFunc(pods.Items, func(a, b corev1.Pod) int { return cmp.Compare(a.Name, b.Name) })
	for _, pod := range pods.Items {
		if pod.Spec.NodeName == node.Name {
			err := r.Delete(ctx, &pod, client.Preconditions{UID: &pod.UID})
			return ctrl.Result{RequeueAfter: time.Second}, client.IgnoreNotFound(err)
		}
	}
	repair.Data["phase"] = "Empty"
	return ctrl.Result{}, r.Update(ctx, repair)
}

func readyPods(pods []corev1.Pod, labels map[string]string) (count int) {
	for _, pod := range pods {
		isReady := slices.ContainsFunc(pod.Status.Conditions, func(condition corev1.PodCondition) bool {
			return condition.Type == corev1.PodReady && condition.Status == corev1.ConditionTrue
		})
		if isReady && pod.DeletionTimestamp == nil && klabels.SelectorFromSet(labels).Matches(klabels.Set(pod.Labels)) {
			count++
		}
	}
	return count
}

func TestRepair(t *testing.T) {
	node := func(name string) *corev1.Node { return &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: name}} }
	c := fake.NewClientBuilder().WithObjects(node("old"), node("new"), deployment(4, "web:1"), resource("repair", map[string]string{"node": "old"})).Build()
	operator := repairs{c}
	cluster := workloadtest.Fake(t, c)

	cluster.Settle() // two pods on each node
	for range 2 {
		reconcileOnce(t, operator, "repair") // deletes a pod
		expect(t, podsOf(t, c), "map[web:1 Ready:3]")
		cluster.Settle()
		expect(t, podsOf(t, c), "map[web:1 Ready:4]")
	}
	reconcileOnce(t, operator, "repair")
	expect(t, phase(t, c, "repair"), "Empty")
}

func TestRepairFaults(t *testing.T) {
	node := func(name string) *corev1.Node { return &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: name}} }
	workloadtest.Search(t, func(s *workloadtest.Scenario) {
		s.Client = fake.NewClientBuilder().WithObjects(node("old"), node("new"), deployment(4, "web:1"), resource("repair", map[string]string{"node": "old"}))
		s.Operator = func(c client.Client) reconcile.Reconciler { return repairs{c} }
		s.For = &corev1.ConfigMap{}
		s.Check = threeOfFourAreReady
	})
}

func threeOfFourAreReady(ctx context.Context, c client.Reader) error {
	var pods corev1.PodList
	if err := c.List(ctx, &pods); err != nil || len(pods.Items) == 0 { // there are none at first
		return err
	}
	if ready := readyPods(pods.Items, selector.MatchLabels); ready < 3 {
		return fmt.Errorf("only %d of 4 pods are ready", ready)
	}
	return nil
}

// Three things that can go wrong: a crash loop, a node failure, and a failed Job.
func TestFailures(t *testing.T) {
	node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "node1"}}
	other := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "node2"}}
	job := &batchv1.Job{ObjectMeta: named, Spec: batchv1.JobSpec{Template: jobTemplate()}}
	c := fake.NewClientBuilder().WithObjects(node, other, deployment(2, "web:1")).Build()
	cluster := workloadtest.Fake(t, c)

	cluster.Image("web:1", workloadtest.FinishesAfter(0, 1)) // restarts with growing delays
	cluster.Settle()
	expect(t, podsOf(t, c), "map[web:1 Running:2]")
	cluster.Image("web:1", workloadtest.ReadyAfter(0))
	cluster.Advance(10 * time.Minute)
	expect(t, podsOf(t, c), "map[web:1 Ready:2]")

	check(t, c.Get(t.Context(), client.ObjectKeyFromObject(node), node))
	node.Status.Conditions = []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionUnknown}}
	check(t, c.Status().Update(t.Context(), node))
	cluster.Advance(10 * time.Minute) // its pods run on other nodes now
	var pods corev1.PodList
	check(t, c.List(t.Context(), &pods))
	for _, pod := range pods.Items {
		expect(t, pod.Spec.NodeName, "node2")
	}

	check(t, c.Create(t.Context(), job))
	cluster.Image("job", workloadtest.FinishesAfter(0, 1))
	cluster.Advance(time.Hour) // it is retried up to its backoffLimit
	conditions := get(t, c, job).Status.Conditions
	expect(t, string(conditions[len(conditions)-1].Type), "Failed")
}

// Below are the helpers of these tests.

// start runs an operator until the test ends.
func start(t *testing.T, cfg *rest.Config, operator func(client.Client) reconcile.Reconciler, owns client.Object) client.Client {
	t.Helper()
	mgr, err := ctrl.NewManager(cfg, ctrl.Options{
		Cache:   cache.Options{DefaultNamespaces: map[string]cache.Config{"default": {}}},
		Metrics: server.Options{BindAddress: "0"},
		// In controller-runtime 0.24, the priority queue can deadlock when the manager stops.
		Controller: config.Controller{SkipNameValidation: new(true), UsePriorityQueue: new(false)},
	})
	if err != nil {
		t.Fatal(err)
	}
	if err := ctrl.NewControllerManagedBy(mgr).For(&corev1.ConfigMap{}).Owns(owns).Complete(operator(mgr.GetClient())); err != nil {
		t.Fatal(err)
	}
	var running sync.WaitGroup
	running.Go(func() {
		if err := mgr.Start(t.Context()); err != nil {
			t.Error(err)
		}
	})
	t.Cleanup(running.Wait)
	c, err := client.New(cfg, client.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return c
}

// reconcileOnce lets an operator look at one resource.
func reconcileOnce(t *testing.T, operator reconcile.Reconciler, name string) {
	t.Helper()
	if _, err := operator.Reconcile(t.Context(), ctrl.Request{NamespacedName: client.ObjectKey{Namespace: "default", Name: name}}); err != nil {
		t.Fatal(err)
	}
}

// eventually waits for a condition. Each new state of the pods restarts its deadline.
func eventually(t *testing.T, c client.Client, isDone func() bool) {
	t.Helper()
	testenv.Eventually(t, func() string {
		if isDone() {
			return ""
		}
		return "not done, with the pods " + podsOf(t, c)
	})
}

// resource is a custom resource.
func resource(name string, data map[string]string) *corev1.ConfigMap {
	return &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: name}, Data: data}
}

// phase is what an operator reports about a resource.
func phase(t *testing.T, c client.Client, name string) string {
	t.Helper()
	obj := &corev1.ConfigMap{}
	if err := c.Get(t.Context(), client.ObjectKey{Namespace: "default", Name: name}, obj); err != nil {
		t.Fatal(err)
	}
	return obj.Data["phase"]
}

func expect(t *testing.T, got, want string) {
	t.Helper()
	if got != want {
		t.Errorf("got %s, want %s", cmp.Or(got, "nothing"), cmp.Or(want, "nothing"))
	}
}

var (
	named    = metav1.ObjectMeta{Namespace: "default", Name: "web"}
	selector = &metav1.LabelSelector{MatchLabels: map[string]string{"app": "web"}}
)

func template(image string) corev1.PodTemplateSpec {
	return corev1.PodTemplateSpec{
		ObjectMeta: metav1.ObjectMeta{Labels: map[string]string{"app": "web"}},
		Spec:       corev1.PodSpec{Containers: []corev1.Container{{Name: "web", Image: image}}},
	}
}

func deployment(replicas int32, image string) *appsv1.Deployment {
	return &appsv1.Deployment{ObjectMeta: named, Spec: appsv1.DeploymentSpec{Replicas: &replicas, Selector: selector, Template: template(image)}}
}

// podsOf counts pods by image and state.
func podsOf(t *testing.T, c client.Client) string {
	t.Helper()
	var list corev1.PodList
	if err := c.List(t.Context(), &list); err != nil {
		t.Fatal(err)
	}
	count := map[string]int{}
	for _, pod := range list.Items {
		state := string(pod.Status.Phase)
		for _, condition := range pod.Status.Conditions {
			if condition.Type == corev1.PodReady && condition.Status == corev1.ConditionTrue {
				state = "Ready"
			}
		}
		count[pod.Spec.Containers[0].Image+" "+state]++
	}
	return fmt.Sprint(count)
}

func jobTemplate() corev1.PodTemplateSpec {
	job := template("job")
	job.Spec.RestartPolicy = corev1.RestartPolicyNever
	return job
}

// get reads the object "web" of a kind.
func get[T client.Object](t testing.TB, c client.Client, obj T) T {
	t.Helper()
	if err := c.Get(t.Context(), client.ObjectKey{Namespace: "default", Name: "web"}, obj); err != nil {
		t.Fatal(err)
	}
	return obj
}

func check(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
