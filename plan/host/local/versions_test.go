package local_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/plan"
)

var wrongVersions = []string{"app/v1", "apps/v1beta2", "extensions/v1beta1", "v2"}

func (m *machine) withVersion(manifest, apiVersion string) plan.Object {
	obj := m.parse(manifest).(*unstructured.Unstructured)
	obj.SetAPIVersion(apiVersion)
	return obj
}

// refs returns each stored object with its apiVersion and its UID.
func (m *machine) refs() (refs []plan.Ref) {
	for _, kind := range m.Store.Kinds() {
		for _, obj := range m.Store.List(kind, "") {
			refs = append(refs, plan.RefTo(obj))
		}
	}
	return refs
}

func builtInRelease() []string {
	return slices.DeleteFunc(release("v1", 2), func(text string) bool {
		return strings.Contains(text, "Widget") || strings.Contains(text, "name: db-0") // the StatefulSet replaces that pod
	})
}

func TestWrongVersionHarmsNoStoredObject(t *testing.T) {
	m := newMachine(t)
	m.apply(builtInRelease()...)
	m.run()
	before := m.refs()
	for _, text := range builtInRelease() {
		for _, wrong := range wrongVersions {
			right := plan.RefTo(m.parse(text))
			err := m.Apply(m.now, m.withVersion(text, wrong))
			want := ""
			if kinds.IsWorkload(right) {
				want = fmt.Sprintf("write %q", right.APIVersion)
			}
			if !says(err, want) {
				t.Errorf("%s with %s gets %v", right, wrong, err)
			}
			m.Untidy()
			m.run()
			if after := m.refs(); !slices.Equal(before, after) {
				t.Fatalf("after %s with %s, the store has %v, want %v", right, wrong, after, before)
			}
		}
	}
}

func TestCorrectedManifestReplacesAWrongOne(t *testing.T) {
	control := newMachine(t)
	control.apply(builtInRelease()...)
	control.run()
	for _, wrong := range wrongVersions {
		m := newMachine(t)
		for _, text := range builtInRelease() {
			obj := m.withVersion(strings.Replace(text, "selector:", "noSelector:", 1), wrong) // old versions needed none
			kind := plan.KindOf(obj).Kind
			isHarmful := kind == "Pod" || strings.HasPrefix(kind, "PersistentVolume")
			if err := m.Apply(m.now, obj); (err != nil) != isHarmful {
				t.Errorf("a new %s with %s gets %v", kind, wrong, err)
			}
		}
		m.run()
		m.apply(builtInRelease()...)
		m.run()
		if got, want := m.refs(), control.refs(); len(got) != len(want) {
			t.Errorf("after %s, the store has %v, want as many as %v", wrong, got, want)
		}
		get[*corev1.Secret](m, "key") // it has its Go type
	}
}

func TestRefusedCorrectionChangesNothing(t *testing.T) {
	m, web := newMachine(t), manifest("apps/v1", "Deployment", "name: web", "replicas: -1, "+podsOf("web", "v1"))
	m.must(nil, m.Apply(m.now, m.withVersion(web, "app/v1")))
	before := m.saved()
	if err := m.Apply(m.now, m.parse(web)); err == nil || m.saved() != before {
		t.Errorf("the error is %v, and the store is %s", err, m.saved())
	}
}

// Earlier versions let Apply do what Store.Update does here, so saved stores can have such objects.
func TestCorrectedWorkloadKeepsItsClaims(t *testing.T) {
	for _, restarts := range []bool{false, true} {
		m := newMachine(t)
		m.apply(disk("a", ""), database("default", "v1", 1))
		m.run()
		claim := get[*corev1.PersistentVolumeClaim](m, "data-db-0")
		m.must(m.Store.Update(m.withVersion(database("default", "v2", 1), "apps/v1beta2")))
		if restarts {
			m.restart()
		}
		if err := m.Apply(m.now, m.withVersion(database("default", "v3", 1), "app/v1")); !says(err, `write "apps/v1"`) {
			t.Errorf("a second mistake gets %v", err)
		}
		m.apply(database("default", "v2", 1))
		m.run()
		image := get[*corev1.Pod](m, "db-0").Spec.Containers[0].Image
		if image != "v2" || get[*corev1.PersistentVolumeClaim](m, "data-db-0").UID != claim.UID {
			t.Errorf("restart: %t. The image is %s, and the objects are %v", restarts, image, m.refs())
		}
	}
}

func TestTypedNodeWithASloppyVersion(t *testing.T) {
	m := newMachine(t)
	node := &corev1.Node{TypeMeta: metav1.TypeMeta{APIVersion: "core/v1", Kind: "Node"}, ObjectMeta: metav1.ObjectMeta{Name: "one"}}
	m.must(nil, m.Apply(m.now, node))
	m.restart()
	m.must(nil, m.Apply(m.now, node))
	m.apply(manifest("apps/v1", "DaemonSet", "name: agent", podsOf("agent", "v1")))
	m.run()
	if ready := get[*appsv1.DaemonSet](m, "agent").Status.NumberReady; ready != 1 {
		t.Errorf("%d pods are ready", ready)
	}
}

func TestUpdateWithoutAVersion(t *testing.T) {
	m := newMachine(t)
	m.start(database("default", "v1", 1))
	m.must(nil, m.Apply(m.now, m.withVersion(database("default", "v1", 2), "")))
	m.run()
	if ready := get[*appsv1.StatefulSet](m, "db").Status.ReadyReplicas; ready != 2 {
		t.Errorf("%d pods are ready", ready)
	}
}
