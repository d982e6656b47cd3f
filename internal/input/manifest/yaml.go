package manifest

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"runtime"
	"slices"
	"sort"
	"strings"
	"sync"
	"sync/atomic"
	"unicode"

	"k8s.io/apimachinery/pkg/util/yaml"
)

// yamlToJSON converts one YAML document. A key that stands twice is an error.
func yamlToJSON(text []byte, guard Guard) (value json.RawMessage, err error) {
	if isInflated(text) {
		return nil, errAliases
	}
	if list := listToJSON(text, guard); list != nil {
		return list, nil
	}
	err = yaml.UnmarshalStrict(text, &value)
	if err == nil || !strings.Contains(err.Error(), "already set") || !mergeKey.Match(text) {
		return value, err
	}
	// A key beside << replaces the merged one, but the strict reader says that it stands twice.
	// With ordinary keys in place of <<, only the keys that are written twice are left.
	merges := 0
	unmerged := mergeKey.ReplaceAllFunc(text, func([]byte) []byte {
		merges++
		return fmt.Appendf(nil, "<<%d:", merges)
	})
	if err := yaml.UnmarshalStrict(unmerged, &value); err != nil {
		return nil, err
	}
	err = yaml.Unmarshal(text, &value)
	return value, err
}

var mergeKey = regexp.MustCompile(`<< *:`)

var errTextAfterEnd = errors.New("text follows the end of the document: put --- between two objects, or correct the indentation")

// lineAfterEnd returns the line of a text that follows the value of a valid document, or 0. The
// YAML reader drops such a text without an error.
func lineAfterEnd(text []byte) int {
	for line := range bytes.Lines(text) {
		content := bytes.TrimSpace(line)
		if len(content) == 0 || content[0] == '#' {
			continue
		}
		if unicode.IsLetter(rune(line[0])) && bytes.Contains(content, []byte(":")) {
			return 0 // a mapping that begins at the margin ends only with its document
		}
		break
	}
	// Below a key, the same text is an error. The line of the key makes up for the fact that the
	// parser counts lines from 0.
	nested := []byte("document:\n")
	for line := range bytes.Lines(text) {
		nested = append(append(nested, ' '), line...)
	}
	var value json.RawMessage
	if err := yaml.Unmarshal(nested, &value); err != nil {
		return min(max(1, namedLine(err.Error())), bytes.Count(bytes.TrimRight(text, "\n"), []byte("\n"))+1)
	}
	return 0
}

// listToJSON converts a list as kubectl prints it, one item at a time: the YAML reader needs about
// 30 times the memory of what it reads at once. It returns nil for any other document, and if a
// part cannot be read by itself. Reading the whole document then gives the result or the error.
func listToJSON(text []byte, guard Guard) []byte {
	var starts []int // of the items
	key, end, at := -1, len(text), 0
	for line := range bytes.Lines(text) {
		switch trimmed := bytes.TrimRight(line, " \r\n"); {
		case key < 0 && string(trimmed) == "items:":
			key = at
		case key < 0 || at > end || len(trimmed) == 0:
		case bytes.HasPrefix(line, []byte("- ")):
			starts = append(starts, at)
		case len(starts) == 0:
			return nil
		case line[0] != ' ' && line[0] != '#':
			end = min(end, at)
		}
		at += len(line)
	}
	var rest map[string]json.RawMessage
	if len(starts) < 2 || yaml.UnmarshalStrict(slices.Concat(text[:starts[0]], text[end:]), &rest) != nil || string(rest["items"]) != "null" {
		return nil
	}
	delete(rest, "items")
	bounds := append(starts, end)
	items := inParallel(starts, func(i, start int) []byte {
		var item json.RawMessage // a list of one item
		if yaml.UnmarshalStrict(text[start:bounds[i+1]], &item) != nil || len(item) < len("[0]") {
			return nil
		}
		return item[1 : len(item)-1]
	})
	head, err := json.Marshal(rest)
	if err != nil || len(rest) == 0 || slices.ContainsFunc(items, func(item []byte) bool { return item == nil }) {
		return nil
	}
	items[0] = slices.Concat(head[:len(head)-1], []byte(`,"items":[`), items[0])
	items[len(items)-1] = slices.Concat(items[len(items)-1], []byte("]}"))
	guard.announce(int64(len(text)))
	return bytes.Join(items, []byte(","))
}

// inParallel returns the results of a function for all values, in their order.
func inParallel[V, R any](values []V, f func(int, V) R) []R {
	results := make([]R, len(values))
	var taken atomic.Int64
	work := func() {
		for i := int(taken.Add(1)) - 1; i < len(values); i = int(taken.Add(1)) - 1 {
			results[i] = f(i, values[i])
		}
	}
	var group sync.WaitGroup
	for range min(runtime.GOMAXPROCS(0), len(values)) - 1 {
		group.Go(work)
	}
	work()
	group.Wait()
	return results
}

// maxInflation is how many times its own size the aliases of a document may add. The YAML reader
// limits only the number of nodes, so a long string with many aliases would take all memory.
const maxInflation = 100

var (
	errAliases = errors.New("its YAML aliases make it more than 100 times larger, which is the limit: write the values out")
	// The YAML reader accepts these characters in the name of an anchor.
	anchorOrAlias = regexp.MustCompile(`[&*][\w-]+`)
)

// isInflated estimates what the aliases of a document stand for, without expanding them.
func isInflated(text []byte) bool {
	if bytes.IndexByte(text, '&') < 0 || bytes.IndexByte(text, '*') < 0 {
		return false
	}
	type span struct{ start, end int } // the end is found when an alias needs it
	anchors := map[string]*span{}
	places, added := []int{0}, []int{0} // the aliases up to a place have added so many bytes
	addedBefore := func(at int) int { return added[sort.SearchInts(places, at)-1] }
	for at := 0; ; {
		next := bytes.IndexAny(text[at:], "&*")
		if next < 0 {
			return false
		}
		start := at + next
		at = start + 1
		token := anchorOrAlias.Find(text[start:min(start+128, len(text))])
		if !bytes.HasPrefix(text[start:], token) || token == nil || start > 0 && !isDelimiter(text[start-1]) {
			continue
		}
		if token[0] == '&' {
			anchors[string(token[1:])] = &span{start: start + len(token)}
		} else if anchor := anchors[string(token[1:])]; anchor != nil {
			if anchor.end == 0 {
				anchor.end = nodeEnd(text[:start], anchor.start)
			}
			total := added[len(added)-1] + anchor.end - anchor.start + addedBefore(anchor.end) - addedBefore(anchor.start)
			if total > min(maxInflation*len(text), Limit) {
				return true
			}
			places, added = append(places, start), append(added, total)
		}
	}
}

// nodeEnd returns about where the YAML node ends that follows an anchor.
func nodeEnd(text []byte, at int) int {
	if begin := skipSpace(text, at); begin < len(text) && bytes.IndexByte([]byte(`"[{`), text[begin]) >= 0 {
		return min(skipValue(text, begin), len(text))
	}
	indentOf := func(line []byte) int { return len(line) - len(bytes.TrimLeft(line, " ")) }
	first := text[bytes.LastIndexByte(text[:at], '\n')+1:]
	indent, end := indentOf(first), at
	for line := range bytes.Lines(text[at:]) {
		content := bytes.TrimSpace(line)
		isItem := indentOf(line) == indent && bytes.HasPrefix(content, []byte("-")) && first[indent] != '-' // a list need not be indented
		if end > at && len(content) > 0 && content[0] != '#' && indentOf(line) <= indent && !isItem {
			break
		}
		end += len(line)
	}
	return end
}
