// Walkthrough runs kubectl sessions on a simulated cluster, and prints each command with its
// output. The planners of this module are the controllers of that cluster.
//
// Without arguments, it runs all chapters. You can also name chapters, list them, or run your own
// script:
//
//	go run ./examples/walkthrough
//	go run ./examples/walkthrough replicaset
//	go run ./examples/walkthrough -list
//	go run ./examples/walkthrough ./my.txt
//
// A chapter is a folder in chapters/: a script (session.txt, see package script) and the manifests
// that it applies. The script says what each command is expected to print. If a command prints
// something else, the exit status is 1. A usage error has exit status 2.
package main

import (
	"embed"
	"flag"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"

	"github.com/kubeplan/kubeplan/plan/sim/script"
)

//go:embed chapters
var files embed.FS

func main() {
	os.Exit(run(os.Args[1:], os.Stdout, os.Stderr))
}

func run(args []string, stdout, stderr io.Writer) (status int) {
	flags := flag.NewFlagSet("walkthrough", flag.ContinueOnError)
	flags.SetOutput(stderr)
	flags.Usage = func() {
		fmt.Fprintln(stderr, "usage: walkthrough [-list] [CHAPTER...] [./SCRIPT...]")
		flags.PrintDefaults()
	}
	list := flags.Bool("list", false, "list the chapters instead of playing them")
	switch err := flags.Parse(args); err {
	case nil:
	case flag.ErrHelp:
		return 0
	default:
		return 2
	}
	chapters, err := find(flags.Args())
	if err != nil {
		fmt.Fprintln(stderr, err)
		return 2
	}
	for i, c := range chapters {
		if *list {
			title, _, _ := strings.Cut(c.script.String(), "\n")
			fmt.Fprintf(stdout, "%-12s %s\n", c.name, strings.TrimLeft(title, "# "))
			continue
		}
		if i > 0 {
			fmt.Fprintln(stdout)
		}
		if err := c.script.Play(c.files, stdout); err != nil {
			fmt.Fprintf(stderr, "\n%s did not go as expected:\n%v\n", c.name, err)
			status = 1
			continue
		}
		fmt.Fprintf(stderr, "[%d/%d] %s: %d commands, all as expected\n", i+1, len(chapters), c.name, c.script.Commands())
	}
	return status
}

// chapter is one session.
type chapter struct {
	name   string
	files  fs.FS // its manifests
	script *script.Script
}

// find returns the chapters of these names, or all. A name with a slash is that of a file.
func find(names []string) ([]chapter, error) {
	folders, err := fs.Glob(files, "chapters/*")
	if err != nil {
		return nil, err
	}
	var chapters []chapter
	if len(names) == 0 {
		for _, folder := range folders {
			_, name, _ := strings.Cut(path.Base(folder), "-")
			names = append(names, name)
		}
	}
	for _, name := range names {
		if strings.Contains(filepath.ToSlash(name), "/") {
			c, err := read(name, os.DirFS(filepath.Dir(name)), filepath.Base(name))
			if err != nil {
				return nil, err
			}
			_ = c.script.Update(c.files) // it may print anything; Play reports other errors
			chapters = append(chapters, c)
			continue
		}
		folder, err := fs.Glob(files, "chapters/?-"+name)
		if err != nil || len(folder) == 0 {
			return nil, fmt.Errorf("there is no chapter %q; -list shows all", name)
		}
		manifests, err := fs.Sub(files, folder[0])
		if err != nil {
			return nil, err
		}
		c, err := read(name, manifests, "session.txt")
		if err != nil {
			return nil, err
		}
		chapters = append(chapters, c)
	}
	return chapters, nil
}

func read(name string, files fs.FS, file string) (chapter, error) {
	text, err := fs.ReadFile(files, file)
	if err != nil {
		return chapter{}, fmt.Errorf("%s: %w", name, err)
	}
	parsed, err := script.Parse(name, string(text))
	return chapter{name, files, parsed}, err
}
