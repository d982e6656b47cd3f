package daemonset_test

import (
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/kubeplan/kubeplan/daemonset"
	"github.com/kubeplan/kubeplan/internal/plannertest"
	"github.com/kubeplan/kubeplan/internal/plannertest/steertest"
	"github.com/kubeplan/kubeplan/plan"
)

type fleetFault struct {
	name   string
	happen func(w *fleetWorld, m *machine)
}

// fleetFaults each get a random node.
var fleetFaults = []fleetFault{
	{"a pod is evicted", func(w *fleetWorld, m *machine) { w.change(m, steertest.Delete) }},
	{"a pod crashes", func(w *fleetWorld, m *machine) { w.change(m, steertest.Crash) }},
	{"a pod crashes for two minutes", func(w *fleetWorld, m *machine) {
		for range 24 {
			w.change(m, steertest.Crash)
			w.runFor(5 * time.Second)
		}
	}},
	{"a pod fails its probe", func(w *fleetWorld, m *machine) { w.failProbes(true, m) }},
	{"all probes fail", func(w *fleetWorld, _ *machine) { w.failProbes(true, w.machines...) }},
	{"all probes pass", func(w *fleetWorld, _ *machine) { w.failProbes(false, w.machines...) }},
	{"a node is unreachable", func(w *fleetWorld, m *machine) { m.setReady(corev1.ConditionUnknown, w.Now) }},
	{"a node is not ready", func(w *fleetWorld, m *machine) { m.setReady(corev1.ConditionFalse, w.Now) }},
	{"a node recovers", func(w *fleetWorld, m *machine) { m.setReady(corev1.ConditionTrue, w.Now) }},
	{"a node is tainted", func(_ *fleetWorld, m *machine) { reserved(m.node) }},
	{"a node is held", func(_ *fleetWorld, m *machine) { m.Hold = "busy" }},
	{"a node is drained", func(_ *fleetWorld, m *machine) { m.NodeFacts = daemonset.NodeFacts{OutOfService: true} }},
	{"a node joins", func(w *fleetWorld, _ *machine) { w.join() }},
	{"a node leaves, and another joins", func(w *fleetWorld, m *machine) {
		w.machines = slices.DeleteFunc(w.machines, func(other *machine) bool { return other == m })
		w.join()
	}},
	{"the cache stands still", func(w *fleetWorld, _ *machine) { w.staleUntil = w.Now.Add(time.Minute) }},
	{"the host restarts, and compares its cache with the pods", func(w *fleetWorld, _ *machine) {
		w.deleted = map[types.UID]bool{}
		for _, m := range w.machines {
			if m.cached.Pod != nil {
				w.deleted[m.cached.UID] = m.pod == nil || m.pod.UID != m.cached.UID || m.pod.DeletionTimestamp != nil
			}
		}
	}},
	{"a rollback", func(w *fleetWorld, _ *machine) { w.release(firstRelease) }},
	{"a pause of one minute", func(w *fleetWorld, _ *machine) {
		w.Pause = "a freeze"
		w.runFor(time.Minute)
		w.Pause = ""
	}},
	{"a kubelet restarts", func(w *fleetWorld, m *machine) { w.change(m, steertest.RestartKubelet) }},
	{"a node loses its power", (*fleetWorld).cutPower},
	{"a node has no power for 12 minutes", func(w *fleetWorld, m *machine) {
		w.cutPower(m)
		w.runFor(12 * time.Minute)
		m.setReady(corev1.ConditionTrue, w.Now)
	}},
	{"a pod loses its ConfigMap, and its node reboots", func(w *fleetWorld, m *machine) {
		if m.pod != nil {
			m.pod.LacksConfig = true
		}
		w.cutPower(m)
		w.runFor(time.Minute)
		m.setReady(corev1.ConditionTrue, w.Now)
	}},
}

func (w *fleetWorld) cutPower(m *machine) {
	m.isOff = true
	m.setReady(corev1.ConditionUnknown, w.Now)
}

var reserved = tainted("reserved", corev1.TaintEffectNoSchedule)

func toleratingAll(ds *appsv1.DaemonSet) {
	ds.Spec.Template.Spec.Tolerations = []corev1.Toleration{{Operator: corev1.TolerationOpExists}}
}

func oneOf[T any](random *rand.Rand, values ...T) T { return values[random.IntN(len(values))] }

// playFleet plays releases with faults, lets them come to rest, and then repairs the nodes and the
// template. It returns the guarantees that are broken.
func playFleet(_ *testing.T, seed uint64, steer steerFunc) plannertest.Violations {
	random := rand.New(rand.NewPCG(seed, 0))
	first := oneOf(random, firstRelease, firstRelease, steertest.Initializes, steertest.StartsLate, steertest.HookHangs)
	releases := slices.Concat(steertest.Releases, []steertest.Release{steertest.Good, killsNode})
	w := newFleetWorld(6, first, steer, oneOf(random, toleratingAll, minReady(0), minReady(30)))
	w.MaxUnavailable, w.IgnoreDownNodes = intstr.FromInt(random.IntN(4)), oneOf(random, false, true)
	w.needsPod = random.IntN(8) == 0
	w.kubelet = steertest.Kubelets[seed%uint64(len(steertest.Kubelets))]
	w.note("history %d, tolerates all taints: %v, nodes need the pod: %v, kubelets: %+v", seed, w.toleratesAll(), w.needsPod, w.kubelet)
	for _, m := range w.machines {
		m.pod.AddRestarts(int32(seed % 2 * 30))
	}
	playFaults := func(count int) {
		for range count {
			fault, m := oneOf(random, fleetFaults...), oneOf(random, w.machines...)
			w.note("%s (%s)", fault.name, m.node.Name)
			fault.happen(w, m)
			w.runFor(oneOf(random, time.Second, 4*time.Second, 30*time.Second, 2*time.Minute, 11*time.Minute))
		}
	}
	playFaults(random.IntN(3))
	for range 1 + random.IntN(2) {
		w.release(oneOf(random, releases...))
		playFaults(random.IntN(6))
	}

	w.note("all nodes are in service")
	for _, m := range w.machines {
		m.OutOfService = false
	}
	asks := w.runUntil(time.Hour, func() bool {
		return w.count(w.isOutdated) == 0 || w.waitsFor(plan.WaitPerson, plan.WaitPodHeld)
	})
	w.require("SteerStallAsks", asks || w.hasNoDeadline())

	w.runFor(time.Second)
	w.release(oneOf(random, firstRelease, fixedRelease))
	w.needsPod = false
	for _, m := range w.machines {
		m.Hold = ""
		m.setReady(corev1.ConditionTrue, w.Now)
		if m.pod != nil && m.pod.Release == killsNode {
			m.pod = nil
		}
		if m.pod != nil {
			m.pod.LacksConfig = false
		}
		if !w.isOutdated(m) { // Steer has to replace the others
			w.failProbes(false, m)
		}
	}
	w.require("SteerConverges", w.runUntil(time.Hour, func() bool { return len(w.plan.Actions) == 0 }))
	return w.broken
}

// hasNoDeadline reports the stated limit of SteerStallAsks. With a limited back-off, crashing pods
// keep failing and recovering, and no object says since when a node has been held.
func (w *fleetWorld) hasNoDeadline() bool {
	return w.kubelet.MaxBackOff > 0 && w.count(func(m *machine) bool { return m.Hold != "" && w.isOutdated(m) }) > 0
}

// In this history, a rollback gives one node the revision that all other nodes still have. None of
// these pods is ready, and the next release begins with another node, which is drained.
func TestSteerAfterARollbackToFailingPods(t *testing.T) {
	w := newFleetWorld(3, steertest.HookHangs, nil, minReady(30))
	w.release(firstRelease)
	w.runFor(30 * time.Second)
	w.release(steertest.HookHangs)
	w.runFor(time.Minute)
	w.machines[2].OutOfService = true
	w.release(steertest.MissingVolume)
	w.runFor(time.Hour)
	if err := w.broken.Err(); err != nil {
		t.Error(err)
	}
	if stopped := w.count(func(m *machine) bool { return !m.pod.Runs }); stopped != 1 {
		t.Errorf("%d nodes have no running pod, want 1", stopped)
	}
}
