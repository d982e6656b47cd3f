package local_test

import (
	"cmp"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/yaml"

	"github.com/kubeplan/kubeplan/daemonset"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/host/local"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// machine is a program on a local host.
type machine struct {
	*local.Host
	t   testing.TB
	now time.Time
}

func newMachine(t testing.TB) *machine {
	return &machine{Host: local.New(workloads.All()...), t: t, now: noon}
}

func (m *machine) must(_ any, err error) {
	if err != nil {
		m.t.Helper()
		m.t.Fatal(err)
	}
}

func (m *machine) parse(manifest string) plan.Object {
	obj := &unstructured.Unstructured{}
	m.must(nil, yaml.Unmarshal([]byte(manifest), &obj.Object))
	return obj
}

// read returns a manifest with its Go type.
func (m *machine) read(manifest string) plan.Object {
	m.t.Helper()
	all, err := local.Read(fstest.MapFS{"a.yaml": fileWith("", manifest)}, "a.yaml")
	m.must(nil, err)
	return all[0]
}

func (m *machine) apply(manifests ...string) {
	m.t.Helper()
	for _, manifest := range manifests {
		m.must(nil, m.Apply(m.now, m.parse(manifest)))
	}
}

func (m *machine) remove(obj plan.Object, policy metav1.DeletionPropagation) {
	m.must(m.Store.Delete(m.now, plan.RefTo(obj), metav1.DeleteOptions{PropagationPolicy: &policy}))
}

func (m *machine) saved() string {
	data, err := json.Marshal(m.Store)
	m.must(nil, err)
	return string(data)
}

func (m *machine) restart() {
	saved := m.saved()
	m.Host = local.New(workloads.All()...)
	m.must(nil, json.Unmarshal([]byte(saved), &m.Store))
}

// stepPods takes each pod one step further.
func (m *machine) stepPods() {
	for _, pod := range objects.List[*corev1.Pod](&m.Store, "") {
		switch {
		case pod.DeletionTimestamp != nil:
			m.must(m.Store.Delete(m.now, plan.RefTo(pod), metav1.DeleteOptions{GracePeriodSeconds: new(int64)}))
		case pod.Spec.NodeName == "":
			m.must(m.Store.Bind(plan.RefTo(pod), plan.Ref{Kind: "Node", Name: cmp.Or(daemonset.NodeOf(pod), "one")}))
		case pod.Status.Phase == corev1.PodPending && pod.Spec.RestartPolicy == corev1.RestartPolicyNever:
			m.setStatus(pod, corev1.PodSucceeded, corev1.ConditionFalse)
		case pod.Status.Phase == corev1.PodPending:
			m.setStatus(pod, corev1.PodRunning, corev1.ConditionTrue)
		}
	}
}

func (m *machine) setStatus(pod *corev1.Pod, phase corev1.PodPhase, ready corev1.ConditionStatus) {
	pod = pod.DeepCopy()
	pod.Status.Phase = phase
	pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: ready, LastTransitionTime: metav1.NewTime(m.now)}}
	m.must(m.Store.UpdateStatus(pod))
}

// run plans, and runs the pods, until nothing changes.
func (m *machine) run() {
	for version := ""; version != m.Store.Version(); m.stepPods() {
		m.Settle(m.now)
		version = m.Store.Version()
	}
}

func manifest(apiVersion, kind, meta, spec string) string {
	return fmt.Sprintf(`{apiVersion: %s, kind: %s, metadata: {%s}, spec: {%s}}`, apiVersion, kind, meta, spec)
}

const (
	oneGi      = `accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}`
	withClaims = `volumeClaimTemplates: [{metadata: {name: data}, spec: {` + oneGi + `}}]`
	task       = `template: {spec: {restartPolicy: Never, containers: [{name: main, image: task}]}}`
)

func podsOf(app, image string) string {
	return fmt.Sprintf(`selector: {matchLabels: {app: %s}}, template: {metadata: {labels: {app: %[1]s}},
  spec: {containers: [{name: main, image: %s, args: ["a && b"]}]}}`, app, image)
}

func disk(name, more string) string {
	return manifest("v1", "PersistentVolume", "name: "+name,
		"capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /"+name+"}, "+more)
}

func inPhase(phase, manifest string) string {
	return strings.Replace(manifest, "spec:", "status: {phase: "+phase+"}, spec:", 1)
}

// mounting gives the pods of a manifest the volume "data".
func mounting(claim, manifest string) string {
	return strings.Replace(manifest, "containers:", "volumes: [{name: data, persistentVolumeClaim: {claimName: "+claim+"}}], containers:", 1)
}

func claimFor(name, volume string) string {
	return manifest("v1", "PersistentVolumeClaim", "name: "+name, fmt.Sprintf("%s, volumeName: %q", oneGi, volume))
}

func podWith(name, claim string) string {
	return mounting(claim, manifest("v1", "Pod", "name: "+name, "containers: [{name: main, image: app}]"))
}

func fileWith(manifests ...string) *fstest.MapFile {
	return &fstest.MapFile{Data: []byte(strings.Join(manifests, "\n---\n"))}
}

// get returns a copy of an object of the namespace default.
func get[T plan.Object](m *machine, name string) T {
	m.t.Helper()
	obj, err := m.Store.Get(plan.Ref{Kind: objects.KindOf[T](), Name: name})
	m.must(nil, err)
	return obj.DeepCopyObject().(T)
}

func (m *machine) deleteClaim(name string) {
	m.remove(get[*corev1.PersistentVolumeClaim](m, name), metav1.DeletePropagationBackground)
}

// setClaimRef hands the data of a volume over, as the manual says.
func (m *machine) setClaimRef(name, namespace, claim string) {
	volume := get[*corev1.PersistentVolume](m, name)
	volume.Spec.ClaimRef = &corev1.ObjectReference{Namespace: namespace, Name: claim}
	m.must(m.Store.Update(volume))
}

// says reports whether an error has a text. Only nil has the empty text.
func says(err error, text string) bool {
	return (err == nil) == (text == "") && strings.Contains(fmt.Sprint(err), text)
}

// database is a StatefulSet that binds its claims, and deletes them with its pods.
func database(namespace, image string, replicas int) string {
	const retention = `persistentVolumeClaimRetentionPolicy: {whenScaled: Delete, whenDeleted: Delete}`
	return manifest("apps/v1", "StatefulSet",
		fmt.Sprintf(`namespace: %s, name: db, annotations: {kubeplan.io/policy: "bindClaims: true"}`, namespace),
		fmt.Sprintf(`replicas: %d, %s, %s, %s`, replicas, podsOf("db", image), withClaims, retention))
}

// release has a manifest of each kind that the store or a planner changes.
func release(image string, replicas int) []string {
	const containers = "containers: [{name: main, image: old}]"
	return []string{
		manifest("v1", "Namespace", "name: default", ""),
		manifest("v1", "Node", "name: one, labels: {topology.kubernetes.io/zone: north}", ""),
		`{apiVersion: v1, kind: Secret, metadata: {name: key}, stringData: {a: b}}`,
		manifest("example.com/v1", "Widget", "name: big", "size: 9007199254740993"),
		disk("free", ""),
		disk("reserved", "claimRef: {namespace: default, name: data-db-1}"),
		manifest("v1", "PersistentVolumeClaim", "name: data-db-0", oneGi),
		manifest("v1", "Pod", "name: db-0, labels: {app: db}", containers),
		manifest("v1", "Pod", "name: orphan, labels: {app: pool}", containers),
		database("default", image, replicas),
		manifest("apps/v1", "ReplicaSet", "name: pool", fmt.Sprintf("replicas: %d, %s", replicas, podsOf("pool", image))),
		manifest("apps/v1", "Deployment", "name: web", fmt.Sprintf("replicas: %d, minReadySeconds: 5, %s", replicas, podsOf("web", image))),
		manifest("apps/v1", "DaemonSet", "name: agent", podsOf("agent", image)),
		manifest("batch/v1", "Job", "name: once", fmt.Sprintf("completions: 3, parallelism: %d, %s", replicas, task)),
		manifest("batch/v1", "CronJob", "name: often",
			`schedule: "* * * * *", concurrencyPolicy: Forbid, successfulJobsHistoryLimit: 0, jobTemplate: {spec: {`+task+`}}`),
	}
}

// life is a machine in a random history. Lives with the same seed and the same store take the same
// steps.
type life struct {
	*machine
	random  *rand.Rand
	applied map[types.UID]plan.Object // the last manifest of each object
	wake    time.Time
}

func newLife(m *machine, seed uint64) *life {
	l := &life{machine: m, random: rand.New(rand.NewPCG(seed, 0)), applied: map[types.UID]plan.Object{}}
	l.applyRelease()
	return l
}

func oneOf[T any](random *rand.Rand, from ...T) T { return from[random.IntN(len(from))] }

func (l *life) step() {
	oneOf(l.random, l.settle, l.settle, l.settle, l.settle, l.stepPods, l.stepPods, l.stepPods, l.applyRelease, l.deleteOne)()
}

func (l *life) settle() {
	l.now = l.now.Add(oneOf(l.random, 0, time.Second, 5*time.Second, 40*time.Second, 11*time.Minute))
	l.wake = l.Settle(l.now)
}

func (l *life) applyRelease() {
	for _, manifest := range release(oneOf(l.random, "v1", "v2"), oneOf(l.random, 1, 2, 3)) {
		obj := l.parse(manifest)
		stored, err := l.Store.Get(plan.RefTo(obj))
		if err == nil && l.applied[stored.GetUID()] == nil {
			continue // a planner has created an object of this name
		}
		l.must(nil, l.Apply(l.now, obj))
		stored, err = l.Store.Get(plan.RefTo(obj))
		l.must(nil, err)
		l.applied[stored.GetUID()] = obj
	}
}

func (l *life) deleteOne() {
	kind := oneOf(l.random, "Pod", "Node", "PersistentVolumeClaim", "ControllerRevision", oneOf(l.random, workloads.All()...).Name,
		oneOf(l.random, workloads.All()...).Name)
	if all := l.Store.List(kind, ""); len(all) > 0 {
		l.remove(oneOf(l.random, all...), oneOf[metav1.DeletionPropagation](l.random, "Background", "Foreground", "Orphan"))
	}
}
