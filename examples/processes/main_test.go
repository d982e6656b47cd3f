package main

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// The pods run the program of the test, and so does a host that the test kills.
func TestMain(m *testing.M) {
	if gate, isGated := strings.CutPrefix(os.Getenv("POD_VERSION"), "gate "); isGated {
		waitAtGate(gate)
	}
	if os.Getenv("POD_ROLE") != "" || os.Getenv("AS_HOST") != "" {
		main()
		return
	}
	os.Exit(m.Run())
}

// started is a machine whose processes and objects have to be gone when the test ends.
func started(t *testing.T, workload plan.Object) *machine {
	m := newMachine("")
	m.apply(workload)
	t.Cleanup(func() {
		m.shutDown()
		m.change(func() {
			for _, kind := range m.host.Store.Kinds() {
				if left := m.host.Store.List(kind, ""); len(left) > 0 {
					t.Errorf("%s is left", plan.RefTo(left[0]))
				}
			}
		})
	})
	return m
}

func await(t *testing.T, m *machine, what string, isMet func() bool) {
	t.Helper()
	for start, met := time.Now(), false; !met; time.Sleep(10 * time.Millisecond) {
		if m.change(func() { met = isMet() }); time.Since(start) > timeout {
			t.Fatalf("no end of waiting for %s", what)
		}
	}
}

func awaitRollout(t *testing.T, m *machine) {
	t.Helper()
	await(t, m, "the rollout", func() bool {
		return workloads.Status(m.host.Store.List("Deployment", "")[0].(*appsv1.Deployment)).Done && len(m.processes) == 3
	})
}

func get(url string) (version string, pid int, err error) {
	response, err := http.Get(url)
	if err != nil {
		return "", 0, err
	}
	defer response.Body.Close()
	body, _ := io.ReadAll(response.Body)
	if _, err := fmt.Sscanf(string(body), "%s from process %d", &version, &pid); err != nil {
		return "", 0, fmt.Errorf("%s: %s", response.Status, body)
	}
	return version, pid, nil
}

func TestRollout(t *testing.T) {
	m := started(t, web("v1"))
	service := httptest.NewServer(m)
	defer service.Close()
	awaitRollout(t, m)

	var clients sync.WaitGroup
	done := make(chan struct{})
	for range 3 {
		clients.Go(func() {
			for {
				if _, _, err := get(service.URL); err != nil {
					t.Errorf("a request has failed: %v", err)
				}
				m.change(func() {
					m.routing.Lock()
					defer m.routing.Unlock()
					if ready := len(m.ready); ready < 3 || len(m.processes) > 4 {
						t.Errorf("%d of %d processes are ready, with maxUnavailable 0 and maxSurge 1", ready, len(m.processes))
					}
				})
				select {
				case <-done:
					return
				default:
				}
			}
		})
	}
	defer clients.Wait()
	defer close(done)
	for _, want := range []string{"v2", "v3"} {
		m.apply(web(want))
		awaitRollout(t, m)
		if version, _, err := get(service.URL); version != want {
			t.Errorf("the version is %q (%v), want %s", version, err, want)
		}
	}
}

// A save holds the lock of the host, and can wait for minutes if it goes to a database.
func TestServiceAnswersWhileTheHostIsBusy(t *testing.T) {
	m := started(t, web("v1"))
	service := httptest.NewServer(m)
	defer service.Close()
	awaitRollout(t, m)
	m.change(func() {
		response, err := (&http.Client{Timeout: timeout}).Get(service.URL)
		must(t, err)
		defer response.Body.Close()
		if response.StatusCode != http.StatusOK {
			t.Error(response.Status)
		}
	})
}

func TestKilledProcess(t *testing.T) {
	deployment := web("v1")
	deployment.Spec.Template.Spec.RestartPolicy = "" // as in most manifests
	m := started(t, deployment)
	service := httptest.NewServer(m)
	defer service.Close()
	awaitRollout(t, m)
	var before []plan.Object
	m.change(func() { before = m.host.Store.List("Pod", "") })
	_, pid, err := get(service.URL)
	if err != nil {
		t.Fatal(err)
	}
	if victim, err := os.FindProcess(pid); err != nil || victim.Kill() != nil {
		t.Fatalf("process %d cannot be killed (%v)", pid, err)
	}
	await(t, m, "another pod", func() bool {
		return slices.ContainsFunc(m.host.Store.List("Pod", ""), func(pod plan.Object) bool {
			return !slices.ContainsFunc(before, func(old plan.Object) bool { return old.GetUID() == pod.GetUID() })
		})
	})
	awaitRollout(t, m)
	m.change(func() {
		if pods := m.host.Store.List("Pod", ""); len(pods) != 3 {
			t.Errorf("%d pods exist, so the failed one is left", len(pods))
		}
	})
}

// Only the timer can start the Job: nothing else happens meanwhile.
func TestCronJob(t *testing.T) {
	m := started(t, report("@every 2s"))
	for start := time.Now(); time.Since(start) < timeout; time.Sleep(50 * time.Millisecond) {
		m.mu.Lock()
		succeeded := m.host.Store.List("CronJob", "")[0].(*batchv1.CronJob).Status.LastSuccessfulTime
		m.mu.Unlock()
		if succeeded != nil {
			return
		}
	}
	t.Error("no Job has succeeded")
}
