package controllers_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/go-logr/logr"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/controllers"
)

var (
	errQuota    = apierrors.NewForbidden(corev1.Resource("pods"), "", errors.New("exceeded quota"))
	errWebhook  = apierrors.NewInternalError(errors.New("failed calling webhook"))
	errConflict = apierrors.NewConflict(corev1.Resource("resourcequotas"), "pods", errors.New("the object has been modified"))
)

// refusedWidget is a custom resource whose pods are refused. It runs under synctest, so no test
// waits. The answer of each round replaces the time of the next one, as in a priority queue.
type refusedWidget struct {
	t          *testing.T
	reconciler *controllers.Reconciler
	client     client.Client
	widget     *widget
	refusal    error // the answer to each new pod
	start      time.Time
	retryAt    time.Time
}

// newRefusedWidget plays the first round. A StatefulSet is Parallel, so it tries its pods in turn.
func newRefusedWidget(t *testing.T, kind string, replicas int32, refusal error) *refusedWidget {
	scheme := runtime.NewScheme()
	succeed(t, clientgoscheme.AddToScheme(scheme))
	addCustomKind[int](scheme, "example.com", "Widget")
	w := &refusedWidget{t: t, widget: tenant{namespace: "default"}.widget(), refusal: refusal, start: time.Now()}
	w.widget.UID, w.widget.Spec.Replicas = "1", &replicas
	create := func(ctx context.Context, c client.WithWatch, obj client.Object, options ...client.CreateOption) error {
		if _, isPod := obj.(*corev1.Pod); isPod && w.refusal != nil {
			return w.refusal
		}
		return c.Create(ctx, obj, options...)
	}
	w.client = fake.NewClientBuilder().WithScheme(scheme).WithObjects(w.widget).WithStatusSubresource(w.widget).
		WithInterceptorFuncs(interceptor.Funcs{Create: create}).Build()

	controller := plannedAs[int](kind)
	convert := controller.Workload
	controller.Workload = func(r *widget) plan.Object {
		workload := convert(r)
		if set, isSet := workload.(*appsv1.StatefulSet); isSet {
			set.Spec.PodManagementPolicy = appsv1.ParallelPodManagement
		}
		return workload
	}
	var err error
	w.reconciler, err = controller.WithClient(w.client, w.client, w.widget)
	succeed(t, err)
	w.round()
	return w
}

// round calls Reconcile, and returns the delay that it asks for. It checks the rule of
// host.Round.Retry.
func (w *refusedWidget) round() time.Duration {
	w.t.Helper()
	request := ctrl.Request{NamespacedName: client.ObjectKeyFromObject(w.widget)}
	result, err := w.reconciler.Reconcile(ctrl.LoggerInto(w.t.Context(), logr.Discard()), request)
	delay := result.RequeueAfter
	if err != nil {
		if w.refusal == nil || !strings.Contains(err.Error(), w.refusal.Error()) {
			w.t.Fatal(err)
		}
		delay = w.reconciler.RateLimiter.When(request)
	}
	_, hasRetryAfter := apierrors.SuggestsClientDelay(w.refusal)
	if lasted := time.Since(w.start); delay == 0 || delay > lasted+5*time.Second && !hasRetryAfter {
		w.t.Fatalf("after refusals of %s, the delay is %s", lasted, delay)
	}
	w.retryAt = time.Now().Add(delay)
	return delay
}

// wait lets some time pass without events, and returns the number of retries.
func (w *refusedWidget) wait(d time.Duration) (retries int) {
	w.t.Helper()
	end := time.Now().Add(d)
	for ; !w.retryAt.After(end); retries++ {
		time.Sleep(time.Until(w.retryAt))
		w.round()
	}
	time.Sleep(time.Until(end))
	return retries
}

// However often events cause a round, the next attempt comes soon. The events do not keep the delay
// at milliseconds either.
func TestEventsDoNotRaiseTheBackoff(t *testing.T) {
	for _, test := range []struct {
		kind     string
		replicas int32
	}{{"ReplicaSet", 10}, {"StatefulSet", 1}, {"StatefulSet", 2}, {"StatefulSet", 10}} {
		for cause, refusal := range map[string]error{"quota": errQuota, "webhook": errWebhook} {
			for _, period := range []time.Duration{time.Millisecond, 700 * time.Millisecond, 11 * time.Second} {
				t.Run(fmt.Sprintf("%s of %d, %s, each %s", test.kind, test.replicas, cause, period), func(t *testing.T) {
					synctest.Test(t, func(t *testing.T) {
						w, retries := newRefusedWidget(t, test.kind, test.replicas, refusal), 0
						for range 30 {
							retries += w.wait(period)
							w.round()
						}
						retries += w.wait(time.Minute)
						if lasted := time.Since(w.start); retries > 20+int(lasted/(5*time.Second)) {
							t.Errorf("%d retries in %s", retries, lasted)
						}
					})
				})
			}
		}
	}
}

// A steady stream of events changes neither the time nor the number of the retries.
func TestEventsDoNotPostponeTheRetry(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		quiet := newRefusedWidget(t, "ReplicaSet", 1, errQuota)
		want := quiet.wait(time.Minute)

		busy, got := newRefusedWidget(t, "ReplicaSet", 1, errQuota), 0
		for range 60 {
			got += busy.wait(time.Second)
			busy.round()
		}
		gotNext, wantNext := busy.retryAt.Sub(busy.start), quiet.retryAt.Sub(quiet.start)
		if got != want || gotNext != wantNext {
			t.Errorf("%d retries, and the next after %s; without events: %d and %s", got, gotNext, want, wantNext)
		}
	})
}

func TestEventEndsTheBackoffIfThePodIsAccepted(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newRefusedWidget(t, "ReplicaSet", 1, errQuota)
		w.wait(time.Hour)
		w.refusal = nil
		w.round()
		var pods corev1.PodList
		succeed(t, w.client.List(t.Context(), &pods))
		if len(pods.Items) != 1 {
			t.Fatalf("%d pods after the event", len(pods.Items))
		}

		w.refusal, w.start = errQuota, time.Now()
		w.widget.Spec.Replicas = new(int32(2))
		w.widget.ResourceVersion = ""
		succeed(t, w.client.Patch(t.Context(), w.widget, client.Merge))
		w.round()
		if retries := w.wait(10 * time.Second); retries != 10 {
			t.Errorf("%d retries in the first 10 s of the next refusal, want 10", retries)
		}
	})
}

// The API server answers with a conflict if two clients change the usage of a quota. The retry then
// comes within milliseconds, so it is early for the backoff of the refusal.
func TestConflictsDoNotRaiseTheBackoffOfARefusal(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newRefusedWidget(t, "ReplicaSet", 1, errQuota)
		for range 30 {
			w.wait(100 * time.Millisecond)
			w.refusal = errConflict
			w.round()
			w.refusal = errQuota
		}
		w.wait(time.Minute)
	})
}

// An early round can begin a shorter backoff. That backoff doubles, although the long one has not
// ended.
func TestShortBackoffBesideALongOne(t *testing.T) {
	for name, earlier := range map[string]error{"quota": errQuota, "Retry-After": apierrors.NewTooManyRequests("busy", 3000)} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				w := newRefusedWidget(t, "ReplicaSet", 1, earlier)
				w.wait(25 * time.Minute)
				w.refusal = errWebhook
				w.round()
				if retries := w.wait(10 * time.Second); retries < 5 || retries > 11 {
					t.Errorf("%d retries in 10 s, want 5 to 11", retries)
				}
			})
		})
	}
}

// This checks only the delay that Reconcile asks for. The default queue also keeps the timer of the
// first round, so the next round would come after 10 s.
func TestEarlyRoundKeepsRetryAfter(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newRefusedWidget(t, "ReplicaSet", 1, apierrors.NewTooManyRequests("busy", 30))
		w.wait(20 * time.Second)
		if delay := w.round(); delay != 30*time.Second {
			t.Errorf("the API server asks for a delay of 30s, and the delay is %s", delay)
		}
	})
}
