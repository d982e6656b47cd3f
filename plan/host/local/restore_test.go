package local_test

import (
	"encoding/json"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/plannertest"
)

// The stores are equal to the last UID, so no pod starts again, and no Job runs twice.
func TestRestartChangesNothing(t *testing.T) {
	for _, seed := range plannertest.Seeds(3) {
		steady, restarted := newLife(newMachine(t), seed), newLife(newMachine(t), seed)
		for step := range 50 {
			steady.step()
			restarted.step()
			restarted.restart()
			if want, got := steady.saved(), restarted.saved(); got != want {
				t.Fatalf("seed %d, step %d: %s", seed, step, cmp.Diff(want, got))
			}
		}
	}
}

// The file is a promise: do not write it again. If the format changes, add another file.
func TestSavedStoreOpens(t *testing.T) {
	m := newMachine(t)
	file, err := os.ReadFile("testdata/store-1.json")
	m.must(nil, err)
	m.must(nil, json.Unmarshal(file, &m.Store))
	var want, got any
	m.must(nil, json.Unmarshal(file, &want))
	m.must(nil, json.Unmarshal([]byte(m.saved()), &got))
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("the store differs from the file: %s", diff)
	}
	before := m.Store.List("Pod", "")
	m.Settle(noon)
	if after := m.Store.List("Pod", ""); len(before) == 0 || !slices.Equal(before, after) {
		t.Errorf("the pods have changed: %s", cmp.Diff(before, after))
	}
}

func TestRestoreRefusesDamagedFiles(t *testing.T) {
	m := newMachine(t)
	m.apply(release("v1", 3)...)
	saved := m.saved()
	list := func(version string, items ...string) string {
		return `{"apiVersion":"v1","kind":"List","metadata":{"resourceVersion":"` + version + `"},` +
			`"items":[` + strings.Join(items, ",") + `]}`
	}
	node := func(meta string) string {
		return `{"apiVersion":"v1","kind":"Node","metadata":{"name":"a",` + meta + `}}`
	}
	whole := node(`"uid":"a","resourceVersion":"5"`)
	for _, tt := range []struct{ file, want string }{
		{file: "{ }\n", want: "apply your manifests again"},
		{file: "", want: "cut off"},
		{file: saved[:len(saved)/2], want: "cut off"},
		{file: "null", want: "is a List"},
		{file: "[]", want: "is a List"},
		{file: strings.Replace(saved, `"items"`, `"objects"`, 1), want: "is a List"},
		{file: strings.Replace(saved, `"replicas":3`, `"replicas":"x"`, 1), want: "spec.replicas"},
		{file: list("", whole), want: "metadata.resourceVersion"},
		{file: list("9223372036854775807"), want: "metadata.resourceVersion"},
		{file: list("5", "null"), want: "items[0]: kind"},
		{file: list("5", whole, whole), want: `items[1], "Node a": the file has this object twice`},
		{file: list("5", whole, strings.Replace(whole, "Node", "Pod", 1)), want: "items[0] has the same metadata.uid"},
		{file: list("5", strings.Replace(whole, `"name":"a",`, "", 1)), want: "metadata.name"},
		{file: list("4", whole), want: "from version 5, but metadata.resourceVersion of the List is 4"},
		{file: list("5", node(`"uid":"00000000-0000-4000-8000-000000000009","resourceVersion":"5"`)), want: "from version 9"},
		{file: list("5", node(`"resourceVersion":"5"`)), want: "metadata.uid"},
		{file: list("5", node(`"uid":"a"`)), want: `"Node a": metadata.resourceVersion`},
	} {
		if err := m.Store.UnmarshalJSON([]byte(tt.file)); err == nil || !strings.Contains(err.Error(), tt.want) {
			t.Errorf("%.100s: got %v, want %q", tt.file, err, tt.want)
		}
		if m.saved() != saved {
			t.Fatalf("%.100s has changed the store", tt.file)
		}
	}
}

func TestLoadRestoresAGoType(t *testing.T) {
	m := newMachine(t)
	m.must(nil, m.Apply(noon, &policyv1.PodDisruptionBudget{ObjectMeta: metav1.ObjectMeta{Name: "web"}}))
	m.restart()
	restored, typed := m.Store.List("PodDisruptionBudget", "")[0].(*unstructured.Unstructured), &policyv1.PodDisruptionBudget{}
	m.must(nil, runtime.DefaultUnstructuredConverter.FromUnstructured(restored.Object, typed))
	m.must(nil, m.Store.Load(typed))
	if got := objects.List[*policyv1.PodDisruptionBudget](&m.Store, ""); len(got) != 1 || got[0].UID != restored.GetUID() {
		t.Errorf("got %v, want %v", got, restored)
	}
}
