// Package scripttest runs the scripts of package [script] as tests.
package scripttest

import (
	"flag"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/kubeplan/kubeplan/plan/sim/script"
)

// "go test -update" has to work whether or not the test package defines that flag. The test package
// is initialized after this one, and a flag that is defined twice panics. Run is too late, because
// an unknown flag has ended the program by then. The only moment in between is the parsing of the
// flags. So this init puts a flag in front of the others, which defines -update if it is missing.
// It leaves os.Args alone unless the command line has -update.
func init() {
	if !slices.ContainsFunc(os.Args[1:], regexp.MustCompile(`^--?update(=|$)`).MatchString) {
		return
	}
	flag.BoolFunc("scripttest.update", "register the flag -update", func(string) error {
		if flag.Lookup("update") == nil {
			flag.Bool("update", false, "rewrite what the scripts expect")
		}
		return nil
	})
	os.Args = slices.Insert(os.Args, 1, "-scripttest.update")
}

// Run runs every script (*.txt) of a folder as a subtest. Manifests are read from the same folder.
// With the flag -update the scripts are rewritten: review the diff. If the test package defines its
// own flag -update, Run uses that flag.
func Run(t *testing.T, dir string) {
	t.Helper()
	files, err := filepath.Glob(filepath.Join(dir, "*.txt"))
	if err != nil || len(files) == 0 {
		t.Fatalf("no scripts in %s (%v)", dir, err)
	}
	update := flag.Lookup("update")
	for _, file := range files {
		t.Run(strings.TrimSuffix(filepath.Base(file), ".txt"), func(t *testing.T) {
			text, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			s, err := script.Parse(file, string(text))
			if err != nil {
				t.Fatal(err)
			}
			if update == nil || update.Value.String() != "true" {
				err = s.Play(os.DirFS(dir), io.Discard)
			} else if err = s.Update(os.DirFS(dir)); err == nil {
				err = os.WriteFile(file, []byte(s.String()), 0o644)
			}
			if err != nil {
				t.Error(err)
			}
		})
	}
}
