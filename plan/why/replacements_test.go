package why

import (
	"fmt"
	"strings"
	"testing"

	"github.com/kubeplan/kubeplan/internal/reasons"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/snapshot"
)

// TestLostPod: a lost pod makes a ReplicaSet stuck only if its replacement gives no hope.
func TestLostPod(t *testing.T) {
	// A pod that has been unready for its whole age was never ready.
	evicted := func(name string, age, unready float64) string {
		return podYAML(name, "n1", age, fmt.Sprintf(
			"phase: Failed, reason: Evicted, message: 'The node was low on resource: memory.', startTime: %q, %s",
			minutesAgo(age), unreadySince(unready)))
	}
	rejected := podYAML("web-a", "n1", 0.1, "phase: Failed, reason: OutOfcpu, message: 'Pod was rejected: no room'")
	starting, slow := podYAML("web-z", "n1", 0.1, "phase: Pending"), podYAML("web-z", "n1", 3, neverReady(3))
	hangs := podYAML("web-z", "n1", 10, neverReady(10))
	for name, c := range map[string]struct {
		pods   []string
		state  State
		reason Reason // empty if it does not matter
	}{
		"the replacement starts":      {[]string{evicted("web-a", 50, 0.1), starting}, OnItsWay, reasons.Evicted},
		"the replacement is slow":     {[]string{evicted("web-a", 50, 3), slow}, OnItsWay, ""},
		"one pod was rejected":        {[]string{rejected, starting}, OnItsWay, reasons.RejectedByNode},
		"two pods were ready":         {[]string{evicted("web-a", 50, 20), evicted("web-b", 20, 0.1), starting}, OnItsWay, reasons.Evicted},
		"the first loss was long ago": {[]string{evicted("web-a", 500, 400), evicted("web-b", 1, 1), starting}, OnItsWay, reasons.Evicted},
		"two pods were never ready":   {[]string{evicted("web-a", 8, 8), evicted("web-b", 4, 4), starting}, Stuck, reasons.Evicted},
		"three pods were ready": {
			[]string{evicted("web-a", 36, 24), evicted("web-b", 24, 12), evicted("web-c", 12, 0.1), starting}, Stuck, reasons.Evicted,
		},
		"the replacement hangs": {[]string{evicted("web-a", 50, 20), evicted("web-b", 20, 10), hangs}, Stuck, reasons.Evicted},
	} {
		t.Run(name, func(t *testing.T) {
			answer := explainWeb(t, "ReplicaSet", 1, c.pods)
			if answer.State != c.state || c.reason != "" && answer.Reason != c.reason {
				t.Errorf("want %s %s, got the reason %s:\n%s", c.state, c.reason, answer.Reason, answer)
			}
		})
	}
}

// TestFailedPodBehindAnother: an ordered StatefulSet replaces web-1 only once web-0 is ready.
func TestFailedPodBehindAnother(t *testing.T) {
	const message = "The node was low on resource: memory."
	for losses, want := range map[int]State{1: OnItsWay, 3: Stuck} {
		documents := []string{
			podYAML("web-0", "n1", 1, neverReady(1)),
			podYAML("web-1", "n1", 50, "phase: Failed, reason: Evicted, message: '"+message+"'"),
			// Ordinary rollouts raise this count, too.
			eventYAML("StatefulSet/web", "Normal SuccessfulCreate", "Create Pod web-0 in StatefulSet web successful", 6, 600, 1),
		}
		for i := range losses {
			ago := float64(1 + 11*i)
			ofOwnPod := strings.NewReplacer("uid: web-0", fmt.Sprint("uid: lost-", i), "web-0.Evicted", fmt.Sprint("lost-", i))
			documents = append(documents, ofOwnPod.Replace(eventYAML("Pod/web-0", "Warning Evicted", message, 1, ago, ago)))
		}
		if answer := explainWeb(t, "StatefulSet", 2, documents); answer.State != want {
			t.Errorf("web-0 was lost %d times, want %s:\n%s", losses, want, answer)
		}
	}
}

// TestFirstOrdinalIsEvictedOften: a StatefulSet reports the same event when it deletes an evicted
// pod and when it scales down.
func TestFirstOrdinalIsEvictedOften(t *testing.T) {
	documents := append(startingPods("StatefulSet", 3, "web-0"),
		ordinalCreated("web-0", 6, 0.2), ordinalCreated("web-1", 1, 4), ordinalCreated("web-2", 1, 4),
		repeatedEvent("StatefulSet/web", "Normal SuccessfulDelete", "Delete Pod web-0 in StatefulSet web successful", 5, 3.3, 0.3))
	for i, ago := range []float64{3.3, 2.5, 1.8, 1, 0.3} {
		ofOwnPod := strings.NewReplacer("uid: web-0", fmt.Sprint("uid: lost-", i), "web-0.Evicted", fmt.Sprint("lost-", i))
		event := eventYAML("Pod/web-0", "Warning Evicted", "The node was low on resource: memory.", 1, ago, ago)
		documents = append(documents, ofOwnPod.Replace(event))
	}
	if answer := answerOf(evidenceCase{objects: documents}.explain(t)); answer.State != Stuck {
		t.Error(answer)
	}
}

// TestLatestFailure: of several failed pods, the answer names the one that has failed last.
func TestLatestFailure(t *testing.T) {
	documents := []string{podYAML("web-z", "n1", 2, readyFor(1, ""))}
	for name, ago := range map[string]float64{"web-a": 30, "web-b": 2, "web-c": 10} {
		documents = append(documents, podYAML(name, "n1", 50, "phase: Failed, reason: Evicted, "+unreadySince(ago)))
	}
	answer := explainWeb(t, "ReplicaSet", 1, documents).String()
	if !strings.Contains(answer, "pod web-b failed 2m ago") || !strings.Contains(answer, "3 pods show this") {
		t.Error(answer)
	}
}

// explainWeb answers for the workload web, which gets the pods among the documents.
func explainWeb(t *testing.T, kind string, replicas int, documents []string) Answer {
	t.Helper()
	text := strings.Join(append(documents, workloadYAML(kind, replicas, "")), "\n---\n")
	saved, err := snapshot.Read([]byte(strings.ReplaceAll(text, "ReplicaSet", kind)))
	if err != nil {
		t.Fatal(err)
	}
	return Explain(snapshot.New(evidenceTime, saved.List("", "")...), plan.Ref{Kind: kind, Namespace: "shop", Name: "web"})
}
