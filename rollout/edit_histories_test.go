package rollout_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/kubeplan/kubeplan/internal/plannertest"
	"github.com/kubeplan/kubeplan/plan/sim"
	"github.com/kubeplan/kubeplan/plan/sim/apiserver"
	"github.com/kubeplan/kubeplan/plan/sim/components"
)

// This file has the inequalities of the guarantees that are checked in histories. They see only the
// spec and the pods, and never what the planner records.

// playEdits checks a Deployment whenever it has come to rest.
func playEdits(t *testing.T, chance *rand.Rand, bug plannertest.Bug) *simulation {
	s := drawEditHistory(t, chance, bug, pick(chance, true, true, true, false))
	if s.partition != "0" {
		s.watchPausedCanary()
	}
	for range 3 {
		s.disturb()
		s.checkAtRest()
	}
	s.cordon("node1", false)
	s.pause(false, 20*minute)
	s.checkAtRest()
	s.checkFinalSizes()
	return s.simulation
}

// playQuota scales a Deployment up while a quota leaves little or no room for a surge.
func playQuota(t *testing.T, chance *rand.Rand, bug plannertest.Bug) *simulation {
	s := drawEditHistory(t, chance, bug, true)
	s.image("v3", 0)
	s.rest()
	replicas := *s.web().Spec.Replicas + pick[int32](chance, 1, 4, 9)
	room := pick[int32](chance, 0, 0, 1, 4)
	if s.count()["v3"] == 0 {
		room = replicas // for any maxSurge: see the limit of PartitionIsReached
	}
	s.quota(replicas + room)
	s.drawLags()
	s.scale(replicas, 0)
	s.rest()
	s.checkAtRest()
	s.checkFinalSizes()
	return s.simulation
}

// playLostImage scales a canary up that has worked, but whose image can no longer be pulled.
func playLostImage(t *testing.T, chance *rand.Rand, bug plannertest.Bug) *simulation {
	s := drawEditHistory(t, chance, bug, true)
	s.image("v3", 0)
	s.rest()
	s.log = append(s.log, "the image v3 is gone")
	s.SetImage("v3", components.Behavior{Missing: true})
	s.drawLags()
	s.scale(*s.web().Spec.Replicas+pick[int32](chance, 1, 4, 9), 0)
	s.rest()
	s.checkAtRest()
	return s.simulation
}

// playRollback scales a Deployment up while it returns from a canary to a healthy stable revision.
func playRollback(t *testing.T, chance *rand.Rand, bug plannertest.Bug) *simulation {
	s := drawEditHistory(t, chance, bug, true)
	s.image("v3", pick(chance, 15*time.Second, 5*minute))
	s.drawLags()
	s.image("v1", pick[time.Duration](chance, 3, 5, 15, 30)*time.Second)
	clear(s.created)
	s.scale(*s.web().Spec.Replicas+pick[int32](chance, 1, 4, 16), 0)
	s.rest()
	s.demand("Rollback", s.created["v1"] == total(s.created), "the new pods are %s", tell(s.created))
	return s.simulation
}

// bounds returns replicas + maxSurge, replicas - maxUnavailable, and the pods of the partition.
func (s *editHistory) bounds() (maxPods, minAvailable, kept int) {
	spec := s.web().Spec
	replicas := int(*spec.Replicas)
	surge, _ := intstr.GetScaledValueFromIntOrPercent(spec.Strategy.RollingUpdate.MaxSurge, replicas, true)
	unavailable, _ := intstr.GetScaledValueFromIntOrPercent(spec.Strategy.RollingUpdate.MaxUnavailable, replicas, false)
	kept, _ = intstr.GetScaledValueFromIntOrPercent(new(intstr.Parse(s.partition)), replicas, true)
	if surge == 0 && unavailable == 0 {
		unavailable = 1
	}
	return replicas + surge, replicas - unavailable, min(kept, replicas)
}

func (s *editHistory) checkAtRest() {
	maxPods, minAvailable, kept := s.bounds()
	count, ready := s.count(), len(s.readyPods(""))
	s.demand("ScaleDown", total(count) <= maxPods, "%d pods exist, and %d may", total(count), maxPods)
	if s.partition != "0" {
		s.demand("CanaryAvailability", ready >= minAvailable, "%d pods are ready, want %d", ready, minAvailable)
		s.demand("PartitionIsReached", count["v1"] >= kept, "v1 has %d pods, want %d", count["v1"], kept)
	}
}

// checkFinalSizes checks a Deployment that is neither paused nor drained. No order of events may
// promote a canary, or abort a healthy one.
func (s *editHistory) checkFinalSizes() {
	spec := s.web().Spec
	image := imageOf(&spec.Template.Spec)
	if strings.HasPrefix(image, "bad") {
		if !s.aborts || s.partition == "0" {
			return
		}
		image = "v1"
	}
	_, _, kept := s.bounds()
	want := map[string]int{"v1": kept}
	want[image] += int(*spec.Replicas) - kept
	s.demand("PartitionIsReached", s.pods() == tell(want), "the pods are %s, want %s", s.pods(), tell(want))
}

// watchPausedCanary checks each write of a ReplicaSet, once the status shows the pause.
func (s *editHistory) watchPausedCanary() {
	var pausedAt int64 // a generation
	s.OnWrite(func(w sim.Write) {
		switch before := w.Before.(type) {
		case *appsv1.Deployment:
			if !before.Spec.Paused {
				pausedAt = w.After.GetGeneration()
			}
		case *appsv1.ReplicaSet:
			after, exists := w.After.(*appsv1.ReplicaSet)
			if exists && *after.Spec.Replicas > *before.Spec.Replicas {
				d, image := s.web(), imageOf(&after.Spec.Template.Spec)
				isPaused := d.Spec.Paused && d.Status.ObservedGeneration >= pausedAt
				s.demand("PausedCanary", !isPaused || image == "v1", "%s grows to %d", image, *after.Spec.Replicas)
			}
		}
	})
}

// playPause pauses a working canary, and may edit it. Then each node is cordoned for a while, and
// no pod is evicted.
func playPause(t *testing.T, chance *rand.Rand, bug plannertest.Bug) *simulation {
	s := drawEditHistory(t, chance, bug, true)
	s.watchPausedCanary()
	s.drawLags()
	s.image("v3", pick(chance, 15*time.Second, 5*minute))
	next := pick(chance, "v1", "v1", "v1", "v3", "v4")
	if next != "v3" && pick(chance, true, false, false) {
		s.image("bad3", 15*time.Second)
	}
	s.pause(true, 0)
	s.image(next, 0)
	if pick(chance, true, false, false) {
		s.scale(pick[int32](chance, 3, 6, 12), 0)
	}
	s.rest()
	before := len(s.readyPods("v3"))
	for _, node := range []string{"node1", "node2"} {
		s.cordon(node, true)
		s.rest()
		s.cordon(node, false)
	}
	s.rest()
	after := len(s.readyPods("v3"))
	s.demand("PausedCanary", after >= before, "the canary has %d of %d ready pods left", after, before)
	return s.simulation
}

// playRefusedScaleUp plays the same history twice. In one of them, the last scale-up is refused.
func playRefusedScaleUp(t *testing.T, chance *rand.Rand, bug plannertest.Bug) *simulation {
	seed, hasPartition := chance.Uint64(), pick(chance, true, false)
	added, breaksTemplate := pick[int32](chance, 1, 4, 9, 16), pick(chance, true, false)
	play := func(refusals int) *editHistory {
		s := drawEditHistory(t, newChance(seed), bug, hasPartition)
		s.disturb()
		if refusals > 0 {
			s.refuse(pick(chance, 0, 0, 1), refusals)
		}
		s.SetImage("bad3", components.Behavior{Missing: true})
		s.edit(fmt.Sprintf("%d more replicas", added), 20*minute, func(d *appsv1.Deployment) {
			*d.Spec.Replicas += added
			if breaksTemplate {
				d.Spec.Template = template("bad3")
			}
		})
		return s
	}
	control, s := play(0), play(pick(chance, 1, 1, 2, 5))
	s.demand("RefusedScaleUp", len(s.readyPods("")) >= len(control.readyPods("")),
		"the pods are %s, and without the refusal %s", s.pods(), control.pods())
	return s.simulation
}

// playScaleDownAndUp plays the same history twice. In one of them, the pods of the scale-down are
// still there when the scale-up comes.
func playScaleDownAndUp(t *testing.T, chance *rand.Rand, bug plannertest.Bug) *simulation {
	seed, terminateSlowly := chance.Uint64(), pick(chance, true, false)
	before, low, high := pick[int32](chance, 8, 20), pick[int32](chance, 2, 4), pick[int32](chance, 8, 14, 20)
	play := func(gap time.Duration) *editHistory {
		s := drawEditHistory(t, newChance(seed), bug, false)
		s.SetImage("v3", components.Behavior{Ready: 10 * time.Second, Stop: 25 * time.Second})
		s.policy("{}", 0)
		s.image("v3", 0)
		s.scale(before, 20*minute)
		if terminateSlowly {
			s.policy("podReplacementPolicy: TerminationComplete", 0)
		}
		s.image("bad3", 3*minute)
		if !terminateSlowly {
			s.log = append(s.log, "the next deletions of pods are refused")
			s.Fail(sim.Fault{Host: "replicaset", Verb: "delete", Answer: apiserver.OverQuota})
		}
		s.scale(low, 15*time.Second)
		if gap > 0 {
			s.ClearFaults()
			s.Advance(gap)
		}
		s.scale(high, 5*time.Second)
		s.ClearFaults()
		s.rest()
		return s
	}
	control, s := play(20*minute), play(0)
	_, minAvailable, _ := s.bounds()
	s.demand("ScaleDownAndUp", len(s.readyPods("")) >= min(minAvailable, len(control.readyPods(""))),
		"the pods are %s, and with a later scale-up %s", s.pods(), control.pods())
	return s.simulation
}

// playSteadyFault gives a Deployment time to adjust to a fault. After that, no pod may be created.
func playSteadyFault(t *testing.T, chance *rand.Rand, bug plannertest.Bug) *simulation {
	s := drawEditHistory(t, chance, bug, pick(chance, true, true, false))
	s.disturb()
	s.drawLags()
	passMinute := s.drawSteadyFault()
	for range 25 {
		passMinute()
	}
	clear(s.created)
	for range 12 { // longer than the progress deadline, and than two back-offs of the kubelet
		passMinute()
	}
	s.demand("NoChurn", len(s.created) == 0, "pods are still created: %s", tell(s.created))
	return s.simulation
}
