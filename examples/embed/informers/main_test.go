package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/features"
	featurestesting "k8s.io/client-go/features/testing"
	"k8s.io/client-go/informers"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/record"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/kubeplan/kubeplan/internal/faulttest"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/controllers/testenv"
	"github.com/kubeplan/kubeplan/plan/sim/components"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// An informer that waits for a bookmark needs a minute. The default leaves time for a busy machine.
var firstPlanWithin = flag.Duration("first-plan", 30*time.Second, "how soon a new leader has to plan")

const (
	replicated = `
apiVersion: apps/v1
kind: %[1]s
metadata: {namespace: %[2]s, name: %[3]s}
spec:
  replicas: %[4]d
  selector: {matchLabels: {app: %[3]s}}
  template:
    metadata: {labels: {app: %[3]s}}
    spec: {containers: [{name: main, image: "server:1"}]}`
	job = `
apiVersion: batch/v1
kind: Job
metadata: {namespace: %[1]s, name: %[2]s}
spec:
  completions: 20
  parallelism: 4
  template:
    metadata: {labels: {app: %[2]s}}
    spec: {restartPolicy: Never, containers: [{name: main, image: %[2]s}]}`
	newImage = `{"spec": {"template": {"spec": {"containers": [{"name": "main", "image": "server:2"}]}}}}`
)

// The leader changes during two rollouts and a Job, while watches are late and responses get lost.
func TestFaults(t *testing.T) {
	c := testenv.Start(t)
	c.AddNodes(2, map[string]components.Behavior{"server:2": {Ready: 500 * time.Millisecond}, "task": {Run: time.Second}})
	faulttest.ForEachNetwork(t, []string{"pods", "replicasets", "jobs", faulttest.All}, func(t *testing.T, network *faulttest.Network) {
		namespace, config := network.Late, rest.CopyConfig(c.Config)
		config.Wrap(network.Wrap)
		succeed(t, c.Create(t.Context(), &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: namespace}}))
		pods := kubernetes.NewForConfigOrDie(c.Config).CoreV1().Pods(namespace)
		web := faulttest.WatchPods(t, pods, "app=web", testenv.Eventually)
		db := faulttest.WatchPods(t, pods, "app=db", testenv.Eventually)
		tasks := faulttest.WatchPods(t, pods, "app=task", testenv.Eventually)

		leader := start(t, config, namespace)
		deployment := c.Apply(t, fmt.Sprintf(replicated, "Deployment", namespace, "web", 10))[0]
		set := c.Apply(t, fmt.Sprintf(replicated, "StatefulSet", namespace, "db", 3))[0]
		web.AwaitReady(10, "server:1")
		standby := start(t, config, namespace)
		db.AwaitReady(3, "server:1")
		web.Expect("new Deployment", faulttest.Counts{Created: 10, MostActive: 10})
		db.Expect("new StatefulSet", faulttest.Counts{Created: 3, MostActive: 3})

		task := c.Apply(t, fmt.Sprintf(job, namespace, "task"))[0].(*batchv1.Job)
		succeed(t, c.Patch(t.Context(), deployment, client.RawPatch(types.MergePatchType, []byte(newImage))))
		succeed(t, c.Patch(t.Context(), set, client.RawPatch(types.MergePatchType, []byte(newImage))))
		tasks.AwaitCreated(1)
		web.AwaitCreated(1)
		leader.stop()

		web.AwaitReady(10, "server:2")
		db.AwaitReady(3, "server:2")
		tasks.AwaitCreated(20)
		testenv.Eventually(t, func() string {
			succeed(t, c.Get(t.Context(), client.ObjectKeyFromObject(task), task))
			if !workloads.Status(task).Done || task.Status.Succeeded != 20 {
				return fmt.Sprintf("the Job has the status %+v", task.Status)
			}
			return ""
		})
		web.Expect("Deployment", faulttest.Counts{Created: 10, MostActive: 13, LeastReady: 8})
		db.Expect("StatefulSet", faulttest.Counts{Created: 3, MostActive: 3, LeastReady: 2})
		tasks.Expect("Job", faulttest.Counts{Created: 20, MostActive: 4})

		lease := &coordinationv1.Lease{}
		succeed(t, c.Get(t.Context(), client.ObjectKey{Namespace: namespace, Name: programName}, lease))
		delay := standby.firstPlan.Load().Sub(lease.Spec.AcquireTime.Time)
		t.Logf("the new leader planned %s after it got the Lease", delay)
		if delay < 0 || delay > *firstPlanWithin {
			t.Errorf("want between 0s and %s", *firstPlanWithin)
		}
		expectCleanup(t, c, namespace)
	})
}

// expectCleanup checks that the pods of a deleted Job lose their finalizer.
func expectCleanup(t *testing.T, c *testenv.Cluster, namespace string) {
	pods, own := kubernetes.NewForConfigOrDie(c.Config).CoreV1().Pods(namespace), metav1.ListOptions{LabelSelector: "app=endless"}
	watched := faulttest.WatchPods(t, pods, own.LabelSelector, testenv.Eventually)
	endless := c.Apply(t, fmt.Sprintf(job, namespace, "endless"))[0]
	watched.AwaitCreated(4)
	succeed(t, c.Delete(t.Context(), endless, client.PropagationPolicy(metav1.DeletePropagationBackground)))
	testenv.Eventually(t, func() string {
		succeed(t, pods.DeleteCollection(t.Context(), metav1.DeleteOptions{}, own)) // in place of the garbage collector
		list, err := pods.List(t.Context(), own)
		succeed(t, err)
		if len(list.Items) > 0 {
			return fmt.Sprintf("%d pods of a deleted Job are left", len(list.Items))
		}
		return ""
	})
}

// The server never answers the first request for the Lease. After that, the Lease is free.
func TestLeaseRequestHangs(t *testing.T) {
	var requests atomic.Int32
	api := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, request *http.Request) {
		if requests.Add(1) == 1 {
			<-request.Context().Done()
			return
		}
		w.Header().Set("Content-Type", "application/json")
		io.WriteString(w, `{"apiVersion": "coordination.k8s.io/v1", "kind": "Lease", "metadata": {"name": "free"}}`)
	}))
	defer api.Close()
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	hasLed := false
	succeed(t, whileLeading(ctx, &rest.Config{Host: api.URL}, "default", func(context.Context) {
		hasLed = true
		cancel()
	}))
	if !hasLed {
		t.Errorf("the candidate does not lead after %d requests", requests.Load())
	}
}

// Each event of a pod causes a round for all workloads, and each refused round doubles the backoff.
// After twenty events, package host asks for a delay of 1000 s.
func TestRefusedPodIsTriedAgainWithinAMinute(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var attempts atomic.Int32
		c := runRefusedReplicaSet(t, &attempts)
		for i := range 20 {
			time.Sleep(time.Second)
			c.wake(&corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: fmt.Sprint("neighbor-", i)}})
		}
		synctest.Wait()
		if got := attempts.Swap(0); got < 20 {
			t.Fatalf("%d attempts after 20 events, so the backoff has not reached its maximum", got)
		}

		// The queue still has a short timer from an earlier round. So check more than one minute.
		for minute := 1; minute <= 30; minute++ {
			time.Sleep(time.Minute)
			synctest.Wait()
			if got := attempts.Swap(0); got != 1 {
				t.Fatalf("%d attempts in minute %d after the last event, want 1", got, minute)
			}
		}
	})
}

// runRefusedReplicaSet runs the controller of a ReplicaSet, and counts the attempts to create its
// pod. The fake client refuses them all. No informer runs, so the client fills the view itself.
func runRefusedReplicaSet(t *testing.T, attempts *atomic.Int32) *controller {
	kind, _ := workloads.Find("replicasets")
	api := server{events: &record.FakeRecorder{}}
	all, err := newControllers([]workloads.Kind{kind}, informers.NewSharedInformerFactory(nil, 0), api)
	succeed(t, err)
	c := all["ReplicaSet"]

	labels := map[string]string{"app": "web"}
	set := &appsv1.ReplicaSet{
		ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "web", UID: "1"},
		Spec: appsv1.ReplicaSetSpec{
			Selector: &metav1.LabelSelector{MatchLabels: labels},
			Template: corev1.PodTemplateSpec{
				ObjectMeta: metav1.ObjectMeta{Labels: labels},
				Spec:       corev1.PodSpec{Containers: []corev1.Container{{Name: "main", Image: "server:1"}}},
			},
		},
	}
	refuse := func(context.Context, client.WithWatch, client.Object, ...client.CreateOption) error {
		attempts.Add(1)
		return apierrors.NewForbidden(corev1.Resource("pods"), "", errors.New(`serviceaccount "web" not found`))
	}
	patchStatus := func(ctx context.Context, store client.Client, _ string, obj client.Object,
		patch client.Patch, options ...client.SubResourcePatchOption) error {
		if err := store.Status().Patch(ctx, obj, patch, options...); err != nil {
			return err
		}
		return c.view["ReplicaSet"].Update(obj)
	}
	c.server.client = fake.NewClientBuilder().WithObjects(set).
		WithInterceptorFuncs(interceptor.Funcs{Create: refuse, SubResourcePatch: patchStatus}).Build()

	succeed(t, c.view["ReplicaSet"].Add(set))
	c.wake(set)
	go c.run(t.Context())
	return c
}

// Without this feature, the program would hold the Lease, and stop planning after its first write.
func TestAtomicFIFOIsRequired(t *testing.T) {
	featurestesting.SetFeatureDuringTest(t, features.AtomicFIFO, false)
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	api := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, request *http.Request) {
		t.Errorf("the program has started, and requests %s", request.URL.Path)
		cancel()
	}))
	defer api.Close()
	err := run(ctx, &rest.Config{Host: api.URL}, "default", workloads.All()...)
	if want := "do not set KUBE_FEATURE_AtomicFIFO=false"; !strings.Contains(fmt.Sprint(err), want) {
		t.Errorf("got %v, want %s", err, want)
	}
}

func TestMistakesInAKind(t *testing.T) {
	for want, kind := range map[string]workloads.Kind{
		`add "Node" to Observes`:       {Name: "Job", ObservesAll: []string{"Node"}},
		"cannot watch the kind Backup": {Name: "Job", Observes: []string{"Backup"}},
	} {
		_, err := newControllers([]workloads.Kind{kind}, informers.NewSharedInformerFactory(nil, 0), server{})
		if !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("got %v, want %s", err, want)
		}
	}
}

func TestMistakesInAPlan(t *testing.T) {
	kind := workloads.Kind{Name: "Job"}
	kind.Plan = func(_ plan.Object, observed workloads.Observed) (result workloads.Result, err error) {
		observed.List("ConfigMap")
		result.Actions = []plan.Action{plan.Create{Object: &corev1.Secret{}}}
		return result, nil
	}
	events, task := record.NewFakeRecorder(10), &batchv1.Job{ObjectMeta: metav1.ObjectMeta{Name: "task"}}
	all, err := newControllers([]workloads.Kind{kind}, informers.NewSharedInformerFactory(nil, 0), server{events: events})
	succeed(t, err)
	succeed(t, all["Job"].view["Job"].Add(task))
	all["Job"].reconcile(t.Context(), plan.RefTo(task))
	close(events.Events)
	for _, want := range []string{"NotObserved the planner lists the kind ConfigMap", "Invalid the plan writes Secret"} {
		if got := <-events.Events; !strings.Contains(got, want) {
			t.Errorf("got the event %q, want %s", got, want)
		}
	}
}

// replica is one instance of the program.
type replica struct {
	stop      func()
	firstPlan atomic.Pointer[time.Time]
}

func start(t *testing.T, config *rest.Config, namespace string) *replica {
	r, kinds := &replica{}, workloads.All()
	for i, kind := range kinds {
		kinds[i].Plan = func(workload plan.Object, observed workloads.Observed) (workloads.Result, error) {
			r.firstPlan.CompareAndSwap(nil, &observed.Now)
			return kind.Plan(workload, observed)
		}
	}
	ctx, cancel := context.WithCancel(t.Context())
	var running sync.WaitGroup
	running.Go(func() {
		if err := run(ctx, config, namespace, kinds...); err != nil {
			t.Error(err)
		}
	})
	r.stop = func() {
		cancel()
		running.Wait()
	}
	t.Cleanup(r.stop)
	return r
}

func succeed(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
