package host_test

import (
	"errors"
	"fmt"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/host"
	"github.com/kubeplan/kubeplan/plan/sim"
	"github.com/kubeplan/kubeplan/plan/sim/apiserver"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// A webhook that is down causes an error after which the host rereads the object. A quota does not.
var refusalsByCause = map[string]func(plan.Ref) error{
	"quota":   apiserver.OverQuota,
	"webhook": func(plan.Ref) error { return apierrors.NewInternalError(errors.New("failed calling webhook")) },
}

// refuseAll runs a workload whose objects are all refused. It returns the time of each request,
// counted from the start.
func refuseAll(t *testing.T, crowd crowd, size int32, refusal func(plan.Ref) error, d time.Duration) (requests []time.Duration) {
	c := sim.New(sim.Options{Nodes: min(crowd.nodes, int(size))})
	for _, kind := range workloads.All() {
		c.AddHost(kind)
	}
	start := c.Now()
	c.OnNew(func(obj plan.Object) error {
		if plan.RefTo(obj).Kind != crowd.kind {
			return nil
		}
		requests = append(requests, c.Now().Sub(start))
		return refusal(plan.RefTo(obj))
	})
	if _, err := c.Create(crowd.workload(size)); err != nil {
		t.Fatal(err)
	}
	c.Advance(d)
	if len(requests) == 0 {
		t.Fatal("the workload creates nothing")
	}
	return requests
}

// If refusals have lasted for a time T, the next delay is at most T plus 5 s. And after its first
// 20 requests, a workload sends at most one refused request in 5 s.
func TestNextAttemptComesSoonButNotOften(t *testing.T) {
	const duration = time.Hour
	for name, crowd := range crowds {
		for cause, refusal := range refusalsByCause {
			for _, size := range []int32{1, 3, 10} {
				t.Run(fmt.Sprintf("%s, %s, size %d", name, cause, size), func(t *testing.T) {
					requests := refuseAll(t, crowd, size, refusal, duration)
					for i, next := range append(requests[1:], duration) {
						lasted, delay := requests[i]-requests[0], next-requests[i]
						if delay > lasted+5*time.Second {
							t.Fatalf("after refusals of %s, the next attempt takes %s", lasted, delay)
						}
						if number := i + 2; number > 20 && next < duration && delay < 5*time.Second {
							t.Fatalf("request %d comes after only %s", number, delay)
						}
					}
				})
			}
		}
	}
}

// refusedRound plans the deletion of some pods, and returns the delay after their refusal.
func refusedRound(t *testing.T, w *host.Workload, names ...string) time.Duration {
	t.Helper()
	var actions []plan.Action
	for _, name := range names {
		actions = append(actions, remove(pod(name)))
	}
	s := newServer()
	s.fail = func(plan.Action) (error, bool) { return quota, false }
	round, err := w.Reconcile(t.Context(), s, view{s}, func([]plan.Undone, any) (plan.Result, any, error) {
		return plan.Result{Actions: actions}, nil, nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return round.Retry
}

// Nearly all delays of a large workload are shortened. It still reaches the longest backoff within
// two hours, and keeps the rule for the next attempt.
func TestLargeWorkloadBacksOff(t *testing.T) {
	for _, size := range []int{100, 199, 300, 800} {
		w := &host.Workload{}
		var lasted time.Duration
		for i := 0; ; i++ {
			delay := refusedRound(t, w, fmt.Sprint(i%size))
			if delay > lasted+5*time.Second {
				t.Fatalf("%d objects: after refusals of %s, the next attempt takes %s", size, lasted, delay)
			}
			if delay == 1000*time.Second {
				break
			}
			if lasted += delay; lasted > 2*time.Hour {
				t.Fatalf("%d objects: after %s, no delay has been the longest one", size, lasted)
			}
		}
	}
}

// A hundred refusals that come in a few rounds are no series of a hundred shortened delays.
func TestRefusalsOfOneRoundAreNoSeries(t *testing.T) {
	var batches [2][]string
	for i := range 99 {
		batches[0], batches[1] = append(batches[0], fmt.Sprint("a", i)), append(batches[1], fmt.Sprint("b", i))
	}
	w := &host.Workload{}
	for lasted, i := time.Duration(0), 0; lasted < time.Hour; i++ {
		delay := refusedRound(t, w, batches[i%2]...)
		if delay > lasted+5*time.Second {
			t.Fatalf("after refusals of %s, the next attempt takes %s", lasted, delay)
		}
		lasted += delay
	}
}

// A quota answers with a conflict if two clients change its usage. The host then forgets all
// refusals, but the backoff stays. Otherwise a workload with many objects would never back off.
func TestConflictDoesNotRestartTheBackoff(t *testing.T) {
	w := &host.Workload{}
	for range 30 {
		refusedRound(t, w, "lasting")
	}
	s := newServer()
	s.fail = func(plan.Action) (error, bool) {
		return apierrors.NewConflict(corev1.Resource("resourcequotas"), "pods", errors.New("modified")), false
	}
	reconcile(t, w, s, create("a"))
	refusedRound(t, w, "lasting")
	if delay := refusedRound(t, w, "lasting"); delay != 1000*time.Second {
		t.Errorf("the delay after a conflict is %s", delay)
	}
}

// The backoff of a new refusal begins at 5 s, and doubles from there.
func TestBackoffDoublesAfterANewRefusal(t *testing.T) {
	w := &host.Workload{}
	for range 30 {
		refusedRound(t, w, "lasting")
	}
	var delays []time.Duration
	for range 3 {
		delays = append(delays, refusedRound(t, w, "lasting", "new").Round(time.Second))
	}
	expect(t, fmt.Sprint(delays), "[5s 10s 20s]")
}
