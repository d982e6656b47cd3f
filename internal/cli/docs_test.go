package cli

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// pages returns the Markdown files of the project, and changes to its root.
func pages(t *testing.T) (files []string) {
	files = filesWith(t, ".md")
	if !slices.Contains(files, "README.md") {
		t.Fatal(files)
	}
	return files
}

// filesWith goes to the root of the repository, and returns the files with an extension.
func filesWith(t *testing.T, extension string) (files []string) {
	t.Chdir("../..")
	err := filepath.WalkDir(".", func(path string, entry fs.DirEntry, err error) error {
		if err == nil && (entry.Name() == "testdata" || entry.Name() == ".git") && entry.IsDir() {
			return filepath.SkipDir
		}
		if filepath.Ext(path) == extension {
			files = append(files, path)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return files
}

var (
	codeBlock = regexp.MustCompile("(?ms)^```\\w*\n(.*?)^```$")
	link      = regexp.MustCompile(`\]\(([^)\s:]+)\)`)
	heading   = regexp.MustCompile(`(?m)^#+ (.*)$`)
	// call is a command of the tool, up to a pipe, a redirection or a comment.
	call = regexp.MustCompile(`(?m)(?:^|\$ |\| |&& |: |- )(?:kubectl[ -]kubeplan|kubeplan|go run \./cmd/kubectl-kubeplan) ((?:preview|why|wait|plan)\b[^|>#&\n]*)`)
)

func skipInModuleCache(t *testing.T) {
	if _, err := os.Stat("../../plan/controllers"); os.IsNotExist(err) {
		t.Skip("links lead into the nested modules, which the module cache lacks")
	}
}

func TestLinks(t *testing.T) {
	skipInModuleCache(t)
	for _, page := range pages(t) {
		for _, match := range link.FindAllStringSubmatch(codeBlock.ReplaceAllString(read(t, page), ""), -1) {
			file, anchor, _ := strings.Cut(match[1], "#")
			if file = filepath.Join(filepath.Dir(page), file); strings.HasPrefix(match[1], "#") {
				file = page
			}
			checkLink(t, page, file, anchor)
		}
	}
}

// linkInComment leads from a package page to a file of the repository.
var linkInComment = regexp.MustCompile(`// .*https://github\.com/kubeplan/kubeplan/(?:blob|tree)/main/([\w./-]*\w)(?:#([\w-]+))?`)

func TestLinksOfComments(t *testing.T) {
	skipInModuleCache(t)
	checked := 0
	for _, source := range filesWith(t, ".go") {
		for _, match := range linkInComment.FindAllStringSubmatch(read(t, source), -1) {
			checkLink(t, source, match[1], match[2])
			checked++
		}
	}
	if checked < 20 {
		t.Errorf("only %d links were found", checked)
	}
}

func checkLink(t *testing.T, source, file, anchor string) {
	if _, err := os.Stat(file); err != nil {
		t.Errorf("%s: %v", source, err)
		return
	}
	isTarget := func(heading []string) bool {
		return regexp.MustCompile(`[^\w-]`).ReplaceAllString(strings.ReplaceAll(strings.ToLower(heading[1]), " ", "-"), "") == anchor
	}
	if anchor != "" && !slices.ContainsFunc(heading.FindAllStringSubmatch(read(t, file), -1), isTarget) {
		t.Errorf("%s: %s has no heading #%s", source, file, anchor)
	}
}

// A block of the docs that begins with "$ kubeplan" and needs no cluster shows what the command
// prints. All other commands of the docs and of the CI recipes have valid flags.
func TestCommandsOfTheDocs(t *testing.T) {
	files, played := pages(t), 0
	recipes, _ := filepath.Glob("examples/pull-requests/*.yml")
	for _, page := range append(files, recipes...) {
		text := read(t, page)
		blocks := codeBlock.FindAllStringSubmatch(text, -1)
		if slices.Contains(recipes, page) {
			blocks = [][]string{{"", text}}
		}
		for _, block := range blocks {
			for _, match := range call.FindAllStringSubmatch(block[1], -1) {
				if _, _, err := parse("kubeplan", strings.Fields(match[1])); err != nil {
					t.Errorf("%s: kubeplan %s: %v", page, match[1], err)
				}
			}
			first, shown, _ := strings.Cut(block[1], "\n")
			match := call.FindStringSubmatch(first)
			if match == nil || !strings.HasPrefix(first, "$ ") {
				continue
			}
			args := strings.Fields(match[1])
			if !slices.Contains(args, "--base") && !slices.Contains(args, "--from") && match[1] != "preview" {
				continue
			}
			p, stdout, stderr := newProgram("")
			p.run(args)
			if played++; *update && stdout.Len() > 0 {
				text = strings.Replace(text, block[0], strings.Replace(block[0], block[1], first+"\n"+stdout.String(), 1), 1)
			} else if stdout.String() != shown {
				t.Errorf("%s: %s prints this, and -update writes it into the page:\n%s%s", page, first, stdout, stderr)
			}
		}
		if *update {
			if err := os.WriteFile(page, []byte(text), 0o644); err != nil {
				t.Fatal(err)
			}
		}
	}
	if played < 2 {
		t.Errorf("only %d commands were played", played)
	}
}

// The picture of the README is the forecast of the built-in example.
func TestPictureOfTheReadme(t *testing.T) {
	const file = "../../docs/rollout.svg"
	p, stdout, stderr := newProgram("")
	if status := p.run([]string{"preview", "-o", "svg"}); status != exitOK {
		t.Fatal(stderr)
	}
	if *update {
		if err := os.WriteFile(file, stdout.Bytes(), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	names := regexp.MustCompile(`checkout-[\w-]+`) // they depend on the version of k8s.io/api
	if names.ReplaceAllString(read(t, file), "") != names.ReplaceAllString(stdout.String(), "") {
		t.Errorf("%s is out of date: run this test with -update", file)
	}
}
