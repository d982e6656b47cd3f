package kubectl

import (
	"bytes"
	"errors"
	"flag"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/internal/shelltest"
)

// What a login plugin asks reaches the terminal at once. The errors of kubectl do not.
func TestPrompts(t *testing.T) {
	var terminal bytes.Buffer
	p := &prompts{terminal: &terminal}
	for _, text := range []string{"Open this page to log in\nPassword: ", "\n", "Error from server (Forbidden): no\n", "more of the error\n"} {
		_, _ = p.Write([]byte(text))
	}
	if terminal.String() != "Open this page to log in\nPassword: \n" {
		t.Errorf("%q", &terminal)
	}
}

// Printed commands name the same cluster, and not the token.
func TestShownArgs(t *testing.T) {
	var o Flags
	flags := flag.NewFlagSet("", flag.ContinueOnError)
	o.AddTo(flags)
	err := flags.Parse([]string{"--token", "secret", "--context", "prod"})
	if shown := o.ShownArgs("kubectl"); err != nil || !slices.Equal(shown, []string{"kubectl", "--context", "prod"}) ||
		!slices.Contains(o.GlobalArgs(), "secret") {
		t.Error(shown, err)
	}
}

// The tool learns which Secrets exist, and not what is in them.
func TestReadNames(t *testing.T) {
	var client Client = func(_ []byte, args ...string) ([]byte, error) {
		switch {
		case !strings.Contains(args[1], "secrets") && !strings.Contains(args[1], "configmaps"):
			return nil, nil
		case slices.Contains(args, "json"):
			t.Errorf("kubectl %q would return the contents", args)
		case args[1] == "configmaps":
			return nil, errors.New(`User "jane" cannot list resource "configmaps"`)
		}
		return []byte("secret/keys    Opaque   1   3d\nsecret/login   Opaque   2   3d\n"), nil
	}
	l, err := client.ListAll(Flags{Namespace: "shop"}, kinds.Preview, io.Discard)
	var names []string
	for _, i := range l.Items {
		names = append(names, i.Ref.String())
	}
	if err != nil || !slices.Equal(names, []string{"Secret shop/keys", "Secret shop/login"}) || !l.Complete["Secret"] || l.Complete["ConfigMap"] {
		t.Errorf("got %q of the kinds %v, and %v", names, l.Complete, err)
	}
}

// A kubectl that hangs is killed at the deadline, also if its child keeps the output open.
func TestStopAt(t *testing.T) {
	shelltest.Kubectl(t, `[ $1 = quick ] && echo done && exit
		(while [ -e "$0" ]; do sleep 1; done) # until the test ends, and removes this script
		echo late`)
	runner := &Runner{Terminal: io.Discard}
	runner.StopAt(time.Now().Add(100 * time.Millisecond))
	if output, err := runner.Run([]byte{}, "get"); err == nil || !strings.Contains(err.Error(), "not answered in time") {
		t.Errorf("got %q and the error %v", output, err)
	}
	runner.StopAt(time.Now().Add(time.Hour))
	if output, err := runner.Run([]byte{}, "quick"); err != nil || string(output) != "done\n" {
		t.Errorf("after a new deadline: got %q and the error %v", output, err)
	}
}

func TestAllGlobalFlags(t *testing.T) {
	var o Flags
	flags := flag.NewFlagSet("", flag.ContinueOnError)
	o.AddTo(flags)
	err := flags.Parse(strings.Fields("--as-user-extra a=b --kuberc rc -v 6 --proxy-url http://me:sesame@proxy --password sesame"))
	shown := strings.Join(o.ShownArgs(), " ")
	if err != nil || shown != "--as-user-extra a=b --kuberc rc --v 6" || !slices.Contains(o.GlobalArgs(), "--proxy-url") {
		t.Error(shown, err)
	}
}

func TestNamespaceInAPod(t *testing.T) {
	defer func(file string) { namespaceFile = file }(namespaceFile)
	namespaceFile = filepath.Join(t.TempDir(), "namespace")
	if err := os.WriteFile(namespaceFile, []byte("runner\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, test := range []struct{ context, host, variable, want string }{
		{"", "api", "", "runner"}, {"", "api", "own", "own"}, {"shop", "api", "own", "shop"}, {"", "", "own", "default"},
	} {
		t.Setenv("KUBERNETES_SERVICE_HOST", test.host)
		t.Setenv("POD_NAMESPACE", test.variable)
		var client Client = func([]byte, ...string) ([]byte, error) { return []byte(test.context), nil }
		if got := client.Namespace(Flags{}); got != test.want {
			t.Errorf("%+v: got %s", test, got)
		}
	}
}

// Only without KUBECTL_PATH is the PATH searched. Package shelltest relies on that.
func TestKubectlPath(t *testing.T) {
	ofAllTests := os.Getenv("KUBECTL_PATH")
	inPath, named, broken := shelltest.Kubectl(t, "echo in PATH"), shelltest.Kubectl(t, "echo named"), shelltest.Kubectl(t, "")
	if err := os.Chmod(broken, 0o600); err != nil {
		t.Fatal(err)
	}
	t.Setenv("PATH", filepath.Dir(inPath))
	for _, test := range []struct{ path, want string }{{"", "in PATH\n"}, {named, "named\n"}, {broken, ""}, {ofAllTests, ""}} {
		t.Setenv("KUBECTL_PATH", test.path)
		output, err := (&Runner{Terminal: io.Discard}).Run([]byte{}, "get")
		if string(output) != test.want || (err != nil) != (test.want == "") {
			t.Errorf("KUBECTL_PATH=%s: got %q and the error %v", test.path, output, err)
		}
	}
}
