package cli

import (
	"errors"
	"fmt"
	"io"
	"maps"
	"os"

	"github.com/kubeplan/kubeplan/internal/input/manifest"
	"github.com/kubeplan/kubeplan/internal/text"
)

// stdinName is how an error names standard input.
const stdinName = "standard input"

// readInputs reads manifests from files, archives and folders. A file that cannot be unpacked is an
// error.
func (p program) readInputs(isRecursive bool, names ...string) (inputs []manifest.Input, invalid []error) {
	all, invalid := p.unpack(isRecursive, names)
	for _, input := range all {
		if input.Err != nil {
			invalid = append(invalid, fmt.Errorf("%s: %w", input.Name, input.Err))
		} else {
			inputs = append(inputs, input)
		}
	}
	return inputs, invalid
}

// unpack reads files, and the YAML and JSON files in archives and folders.
func (p program) unpack(isRecursive bool, names []string) (inputs []manifest.Input, invalid []error) {
	for _, name := range names {
		err := p.open(name, func(shown string, r io.Reader) (err error) {
			var read []manifest.Input
			if isFolder(name) {
				read, err = manifest.ReadFolder(name, isRecursive, p.guard)
			} else {
				read, err = manifest.ReadFile(shown, r, p.guard)
			}
			if err != nil {
				return fmt.Errorf("%s: %w", shown, err)
			}
			inputs = append(inputs, read...)
			return nil
		})
		if err != nil {
			invalid = append(invalid, err)
		}
	}
	return inputs, invalid
}

func isFolder(name string) bool {
	info, err := os.Stat(name)
	return name != "-" && err == nil && info.IsDir()
}

// checkSubfolders says if a folder has manifests that are not read without -R. It is an error if it
// has no others: "helm template --output-dir" writes such a folder.
func (p program) checkSubfolders(name string, isRecursive bool) error {
	if isRecursive || !isFolder(name) {
		return nil
	}
	switch read, all := manifest.Files(name, false), manifest.Files(name, true); {
	case len(read) == len(all):
	case len(read) == 0:
		return fmt.Errorf("%s has manifests only in subfolders, such as %s: add -R", name, all[0])
	default:
		fmt.Fprintf(p.stderr, "note: skipped %s in subfolders of %s: -R reads them\n", text.Count(len(all)-len(read), "file"), name)
	}
	return nil
}

// readDump reads what was saved from a cluster, and says in one line what it has skipped.
func (p program) readDump(names []string) manifest.Dump {
	meter, done := p.busy("reading", "objects")
	inputs, invalid := p.unpack(true, names)
	dump := manifest.Reader{IsReadOnly: true, Progress: meter.add}.ReadDump(inputs...)
	done()
	dump.Invalid = append(invalid, dump.Invalid...)
	if p.dumpLogs != nil {
		maps.Copy(p.dumpLogs, dump.Logs)
	}
	if dump.Skipped != "" {
		fmt.Fprintf(p.stderr, "note: %s\n", dump.Skipped)
	}
	return dump
}

// readFiles returns the objects of all files, and what is wrong with the files themselves.
func (p program) readFiles(isCluster bool, files ...string) (items []manifest.Item, invalid []error) {
	inputs, invalid := p.readInputs(isCluster, files...)
	for _, input := range inputs {
		for _, d := range input.Documents() {
			if d.Err != nil {
				invalid = append(invalid, fmt.Errorf("%s: %w", d.Where, d.Err))
				continue
			}
			items = append(items, manifest.ReadItems(d.Where, d.JSON)...)
		}
	}
	return items, invalid
}

// open reads a file, or standard input if its name is "-".
func (p program) open(file string, read func(name string, r io.Reader) error) error {
	if file == "-" {
		return read(stdinName, p.stdin)
	}
	f, err := os.Open(file)
	if err != nil {
		return fmt.Errorf("%s: %w", file, withoutPath(err))
	}
	defer f.Close()
	return read(file, f)
}

// withoutPath removes the file's name from an error of the file system: our errors begin with it.
func withoutPath(err error) error {
	var pathError *os.PathError
	if errors.As(err, &pathError) {
		return pathError.Err
	}
	return err
}
