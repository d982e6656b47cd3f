package cli

import (
	"bufio"
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	utilerrors "k8s.io/apimachinery/pkg/util/errors"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/kubeplan/kubeplan/internal/input/manifest"
	"github.com/kubeplan/kubeplan/internal/planner/refusals"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/snapshot"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// answerRequests answers each line that is not blank with one line. The error says why it had to
// stop. valid is false if an answer has an error.
func (p program) answerRequests(files []string) (valid bool, err error) {
	valid = true
	answerLines := func(name string, r io.Reader) error {
		lines, err := p.withoutMark(r)
		if err != nil {
			return fmt.Errorf("%s: %w", name, withoutPath(err))
		}
		for number := 1; ; number++ {
			line, end := lines.ReadBytes('\n') // of any length
			if len(bytes.TrimSpace(line)) > 0 {
				planned, err := reply(fmt.Sprintf("%s: line %d", name, number), line, p.now).writeTo(p.stdout)
				if err != nil {
					return err
				}
				valid = valid && planned
			}
			switch {
			case end == io.EOF:
				return nil
			case end != nil:
				return fmt.Errorf("%s: line %d: %w", name, number, withoutPath(end))
			}
		}
	}
	var failed []error
	for _, file := range files {
		if err := p.open(file, answerLines); err != nil {
			failed = append(failed, err)
		}
	}
	return valid, errors.Join(failed...)
}

// withoutMark reads requests behind a byte order mark, if there is one. Windows PowerShell writes
// UTF-16, which comes from a file and so is read as a whole.
func (p program) withoutMark(r io.Reader) (*bufio.Reader, error) {
	lines := bufio.NewReader(r)
	begin, _ := lines.Peek(1) // a pipe may hold no more for now
	if len(begin) == 0 || begin[0] < 0x80 {
		return lines, nil
	}
	if mark, _ := lines.Peek(3); string(mark) == "\uFEFF" {
		_, err := lines.Discard(len(mark))
		return lines, err
	}
	data, err := manifest.ReadAll(lines, p.guard)
	if err == nil {
		data, err = manifest.Text(data, p.guard)
	}
	return bufio.NewReader(bytes.NewReader(data)), err
}

// reply answers one request.
func reply(where string, line []byte, clock func() time.Time) answer {
	members, err := readMembers(line, "id", "now", "workload", "items", "policy", "memory", "undone")
	request := request(members)
	workload, wrong := request.workload()
	err = cmp.Or(err, wrong)
	var result workloads.Result
	if err == nil {
		workload, result, err = request.plan(workload, clock)
	}
	if err != nil {
		err = fmt.Errorf("%s: %w", where, err)
	}
	a := newAnswer(workload, result, err)
	if a.ID = members["id"]; a.ID == nil {
		a.ID = json.RawMessage("null")
	}
	return a
}

// readMembers reads an object whose members are known and stand in it once. With an error come the
// members that could be read nevertheless.
func readMembers(line []byte, known ...string) (map[string]json.RawMessage, error) {
	members := map[string]json.RawMessage{}
	decoder := json.NewDecoder(bytes.NewReader(line))
	if begin, err := decoder.Token(); err != nil || begin != json.Delim('{') {
		return members, cmp.Or(err, errors.New("must be an object"))
	}
	var wrong error // the first
	for decoder.More() {
		token, err := decoder.Token()
		if err != nil {
			return members, err
		}
		var value json.RawMessage
		if err := decoder.Decode(&value); err != nil {
			return members, err
		}
		name := token.(string) // what else stands before a value is a syntax error
		_, twice := members[name]
		switch {
		case twice:
			wrong = cmp.Or(wrong, fmt.Errorf("duplicate field %q", name))
		case !slices.Contains(known, name):
			wrong = cmp.Or(wrong, fmt.Errorf("unknown field %q", name))
		default:
			members[name] = value
		}
	}
	if _, err := decoder.Token(); err == io.EOF {
		return members, io.ErrUnexpectedEOF
	} else if err != nil {
		return members, err
	}
	if _, err := decoder.Token(); err != io.EOF {
		return members, errors.New("more than one JSON value in the line")
	}
	return members, wrong
}

// request is a line of a stream: its members.
type request map[string]json.RawMessage

// member gives the JSON of a member: none if it is null.
func (r request) member(name string) []byte {
	if value := r[name]; string(value) != "null" {
		return value
	}
	return nil
}

// list gives the elements of a member.
func (r request) list(name string) (elements []json.RawMessage, err error) {
	if given := r.member(name); given != nil && json.Unmarshal(given, &elements) != nil {
		return nil, fmt.Errorf("%s: must be a list", name)
	}
	return elements, nil
}

// plan plans the workload that was asked for or, if none was, the only one there is. All items must
// be valid: a plan made without a pod that is there, but could not be read, would create another.
func (r request) plan(asked *plan.Ref, clock func() time.Time) (*plan.Ref, workloads.Result, error) {
	now, errNow := r.now(clock)
	undone, errUndone := r.undone()
	items, errItems := r.items()
	if err := cmp.Or(errNow, errUndone, errItems); err != nil {
		return asked, workloads.Result{}, err
	}
	workload, err := only(items, asked)
	if err != nil {
		return asked, workloads.Result{}, err
	}
	result, err := input{
		now:        now,
		observed:   snapshot.New(now, validObjects(items)...),
		read:       byObject(items),
		isStream:   true,
		undone:     undone,
		policyName: "policy",
		policy:     r.member("policy"),
		memory:     r.member("memory"),
	}.plan(workload)
	return &workload.Ref, result, err
}

// only chooses the workload that was asked for or, if none was, the only one there is.
func only(items []manifest.Item, asked *plan.Ref) (manifest.Item, error) {
	path := field.NewPath("workload")
	var t *target
	if asked != nil {
		kind, _ := workloads.Find(asked.Kind)
		t = &target{Kind: kind, namespace: asked.Namespace, name: asked.Name}
	}
	chosen, invalid := choose(items, t)
	switch {
	case len(invalid) > 0:
		return manifest.Item{}, manifest.Flat(utilerrors.NewAggregate(invalid))
	case len(chosen) != 1:
		return manifest.Item{}, field.Required(path, fmt.Sprintf("items contains %d workloads", len(chosen)))
	case asked != nil && asked.UID != "" && chosen[0].Object != nil && chosen[0].Object.GetUID() != asked.UID:
		return manifest.Item{}, field.NotFound(path.Child("uid"), asked.UID)
	}
	return chosen[0], nil
}

// workload is what the request names, as far as it can be read: nil if it names nothing.
func (r request) workload() (*plan.Ref, error) {
	named := r.member("workload")
	if named == nil {
		return nil, nil
	}
	var ref plan.Ref
	if err := manifest.Strict("workload", named, &ref); err != nil {
		return &ref, err
	}
	if ref.Namespace == "" {
		ref.Namespace = metav1.NamespaceDefault
	}
	path := field.NewPath("workload")
	kind, found := workloads.Find(ref.Kind)
	switch {
	case ref.Kind == "":
		return &ref, field.Required(path.Child("kind"), "")
	case !found:
		return &ref, field.Invalid(path.Child("kind"), ref.Kind, "must be "+kindNames())
	case ref.APIVersion != "" && ref.APIVersion != kind.APIVersion:
		return &ref, field.Invalid(path.Child("apiVersion"), ref.APIVersion, fmt.Sprintf("write %q for a %s", kind.APIVersion, kind.Name))
	case ref.Name == "":
		return &ref, field.Required(path.Child("name"), "")
	}
	ref.APIVersion, ref.Kind = kind.APIVersion, kind.Name
	return &ref, nil
}

// now is the time of the request, the clock's if it has none.
func (r request) now(clock func() time.Time) (time.Time, error) {
	given := r.member("now")
	if given == nil {
		return clock(), nil
	}
	var text string
	_ = json.Unmarshal(given, &text) // what is not text is no time either
	now, err := parseTime(text)
	if err != nil {
		return now, fmt.Errorf("now: %w, not %s", err, given)
	}
	return now, nil
}

// items reads the objects.
func (r request) items() ([]manifest.Item, error) {
	values, err := r.list("items")
	var items []manifest.Item
	for i, value := range values {
		items = append(items, manifest.ReadItems(fmt.Sprintf("items[%d]", i), value)...)
	}
	return items, err
}

// undone reads the list one by one, so that an error can say which element is wrong.
func (r request) undone() ([]plan.Undone, error) {
	list, err := r.list("undone")
	if err != nil {
		return nil, err
	}
	undone := make([]plan.Undone, len(list))
	for i, data := range list {
		if err := json.Unmarshal(data, &undone[i]); err != nil {
			return nil, fmt.Errorf("undone[%d]: %s", i, strings.TrimPrefix(err.Error(), "json: "))
		}
		refusal := undone[i].Refusal
		if _, creates := undone[i].Action.(plan.Create); creates || refusal == nil {
			continue
		}
		// The caller passes on every error of the API server. A Status without a code is a refusal,
		// unless it says Conflict.
		if refusal.Reason == metav1.StatusReasonConflict || refusal.Code != 0 && refusals.IsRetried(refusal) {
			undone[i].Refusal = nil
		}
	}
	return undone, nil
}
