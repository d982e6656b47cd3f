package manifest

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	"github.com/kubeplan/kubeplan/internal/text"
	"github.com/kubeplan/kubeplan/plan"
)

// Dump is what was saved from a cluster.
type Dump struct {
	// Items include those with an error, unless they are from a bundle.
	Items []Item
	// Invalid are the errors that belong to no single item.
	Invalid []error
	// Skipped says in one line what was left out or corrected. It is empty if nothing was.
	Skipped string
	// Logs are the ends of the logs that stand between the objects. [ReadLogs] finds the others.
	Logs map[Log]string
}

// maxErrors is how many errors a person reads. More errors usually have the same cause.
const maxErrors = 10

// Err says what is wrong with the dump.
func (d Dump) Err() error {
	wrong := slices.Clone(d.Invalid)
	for _, i := range d.Items {
		if err := i.problem(); err != nil {
			wrong = append(wrong, err)
		}
	}
	if len(wrong) > maxErrors {
		wrong = append(wrong[:maxErrors], fmt.Errorf("and %s", text.Count(len(wrong)-maxErrors, "more error")))
	}
	return errors.Join(wrong...)
}

func (i Item) problem() error {
	if i.IsUnknown() {
		i.Err = i.unknownKind()
	}
	return i.Failure()
}

// Items returns all objects of inputs that must be right as they are, such as manifests.
func Items(inputs ...Input) ([]Item, error) {
	dump := merge(inParallel(inputs, func(_ int, input Input) file { return Reader{}.readInput(input, false) }))
	return dump.Items, dump.Err()
}

// ReadDump returns the objects of inputs that were saved together. It corrects what redaction and
// old API versions have done to saved objects. A support bundle has many files that are no objects,
// so what cannot be read in a bundle is skipped. In a file that the user has named, it is an error.
func ReadDump(inputs ...Input) Dump { return Reader{}.ReadDump(inputs...) }

// ReadDump is like the function [ReadDump], with these options.
func (r Reader) ReadDump(inputs ...Input) Dump {
	return merge(inParallel(inputs, func(_ int, input Input) file { return r.readInput(input, true) }))
}

// file is what one input contains.
type file struct {
	Input
	items    []Item
	invalid  []error // documents that are neither YAML nor JSON
	redacted int     // values that were dropped
	logs     map[Log]string
}

func (r Reader) readInput(input Input, isDump bool) file {
	if input.Err == nil {
		input.Data, input.Err = decoded(input.Data, input.Guard)
	}
	if input.Err != nil {
		return file{Input: input, invalid: []error{Document{Where: input.Name, Err: input.Err}.error()}}
	}
	// The decoder checks the syntax of each object. Only after an error is the whole text checked,
	// which finds the line.
	f := r.parse(input, isDump, func([]byte) bool { return true })
	isJSONError := func(i Item) bool { return i.Err != nil && !json.Valid(i.JSON) }
	if len(f.invalid) > 0 || slices.ContainsFunc(f.items, isJSONError) {
		f = r.parse(input, isDump, json.Valid)
	}
	if isDump && len(f.invalid) > 0 {
		if quoted, isChanged := quoteMasks(input); isChanged {
			f = r.parse(quoted, isDump, json.Valid)
		}
	}
	f.logs = logsIn(input.Data)
	return f
}

func (r Reader) parse(input Input, isDump bool, isValid func([]byte) bool) file {
	f := file{Input: input}
	for _, d := range input.documents(isValid) {
		if d.Err != nil {
			f.invalid = append(f.invalid, d.error())
		} else {
			f.items = append(f.items, r.ReadItems(d.Where, d.JSON)...)
		}
	}
	for i := range f.items {
		if item := &f.items[i]; isDump && item.isSaved {
			f.redacted += item.repair(input.Name)
		}
	}
	return f
}

// merge puts files together, and keeps one item of each object.
func merge(files []file) (dump Dump) {
	type origin struct {
		place  int // in the items
		bundle string
	}
	var skipped skips
	origins := map[plan.Ref]origin{}
	dump.Logs = map[Log]string{}
	for _, f := range files {
		maps.Copy(dump.Logs, f.logs)
		if skipped.values += f.redacted; f.Bundle != "" {
			f = skipped.filter(f)
		}
		dump.Invalid = append(dump.Invalid, f.invalid...)
		for _, i := range f.items {
			first, isKnown := origins[i.Ref]
			if !isKnown || i.Ref.Name == "" || i.Err != nil || dump.Items[first.place].Err != nil {
				origins[i.Ref] = origin{len(dump.Items), f.Bundle}
				dump.Items = append(dump.Items, i)
				continue
			}
			kept := &dump.Items[first.place]
			before, after := kept.Object.GetResourceVersion(), i.Object.GetResourceVersion()
			// Nodes and events change all the time, and collecting a bundle takes minutes. Two
			// files with different states are not merged: a pod of the older file may be gone.
			mayDiffer := i.Ref.Kind == "Node" || i.Ref.Kind == "Event" || f.Bundle != "" && f.Bundle == first.bundle
			switch {
			case before == after && (before != "" || reflect.DeepEqual(kept.Object, i.Object)):
			case mayDiffer:
				if skipped.older++; cmp.Or(cmp.Compare(len(after), len(before)), cmp.Compare(after, before)) > 0 { // they are numbers
					*kept = i
				}
			default:
				dump.Invalid = append(dump.Invalid, fmt.Errorf("%s: a different version of %s is in %s. Keep only the newer version",
					i.Where, i.Ref, kept.Where))
				dump.Items = append(dump.Items, i)
			}
		}
	}
	dump.Skipped = skipped.String()
	return dump
}

// skips is what a dump leaves out.
type skips struct {
	others        []string // files without objects
	unread        []error  // documents and objects
	values, older int
}

// filter returns the objects of a file that can be read, and counts the rest.
func (s *skips) filter(f file) file {
	items, hasOthers := []Item{}, false
	for _, i := range f.items {
		switch err := i.problem(); {
		case i.Ref.Kind == "" || i.Ref.Name == "":
			hasOthers = true
		case err != nil:
			s.unread = append(s.unread, err)
		default:
			items = append(items, i)
		}
	}
	if s.unread = append(s.unread, f.invalid...); hasOthers {
		s.others = append(s.others, f.Name)
	}
	return file{Input: f.Input, items: items}
}

func (s skips) String() string {
	var parts []string
	if len(s.unread) > 0 { // first, since it may matter
		first, _, _ := strings.Cut(text.OneLine(s.unread[0].Error()), "; line ") // the YAML parser lists every mistake
		parts = append(parts, fmt.Sprintf("%s that cannot be read (first error: %s)", text.Count(len(s.unread), "document"), first))
	}
	if len(s.others) > 0 {
		parts = append(parts, fmt.Sprintf("%s with data other than Kubernetes objects (first file: %s)", text.Count(len(s.others), "file"), text.OneLine(s.others[0])))
	}
	if s.values > 0 {
		parts = append(parts, text.Count(s.values, "redacted value"))
	}
	if s.older > 0 {
		parts = append(parts, text.Count(s.older, "duplicate"))
	}
	if len(parts) == 0 {
		return ""
	}
	return "skipped " + strings.Join(parts, ", ")
}
