package cli

import (
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"k8s.io/apimachinery/pkg/util/yaml"
)

// TestWhyReadsLogs: a container that crashes has said why in its log. Only a cluster has logs.
func TestWhyReadsLogs(t *testing.T) {
	cluster := live(t, checkout, setImage("shop:crashes"))
	saved, stdout, _ := newProgram(cluster)
	_ = saved.run(strings.Fields("why deploy/checkout --from -"))
	crashing := regexp.MustCompile(`checkout-\w+-\w+`).FindString(stdout.String())
	for args, wantsLog := range map[string]bool{
		"why deploy/checkout --context prod":      true,
		"why pod/" + crashing + " --context prod": true,
		"why deploy/checkout --no-logs":           false,
		"why deploy/checkout --from -":            false,
	} {
		p, stdout, stderr := newProgram(cluster)
		var commands []string
		var lock sync.Mutex // lists are read side by side
		p.kubectl = func(_ []byte, args ...string) ([]byte, error) {
			lock.Lock()
			defer lock.Unlock()
			commands = append(commands, strings.Join(args, " "))
			if slices.Contains(args, "logs") {
				return []byte("starting\n\x1b[31mpanic: DATABASE_URL is not set\n"), nil
			}
			return []byte(cluster), nil
		}
		if status := p.run(strings.Fields(args)); status != exitFound {
			t.Errorf("%s: exit %d\n%s%s", args, status, stdout, stderr)
		}
		if hasCause := strings.Contains(stdout.String(), "exits with code 3: \"panic: DATABASE_URL is not set\".\n"); hasCause != wantsLog {
			t.Errorf("%s: the first sentence has the cause: %t\n%s", args, hasCause, stdout)
		}
		if hasLog := strings.HasSuffix(stdout.String(), "end of the log:\n      starting\n"); hasLog != wantsLog {
			t.Errorf("%s: the log is shown: %t\n%s", args, hasLog, stdout)
		}
		isLog := func(command string) bool { return strings.Contains(command, "logs") }
		if i := slices.IndexFunc(commands, isLog); i >= 0 != wantsLog {
			t.Errorf("%s: %q", args, commands)
		} else if wantsLog && !strings.HasPrefix(commands[i], "--context prod -n default logs ") {
			t.Errorf("another cluster may be asked: kubectl %s", commands[i])
		}
	}
}

// TestWhyWithoutLogs: an answer does not depend on the right to read logs.
func TestWhyWithoutLogs(t *testing.T) {
	cluster := live(t, checkout, setImage("shop:crashes"))
	p, stdout, _ := newProgram("")
	p.kubectl = func(_ []byte, args ...string) ([]byte, error) {
		if slices.Contains(args, "logs") {
			return nil, errors.New("kubectl logs: forbidden")
		}
		return []byte(cluster), nil
	}
	if status := p.run([]string{"why", "deploy/checkout"}); status != exitFound || strings.Contains(stdout.String(), "forbidden") {
		t.Errorf("exit %d\n%s", status, stdout)
	}
}

// TestWhyOtherKinds: a pod leads to its workload, and a node has pods of all namespaces.
func TestWhyOtherKinds(t *testing.T) {
	const objects = `{apiVersion: v1, kind: Node, metadata: {name: node1}, status: {conditions: [{type: Ready, ` +
		`status: Unknown, lastTransitionTime: "2026-01-02T03:00:00Z"}]}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: later, namespace: shop, creationTimestamp: "2026-01-02T03:04:00Z"}}
---
{apiVersion: v1, kind: Pod, metadata: {name: debug, namespace: shop}, spec: {containers: [{name: sh}]}, status: {phase: Pending}}`
	for args, want := range map[string]string{
		"why node/node1 -n other --from -": "Stuck: node node1 is NotReady",
		"why no node1 --from -":            "Stuck: node node1 is NotReady",
		"-n other --from - why no node1":   "Stuck: node node1 is NotReady",
		"why po/debug --from -":            "Stuck: kube-scheduler has not processed the pod",
		"why pods debug --from -":          "Stuck: kube-scheduler has not processed the pod",
		"preview pod/debug --restart":      `pod "debug" is not a supported kind of workload`,
		"why pod/other --from -":           `Pod other does not exist. Existing names include ["debug"]`,
	} {
		if got := session(strings.Fields(args), objects); !strings.Contains(got, want) {
			t.Errorf("%s does not say %q:\n%s", args, want, got)
		}
	}
}

const ownedPod = `{apiVersion: v1, kind: Pod, metadata: {name: pg-1, namespace: shop, uid: p,
  ownerReferences: [{apiVersion: example.com/v1, kind: Cluster, name: billing, uid: c, controller: true}]},
  spec: {nodeName: n1, containers: [{name: pg}]},
  status: {phase: Pending, containerStatuses: [{name: pg, state: {waiting: {reason: CreateContainerConfigError, message: 'secret "db" not found'}}}]}}`

// TestWhyOwner: the owner need not be in a dump, and JSON has the reason and the culprit.
func TestWhyOwner(t *testing.T) {
	const cause = `"state":"Stuck","reason":"SecretNotFound","culprit":{"apiVersion":"v1","kind":"Secret","namespace":"shop","name":"db"}`
	for args, want := range map[string]string{
		"why cluster/billing --from -":              "Stuck: CreateContainerConfigError: Secret db does not exist",
		"why clusters.example.com billing --from -": "Secret db does not exist",
		"why cluster/billing -o json --from -":      cause,
		"why -o json --from -":                      cause,
		"why --from -":                              "pod/pg-1: CreateContainerConfigError",
		"why cluster.other.org/billing --from -":    "was not found: check the kind",
		"why cluster/billing -n prod --from -":      "was not found: check the kind",
	} {
		if got := session(strings.Fields(args), ownedPod); !strings.Contains(got, want) {
			t.Errorf("%s does not say %q:\n%s", args, want, got)
		}
	}
}

// TestWhyReadsSigns: a cluster is asked for the kinds that only show signs of trouble.
func TestWhyReadsSigns(t *testing.T) {
	const old = `"2020-01-01T00:00:00Z"`
	cluster := map[string]string{
		"services": `{apiVersion: v1, kind: Service, metadata: {name: web, namespace: default},
			spec: {selector: {app: web}, ports: [{port: 80}]}}`,
		"pods": `{apiVersion: v1, kind: Pod, metadata: {name: web, namespace: default, labels: {app: web}},
			spec: {nodeName: n1, containers: [{name: web}]},
			status: {phase: Running, podIP: 10.0.0.1, conditions: [{type: Ready, status: "True", lastTransitionTime: ` + old + `}]}}`,
	}
	const slice = `{apiVersion: discovery.k8s.io/v1, kind: EndpointSlice, metadata: {name: web, namespace: default,
		labels: {kubernetes.io/service-name: web}, annotations: {endpoints.kubernetes.io/last-change-trigger-time: %s}}}`
	for _, test := range []struct{ args, resource, object, want string }{
		{"why svc/web", "endpointslices.discovery.k8s.io", fmt.Sprintf(slice, old), "differ from its pods"},
		{"why svc/web", "endpointslices.discovery.k8s.io", fmt.Sprintf(slice, `"2100-01-01T00:00:00Z"`), "from pod/web.\n"},
		{"why svc/web", "apiservices.apiregistration.k8s.io", `{apiVersion: apiregistration.k8s.io/v1, kind: APIService,
			metadata: {name: v1.shop}, spec: {service: {namespace: default, name: web}},
			status: {conditions: [{type: Available, status: "False"}]}}`, "APIService v1.shop is not Available"},
		{"why -A", "namespaces", `{apiVersion: v1, kind: Namespace, metadata: {name: gone, deletionTimestamp: ` + old + `}}`,
			"Namespace gone is still terminating"},
	} {
		served := maps.Clone(cluster)
		served[test.resource] = test.object
		p, stdout, stderr := newProgram("")
		p.kubectl = func(_ []byte, args ...string) ([]byte, error) {
			var items []string
			for resource := range strings.SplitSeq(args[slices.Index(args, "get")+1], ",") {
				if object, isServed := served[resource]; isServed {
					items = append(items, object)
				}
			}
			return yaml.ToJSON([]byte("apiVersion: v1\nkind: List\nitems: [" + strings.Join(items, ",") + "]"))
		}
		p.run(strings.Fields(test.args))
		if !strings.Contains(stdout.String(), test.want) {
			t.Errorf("%s with %s does not say %q:\n%s%s", test.args, test.resource, test.want, stdout, stderr)
		}
	}
}

// TestListHasOneLineForEachCause: pods that share a cause share a line, and a node speaks for
// itself.
func TestListHasOneLineForEachCause(t *testing.T) {
	const pod = `{apiVersion: v1, kind: Pod, metadata: {name: %s, namespace: shop}, spec: {nodeName: %s, containers: [{name: app}]},
  status: {phase: Pending, containerStatuses: [{name: app, state: {waiting: {message: '%s'}}}]}}
---
`
	input := fmt.Sprintf(pod+pod+pod+pod+pod, "a", "n1", "", "b", "n1", "",
		"c", "n2", `secret "db" not found`, "d", "n2", `secret "db" not found`, "e", "n2", `secret "tls" not found`) +
		`{apiVersion: v1, kind: Node, metadata: {name: n1}, status: {conditions: [{type: Ready, status: Unknown}]}}`
	p, stdout, _ := newProgram(input)
	status := p.run(strings.Fields("why --from -"))
	want := regexp.MustCompile(`^node/n1: node n1 is NotReady.*This affects pod/a, pod/b
pod/c: Secret db does not exist. This also affects pod/d
pod/e: Secret tls does not exist
$`)
	if status != exitFound || !want.MatchString(stdout.String()) {
		t.Errorf("exit %d\n%s", status, stdout)
	}
}

// TestWhyYoungCause: the list shows the age of a cause, and the exit status says whether it is
// stuck.
func TestWhyYoungCause(t *testing.T) {
	const from = "--from ../../plan/why/testdata/scheduling/gate-is-removed.yaml"
	for _, c := range []struct {
		args, says string
		exit       int
	}{
		{args: "why", says: "deploy/app: blocked for 16s: the scheduling gate"},
		{args: "why deploy/app -o json", says: `"state":"OnItsWay","reason":"SchedulingGated"`},
		{args: "why deploy/app -o json", says: `"blockedSeconds":16,`},
		{args: "why --now 2026-12-29T14:42:58Z", says: "deploy/app: the scheduling gate", exit: exitFound},
	} {
		p, stdout, stderr := newProgram("")
		if exit := p.run(strings.Fields(c.args + " -n app " + from)); exit != c.exit || !strings.Contains(stdout.String(), c.says) {
			t.Errorf("%s: exit %d, want %d and %q:\n%s%s", c.args, exit, c.exit, c.says, stdout, stderr)
		}
	}
}

// TestWhyUnknownAge: an old failure looks new if the current time is assumed, or is wrong.
func TestWhyUnknownAge(t *testing.T) {
	const pod = `
apiVersion: v1
kind: Pod
metadata: {name: db, namespace: default, uid: db, creationTimestamp: "2026-12-01T10:00:00Z"}
spec: {nodeName: n1, containers: [{name: db, envFrom: [{secretRef: {name: login}}]}]}
status:
  phase: Pending
  conditions: [{type: PodReadyToStartContainers, status: "True", lastTransitionTime: "2026-12-01T10:00:20Z"}]
  containerStatuses: [{name: db, state: {waiting: {reason: CreateContainerConfigError, message: secret "login" not found}}}]
`
	event := func(at string) string {
		return "---\n{apiVersion: v1, kind: Event, metadata: {name: e, namespace: default}, lastTimestamp: '2026-12-01T" + at + "Z'}"
	}
	const at = "pod/db --now 2026-12-01T"
	for _, c := range []struct{ name, args, events, begins, doubt string }{
		{name: "no events", args: "pod/db", begins: "Unknown: ", doubt: "--now"},
		{name: "a list", begins: "pod/db: unknown: ", doubt: "--now"},
		{name: "events", args: "pod/db", events: event("10:00:40"), begins: "Blocked for 40s: ", doubt: "--now"},
		{name: "old in any case", args: "pod/db", events: event("10:20:00"), begins: "Stuck: "},
		{name: "a known time", args: at + "10:00:30Z", begins: "Blocked for 30s: "},
		{name: "a clock that is a little behind", args: at + "10:00:15Z", begins: "Blocked for 15s: "},
		{name: "a clock before the pod", args: at + "09:55:00Z", begins: "Unknown: ", doubt: "clock"},
		{name: "a clock before the event", args: at + "10:01:00Z", events: event("10:20:00"), begins: "Unknown: ", doubt: "clock"},
	} {
		p, stdout, stderr := newProgram(pod + c.events)
		p.run(strings.Fields("why --from - " + c.args))
		doubt := regexp.MustCompile(`--now|clock`).FindString(stdout.String())
		if !strings.HasPrefix(stdout.String(), c.begins) || doubt != c.doubt {
			t.Errorf("%s: want %q with the doubt %q:\n%s%s", c.name, c.begins, c.doubt, stdout, stderr)
		}
	}
}

// TestWhyFailureLoops asks about dumps from real kubelets, in which the failing pod is new or gone.
func TestWhyFailureLoops(t *testing.T) {
	for _, c := range []struct{ file, object, now, want string }{
		{"deadline-hides-secret", "cj/app -n l02", "01:31:51", `^Stuck: .*before its pod started. Secret login`},
		{"previous-run-hides-log", "cj/app -n l05", "01:32:35", `^Stuck: .*cache_mode.*previous run has failed too`},
		{"job-pods-are-deleted", "job/app -n l11", "01:35:03", `^Stuck: .*Secret login`},
		{"never-ready-and-deleted", "deploy/app -n l13", "01:26:57", `^Stuck: the readiness probe.*\s4 pods were replaced`},
		{"scheduler-is-fine", "deploy/app -n f03", "01:18:48", `^Stuck: Evicted: .*sizeLimit.*none stayed ready`},
		{"scheduler-is-fine", "pod/app-6fb78bfdf4-27ww6 -n f03", "01:18:48", `^On its way: `},
		{"fix-does-not-roll", "sts/app -n f07", "01:31:39", `(?s)^Blocked for 1m38s: .*\$ kubectl -n f07 delete pod app-0`},
	} {
		p, stdout, stderr := newProgram("")
		p.run(strings.Fields("why " + c.object + " --now 2026-12-30T" + c.now + "Z --from testdata/loops/" + c.file + ".yaml"))
		if !regexp.MustCompile(c.want).MatchString(stdout.String()) {
			t.Errorf("%s: want %s:\n%s%s", c.file, c.want, stdout, stderr)
		}
	}
}

func TestWhyWithOnlyReadyPods(t *testing.T) {
	const pod = `apiVersion: v1
kind: Pod
metadata: {name: db-0, uid: pod, ownerReferences: [%s]}
spec: {nodeName: n1, containers: [{name: db, image: db}]}
status: {phase: Running, conditions: [{type: Ready, status: "True"}]}`
	for owner, want := range map[string]string{
		"{apiVersion: apps/v1, kind: StatefulSet, name: db, uid: db, controller: true}":     "not checked: sts/db",
		"{apiVersion: example.com/v1, kind: Database, name: db, uid: db, controller: true}": "only pods",
		"": "only pods",
	} {
		p, stdout, stderr := newProgram(fmt.Sprintf(pod, owner))
		if status := p.run(strings.Fields("why --from -")); status != exitOK || !strings.Contains(stdout.String(), want) {
			t.Errorf("want %q, got exit %d\n%s%s", want, status, stdout, stderr)
		}
	}
}
