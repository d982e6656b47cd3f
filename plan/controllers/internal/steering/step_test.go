package steering_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/controllers"
	"github.com/kubeplan/kubeplan/statefulset"
)

// readySince is fixed, because a cache and its API server are two stores. With two times, their pods
// would seem to have restarted. It is an hour before virtual time begins.
var readySince = metav1.Date(1999, time.December, 31, 23, 0, 0, 0, time.UTC)

// storeOf returns a store with the StatefulSet db, and a pod for each letter: o is old, n is new,
// L is the old leader, and - is missing.
func storeOf(letters string) client.WithWatch {
	set := &appsv1.StatefulSet{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "db", UID: "db", Generation: 1}}
	set.Spec.Replicas = new(int32(len(letters)))
	set.Spec.Selector = &metav1.LabelSelector{MatchLabels: map[string]string{"app": "db"}}
	set.Spec.Template.Labels = set.Spec.Selector.MatchLabels
	set.Spec.Template.Spec.Containers = []corev1.Container{{Name: "main", Image: "server:2"}}
	set.Spec.UpdateStrategy.Type = appsv1.OnDeleteStatefulSetStrategyType
	set.Spec.PodManagementPolicy = appsv1.ParallelPodManagement
	set.Status = appsv1.StatefulSetStatus{ObservedGeneration: 1, UpdateRevision: "n"}
	set.Status.UpdatedReplicas = int32(strings.Count(letters, "n"))
	set.Status.AvailableReplicas = int32(len(letters) - strings.Count(letters, "-"))
	store := fake.NewClientBuilder().WithObjects(set)
	for i, letter := range strings.Split(letters, "") {
		if letter == "-" {
			continue
		}
		name := fmt.Sprint("db-", i)
		pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{
			Namespace: "shop", Name: name, UID: types.UID(name),
			Labels: map[string]string{"app": "db", appsv1.StatefulSetRevisionLabel: letter},
			OwnerReferences: []metav1.OwnerReference{
				*metav1.NewControllerRef(set, appsv1.SchemeGroupVersion.WithKind("StatefulSet")),
			},
		}}
		pod.Status.Phase = corev1.PodRunning
		pod.Status.Conditions = []corev1.PodCondition{
			{Type: corev1.PodReady, Status: corev1.ConditionTrue, LastTransitionTime: readySince},
		}
		store.WithObjects(pod)
	}
	return store.Build()
}

// staleClients reads the pods of its client from another store, as from a cache that is behind.
type staleClients struct {
	live  client.WithWatch
	calls interceptor.Funcs
}

func (c staleClients) GetClient() client.Client    { return interceptor.NewClient(c.live, c.calls) }
func (c staleClients) GetAPIReader() client.Reader { return c.live }

func withCache(cached, live string) staleClients {
	list := func(ctx context.Context, _ client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
		return storeOf(cached).List(ctx, list, options...)
	}
	return staleClients{live: storeOf(live), calls: interceptor.Funcs{List: list}}
}

var heldLeader = controllers.Application{
	Namespace: "shop", StatefulSets: []string{"db"},
	Facts: func(pod *corev1.Pod) statefulset.PodFacts {
		if pod.Labels[appsv1.StatefulSetRevisionLabel] == "L" {
			return statefulset.PodFacts{Leader: true, Hold: "it leads"}
		}
		return statefulset.PodFacts{}
	},
}

func remainingPods(t *testing.T, store client.Reader) string {
	t.Helper()
	list := &corev1.PodList{}
	if err := store.List(t.Context(), list); err != nil {
		t.Fatal(err)
	}
	var ordinals []string
	for _, pod := range list.Items {
		ordinals = append(ordinals, strings.TrimPrefix(pod.Name, "db-"))
	}
	slices.Sort(ordinals)
	return strings.Join(ordinals, "")
}

func TestSteerTrustsNoCache(t *testing.T) {
	for name, test := range map[string]struct {
		cached, live    string
		remaining, held string
		done            bool
	}{
		"the cache is current":            {cached: "ooL", live: "ooL", remaining: "02"},
		"the cache lacks a deletion":      {cached: "oLo", live: "o-o", remaining: "02"},
		"the leader has moved":            {cached: "ooL", live: "oLo", remaining: "01"},
		"the turn of the leader has come": {cached: "nnL", live: "nnL", remaining: "012", held: "db-2: it leads"},
		"a follower has just gone":        {cached: "nnL", live: "-nL", remaining: "12"},
		"the cache hides the pods":        {cached: "---", live: "onn", remaining: "12"},
		"the cache lacks a bad release":   {cached: "nnn", live: "nno", remaining: "01"},
		"all pods are updated":            {cached: "nnn", live: "nnn", remaining: "012", done: true},
	} {
		clients := withCache(test.cached, test.live)
		steered, err := controllers.Steer(t.Context(), clients, heldLeader)
		held := ""
		for _, pod := range steered.Held {
			held += pod.Name + ": " + pod.Hold
		}
		if remaining := remainingPods(t, clients.live); err != nil || remaining != test.remaining || held != test.held {
			t.Errorf("%s: pods %s remain and %q is held (%v), want %s and %q", name, remaining, held, err, test.remaining, test.held)
		}
		if steered.Done != test.done || (steered.RequeueAfter > 0) == test.done {
			t.Errorf("%s: done is %v, with another call after %v", name, steered.Done, steered.RequeueAfter)
		}
	}
}

func TestSteerKeepsAPodThatHasJustBecomeTheLeader(t *testing.T) {
	clients := withCache("ooo", "ooo")
	clients.calls.Delete = func(ctx context.Context, store client.WithWatch, obj client.Object, options ...client.DeleteOption) error {
		pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: obj.GetName()}}
		promotion := client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"labels":{"controller-revision-hash":"L"}}}`))
		return errors.Join(store.Patch(ctx, pod, promotion), store.Delete(ctx, obj, options...))
	}
	steered, err := controllers.Steer(t.Context(), clients, heldLeader)
	if remaining := remainingPods(t, clients.live); err != nil || remaining != "012" {
		t.Errorf("pods %s remain (%v)", remaining, err)
	}
	if steered.Done || !steered.Plan.Empty() || len(steered.Plan.Actions) == 0 || steered.RequeueAfter == 0 {
		t.Errorf("got %+v, want a Wait and another call", steered)
	}
}

// Facts may take seconds. Each case changes a pod during the last call of Facts.
func TestSteerSeesWhatHappensDuringFacts(t *testing.T) {
	evict := func(store client.Client, pod *corev1.Pod) error { return store.Delete(t.Context(), pod) }
	replace := func(store client.Client, pod *corev1.Pod) error {
		err := evict(store, pod)
		pod.UID, pod.ResourceVersion = "another", ""
		return errors.Join(err, store.Create(t.Context(), pod))
	}
	restart := func(store client.Client, pod *corev1.Pod) error {
		pod.Status.Conditions[0].LastTransitionTime.Time = time.Now().Add(-time.Second)
		return store.Status().Update(t.Context(), pod)
	}
	label := func(store client.Client, pod *corev1.Pod) error {
		pod.Labels["backup"] = "running"
		return store.Update(t.Context(), pod)
	}
	for name, test := range map[string]struct {
		pods, changed string
		change        func(client.Client, *corev1.Pod) error
		remaining     string
	}{
		"another pod is evicted":      {pods: "ooo", changed: "db-0", change: evict, remaining: "12"},
		"another pod is replaced":     {pods: "ooo", changed: "db-0", change: replace, remaining: "012"},
		"another pod restarts":        {pods: "ooo", changed: "db-0", change: restart, remaining: "012"},
		"another pod gets a label":    {pods: "ooo", changed: "db-0", change: label, remaining: "01"},
		"the next pod gets a label":   {pods: "ooo", changed: "db-2", change: label, remaining: "012"},
		"no switchover without a pod": {pods: "nnL", changed: "db-0", change: evict, remaining: "12"},
	} {
		t.Run(name, func(t *testing.T) {
			clients, app, calls := withCache(test.pods, test.pods), heldLeader, 0
			app.Facts = func(pod *corev1.Pod) statefulset.PodFacts {
				if pod.Name == test.changed {
					if calls++; calls == 2 {
						if err := test.change(clients.live, pod.DeepCopy()); err != nil {
							t.Fatal(err)
						}
					}
				}
				return heldLeader.Facts(pod)
			}
			steered, err := controllers.Steer(t.Context(), clients, app)
			if remaining := remainingPods(t, clients.live); err != nil || remaining != test.remaining {
				t.Errorf("pods %s remain (%v), want %s", remaining, err, test.remaining)
			}
			if calls != 2 || steered.Done || len(steered.Held) > 0 {
				t.Errorf("after %d calls of Facts for the pod, got %+v", calls, steered)
			}
		})
	}
}

// db-2 and db-1 work, and db-0 is behind. All three fit into MaxUnavailable.
func TestSteerWaitsForARefusedEviction(t *testing.T) {
	clients := withCache("ooo", "ooo")
	var requests []string
	clients.calls.SubResourceCreate = func(
		_ context.Context, _ client.Client, _ string, _, body client.Object, _ ...client.SubResourceCreateOption,
	) error {
		required := body.(*policyv1.Eviction).DeleteOptions.Preconditions
		requests = append(requests, fmt.Sprintf("%s at %s", *required.UID, *required.ResourceVersion))
		return apierrors.NewTooManyRequests("the budget is used up", 0)
	}
	steered, err := controllers.Steer(t.Context(), clients, controllers.Application{
		Namespace: "shop", StatefulSets: []string{"db"}, MaxUnavailable: 3, Evict: true,
		Facts: func(pod *corev1.Pod) statefulset.PodFacts { return statefulset.PodFacts{Behind: pod.Name == "db-0"} },
	})
	if want := []string{"db-2 at 999"}; err != nil || !slices.Equal(requests, want) {
		t.Errorf("the evictions are %q (%v), want %q", requests, err, want)
	}
	if remaining := remainingPods(t, clients.live); remaining != "12" {
		t.Errorf("pods %s remain, want 12", remaining)
	}
	waitsForBudget := slices.ContainsFunc(steered.Plan.Actions, func(action plan.Action) bool {
		wait, _ := action.(plan.Wait)
		return wait.For == plan.WaitDisruptionBudget && strings.Contains(wait.Reason, "used up")
	})
	if !waitsForBudget || steered.Done || steered.RequeueAfter == 0 {
		t.Errorf("got %+v, want a Wait for the budget and another call", steered)
	}
}

func TestSteerPassesOnPauseAndVeto(t *testing.T) {
	paused, vetoed := heldLeader, heldLeader
	paused.Pause = "not now"
	vetoed.Veto = func(*corev1.Pod, []*corev1.Pod) string { return "not now" }
	for _, app := range []controllers.Application{paused, vetoed} {
		steered, err := controllers.Steer(t.Context(), withCache("ooo", "ooo"), app)
		if err != nil || steered.Done || !strings.Contains(fmt.Sprint(steered.Plan.Actions), "not now") {
			t.Errorf("got %+v (%v), want a Wait", steered, err)
		}
	}
}

func TestSteerErrors(t *testing.T) {
	refusing := withCache("ooo", "ooo")
	refusing.calls.Delete = func(context.Context, client.WithWatch, client.Object, ...client.DeleteOption) error {
		return apierrors.NewForbidden(corev1.Resource("pods"), "db-2", errors.New("no"))
	}
	db := []string{"db"}
	for want, app := range map[string]controllers.Application{
		"delete pod db-2: ":         heldLeader,
		"Namespace is empty":        {StatefulSets: db},
		"statefulSets: Required":    {Namespace: "shop"},
		"read StatefulSet shop/dbx": {Namespace: "shop", StatefulSets: []string{"db", "dbx"}},
		"maxUnavailable: Invalid":   {Namespace: "shop", StatefulSets: db, MaxUnavailable: -1},
	} {
		steered, err := controllers.Steer(t.Context(), refusing, app)
		if err == nil || !strings.Contains(err.Error(), want) || steered.Done || !steered.Plan.Empty() {
			t.Errorf("got %+v and the error %v, want %q", steered, err, want)
		}
	}
}

// Each pod is written while Facts asks about another pod, as Patroni writes its status every few
// seconds.
func TestSteerDeletesAPodThatIsWrittenOften(t *testing.T) {
	for name, test := range map[string]struct {
		cached         string
		maxUnavailable int
	}{
		"the cache is current":          {cached: "ooo"},
		"the cache expects another pod": {cached: "oon"},
		"the cache hides the pods":      {cached: "---"},
		"two pods are due":              {cached: "ooo", maxUnavailable: 2},
	} {
		clients, asked := withCache(test.cached, "ooo"), ""
		_, err := controllers.Steer(t.Context(), clients, controllers.Application{
			Namespace: "shop", StatefulSets: []string{"db"}, MaxUnavailable: test.maxUnavailable,
			Facts: func(pod *corev1.Pod) statefulset.PodFacts {
				asked = pod.Name
				for _, name := range []string{"db-0", "db-1", "db-2"} {
					other := &corev1.Pod{}
					succeed(t, clients.live.Get(t.Context(), client.ObjectKey{Namespace: "shop", Name: name}, other))
					if name != asked {
						succeed(t, clients.live.Update(t.Context(), other))
					}
				}
				return statefulset.PodFacts{}
			},
		})
		if remaining := remainingPods(t, clients.live); err != nil || remaining != "01" || asked != "db-2" {
			t.Errorf("%s: pods %s remain (%v), and Facts was last asked about %s", name, remaining, err, asked)
		}
	}
}

func TestSteerAsksAgainIfTheCacheLacksARestart(t *testing.T) {
	clients, pod := withCache("ooo", "ooo"), &corev1.Pod{}
	succeed(t, clients.live.Get(t.Context(), client.ObjectKey{Namespace: "shop", Name: "db-2"}, pod))
	pod.Status.Conditions[0].LastTransitionTime.Time = readySince.Add(time.Minute)
	succeed(t, clients.live.Status().Update(t.Context(), pod))
	_, err := controllers.Steer(t.Context(), clients, heldLeader)
	if remaining := remainingPods(t, clients.live); err != nil || remaining != "01" {
		t.Errorf("pods %s remain (%v)", remaining, err)
	}
}
