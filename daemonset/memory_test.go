package daemonset_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/daemonset"
)

// plansDeletion reports whether a plan deletes the failed pod of node n1.
func plansDeletion(t *testing.T, ds *appsv1.DaemonSet, at time.Time, memory daemonset.Memory, failed *corev1.Pod) (daemonset.Result, bool) {
	t.Helper()
	result := mustPlan(t, ds, daemonset.Observed{Now: at, Nodes: nodes("n1"), Pods: pods(failed), Revisions: history(), Memory: memory}, daemonset.Policy{})
	return result, slices.Contains(lines(result.Actions), "delete Pod default/"+failed.Name+": it has failed")
}

// The first failed pod of a node is deleted at once, the next ones 1 s, 2 s, 4 s, ... 15 min after
// the pod before. The memory may be stored as JSON.
func TestBackoff(t *testing.T) {
	var memory daemonset.Memory
	var delays []time.Duration
	at := now
	for i := range 13 {
		pod := pod("n1", failed, named(fmt.Sprint("pod-", i)))
		result, deletes := plansDeletion(t, agent(), at, memory, pod)
		if deletes != (i == 0) {
			t.Fatalf("failure %d: the pod is deleted at once: %t", i, deletes)
		}
		if i > 0 {
			delays = append(delays, result.Wake.Sub(at))
			if _, deletes := plansDeletion(t, agent(), result.Wake.Add(-1), result.Memory, pod); deletes {
				t.Errorf("failure %d: the pod is deleted too early", i)
			}
			at = result.Wake
			if result, deletes = plansDeletion(t, agent(), at, result.Memory, pod); !deletes {
				t.Fatalf("failure %d: the pod is not deleted after the delay", i)
			}
		}
		data, err := json.Marshal(result.Memory)
		if err != nil {
			t.Fatal(err)
		}
		memory = daemonset.Memory{}
		if err := json.Unmarshal(data, &memory); err != nil {
			t.Fatal(err)
		}
	}
	want := []time.Duration{1, 2, 4, 8, 16, 32, 64, 128, 256, 512, 900, 900}
	for i := range want {
		want[i] *= time.Second
	}
	if !slices.Equal(delays, want) {
		t.Errorf("delays %v, want %v", delays, want)
	}
}

func TestEndOfBackoff(t *testing.T) {
	first, _ := plansDeletion(t, agent(), now, daemonset.Memory{}, pod("n1", failed))
	next := pod("n1", failed, named("next"))
	tests := []struct {
		name    string
		ds      *appsv1.DaemonSet
		at      time.Time
		pod     *corev1.Pod
		deletes bool
	}{
		{"the next pod has to wait", agent(), now, next, false},
		{"a deletion that was not done is planned again", agent(), now, pod("n1", failed), true},
		{"an edit of the spec ends the delay", agent(func(ds *appsv1.DaemonSet) { ds.Generation++ }), now, next, true},
		{"a clock that was set back does not prolong the delay", agent(), now.Add(-time.Hour), next, true},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			if _, deletes := plansDeletion(t, test.ds, test.at, first.Memory, test.pod); deletes != test.deletes {
				t.Errorf("the pod is deleted: %t", deletes)
			}
		})
	}
	later, _ := plansDeletion(t, agent(), now.Add(31*time.Minute), first.Memory, next)
	if failure := later.Memory.Failures["n1"]; failure.Retry.Sub(failure.Deleted) != time.Second {
		t.Errorf("the delay after half an hour is %v", failure.Retry.Sub(failure.Deleted))
	}
}

// With a surge, too, a node gets no pod while a failed pod waits.
func TestBackoffWithSurge(t *testing.T) {
	ds := agent(rolling("0", "1"))
	observed := daemonset.Observed{Now: now, Nodes: nodes("n1"), Pods: pods(pod("n1", failed)), Revisions: history()}
	first := mustPlan(t, ds, observed, daemonset.Policy{})
	if got := lines(first.Actions); !slices.Equal(got, []string{"create Pod on n1", "delete Pod default/pod-n1: it has failed"}) {
		t.Errorf("%q", got)
	}
	observed.Pods, observed.Memory = pods(pod("n1", failed, named("next"))), first.Memory
	want := []string{"wait until 2026-01-02T03:04:06Z: pod next on node n1 has failed again, and is replaced after a delay"}
	if got := lines(mustPlan(t, ds, observed, daemonset.Policy{}).Actions); !slices.Equal(got, want) {
		t.Errorf("%q", got)
	}
}

// As in Kubernetes, the first failed pod of a node starts the backoff within the same plan.
func TestTwoFailedPodsOnOneNode(t *testing.T) {
	both := pods(pod("n1", failed, named("a")), pod("n1", failed, named("b")))
	observed := daemonset.Observed{Now: now, Nodes: nodes("n1"), Pods: both, Revisions: history()}
	want := []string{
		"delete Pod default/a: it has failed",
		"wait until 2026-01-02T03:04:06Z: pod b on node n1 has failed again, and is replaced after a delay",
	}
	if got := lines(mustPlan(t, agent(), observed, daemonset.Policy{}).Actions); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
