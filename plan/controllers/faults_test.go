package controllers_test

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/rest"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubeplan/kubeplan/plan/controllers"
	"github.com/kubeplan/kubeplan/plan/controllers/testenv"
)

var ownControllers = []string{"replicaset-controller", "deployment-controller", "daemonset-controller", "statefulset-controller", "job-controller", "cronjob-controller"}

// beginRollout changes the image, and waits for the first new pod. A scheduling gate then stops the
// rollout, so that it cannot end before the fault of a test. finish lets the rollout continue, and
// checks that it keeps that pod.
func beginRollout(t *testing.T, c *testenv.Cluster, obj client.Object, image string) (finish func()) {
	t.Helper()
	patch(t, c, obj, fmt.Sprintf(`{"spec": {"template": {"spec": {
		"containers": [{"name": "main", "image": %q}],
		"schedulingGates": [{"name": "example.com/test"}]
	}}}}`, image))
	var first types.UID
	testenv.Eventually(t, func() string {
		for _, pod := range pods(t, c, obj.GetName()) {
			if pod.Spec.Containers[0].Image == image {
				first = pod.UID
				return ""
			}
		}
		return fmt.Sprintf("%s has no pod of %s yet", obj.GetName(), image)
	})
	return func() {
		t.Helper()
		testenv.Eventually(t, func() string {
			for _, pod := range pods(t, c, obj.GetName()) {
				if len(pod.Spec.SchedulingGates) > 0 {
					patch(t, c, &pod, `{"spec": {"schedulingGates": null}}`)
				}
			}
			return lacksRollout(t, c, obj, 3, image)
		})
		if !slices.ContainsFunc(pods(t, c, obj.GetName()), func(pod corev1.Pod) bool { return pod.UID == first }) {
			t.Errorf("an updated pod of %s was replaced", obj.GetName())
		}
	}
}

// Kubernetes' own controllers and the planners take over from each other in the middle of a
// rollout. They understand each other: none replaces a pod that the other has updated.
func TestTakeover(t *testing.T) {
	t.Parallel()
	c := testenv.Start(t)
	c.AddNodes(3, images)
	kubernetes := c.RunKubernetes(ownControllers...)
	var all []client.Object
	for _, kind := range []string{"Deployment", "DaemonSet", "StatefulSet"} {
		all = append(all, c.Apply(t, workload(kind, strings.ToLower(kind)))...)
	}
	for _, obj := range all {
		rolledOut(t, c, obj, 3, "server:1")
	}
	rollOutWhile := func(image string, takeOver func()) {
		t.Helper()
		var rollouts []func()
		for _, obj := range all {
			rollouts = append(rollouts, beginRollout(t, c, obj, image))
		}
		takeOver()
		for _, finish := range rollouts {
			finish()
		}
	}
	var stop func()
	rollOutWhile("slow:2", func() {
		kubernetes.Stop(syscall.SIGKILL)
		stop = c.Run(newManager(t, c.Config))
	})
	rollOutWhile("slow:3", func() {
		stop()
		c.RunKubernetes(ownControllers...)
	})
}

// countPods counts the pods that exist or are created from now on. expect checks their number.
func countPods(t *testing.T, c *testenv.Cluster) (expect func(int32)) {
	t.Helper()
	watcher, err := client.NewWithWatch(c.Config, client.Options{})
	if err != nil {
		t.Fatal(err)
	}
	// Without a resourceVersion, the watch fails if the cache of a busy API server is behind.
	options := &client.ListOptions{Namespace: "default", Raw: &metav1.ListOptions{ResourceVersion: "0"}}
	events, err := watcher.Watch(t.Context(), &corev1.PodList{}, options)
	if err != nil {
		t.Fatal(err)
	}
	count := &atomic.Int32{}
	go func() {
		for event := range events.ResultChan() {
			if event.Type == watch.Added {
				count.Add(1)
			}
		}
	}()
	return func(want int32) {
		t.Helper()
		testenv.Eventually(t, func() string { // the watch may be behind
			if got := count.Load(); got != want {
				return fmt.Sprintf("%d pods were created, want %d", got, want)
			}
			return ""
		})
	}
}

// badNetwork loses one of five writes: the request, or the answer. The checks at the start pass.
type badNetwork struct{ http.RoundTripper }

func (n badNetwork) RoundTrip(request *http.Request) (*http.Response, error) {
	if request.Method == http.MethodGet || strings.HasSuffix(request.URL.Path, "accessreviews") || rand.N(5) > 0 {
		return n.RoundTripper.RoundTrip(request)
	}
	if rand.N(2) == 0 {
		if answer, err := n.RoundTripper.RoundTrip(request); err == nil {
			answer.Body.Close()
		}
	}
	return nil, errors.New("connection reset by peer")
}

func TestLostAnswers(t *testing.T) {
	t.Parallel()
	c := testenv.Start(t)
	c.AddNodes(3, images)
	config := rest.CopyConfig(c.Config)
	config.Wrap(func(network http.RoundTripper) http.RoundTripper { return badNetwork{network} })
	expectPods := countPods(t, c)
	c.Run(newManager(t, config))
	const replicas = 30
	deployment := c.Apply(t, strings.Replace(workload("Deployment", "web"), "replicas: 3", fmt.Sprint("replicas: ", replicas), 1))[0]
	rolledOut(t, c, deployment, replicas, "server:1")
	expectPods(replicas)
}

// A cache that selects pods by label never shows those that the planner creates.
func TestIncompleteCache(t *testing.T) {
	t.Parallel()
	c := testenv.Start(t)
	mgr := emptyManager(t, c.Config, func(options *ctrl.Options) {
		options.Cache.ByObject = map[client.Object]cache.ByObject{&corev1.Pod{}: {Label: labels.SelectorFromSet(labels.Set{"team": "shop"})}}
	})
	if err := controllers.AddToManager(mgr, controllers.Options{Kinds: []string{"ReplicaSet"}}); err != nil {
		t.Fatal(err)
	}
	c.Run(mgr)
	c.Apply(t, workload("ReplicaSet", "web"))
	testenv.Eventually(t, func() string {
		// The cache moves on only with a pod that it selects.
		pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "default", GenerateName: "other-", Labels: map[string]string{"team": "shop"}}}
		pod.Spec.Containers = []corev1.Container{{Name: "main", Image: "server"}}
		if err := c.Create(t.Context(), pod); err != nil {
			return err.Error()
		}
		if found := events(t, c, "web"); !strings.Contains(strings.Join(found, "\n"), "Invalid the cache lacks Pod default/web-") {
			return fmt.Sprintf("events: %q", found)
		}
		return ""
	})
	if created := len(pods(t, c, "web")); created != 3 {
		t.Errorf("%d pods were created for 3", created)
	}
}

func TestAPIServerRestarts(t *testing.T) {
	t.Parallel()
	c := testenv.Start(t)
	c.AddNodes(3, images)
	c.Run(newManager(t, c.Config))
	set := c.Apply(t, workload("StatefulSet", "db"))[0]
	deployment := c.Apply(t, workload("Deployment", "web"))[0]
	rolledOut(t, c, set, 3, "server:1")
	rolledOut(t, c, deployment, 3, "server:1")
	finishSet := beginRollout(t, c, set, "slow:2")
	finishDeployment := beginRollout(t, c, deployment, "slow:2")
	c.RestartAPIServer(2 * time.Second)
	finishSet()
	finishDeployment()
}

// A second replica waits until the leader is gone, and continues its work.
func TestLeaderIsKilled(t *testing.T) {
	t.Parallel()
	program := buildProgram(t)
	c := testenv.Start(t)
	c.AddNodes(3, images)
	installRights(t, c)
	run := func() *testenv.Process {
		// On a busy machine, a leader would miss a shorter deadline, and exit.
		return c.RunProgram(c.User(serviceAccount), program,
			"--leader-elect-lease-duration=12s", "--leader-elect-renew-deadline=10s", "--leader-elect-retry-period=500ms",
			"--metrics-bind-address=0", "--health-probe-bind-address=0")
	}
	leader := run()
	deployment := c.Apply(t, workload("Deployment", "web"))[0]
	rolledOut(t, c, deployment, 3, "server:1")
	run()
	expectPods := countPods(t, c)
	finish := beginRollout(t, c, deployment, "slow:2")
	leader.Stop(syscall.SIGKILL)
	finish()
	expectPods(3 + 3) // the old and the new ones
}
