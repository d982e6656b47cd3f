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

// String returns the command for a shell script. A comment has the note, and says if something
// changes. Interactive zsh has no comments by default, so show people [Answer.String] instead.
func (r Remedy) String() string {
	if comment := r.comment(); comment != "" {
		return r.commandLine() + "  # " + comment
	}
	return r.commandLine()
}

// lines returns the remedy for people, who paste it. The comment has its own line, because zsh and
// cmd.exe would pass its words to kubectl. Such a shell also parses a comment that is pasted by
// mistake, so no name from the cluster may bring shell syntax into the comment.
func (r Remedy) lines() string {
	lines := "  $ " + r.commandLine() + "\n"
	if comment := r.comment(); comment != "" {
		lines += "      # " + shellSyntax.ReplaceAllString(comment, "_") + "\n"
	}
	return lines
}

func (r Remedy) commandLine() string {
	var args []string
	for _, word := range r.Command {
		args = append(args, quote(word))
	}
	return strings.Join(args, " ")
}

func (r Remedy) comment() string {
	note := text.OneLine(text.Plain(r.Note)) // a second line would be a command
	if r.Changes {
		return words.Sentences("changes the cluster", note)
	}
	return note
}

// shellSyntax finds the characters that can start a command, redirect it, or continue its line.
var shellSyntax = regexp.MustCompile("[`$;&|<>(){}!^'\"\\\\]")

// plainWord needs no quotes in any shell.
var plainWord = regexp.MustCompile(`^[A-Za-z0-9_@%+=:,./-]+$`)

func quote(word string) string {
	if word = text.Plain(word); plainWord.MatchString(word) {
		return word
	}
	return "'" + strings.ReplaceAll(word, "'", `'\''`) + "'"
}
