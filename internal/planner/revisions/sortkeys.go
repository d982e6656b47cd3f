package revisions

import (
	"bytes"
	"slices"
)

// sortKeys sorts the keys of all objects in the output of json.Marshal, in place. Each plan needs
// that, and [normalize] takes several times as long.
//
// It reports whether the result is the same as that of normalize. If not, the data still means the
// same as before.
func sortKeys(data []byte) bool {
	// Managed fields are raw JSON, in any form. The escape stands for a byte that is not UTF-8.
	if bytes.Contains(data, []byte(`"fieldsV1"`)) || bytes.Contains(data, []byte(`\ufffd`)) {
		return false
	}
	s := keySorter{data: data, isNormal: true}
	s.readValue()
	return s.isNormal
}

// keySorter reads valid JSON that has no white space.
type keySorter struct {
	data     []byte
	at       int
	isNormal bool
	scratch  []byte
}

func (s *keySorter) readValue() {
	switch s.data[s.at] {
	case '{':
		s.sortObject()
	case '[':
		s.at++
		for s.hasNext(']') {
			s.readValue()
		}
	case '"':
		s.readString()
	default:
		const exactDigits = 15 // normalize rounds a longer number to a float64
		length := bytes.IndexAny(s.data[s.at:], ",]}")
		s.isNormal = s.isNormal && length <= exactDigits
		s.at += length
	}
}

// hasNext reads a comma or the closing bracket, and reports whether an element follows.
func (s *keySorter) hasNext(closing byte) bool {
	next := s.data[s.at]
	if next == ',' || next == closing {
		s.at++
	}
	return next != closing
}

// readString returns what stands between the quotes.
func (s *keySorter) readString() []byte {
	start := s.at + 1
	end := start
	for ; s.data[end] != '"'; end++ {
		if s.data[end] == '\\' {
			end++
		}
	}
	s.at = end + 1
	return s.data[start:end]
}

func (s *keySorter) sortObject() {
	type member struct{ key, text []byte }
	members := make([]member, 0, 16) // on the stack, for most objects
	s.at++
	body := s.data[s.at:]
	for s.hasNext('}') {
		start := s.at
		key := s.readString()
		s.isNormal = s.isNormal && !slices.Contains(key, '\\') // an escape does not sort as its character
		s.at += len(":")
		s.readValue()
		members = append(members, member{key, s.data[start:s.at]})
	}
	slices.SortFunc(members, func(a, b member) int { return bytes.Compare(a.key, b.key) })
	s.scratch = s.scratch[:0]
	for i, m := range members {
		if i > 0 {
			s.scratch = append(s.scratch, ',')
		}
		s.scratch = append(s.scratch, m.text...)
	}
	copy(body, s.scratch)
}
