package indexset

import (
	"math/rand/v2"
	"slices"
	"testing"
)

func TestParse(t *testing.T) {
	for _, tt := range []struct {
		name, text  string
		completions int
		want, err   string
	}{
		{name: "no index", text: "", completions: 10},
		{name: "an interval and an index", text: "1-5,7", completions: 10, want: "1-5,7"},
		{name: "two neighbors are written as two indexes", text: "3-4", completions: 10, want: "3,4"},
		{name: "intervals that touch become one", text: "1,2,3", completions: 10, want: "1-3"},
		{name: "many indexes in one interval", text: "0-2000000000", completions: 1<<31 - 1, want: "0-2000000000"},
		{name: "indexes that do not exist after completions were lowered", text: "1-5,7", completions: 3, want: "1,2", err: `too large index: "1-5"`},
		{name: "only such indexes", text: "3-5", completions: 3, err: `too large index: "3-5"`},
		{name: "a wrong order", text: "7,1-3,2-5", completions: 10, want: "1-5,7", err: `"1-3" is not greater than the indexes before it`},
		{name: "parts that are not indexes", text: "x,1,,2-y,-3,5-4,1-2-3,6", completions: 10, want: "1,6", err: `"x" is neither an index nor an interval of indexes`},
	} {
		t.Run(tt.name, func(t *testing.T) {
			set, err := Parse(tt.text, tt.completions)
			if set.String() != tt.want {
				t.Errorf("got %q, want %q", set, tt.want)
			}
			if err == nil && tt.err != "" || err != nil && err.Error() != tt.err {
				t.Errorf("error %v, want %q", err, tt.err)
			}
		})
	}
}

// The operations agree with those on plain lists of numbers.
func TestIndexSets(t *testing.T) {
	const completions = 24
	random := rand.New(rand.NewPCG(1, 2))
	draw := func() []int {
		return slices.DeleteFunc(random.Perm(completions), func(int) bool { return random.IntN(3) == 0 })
	}
	for range 1000 {
		a, b := draw(), draw()
		set := Set{}.With(a...)
		for what, tt := range map[string]struct {
			set  Set
			list []int
		}{"with": {set, a}, "union": {set.Union(Set{}.With(b...)), slices.Concat(a, b)}} {
			size := 0
			var missing []int
			for index := range completions {
				isMember := slices.Contains(tt.list, index)
				if tt.set.Has(index) != isMember {
					t.Fatalf("%s: has(%d) is %t for %v", what, index, !isMember, tt.list)
				}
				if isMember {
					size++
				} else if len(missing) < 3 {
					missing = append(missing, index)
				}
			}
			if tt.set.Size() != size {
				t.Fatalf("%s: the size of %v is %d, want %d", what, tt.set, tt.set.Size(), size)
			}
			if got := tt.set.FirstMissing(3, completions); !slices.Equal(got, missing) {
				t.Fatalf("%s: %v are missing in %v, want %v", what, got, tt.set, missing)
			}
			if again, err := Parse(tt.set.String(), completions); err != nil || !slices.Equal(again, tt.set) {
				t.Fatalf("%s: %v is read back as %v, %v", what, tt.set, again, err)
			}
		}
	}
}
