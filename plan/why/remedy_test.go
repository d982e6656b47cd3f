package why

import (
	"slices"
	"strings"
	"testing"

	"github.com/kubeplan/kubeplan/internal/shelltest"
	"github.com/kubeplan/kubeplan/internal/text"
)

// TestRemedyForShell: whatever a dump contains, a shell passes each word to kubectl as it is, and
// runs nothing else.
func TestRemedyForShell(t *testing.T) {
	names := []string{"web", "it's", "$(id)", "`id`", "a b", "a;id", "a\nid", "a # b", `a\`, `"`, "*", "~", "-n", "{a,b}", "!!", "a\x1b[31mb", "é", ""}
	r := Remedy{Command: []string{"kubectl", "-n", "shop", "describe", "pod", "web"}, Note: "is it ready\nid?"}
	r.Command = append(r.Command, names...)
	output, err := shelltest.Command(t, "sh", t.TempDir(), "kubectl() { printf '%s\\0' \"$@\"; }\n"+r.String()).CombinedOutput()
	if err != nil {
		t.Fatal(err, string(output))
	}
	var want []string
	for _, word := range r.Command[1:] {
		want = append(want, text.Plain(word))
	}
	if got := strings.Split(strings.TrimSuffix(string(output), "\x00"), "\x00"); !slices.Equal(got, want) {
		t.Errorf("got  %q\nwant %q", got, want)
	}
}
