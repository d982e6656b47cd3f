package main

import (
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/kubeplan/kubeplan/plan/controllers/testenv"
	"github.com/kubeplan/kubeplan/plan/sim/components"
)

var allReleases = flag.Bool("all-releases", false, "TestHelm also tries built-in workloads, and an image that cannot be pulled")

// TestHelm checks that "helm --wait" succeeds only if the pods of the release are ready.
func TestHelm(t *testing.T) {
	version, _ := exec.Command("helm", "version", "--short").Output()
	if !strings.HasPrefix(string(version), "v4") && os.Getenv("KUBEPLAN_CI") == "" {
		t.Skip("Helm 4 is not installed")
	}
	s := newScene(t, "config/crd.yaml", "migration/config/crd.yaml")
	s.AddNodes(1, map[string]components.Behavior{
		"":        {Ends: true, Ready: 2 * time.Second},
		"unready": {Ends: true, NeverReady: true}, // its migration succeeds
		"missing": {Missing: true},
	})
	s.RunKubernetes("replicaset-controller", "job-controller", "garbage-collector-controller")
	controllers := map[string]func() *testenv.Process{
		"Database": func() *testenv.Process { return s.startOperator("embed") },
		"App":      func() *testenv.Process { return s.startOperator("migration") },
	}
	brokenImages := []string{"unready"}
	if *allReleases {
		admin, manager := s.User("admin", "system:masters"), filepath.Join(s.Programs(), "kube-controller-manager")
		for _, kind := range []string{"StatefulSet", "Deployment"} {
			flags := []string{"--controllers=" + strings.ToLower(kind), "--leader-elect=false", "--secure-port=0"}
			controllers[kind] = func() *testenv.Process { return s.RunProgram(admin, manager, flags...) }
		}
		brokenImages = append(brokenImages, "missing")
	}
	var running sync.WaitGroup // the subtests mostly wait
	for kind, start := range controllers {
		running.Go(func() {
			t.Run(kind, func(t *testing.T) {
				first := s.newRelease(t, kind, "first")
				first.expectFailure("install without a controller", "shop:1")
				controller := start()
				first.expectSuccess("upgrade of a failed release", "shop:1")
				first.expectSuccess("good upgrade", "shop:2")
				for _, image := range brokenImages {
					s.newRelease(t, kind, "install-"+image).expectBrokenPod("broken install", image)
					r := s.newRelease(t, kind, "upgrade-"+image)
					r.expectSuccess("good install", "shop:1")
					r.expectBrokenPod("broken upgrade", image)
					if kind != "StatefulSet" { // it keeps its broken pod
						_, err := r.run("helm", "rollback shop 1 --wait --timeout 5m") // the upgrade may have been repeated
						r.succeed(err)
					}
				}
				controller.Stop(syscall.SIGTERM)
				first.expectFailure("upgrade without a controller", "shop:3")
			})
		})
	}
	running.Wait()
}

// release is testdata/chart in a namespace of its own.
type release struct {
	scene
	kind string
}

func (s scene) newRelease(t *testing.T, kind, name string) release {
	s.t, s.namespace = t, strings.ToLower(kind)+"-"+name
	return release{scene: s, kind: kind}
}

func (r release) deploy(step, image string, timeout time.Duration) error {
	const upgrade = "upgrade --install shop testdata/chart --create-namespace --set kind=%s,image=%s --wait --timeout %s"
	_, err := r.run("helm", fmt.Sprintf(upgrade, r.kind, image, timeout))
	r.t.Logf("%s, %s, %s: succeeds=%v", r.kind, step, image, err == nil)
	return err
}

func (r release) expectSuccess(step, image string) {
	r.t.Helper()
	r.succeed(r.deploy(step, image, 5*time.Minute))
	if pods := r.pods(); len(pods) != 2 || countSuffix(pods, image+" ready=true") != 2 {
		r.t.Fatalf("%s: Helm did not wait for the pods %q", step, pods)
	}
	r.expectReady(true)
}

// expectFailure gives Helm more time if it has timed out before it has read the status.
func (r release) expectFailure(step, image string) {
	r.t.Helper()
	timeout := 8 * time.Second
	testenv.Eventually(r.t, func() string {
		err := r.deploy(step, image, timeout)
		if strings.Contains(fmt.Sprint(err), "status: InProgress") {
			return ""
		}
		r.expectError(err, "deadline")
		timeout *= 2
		return err.Error()
	})
	r.expectReady(false)
}

// expectBrokenPod also waits for the pod, since Helm may have given up earlier on a busy machine.
func (r release) expectBrokenPod(step, image string) {
	r.t.Helper()
	r.expectFailure(step, image)
	testenv.Eventually(r.t, func() string {
		if pods := r.pods(); countSuffix(pods, image+" ready=false") == 0 {
			return fmt.Sprintf("%s: none of the pods %q is broken", step, pods)
		}
		return ""
	})
	r.expectReady(false)
}

// expectReady asks "kubectl wait". Built-in workloads have no condition Ready.
func (r release) expectReady(want bool) {
	r.t.Helper()
	if !slices.Contains([]string{"Database", "App"}, r.kind) {
		return
	}
	_, err := r.tryKubectl("wait --for=condition=Ready --timeout=0 " + r.kind + "/shop")
	if want {
		r.succeed(err)
	} else {
		r.expectError(err, "condition not met")
	}
}

func countSuffix(all []string, suffix string) (count int) {
	for _, text := range all {
		if strings.HasSuffix(text, suffix) {
			count++
		}
	}
	return count
}
