package workloadtest_test

import (
	"context"
	"fmt"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/kubeplan/kubeplan/plan/controllers/workloadtest"
)

func schemeOf(groups ...func(*runtime.Scheme) error) *runtime.Scheme {
	scheme, builder := runtime.NewScheme(), runtime.NewSchemeBuilder(groups...)
	utilruntime.Must(builder.AddToScheme(scheme))
	return scheme
}

// A scheme needs only the kinds that the operator uses. If it lacks one, the report says which.
func TestSearchWithSmallScheme(t *testing.T) {
	const (
		aNode manifest = "apiVersion: v1, kind: Node, "
		aJob  manifest = "apiVersion: batch/v1, kind: Job, "

		jobSpec manifest = "spec: {template: {spec: {restartPolicy: Never, containers: [{name: job, image: job}]}}}"
	)
	core, apps, batch := corev1.AddToScheme, appsv1.AddToScheme, batchv1.AddToScheme
	createsTyped := func(obj client.Object) step {
		return func(c *caller) error { return ensure(c.ctx, c.client, obj.DeepCopyObject().(client.Object)) }
	}
	with := func(scheme *runtime.Scheme, operator step, more ...func(*scenario)) func(*scenario) {
		return func(s *scenario) {
			s.Client = fake.NewClientBuilder().WithScheme(scheme).WithObjects(aGadget.in("default"))
			s.For = aGadget.in("default")
			s.Operator = func(c client.Client) reconcile.Reconciler {
				return reconcile.Func(func(ctx context.Context, _ reconcile.Request) (reconcile.Result, error) {
					return reconcile.Result{}, operator(&caller{ctx: ctx, client: c, reader: c, namespace: "default"})
				})
			}
			for _, change := range more {
				change(s)
			}
		}
	}
	createsWidget := ifMissing(aWidget, creates(oldWidget))
	listsNodes := func(c *caller) error {
		if err := lists(aNode)(&caller{ctx: c.ctx, reader: c.reader}); err != nil {
			return err
		}
		return createsWidget(c)
	}
	listsAndPatches := func(m manifest) step { // the list teaches the scheme the kind of that list
		return func(c *caller) error {
			list := &unstructured.UnstructuredList{}
			list.SetGroupVersionKind(m.in("").GroupVersionKind())
			if err := c.client.List(c.ctx, list); err != nil {
				return err
			}
			return steps{ifMissing(m, creates(m)), patches("metadata: {labels: {a: b}}, " + m)}.run(c)
		}
	}
	changesNode := func(c *caller) error {
		node := aNode.in("")
		node.SetName("node1")
		node.SetLabels(map[string]string{"pool": "db"})
		return c.client.Patch(c.ctx, node, client.Merge)
	}
	hasPod := func(s *scenario) { s.MinReady(1) }
	hasSecret := func(s *scenario) { s.Client.WithObjects(&corev1.Secret{ObjectMeta: named}) }
	hasStatus := func(s *scenario) { s.Client.WithStatusSubresource(&corev1.Service{}) }
	job := &batchv1.Job{ObjectMeta: named, Spec: batchv1.JobSpec{Template: jobTemplate()}}
	testCases(t, map[string]searchCase{
		"only custom resources":      {setUp: with(schemeOf(), createsWidget)},
		"only apps":                  {setUp: with(schemeOf(apps), createsTyped(deployment(1, "web")), hasPod)},
		"only batch":                 {setUp: with(schemeOf(batch), createsTyped(job))},
		"only core":                  {setUp: with(schemeOf(core), createsTyped(&corev1.Secret{ObjectMeta: named}))},
		"an unstructured Secret":     {setUp: with(schemeOf(), ifMissing(aSecret, creates(aSecret)))},
		"an unstructured Service":    {setUp: with(schemeOf(), ifMissing(aService, creates(aService)))},
		"an unstructured Deployment": {setUp: with(schemeOf(core), listsAndPatches(webDeployment), hasPod)},
		"an unstructured Job":        {setUp: with(schemeOf(core), listsAndPatches(aJob+jobSpec))},
		"an initial Secret":          {setUp: with(schemeOf(), createsWidget, hasSecret)},
		"two kinds of one group":     {setUp: with(schemeOf(), steps{applies(newWidget), applies(aGadget + "spec: {size: 1}")}.run)},
		"a list of Nodes":            {setUp: with(schemeOf(), listsNodes)},

		"a pod without core":        {setUp: with(schemeOf(apps), creates(webPod)), report: "corev1.AddToScheme"},
		"a Node without core":       {setUp: with(schemeOf(), changesNode), report: "Call the AddToScheme"},
		"a Deployment without apps": {setUp: with(schemeOf(core), creates(webDeployment)), report: "appsv1.AddToScheme"},
		"a Job without batch":       {setUp: with(schemeOf(core, apps), creates(aJob+jobSpec)), report: "batchv1.AddToScheme"},
		"a typed Job without batch": {setUp: with(schemeOf(core), createsTyped(job)), report: "Call the AddToScheme"},
		"a status without core":     {setUp: with(schemeOf(), createsWidget, hasStatus), report: "Call the AddToScheme"},
	})
}

// A fake client has to store the pods and the workloads, so its scheme needs all three groups.
func TestFakeWithSmallScheme(t *testing.T) {
	core, apps, batch := corev1.AddToScheme, appsv1.AddToScheme, batchv1.AddToScheme
	for missing, scheme := range map[string]*runtime.Scheme{
		"corev1":  schemeOf(apps, batch),
		"appsv1":  schemeOf(core, batch),
		"batchv1": schemeOf(core, apps),
	} {
		c := fake.NewClientBuilder().WithScheme(scheme).Build()
		failure := failureOf(t, func(t testing.TB) { workloadtest.Settle(t.Context(), t, c) })
		if want := fmt.Sprintf("the scheme lacks %s.AddToScheme", missing); !strings.Contains(failure, want) {
			t.Errorf("the test fails with %q, want %q", failure, want)
		}
	}
	c := fake.NewClientBuilder().WithScheme(schemeOf(core, apps, batch)).WithObjects(deployment(1, "web")).Build()
	workloadtest.Fake(t, c).RolledOut(deployment(1, "web"))
}
