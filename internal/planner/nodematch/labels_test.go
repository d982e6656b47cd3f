package nodematch

import (
	"maps"
	"testing"
)

func TestLabelsFor(t *testing.T) {
	for _, test := range []struct {
		required, wished []string
		want             map[string]string
		contradiction    string
	}{
		{required: []string{"zone In a b"}, wished: []string{"zone In b"}, want: map[string]string{"zone": "b"}},
		{required: []string{"zone In a"}, wished: []string{"zone In b"}, want: map[string]string{"zone": "a"}},
		{required: []string{"cores Gt 3", "cores Lt 5"}, want: map[string]string{"cores": "4"}},
		{required: []string{"gpu DoesNotExist"}},
		{required: []string{"zone In a", "zone NotIn a"}, contradiction: "zone"},
	} {
		got, contradiction := LabelsFor(requirements(test.required...), requirements(test.wished...))
		if !maps.Equal(got, test.want) || contradiction != test.contradiction {
			t.Errorf("%+v: got %v and the contradiction %q", test, got, contradiction)
		}
	}
}
