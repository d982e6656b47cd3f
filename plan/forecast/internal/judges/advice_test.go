package judges

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/internal/reasons"
)

// repeatedChange changes one list of repeatedShapes, so that preview reports DuplicateKey.
type repeatedChange struct {
	name, knob string
	old, next  string
	// single is the next list without its second entry. It is empty if the user needs all entries.
	single      string
	wasRepeated bool // the old list has a key twice
}

var repeatedChanges = []repeatedChange{
	{
		name: "a new override fails the patch", knob: "variables",
		old:    otherVariable,
		next:   "{name: C, value: c}," + variable + otherVariable + "{name: D, value: d}," + override,
		single: "{name: C, value: c}," + otherVariable + "{name: D, value: d}," + override,
	},
	{
		name: "a deployed override fails the patch", knob: "variables", wasRepeated: true,
		old:    variable + otherVariable + override,
		next:   "{name: A, value: c}, {name: B, value: c}, {name: A, value: d}",
		single: "{name: B, value: c}, {name: A, value: d}",
	},
	{
		name: "an override is removed", knob: "variables", wasRepeated: true,
		old: variable + otherVariable + override, next: variable + otherVariable,
	},
	{name: "a container gets UDP", knob: "containerPorts", old: containerTCP, next: containerTCP + containerUDP},
	{
		name: "the ports of a container fail the patch", knob: "containerPorts",
		old: "{name: old, containerPort: 80}", next: containerTCP + otherContainerPort + containerUDP,
	},
	{
		name: "a Service loses TCP", knob: "servicePorts", wasRepeated: true,
		old: otherServicePort + serviceTCP + serviceUDP, next: otherServicePort + serviceUDP,
	},
	{
		name: "the ports of a Service fail the patch", knob: "servicePorts",
		old: "{name: old, port: 80}", next: serviceTCP + otherServicePort + serviceUDP,
	},
	{
		name: "host aliases fail the patch", knob: "pod", wasRepeated: true,
		old: aliases("a", 1, 2, 1), next: aliases("b", 1, 2, 1), single: aliases("b", 1, 2),
	},
}

func aliases(prefix string, hosts ...int) string {
	list := ""
	for i, host := range hosts {
		list += fmt.Sprintf("{ip: 192.0.2.%d, hostnames: [%s%d]},", host, prefix, i)
	}
	return "hostAliases: [" + list + "],"
}

// remedy is what a user does who reads a fix.
type remedy struct{ removes, renames, replaces bool }

// remedyFor knows each sentence of the fixes. So new advice fails until this test carries it out.
func (c repeatedChange) remedyFor(t *trial, fix string) (r remedy) {
	isInContainer := c.knob == "variables" || c.knob == "containerPorts"
	needsWholeList := c.wasRepeated || c.single == ""
	for sentence := range strings.SplitSeq(strings.TrimSuffix(fix, "."), ". ") {
		switch sentence {
		case "Remove one of the two entries":
			r.removes = c.single != ""
		case "If both were deployed, or you need both, a client-side patch can lose them":
		case "Then rename their container, so that the patch writes the whole container":
			r.renames = needsWholeList && isInContainer
		case "Outside a container, replace the object once (kubectl replace --save-config, helm upgrade --force)":
			r.replaces = needsWholeList && !isInContainer
		case "Rename the container in the same change", "The patch then writes the whole container":
			r.renames = true
		case "Replace the object once, with kubectl replace --save-config or helm upgrade --force":
			r.replaces = true
		case "That drops the fields that others have set, and Helm replaces all objects of the release":
		default:
			t.Fatalf("the test does not know how to follow %q", sentence)
		}
	}
	return r
}

// testPrintedAdvice follows each fix that preview prints for a repeated key, in a release of its
// own.
func testPrintedAdvice(parent *trial) {
	for number, c := range repeatedChanges {
		parent.Run(c.name, func(test *testing.T) {
			t := *parent
			t.T = test
			namespace := fmt.Sprint(t.judge.name, "-advice-", number)
			c.install(&t, namespace)
			remedies := c.remedies(&t)
			if len(remedies) == 0 {
				t.Fatal("preview reports no DuplicateKey")
			}
			for i, r := range remedies {
				if i > 0 {
					c.install(&t, fmt.Sprint(namespace, "-", i))
				}
				c.follow(&t, r)
			}
		})
	}
}

func (c repeatedChange) release(list string) []variant {
	s := repeatedShapes[0]
	if c.knob == "servicePorts" {
		s = repeatedShapes[1]
	}
	return []variant{{s, map[string]string{c.knob: list}}}
}

func (c repeatedChange) install(t *trial, namespace string) {
	t.draw = &draw{namespace: namespace}
	t.check(t.cluster.Create(t.Context(), &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: namespace}}))
	t.old, t.next = t.render(c.release(c.old)), t.render(c.release(c.next))
	t.check(t.install(t.judge.installOtherwise != nil))
}

func (c repeatedChange) remedies(t *trial) []remedy {
	distinct := map[remedy]bool{}
	for _, p := range t.previews(t.judge.name, t.state()) {
		for _, f := range p.Findings {
			if f.Reason == reasons.DuplicateKey && p.tool == t.judge.name { // plain "helm" may only ask for the version
				t.Log(f)
				distinct[c.remedyFor(t, f.Fix)] = true
			}
		}
	}
	return slices.Collect(maps.Keys(distinct))
}

func (c repeatedChange) follow(t *trial, r remedy) {
	t.Logf("following %+v", r)
	corrected := c.release(c.next)
	if r.removes {
		corrected = c.release(c.single)
	}
	if r.renames {
		corrected[0].values["suffix"] = "-2"
	}
	if r.replaces {
		t.replace(corrected)
	} else {
		t.store(corrected, t.judge.apply)
	}
	t.store(corrected, t.judge.apply) // the next release does no harm
}
