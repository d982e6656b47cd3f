package repository

import (
	"go/ast"
	"go/doc"
	"go/parser"
	"go/token"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// publicFiles parses the files of the packages that users can import, with their tests.
func publicFiles(t *testing.T) map[string]*ast.File {
	folders := map[string]bool{}
	for name := range importsOfFiles(t) {
		parts := strings.Split(name, "/")
		if !slices.Contains(parts, "internal") && parts[0] != "examples" {
			folders[path.Dir(name)] = true
		}
	}
	files := map[string]*ast.File{}
	for folder := range folders {
		names, _ := filepath.Glob(folder + "/*.go")
		for _, name := range names {
			file, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.ParseComments)
			if err != nil {
				t.Fatal(err)
			}
			files[filepath.ToSlash(name)] = file
		}
	}
	return files
}

// A package page shows only the body of an Example that uses a helper from another file.
func TestExamplesAreWholePrograms(t *testing.T) {
	t.Chdir(root)
	checked := 0
	for name, file := range publicFiles(t) {
		for _, example := range doc.Examples(file) {
			// The other Examples of workloadtest share one operator, which is too long to repeat.
			if file.Name.Name == "workloadtest_test" && example.Name != "Search" {
				continue
			}
			checked++
			if example.Play == nil {
				t.Errorf("%s: Example%s is no whole program: declare what it uses in its own file", name, example.Name)
				continue
			}
			ast.Inspect(example.Play, func(node ast.Node) bool {
				if spec, isImport := node.(*ast.ImportSpec); isImport && strings.Contains(spec.Path.Value, "/internal/") {
					t.Errorf("%s: Example%s imports %s, which users cannot", name, example.Name, spec.Path.Value)
				}
				return true
			})
		}
	}
	if checked < 50 {
		t.Errorf("only %d Examples were found", checked)
	}
}
