package e2e

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"k8s.io/klog/v2/textlogger"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/kubeplan/kubeplan/plan/controllers/testenv"
)

var runsRealTime = flag.Bool("real-time", false, "run the tests that take minutes and need an idle machine")

// toolFolder holds the tool while the tests run.
var toolFolder string

func TestMain(m *testing.M) {
	ctrl.SetLogger(textlogger.NewLogger(textlogger.NewConfig(textlogger.Output(os.Stdout))))
	flag.Parse()
	if err := flag.Set("test.parallel", "200"); err != nil { // the tests wait for pods most of the time
		panic(err)
	}
	var err error
	if toolFolder, err = os.MkdirTemp("", "kubeplan-e2e"); err != nil {
		panic(err)
	}
	defer os.RemoveAll(toolFolder)
	m.Run()
}

// builtTool builds the tool once for all tests.
var builtTool = sync.OnceValues(func() (string, error) {
	tool := filepath.Join(toolFolder, "kubeplan")
	build := exec.Command("go", "build", "-buildvcs=false", "-o", tool, "github.com/kubeplan/kubeplan/examples/kubeplan")
	output, err := build.CombinedOutput()
	if err != nil {
		return "", fmt.Errorf("%w\n%s", err, output)
	}
	return tool, nil
})

func buildTool(t *testing.T) string {
	t.Helper()
	tool, err := builtTool()
	if err != nil {
		t.Fatal(err)
	}
	return tool
}

// previews limits how many previews read a cluster at once. Each starts several kubectl processes.
// With hundreds of them, the API server gets so little CPU time that its requests time out.
var previews = make(chan struct{}, 3)

// runPreview returns the output of a preview that reads a cluster.
func runPreview(command *exec.Cmd) ([]byte, error) {
	previews <- struct{}{}
	defer func() { <-previews }()
	return command.Output()
}

// kubectl runs kubectl as an administrator of the test cluster.
type kubectl struct{ kubeconfig string }

// pathIsSet guards the one change of PATH. Tests that run in parallel cannot use t.Setenv.
var pathIsSet sync.Once

func newKubectl(t *testing.T, c *testenv.Cluster) kubectl {
	t.Helper()
	pathIsSet.Do(func() { // the tool asks the API server through kubectl, too
		if err := os.Setenv("PATH", c.Programs()+string(filepath.ListSeparator)+os.Getenv("PATH")); err != nil {
			t.Fatal(err)
		}
	})
	return kubectl{c.Kubeconfig()}
}

func (k kubectl) command(args ...string) *exec.Cmd {
	return exec.Command("kubectl", append(args, "--kubeconfig", k.kubeconfig)...)
}

func (k kubectl) run(stdin string, args ...string) (string, error) {
	command := k.command(args...)
	command.Stdin = strings.NewReader(stdin)
	output, err := command.CombinedOutput()
	if err != nil {
		err = fmt.Errorf("kubectl %s: %w: %s", strings.Join(args, " "), err, output)
	}
	return string(output), err
}

var errStillRuns = errors.New("the command still runs")

// inBackground starts a command that may hang, and kills it when the test ends. With a short
// timeout, the command might not get as far as the obstacle on a slow machine.
func inBackground(t *testing.T, command *exec.Cmd) (result func() error) {
	t.Helper()
	var output strings.Builder
	command.Stdout, command.Stderr = &output, &output
	if err := command.Start(); err != nil {
		t.Fatal(err)
	}
	var failure error
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		if err := command.Wait(); err != nil {
			failure = fmt.Errorf("%w: %s", err, &output)
		}
	}()
	t.Cleanup(func() {
		_ = command.Process.Kill() // it may have ended
		<-ended
		if t.Failed() {
			t.Logf("%s:\n%s", command, &output)
		}
	})
	return func() error {
		select {
		case <-ended:
			return failure
		default:
			return errStillRuns
		}
	}
}
