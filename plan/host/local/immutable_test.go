package local_test

import (
	"encoding/json"
	"os"
	"strings"
	"testing"

	batchv1 "k8s.io/api/batch/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

const adviceToDelete = "delete it with Store.Delete and the propagation policy Background"

// savedInvalid are the manifests of testdata/store-1-invalid.json.
var savedInvalid = []string{
	edited("Job", "restartPolicy: Never,", ""),
	edited("CronJob", "Limit: 4", "Limit: -4"),
	edited("StatefulSet", "Parallel", "parallel"),
}

// Commit 085fb0ed has saved the file: do not write it again.
func TestSavedInvalidWorkloadsAreCorrected(t *testing.T) {
	m := newMachine(t)
	file, err := os.ReadFile("testdata/store-1-invalid.json")
	m.must(nil, err)
	m.must(nil, json.Unmarshal(file, &m.Store))
	m.apply(savedInvalid...)
	if m.saved() != strings.TrimSpace(string(file)) {
		t.Fatalf("the store differs from the file: %s", m.saved())
	}

	pods := 0
	wantMorePods := func(kind string) {
		before := pods
		if pods = m.podsInAMinute(); pods <= before {
			t.Errorf("the corrected %s has no pod", kind)
		}
	}
	for _, kind := range []string{"Job", "StatefulSet"} {
		if err := m.refusal(detailed[kind]); !says(err, adviceToDelete) {
			t.Error(err)
		}
		m.remove(m.read(detailed[kind]), metav1.DeletePropagationBackground)
		m.apply(detailed[kind])
		wantMorePods(kind)
	}
	m.apply(detailed["CronJob"])
	blocking := get[*batchv1.CronJob](m, "w").Status.Active[0]
	m.remove(get[*batchv1.Job](m, blocking.Name), metav1.DeletePropagationBackground)
	wantMorePods("CronJob")
}

func TestAdviceForAFileThatWasCutOff(t *testing.T) {
	m := newMachine(t)
	m.apply(edited("StatefulSet", oneContainer, "", withClaims+",", ""))
	m.run()
	if err := m.refusal(detailed["StatefulSet"]); !says(err, "containers: Required") || !says(err, adviceToDelete) {
		t.Error(err)
	}
	m.remove(m.read(detailed["StatefulSet"]), metav1.DeletePropagationBackground)
	m.apply(detailed["StatefulSet"])
	m.wantPods()
}

func TestNoAdviceDeletesPodsOrClaims(t *testing.T) {
	for name, c := range map[string]struct {
		kind      string
		mistake   []string
		losesPods bool
	}{
		"a Job has pods":            {kind: "Job", mistake: []string{"Never", "Always"}},
		"its ReplicaSet has pods":   {kind: "Deployment", mistake: []string{"app: w", "pod-template-hash: w"}},
		"a StatefulSet has pods":    {kind: "StatefulSet", mistake: []string{"Parallel", "parallel"}},
		"a StatefulSet owns claims": {kind: "StatefulSet", mistake: []string{"Parallel", "parallel"}, losesPods: true},
	} {
		t.Run(name, func(t *testing.T) {
			m := newMachine(t)
			m.apply(detailed[c.kind])
			m.wantPods()
			// This happens if a program removes the wrapper that has corrected the mistake.
			invalid := m.read(edited(c.kind, c.mistake...))
			invalid.SetUID(m.Store.List(c.kind, "")[0].GetUID())
			m.must(nil, m.Store.Load(invalid))
			if c.losesPods {
				m.remove(m.Store.List("Pod", "")[0], metav1.DeletePropagationBackground)
			}

			err := m.refusal(detailed[c.kind])
			if !says(err, "under another name") || strings.Contains(strings.ToLower(err.Error()), "delete") {
				t.Error(err)
			}
			before := m.podsInAMinute()
			m.apply(edited(c.kind, "name: w", "name: next"))
			if after := m.podsInAMinute(); after <= before {
				t.Errorf("%d pods exist after the advice, and %d before", after, before)
			}
		})
	}
}

// After a deletion, the renamed claim template would give the pods empty volumes.
func TestAdviceKeepsAWorkloadThatAnEditCorrects(t *testing.T) {
	m := newMachine(t)
	m.must(m.Store.Create(m.now, m.read(edited("StatefulSet", "Retain", "retain"))))
	err := m.refusal(edited("StatefulSet", "name: data", "name: files"))
	if !says(err, "whenScaled") || !says(err, "undo the change of spec.volumeClaimTemplates") {
		t.Error(err)
	}
	m.apply(detailed["StatefulSet"])
	m.wantPods()
}

func TestOtherRefusalsHaveNoAdvice(t *testing.T) {
	for stored, refused := range map[string]string{
		detailed["StatefulSet"]:                   edited("StatefulSet", "peers", "others"),
		edited("StatefulSet", "Retain", "retain"): edited("StatefulSet", "image: app", ""),
	} {
		m := newMachine(t)
		m.must(m.Store.Create(m.now, m.read(stored)))
		_, want := m.Store.Update(m.read(refused))
		if got := m.refusal(refused); got.Error() != want.Error() {
			t.Errorf("got the error %v, want %v", got, want)
		}
	}
}
