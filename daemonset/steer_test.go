package daemonset_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/kubeplan/kubeplan/daemonset"
	"github.com/kubeplan/kubeplan/internal/plannertest/steertest"
	"github.com/kubeplan/kubeplan/internal/testsize"
	"github.com/kubeplan/kubeplan/plan"
)

// fleetWithOldPods has a working, outdated pod on each node.
func fleetWithOldPods(names ...string) daemonset.Fleet {
	fleet := daemonset.Fleet{Now: now, DaemonSet: agent(onDelete), Revisions: history(), Nodes: nodes(names...)}
	fleet.DaemonSet.Status.ObservedGeneration = 1
	fleet.DaemonSet.Status.DesiredNumberScheduled = int32(len(names))
	for _, name := range names {
		fleet.Pods = append(fleet.Pods, pod(name, old))
	}
	return fleet
}

func TestSteer(t *testing.T) {
	type fleet = daemonset.Fleet
	for name, test := range map[string]struct {
		change  func(*fleet)
		deletes int
		says    string // a part of the plan or of the error
	}{
		"the default budget":  {change: func(*fleet) {}, deletes: 1, says: "pod-a"},
		"a percentage":        {change: func(f *fleet) { f.MaxUnavailable = intstr.Parse("34%") }, deletes: 2},
		"an unready pod":      {change: func(f *fleet) { unready(f.Pods[2]) }, deletes: 1, says: "pod-c"},
		"a newer pod":         {change: func(f *fleet) { createdAgo(time.Minute)(f.Pods[1]) }, deletes: 1, says: "pod-b"},
		"a failed pod":        {change: func(f *fleet) { failed(f.Pods[1]) }, says: "has finished"},
		"an old status":       {change: func(f *fleet) { f.DaemonSet.Generation++ }, says: "do not reflect"},
		"a missing revision":  {change: func(f *fleet) { f.Revisions = f.Revisions[:1] }, says: "do not reflect"},
		"a deleted DaemonSet": {change: func(f *fleet) { f.DaemonSet.DeletionTimestamp = &metav1.Time{} }, says: "being deleted"},
		"a node that joins": {deletes: 1, says: "node d has no pod", change: func(f *fleet) {
			f.Nodes = append(f.Nodes, node("d", func(n *corev1.Node) { n.CreationTimestamp.Time = now }))
		}},
		"a drain that blocks the nodes without a hold": {says: "held: draining", change: func(f *fleet) {
			facts := map[string]daemonset.NodeFacts{"b": {Hold: "draining", OutOfService: true}}
			f.Facts = func(n *corev1.Node, _ *corev1.Pod) daemonset.NodeFacts { return facts[n.Name] }
		}},
		"a pod that is not created": {says: "describe daemonset agent", change: func(f *fleet) {
			written := &metav1.Time{Time: now.Add(-time.Hour)}
			f.DaemonSet.ManagedFields = []metav1.ManagedFieldsEntry{{Subresource: "status", Time: written}}
			f.Pods = f.Pods[1:]
		}},

		"no time":           {change: func(f *fleet) { f.Now = time.Time{} }, says: "now: Required"},
		"no DaemonSet":      {change: func(f *fleet) { f.DaemonSet = nil }, says: "daemonSet: Required"},
		"no selector":       {change: func(f *fleet) { f.DaemonSet.Spec.Selector = nil }, says: "daemonSet.spec.selector"},
		"no nodes":          {change: func(f *fleet) { f.Nodes = nil }, says: "nodes: Required"},
		"a nil pod":         {change: func(f *fleet) { f.Pods[1] = nil }, says: "pods[1]: Required"},
		"RollingUpdate":     {change: func(f *fleet) { f.DaemonSet = agent() }, says: "must be OnDelete"},
		"a negative budget": {change: func(f *fleet) { f.MaxUnavailable.IntVal = -1 }, says: "maxUnavailable: Invalid"},
		"a negative time":   {change: func(f *fleet) { f.BrokenAfter = -1 }, says: "brokenAfter: Invalid"},
	} {
		input := fleetWithOldPods("a", "b", "c")
		test.change(&input)
		result, err := daemonset.Steer(input)
		got := fmt.Sprint(result.Actions, err)
		if strings.Count(got, "delete Pod") != test.deletes || !strings.Contains(got, test.says) {
			t.Errorf("%s: got %s, want %d deletions and %q", name, got, test.deletes, test.says)
		}
	}
}

func TestSteerIgnoresNodesThatWereDown(t *testing.T) {
	for name, w := range map[string]*fleetWorld{
		"without tolerations": newFleetWorld(8, firstRelease, daemonset.Steer),
		"with tolerations":    newFleetWorld(8, firstRelease, daemonset.Steer, toleratingAll),
	} {
		w.IgnoreDownNodes = true
		w.machines[0].setReady(corev1.ConditionFalse, w.Now)
		for _, m := range w.machines[1:4] {
			m.setReady(corev1.ConditionUnknown, w.Now)
		}
		w.machines[1].pod = nil
		w.change(w.machines[2], steertest.Delete)
		w.runFor(time.Minute)
		for _, release := range []steertest.Release{steertest.Good, firstRelease, steertest.NeverReady, fixedRelease} {
			w.release(release)
			w.runFor(5 * time.Minute)
			if done := w.count(w.isDone); done != 4 && release != steertest.NeverReady {
				t.Errorf("%s: release %s has reached %d of the 4 ready nodes: %v", name, release, done, w.plan.Actions)
			}
		}
	}
}

func TestSteerRollsBackPastNodesThatWereDown(t *testing.T) {
	w := newFleetWorld(4, firstRelease, daemonset.Steer, toleratingAll)
	w.IgnoreDownNodes = true
	w.release(steertest.Good)
	w.runFor(time.Hour)
	dead := w.machines[0]
	dead.setReady(corev1.ConditionFalse, w.Now)
	dead.isStuck = true
	w.change(dead, steertest.Delete)
	w.runFor(time.Second)
	w.release(firstRelease)
	w.runFor(5 * time.Minute)
	if done := w.count(w.isDone); done != 3 {
		t.Errorf("the rollback has reached %d of the 3 ready nodes: %v", done, w.plan.Actions)
	}
}

func TestSteerCountsNodesThatAnEarlierTemplateKilled(t *testing.T) {
	w := newFleetWorld(4, firstRelease, daemonset.Steer)
	w.IgnoreDownNodes = true
	for _, release := range []steertest.Release{killsNode, fixedRelease} {
		w.release(release)
		w.runFor(time.Hour)
	}
	if says := fmt.Sprint(w.plan.Actions); len(w.deleted) != 1 || !strings.Contains(says, "Repair or delete the node") {
		t.Errorf("%d pods were deleted, and the plan is %s", len(w.deleted), says)
	}
}

func TestSteerStopsNoMorePodsWithASecondBadTemplate(t *testing.T) {
	for _, first := range []steertest.Release{killsNode, steertest.Crashes} {
		w := newFleetWorld(4, firstRelease, daemonset.Steer)
		w.release(first)
		w.DaemonSet.Spec.MinReadySeconds = 600 // the first crash comes earlier
		w.runFor(20 * time.Minute)
		w.DaemonSet.Spec.MinReadySeconds = 0
		w.failProbes(true, w.machines[1:]...)
		w.runUntil(time.Hour, func() bool { return !w.lacksReadyPod(w.machines[0]) }) // between two crashes
		w.release(steertest.CannotStart)
		w.runFor(15 * time.Minute)
		left := w.count(func(m *machine) bool { return m.pod.Release == firstRelease })
		if left != 3 || !w.waitsFor(plan.WaitPerson) {
			t.Errorf("after %s, %d of the first pods are left, want 3 and a person: %v", first, left, w.plan.Actions)
		}
	}
}

func TestSteerRepairsTheNodeThatLostItsNetworkFirst(t *testing.T) {
	w := newFleetWorld(4, firstRelease, daemonset.Steer, toleratingAll)
	w.IgnoreDownNodes, w.needsPod = true, true
	for _, release := range []steertest.Release{steertest.CannotStart, steertest.NeverReady} {
		w.release(release)
		w.runFor(time.Minute)
	}
	if working := w.count(w.works); working != 3 {
		t.Errorf("%d nodes work, want 3, after %v", working, w.log)
	}
}

func TestSteerAsksWhenNoStepIsMade(t *testing.T) {
	for name, fault := range map[string]func(w *fleetWorld, minute int){
		"the new pod flaps": func(w *fleetWorld, minute int) { w.failProbes(minute%2 == 0, w.machines[0]) },
		"new nodes start slowly": func(w *fleetWorld, _ int) {
			w.join()
			w.failProbes(true, w.machines[0])
			w.failProbes(true, w.machines[3:]...)
			w.failProbes(false, w.machines[:max(0, len(w.machines)-8)]...)
		},
		"the pod is refused while the status changes": func(w *fleetWorld, _ int) {
			ds := w.DaemonSet
			written := metav1.ManagedFieldsEntry{Subresource: "status", Time: &metav1.Time{Time: w.Now.Add(-time.Minute)}}
			ds.Status.DesiredNumberScheduled, ds.ManagedFields = 3, append(ds.ManagedFields, written)
			w.steer = misreading(func(fleet *daemonset.Fleet) { fleet.Pods = fleet.Pods[1:] })
		},
	} {
		w := newFleetWorld(3, firstRelease, daemonset.Steer, minReady(120))
		w.release(steertest.Good)
		w.runFor(time.Minute)
		minute := 1
		for ; minute < 60 && !w.waitsFor(plan.WaitPerson); minute++ {
			fault(w, minute)
			w.runFor(time.Minute)
		}
		if minute != 33 {
			t.Errorf("%s: want a person in minute 33, got in minute %d: %v", name, minute, w.plan.Actions)
		}
	}
}

// The times are simulated. The nodes join one by one, so the pods are in all phases of their loops.
func TestSteerRepairTime(t *testing.T) {
	nodes := testsize.Of(20, 100)
	repair := func(steer steerFunc, namesBackOffAtOnce bool) time.Duration {
		idle := func(daemonset.Fleet) (_ plan.Result, _ error) { return }
		w := newFleetWorld(0, steertest.Crashes, idle)
		for range nodes {
			w.join()
			w.runFor(3 * time.Second)
		}
		for _, m := range w.machines {
			m.pod.NamesBackOffAtOnce = namesBackOffAtOnce
		}
		w.runFor(30 * time.Minute)
		w.steer, w.MaxUnavailable = steer, intstr.FromInt32(2)
		w.release(fixedRelease)
		start := w.Now
		if !w.runUntil(time.Hour, func() bool { return w.count(w.isDone) == nodes }) {
			t.Fatalf("the pods are not repaired: %v", w.plan.Actions)
		}
		return w.Now.Sub(start)
	}
	rolled, steered := repair(rollingUpdate, true), repair(daemonset.Steer, true)
	t.Logf("RollingUpdate repairs %d pods in %v, and steering in %v", nodes, rolled, steered)
	if steered > 3*rolled {
		t.Error("steering takes more than three times as long")
	}
	// A real kubelet names the back-off only at its next look at the pod, and steering waits for that.
	late := repair(daemonset.Steer, false)
	t.Logf("if the kubelet names the back-off late, steering takes %v", late)
	if late > 3*rolled+steertest.SyncPeriod {
		t.Error("a late report costs more than one period of the kubelet")
	}
}
