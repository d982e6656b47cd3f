package cli

import (
	"fmt"
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
)

// withFields is a Deployment whose pods have more fields in their spec.
func withFields(fields string) string {
	return `{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"name":"web"},"spec":{"selector":{"matchLabels":{"app":"web"}},` +
		`"template":{"metadata":{"labels":{"app":"web"}},"spec":{` + fields + `"containers":[{"name":"app","image":"shop"}]}}}}`
}

// "later" is a field of a Kubernetes that no build knows.
func TestUnknownFields(t *testing.T) {
	saved := func(fields string) string {
		return strings.Replace(withFields(fields), `"name":"web"`, `"name":"web","uid":"u"`, 1)
	}
	folder := write(t, map[string]string{
		"plain.json": withFields(""),
		"saved.json": saved(`"later":{"a":1},`),
		"one.json":   withFields(`"later":{"a":1},`),
		"two.json":   withFields(`"later":{"a":2},`),
		"newer.json": withFields(`"podNetwork":"Isolated",`),
		"stream":     fmt.Sprintf(`{"items":[%s]}`, withFields(`"later":1,`)),
	})
	for _, c := range []struct {
		args   string
		status int
		want   string
	}{
		{"plan @saved.json", exitFound, `"spec.template.spec.later", which this build of kubeplan does not know`},
		{"plan @one.json", exitOK, `unknown field "spec.template.spec.later". It is ignored`},
		{"plan --stream @stream", exitFound, `"actions":[],`},
		{"preview -f @newer.json --base @plain.json", exitOK, "pods change in 1 workload"},
		{"preview -f @plain.json --base @newer.json", exitOK, "pods change in 1 workload"},
		{"preview -f @newer.json --base @newer.json", exitOK, "no pod changes"},
		{"preview -f @one.json --base @plain.json", exitError, "a typing error, or a field of a newer Kubernetes"},
		{"preview -f @two.json --base @one.json", exitOK, `the effect of the field "spec.template.spec.later"`},
		{"preview -f @two.json --from @saved.json", exitOK, `the effect of the field "spec.template.spec.later"`},
	} {
		p, stdout, stderr := newProgram("")
		args := strings.Fields(c.args)
		for i := range args {
			args[i] = strings.Replace(args[i], "@", folder+string(filepath.Separator), 1)
		}
		status := p.run(args)
		if output := strings.Join(strings.Fields(stdout.String()+stderr.String()), " "); status != c.status || !strings.Contains(output, c.want) {
			t.Errorf("%s: exit %d, want %d and %q\n%s%s", c.args, status, c.status, c.want, stdout, stderr)
		}
	}
}

// Kubernetes 1.38 sets the protocol HTTP1 in the HTTP probes and hooks of each pod. "later" is
// unknown in every build, and the protocol only with k8s.io/api 0.36.
func TestDefaultsOfNewerServers(t *testing.T) {
	const adoption = `"items":[
		{"apiVersion":"apps/v1","kind":"ReplicaSet","metadata":{"namespace":"default","name":"web","uid":"w"},
			"spec":{"selector":{"matchLabels":{"app":"web"}},
				"template":{"metadata":{"labels":{"app":"web"}},"spec":{"containers":[{"name":"app","image":"shop"%s}]}}}},
		{"apiVersion":"v1","kind":"Pod","metadata":{"namespace":"default","name":"web-1","uid":"p","labels":{"app":"web"}},
			"spec":{"containers":[{"name":"app","image":"shop"%s}]}}]}`
	probe := func(field string) string { return `,"readinessProbe":{"httpGet":{"port":80,` + field + `}}` }
	_, knowsProtocol := reflect.TypeFor[corev1.HTTPGetAction]().FieldByName("Protocol")
	for name, c := range map[string]struct {
		template, pod string
		isRefused     bool
	}{
		"the default of a probe":  {pod: probe(`"protocol":"HTTP1"`)},
		"the default of a hook":   {pod: `,"lifecycle":{"preStop":{"httpGet":{"port":80,"protocol":"HTTP1"}}}`},
		"another protocol":        {pod: probe(`"protocol":"HTTP2"`), isRefused: !knowsProtocol},
		"another field":           {pod: probe(`"later":"HTTP1"`), isRefused: true},
		"the value in a template": {template: probe(`"protocol":"HTTP1"`), isRefused: !knowsProtocol},
	} {
		for args, start := range map[string]string{"plan -o json -": `{"apiVersion":"v1","kind":"List",`, "plan --stream": "{"} {
			p, stdout, stderr := newProgram(start + strings.ReplaceAll(fmt.Sprintf(adoption, c.template, c.pod), "\n", ""))
			p.run(strings.Fields(args))
			output := stdout.String() + stderr.String()
			isRefused, isAdopted := strings.Contains(output, "does not know"), strings.Contains(output, `"action":"update",`)
			if isRefused != c.isRefused || isAdopted == c.isRefused {
				t.Errorf("%s, %s:\n%s", name, args, output)
			}
		}
	}
}

// A build either gives a field to new pods, or refuses the workload. The released programs have
// this field, and .ci/released-programs runs the test with their versions.
func TestNewerFieldReachesPods(t *testing.T) {
	manifest := strings.NewReplacer("Deployment", "ReplicaSet", `"shop"`, `"shop","readinessProbe":{"grpc":{"port":80,"mode":"TLS"}}`)
	p, stdout, stderr := newProgram(manifest.Replace(withFields("")))
	status := p.run([]string{"plan", "-o", "json", "-"})
	_, pod, _ := strings.Cut(stdout.String(), `"action":"create"`)
	pod, _, _ = strings.Cut(pod, `"action":`)
	_, knowsMode := reflect.TypeFor[corev1.GRPCAction]().FieldByName("Mode")
	if strings.Contains(pod, `"mode":"TLS"`) != knowsMode || (status == exitOK) != knowsMode {
		t.Errorf("exit %d\n%s%s", status, stdout, stderr)
	}
}

// A build with k8s.io/api 0.36 has made the objects of this file. Later versions compute other
// hashes for their templates.
func TestOtherBuildReplacesNoPod(t *testing.T) {
	p, stdout, stderr := newProgram("")
	status := p.run([]string{"plan", "-o", "json", "testdata/builds/made-with-0.36.json"})
	plans := stdout.String()
	isChanged := strings.Contains(plans, `"action":"create"`) || strings.Contains(plans, `"action":"delete"`)
	if status != exitOK || strings.Count(plans, `"workload":`) != 3 || isChanged {
		t.Errorf("exit %d\n%s%s", status, plans, stderr)
	}
}
