package main

import (
	"log"
	"sync"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/host/local"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// machine is a host: it keeps the objects, carries out plans, and runs the pods.
type machine struct {
	mu        sync.Mutex
	host      *local.Host
	timer     *time.Timer
	processes map[types.UID]*process // by pod
	running   sync.WaitGroup
	file      string // keeps the store, unless it is empty
	saved     string // the version of the store in the file
}

func newMachine(file string) *machine {
	m := &machine{host: local.New(workloads.All()...), processes: map[types.UID]*process{}, file: file}
	check(m.restore())
	m.host.Record = func(workload plan.Ref, event plan.Event) { log.Printf("%s: %s", workload, event.Message) }
	m.timer = time.AfterFunc(time.Hour, func() { m.change(func() {}) })
	return m
}

// change changes the store. Then it runs the planners and syncs the processes, until nothing
// changes.
func (m *machine) change(change func()) {
	m.mu.Lock()
	defer m.mu.Unlock()
	change()
	for version := ""; version != m.host.Store.Version(); m.syncPods() {
		// Without the timer, no CronJob would run and no deadline would pass.
		if wake := m.host.Settle(time.Now()); !wake.IsZero() {
			m.timer.Reset(time.Until(wake))
		}
		version = m.host.Store.Version()
		check(m.save())
	}
}

// apply creates or replaces workloads.
func (m *machine) apply(objects ...plan.Object) {
	m.change(func() {
		for _, obj := range objects {
			check(m.host.Apply(time.Now(), obj))
		}
	})
}

// shutDown deletes the workloads. The deletion cascades to the pods, and so to the processes.
func (m *machine) shutDown() {
	// Without this policy, the pods of a deleted Job would keep running.
	withPods := metav1.DeleteOptions{PropagationPolicy: new(metav1.DeletePropagationBackground)}
	m.change(func() {
		for _, kind := range workloads.All() {
			for _, obj := range m.host.Store.List(kind.Name, "") {
				_, err := m.host.Store.Delete(time.Now(), plan.RefTo(obj), withPods)
				check(err)
			}
		}
	})
	m.running.Wait()
}
