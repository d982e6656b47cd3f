package patch_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/yaml"

	"github.com/kubeplan/kubeplan/internal/input/patch"
	"github.com/kubeplan/kubeplan/plan"
)

func TestApply(t *testing.T) {
	for _, test := range []struct {
		name                                string
		stored, lastApplied, manifest, want string // the spec of a Deployment
	}{
		{name: "a field that others have set stays", stored: `{replicas: 8, paused: true}`, lastApplied: `{minReadySeconds: 5}`, manifest: `{minReadySeconds: 6}`, want: `{replicas: 8, paused: true, minReadySeconds: 6}`},
		{name: "a field that the manifest no longer has goes", stored: `{replicas: 8, paused: true}`, lastApplied: `{replicas: 3}`, manifest: `{}`, want: `{paused: true}`},
		{name: "an object that was never applied", stored: `{replicas: 8}`, manifest: `{}`, want: `{replicas: 8}`},
		{
			name:     "two mounts of one volume",
			stored:   `{template: {spec: {containers: [{name: app, imagePullPolicy: Always, volumeMounts: [{name: data, mountPath: /a}, {name: data, mountPath: /b}]}]}}}`,
			manifest: `{template: {spec: {containers: [{name: app, image: "web:2", volumeMounts: [{name: data, mountPath: /a}, {name: data, mountPath: /b}]}]}}}`,
			want:     `{template: {spec: {containers: [{name: app, image: "web:2", imagePullPolicy: Always, volumeMounts: [{name: data, mountPath: /a}, {name: data, mountPath: /b}]}]}}}`,
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			stored := decode(t, deployment(t, test.stored))
			if test.lastApplied != "" {
				stored.SetAnnotations(map[string]string{corev1.LastAppliedConfigAnnotation: string(deployment(t, test.lastApplied))})
			}
			applied, err := patch.Apply(stored, deployment(t, test.manifest))
			if err != nil {
				t.Fatal(err)
			}
			got, want := decode(t, applied), decode(t, deployment(t, test.want))
			want.SetAnnotations(stored.GetAnnotations())
			if !equality.Semantic.DeepEqual(got, want) {
				t.Errorf("got  %v\nwant %v", got, want)
			}
		})
	}
}

// deployment returns a Deployment with a spec in YAML as JSON.
func deployment(t *testing.T, spec string) []byte {
	t.Helper()
	data, err := yaml.ToJSON(fmt.Appendf(nil, "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: web}\nspec: %s", spec))
	if err != nil {
		t.Fatal(err)
	}
	return data
}

func decode(t *testing.T, data []byte) plan.Object {
	t.Helper()
	obj, err := plan.Decode(data)
	if err != nil {
		t.Fatal(err)
	}
	return obj
}

// kubectl merges the fields of custom resources, too.
func TestApplyCustom(t *testing.T) {
	budget := func(spec, annotations string) []byte {
		data, err := yaml.ToJSON(fmt.Appendf(nil, "apiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: {name: web, annotations: {%s}}\nspec: %s", annotations, spec))
		if err != nil {
			t.Fatal(err)
		}
		return data
	}
	stored := decode(t, budget(`{minAvailable: 2, unhealthyPodEvictionPolicy: AlwaysAllow, selector: {matchLabels: {app: web}}}`,
		`kubectl.kubernetes.io/last-applied-configuration: '{"spec":{"minAvailable":2}}'`))
	applied, err := patch.Apply(stored, budget(`{maxUnavailable: 1, selector: {matchLabels: {tier: front}}}`, ""))
	if err != nil {
		t.Fatal(err)
	}
	got := decode(t, applied).(*unstructured.Unstructured).Object["spec"]
	if want := "map[maxUnavailable:1 selector:map[matchLabels:map[app:web tier:front]] unhealthyPodEvictionPolicy:AlwaysAllow]"; fmt.Sprint(got) != want {
		t.Errorf("got  %v\nwant %s", got, want)
	}
}

// The order matters for init containers, and for a variable that refers to another one.
func TestServerSideKeepsThePlaceOfForeignItems(t *testing.T) {
	withVariables := func(names string) []byte {
		var variables []string
		for _, name := range strings.Fields(names) {
			variables = append(variables, "{name: "+name+"}")
		}
		return deployment(t, "{template: {spec: {containers: [{name: app, env: ["+strings.Join(variables, ", ")+"]}]}}}")
	}
	for _, test := range []struct{ stored, last, manifest, want string }{
		{stored: "DEBUG A", last: "A", manifest: "B A", want: "DEBUG B A"},
		{stored: "A DEBUG", last: "A", manifest: "B A C", want: "B A DEBUG C"},
		{stored: "A DEBUG", last: "A", manifest: "B", want: "DEBUG B"},
		{stored: "A DEBUG B", last: "A B", manifest: "B A", want: "DEBUG B A"},
		{stored: "A B", last: "A B", manifest: "C B A", want: "C B A"},
		{stored: "A", last: "A", manifest: "B A B", want: "B A B"},
	} {
		applied, err := patch.ServerSide(decode(t, withVariables(test.stored)), withVariables(test.last), withVariables(test.manifest))
		if err != nil || !equality.Semantic.DeepEqual(decode(t, applied), decode(t, withVariables(test.want))) {
			t.Errorf("%+v: got %s (%v)", test, applied, err)
		}
	}
}

// managedFields have one entry for all items with the same key.
func TestServerSideReplacesRepeatedItems(t *testing.T) {
	const a, override, foreign = "{name: A, value: a},", "{name: A, value: b},", "{name: DEBUG},"
	const managers = `[{"fieldsV1": {"f:spec": {"f:template": {"f:spec": {"f:containers": {
		"k:{\"name\":\"app\"}": {"f:env": {"k:{\"name\":\"A\"}": {}}}}}}}}}]`
	withVariables := func(variables string) []byte {
		return deployment(t, "{template: {spec: {containers: [{name: app, env: ["+variables+"]}]}}}")
	}
	var entries []metav1.ManagedFieldsEntry
	if err := json.Unmarshal([]byte(managers), &entries); err != nil {
		t.Fatal(err)
	}
	for _, test := range []struct {
		name, manifest, want string
		isOwn                bool
	}{
		{name: "one stays", isOwn: true, manifest: override, want: override + foreign},
		{name: "both are dropped", isOwn: true, want: foreign},
		{name: "those of another manager are replaced", manifest: a, want: a + foreign},
		{name: "those of another manager stay", want: a + foreign + override},
	} {
		stored := decode(t, withVariables(a+foreign+override))
		stored.SetManagedFields(entries)
		isOwn := func(metav1.ManagedFieldsEntry) bool { return test.isOwn }
		got, err := patch.WithoutDropped(stored, isOwn, withVariables(test.manifest), true)
		if err != nil {
			t.Fatal(err)
		}
		got.SetManagedFields(nil)
		if !equality.Semantic.DeepEqual(got, decode(t, withVariables(test.want))) {
			t.Errorf("%s: got %v", test.name, got)
		}
	}
}
