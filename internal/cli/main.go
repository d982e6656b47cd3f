// Package cli is the command-line tool: it reads flags, files and kubectl, calls the library, and
// prints the result. help.txt describes the commands.
package cli

import (
	_ "embed"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"runtime/debug"
	"strings"
	"time"
	_ "time/tzdata" // the time zones of CronJobs

	"github.com/kubeplan/kubeplan/internal/cli/kubectl"
	"github.com/kubeplan/kubeplan/internal/input/manifest"
	"github.com/kubeplan/kubeplan/internal/text"
)

// Main runs the tool with the arguments and streams of the process, and returns its exit status.
func Main() int {
	runner := &kubectl.Runner{Terminal: os.Stderr, IsStdinTerminal: isTerminal(os.Stdin)}
	p := program{
		stdin: os.Stdin, stdout: os.Stdout, stderr: os.Stderr,
		now:            time.Now,
		sleep:          time.Sleep,
		kubectl:        runner.Run,
		stopKubectlAt:  runner.StopAt,
		stdinTerminal:  isTerminal(os.Stdin),
		stdoutTerminal: isTerminal(os.Stdout) && os.Getenv("NO_COLOR") == "",
	}
	if isTerminal(os.Stderr) {
		p.terminal = os.Stderr
	}
	if strings.HasPrefix(filepath.Base(os.Args[0]), "kubectl-") {
		p.stdout, p.stderr = plugin{p.stdout}, plugin{p.stderr}
	}
	defer paceCollector()()
	return p.runWithin(memoryLimit(), os.Args[1:])
}

// plugin writes what the program says in the words of somebody who calls it as a plugin of kubectl.
type plugin struct{ io.Writer }

var ownCommand = regexp.MustCompile(`\bkubeplan (preview|why|wait|plan|version|completion|-h)\b`)

func (w plugin) Write(text []byte) (int, error) {
	_, err := w.Writer.Write(ownCommand.ReplaceAll(text, []byte("kubectl kubeplan $1")))
	return len(text), err
}

// messages shows text of others as text.
type messages struct{ io.Writer }

func (w messages) Write(message []byte) (int, error) {
	_, err := io.WriteString(w.Writer, text.Plain(string(message)))
	return len(message), err
}

func isTerminal(f *os.File) bool {
	info, err := f.Stat()
	return err == nil && info.Mode()&os.ModeCharDevice != 0
}

// program is a run of the program, without its process.
type program struct {
	stdin          io.Reader
	stdout, stderr io.Writer
	now            func() time.Time
	sleep          func(time.Duration)
	kubectl        kubectl.Client
	stopKubectlAt  func(deadline time.Time)
	// stdinTerminal says that nobody has piped anything in, stdoutTerminal that colors are welcome.
	stdinTerminal, stdoutTerminal bool
	terminal                      io.Writer // shows how far long work is; nil if nobody looks
	// dumpLogs are the logs that stood between the objects of --from. A pipe cannot be read again.
	dumpLogs map[manifest.Log]string
	guard    manifest.Guard // see runWithin
}

// The exit statuses.
const (
	exitOK    = 0
	exitFound = 1 // a broken limit, a stuck workload, or input that is invalid
	exitError = 2
)

func (p program) run(args []string) int {
	p.stderr = messages{p.stderr}
	p.dumpLogs = map[manifest.Log]string{}
	if len(args) > 1 && args[0] == "__complete" {
		p.complete(args[1:])
		return exitOK
	}
	command, o, err := parse(args)
	if errors.Is(err, flag.ErrHelp) {
		fmt.Fprint(p.stdout, usage(command))
		return exitOK
	}
	if err != nil {
		fmt.Fprintf(p.stderr, "kubeplan: %v\nRun 'kubeplan -h' for usage.\n", err)
		return exitError
	}
	if now := o.shared().now; !now.IsZero() {
		p.now = func() time.Time { return now }
	}
	status, err := o.run(p)
	if err != nil {
		fmt.Fprintf(p.stderr, "kubeplan: %v\n", err)
	}
	return status
}

// versionOptions accepts the flags of all commands, which an alias may add.
type versionOptions struct{ commonOptions }

func (o *versionOptions) addFlags(flags *flag.FlagSet) {
	o.commonOptions.addFlags(flags)
	addOutputFlag(flags, new(string), "text")
}

func (o *versionOptions) check() error { return nil }

func (o *versionOptions) run(p program) (int, error) {
	fmt.Fprintln(p.stdout, version())
	return exitOK, nil
}

func version() string {
	info, ok := debug.ReadBuildInfo()
	if !ok || info.Main.Version == "" {
		return "kubeplan (development)"
	}
	return "kubeplan " + info.Main.Version
}

//go:embed help.txt
var help string

// usage is the whole help, or what it says about one command and about all.
func usage(command string) string {
	help := strings.Replace(help, "SAVE-COMMAND", kubectl.SaveCommand(), 1)
	_, section, found := strings.Cut(help, "\n# "+command+"\n\n")
	if !found {
		return help
	}
	section, _, _ = strings.Cut(section, "\n# ")
	general, _, _ := strings.Cut(help, "\n# ")
	_, synopsis, _ := strings.Cut(general, "\tkubeplan "+command)
	synopsis, _, _ = strings.Cut(synopsis, "  ")
	_, common, _ := strings.Cut(general, "All commands")
	return fmt.Sprintf("Usage: kubeplan %s%s\n\n%s\nAll commands%s", command, synopsis, section, common)
}
