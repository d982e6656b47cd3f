package local

import (
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/plan"
)

// reader reads from the index for one plan, and remembers which groups it has read.
type reader struct {
	*index
	seen []slot
}

func (r *reader) read(key indexKey) []string {
	r.seen = append(r.seen, slotOf(key))
	return r.names[key]
}

// isIndexed reports whether a planner needs only the related objects of a kind. To choose a volume,
// it needs all claims.
func (r *reader) isIndexed(kind string) bool {
	return indexedKinds[kind] != "" && (kind != claimKind || len(r.store.List(volumeKind, "")) == 0)
}

// related returns the objects that a workload controls or may adopt, and those that may have a name
// that it needs. A Deployment also gets the pods of its ReplicaSets, and a ReplicaSet gets its
// siblings and their pods. The order is that of the store.
func (r *reader) related(workload plan.Object, kind string) []plan.Object {
	names := r.relatedNames(workload, kind)
	found := make([]plan.Object, 0, len(names))
	for _, name := range names {
		ref := plan.Ref{APIVersion: indexedKinds[kind], Kind: kind, Namespace: workload.GetNamespace(), Name: name}
		if obj, err := r.store.Get(ref); err == nil {
			found = append(found, obj)
		}
	}
	return found
}

func (r *reader) relatedNames(workload plan.Object, kind string) (names []string) {
	_, isReplicaSet := workload.(*appsv1.ReplicaSet)
	_, isDeployment := workload.(*appsv1.Deployment)
	set, isStatefulSet := workload.(*appsv1.StatefulSet)
	keys := []string{workload.GetName(), ""}
	switch {
	case kind == claimKind && isStatefulSet:
		keys = nil // most claims have no controller, and only their names matter
		for _, template := range set.Spec.VolumeClaimTemplates {
			keys = append(keys, template.Name+"-"+set.Name)
		}
	case kind == "Pod" && (isReplicaSet || isDeployment):
		keys = append(keys, r.relatedNames(workload, "ReplicaSet")...)
	case kind == "ReplicaSet" && isReplicaSet:
		controller := metav1.GetControllerOfNoCopy(workload)
		if controller == nil {
			return nil
		}
		keys = []string{controller.Name}
	}
	for _, key := range keys {
		names = append(names, r.read(indexKey{kind: kind, namespace: workload.GetNamespace(), workload: key})...)
	}
	slices.Sort(names)
	return slices.Compact(names)
}
