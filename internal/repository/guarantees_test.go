package repository

import (
	"flag"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
)

var update = flag.Bool("update", false, "write the lists of "+referencePage)

const (
	guaranteesPage = "docs/guarantees.md"
	referencePage  = "docs/guarantees-reference.md"
)

var (
	// generatedList is a comment that names a test file, and the guarantees of that file.
	generatedList = regexp.MustCompile(`(?s)<!-- generated from (\S+) -->\n.*?<!-- end -->`)
	// exception begins with its class.
	exception = regexp.MustCompile(`^(Definition|Assumption|Limit|Test limit|(Known problem|Loss of data) \([^)]+\)): `)
	// knownProblem also matches an entry without a title.
	knownProblem = regexp.MustCompile(`(?i)(?:known problem|loss of data)(?: \(([^)]+)\)|:)`)
)

// The reference has each TestGuarantee, with the sentence and the exceptions of its comment.
func TestReferenceListsAllGuarantees(t *testing.T) {
	t.Chdir(root)
	page := read(t, referencePage)
	var listed []string
	want := generatedList.ReplaceAllStringFunc(page, func(list string) string {
		file := generatedList.FindStringSubmatch(list)[1]
		listed = append(listed, file)
		return fmt.Sprintf("<!-- generated from %s -->\n\n%s<!-- end -->", file, listOfGuarantees(t, file))
	})
	files, err := filepath.Glob("*/*_test.go")
	if err != nil {
		t.Fatal(err)
	}
	for _, file := range files {
		if file = filepath.ToSlash(file); !slices.Contains(listed, file) && listOfGuarantees(t, file) != "" {
			t.Errorf("%s lacks the lines <!-- generated from %s --> and <!-- end -->", referencePage, file)
		}
	}
	if *update {
		if err := os.WriteFile(referencePage, []byte(want), 0o644); err != nil {
			t.Fatal(err)
		}
	} else if page != want {
		t.Errorf("%s differs from the tests: run go test ./internal/repository -update", referencePage)
	}
}

// Neither a defect nor a way to lose data may hide on another page, such as the reference, which
// few users read.
func TestPageListsAllKnownProblems(t *testing.T) {
	t.Chdir(root)
	page := oneLine(read(t, guaranteesPage))
	files, _ := filepath.Glob("docs/*.md")
	count := 0
	for _, file := range append(files, "README.md") {
		for _, problem := range knownProblem.FindAllStringSubmatch(oneLine(read(t, file)), -1) {
			count++
			if problem[1] == "" {
				t.Errorf("%s has %q without a title: write \"Known problem (Its title):\"", file, problem[0])
			} else if title := "**" + problem[1] + ".**"; !strings.Contains(page, title) {
				t.Errorf("%s lacks %s of %s. Add it, with what the user should do.", guaranteesPage, title, file)
			}
		}
	}
	if count == 0 {
		t.Error("the manual has no known problem: has their form changed?")
	}
}

func read(t *testing.T, file string) string {
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func listOfGuarantees(t *testing.T, file string) string {
	parsed, err := parser.ParseFile(token.NewFileSet(), file, nil, parser.ParseComments)
	if err != nil {
		t.Fatal(err)
	}
	var list strings.Builder
	for _, declaration := range parsed.Decls {
		test, isFunction := declaration.(*ast.FuncDecl)
		if !isFunction {
			continue
		}
		name, isGuarantee := strings.CutPrefix(test.Name.Name, "TestGuarantee")
		if !isGuarantee {
			continue
		}
		if test.Doc == nil || !hasLiteral(test, name) {
			t.Fatalf("%s: %s has to state its guarantee in a comment, and to check %q", file, test.Name, name)
		}
		paragraphs := strings.Split(test.Doc.Text(), "\n\n")
		mark := ""
		if slices.Contains(checkedForUsers(t, file), name) {
			mark = " (plantest)"
		}
		list.WriteString(wrap(fmt.Sprintf("- **[%s](../%s)%s.** %s", name, file, mark, paragraphs[0]), "", "  "))
		for _, paragraph := range paragraphs[1:] {
			if paragraph = oneLine(paragraph); exception.MatchString(paragraph) {
				list.WriteString(wrap("- "+paragraph, "  ", "    "))
			} else if !strings.HasPrefix(paragraph, "See ") {
				t.Errorf("%s: a paragraph of %s begins neither with %s nor with \"See\": %s", file, test.Name, exception, paragraph)
			}
		}
	}
	return list.String()
}

// kindsOfPlanners are the kinds of the built-in Subjects, by the file that has their guarantees.
var kindsOfPlanners = map[string]string{
	"replicaset/guarantees_test.go": "ReplicaSet", "rollout/guarantees_test.go": "Deployment",
	"daemonset/guarantees_test.go": "DaemonSet", "statefulset/guarantees_test.go": "StatefulSet",
	"job/guarantees_test.go": "Job", "cronjob/guarantees_test.go": "CronJob",
}

// checkedForUsers returns the guarantees that package plantest names for a kind: in the files of
// the kind, in its case of Strict, and in the histories. It leaves out those that a wrapper can
// break unnoticed.
func checkedForUsers(t *testing.T, file string) (names []string) {
	kind := kindsOfPlanners[file]
	if kind == "" {
		return nil
	}
	_, strict, _ := strings.Cut(read(t, "plan/plantest/strict.go"), "v1."+kind+":\n")
	strict, _, _ = strings.Cut(strict, "\tcase ")
	source := strict + readAll(t, "plan/plantest/history.go", "plan/plantest/"+strings.ToLower(kind)+"_*.go")
	for _, call := range regexp.MustCompile(`\b(?:guarantee|named)\("(\w+)"`).FindAllStringSubmatch(source, -1) {
		names = append(names, call[1])
	}
	return slices.DeleteFunc(names, func(name string) bool { return strings.Contains(strict, `unlessWrapped(named("`+name+`"`) })
}

func hasLiteral(test *ast.FuncDecl, text string) bool {
	for node := range ast.Preorder(test.Body) {
		if literal, is := node.(*ast.BasicLit); is && literal.Value == strconv.Quote(text) {
			return true
		}
	}
	return false
}

func oneLine(text string) string { return strings.Join(strings.Fields(text), " ") }

// wrap breaks a paragraph at 100 columns, and indents its first line and the others.
func wrap(paragraph, firstIndent, indent string) string {
	words := strings.Fields(paragraph)
	lines, line := "", firstIndent+words[0]
	for _, word := range words[1:] {
		beginsList := word == "-" || word == "+" // at the start of a line, in Markdown
		if len(line)+1+len(word) > 100 && !beginsList {
			lines, line = lines+line+"\n", indent+word
		} else {
			line += " " + word
		}
	}
	return lines + line + "\n"
}
