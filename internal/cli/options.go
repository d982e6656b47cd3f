package cli

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/kubeplan/kubeplan/internal/cli/kubectl"
	"github.com/kubeplan/kubeplan/internal/kube/kinds"
)

// options are the command line of one command. Each command has them in a file of its own, such as
// why_options.go. This file has the parser, and the flags of all commands.
type options interface {
	shared() *commonOptions
	addFlags(flags *flag.FlagSet)
	// check reads the arguments, and finds what does not go together.
	check() error
	run(p program) (status int, err error)
}

// newOptions returns the options of a command, or nil if there is no such command.
func newOptions(command string) options {
	switch command {
	case "plan":
		return &planOptions{commonOptions: commonOptions{use: kinds.Why}}
	case "preview":
		return &previewOptions{commonOptions: commonOptions{use: kinds.Preview}}
	case "why":
		return &whyOptions{commonOptions: commonOptions{use: kinds.Why}}
	case "wait":
		return &waitOptions{commonOptions: commonOptions{use: kinds.Why}}
	case "version", "--version", "-version":
		return &versionOptions{}
	case "completion":
		return &completionOptions{}
	}
	return nil
}

// commonOptions are what all commands have. Most of them say where the objects come from.
type commonOptions struct {
	kubectl.Flags
	programName string // for errors that suggest a command

	args []string // that are no flags
	from []string
	now  time.Time // zero: the clock
	use  kinds.Use // selects the kinds that are read from a cluster
}

func (o *commonOptions) shared() *commonOptions { return o }

func (o *commonOptions) addFlags(flags *flag.FlagSet) {
	o.AddTo(flags)
	addListFlag(flags, &o.from, "from")
	flags.Func("now", "", func(value string) (err error) {
		o.now, err = parseTime(value)
		return err
	})
}

// addListFlag defines a flag that can be repeated.
func addListFlag(flags *flag.FlagSet, values *[]string, names ...string) {
	for _, name := range names {
		flags.Func(name, "", func(value string) error {
			*values = append(*values, value)
			return nil
		})
	}
}

func addOutputFlag(flags *flag.FlagSet, output *string, formats ...string) {
	set := func(value string) error {
		*output = value
		if !slices.Contains(formats, value) {
			return fmt.Errorf("choose from %s", strings.Join(formats, ", "))
		}
		return nil
	}
	flags.Func("o", "", set)
	flags.Func("output", "", set)
}

// flagsOf returns the flags of a command. They are stored in its options.
func flagsOf(o options) *flag.FlagSet {
	flags := flag.NewFlagSet("kubeplan", flag.ContinueOnError)
	flags.SetOutput(io.Discard) // run prints what is wrong
	flags.Usage = func() {}
	o.addFlags(flags)
	return flags
}

// parse reads a command line. It returns the name of the command also with [flag.ErrHelp].
func parse(programName string, args []string) (command string, o options, err error) {
	if len(args) == 0 {
		return "", nil, errors.New("the command is missing: use preview, why, wait or plan")
	}
	if strings.HasPrefix(args[0], "-") { // flags before the command are as good as behind it
		leading := flagsOf(&whyOptions{})
		args = splitShorthands(leading, args)
		if leading.Parse(args) == nil && leading.NArg() > 0 {
			args = slices.Concat(leading.Args()[:1], args[:len(args)-leading.NArg()], leading.Args()[1:])
		}
	}
	command = args[0]
	o = newOptions(command)
	switch {
	case slices.Contains([]string{"help", "-h", "-help", "--help"}, command):
		return command, nil, flag.ErrHelp
	case o == nil:
		return command, nil, fmt.Errorf("unknown command %q: use preview, why, wait or plan", command)
	case command == "completion": // it has no flags
		o.shared().args = args[1:]
		return command, o, o.check()
	}

	o.shared().programName = programName

	// Flags may stand behind arguments.
	flags := flagsOf(o)
	for rest := args[1:]; ; rest = flags.Args()[1:] {
		if err := flags.Parse(splitShorthands(flags, rest)); err != nil {
			return command, nil, err
		}
		if flags.NArg() == 0 {
			return command, o, o.check()
		}
		o.shared().args = append(o.shared().args, flags.Arg(0))
	}
}

// splitShorthands separates a flag of one letter from its value, as in -nshop and -ojson, up to the
// first argument that is no flag. A flag with a longer name, such as -now, stays as it is.
func splitShorthands(flags *flag.FlagSet, args []string) []string {
	for i := 0; i < len(args) && len(args[i]) > 1 && args[i][0] == '-' && args[i] != "--"; i++ {
		name, _, hasValue := strings.Cut(strings.TrimLeft(args[i], "-"), "=")
		if known := flags.Lookup(name); known != nil {
			if !hasValue && !isSwitch(known) {
				i++
			}
		} else if short := flags.Lookup(args[i][1:2]); short != nil && !isSwitch(short) && name != "help" && name != "version" {
			args = slices.Concat(args[:i], []string{args[i][:2] + "=" + args[i][2:]}, args[i+1:])
		}
	}
	return args
}

// isSwitch reports whether the flag has no value.
func isSwitch(f *flag.Flag) bool {
	value, ok := f.Value.(interface{ IsBoolFlag() bool })
	return ok && value.IsBoolFlag()
}

func parseTime(value string) (time.Time, error) {
	t, err := time.Parse(time.RFC3339, value)
	if err != nil {
		return t, errors.New("must be a time such as 2026-01-02T03:04:05Z")
	}
	return t, nil
}
