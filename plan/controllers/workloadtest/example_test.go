package workloadtest_test

import (
	"context"
	"testing"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/kubeplan/kubeplan/plan/controllers/workloadtest"
)

// t is the test in which an example runs. The testing package gives an example none.
var t *testing.T

func TestExamples(test *testing.T) {
	for name, example := range map[string]func(){
		"Fake":          ExampleFake,
		"Image":         ExampleFakeCluster_Image,
		"Advance":       ExampleFakeCluster_Advance,
		"Search":        func() { testCacheFaults(t) },
		"MinReady":      ExampleScenario_MinReady,
		"AddController": ExampleScenario_AddController,
		"Call":          ExampleScenario_Call,
		"known":         ExampleScenario_known,
		"periodic":      ExampleScenario_periodic,
	} {
		test.Run(name, func(subtest *testing.T) {
			if name == "MinReady" {
				skipIfShort(subtest)
			}
			t = subtest
			example()
		})
	}
}

// A Job fails, and is retried until its backoffLimit is used up. No real time passes.
func ExampleFake() {
	job := &batchv1.Job{ObjectMeta: named, Spec: batchv1.JobSpec{Template: jobTemplate()}}
	c := fake.NewClientBuilder().WithObjects(job).Build()
	cluster := workloadtest.Fake(t, c)

	cluster.Image("job", workloadtest.FinishesAfter(0, 1))
	cluster.Advance(time.Hour)
	expect(t, podsOf(t, c), "map[job Failed:7]")
}

// A crash loop: the containers exit at once, and restart with growing delays.
func ExampleFakeCluster_Image() {
	web := deployment(2, "web:1")
	cluster := workloadtest.Fake(t, fake.NewClientBuilder().WithObjects(web).Build())

	cluster.Image("web:1", workloadtest.FinishesAfter(0, 1))
	cluster.Settle()
	if cluster.Why(web) == "" {
		t.Error("the Deployment is rolled out")
	}
}

// A node fails, and its pods move. As in Kubernetes, those of a StatefulSet would not.
func ExampleFakeCluster_Advance() {
	node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "node1"}}
	other := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "node2"}}
	c := fake.NewClientBuilder().WithObjects(node, other, deployment(2, "web:1")).Build()
	cluster := workloadtest.Fake(t, c)
	cluster.Settle()

	check(t, c.Get(t.Context(), client.ObjectKeyFromObject(node), node))
	node.Status.Conditions = []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionUnknown}}
	check(t, c.Status().Update(t.Context(), node))
	cluster.Advance(10 * time.Minute)

	var pods corev1.PodList
	check(t, c.List(t.Context(), &pods))
	for _, pod := range pods.Items {
		expect(t, pod.Spec.NodeName, "node2")
	}
}

// An upgrade of 4 pods keeps 3 of them ready, and adds at most one.
func ExampleScenario_MinReady() {
	workloadtest.Search(t, func(s *workloadtest.Scenario) {
		s.Client = fake.NewClientBuilder().WithObjects(webServer("web:1"))
		s.For = &corev1.ConfigMap{}
		s.Operator = func(c client.Client) reconcile.Reconciler { return servers{Client: c} }
		s.Edits = []client.Object{webServer("web:2")}
		s.MinReady(3, client.MatchingLabels{"app": "web"})
		s.MaxPods(5, client.MatchingLabels{"app": "web"})
	})
}

// One controller asks for a certificate, and another one issues it.
func ExampleScenario_AddController() {
	workloadtest.Search(t, func(s *workloadtest.Scenario) {
		s.Client = fake.NewClientBuilder().WithObjects(resource("web", nil))
		s.AddController(&corev1.ConfigMap{}, func(c client.Client) reconcile.Reconciler { return requests{c} })
		s.AddController(&corev1.Secret{}, func(c client.Client) reconcile.Reconciler { return issuer{c} })
		s.Final = isReady
	})
}

// The operator creates a user in a database. The mock keeps state, as the real system does.
func ExampleScenario_Call() {
	workloadtest.Search(t, func(s *workloadtest.Scenario) {
		users := map[string]string{} // inside the scenario, so that each run has its own
		setUser := func(name, state string) error {
			return s.Call("set "+name+" to "+state, func() error {
				users[name] = state
				return nil
			})
		}
		s.External = func() any { return users }
		s.Client = fake.NewClientBuilder().WithObjects(resource("alice", nil))
		s.For = &corev1.ConfigMap{}
		s.Operator = func(client.Client) reconcile.Reconciler {
			return reconcile.Func(func(_ context.Context, request reconcile.Request) (reconcile.Result, error) {
				return reconcile.Result{}, setUser(request.Name, "granted")
			})
		}
	})
}

// This operator counts its attempts, which is intended. It also has a bug that will be fixed later.
func ExampleScenario_known() {
	counting := faulty(func(ctx context.Context, c client.Client, resource *corev1.ConfigMap) error {
		resource.Data["attempts"] += "I"
		if err := c.Update(ctx, resource); err != nil {
			return err
		}
		return lostWrite(ctx, c, resource)
	})
	workloadtest.Search(t, func(s *workloadtest.Scenario) {
		counting.begin(s, resource("orders", map[string]string{"replicas": "3"}))
		s.Ignore = []string{"ConfigMap .data.attempts"}
		s.Known = []string{"Secret default/orders: it is missing"}
	})
}

// The operator rotates a token every half hour. The scenario ends between two rotations.
func ExampleScenario_periodic() {
	workloadtest.Search(t, func(s *workloadtest.Scenario) {
		s.Client = fake.NewClientBuilder().WithObjects(resource("token", nil))
		s.For = &corev1.ConfigMap{}
		s.Operator = func(c client.Client) reconcile.Reconciler { return rotates{c} }
		s.Duration = 75 * time.Minute
	})
}
