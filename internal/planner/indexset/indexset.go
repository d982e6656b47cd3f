// Package indexset has the sets of completion indexes of an Indexed Job.
package indexset

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// Set is a set of completion indexes, in the form of status.completedIndexes: "1-5,7". The
// intervals ascend, and there is a gap between any two. So the cost of a set depends on the number
// of intervals, not on the number of indexes.
type Set []interval

type interval struct{ first, last int }

// Parse parses a text such as "1-5,7". It drops the indexes that are not below completions.
// The error names the first invalid part of the text.
func Parse(text string, completions int) (Set, error) {
	if text == "" {
		return nil, nil
	}
	var set Set
	var invalid error
	next := 0 // the lowest index that may follow
	for part := range strings.SplitSeq(text, ",") {
		from, to, isInterval := strings.Cut(part, "-")
		if !isInterval {
			to = from
		}
		first, errFirst := strconv.Atoi(from)
		last, errLast := strconv.Atoi(to)
		switch {
		case errFirst != nil || errLast != nil || first > last:
			invalid = cmp.Or(invalid, fmt.Errorf("%q is neither an index nor an interval of indexes", part))
			continue
		case last >= completions:
			invalid = cmp.Or(invalid, fmt.Errorf("too large index: %q", part))
		case first < next:
			invalid = cmp.Or(invalid, fmt.Errorf("%q is not greater than the indexes before it", part))
		}
		next = last + 1
		if last = min(last, completions-1); first <= last {
			set = append(set, interval{first, last})
		}
	}
	return merge(set), invalid
}

// merge sorts intervals and joins those that overlap or touch.
func merge(intervals []interval) Set {
	slices.SortFunc(intervals, func(a, b interval) int { return cmp.Compare(a.first, b.first) })
	var set Set
	for _, next := range intervals {
		if end := len(set) - 1; end >= 0 && next.first <= set[end].last+1 {
			set[end].last = max(set[end].last, next.last)
		} else {
			set = append(set, next)
		}
	}
	return set
}

// Union returns the indexes that are in either set.
func (s Set) Union(other Set) Set { return merge(slices.Concat(s, other)) }

// With returns a copy of the set with more indexes.
func (s Set) With(indexes ...int) Set {
	intervals := slices.Clone(s)
	for _, index := range indexes {
		intervals = append(intervals, interval{index, index})
	}
	return merge(intervals)
}

// Size returns the number of indexes.
func (s Set) Size() (size int) {
	for _, part := range s {
		size += part.last - part.first + 1
	}
	return size
}

// Has reports whether the index is in the set.
func (s Set) Has(index int) bool {
	at, _ := slices.BinarySearchFunc(s, index, func(part interval, index int) int { return cmp.Compare(part.last, index) })
	return at < len(s) && s[at].first <= index
}

// FirstMissing returns the lowest indexes below completions that are not in the set, at most count.
func (s Set) FirstMissing(count, completions int) (missing []int) {
	next := 0
	for _, part := range append(slices.Clone(s), interval{completions, completions}) {
		for ; next < part.first && len(missing) < count; next++ {
			missing = append(missing, next)
		}
		next = part.last + 1
	}
	return missing
}

// String returns the set in the format of the status. Two consecutive indexes are written as "1,2",
// not as "1-2".
func (s Set) String() string {
	var parts []string
	for _, part := range s {
		separator := "-"
		if part.last == part.first+1 {
			separator = ","
		}
		text := strconv.Itoa(part.first)
		if part.last > part.first {
			text += separator + strconv.Itoa(part.last)
		}
		parts = append(parts, text)
	}
	return strings.Join(parts, ",")
}
