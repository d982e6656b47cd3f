package rollout_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/sim"
)

var histories = flag.Int("histories", 25, "how many random histories with policies to run")

// Random histories with all policies at once, while caches lag and writes fail. A model that knows
// only the documentation of Policy says which pods have to exist in the end.
func TestRandomHistoriesWithPolicies(t *testing.T) {
	for seed := range uint64(*histories) {
		chance := rand.New(rand.NewPCG(seed, 1))
		pick := func(values ...int) int { return values[chance.IntN(len(values))] }
		replicas, percent := pick(1, 2, 4, 5), pick(0, 50, 75, 100)
		others := []string{"", ", podReplacementPolicy: TerminationComplete"}[pick(0, 1)]
		policy := func() string {
			return fmt.Sprintf("{abortOnDeadline: true, surgeOnDrain: true, makeRoomAfter: 2m, partition: %d%%%s}", percent, others)
		}
		surge, unavailable := pick(0, 1, 1, 2), pick(0, 1)
		s := begin(t, 4, int32(replicas), policy(), limits(surge, max(unavailable, 1-surge)))
		s.log = []string{fmt.Sprintf("seed %d: %s, maxSurge %d, maxUnavailable %d, %s", seed, s.pods(), surge, unavailable, policy())}
		stable, current, isAborted := "v1", "v1", false
		for step := range 8 {
			s.SetChaos(sim.Chaos{Conflict: 0.05, NoAnswer: 0.05, Crash: 0.01, Lag: time.Second})
			before := s.created[current]
			switch pick(0, 0, 1, 1, 2, 3, 4) {
			case 0:
				current, isAborted = fmt.Sprint([]string{"good", "bad"}[pick(0, 1)], step), false
				s.image(current, 0)
			case 1: // an autoscaler does not wait
				s.scale(int32(pick(0, 0, 1, 6)), time.Duration(pick(0, 1, 30))*time.Second)
				replicas = pick(0, 1, 2, 4, 5)
				s.scale(int32(replicas), 0)
			case 2:
				percent = pick(0, 50, 75, 100)
				s.policy(policy(), 0)
			case 3:
				current, isAborted = stable, false
				s.image(current, 0)
			case 4:
				if surge > 0 && s.count()[stable] > 0 {
					s.drain(stable)
				}
			}
			s.Advance(5 * minute)
			s.ClearFaults()
			s.Advance(15 * minute)

			if isAborted {
				s.expect("new pods of the aborted revision", fmt.Sprint(s.created[current]-before), "0")
			}
			canary := replicas - (replicas*percent+99)/100
			switch {
			case current == stable:
				canary = 0
			case strings.HasPrefix(current, "bad"):
				isAborted, canary = isAborted || canary > 0, 0
			case canary == replicas && replicas > 0:
				stable, canary = current, 0
			}
			want := map[string]int{stable: replicas - canary}
			want[current] += canary
			s.has(tell(want))
		}
	}
}

// These events follow each other without a pause. As long as a partition is set, no order of events
// may promote a canary, or abort a healthy one.
func TestHastyHistoriesWithAPartition(t *testing.T) {
	for seed := range uint64(*histories) {
		chance := rand.New(rand.NewPCG(seed, 2))
		pick := func(values ...int) int { return values[chance.IntN(len(values))] }
		replicas, percent, current := pick(1, 2, 4), pick(25, 50, 100), "v1"
		others := []string{"", ", podReplacementPolicy: TerminationComplete"}[pick(0, 1)]
		policy := func() string {
			return fmt.Sprintf("{abortOnDeadline: true, surgeOnDrain: true, makeRoomAfter: 10s, partition: %d%%%s}", percent, others)
		}
		surge := pick(0, 1, 3)
		s := begin(t, 3, int32(replicas), policy(), limits(surge, max(pick(0, 1, 4), 1-surge)), func(d *appsv1.Deployment) {
			d.Spec.RevisionHistoryLimit, d.Spec.MinReadySeconds = new(int32(pick(0, 10))), int32(pick(0, 5))
		})
		s.log = []string{fmt.Sprintf("seed %d: %s, %+v, %s", seed, s.pods(), s.web().Spec.Strategy.RollingUpdate, policy())}
		s.SetChaos(sim.Chaos{Refuse: 0.03, Conflict: 0.1, NoAnswer: 0.1, Crash: 0.05, Lag: 2 * time.Second})
		cordon := func(isCordoned bool) {
			s.must(sim.Edit(s.Cluster, "", "node1", func(n *corev1.Node) { n.Spec.Unschedulable = isCordoned }))
		}
		for range 15 {
			wait := time.Duration(pick(0, 0, 1, 3, 15, 30)) * time.Second
			switch pick(0, 0, 1, 1, 1, 2, 3, 4, 5) {
			case 0:
				current = []string{"v1", "v2", "v3", "bad"}[pick(0, 1, 2, 3)]
				s.image(current, wait)
			case 1:
				replicas = pick(0, 1, 1, 2, 4, 6)
				s.scale(int32(replicas), wait)
			case 2:
				percent = pick(25, 50, 100)
				s.policy(policy(), wait)
			case 3:
				s.pause(pick(0, 0, 1) == 1, wait)
			case 4:
				cordon(pick(0, 1) == 1)
			case 5:
				if pods := sim.List[*corev1.Pod](s.Cluster, "default"); len(pods) > 0 {
					s.must(s.Delete(plan.RefTo(pods[chance.IntN(len(pods))]), metav1.DeleteOptions{}))
				}
			}
		}
		cordon(false)
		s.ClearFaults()
		s.pause(false, 30*minute)
		want := map[string]int{"v1": replicas}
		if canary := replicas - (replicas*percent+99)/100; current != "bad" {
			want["v1"] -= canary
			want[current] += canary
		}
		s.has(tell(want))
	}
}

// The policies come in any combination, and the first revision may be broken.
func TestPromisesInRandomHistories(t *testing.T) {
	for seed := range uint64(*histories) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			h := drawHistory(seed)
			h.begin(t, []string{goodImage, missingImage, refusedPods}[h.pick(0, 0, 0, 0, 1, 2)])
			for range 8 {
				h.failOnce(h.pick(0, 1))
				h.randomEvent()
				h.rest()
			}
		})
	}
}

// Random histories rarely bring four things together. So each kind of image meets each cordon, then
// each other event, and a fault in each of the first writes.
func TestPromisesInAllCombinations(t *testing.T) {
	events := map[string]func(*history){
		"scale to 0 and back": (*history).scaleToZeroAndBack,
		"scale up":            func(h *history) { h.setReplicas(4) },
		"raise the partition": func(h *history) { h.setPartitionWhileFull(100) },
	}
	for _, kind := range imageKinds {
		for _, cordoned := range []string{"none", "old", "new"} {
			for name, event := range events {
				for write := range 2 {
					t.Run(fmt.Sprintf("%s, cordon %s, %s, write %d", kind, cordoned, name, write), func(t *testing.T) {
						h := drawHistory(uint64(write))
						h.replicas, h.surge, h.unavailable, h.percent = 2, 1, 0, 50
						h.aborts, h.surges, h.lag = true, true, 1500*time.Millisecond
						h.begin(t, goodImage)
						h.setImage(h.newImage(kind), minute)
						h.cordonNodeOf(map[string]string{"old": h.stable, "new": h.current}[cordoned])
						h.rest()
						h.failOnce(write)
						event(h)
						h.rest()
					})
				}
			}
		}
	}
}
