package local_test

import (
	"fmt"
	"maps"
	"reflect"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/plannertest"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/host/local"
	"github.com/kubeplan/kubeplan/plan/sim/apiserver"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// roughLife also does to a host what few programs do.
type roughLife struct {
	*life
	other  apiserver.Server // a store of another branch of the history
	events []string
}

func newRoughLife(t *testing.T, kinds []workloads.Kind, seed uint64) *roughLife {
	l := &roughLife{life: newLife(&machine{Host: local.New(kinds...), t: t, now: noon}, seed)}
	l.other = l.Store
	l.Record = func(workload plan.Ref, event plan.Event) {
		l.events = append(l.events, fmt.Sprint(workload, event))
		if l.random.IntN(30) == 0 {
			l.deleteOne()
		}
	}
	return l
}

func (l *roughLife) step() {
	if l.random.IntN(4) > 0 {
		l.life.step()
		return
	}
	oneOf(l.random, l.swapStore, l.failPod, l.relabelPod, l.removeVolumes, func() { l.now = l.now.Add(-10 * time.Second) })()
}

func (l *roughLife) swapStore() {
	l.Store, l.other = l.other, l.Store
	maps.DeleteFunc(l.applied, func(_ types.UID, manifest plan.Object) bool { return !objects.IsWorkload(manifest) })
}

func (l *roughLife) failPod() {
	if all := objects.List[*corev1.Pod](&l.Store, ""); len(all) > 0 {
		l.setStatus(oneOf(l.random, all...), oneOf(l.random, corev1.PodFailed, corev1.PodRunning), corev1.ConditionFalse)
	}
}

func (l *roughLife) relabelPod() {
	if all := objects.List[*corev1.Pod](&l.Store, ""); len(all) > 0 {
		pod := oneOf(l.random, all...).DeepCopy()
		pod.Labels["app"] = oneOf(l.random, "pool", "agent", "none")
		l.must(l.Store.Update(pod))
	}
}

// Without volumes, the claims come from the index.
func (l *roughLife) removeVolumes() {
	for _, volume := range l.Store.List("PersistentVolume", "") {
		l.remove(volume, metav1.DeletePropagationBackground)
	}
}

func TestSkippedPlansChangeNothing(t *testing.T) {
	for _, seed := range plannertest.Seeds(10) {
		skipping, thorough := newRoughLife(t, workloads.All(), seed), newRoughLife(t, planningEverything(), seed)
		for step := range 80 {
			skipping.step()
			thorough.Untidy()
			thorough.step()
			want := []any{thorough.Store.Version(), thorough.wake, thorough.events}
			if got := []any{skipping.Store.Version(), skipping.wake, skipping.events}; !reflect.DeepEqual(want, got) {
				t.Fatalf("seed %d, step %d: %s", seed, step, cmp.Diff(want, got))
			}
		}
		if want, got := thorough.saved(), skipping.saved(); got != want {
			t.Fatalf("seed %d: %s", seed, cmp.Diff(want, got))
		}
	}
}

// Two stores can have the same version and the same UIDs.
func TestStoreIsReplacedByAnother(t *testing.T) {
	first, second := newMachine(t), newMachine(t)
	settle(t, first.Host, replicaSet("web", 0))
	second.must(nil, second.Apply(noon, replicaSet("api", 0)))
	second.must(nil, second.Apply(noon, replicaSet("api", 2)))
	if first.Store.Version() != second.Store.Version() {
		t.Fatal("the versions differ")
	}
	first.Store = second.Store
	first.Settle(noon)
	if count := len(first.Store.List("Pod", "")); count != 2 {
		t.Errorf("%d pods exist, want 2", count)
	}
}

// The store forbids such edits, but a program that makes them must not stall.
func TestObjectsThatAreEditedInPlace(t *testing.T) {
	m := newMachine(t)
	settle(t, m.Host, replicaSet("web", 1))
	pod := m.Store.List("Pod", "")[0].(*corev1.Pod)
	pod.Status.Phase = corev1.PodFailed
	m.must(m.Store.UpdateStatus(pod))
	m.Settle(noon)
	if count := len(m.Store.List("Pod", "")); count != 2 {
		t.Errorf("%d pods exist after a failure, want 2", count)
	}
	shallow := *m.Store.List("ReplicaSet", "")[0].(*appsv1.ReplicaSet)
	*shallow.Spec.Replicas = 2
	settle(t, m.Host, shallow.DeepCopy())
	if count := len(m.Store.List("Pod", "")); count != 3 {
		t.Errorf("%d pods exist after a scale-up, want 3", count)
	}
}

// A shallow copy shares its pointers, lists and maps with the stored object.
func TestShallowCopiesThatAreEdited(t *testing.T) {
	m := newMachine(t)
	settle(t, m.Host, replicaSet("web", 1))
	m.run()
	stored := func() *appsv1.ReplicaSet { return objects.List[*appsv1.ReplicaSet](&m.Store, "")[0] }

	pod := *objects.List[*corev1.Pod](&m.Store, "")[0]
	pod.Status.Conditions[0].Status = corev1.ConditionFalse
	m.must(m.Store.UpdateStatus(&pod))
	m.Settle(m.now)
	if ready := stored().Status.ReadyReplicas; ready != 0 {
		t.Errorf("%d pods count as ready, want 0", ready)
	}

	scaled := *stored()
	*scaled.Spec.Replicas = 2
	m.must(m.Store.Update(&scaled))
	m.Settle(m.now)
	if count := len(m.Store.List("Pod", "")); count != 2 {
		t.Errorf("%d pods exist after a scale-up, want 2", count)
	}

	before := stored()
	m.must(m.Store.Update(before.DeepCopy()))
	m.must(m.Store.UpdateStatus(before.DeepCopy()))
	if stored() != before {
		t.Error("an unchanged deep copy has replaced the stored object")
	}
}
