package repository

import (
	"go/parser"
	"go/token"
	"io/fs"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

var planners = []string{"replicaset", "rollout", "daemonset", "statefulset", "job", "cronjob"}

// layers lists the folders from the bottom up. A package imports only packages of its own layer and
// of lower ones. A name that ends in "/" includes all folders below it. The first match counts.
var layers = [][]string{
	{"plan", "internal/generic", "internal/text", "internal/recordings", "internal/shelltest", "internal/testsize"},
	{"internal/planner/"},
	planners,
	{"internal/kube/", "internal/objects", "internal/reasons"},
	{"internal/input/"},
	{"plan/workloads", "plan/host", "plan/snapshot"},
	{"plan/", "internal/plannertest/", "internal/simtest", "internal/faulttest"},
	{"internal/cli/"},
	{".", "cmd/", "examples/", "internal/conformance/", "internal/kubelets/", "internal/promise/"},
}

// layerOf returns the index of a folder in layers, or -1.
func layerOf(folder string) int {
	return slices.IndexFunc(layers, func(names []string) bool {
		return slices.ContainsFunc(names, func(name string) bool {
			return folder == name || strings.HasSuffix(name, "/") && strings.HasPrefix(folder+"/", name)
		})
	})
}

func TestImportsPointDown(t *testing.T) {
	t.Chdir(root)
	for file, imports := range importsOfFiles(t) {
		folder := path.Dir(file)
		if layerOf(folder) < 0 {
			t.Errorf("%s is in no layer: add its folder to layers", file)
			continue
		}
		for _, imported := range imports {
			if layerOf(imported) > layerOf(folder) {
				t.Errorf("%s imports %s, which is in a higher layer", file, imported)
			}
			if slices.Contains(planners, folder) && slices.Contains(planners, imported) {
				t.Errorf("%s imports another planner, %s", file, imported)
			}
		}
	}
}

// The checks that users run must not depend on the size of this project's tests.
func TestOnlyTestsHaveTwoSizes(t *testing.T) {
	t.Chdir(root)
	for file, imports := range importsOfFiles(t) {
		hasTwoSizes := slices.Contains(imports, "internal/testsize") || slices.Contains(imports, "internal/plannertest")
		if hasTwoSizes && path.Dir(file) != "internal/plannertest" {
			t.Errorf("%s is no test, and depends on internal/testsize", file)
		}
	}
}

// importsOfFiles returns the folders of this repository that each Go file imports. It leaves out
// the tests, which may use any layer.
func importsOfFiles(t *testing.T) map[string][]string {
	all := map[string][]string{}
	err := filepath.WalkDir(".", func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.Name() == "testdata" || entry.Name() == ".git" && entry.IsDir():
			return filepath.SkipDir
		case !strings.HasSuffix(name, ".go") || strings.HasSuffix(name, "_test.go"):
			return nil
		}
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.ImportsOnly)
		if err != nil {
			return err
		}
		var folders []string
		for _, spec := range file.Imports {
			folder, isOurs := strings.CutPrefix(strings.Trim(spec.Path.Value, `"`), "github.com/kubeplan/kubeplan/")
			if isOurs {
				folders = append(folders, folder)
			}
		}
		all[filepath.ToSlash(name)] = folders
		return nil
	})
	if err != nil || len(all) == 0 {
		t.Fatalf("found %d files (%v)", len(all), err)
	}
	return all
}
