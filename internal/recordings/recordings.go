// Package recordings has what real kubelets reported about one pod in small scenes, and what was
// really running meanwhile. Tests use it to check their models of a kubelet.
//
// The files in testdata are written by this command, which needs the cluster of internal/kubelets:
//
//	go -C internal/kubelets test . -run Record -update -timeout 30m
package recordings

import (
	"embed"
	"fmt"
	"slices"
	"strings"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/yaml"
)

//go:embed testdata/*.yaml
var files embed.FS

// A Recording is one scene, from the creation of its pod on.
type Recording struct {
	Name     string
	Recovers bool // the pod works at the end, and nobody has changed its spec
	Moments  []Moment
}

// A Moment is the state of a scene after a change.
type Moment struct {
	At      time.Time
	Action  string   // what the scene did at this moment, if anything
	Running []string // the containers that really have a process, whatever the kubelet says
	HasRun  []string // the containers that have had a process so far

	Pod    *corev1.Pod // nil once the pod is gone
	Node   *corev1.Node
	Lease  *coordinationv1.Lease // of the node
	Events []corev1.Event        // all events of the pod so far
}

// A File is the saved form of a recording.
type File struct {
	Scene    string      `json:"scene"` // in words
	Kubelet  string      `json:"kubelet"`
	Recovers bool        `json:"recovers"`
	Pod      *corev1.Pod `json:"pod"` // without its status
	Changes  []Change    `json:"changes"`
}

// A Change has the parts of a moment that differ from the moment before.
type Change struct {
	At     metav1.Time `json:"at"`
	Action string      `json:"action,omitempty"`

	// The containers report these two facts themselves, and not through the kubelet.
	Starts string `json:"starts,omitempty"`
	Stops  string `json:"stops,omitempty"`

	Status       *corev1.PodStatus `json:"status,omitempty"`
	Deletion     *Deletion         `json:"deletion,omitempty"`
	Gone         bool              `json:"gone,omitempty"`
	Event        *corev1.Event     `json:"event,omitempty"` // it replaces an event with the same name
	Node         *Node             `json:"node,omitempty"`
	LeaseRenewed *metav1.Time      `json:"leaseRenewed,omitempty"`
}

// A Deletion is the metadata of a terminating pod.
type Deletion struct {
	Timestamp          metav1.Time `json:"timestamp"`
	GracePeriodSeconds int64       `json:"gracePeriodSeconds"`
}

// A Node is the part of a node that shows its health.
type Node struct {
	Ready  corev1.NodeCondition `json:"ready"`
	Taints []corev1.Taint       `json:"taints,omitempty"`
}

// All returns the recordings in which the spec of the pod stays as it is, in the order of their
// names. The caller may change them.
func All() []Recording { return list(false) }

// NewImages returns the recordings with an action such as "set image app=busybox:2". Each container
// begins with busybox:1, but all moments have the last spec of the pod.
func NewImages() []Recording { return list(true) }

func list(withNewImage bool) []Recording {
	entries, err := files.ReadDir("testdata")
	if err != nil {
		panic(err)
	}
	var all []Recording
	for _, entry := range entries {
		if strings.HasPrefix(entry.Name(), "new-image") == withNewImage {
			all = append(all, Named(strings.TrimSuffix(entry.Name(), ".yaml")))
		}
	}
	return all
}

// Named returns the recording in testdata/NAME.yaml. It panics if there is none.
func Named(name string) Recording {
	text, err := files.ReadFile("testdata/" + name + ".yaml")
	if err != nil {
		panic(err)
	}
	var file File
	if err := yaml.UnmarshalStrict(text, &file); err != nil {
		panic(fmt.Errorf("the recording %s: %w", name, err))
	}
	recording := Recording{Name: name, Recovers: file.Recovers}
	node := metav1.ObjectMeta{Name: file.Pod.Spec.NodeName}
	moment := Moment{Pod: file.Pod, Node: &corev1.Node{ObjectMeta: node}, Lease: &coordinationv1.Lease{ObjectMeta: node}}
	moment.Lease.Namespace = corev1.NamespaceNodeLease
	for _, change := range file.Changes {
		moment = moment.after(change)
		recording.Moments = append(recording.Moments, moment)
	}
	return recording
}

// after returns the next moment. It shares nothing with m that a test would change.
func (m Moment) after(change Change) Moment {
	next := Moment{
		At:      change.At.UTC(),
		Action:  change.Action,
		Running: slices.DeleteFunc(slices.Clone(m.Running), func(name string) bool { return name == change.Stops }),
		HasRun:  slices.Clone(m.HasRun),
		Pod:     m.Pod.DeepCopy(),
		Node:    m.Node.DeepCopy(),
		Lease:   m.Lease.DeepCopy(),
		Events:  slices.Clone(m.Events),
	}
	if change.Starts != "" {
		next.Running = append(next.Running, change.Starts)
		if !slices.Contains(next.HasRun, change.Starts) {
			next.HasRun = append(next.HasRun, change.Starts)
		}
	}
	if change.Status != nil {
		next.Pod.Status = *change.Status.DeepCopy()
	}
	if deletion := change.Deletion; deletion != nil {
		next.Pod.DeletionTimestamp = &deletion.Timestamp
		next.Pod.DeletionGracePeriodSeconds = &deletion.GracePeriodSeconds
	}
	if event := change.Event; event != nil {
		event.Namespace = m.Pod.Namespace
		about := &event.InvolvedObject
		about.APIVersion, about.Kind = "v1", "Pod"
		about.Namespace, about.Name, about.UID = m.Pod.Namespace, m.Pod.Name, m.Pod.UID
		next.Events = slices.DeleteFunc(next.Events, func(old corev1.Event) bool { return old.Name == event.Name })
		next.Events = append(next.Events, *event)
	}
	if change.Node != nil {
		next.Node.Status.Conditions = []corev1.NodeCondition{change.Node.Ready}
		next.Node.Spec.Taints = change.Node.Taints
	}
	if change.LeaseRenewed != nil {
		next.Lease.Spec.RenewTime = &metav1.MicroTime{Time: change.LeaseRenewed.Time}
	}
	if change.Gone {
		next.Pod = nil
	}
	return next
}
