package local

import (
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/sim/apiserver"
)

// indexedKinds has the apiVersions of the kinds that the six planners control.
var indexedKinds = map[string]string{
	"Pod":                "v1",
	"ReplicaSet":         "apps/v1",
	"ControllerRevision": "apps/v1",
	"Job":                "batch/v1",
}

// index finds the objects that matter to a workload, so that a plan does not read the whole
// namespace. It lasts for one round. Until then it only grows: a planner ignores a surplus object.
type index struct {
	store   *apiserver.Server
	version string // of the store, up to which the index is complete
	names   map[indexKey][]string
}

type indexKey struct {
	kind, namespace string
	// workload is the name of the controller of an object, or the name after which the object is
	// named. Orphans also have the empty name.
	workload string
}

func newIndex(store *apiserver.Server) *index {
	x := &index{store: store, version: store.Version(), names: map[indexKey][]string{}}
	for kind := range indexedKinds {
		for _, obj := range store.List(kind, "") {
			x.add(kind, obj)
		}
	}
	return x
}

// isComplete is false if a function of the user's, such as Record, has written to the store.
func (x *index) isComplete() bool { return x != nil && x.version == x.store.Version() }

func (x *index) add(kind string, obj plan.Object) {
	key, name := indexKey{kind: kind, namespace: obj.GetNamespace()}, obj.GetName()
	if controller := metav1.GetControllerOfNoCopy(obj); controller != nil {
		key.workload = controller.Name
	}
	x.names[key] = append(x.names[key], name)
	if dash := strings.LastIndexByte(name, '-'); dash > 0 && name[:dash] != key.workload {
		key.workload = name[:dash]
		x.names[key] = append(x.names[key], name)
	}
}

// send carries out an action, and keeps the index complete.
func (h *Host) send(now time.Time, action plan.Action) (plan.Object, error) {
	wasComplete := h.index.isComplete()
	obj, err := h.Store.Send(now, action)
	if !wasComplete {
		return obj, err
	}
	h.index.version = h.Store.Version()
	if kind := action.Target().Kind; err == nil && obj != nil && indexedKinds[kind] != "" {
		h.index.add(kind, obj)
	}
	return obj, err
}

// related returns the objects that a workload controls or may adopt, and those that may have a name
// that it needs. A Deployment also gets the pods of its ReplicaSets, and a ReplicaSet gets its
// siblings and their pods. The order is that of the store.
func (x *index) related(workload plan.Object, kind string) []plan.Object {
	var objects []plan.Object
	for _, name := range x.relatedNames(workload, kind) {
		ref := plan.Ref{APIVersion: indexedKinds[kind], Kind: kind, Namespace: workload.GetNamespace(), Name: name}
		if obj, err := x.store.Get(ref); err == nil {
			objects = append(objects, obj)
		}
	}
	return objects
}

func (x *index) relatedNames(workload plan.Object, kind string) (names []string) {
	_, isReplicaSet := workload.(*appsv1.ReplicaSet)
	_, isDeployment := workload.(*appsv1.Deployment)
	keys := []string{workload.GetName(), ""}
	switch {
	case kind == "Pod" && (isReplicaSet || isDeployment):
		keys = append(keys, x.relatedNames(workload, "ReplicaSet")...)
	case kind == "ReplicaSet" && isReplicaSet:
		controller := metav1.GetControllerOfNoCopy(workload)
		if controller == nil {
			return nil
		}
		keys = []string{controller.Name}
	}
	for _, key := range keys {
		names = append(names, x.names[indexKey{kind: kind, namespace: workload.GetNamespace(), workload: key}]...)
	}
	slices.Sort(names)
	return slices.Compact(names)
}
