// Package fix makes the kubectl commands that an answer suggests.
package fix

import (
	"fmt"
	"slices"
	"strings"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/why/internal/words"
)

// Command is a call of kubectl that shows more, or that solves the problem.
type Command struct {
	Args    []string // the first is "kubectl"
	Changes bool     // the command changes something
	Note    string   // what the command shows, when to run it, or what to do next

	// Warnings say how to keep the data that the command, or the advice in its note, would lose.
	Warnings []string

	// Edits is the object whose spec the command changes, if there is one. An owner of that object
	// would revert the change.
	Edits plan.Ref
	// NoteIsAboutCommand says that the note makes no sense for an edit of the owner.
	NoteIsAboutCommand bool
}

// Commands are the commands of an answer, the best first. Each function of this package returns
// such a list, so that a rule can join them with [Commands.Then].
type Commands []Command

// Look returns a command that changes nothing. The namespace is empty for an object that is in
// none. Each argument fills a place in one word of the format, whatever it contains. Pass an object
// as a plan.Ref.
func Look(namespace, format string, args ...any) Commands {
	line := []string{"kubectl"}
	if namespace != "" {
		line = append(line, "-n", namespace)
	}
	args = slices.Clone(args)
	for i, arg := range args {
		if ref, isRef := arg.(plan.Ref); isRef {
			args[i] = words.Qualified(ref)
		}
	}
	for word := range strings.FieldsSeq(format) {
		places := strings.Count(word, "%")
		line = append(line, fmt.Sprintf(word, args[:places]...))
		args = args[places:]
	}
	return Commands{{Args: line}}
}

// Change is like [Look], for a change that no owner reverts. If the change deletes pods, use
// subject.Cluster.DeletePods.
func Change(namespace, format string, args ...any) Commands {
	r := Look(namespace, format, args...)
	r[0].Changes = true
	return r
}

// ChangeSpec returns a command such as "scale" or "rollout undo". If the object has an owner, the
// answer suggests an edit of the owner instead.
func ChangeSpec(verb string, object plan.Ref, flags ...string) Commands {
	r := Change(object.Namespace, verb+" %s", object)
	r[0].Args, r[0].Edits = append(r[0].Args, flags...), object
	return r
}

// Edit returns the command that opens an object in an editor.
func Edit(object plan.Ref) Commands { return ChangeSpec("edit", object) }

// With returns the commands with a note for the last one. A note stands between commands that
// people paste. So it may name things, but it quotes no message or log, and has no shell syntax.
func (c Commands) With(note string, args ...any) Commands {
	c = slices.Clone(c)
	c[len(c)-1].Note = fmt.Sprintf(note, args...)
	return c
}

// Warn returns the commands with warnings for the last one.
func (c Commands) Warn(warnings []string) Commands {
	c = slices.Clone(c)
	c[len(c)-1].Warnings = warnings
	return c
}

// Warnings returns each warning of the commands once, as sentences.
func (c Commands) Warnings() string {
	var all []string
	for _, command := range c {
		all = append(all, command.Warnings...)
	}
	return words.Sentences(generic.Distinct(all)...)
}

// Then returns the commands, and more after them.
func (c Commands) Then(more Commands) Commands { return slices.Concat(c, more) }

// OnlyLooks returns the commands that change nothing.
func OnlyLooks(commands Commands) Commands {
	return generic.Filter(commands, func(c Command) bool { return !c.Changes })
}
