package repository

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

var (
	// reachesKubectl matches code that starts kubectl, or that imports or builds the tool.
	reachesKubectl = regexp.MustCompile(`"KUBECTL_PATH"|/(internal/cli(/kubectl)?|cmd/kubectl-kubeplan|examples/kubeplan)"`)
	// searchesPath matches the start of a program that may be missing, or may be the user's
	// kubectl.
	searchesPath = regexp.MustCompile(`exec\.(Command|CommandContext|LookPath)\([^"\n]*"(kubectl|helm)"|` +
		`exec\.Command(Context)?\([^"\n]*"(/bin/)?(ba)?sh"`)
)

// The tests of the root module run on the machines of users, whose kubectl may point at production.
func TestTestsReachNoCluster(t *testing.T) {
	t.Chdir(root)
	isolated := 0
	err := filepath.WalkDir(".", func(folder string, entry fs.DirEntry, err error) error {
		if err != nil || !entry.IsDir() {
			return err
		}
		_, err = os.Stat(filepath.Join(folder, "go.mod"))
		if isOtherModule := err == nil && folder != "."; isOtherModule || entry.Name() == "testdata" || entry.Name() == ".git" {
			return filepath.SkipDir
		}
		if files, _ := filepath.Glob(filepath.Join(folder, "*_test.go")); files == nil || entry.Name() == "repository" {
			return nil
		}
		tests := readAll(t, filepath.Join(folder, "*_test.go"))
		if call := searchesPath.FindString(tests); call != "" {
			t.Errorf("%s: use package internal/shelltest in place of %s)", folder, call)
		}
		if reachesKubectl.MatchString(readAll(t, filepath.Join(folder, "*.go"))) {
			if isolated++; !strings.Contains(tests, `/internal/shelltest"`) {
				t.Errorf("%s can start kubectl, so one of its tests must import internal/shelltest", folder)
			}
		}
		return nil
	})
	if err != nil || isolated < 3 {
		t.Errorf("found only %d packages that can start kubectl (%v)", isolated, err)
	}
}
