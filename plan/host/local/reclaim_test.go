package local_test

import (
	"errors"
	"fmt"
	"slices"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

const deletePolicy = "persistentVolumeReclaimPolicy: Delete, "

// withBoundVolume has the volume "a", with the policy Delete, and its claim "files".
func withBoundVolume(t *testing.T) *machine {
	m := newMachine(t)
	m.start(disk("a", deletePolicy), claimFor("files", "a"))
	return m
}

func (m *machine) start(manifests ...string) {
	m.apply(manifests...)
	m.run()
}

func (m *machine) reclaim() (wiped []string, err error) {
	freed, err := m.Reclaim(nil, func(volume *corev1.PersistentVolume) error {
		wiped = append(wiped, volume.Name)
		return nil
	})
	if freed != len(wiped) {
		m.t.Errorf("%d volumes are freed, and these are wiped: %v", freed, wiped)
	}
	return wiped, err
}

// Each case meets all conditions of a wipe but one.
func TestReclaimKeepsData(t *testing.T) {
	for name, change := range map[string]func(*machine){
		"the policy is Retain": func(m *machine) {
			m.apply(disk("a", "persistentVolumeReclaimPolicy: Retain"))
			m.deleteClaim("files")
		},
		"there is no policy": func(m *machine) {
			m.apply(disk("a", ""))
			m.deleteClaim("files")
		},
		"the volume is free": func(m *machine) { m.apply(disk("b", deletePolicy)) },
		"the volume is handed over": func(m *machine) {
			m.deleteClaim("files")
			m.setClaimRef("a", "default", "heir")
		},
		"the claim is of another cluster": func(m *machine) {
			m.apply(disk("b", deletePolicy+"claimRef: {namespace: default, name: old, uid: abc}"))
		},
		"the claim exists, and is not bound yet": func(m *machine) {
			m.apply(claimFor("new", ""))
			uid := get[*corev1.PersistentVolumeClaim](m, "new").UID
			m.apply(disk("b", deletePolicy+fmt.Sprintf("claimRef: {namespace: default, name: new, uid: %s}", uid)))
		},
		"a new claim names the volume": func(m *machine) {
			m.deleteClaim("files")
			m.start(claimFor("files", "a"))
		},
		"a pod uses the claim": func(m *machine) {
			m.start(podWith("web", "files"))
			m.deleteClaim("files")
		},
		"a terminating pod uses the claim": func(m *machine) {
			m.start(podWith("web", "files"))
			m.remove(get[*corev1.Pod](m, "web"), metav1.DeletePropagationBackground)
			m.deleteClaim("files")
		},
		"the claim is replaced under its pod": func(m *machine) {
			m.start(podWith("web", "files"))
			m.deleteClaim("files")
			m.start(disk("b", ""), claimFor("files", "b"))
		},
		"a pod uses a second claim of the volume": func(m *machine) {
			m.start(claimFor("twin", "a"), podWith("web", "twin"))
			m.deleteClaim("files")
			m.deleteClaim("twin")
		},
	} {
		t.Run(name, func(t *testing.T) {
			m := withBoundVolume(t)
			change(m)
			if wiped, err := m.reclaim(); wiped != nil || err != nil {
				t.Errorf("%v are wiped, with the error %v", wiped, err)
			}
		})
	}
}

func TestReclaimWipes(t *testing.T) {
	for name, change := range map[string]func(*machine){
		"without a pod": func(m *machine) { m.deleteClaim("files") },
		"beside a pod without a node": func(m *machine) {
			m.apply(podWith("web", "files"))
			m.deleteClaim("files")
		},
		"beside a finished pod": func(m *machine) {
			m.start(podWith("web", "files"))
			m.setStatus(get[*corev1.Pod](m, "web"), corev1.PodSucceeded, corev1.ConditionFalse)
			m.deleteClaim("files")
		},
		"beside a bound pod that waits for another claim": func(m *machine) {
			m.apply(podWith("web", "missing"))
			m.stepPods()
			m.deleteClaim("files")
		},
		"beside the pod of the next claim": func(m *machine) {
			m.deleteClaim("files")
			m.start(disk("b", ""), claimFor("files", "b"), podWith("web", "files"))
		},
	} {
		t.Run(name, func(t *testing.T) {
			m := withBoundVolume(t)
			change(m)
			for _, want := range [][]string{{"a"}, nil} {
				if wiped, err := m.reclaim(); !slices.Equal(wiped, want) || err != nil {
					t.Errorf("%v are wiped, with the error %v, want %v", wiped, err, want)
				}
			}
		})
	}
}

func TestReclaimWaitsForARefusedManifest(t *testing.T) {
	m := withBoundVolume(t)
	_ = m.Apply(m.now, m.parse(disk("a", "persistentVolumeReclaimPolicy: Retain, claimRef: {namespace: default, name: heir}")))
	m.deleteClaim("files")
	if wiped, err := m.reclaim(); wiped != nil || !says(err, "its last manifest was refused") {
		t.Errorf("%v are wiped, with the error %v", wiped, err)
	}
	m.apply(disk("a", deletePolicy))
	if wiped, err := m.reclaim(); len(wiped) != 1 {
		t.Errorf("after the correction, nothing is wiped (%v)", err)
	}
}

func TestReclaimSavesAroundItsWipes(t *testing.T) {
	errDisk := errors.New("the disk is busy")
	for _, tt := range []struct {
		failingCall  int
		first, again string // the calls, and the number of freed volumes
	}{
		{failingCall: 0, first: "[save a b save] 2", again: "[] 0"},
		{failingCall: 1, first: "[save] 0", again: "[save a b save] 2"},
		{failingCall: 2, first: "[save a b save] 1", again: "[save a save] 1"},
		{failingCall: 4, first: "[save a b save] 2", again: "[] 0"},
	} {
		m := withBoundVolume(t)
		m.start(disk("b", deletePolicy), claimFor("logs", "b"))
		m.deleteClaim("files")
		m.deleteClaim("logs")
		check := func(failingCall int, want string) {
			var calls []string
			call := func(name string) error {
				if calls = append(calls, name); len(calls) == failingCall {
					return errDisk
				}
				return nil
			}
			freed, err := m.Reclaim(func() error { return call("save") }, func(v *corev1.PersistentVolume) error { return call(v.Name) })
			if got := fmt.Sprint(calls, freed); got != want || errors.Is(err, errDisk) != (failingCall > 0) {
				t.Errorf("call %d fails: got %s (%v), want %s", tt.failingCall, got, err, want)
			}
		}
		check(tt.failingCall, tt.first)
		check(0, tt.again)
	}
}

func TestReclaimKeepsOnlyTheReservationOfTheManifest(t *testing.T) {
	const named = "claimRef: {namespace: default, name: files}"
	for _, specs := range [][]string{{""}, {"", ""}, {named, named}, {"", named}, {named, ""}} {
		m := newMachine(t)
		for _, spec := range specs {
			m.start(disk("a", deletePolicy+spec), claimFor("files", "a"))
		}
		m.deleteClaim("files")
		m.must(m.reclaim())
		ref := get[*corev1.PersistentVolume](m, "a").Spec.ClaimRef
		if (ref != nil) != (specs[len(specs)-1] == named) || ref != nil && ref.UID != "" {
			t.Errorf("after %q, the claimRef is %v", specs, ref)
		}
	}
}
