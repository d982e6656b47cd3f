package rules

import (
	"encoding/json"
	"flag"
	"regexp"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/klog/v2"
	"k8s.io/kubernetes/pkg/api/legacyscheme"
	_ "k8s.io/kubernetes/pkg/apis/apps/install"
	_ "k8s.io/kubernetes/pkg/apis/batch/install"
	_ "k8s.io/kubernetes/pkg/apis/core/install"
	_ "k8s.io/kubernetes/pkg/apis/policy/install"
	"pgregory.net/rapid"
	"sigs.k8s.io/yaml"

	"github.com/kubeplan/kubeplan/internal/kube/scheduling"
	"github.com/kubeplan/kubeplan/internal/plannertest"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/snapshot"
)

var now = time.Date(2026, 1, 1, 12, 0, 0, 0, time.UTC)

func TestMain(m *testing.M) {
	klog.SetLogger(klog.Logger{}) // its zero value is silent
	if err := flag.Set("rapid.checks", "1000"); err != nil {
		panic(err)
	}
	plannertest.Main(m)
}

// world is a random case: the objects that both sides see.
type world struct {
	*rapid.T
	objects []plan.Object
	seen    map[string]int
}

// compare runs a comparison on random cases. The generator must reach each of the expected
// outcomes, which the comparison reports with [world.saw]: otherwise agreement would prove little.
func compare(t *testing.T, comparison func(*world), expected ...string) {
	seen := map[string]int{}
	rapid.Check(t, func(t *rapid.T) { comparison(&world{T: t, seen: seen}) })
	for _, outcome := range expected {
		if t.Logf("%6d %s", seen[outcome], outcome); seen[outcome] == 0 && !t.Failed() {
			t.Errorf("no case has the outcome %q", outcome)
		}
	}
}

func (w *world) saw(outcome string) { w.seen[outcome]++ }

// intn shrinks toward 0. The numbers of rapid are mostly small, so they are scattered first.
func (w *world) intn(n int) int {
	drawn := rapid.Custom(func(t *rapid.T) uint64 { return rapid.Uint64().Draw(t, "") }).Draw(w.T, "")
	return int(drawn * 0x9E3779B97F4A7C15 >> 33 % uint64(n))
}

// oneIn shrinks toward false.
func (w *world) oneIn(n int) bool { return w.intn(n) == n-1 }

// pick shrinks toward the first value.
func pick[T any](w *world, values ...T) T { return values[w.intn(len(values))] }

// some returns up to n values.
func some[T any](w *world, n int, draw func() T) (values []T) {
	for range w.intn(n + 1) {
		values = append(values, draw())
	}
	return values
}

func add[T plan.Object](w *world, obj T) T {
	w.objects = append(w.objects, obj)
	return obj
}

func named(namespace, name string) metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: namespace, Name: name, UID: types.UID(namespace + "/" + name), ResourceVersion: "1"}
}

// amounts draws some of the resources. Each has a list of possible amounts: "cpu=1,2".
func (w *world) amounts(resources ...string) (list corev1.ResourceList) {
	for _, r := range resources {
		if name, values, _ := strings.Cut(r, "="); w.oneIn(2) {
			if list == nil {
				list = corev1.ResourceList{}
			}
			list[corev1.ResourceName(name)] = resource.MustParse(pick(w, strings.Split(values, ",")...))
		}
	}
	return list
}

// ours returns our rules for the objects.
func (w *world) ours() *scheduling.Cluster {
	return scheduling.New(snapshot.New(now, w.objects...), nil)
}

// noise is what says nothing in a counterexample.
var noise = regexp.MustCompile(`,?"(?:\w+":(?:\{,?\}|""|null)|(?:uid|resourceVersion)":"[^"]*"|Port":0)`)

// agree fails with the objects of the case if the two sides differ.
func (w *world) agree(what string, ours, theirs any) {
	a, _ := yaml.Marshal(ours)
	b, _ := yaml.Marshal(theirs)
	if string(a) == string(b) {
		return
	}
	var all strings.Builder
	for _, obj := range w.objects {
		data, _ := json.Marshal(obj)
		for range 3 {
			data = noise.ReplaceAll(data, nil)
		}
		all.WriteString(plan.KindOf(obj).Kind + " " + strings.ReplaceAll(string(data), `"`, "") + "\n")
	}
	w.Fatalf("%s\nkubeplan:\n%s\nKubernetes:\n%s\n%s", what, a, b, &all)
}

func (w *world) must(err error) {
	if err != nil {
		w.Fatal(err)
	}
}

// stored returns a copy of an object with the defaults of the API server.
func stored[T runtime.Object](obj T) T {
	obj = obj.DeepCopyObject().(T)
	legacyscheme.Scheme.Default(obj)
	return obj
}

// internal returns an object as the API server has it in memory.
func (w *world) internal(obj plan.Object) runtime.Object {
	kind := plan.KindOf(obj)
	version := kind.GroupVersionKind().GroupKind().WithVersion(runtime.APIVersionInternal).GroupVersion()
	converted, err := legacyscheme.Scheme.ConvertToVersion(stored(obj), version)
	w.must(err)
	return converted
}

func message(err error) string {
	if err == nil {
		return ""
	}
	return err.Error()
}
