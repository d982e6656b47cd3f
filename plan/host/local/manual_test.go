package local_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// These tests follow instructions of the manual. Those about disks have Delete in each policy. They
// also leave out the safe step, to show that the data depends on it.

// administered is a machine with a database of three pods, and one disk for each.
type administered struct {
	*machine
	wiped []string
}

func newAdministered(t *testing.T) *administered {
	a := &administered{machine: newMachine(t)}
	a.step(append(threeDisks("db", "Delete"), database("default", "db:1", 3))...)
	a.wantData("db")
	return a
}

func threeDisks(set, reclaimPolicy string) (manifests []string) {
	for i := range 3 {
		claimRef := fmt.Sprintf("claimRef: {namespace: default, name: data-%s-%d}", set, i)
		manifests = append(manifests, disk(fmt.Sprint("disk-", i), claimRef+", persistentVolumeReclaimPolicy: "+reclaimPolicy))
	}
	return manifests
}

// step is the worst that can happen between two steps of a person: the program restarts, and wipes
// all disks that it may wipe.
func (a *administered) step(manifests ...string) {
	a.t.Helper()
	a.restart()
	a.start(manifests...)
	wiped, err := a.reclaim()
	a.must(nil, err)
	a.wiped = append(a.wiped, wiped...)
	a.run()
}

// wantData checks that each pod of a StatefulSet has the disk of its ordinal, and none was wiped.
func (a *administered) wantData(set string) {
	a.t.Helper()
	a.wantWiped()
	for i := range 3 {
		volumes, err := a.Volumes(get[*corev1.Pod](a.machine, fmt.Sprint(set, "-", i)))
		a.must(nil, err)
		if got := volumes["data"].Name; got != fmt.Sprint("disk-", i) {
			a.t.Errorf("the pod %s-%d has the volume %s", set, i, got)
		}
	}
}

func (a *administered) wantWiped(want ...string) {
	a.t.Helper()
	if !slices.Equal(a.wiped, want) {
		a.t.Errorf("the wiped disks are %q, want %q", a.wiped, want)
	}
}

// See "Hand a disk over" in docs/local-host.md.
func TestHandoverAfterADeletedClaim(t *testing.T) {
	handOver := func(firstPolicy string) *administered {
		a := newAdministered(t)
		a.deleteClaim("data-db-1")
		a.step()

		a.step(threeDisks("db", firstPolicy)...)
		a.remove(get[*corev1.Pod](a.machine, "db-1"), metav1.DeletePropagationBackground)
		a.step()
		a.setClaimRef("disk-1", "default", "data-db-1")
		a.step()
		a.step(threeDisks("db", "Delete")...)
		return a
	}
	handOver("Retain").wantData("db")
	handOver("Delete").wantWiped("disk-1")
}

func TestHandoverToAnotherStatefulSet(t *testing.T) {
	handOver := func(firstPolicy string) *administered {
		a := newAdministered(t)
		a.step(threeDisks("db", firstPolicy)...)
		a.remove(get[*appsv1.StatefulSet](a.machine, "db"), metav1.DeletePropagationBackground)
		a.step()
		for i := range 3 {
			a.setClaimRef(fmt.Sprint("disk-", i), "default", fmt.Sprint("data-pg-", i))
		}
		a.step(threeDisks("pg", firstPolicy)...)
		a.step(strings.Replace(database("default", "db:1", 3), "name: db", "name: pg", 1))
		a.step(threeDisks("pg", "Delete")...)
		return a
	}
	handOver("Retain").wantData("pg")
	handOver("Delete").wantWiped("disk-0", "disk-1", "disk-2")
}

// See the change of podManagementPolicy in docs/steering.md.
func TestOrphanAStatefulSet(t *testing.T) {
	recreate := func(replicas int) *administered {
		a := newAdministered(t)
		parallel := strings.Replace(database("default", "db:1", replicas), "replicas:", "podManagementPolicy: Parallel, replicas:", 1)
		a.remove(get[*appsv1.StatefulSet](a.machine, "db"), metav1.DeletePropagationOrphan)
		a.step()
		a.step(parallel)
		return a
	}
	recreate(3).wantData("db")
	recreate(1).wantWiped("disk-1", "disk-2")
}

func (m *machine) wantNoPods() {
	m.t.Helper()
	if pods := m.podsInAMinute(); pods > 0 {
		m.t.Errorf("%d pods exist, want none", pods)
	}
}

func TestWorkloadWithoutAPlannerGetsNoPods(t *testing.T) {
	m := newMachine(t)
	m.apply(manifest("v1", "ReplicationController", "name: w",
		"replicas: 1, selector: {app: w}, template: {metadata: {labels: {app: w}}, spec: {"+oneContainer+"}}"))
	m.wantNoPods()
	if stored := m.Store.List("ReplicationController", ""); len(stored) != 1 {
		t.Errorf("the store has %d ReplicationControllers", len(stored))
	}
}

func TestPodsHaveNoDefaults(t *testing.T) {
	m := newMachine(t)
	m.apply(manifest("apps/v1", "Deployment", "name: w", podsOf("w", "app")))
	m.wantPods()
	if policy := m.Store.List("Pod", "")[0].(*corev1.Pod).Spec.RestartPolicy; policy != "" {
		t.Errorf("the pod has the restartPolicy %q", policy)
	}
}

// See "The local host" in docs/guarantees-reference.md.
func TestDeleteAJobWhosePodsAreRefused(t *testing.T) {
	m := newMachine(t)
	m.apply(edited("CronJob", "image: app", `image: "app "`))
	m.wantNoPods()
	m.apply(detailed["CronJob"])
	m.wantNoPods()
	m.remove(m.Store.List("Job", "")[0], metav1.DeletePropagationBackground)
	m.wantPods()
}

// See "The local host" in docs/guarantees-reference.md.
func TestLowerThePartitionAfterARefusedTemplate(t *testing.T) {
	m := newMachine(t)
	m.apply(edited("StatefulSet", "partition: 0", "partition: 1", "image: app", `image: "app "`))
	m.wantNoPods()
	m.apply(edited("StatefulSet", "partition: 0", "partition: 1"))
	m.wantNoPods()
	m.apply(detailed["StatefulSet"])
	m.wantPods()
}

// See "The local host" in docs/upgrading.md.
func TestRemoveAllPodsOfADaemonSet(t *testing.T) {
	m := newMachineWithNode(t)
	m.apply(detailed["DaemonSet"])
	m.run()
	m.refusal(withAffinity("DaemonSet", "{matchExpressions: [{key: disk, operator: In, values: []}]}"))
	m.run()
	m.wantPods()
	m.apply(withAffinity("DaemonSet", "{matchExpressions: [{key: parked, operator: Exists}]}"))
	m.run()
	m.wantNoPods()
}
