package host_test

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/host"
)

// server is an API server that stores pods. Its cache shows them as of some earlier version.
type server struct {
	version int
	pods    map[string]*corev1.Pod
	shown   map[string]*corev1.Pod // what the cache shows
	seen    int                    // how far the cache has come

	// fail is asked about each request. If done is true, the request takes effect all the same.
	fail       func(a plan.Action) (err error, done bool)
	unreadable bool
	log        []string
}

func newServer() *server {
	s := &server{version: 100, pods: map[string]*corev1.Pod{}}
	s.catchUp()
	return s
}

func (s *server) catchUp() {
	s.seen, s.shown = s.version, map[string]*corev1.Pod{}
	for name, pod := range s.pods {
		s.shown[name] = pod
	}
}

func (s *server) Send(_ context.Context, batch []plan.Action) []host.Answer {
	var answers []host.Answer
	var names []string
	for _, a := range batch {
		names = append(names, a.Target().Name)
		obj, err := s.carryOut(a)
		answers = append(answers, host.Answer{Object: obj, Err: err})
	}
	s.log = append(s.log, fmt.Sprintf("%s %s", strings.Fields(batch[0].String())[0], strings.Join(names, " ")))
	return answers
}

func (s *server) carryOut(a plan.Action) (plan.Object, error) {
	if s.fail != nil {
		if err, done := s.fail(a); err != nil {
			if done {
				_, _ = s.store(a)
			}
			return nil, err
		}
	}
	return s.store(a)
}

func (s *server) store(a plan.Action) (plan.Object, error) {
	name := a.Target().Name
	s.version++
	switch a := a.(type) {
	case plan.Create:
		if s.pods[name] != nil {
			return nil, apierrors.NewAlreadyExists(corev1.Resource("pods"), name)
		}
		pod := a.Object.DeepCopyObject().(*corev1.Pod)
		pod.UID, pod.ResourceVersion = types.UID(fmt.Sprint("uid-", s.version)), fmt.Sprint(s.version)
		s.pods[name] = pod
		return pod, nil
	case plan.Update:
		pod := a.After.DeepCopyObject().(*corev1.Pod)
		pod.ResourceVersion = fmt.Sprint(s.version)
		s.pods[name] = pod
		return pod, nil
	case plan.Delete:
		if s.pods[name] == nil {
			return nil, apierrors.NewNotFound(corev1.Resource("pods"), name)
		}
		delete(s.pods, name)
		return nil, nil
	}
	return nil, fmt.Errorf("unexpected %v", a)
}

func (s *server) Get(_ context.Context, ref plan.Ref) (plan.Object, error) {
	s.log = append(s.log, "get "+ref.Name)
	if s.unreadable {
		return nil, errors.New("connection refused")
	}
	if pod := s.pods[ref.Name]; pod != nil {
		return pod, nil
	}
	return nil, apierrors.NewNotFound(corev1.Resource("pods"), ref.Name)
}

func (s *server) Record(event plan.Event) { s.log = append(s.log, "event "+event.Message) }

// view is the cache of the server.
type view struct{ *server }

func (v view) Get(ref plan.Ref) plan.Object {
	if pod := v.shown[ref.Name]; pod != nil {
		return pod
	}
	return nil
}
func (v view) Version(string) string { return fmt.Sprint(v.seen) }

func pod(name string) *corev1.Pod {
	return &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: name}}
}

func create(name string) plan.Action {
	return plan.Create{Object: pod(name), Events: plan.Events{
		Done: plan.Normal("SuccessfulCreate", "created %s", name), Refused: plan.Warning("FailedCreate", "%s: ", name),
	}}
}

func remove(pod *corev1.Pod) plan.Action { return plan.Delete{Object: plan.RefTo(pod)} }

func refuse(reason metav1.StatusReason, code int32, message string) error {
	return &apierrors.StatusError{ErrStatus: metav1.Status{Reason: reason, Code: code, Message: message}}
}

var quota = refuse(metav1.StatusReasonForbidden, http.StatusForbidden, "exceeded quota")

// reconcile runs one round whose plan has these actions, and returns what the server was asked for.
// "not planned" comes last if the planner was not asked.
func reconcile(t *testing.T, w *host.Workload, s *server, actions ...plan.Action) string {
	t.Helper()
	s.log = nil
	round, err := w.Reconcile(context.Background(), s, view{s}, func([]plan.Undone, any) (plan.Result, any, error) {
		return plan.Result{Actions: actions}, nil, nil
	})
	if err != nil {
		t.Fatal(err)
	}
	if !round.Planned {
		s.log = append(s.log, "not planned")
	}
	return strings.Join(s.log, "; ")
}

func expect(t *testing.T, got, want string) {
	t.Helper()
	if got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}

func undone(w *host.Workload) string {
	var list []string
	for _, u := range w.Undone {
		line := u.Action.Target().Name
		if u.Refusal != nil {
			line += ": " + u.Refusal.Message
		}
		list = append(list, line)
	}
	return strings.Join(list, "; ")
}

// The next plan is made only from a view that shows the last one's writes.
func TestViewHoldsOwnWrites(t *testing.T) {
	s, w := newServer(), &host.Workload{}
	expect(t, reconcile(t, w, s, create("a"), create("b")), "create a; event created a; create b; event created b")
	expect(t, reconcile(t, w, s), "not planned")
	s.catchUp()
	expect(t, reconcile(t, w, s, remove(s.pods["a"])), "delete a")
	expect(t, reconcile(t, w, s), "not planned")
	s.catchUp()
	expect(t, reconcile(t, w, s), "")
}

// A host that takes over waits for all that was written before.
func TestTakeover(t *testing.T) {
	s := newServer()
	s.version += 7
	w := host.New(map[string]string{"Pod": fmt.Sprint(s.version)})
	expect(t, reconcile(t, w, s, create("a")), "not planned")
	s.catchUp()
	expect(t, reconcile(t, w, s, create("a")), "create a; event created a")
}

// After a write without an answer the object is read uncached. If the write was done, the next plan
// waits for that version. Otherwise the next plan follows at once.
func TestWriteWithoutAnswer(t *testing.T) {
	noAnswers := map[string]error{
		"connection broken":  errors.New("connection reset by peer"),
		"gateway time-out":   refuse(metav1.StatusReasonTimeout, http.StatusGatewayTimeout, "timeout"),
		"server unavailable": refuse(metav1.StatusReasonServiceUnavailable, http.StatusServiceUnavailable, "shutting down"),
		"webhook broken":     refuse(metav1.StatusReasonInternalError, http.StatusInternalServerError, "failed calling webhook"),
		"storage slow":       refuse("", http.StatusInternalServerError, "etcdserver: request timed out"),
		"server busy":        refuse(metav1.StatusReasonTooManyRequests, http.StatusTooManyRequests, "too many requests"),
		"token expired":      refuse(metav1.StatusReasonUnauthorized, http.StatusUnauthorized, "Unauthorized"),
	}
	for name, noAnswer := range noAnswers {
		for _, done := range []bool{true, false} {
			t.Run(fmt.Sprintf("%s, done %v", name, done), func(t *testing.T) {
				s, w := newServer(), &host.Workload{}
				s.fail = func(plan.Action) (error, bool) { return noAnswer, done }
				failure := strings.TrimPrefix(noAnswer.Error(), ": ")
				expect(t, reconcile(t, w, s, create("a")), "create a; event a: "+failure)
				expect(t, undone(w), "a: "+failure)
				s.fail = nil
				if done {
					expect(t, reconcile(t, w, s, create("a")), "get a; not planned")
				} else {
					expect(t, reconcile(t, w, s, create("a")), "get a; create a; event created a")
				}
				expect(t, undone(w), "") // the creation was done after all
				s.catchUp()
				update := plan.Update{Before: s.pods["a"], After: s.pods["a"]}
				s.fail = func(plan.Action) (error, bool) { return noAnswer, done }
				expect(t, reconcile(t, w, s, update), "update a")
				if name == "webhook broken" {
					expect(t, undone(w), "a: "+failure)
				} else { // it is not a refusal, so planners do not continue without the object
					expect(t, undone(w), "a")
				}
				s.fail = nil
				if done {
					expect(t, reconcile(t, w, s), "get a; not planned")
				} else {
					expect(t, reconcile(t, w, s), "get a")
				}
			})
		}
	}
}

// A Server that stops at the first error returns too few answers.
func TestTooFewAnswers(t *testing.T) {
	s, w := newServer(), &host.Workload{}
	result := plan.Result{Actions: []plan.Action{create("a")}}
	round, err := w.Reconcile(context.Background(), fixed{s, nil}, view{s}, func([]plan.Undone, any) (plan.Result, any, error) { return result, nil, nil })
	if err != nil || round.Retry == 0 {
		t.Errorf("it does not try again: %v, error %v", round, err)
	}
	expect(t, reconcile(t, w, s, create("a")), "get a; create a; event created a")
}

// fixed is a server that always gives the same answers.
type fixed struct {
	*server
	answers []host.Answer
}

func (f fixed) Send(context.Context, []plan.Action) []host.Answer { return f.answers }

// custom is a type that no scheme knows.
type custom struct {
	metav1.TypeMeta
	metav1.ObjectMeta
}

func (c *custom) DeepCopyObject() runtime.Object { return c }

// Typed clients leave out the kind of a custom resource. The view is asked for the right kind all
// the same.
func TestAnswerWithoutKind(t *testing.T) {
	s, w := newServer(), &host.Workload{}
	shop := &corev1.Pod{TypeMeta: metav1.TypeMeta{APIVersion: "example.com/v1", Kind: "Shop"}, ObjectMeta: metav1.ObjectMeta{Name: "a", UID: "1"}}
	answers := []host.Answer{{Object: &custom{ObjectMeta: metav1.ObjectMeta{UID: "1", ResourceVersion: "200"}}}}
	plans := plan.Result{Actions: []plan.Action{plan.UpdateStatus{Before: shop, After: shop}}}
	if _, err := w.Reconcile(context.Background(), fixed{s, answers}, view{s}, func([]plan.Undone, any) (plan.Result, any, error) { return plans, nil, nil }); err != nil {
		t.Fatal(err)
	}
	if len(w.Await) != 1 || w.Await[0].Object != plan.RefTo(shop) {
		t.Errorf("waits for %v", w.Await)
	}
}

// As long as the API server cannot be read, nothing is planned.
func TestNothingIsKnown(t *testing.T) {
	s, w := newServer(), &host.Workload{}
	s.fail = func(plan.Action) (error, bool) { return errors.New("connection refused"), false }
	reconcile(t, w, s, create("a"))
	s.unreadable = true
	const warned = "get a; event cannot get Pod default/a: connection refused; not planned"
	expect(t, reconcile(t, w, s, create("a")), warned)
	expect(t, reconcile(t, w, s, create("a")), warned)
	s.fail, s.unreadable = nil, false
	expect(t, reconcile(t, w, s, create("a")), "get a; create a; event created a")
}

// A cache that selects pods by label never shows the others. A planner would create them again and
// again.
func TestIncompleteCache(t *testing.T) {
	s, w := newServer(), &host.Workload{}
	reconcile(t, w, s, create("a"))
	s.seen = s.version
	for range 2 {
		_, err := w.Reconcile(context.Background(), s, view{s}, func([]plan.Undone, any) (plan.Result, any, error) {
			t.Error("planned from a cache that lacks a pod")
			return plan.Result{}, nil, nil
		})
		if err == nil || !strings.Contains(err.Error(), "the cache lacks Pod default/a") {
			t.Errorf("error %v", err)
		}
	}
	delete(s.pods, "a") // by another client: now the cache is right
	expect(t, reconcile(t, w, s), "get a")
}

// An update can be the end of an object: it removes the last finalizer. The host then does not read
// the object.
func TestUpdatedObjectIsGone(t *testing.T) {
	s, w := newServer(), &host.Workload{}
	reconcile(t, w, s, create("a"))
	s.catchUp()
	expect(t, reconcile(t, w, s, plan.Update{Before: s.pods["a"], After: s.pods["a"]}), "update a")
	delete(s.pods, "a")
	s.catchUp()
	expect(t, reconcile(t, w, s), "")
}

// After a conflict the version of the other client has to be seen first. A pod that is gone already
// is deleted.
func TestConflictAndNotFound(t *testing.T) {
	s, w := newServer(), &host.Workload{}
	reconcile(t, w, s, create("a"))
	s.catchUp()
	seen := s.pods["a"]
	if _, err := s.store(plan.Update{After: seen}); err != nil { // by another client
		t.Fatal(err)
	}
	s.fail = func(a plan.Action) (error, bool) {
		return apierrors.NewConflict(corev1.Resource("pods"), a.Target().Name, errors.New("modified")), false
	}
	expect(t, reconcile(t, w, s, plan.Update{Before: seen, After: seen}), "update a")
	expect(t, undone(w), "a")
	s.fail = nil
	expect(t, reconcile(t, w, s), "get a; not planned")
	s.catchUp()
	delete(s.pods, "a") // by another client
	expect(t, reconcile(t, w, s, remove(seen)), "delete a")
	expect(t, undone(w), "")
	expect(t, reconcile(t, w, s), "not planned")
	s.catchUp()
	expect(t, reconcile(t, w, s), "")
}

// Creations start slowly and end with the first refusal. Nothing else waits for them. The refusals
// are told until a plan is carried out without one.
func TestRefusals(t *testing.T) {
	s, w := newServer(), &host.Workload{}
	reconcile(t, w, s, create("old"))
	s.catchUp()
	old := s.pods["old"]
	s.fail = func(a plan.Action) (error, bool) {
		if strings.HasPrefix(a.Target().Name, "x") {
			return quota, false
		}
		return nil, false
	}
	expect(t, reconcile(t, w, s, create("a"), create("b"), create("x1"), create("c"), create("d"), remove(old)),
		"delete old; create a; event created a; create b x1; event created b; event x1: exceeded quota")
	expect(t, undone(w), "x1: exceeded quota; c; d")
	s.catchUp()
	expect(t, reconcile(t, w, s, create("x2")), "create x2; event x2: exceeded quota")
	expect(t, undone(w), "x1: exceeded quota; x2: exceeded quota")
	expect(t, reconcile(t, w, s, create("c")), "create c; event created c")
	expect(t, undone(w), "")
}

// An orphan is adopted only by a workload that exists and is not being deleted.
func TestAdoptionNeedsLiveOwner(t *testing.T) {
	for name, owner := range map[string]*corev1.Pod{
		"gone":          nil,
		"created anew":  {ObjectMeta: metav1.ObjectMeta{Name: "owner", UID: "2"}},
		"being deleted": {ObjectMeta: metav1.ObjectMeta{Name: "owner", UID: "1", DeletionTimestamp: &metav1.Time{}}},
		"alive":         {ObjectMeta: metav1.ObjectMeta{Name: "owner", UID: "1"}},
	} {
		t.Run(name, func(t *testing.T) {
			s, w := newServer(), &host.Workload{}
			if owner != nil {
				s.pods["owner"] = owner
			}
			adopt := func(name string) plan.Action {
				return plan.Update{Before: pod(name), After: pod(name), Live: &plan.Ref{Name: "owner", UID: "1"}}
			}
			want := "get owner"
			if name == "alive" {
				want += "; update a b"
			}
			expect(t, reconcile(t, w, s, adopt("a"), adopt("b")), want)
		})
	}
}

// The delay doubles with each round that fails, and begins anew once all was done.
func TestRetry(t *testing.T) {
	s, w := newServer(), &host.Workload{}
	next := func(actions ...plan.Action) time.Duration {
		round, err := w.Reconcile(context.Background(), s, view{s}, func([]plan.Undone, any) (plan.Result, any, error) {
			return plan.Result{Actions: actions}, nil, nil
		})
		if err != nil {
			t.Fatal(err)
		}
		return round.Retry
	}
	s.fail = func(plan.Action) (error, bool) { return quota, false }
	var delays []time.Duration
	for i := range 20 {
		delays = append(delays, next(create(fmt.Sprint(i))))
	}
	if delays[0] != 5*time.Millisecond || delays[3] != 40*time.Millisecond || slices.Max(delays) != 1000*time.Second {
		t.Errorf("delays %v", delays)
	}
	// A lost answer does not wait as long as what is always refused.
	s.fail = func(a plan.Action) (error, bool) {
		if a.Target().Name == "lost" {
			return errors.New("connection reset by peer"), false
		}
		return quota, false
	}
	if delay := next(create("a"), plan.Update{Before: pod("lost"), After: pod("lost")}); delay != 5*time.Millisecond {
		t.Errorf("the delay after a lost answer is %s", delay)
	}
	s.fail = func(plan.Action) (error, bool) { return apierrors.NewTooManyRequests("busy", 7), false }
	if delay := next(create("b")); delay != 7*time.Second {
		t.Errorf("the API server asks for a delay of 7s, and the delay is %s", delay)
	}
	s.fail = nil
	if delay := next(create("a")); delay != 0 {
		t.Errorf("all was done, and the delay is %s", delay)
	}
}

// The memory of a planner goes from plan to plan. After an error the workload is not planned
// further, and nothing is forgotten.
func TestMemory(t *testing.T) {
	s, w := newServer(), &host.Workload{}
	count := func(_ []plan.Undone, memory any) (plan.Result, any, error) {
		n, _ := memory.(int)
		if n == 2 {
			return plan.Result{}, nil, errors.New("invalid")
		}
		return plan.Result{}, n + 1, nil
	}
	for range 2 {
		if _, err := w.Reconcile(context.Background(), s, view{s}, count); err != nil {
			t.Fatal(err)
		}
	}
	if _, err := w.Reconcile(context.Background(), s, view{s}, count); err == nil || w.Memory != 2 {
		t.Errorf("error %v, memory %v", err, w.Memory)
	}
}

func TestLongestBackoff(t *testing.T) {
	for kind, want := range map[string]time.Duration{"Job": time.Minute, "ReplicaSet": 1000 * time.Second} {
		s, w := newServer(), &host.Workload{Kind: kind}
		s.fail = func(plan.Action) (error, bool) { return quota, false }
		var round host.Round
		for range 30 {
			round, _ = w.Reconcile(t.Context(), s, view{s}, func([]plan.Undone, any) (plan.Result, any, error) {
				return plan.Result{Actions: []plan.Action{create("a")}}, nil, nil
			})
		}
		if round.Retry != want {
			t.Errorf("a %s is retried after %s, want %s", kind, round.Retry, want)
		}
	}
}
