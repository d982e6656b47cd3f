package cli

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
)

// recorder stands for kubectl, and a cluster that accepts everything.
type recorder struct {
	sync.Mutex
	cluster string
	calls   []string
	answer  func(call string, stdin []byte) (isAnswered bool, output string, err error)
}

func (r *recorder) run(stdin []byte, args ...string) ([]byte, error) {
	r.Lock()
	defer r.Unlock()
	call := strings.Join(args, " ")
	r.calls = append(r.calls, call)
	if r.answer != nil {
		if isAnswered, output, err := r.answer(call, stdin); isAnswered {
			return []byte(output), err
		}
	}
	if slices.Contains(args, "--dry-run=server") {
		return stdin, nil
	}
	return []byte(r.cluster), nil
}

func (r *recorder) preview(stdin string, args ...string) (status int, output string) {
	p, stdout, stderr := newProgram(stdin)
	p.kubectl = r.run
	status = p.run(append([]string{"preview", "-f-"}, args...))
	return status, stdout.String() + stderr.String()
}

// shops returns Deployments, each with a Service and a key of a Secret.
func shops(number int) (manifests string) {
	for i := range number {
		manifests += strings.ReplaceAll("---"+strings.Replace(checkout, "}]", ", env: [{name: KEY, valueFrom: {secretKeyRef: {name: checkout, key: k}}}]}]", 1)+
			"---\n{apiVersion: v1, kind: Service, metadata: {name: checkout}, spec: {ports: [{port: 80}]}}\n", "checkout", fmt.Sprint("shop", i))
	}
	return manifests
}

func TestNumberOfCalls(t *testing.T) {
	cluster := live(t, checkout, nil)
	for _, mayWrite := range []bool{true, false} {
		var counts []int
		for _, number := range []int{2, 12} {
			r := &recorder{cluster: cluster, answer: func(call string, _ []byte) (bool, string, error) {
				if strings.Contains(call, "--dry-run") && !mayWrite {
					return true, "", errors.New(strings.Repeat("Error from server (Forbidden): User \"jane\" cannot create resource \"pods\"\n", number))
				}
				return strings.HasPrefix(call, "get secret"), "", errors.New(`User "jane" cannot list resource "secrets"`)
			}}
			status, output := r.preview(shops(number), "-ndefault", "--as=jane", "--request-timeout", "5s")
			if status != exitOK || strings.Contains(output, "warning") || strings.Count(output, "A dry run was not possible") > 2 {
				t.Errorf("exit %d\n%s", status, output)
			}
			if at := slices.IndexFunc(r.calls, func(call string) bool { return !strings.Contains(call, "--as jane --request-timeout 5s") }); at >= 0 {
				t.Errorf("kubectl %s lacks the global flags", r.calls[at])
			}
			counts = append(counts, len(r.calls))
		}
		if counts[0] != counts[1] {
			t.Errorf("2 workloads take %d calls, and 12 take %d", counts[0], counts[1])
		}
	}
}

// A list that fails is no empty list.
func TestFailedList(t *testing.T) {
	r := &recorder{cluster: live(t, checkout, nil), answer: func(call string, _ []byte) (bool, string, error) {
		return strings.HasPrefix(call, "get secret"), "", errors.New("kubectl get: Error from server (Timeout): the server was unable to return a response in the time allotted")
	}}
	if status, output := r.preview(shops(1), "-n", "default"); status != exitOK || !strings.Contains(output, "warning: secrets could not be listed") {
		t.Errorf("exit %d\n%s", status, output)
	}
}

// kubectl prints the whole patch in its error. Each refusal is shown under its own object, without
// the patch.
func TestRefusalsOfABatch(t *testing.T) {
	const secret = "---\n{apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {password: hunter2}}\n"
	r := &recorder{cluster: live(t, checkout, nil), answer: func(call string, stdin []byte) (bool, string, error) {
		var failures []error
		if bytes.Contains(stdin, []byte("hunter2")) {
			failures = append(failures, errors.New("Error from server (Invalid): error when applying patch:\n{\"password\":\"hunter2\"}\nto:\nName: \"login\"\n"+
				`for: "STDIN": error when patching "STDIN": Secret "login" is invalid: type: field is immutable`))
		}
		if bytes.Contains(stdin, []byte(`"kind":"Service","metadata":{"name":"shop1"`)) {
			failures = append(failures, errors.New("error: Apply failed with 1 conflict: conflict with \"helm\": .spec.type\nPlease review the fields above"))
		}
		names := map[bool]string{true: "deployment.apps/shop0\nservice/shop0\ndeployment.apps/shop1\n"}[strings.Contains(call, "-o name")]
		return failures != nil && strings.HasPrefix(call, "apply"), names, errors.Join(failures...)
	}}
	status, output := r.preview(shops(2)+secret, "-n", "default")
	for _, want := range []string{"would refuse 2 objects", "Secret default/login: the type field is immutable. See standard input, document 5", "Service default/shop1: Apply failed", "[FieldConflict]"} {
		if status != exitError || !strings.Contains(output, want) || strings.Contains(output, "hunter2") || strings.Contains(output, "Please review") {
			t.Fatalf("exit %d, want %q\n%s", status, want, output)
		}
	}
}

func TestInputsOfAChange(t *testing.T) {
	const elsewhere = "---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: dashboard, namespace: monitoring}}\n"
	folder := write(t, map[string]string{"old.yaml": checkout, "empty.yaml": "", "spans.yaml": checkout + elsewhere,
		"twice.yaml": strings.Replace(checkout, "replicas: 4", "replicas: 4\n  replicas: 2", 1), "joined.yaml": checkout + checkout,
	})
	for _, file := range []string{"chart/Chart.yaml", "overlay/kustomization.yaml", "tree/apps/web.yaml", "none/.keep"} {
		path := filepath.Join(folder, file)
		if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path, []byte(strings.Replace(checkout, "v1\"", "v2\"", 1)), 0o600)); err != nil {
			t.Fatal(err)
		}
	}
	t.Chdir(folder)
	for _, test := range []struct {
		args   string
		status int
		want   string
	}{
		{"-f chart --base old.yaml", exitError, "helm template RELEASE chart"},
		{"--filename overlay --base old.yaml", exitError, "kubectl kustomize overlay"},
		{"-R -f tree --base old.yaml -ojson", exitOK, `"minAvailable":3`},
		{"-f old.yaml --base none", exitOK, "4 available in the end"},
		{"-f old.yaml --base empty.yaml", exitOK, "4 available in the end"},
		{"-f empty.yaml --base old.yaml", exitError, "contains no objects"},
		{"-f spans.yaml --base old.yaml -nshop", exitOK, "no pod changes in Deployment shop/checkout"},
		{"-f twice.yaml --base old.yaml", exitOK, `key "replicas" appears twice`},
		{"-f twice.yaml --base twice.yaml", exitOK, "OK: no pod changes (forecast"},
		{"-f joined.yaml --base old.yaml", exitError, "--- missing"},
		{"-f - --base -", exitError, "only one of"},
		{"-R -f tree --base old.yaml --min-available 100%", exitFound, "[MinAvailableViolated]"},
		{"-R -f tree --base old.yaml --min-available 100% --accept MinAvailableViolated=deploy/checkout", exitOK, "accepted: Deployment"},
		{"-R -f tree --base old.yaml --min-available 100% --accept MinAvailableViolated=deploy/other", exitFound, "failure: Deployment"},
		{"-f old.yaml --base old.yaml --accept Whatever", exitError, "is not a known reason"},
		{"-f old.yaml --base old.yaml --apply-with helm2", exitError, "choose from kubectl"},
		{"-f old.yaml --base old.yaml --apply-with helm3,force-conflicts", exitError, "choose from wait, take-ownership"},
		{"-f spans.yaml --base old.yaml -nshop --apply-with kubectl", exitError, "refusal: ConfigMap monitoring/dashboard: with -n shop"},
		{"-f spans.yaml --base old.yaml -nshop --apply-with helm4,wait", exitOK, "(forecast for Helm 4)"},
	} {
		p, stdout, stderr := newProgram("")
		if status := p.run(append([]string{"preview"}, strings.Fields(test.args)...)); status != test.status || !strings.Contains(stdout.String()+stderr.String(), test.want) {
			t.Errorf("%s: exit %d, want %d and %q\n%s%s", test.args, status, test.status, test.want, stdout, stderr)
		}
	}
}

// If a release has only custom resources, a deletion makes preview read the claims, if the user may.
func TestClaimsOfCustomResources(t *testing.T) {
	const old = "{apiVersion: example.com/v1, kind: Database, metadata: {name: db}}"
	const claims = `{"apiVersion": "v1", "kind": "PersistentVolumeClaim", "status": {"phase": "Bound"},
		"metadata": {"name": "data", "namespace": "default",
			"ownerReferences": [{"apiVersion": "example.com/v1", "kind": "Database", "name": "db", "uid": "1"}]}}`
	lastRelease := filepath.Join(write(t, map[string]string{"old.yaml": "---\n" + old}), "old.yaml")
	for mayList, want := range map[bool]int{true: exitFound, false: exitOK} {
		r := &recorder{answer: func(call string, _ []byte) (bool, string, error) {
			listsClaims := strings.Contains(call, "persistentvolumeclaims")
			if !mayList {
				return listsClaims, "", errors.New(`User "jane" cannot list resource "persistentvolumeclaims"`)
			}
			return listsClaims, claims, nil
		}}
		status, output := r.preview("---\n"+strings.Replace(old, "db", "renamed", 1),
			"-ndefault", "--last-release", lastRelease, "--apply-with=helm", "--fail-on=DataDeleted")
		if status != want || !strings.Contains(output, "deleting objects that were not simulated: Database db") {
			t.Errorf("exit %d, want %d\n%s", status, want, output)
		}
	}
}
