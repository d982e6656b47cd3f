package manifest

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	utilerrors "k8s.io/apimachinery/pkg/util/errors"
	"k8s.io/apimachinery/pkg/util/validation/field"

	builtin "github.com/kubeplan/kubeplan/internal/kube/kinds"
)

// repair reads a saved object again as its API server would serve it today. The API server has
// accepted the object, so what is wrong with it was done by the program that saved it. repair
// returns the number of values that it has dropped.
func (i *Item) repair(file string) (dropped int) {
	isNewEvent := i.Ref.Kind == "Event" && builtin.Group(i.Ref.APIVersion) == "events.k8s.io"
	isBeta := builtin.IsBeta(i.Ref.APIVersion, i.Ref.Kind)
	if i.Err == nil && !isNewEvent && !isBeta {
		return 0
	}
	var fields map[string]any
	decoder := json.NewDecoder(bytes.NewReader(i.JSON))
	decoder.UseNumber()
	if decoder.Decode(&fields) != nil {
		return 0
	}
	reread := func() Item {
		data, _ := json.Marshal(fields) // it was JSON
		return readItem(i.Where, data, readHeader(data))
	}
	switch kind, isBuiltin := builtin.Named(i.Ref.Kind); {
	case i.Ref.Kind == "":
		if kind, found := i.kindByPath(file, fields); found {
			fields["kind"], fields["apiVersion"] = kind.Name, kind.APIVersion
		}
	case isBeta:
		builtin.Stabilize(fields)
	case isNewEvent:
		for from, to := range eventFields {
			fields[to] = fields[from]
		}
		fields["apiVersion"] = kind.APIVersion
	case isBuiltin && IsOurGroup(i.Ref.APIVersion):
		// A saved workload has its defaults filled in, and the beta versions differ in little else.
		fields["apiVersion"] = kind.APIVersion
	}
	*i = reread()
	var invalid utilerrors.Aggregate
	if !errors.As(i.Err, &invalid) {
		return 0
	}
	wrong := map[string]*field.Error{}
	for _, err := range invalid.Errors() {
		if err, ok := err.(*field.Error); ok {
			wrong[strings.NewReplacer("[", ".", "]", "").Replace("."+err.Field)] = err
		}
	}
	replaceValues(fields, "", func(path string, value any) any {
		switch err, text := wrong[path], fmt.Sprint(value); {
		case err == nil:
			return value
		case err.Detail == "must be a string" && !isCollection(value): // an editor has removed the quotes
			return text
		case text == "null" || text == "": // some collectors write a missing time so
			return nil
		case err.Detail == "must be a time" && looseTime.MatchString(text):
			return looseTime.ReplaceAllString(strings.Replace(text, "Z", "+0000", 1), "${1}T$2$3:$4")
		case path == ".spec.replicas": // without it, the workload would seem to want 1 pod
			return value
		case i.Ref.Kind == "Secret" || err.Detail == "must be a base64 string" || mask.MatchString(text):
			dropped++
			return nil
		}
		return value
	})
	*i = reread()
	return dropped
}

// eventFields are the fields of events.k8s.io that have another name in the core group.
var eventFields = map[string]string{
	"regarding": "involvedObject", "note": "message", "reportingController": "reportingComponent", "deprecatedSource": "source",
	"deprecatedCount": "count", "deprecatedFirstTimestamp": "firstTimestamp", "deprecatedLastTimestamp": "lastTimestamp",
}

// looseTime is a time with a zone as Python and other programs write it: 2026-01-02 03:04:05+0000.
var looseTime = regexp.MustCompile(`^(\d{4}-\d\d-\d\d)[ T](\d\d:\d\d:[\d.]+)(?:([+-]\d\d):?(\d\d)|Z)$`)

// mask is what people and collectors put in place of a value.
var mask = regexp.MustCompile(`(?i)\*\*\*|redacted|hidden|masked|removed|^<.*>$|^x{3,}$`)

func isCollection(value any) bool {
	switch value.(type) {
	case map[string]any, []any:
		return true
	}
	return false
}

// replaceValues calls replace for all values below a JSON value, with paths such as
// ".ports.0.name". It passes neither objects nor lists of objects.
func replaceValues(value any, path string, replace func(path string, value any) any) any {
	switch value := value.(type) {
	case map[string]any:
		for key, member := range value {
			value[key] = replaceValues(member, path+"."+key, replace)
		}
		return value
	case []any:
		for i, element := range value {
			value[i] = replaceValues(element, fmt.Sprint(path, ".", i), replace)
		}
		if slices.ContainsFunc(value, isCollection) {
			return value
		}
	}
	return replace(path, value) // YAML reads [REDACTED] as a list
}

// kindByPath finds the kind of an object that client-go has saved without it. The selfLink names
// the resource, or else the path of the file does: pods/shop.json, shop/pods.json,
// pod/shop/web.json.
func (i Item) kindByPath(file string, fields map[string]any) (builtin.Kind, bool) {
	metadata, _ := fields["metadata"].(map[string]any)
	if link, _ := metadata["selfLink"].(string); link != "" {
		resource := path.Base(path.Dir(link))
		kind, found := builtin.Find(resource)
		group := strings.Split(link+"//", "/")[2] // /apis/apps/v1/... or /api/v1/...
		return kind, found && (strings.HasPrefix(link, "/api/") || group == kind.Group() || group == "extensions")
	}
	steps := strings.Split(filepath.ToSlash(strings.TrimSuffix(file, ".gz")), "/")
	steps[len(steps)-1] = strings.TrimSuffix(steps[len(steps)-1], path.Ext(steps[len(steps)-1]))
	for _, step := range slices.Backward(steps[max(0, len(steps)-3):]) {
		if step == i.Ref.Name || step == i.Ref.Namespace {
			continue
		}
		// Only the nearest step counts: further up, "nodes" is a folder for all data about a node.
		step = strings.ReplaceAll(step, "-", "")
		if kind, found := builtin.Find(step); found {
			return kind, true
		}
		return builtin.Find(strings.TrimSuffix(step, "s")) // pvcs
	}
	return builtin.Kind{}, false
}

// bareMask is a mask at the start of a YAML value, where * would begin an alias, or in JSON.
var (
	bareMask     = regexp.MustCompile(`(?m)^([ :-]*(?:[^\s"'#*][^\n]*?: +)?)(\*\*\*[^'\r\n]*)`)
	bareJSONMask = regexp.MustCompile(`(": *)(\*\*\*\w*\**)(,?\r?\n)`)
)

// quoteMasks puts quotes around the masks of a redactor that knows neither YAML nor JSON.
func quoteMasks(input Input) (quoted Input, isChanged bool) {
	data, err := Text(input.Data, input.Guard)
	if err != nil || !bytes.Contains(data, []byte("***")) {
		return input, false
	}
	input.Data = bareMask.ReplaceAll(bareJSONMask.ReplaceAll(data, []byte(`$1"$2"$3`)), []byte(`$1'$2'`))
	return input, true
}
