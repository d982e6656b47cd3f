package why

import (
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/internal/testsize"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/snapshot"
)

// expectation is the header of a file in testdata. Phrases are separated by semicolons.
type expectation struct {
	why            string   // the object that is asked about: deploy/web
	state          string   // done, on its way, unknown, or stuck
	reason, blames string   // the Reason and the Culprit, as in secret/db. Empty if there is none
	first          []string // what the summary says, the first phrase in the first 80 columns
	offer          string   // a part of a command that is offered
	sign           string   // a part of another sign of trouble
	never          []string // what nothing may say
	needs          []string // pods, nodes or events, if nothing else can show the state
}

// TestCases asks about workloads that people have reported as stuck, and about healthy ones.
func TestCases(t *testing.T) {
	for _, file := range caseFiles(t) {
		t.Run(nameOf(file), func(t *testing.T) {
			data := read(t, file)
			want := readExpectation(t, data)
			cluster := readCluster(t, file)
			found := explain(Options{}.inquiry(cluster), find(t, cluster, want.why))
			answer := answerOf(found)
			// A failing case prints this, and so does any case with -v.
			t.Logf("answered by %s\n%s", strings.Join(found.Rules, ", then "), answer)
			// A short first sentence shares its line with the second, which may have the cause.
			line, _, _ := strings.Cut(answer.String(), "\n")
			if first, _, _ := strings.Cut(line, ". "); utf8.RuneCountInString(line) > 160 && len(first) >= 80 {
				t.Errorf("the first line has more than 160 columns: %s", line)
			}
			if again := Explain(cluster, find(t, cluster, want.why)); !reflect.DeepEqual(again, answer) {
				t.Errorf("the same input gives another answer:\n%s", again)
			}
			for _, problem := range want.compare(answer) {
				t.Error(problem)
			}
		})
	}
}

func caseFiles(t *testing.T) []string {
	files, err := filepath.Glob("testdata/*/*.yaml")
	if err != nil || len(files) < 100 {
		t.Fatal(len(files), err)
	}
	return files
}

// casesToVary returns the files for a test that asks about variants of each case.
func casesToVary(t *testing.T) []string { return testsize.Sample(caseFiles(t), 6) }

// caseFile returns the file of a case, in whichever folder it is.
func caseFile(t *testing.T, name string) string {
	files, err := filepath.Glob("testdata/*/" + name + ".yaml")
	if err != nil || len(files) != 1 {
		t.Fatal(name, files, err)
	}
	return files[0]
}

func nameOf(file string) string { return strings.TrimSuffix(filepath.Base(file), ".yaml") }

func read(t *testing.T, file string) string {
	data, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return string(data)
}

func readExpectation(t *testing.T, file string) (e expectation) {
	header, _, _ := strings.Cut(file, "apiVersion:")
	header = strings.ReplaceAll(header, "\n#   ", " ") // a long line goes on
	phrases := func(value string) []string { return strings.Split(value, "; ") }
	for line := range strings.Lines(header) {
		key, value, _ := strings.Cut(strings.TrimSpace(strings.TrimPrefix(line, "# ")), ": ")
		switch key {
		case "why":
			e.why = value
		case "state":
			e.state = value
		case "reason":
			e.reason = value
		case "blames":
			e.blames = value
		case "first":
			e.first = phrases(value)
		case "offer":
			e.offer = value
		case "sign":
			e.sign = value
		case "needs":
			e.needs = phrases(value)
		case "never":
			e.never = phrases(value)
		}
	}
	if e.why == "" || e.state == "" {
		t.Fatalf("the header has to say why and state:\n%s", header)
	}
	return e
}

// find returns the object that has a name like deploy/web.
func find(t *testing.T, cluster *snapshot.Cluster, object string) plan.Ref {
	resource, name, _ := strings.Cut(object, "/")
	for _, obj := range cluster.List("", "") {
		if kinds.Short(plan.RefTo(obj)) == object || obj.GetName() == name && strings.EqualFold(plan.KindOf(obj).Kind, resource) {
			return plan.RefTo(obj)
		}
	}
	t.Fatalf("%s does not exist", object)
	return plan.Ref{}
}

// placeholder is a word that people have to replace: "app=IMAGE".
var placeholder = regexp.MustCompile(`(^|=)<?[A-Z]{3,}>?$`)

func (e expectation) compare(answer Answer) (problems []string) {
	state := map[string]State{"done": Done, "on its way": OnItsWay, "unknown": OnItsWay, "stuck": Stuck}[e.state]
	if answer.State != state {
		problems = append(problems, fmt.Sprintf("the state is %s, not %s", answer.State, state))
	}
	if answer.Unknown != (e.state == "unknown") {
		problems = append(problems, fmt.Sprintf("Unknown is %t", answer.Unknown))
	}
	if string(answer.Reason) != e.reason || blamed(answer) != e.blames {
		problems = append(problems, fmt.Sprintf("the cause is %s of %s, not %s of %s", answer.Reason, blamed(answer), e.reason, e.blames))
	}
	all := answer.String()
	line, _, _ := strings.Cut(all, "\n")
	for i, phrase := range e.first {
		said := line
		if i > 0 {
			said = answer.Summary + "."
		}
		at := strings.Index(strings.ToLower(said), strings.ToLower(phrase))
		if at < 0 || i == 0 && at+len(phrase) > 80 {
			problems = append(problems, fmt.Sprintf("the first line does not say %q early enough", phrase))
		}
	}
	if len(line) > 160 && strings.Contains(line[80:], ". ") && !strings.ContainsAny(line[80:], `"'`) {
		problems = append(problems, "the first line could end after an earlier sentence")
	}
	if !strings.Contains(fmt.Sprint(answer.Signs), e.sign) {
		problems = append(problems, fmt.Sprintf("no other sign has %q", e.sign))
	}
	if e.offer != "" && !strings.Contains(strings.Join(commands(answer), "\n"), e.offer) {
		problems = append(problems, fmt.Sprintf("no command has %q", e.offer))
	}
	for _, noise := range []string{"rpc error", "combined from similar", "sandbox \"", "%!", ") (Failed"} {
		if strings.Contains(line, noise) {
			problems = append(problems, "the first line has noise: "+noise)
		}
	}
	for _, remedy := range answer.Remedies {
		if slices.ContainsFunc(remedy.Command, placeholder.MatchString) {
			problems = append(problems, "a command has a placeholder, which Kubernetes may take for a value: "+remedy.String())
		}
	}
	for _, phrase := range e.never {
		if strings.Contains(strings.ToLower(all), strings.ToLower(phrase)) {
			problems = append(problems, fmt.Sprintf("it says %q", phrase))
		}
	}
	return problems
}

func blamed(answer Answer) string {
	if answer.Culprit.Kind == "" {
		return ""
	}
	return kinds.Short(answer.Culprit)
}

func commands(answer Answer) (lines []string) {
	for _, r := range answer.Remedies {
		lines = append(lines, r.String())
	}
	return lines
}

// TestSlowStart: a new pod is on its way if the ready pod has needed even longer. The case is not
// in testdata, because without the ready pod the answer is rightly another one.
func TestSlowStart(t *testing.T) {
	data := strings.Replace(read(t, caseFile(t, "start-may-be-slow")), "T09:01:00Z", "T09:45:00Z", 1)
	cluster, err := snapshot.Read([]byte(data))
	if err != nil {
		t.Fatal(err)
	}
	if answer := Explain(cluster, find(t, cluster, "deploy/web")); answer.State != OnItsWay || !strings.Contains(answer.Summary, "at least 45m") {
		t.Error(answer)
	}
}
