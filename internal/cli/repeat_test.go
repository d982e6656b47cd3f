package cli

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// TestSameInputSameOutput: a report that depends on the order of a map changes its comment in a
// pull request with each run. TestCases of package why repeats its own inputs.
func TestSameInputSameOutput(t *testing.T) {
	for _, c := range []struct{ files, command string }{
		{"testdata/loops/*.yaml", "why -A --from FILE"},
		{"testdata/dumps/*.yaml", "why -A --from FILE"},
		{"../promise/testdata/*/*new.yaml", "preview -o report --apply-with helm -f FILE --base OLD"},
		{"../../examples/pull-requests/new.yaml", "preview -o markdown -f FILE --base OLD"},
		{"../promise/testdata/6f0b1e6/cluster.json", "preview drain node-1 --from FILE"},
		{"testdata/removed-api/new.yaml", "preview --apply-with helm -f FILE --base OLD"},
	} {
		files, _ := filepath.Glob(c.files)
		if files == nil {
			t.Errorf("no file matches %s", c.files)
		}
		for _, file := range files {
			names := strings.NewReplacer("FILE", file, "OLD", strings.Replace(file, "new.yaml", "old.yaml", 1))
			args := strings.Fields(names.Replace(c.command))
			first := session(args, "")
			for range max(1, 5/len(files)) { // a small map often has the same order twice
				if again := session(args, ""); again != first {
					t.Fatalf("%s:\n%s", args, cmp.Diff(first, again))
				}
			}
		}
	}
}
