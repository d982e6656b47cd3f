package cli

import (
	"cmp"
	"errors"
	"flag"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/kubeplan/kubeplan/plan/workloads"
)

// completions are the scripts that complete commands, by shell. They ask complete, and so does the
// script for kubectl, which runs it for "kubectl kubeplan".
//
// macOS has bash 3.2. It lacks compopt, and joins a slice of an array if IFS has no space.
var completions = map[string]string{
	"bash": `_kubeplan() {
  local reply
  reply=$(kubeplan __complete "${COMP_WORDS[@]:1:COMP_CWORD}" 2>/dev/null)
  local IFS=$'\n'
  COMPREPLY=(${reply%:*})
  if [ "${reply##*:}" = 6 ]; then compopt -o nospace 2>/dev/null; fi
}
complete -F _kubeplan -o default kubeplan
`,
	"zsh": `_kubeplan() {
  local -a lines
  lines=("${(@f)$(kubeplan __complete "${(@)words[2,CURRENT]}" 2>/dev/null)}")
  case $lines[-1] in
  :0) _files ;;
  :6) compadd -S '' -- "${(@)lines[1,-2]}" ;;
  *) compadd -- "${(@)lines[1,-2]}" ;;
  esac
}
compdef _kubeplan kubeplan
`,
	"fish": `function _kubeplan
  set -l reply (kubeplan __complete (commandline -opc)[2..] (commandline -ct) 2>/dev/null)
  if test "$reply[-1]" = :0
    __fish_complete_path (commandline -ct)
  end
  string match -v ':*' -- $reply
end
complete -c kubeplan -f -a "(_kubeplan)"
`,
	"kubectl": `#!/bin/sh
exec kubectl-kubeplan __complete "$@"
`,
}

type completionOptions struct{ versionOptions }

func (o *completionOptions) check() error {
	if len(o.args) != 1 || completions[o.args[0]] == "" {
		return errors.New("completion needs one argument: bash, zsh, fish or kubectl")
	}
	return nil
}

func (o *completionOptions) run(p program) (int, error) {
	fmt.Fprint(p.stdout, completions[o.args[0]])
	return exitOK, nil
}

// What the shell does with the words, as the completions of kubectl say it.
const (
	orFiles = 0 // if there are no words, it offers files
	noFiles = 4
	noSpace = 6 // the word goes on
)

// complete prints how the last argument may go on, and a directive for the shell.
func (p program) complete(args []string) {
	last := len(args) - 1
	words, directive := p.choices(args[:last], args[last])
	for _, word := range words {
		if strings.HasPrefix(word, args[last]) {
			fmt.Fprintln(p.stdout, word)
		}
	}
	fmt.Fprintf(p.stdout, ":%d\n", directive)
}

func (p program) choices(before []string, word string) (words []string, directive int) {
	if len(before) == 0 {
		return []string{"preview", "why", "wait", "plan", "version", "completion"}, noFiles
	}
	command := before[0]
	o := cmp.Or[options](newOptions(command), &versionOptions{})
	flags := flagsOf(o)
	if strings.HasPrefix(word, "-") {
		flags.VisitAll(func(f *flag.Flag) {
			words = append(words, strings.Repeat("-", min(len(f.Name), 2))+f.Name)
		})
		return words, noFiles
	}
	if name, isFlag := strings.CutPrefix(before[len(before)-1], "-"); isFlag {
		f := flags.Lookup(strings.TrimPrefix(name, "-"))
		if f != nil && !isSwitch(f) {
			return nil, orFiles // its value
		}
	}
	switch command {
	case "completion":
		return slices.Sorted(maps.Keys(completions)), noFiles
	case "preview", "why", "wait":
	default:
		return nil, orFiles
	}
	kind, _, hasKind := strings.Cut(word, "/")
	if !hasKind {
		for _, kind := range workloads.All() {
			words = append(words, kind.ShortName+"/")
		}
		return words, noSpace
	}
	_ = flags.Parse(slices.DeleteFunc(before[1:], func(arg string) bool { return arg == "drain" })) // for the namespace
	output, _ := p.kubectl(nil, o.shared().NamespacedArgs("get", kind, "-o", "name")...)
	for name := range strings.FieldsSeq(string(output)) {
		_, name, _ = strings.Cut(name, "/")
		words = append(words, kind+"/"+name)
	}
	return words, noFiles
}
