package why

import (
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/shelltest"
	"github.com/kubeplan/kubeplan/internal/text"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/snapshot"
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

// A shell without comments, such as interactive zsh, sees only plain words in a pasted note.
func TestPastedNote(t *testing.T) {
	remedy := Remedy{Command: []string{"kubectl", "get", "pods"}, Note: "env `a` $(b); c > d | e & !! 'f\" \\"}
	const want = "  $ kubectl get pods\n      # env _a_ __b__ c _ d _ e _ __ _f_ _\n"
	if got := (Answer{Remedies: []Remedy{remedy}}).String(); !strings.HasSuffix(got, want) {
		t.Errorf("got:\n%s\nwant:\n%s", got, want)
	}
}

// No note quotes a message or a log, and our own words have no shell syntax.
func TestNotesArePlain(t *testing.T) {
	const mark = "freetext"
	check := func(file string, answer Answer) {
		for _, remedy := range answer.Remedies {
			if strings.Contains(remedy.Note, mark) || shellSyntax.MatchString(remedy.Note) {
				t.Errorf("%s: %s", file, remedy.Note)
			}
		}
	}
	logs := []string{"", "open /data/x: permission denied", "mkdir /tmp/x: read-only file system", "dial tcp: lookup db: no such host"}
	for _, file := range caseFiles(t) {
		whole := readCluster(t, file)
		asked := find(t, whole, readExpectation(t, read(t, file)).why)
		check(file, Explain(whole, asked))
		var marked []plan.Object
		for _, obj := range whole.List("", "") {
			obj = generic.DeepCopy(obj)
			eachMessage(obj, func(said string) string { return said + " " + mark })
			marked = append(marked, obj)
		}
		cluster := snapshot.New(whole.Now(), marked...)
		for _, log := range logs {
			options := Options{Logs: func(*corev1.Pod, string, bool) string { return log + " " + mark }}
			check(file, options.Explain(cluster, asked))
		}
	}
	for _, m := range readMessages(t) {
		check(m.file, answerOf(m.explain(t)))
		m.new += " " + mark
		check(m.file, answerOf(m.explain(t)))
	}
}
