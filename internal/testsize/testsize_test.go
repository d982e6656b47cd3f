package testsize

import (
	"os"
	"slices"
	"strings"
	"testing"
)

func TestSwitch(t *testing.T) {
	for value, want := range map[string][]int{"": {1, 3}, "0": {1, 3}, "1": {1, 2, 3}} {
		t.Setenv(variable, value)
		if got := Sample([]int{1, 2, 3}, 2); !slices.Equal(got, want) {
			t.Errorf("%q: got %v, want %v", value, got, want)
		}
	}
}

// Without the switch, CI would still pass, and check much less.
func TestCISetsTheSwitch(t *testing.T) {
	for _, file := range []string{"../../.ci/run", "../../.ci/deep"} {
		script, err := os.ReadFile(file)
		if err != nil || !strings.Contains(string(script), "\nexport "+variable+"=1") {
			t.Errorf("%s does not export %s=1 (%v)", file, variable, err)
		}
	}
}
