package main

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/kubeplan/kubeplan/plan"
)

// saveHook is a stored object that calls onSave once, when a save encodes it.
type saveHook struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata"`
}

// onSave is no field of saveHook, since the store keeps only what JSON can hold.
var onSave atomic.Pointer[func()]

func (h *saveHook) DeepCopyObject() runtime.Object {
	return &saveHook{h.TypeMeta, *h.ObjectMeta.DeepCopy()}
}

func (h *saveHook) MarshalJSON() ([]byte, error) {
	if call := onSave.Swap(nil); call != nil {
		(*call)()
	}
	return json.Marshal(metav1.PartialObjectMetadata(*h))
}

// duringNextSave calls inspect in the middle of the next save, where a host would wait for its
// database. The machine is locked then.
func duringNextSave(t *testing.T, m *machine, inspect func()) {
	hook := &saveHook{}
	hook.APIVersion, hook.Kind, hook.Name = "example.com/v1", "SaveHook", "hook"
	_, err := m.host.Store.Create(time.Now(), hook)
	must(t, err)
	onSave.Store(new(func() {
		if _, err := os.Stat(m.file + ".new"); err != nil {
			t.Errorf("the hook is encoded outside of a save: %v", err)
		}
		inspect()
	}))
	t.Cleanup(func() {
		if onSave.Swap(nil) != nil {
			t.Error("the machine has not saved")
		}
	})
}

func recreated(version string) *appsv1.Deployment {
	d := web(version)
	d.Spec.Strategy.Type = appsv1.RecreateDeploymentStrategyType
	return d
}

func startedWithFile(t *testing.T) *machine {
	m := newMachine(filepath.Join(t.TempDir(), "state.json"))
	t.Cleanup(m.stop)
	m.apply(recreated("v1"))
	awaitRollout(t, m)
	return m
}

// servedVersions asks each process that gets requests, and has not been told to stop.
func servedVersions(t *testing.T, m *machine) (versions []string) {
	m.routing.Lock()
	defer m.routing.Unlock()
	for _, p := range m.ready {
		if p.stopped.Err() == nil {
			version, _, err := get("http://" + p.address)
			must(t, err)
			versions = append(versions, version)
		}
	}
	return versions
}

func TestPodsServeUntilTheirDeletionIsSaved(t *testing.T) {
	m := startedWithFile(t)
	m.change(func() {
		must(t, m.host.Apply(time.Now(), recreated("v2")))
		duringNextSave(t, m, func() {
			for _, pod := range m.host.Store.List("Pod", "") {
				if pod.GetDeletionTimestamp() == nil {
					t.Errorf("the save lacks the deletion of %s", plan.RefTo(pod))
				}
			}
			if got := servedVersions(t, m); !slices.Equal(got, []string{"v1", "v1", "v1"}) {
				t.Errorf("during the save, the pods serve %q, want v1 three times", got)
			}
		})
	})
	awaitRollout(t, m)
	if got := servedVersions(t, m); !slices.Equal(got, []string{"v2", "v2", "v2"}) {
		t.Errorf("after the rollout, the pods serve %q, want v2 three times", got)
	}
}

func TestStopEndsTheProcessesBeforeItSaves(t *testing.T) {
	m := startedWithFile(t)
	m.change(func() {
		m.isStopping = true
		duringNextSave(t, m, func() {
			for _, p := range m.processes {
				if p.stopped.Err() == nil {
					t.Error("a process waits for the save")
				}
			}
		})
	})
}
