package repository

import (
	"go/scanner"
	"go/token"
	"io/fs"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// commandStart matches a prompt, the path of a script, or a program that the manual uses.
const commandStart = `(\$|\.\w*/\S+|go|git|helm|docker|kubectl[\w-]*|kubeplan[\w-]*|cd|cp|rm|mkdir|sed|grep|curl|export)`

var (
	shellBlock    = regexp.MustCompile("(?ms)^ *```(?:sh|bash|zsh|shell)\n(.*?)^ *```$")
	scriptComment = regexp.MustCompile(`(?m)^[ \t]*#.*`)
	quotedWord    = regexp.MustCompile(`'[^']*'|"[^"]*"`)

	anyComment         = regexp.MustCompile(`(^|\s)#`)
	commandWithComment = regexp.MustCompile("(^|[\\s`])" + commandStart + "( [^`]*)?\\s#")
)

// Interactive zsh, the shell of macOS, has no comments by default. It passes the words of a pasted
// comment to the command as arguments.
func TestCommandsHaveNoComments(t *testing.T) {
	t.Chdir(root)
	checked := map[string]int{}
	err := filepath.WalkDir(".", func(file string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if entry.IsDir() && entry.Name() == ".git" {
			return filepath.SkipDir
		}
		extension := filepath.Ext(file)
		if !entry.Type().IsRegular() || !slices.Contains([]string{".md", ".go", ".txt", ".yaml", ".yml", ".sh", ""}, extension) {
			return nil
		}
		checked[extension]++
		for _, line := range commentedCommands(file, read(t, file)) {
			t.Errorf("%s: move the comment into the text before the command:\n%s", file, line)
		}
		return nil
	})
	if err != nil || min(checked[".md"], checked[".go"], checked[".txt"]) < 10 {
		t.Errorf("only these files were checked: %v (%v)", checked, err)
	}
}

func TestCommentedCommands(t *testing.T) {
	for _, tt := range []struct {
		name, file, text string
		want             int
	}{
		{name: "a code block", file: "a.md", text: "```\ngo test ./...  # all\n```", want: 1},
		{name: "code in a sentence", file: "a.md", text: "Run `A=1 .ci/run #all`.", want: 1},
		{name: "a continued line", file: "a.md", text: "helm upgrade \\\n  --wait # slow", want: 1},
		{name: "any line of a shell block", file: "a.md", text: "  ```sh\n  # first\n  make # all\n  ```", want: 2},
		{name: "a package comment", file: "a.go", text: "//\tgo run . # it's quick\npackage a", want: 1},
		{name: "a help text", file: "a.go", text: `const help = "Try:\n\tkubeplan why # all"`, want: 1},
		{name: "golden output", file: "a.txt", text: "  $ kubectl delete pod a  # changes the cluster", want: 1},
		{name: "the header of a script", file: "run", text: "#   .ci/run lint # one stage", want: 1},

		{name: "the code of a script", file: "run", text: "go vet # nobody pastes this"},
		{name: "the input of a test", file: "a_test.go", text: `const input = "kubectl get pods # all"`},
		{name: "a quoted argument", file: "a.md", text: "kubectl annotate pod a 'note=a # b'"},
		{name: "a note below its command", file: "a.txt", text: "$ kubectl get pods\n    # shows the pods"},
		{name: "a timeline", file: "a.txt", text: "8s  3 available  v1 #  v2 ##oo"},
	} {
		if got := commentedCommands(tt.file, tt.text); len(got) != tt.want {
			t.Errorf("%s: got %q, want %d lines", tt.name, got, tt.want)
		}
	}
}

// commentedCommands searches the parts of a file from which a user may paste a command.
func commentedCommands(file, text string) (lines []string) {
	if strings.ContainsRune(text, 0) {
		return nil // a program that somebody has built in the checkout
	}
	switch filepath.Ext(file) {
	case ".md", ".txt":
		for _, block := range shellBlock.FindAllStringSubmatch(text, -1) {
			lines = append(lines, matchingLines(anyComment, block[1])...)
		}
		text = shellBlock.ReplaceAllString(text, "")
	case ".go":
		text = commentsAndMessages(file, text)
	default:
		text = strings.Join(scriptComment.FindAllString(text, -1), "\n")
	}
	return append(lines, matchingLines(commandWithComment, text)...)
}

// continuation matches the break of a continued line, also within the comment of a script.
var continuation = regexp.MustCompile(`\\\n#?`)

// matchingLines reads as a shell does: it joins continued lines, and takes quoted text for one word.
func matchingLines(pattern *regexp.Regexp, text string) (lines []string) {
	for line := range strings.Lines(continuation.ReplaceAllString(text, "")) {
		if strings.Contains(line, "#") && pattern.MatchString(quotedWord.ReplaceAllString(line, "word")) {
			lines = append(lines, strings.TrimSpace(line))
		}
	}
	return lines
}

// commentsAndMessages returns the comments of a Go file, and its strings unless it is a test.
func commentsAndMessages(file, source string) string {
	var tokens scanner.Scanner
	tokens.Init(token.NewFileSet().AddFile(file, -1, len(source)), []byte(source), nil, scanner.ScanComments)
	var texts []string
	for {
		switch _, kind, literal := tokens.Scan(); {
		case kind == token.EOF:
			return strings.Join(texts, "\n")
		case kind == token.COMMENT:
			texts = append(texts, literal)
		case kind == token.STRING && !strings.HasSuffix(file, "_test.go"):
			message, _ := strconv.Unquote(literal) // the compiler reports an invalid string
			texts = append(texts, message)
		}
	}
}
