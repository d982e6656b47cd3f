package why

import (
	"regexp"
	"strings"

	"github.com/kubeplan/kubeplan/internal/text"
	"github.com/kubeplan/kubeplan/plan/why/internal/words"
)

// Remedy is a command that shows more, or that solves the problem.
type Remedy struct {
	Command []string
	Changes bool   // the command changes something
	Note    string // what the command shows, when to run it, or what to do next
}

// String returns the command for a shell. A comment has the note, and says if something changes.
func (r Remedy) String() string { return r.withComment("  # ") }

func (r Remedy) withComment(start string) string {
	var args []string
	for _, word := range r.Command {
		args = append(args, quote(word))
	}
	line := strings.Join(args, " ")
	note := text.OneLine(text.Plain(r.Note)) // a second line would be a command
	if r.Changes {
		note = words.Sentences("changes the cluster", note)
	}
	if note != "" {
		line += start + note
	}
	return line
}

// plainWord needs no quotes in any shell.
var plainWord = regexp.MustCompile(`^[A-Za-z0-9_@%+=:,./-]+$`)

func quote(word string) string {
	if word = text.Plain(word); plainWord.MatchString(word) {
		return word
	}
	return "'" + strings.ReplaceAll(word, "'", `'\''`) + "'"
}
