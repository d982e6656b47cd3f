package controllers_test

import (
	"context"
	"fmt"
	"os"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/go-logr/logr/funcr"
	appsv1 "k8s.io/api/apps/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/watch"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubeplan/kubeplan/plan/controllers"
	"github.com/kubeplan/kubeplan/plan/controllers/testenv"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// TestSteerBesideKubernetes runs the program with the permissions of its manifest, beside the
// controllers of Kubernetes.
func TestSteerBesideKubernetes(t *testing.T) {
	t.Parallel()
	program := buildProgram(t)
	c := testenv.Start(t)
	c.AddNodes(3, daemonImages)
	c.RunKubernetes("statefulset-controller", "daemonset-controller", "disruption-controller")
	user := c.User("system:serviceaccount:kubeplan:kubeplan-steer")

	err := controllers.AddToManager(emptyManager(t, user.Config()), controllers.Options{Steer: true})
	if err == nil || !strings.Contains(err.Error(), "no permission to list statefulsets") {
		t.Errorf("without permissions, the error is %v", err)
	}
	manifest, err := os.ReadFile("manifests/kubeplan-steer.yaml")
	if err != nil {
		t.Fatal(err)
	}
	c.Apply(t, string(manifest))
	awaitPermissions(t, user.Config(), "")
	run := func() *testenv.Process {
		return c.RunProgram(user, program, "--steer", "--leader-elect-resource-namespace=kubeplan",
			"--metrics-bind-address=0", "--health-probe-bind-address=0")
	}

	// These installations have to come first, since no other one may steer their namespace.
	t.Run("the manual, with Roles only", func(t *testing.T) { testManual(t, c, program) })
	t.Run("one of two namespaces is gone", func(t *testing.T) { testNamespaceIsGone(t, c, program) })

	vault := steeredSets(t, c, "{updateLast: active=true}", 3, "vault")[0]
	labelPod(t, c, "vault-2", `{"active":"true"}`)
	zones := steeredSets(t, c, "{group: zone, maxUnavailable: 2, hold: busy}", 3, "zone-c", "zone-a", "zone-b")
	history := watchPods(t, c, "zone-")
	for _, zone := range zones {
		setImage(t, c, zone, "slow:2")
	}

	t.Run("a dry run", func(t *testing.T) {
		var hasLogged atomic.Bool
		mgr := emptyManager(t, user.Config(), func(options *ctrl.Options) {
			options.Logger = funcr.New(func(_, line string) {
				hasLogged.CompareAndSwap(false, strings.Contains(line, "would delete Pod zone-a-1"))
			}, funcr.Options{})
		})
		if err := controllers.AddToManager(mgr, controllers.Options{Steer: true, DryRun: true}); err != nil {
			t.Fatal(err)
		}
		stop := c.Run(mgr)
		testenv.Eventually(t, func() string {
			if !hasLogged.Load() {
				return "the dry run has not logged the deletions"
			}
			return ""
		})
		stop()
		if missing := lacksImages(t, c, "zone-a", "server:1", "server:1", "server:1"); missing != "" {
			t.Error(missing)
		}
	})

	t.Run("three zones, and a program that is killed", func(t *testing.T) {
		labelPod(t, c, "zone-c-0", `{"busy":"yes"}`) // so that the update cannot end before the program
		first := run()
		history.awaitDeletions(t, 4)
		first.Stop(syscall.SIGKILL)
		labelPod(t, c, "zone-c-0", `{"busy":null}`)
		run()
		for _, zone := range zones {
			updated(t, c, zone, "slow:2")
		}
		history.expect(t, 2, "zone-a-2 zone-a-1 zone-a-0 zone-b-2 zone-b-1 zone-b-0 zone-c-2 zone-c-1 zone-c-0")
		lease := client.ObjectKey{Namespace: "kubeplan", Name: "kubeplan-steer"}
		if err := c.Get(t.Context(), lease, &coordinationv1.Lease{}); err != nil {
			t.Error(err)
		}
	})

	t.Run("one set, and a bad template that is corrected", func(t *testing.T) {
		history := watchPods(t, c, "vault-")
		setImage(t, c, vault, "bad:2")
		testenv.Eventually(t, func() string { return lacksImages(t, c, "vault", "server:1", "bad:2", "server:1") })
		setImage(t, c, vault, "slow:2")
		updated(t, c, vault, "slow:2")
		history.expect(t, 1, "vault-1 vault-1 vault-0 vault-2")
		awaitEvent(t, c, "vault", "SteeredDelete", "delete Pod vault-2")
	})

	t.Run("a DaemonSet with a bad template, and then with held nodes", func(t *testing.T) {
		s := newFleetScene(t, c, 3, "agent", "{maxUnavailable: 2}")
		if broken, replaced := s.badRelease(time.Second / 2); broken != 2 || replaced != 0 {
			t.Errorf("the release has broken %d nodes, and the rollback has replaced %d good pods", broken, replaced)
		}
		patch(t, c, s.ds, `{"metadata":{"annotations":{"kubeplan.io/steer":"{holdNodes: '!canary'}"}}}`)
		patch(t, c, &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "node2"}}, `{"metadata":{"labels":{"canary":""}}}`)
		setImage(t, c, s.ds, "slow:2")
		s.await(1, serves("slow:2"))
		awaitEvent(t, c, "agent", "PodHeld", "!canary")
		awaitEvent(t, c, "agent", "NoMinReadySeconds", "")
		if held := s.count(serves("server:1")); held != 2 {
			t.Errorf("%d pods are held, want 2", held)
		}
	})

	t.Run("annotations that are wrong, and a hold", func(t *testing.T) {
		pair := steeredSets(t, c, "{group: pair}", 1, "pair-a", "pair-b")
		history := watchPods(t, c, "pair-")
		annotate(t, c, "{group: pair, holt: busy}", pair[1])
		setImage(t, c, pair[0], "slow:2")
		awaitEvent(t, c, "pair-a", "InvalidSteering", `of StatefulSet pair-b: unknown field "holt"`)
		annotate(t, c, "{group: pair, hold: busy}", pair[1])
		awaitEvent(t, c, "pair-b", "InvalidSteering", "hold differs")
		labelPod(t, c, "pair-a-0", `{"busy":"yes"}`)
		annotate(t, c, "{group: pair, hold: busy}", pair[0])
		awaitEvent(t, c, "pair-a", "PodHeld", "pair-a-0")
		history.expect(t, 0, "")
		labelPod(t, c, "pair-a-0", `{"busy":null}`)
		updated(t, c, pair[0], "slow:2")
	})

	t.Run("members that are written one by one, and one that is missing", func(t *testing.T) {
		const members = "members: [ring-west, ring-east]"
		const settings = members + ", updateLast: active"
		sets := steeredSets(t, c, "{"+settings+"}", 1, "ring-west")
		awaitEvent(t, c, "ring-west", "InvalidSteering", "StatefulSet ring-east is missing")
		sets = append(sets, steeredSets(t, c, "{paused: true, "+settings+"}", 1, "ring-east")...)
		history := watchPods(t, c, "ring-")
		setImage(t, c, sets[0], "slow:2")
		awaitEvent(t, c, "ring-west", "Paused", "ring-east")
		awaitEvent(t, c, "ring-west", "NoLeader", `"active" matches no pod`)
		setImage(t, c, sets[1], "slow:2")
		annotate(t, c, "{"+members+", updateLast: app=ring-west}", sets...) // a new label would cost a minute
		history.expect(t, 1, "ring-east-0 ring-west-0")
	})

	t.Run("a budget that refuses the eviction", func(t *testing.T) {
		set := steeredSets(t, c, "{evict: true}", 2, "guarded")[0]
		budget := addBudget(t, c, "guarded", 0)
		first := &pods(t, c, "guarded")[1]
		patch(t, c, first, `{"metadata":{"finalizers":["example.com/test"]}}`)
		history := watchPods(t, c, "guarded-")
		setImage(t, c, set, "slow:2")
		awaitEvent(t, c, "guarded", "EvictionBlocked", "budget guarded")
		history.expect(t, 0, "")
		patch(t, c, budget, `{"spec":{"maxUnavailable":1}}`)
		history.awaitDeletions(t, 1)
		testenv.Eventually(t, func() string { return unnoticedEviction(t.Context(), c, first) })
		patch(t, c, first, `{"metadata":{"finalizers":null}}`)
		history.expect(t, 1, "guarded-1 guarded-0")
	})

	t.Run("a broken pod that owns no claim, with whenScaled: Delete", func(t *testing.T) {
		set := c.Apply(t, `
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: store, annotations: {kubeplan.io/steer: "{}"}}
spec:
  updateStrategy: {type: OnDelete}
  persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}
  selector: {matchLabels: {app: store}}
  template:
    metadata: {labels: {app: store}}
    spec: {containers: [{name: main, image: "server:1"}]}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
`)[0].(*appsv1.StatefulSet)
		updated(t, c, set, "server:1")
		setImage(t, c, set, "bad:2")
		testenv.Eventually(t, func() string { return lacksImages(t, c, "store", "bad:2") })
		setImage(t, c, set, "server:1")
		updated(t, c, set, "server:1")
	})

	t.Run("a pod that still owns its claim with whenScaled: Retain", func(t *testing.T) {
		testCanceledScaleDown(t, c)
	})
}

// steeredSets creates StatefulSets with the annotation, and waits until their pods run.
func steeredSets(t *testing.T, c *testenv.Cluster, annotation string, replicas int, names ...string) (sets []*appsv1.StatefulSet) {
	t.Helper()
	for _, name := range names {
		sets = append(sets, c.Apply(t, fmt.Sprintf(`
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: %s, annotations: {kubeplan.io/steer: %q}}
spec:
  replicas: %d
  podManagementPolicy: Parallel
  updateStrategy: {type: OnDelete}
  selector: {matchLabels: {app: %[1]s}}
  template:
    metadata: {labels: {app: %[1]s}}
    spec: {containers: [{name: main, image: "server:1"}]}
`, name, annotation, replicas))[0].(*appsv1.StatefulSet))
	}
	for _, set := range sets {
		updated(t, c, set, "server:1")
	}
	return sets
}

// addBudget creates a PodDisruptionBudget for the ready pods of a set, and waits for its status.
func addBudget(t *testing.T, c *testenv.Cluster, set string, maxUnavailable int32) client.Object {
	t.Helper()
	budget := c.Apply(t, fmt.Sprintf(`
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: %s}
spec: {maxUnavailable: %d, selector: {matchLabels: {app: %[1]s}}}
`, set, maxUnavailable))[0]
	testenv.Eventually(t, func() string {
		stored := &policyv1.PodDisruptionBudget{}
		err := c.Get(t.Context(), client.ObjectKeyFromObject(budget), stored)
		if stored.Status.ExpectedPods == 0 || stored.Status.DisruptionsAllowed != maxUnavailable {
			return fmt.Sprintf("the budget has the status %+v (%v)", stored.Status, err)
		}
		return ""
	})
	return budget
}

// unnoticedEviction returns "" once the disruption controller has seen that a pod terminates. If
// the pod were recreated earlier, the new pod would count against the budget for two minutes.
func unnoticedEviction(ctx context.Context, c *testenv.Cluster, pod *corev1.Pod) string {
	budget := &policyv1.PodDisruptionBudget{}
	if err := c.Get(ctx, client.ObjectKey{Namespace: pod.Namespace, Name: pod.Labels["app"]}, budget); err != nil {
		return err.Error()
	}
	if _, isListed := budget.Status.DisruptedPods[pod.Name]; isListed {
		return "the budget still lists " + pod.Name
	}
	return ""
}

func annotate(t *testing.T, c *testenv.Cluster, annotation string, sets ...*appsv1.StatefulSet) {
	t.Helper()
	for _, set := range sets {
		patch(t, c, set, fmt.Sprintf(`{"metadata":{"annotations":{%q:%q}}}`, workloads.SteerAnnotation, annotation))
	}
}

func labelPod(t *testing.T, c *testenv.Cluster, name, labels string) {
	t.Helper()
	pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: name}}
	patch(t, c, pod, `{"metadata":{"labels":`+labels+`}}`)
}

// updated waits until all pods of a set run an image, and are ready.
func updated(t *testing.T, c *testenv.Cluster, set *appsv1.StatefulSet, image string) {
	t.Helper()
	testenv.Eventually(t, func() string {
		missing := lacksImages(t, c, set.Name, slices.Repeat([]string{image}, int(*set.Spec.Replicas))...)
		if missing == "" && slices.ContainsFunc(pods(t, c, set.Name), func(pod corev1.Pod) bool { return !isServing(&pod) }) {
			return "a pod of " + set.Name + " is not ready"
		}
		return missing
	})
}

func lacksImages(t *testing.T, c *testenv.Cluster, app string, want ...string) string {
	var found []string
	for _, pod := range pods(t, c, app) {
		found = append(found, pod.Spec.Containers[0].Image)
	}
	if !slices.Equal(found, want) {
		return fmt.Sprintf("the pods of %s run %v, want %v", app, found, want)
	}
	return ""
}

func isServing(pod *corev1.Pod) bool {
	return pod.DeletionTimestamp == nil && slices.ContainsFunc(pod.Status.Conditions, func(c corev1.PodCondition) bool {
		return c.Type == corev1.PodReady && c.Status == corev1.ConditionTrue
	})
}

func awaitEvent(t testing.TB, c *testenv.Cluster, set, reason, phrase string) {
	t.Helper()
	testenv.Eventually(t, func() string {
		list := &corev1.EventList{}
		if err := c.List(t.Context(), list, client.MatchingFields{"involvedObject.name": set, "reason": reason}); err != nil {
			return err.Error()
		}
		if !slices.ContainsFunc(list.Items, func(e corev1.Event) bool { return strings.Contains(e.Message, phrase) }) {
			return fmt.Sprintf("%s has no event %s with %q: %v", set, reason, phrase, list.Items)
		}
		return ""
	})
}

// podHistory is what has happened to some pods, in the order of the API server.
type podHistory struct {
	mu        sync.Mutex
	deleted   []string
	mostDown  int
	mixesSets bool // pods of two StatefulSets were down at once
}

// watchPods begins the history of the pods whose names have a prefix. They must all be ready.
func watchPods(t *testing.T, c *testenv.Cluster, prefix string) *podHistory {
	t.Helper()
	watcher, err := client.NewWithWatch(c.Config, client.Options{})
	if err != nil {
		t.Fatal(err)
	}
	list := &corev1.PodList{}
	if err := c.List(t.Context(), list); err != nil {
		t.Fatal(err)
	}
	fromNow := &client.ListOptions{Raw: &metav1.ListOptions{ResourceVersion: list.ResourceVersion}}
	changes, err := watcher.Watch(t.Context(), list, fromNow)
	if err != nil {
		t.Fatal(err)
	}
	history := &podHistory{}
	go func() {
		down := map[string]string{} // the StatefulSet of each pod that is down
		for change := range changes.ResultChan() {
			pod, isPod := change.Object.(*corev1.Pod)
			if !isPod || !strings.HasPrefix(pod.Name, prefix) {
				continue
			}
			history.mu.Lock()
			if change.Type != watch.Deleted && isServing(pod) {
				delete(down, pod.Name)
			} else {
				down[pod.Name] = pod.Labels["app"]
				for _, set := range down {
					history.mixesSets = history.mixesSets || set != pod.Labels["app"]
				}
			}
			history.mostDown = max(history.mostDown, len(down))
			isGoing := change.Type == watch.Deleted || pod.DeletionTimestamp != nil
			if id := pod.Name + "/" + string(pod.UID); isGoing && !slices.Contains(history.deleted, id) {
				history.deleted = append(history.deleted, id)
			}
			history.mu.Unlock()
		}
	}()
	return history
}

func (h *podHistory) awaitDeletions(t *testing.T, count int) {
	t.Helper()
	testenv.Eventually(t, func() string {
		h.mu.Lock()
		defer h.mu.Unlock()
		if len(h.deleted) < count {
			return fmt.Sprintf("only %v were deleted", h.deleted)
		}
		return ""
	})
}

func (h *podHistory) expect(t *testing.T, budget int, order string) {
	t.Helper()
	h.awaitDeletions(t, len(strings.Fields(order)))
	h.mu.Lock()
	defer h.mu.Unlock()
	var names []string
	for _, id := range h.deleted {
		name, _, _ := strings.Cut(id, "/")
		names = append(names, name)
	}
	if got := strings.Join(names, " "); got != order {
		t.Errorf("the pods were deleted in the order\n%s, want\n%s", got, order)
	}
	if h.mostDown > budget || h.mixesSets {
		t.Errorf("%d pods were down at once, and %d may be. In two sets at once: %v", h.mostDown, budget, h.mixesSets)
	}
}
