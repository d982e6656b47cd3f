package main

import (
	"fmt"
	"net"
	"net/http"
	"os"
	"regexp"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/kubeplan/kubeplan/plan/controllers/testenv"
	"github.com/kubeplan/kubeplan/plan/controllers/workloadtest"
)

func TestOperator(t *testing.T) {
	s := newScene(t)
	workloadtest.Start(t, s.Config).Image("redis:78", workloadtest.CannotBePulled)
	s.kubectl(`patch storageclass standard -p '{"allowVolumeExpansion": true}'`)

	s.followREADME()
	s.makeMistakes()
	s.startAStandby()
	s.startWithAnOutdatedRole()
}

// With a StatefulSet, the pod of the wrong image would stay until a person deletes it, although the
// image is corrected.
func (s scene) followREADME() {
	readme, err := os.ReadFile("README.md")
	s.succeed(err)
	commands := regexp.MustCompile(`(?m)^(kubectl|go run) .*`).FindAllString(string(readme), -1)
	typeNext := func(count int) {
		s.t.Helper()
		for _, command := range commands[:count] {
			if command == "go run ." {
				s.kubectlWait("crd --all --for=condition=Established") // "go run" compiles longer than that
				s.startOperator("embed")
			} else {
				s.kubectl(strings.TrimPrefix(command, "kubectl "))
			}
		}
		commands = commands[count:]
	}

	typeNext(4)
	s.await(s.pods, "orders-0 redis:7 ready=true", "orders-1 redis:7 ready=true", "orders-2 redis:7 ready=true")
	typeNext(1)
	s.await(s.pods, "orders-0 redis:7 ready=true", "orders-1 redis:7 ready=true", "orders-2 redis:78 ready=false")
	typeNext(1)
	s.await(s.pods, "orders-0 redis:8 ready=true", "orders-1 redis:8 ready=true", "orders-2 redis:8 ready=true")

	typeNext(4) // two labels, the image, and the wait for the condition
	s.await(s.pods, "orders-0 redis:8.2 ready=true", "orders-1 redis:8 ready=true", "orders-2 redis:8 ready=true")
	s.kubectlWait("db/orders --for=condition=Ready=False")
	typeNext(1)
	s.await(s.pods, "orders-0 redis:8.2 ready=true", "orders-1 redis:8.2 ready=true", "orders-2 redis:8.2 ready=true")

	typeNext(2)
	s.kubectlWait("pvc data-orders-0 data-orders-1 --for=jsonpath={.spec.resources.requests.storage}=2Gi")
	s.kubectlWait("db/orders --for=condition=Ready")
	s.await(s.pods, "orders-0 redis:8.2 ready=true", "orders-1 redis:8.2 ready=true")
	scale := s.kubectl("get db orders --subresource scale -o jsonpath={.status}")
	if want := `{"replicas":2,"selector":"database=orders"}`; scale != want {
		s.t.Errorf("the scale subresource has %s, want %s", scale, want)
	}
	if len(commands) > 0 {
		s.t.Errorf("not typed: %q", commands)
	}
}

// An invalid spec is refused, or else the Database is not Ready.
func (s scene) makeMistakes() {
	const patch = `patch db orders --type merge -p '{"spec": {%q: %s}}'`
	for field, values := range map[string][]string{
		"replicas": {`-1`},
		"image":    {`""`},
		"storage":  {`"10GB"`, `"1e1.5"`, `"0Gi"`, `-1`},
	} {
		for _, value := range values {
			_, err := s.tryKubectl(fmt.Sprintf(patch, field, value))
			s.expectError(err, "spec."+field)
		}
	}
	s.kubectl(fmt.Sprintf(patch, "image", `"redis:8 "`)) // no pod may have this space
	s.kubectlWait(`db/orders --for=jsonpath='{.status.conditions[?(@.type=="Ready")].status}'=False`)
	s.kubectl(fmt.Sprintf(patch, "image", `"redis:8.2"`))
	s.kubectlWait("db/orders --for=condition=Ready")
}

// A second replica has to be ready without the Lease, or a rolling update of the operator hangs.
func (s scene) startAStandby() {
	free, err := net.Listen("tcp", "127.0.0.1:0")
	s.succeed(err)
	s.succeed(free.Close())
	standby := s.startOperator("embed", "--health-probe-bind-address="+free.Addr().String())
	for _, path := range []string{"/healthz", "/readyz"} {
		testenv.Eventually(s.t, func() string {
			response, err := http.Get("http://" + free.Addr().String() + path)
			if err != nil {
				return err.Error()
			}
			defer response.Body.Close()
			if response.StatusCode != http.StatusOK {
				return path + ": " + response.Status
			}
			return ""
		})
	}
	s.kubectl("get lease databases.example.com")
	standby.Stop(syscall.SIGTERM)
	if strings.Contains(standby.Output.String(), "Starting Controller") {
		s.t.Error("two replicas are active")
	}
}

func (s scene) startWithAnOutdatedRole() {
	role, err := os.ReadFile("config/rbac.yaml")
	s.succeed(err)
	s.kubectl("replace -f - <<EOF\n" + strings.ReplaceAll(string(role), "poddisruptionbudgets", "nothing") + "EOF")
	operator := s.startOperator("embed")
	timeout := time.AfterFunc(time.Minute, func() { _ = operator.Process.Kill() })
	defer timeout.Stop()
	s.expectError(operator.Wait(), "exit status 1")
	if !strings.Contains(operator.Output.String(), "config/rbac.yaml") {
		s.t.Error("the error does not name the fix")
	}
}
