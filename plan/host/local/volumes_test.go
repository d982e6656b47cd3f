package local_test

import (
	"maps"
	"math/rand/v2"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/plannertest"
	"github.com/kubeplan/kubeplan/plan"
)

// diskMachine follows the recipes of disks_test.go, and knows what its disks really hold.
type diskMachine struct {
	*machine
	data  map[string]types.UID // the claim whose data is on a disk
	open  map[string]types.UID // the pod whose process uses a disk
	wipes int
}

func (m *diskMachine) startPods() {
	m.Settle(m.now)
	reserved := map[string]*corev1.ObjectReference{"c": {Namespace: "east", Name: "data-db-0"}}
	m.must(nil, reclaim(m.Host, reserved, func(v *corev1.PersistentVolume) error {
		if m.open[v.Name] != "" {
			m.t.Fatalf("%s is wiped while a process uses it", v.Name)
		}
		delete(m.data, v.Name)
		m.wipes++
		return nil
	}))
	for _, pod := range objects.List[*corev1.Pod](&m.Store, "") {
		disks, ok := disksOf(m.Host, pod)
		if !ok || pod.Spec.NodeName != "" || pod.DeletionTimestamp != nil {
			continue
		}
		name, claim := disks["data"].Name, disks["data"].Spec.ClaimRef.UID
		if m.open[name] != "" || m.data[name] != "" && m.data[name] != claim {
			m.t.Fatalf("%s gets %s with the data of another claim", plan.RefTo(pod), name)
		}
		m.data[name], m.open[name] = claim, pod.UID
		bound, err := m.Store.Bind(plan.RefTo(pod), plan.Ref{Kind: "Node", Name: "one"})
		m.must(nil, err)
		m.setStatus(bound.(*corev1.Pod), corev1.PodRunning, corev1.ConditionTrue)
	}
}

func (m *diskMachine) stopPods() {
	for _, pod := range objects.List[*corev1.Pod](&m.Store, "") {
		if pod.DeletionTimestamp != nil {
			maps.DeleteFunc(m.open, func(_ string, user types.UID) bool { return user == pod.UID })
			m.must(m.Store.Delete(m.now, plan.RefTo(pod), metav1.DeleteOptions{GracePeriodSeconds: new(int64)}))
		}
	}
}

func TestRecipeForDisks(t *testing.T) {
	wipes := 0
	for _, seed := range plannertest.Seeds(15) {
		m := &diskMachine{machine: newMachine(t), data: map[string]types.UID{}, open: map[string]types.UID{}}
		random := rand.New(rand.NewPCG(seed, 0))
		apply := func() {
			m.apply(disk("a", ""), disk("b", "persistentVolumeReclaimPolicy: Delete"),
				disk("c", "claimRef: {namespace: east, name: data-db-0}"))
			m.apply(database(oneOf(random, "east", "west"), "v1", random.IntN(3)))
		}
		remove := func() {
			for _, obj := range m.Store.List(oneOf(random, "StatefulSet", "PersistentVolumeClaim", "Pod"), oneOf(random, "east", "west")) {
				m.remove(obj, oneOf[metav1.DeletionPropagation](random, "Background", "Foreground"))
			}
		}
		for range 60 {
			oneOf(random, apply, apply, remove, m.restart, m.stopPods, m.startPods, m.startPods, m.startPods)()
		}
		wipes += m.wipes

		for _, set := range m.Store.List("StatefulSet", "") {
			m.remove(set, metav1.DeletePropagationForeground)
		}
		for range 3 {
			m.stopPods()
			m.startPods()
		}
		if len(m.data) > 0 {
			t.Errorf("seed %d: these disks are never wiped: %v", seed, m.data)
		}
	}
	if wipes == 0 {
		t.Error("no disk was wiped beside a StatefulSet")
	}
}

func TestClaimStaysWhileItsPodTerminates(t *testing.T) {
	m := newMachine(t)
	m.apply(database("default", "v1", 1))
	m.run()
	m.remove(m.Store.List("StatefulSet", "")[0], metav1.DeletePropagationBackground)
	for _, want := range []int{1, 0} {
		m.Settle(m.now)
		if pods, claims := len(m.Store.List("Pod", "")), len(m.Store.List("PersistentVolumeClaim", "")); pods != want || claims != want {
			t.Errorf("%d pods and %d claims exist, want %d", pods, claims, want)
		}
		m.stepPods()
	}
}

func TestVolumeOfAUsersClaimIsNotFree(t *testing.T) {
	m := newMachine(t)
	m.apply(disk("a", ""), disk("b", ""), database("east", "v1", 1))
	m.apply(manifest("v1", "PersistentVolumeClaim", "namespace: west, name: own", oneGi+", volumeName: a"))
	m.run()
	if got := objects.List[*corev1.PersistentVolumeClaim](&m.Store, "east")[0].Spec.VolumeName; got != "b" {
		t.Errorf("the StatefulSet has the volume %q, want b", got)
	}
}
