// Package manifest reads manifests as kubectl does: YAML documents, JSON, or a mix of both.
//
// surroundings.go removes the text around the objects, and mistakes.go names what cannot be read.
// "go test ./internal/cli -fuzz DamagedDump" damages a dump, and runs why and preview on it.
package manifest

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"strconv"
	"strings"
)

// Document is one JSON value of an input, or the reason why there is none.
type Document struct {
	Where string // "web.yaml: document 2"
	JSON  []byte
	Err   error

	text []byte // of a document that cannot be read
	// template is the file of a Helm chart from which the document was rendered.
	template string
}

func (d Document) error() error {
	if d.Where == "" {
		return d.Err
	}
	return fmt.Errorf("%s: %w", d.Where, d.Err)
}

// Input is a file, or what else was read. The name may be empty.
type Input struct {
	Name string
	Data []byte
	// Bundle is the folder or the archive that contains the file. It is empty for a file that the
	// user has named.
	Bundle string
	// Err says why a file of a bundle could not be unpacked.
	Err error
	// Guard is told when the input is unpacked or converted.
	Guard Guard
}

// Documents splits an input into its values: YAML documents, JSON values one after the other, or
// both. The name is that of the file, if it has one. Empty documents, as templates leave them
// behind, do not count.
func Documents(name string, data []byte) []Document { return Input{Name: name, Data: data}.Documents() }

// Documents is like the function [Documents], with the guard of the input.
func (input Input) Documents() []Document { return input.documents(json.Valid) }

// documents leaves it to the caller to find out whether a value is JSON, if that is read anyway.
func (input Input) documents(isValid func([]byte) bool) []Document {
	name := input.Name
	if name != "" {
		name += ": "
	}
	text, err := Text(input.Data, input.Guard)
	if err == nil {
		err = mistake(text)
	}
	if err != nil {
		return []Document{{Where: strings.TrimSuffix(name, ": "), Err: err}}
	}
	var found []Document
	add := func(line int, value []byte, err error) {
		where := fmt.Sprintf("%sdocument %d", name, len(found)+1)
		if len(found) > 0 {
			where += fmt.Sprintf(" (line %d)", line)
		}
		found = append(found, Document{Where: where, JSON: value, Err: err})
	}
	for _, part := range parts(text) {
		part.guard = input.Guard
		first := len(found)
		if err := part.values(isValid, func(line int, value []byte) { add(line, value, nil) }); err != nil {
			add(part.lineAt(skipSpace(part.text, 0)), nil, err)
			found[len(found)-1].text = part.text
		}
		if source := helmSource.FindSubmatch(part.text); source != nil && len(found) > first {
			found[first].template = string(source[1])
		}
	}
	return found
}

// part is what stands between two "---".
type part struct {
	text  []byte
	lines int // before it in the input
	guard Guard
}

// parts cuts at the lines that begin with "---" or "...", which can be nothing else in YAML and
// do not occur in JSON. What follows on the line of a marker, and directives such as "%YAML 1.2",
// are handled as YAML has it.
func parts(data []byte) []part {
	var cut []part
	start, begin, lines := 0, 0, 0 // the byte and the line where the part begins, the lines read
	for at := 0; at < len(data); {
		end := len(data)
		if newline := bytes.IndexByte(data[at:], '\n'); newline >= 0 {
			end = at + newline + 1
		}
		line := bytes.TrimRight(data[at:end], " \t\r\n")
		if isMarker(line) {
			cut = append(cut, part{text: data[start:at], lines: begin})
			rest := bytes.TrimLeft(data[at+len("---"):end], " \t")
			start, begin = end-len(rest), lines
		}
		at = end
		lines++
	}
	return append(cut, part{text: data[start:], lines: begin})
}

func isMarker(line []byte) bool {
	hasMarker := bytes.HasPrefix(line, []byte("---")) || bytes.HasPrefix(line, []byte("..."))
	return hasMarker && (len(line) == 3 || line[3] == ' ' || line[3] == '\t')
}

// lineAt returns the line of a byte.
func (p part) lineAt(at int) int { return p.lines + 1 + bytes.Count(p.text[:at], []byte("\n")) }

// values reads a part as JSON if it can be, else as YAML. It finds the values before an error, too.
func (p part) values(isValid func([]byte) bool, found func(line int, value []byte)) error {
	begin := skipSpace(p.text, 0)
	line, counted := p.lineAt(begin), begin
	isJSON := begin < len(p.text) && (p.text[begin] == '{' || p.text[begin] == '[')
	for at := begin; isJSON && at < len(p.text); at = skipSpace(p.text, at) {
		end := min(skipValue(p.text, at), len(p.text))
		if !isValid(p.text[at:end]) {
			if at > begin {
				return p.jsonError(at)
			}
			break // a YAML document may be written with braces, too
		}
		line += bytes.Count(p.text[counted:at], []byte("\n"))
		counted = at
		found(line, p.text[at:end])
		if at = skipSpace(p.text, end); at == len(p.text) {
			return nil
		}
	}
	value, err := p.yamlValue()
	switch {
	case err != nil && isJSON && err != errAliases && !errors.Is(err, errTextAfterEnd):
		return p.jsonError(begin)
	case err == nil && value != nil:
		found(line, value)
	}
	return err
}

// jsonError tells what is wrong with the value that begins at a byte, and in which line.
func (p part) jsonError(begin int) error {
	var value json.RawMessage
	err := json.Unmarshal(p.text[begin:], &value)
	var syntax *json.SyntaxError
	if !errors.As(err, &syntax) {
		return err
	}
	until := min(begin+int(syntax.Offset), len(p.text))
	return fmt.Errorf("line %d: %s", p.lineAt(until), explain(p.text, p.lineAt(until)-p.lines, err.Error()))
}

// yamlValue is the part as JSON: nil if it says nothing. A key that stands twice is an error.
func (p part) yamlValue() ([]byte, error) {
	text := p.text
	for line := range bytes.Lines(text) { // directives stand before anything else and tell us nothing
		if line[0] != '%' && len(bytes.TrimSpace(line)) > 0 {
			break
		}
		text = text[len(line):]
	}
	p.lines += bytes.Count(p.text[:len(p.text)-len(text)], []byte("\n"))
	p.text = text

	value, err := yamlToJSON(p.text, p.guard)
	if err != nil {
		return nil, p.yamlError(err)
	}
	if line := lineAfterEnd(p.text); line > 0 {
		return nil, fmt.Errorf("line %d: %w", p.lines+line, errTextAfterEnd)
	}
	if len(value) == 0 || string(value) == "null" {
		return nil, nil
	}
	return value, nil
}

// yamlError gives an error of the YAML reader the line in the input, and the most common mistake
// its name.
func (p part) yamlError(err error) error {
	if err == errAliases {
		return err
	}
	message := strings.TrimPrefix(err.Error(), "error converting YAML to JSON: ")
	message = strings.TrimPrefix(message, "yaml: ")
	message = strings.TrimPrefix(message, "unmarshal errors:\n  ")
	message = withoutValues(strings.ReplaceAll(message, "\n  ", "; "))

	named := namedLine(message)
	first := max(named, 1) // the reader does not name the first line
	if lines := bytes.Split(p.text, []byte("\n")); first <= len(lines) && indentedByTab(lines[first-1]) {
		return fmt.Errorf("line %d: a tab indents the line: YAML allows only spaces there", p.lines+first)
	}
	return errors.New(explain(p.text, named, lineNumber.ReplaceAllStringFunc(message, func(named string) string {
		line, _ := strconv.Atoi(strings.TrimPrefix(named, "line "))
		return fmt.Sprintf("line %d", p.lines+line)
	})))
}

var lineNumber = regexp.MustCompile(`\bline (\d+)`)

// namedLine returns the first line that a message of the YAML reader names, or 0.
func namedLine(message string) (line int) {
	if named := lineNumber.FindStringSubmatch(message); named != nil {
		line, _ = strconv.Atoi(named[1])
	}
	return line
}

func indentedByTab(line []byte) bool {
	indent := line[:len(line)-len(bytes.TrimLeft(line, " \t"))]
	return bytes.Contains(indent, []byte("\t"))
}
