package revisions

import (
	"hash/fnv"
	"slices"
	"strconv"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/rand"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/planner/owners"
	"github.com/kubeplan/kubeplan/plan"
)

// New returns a new revision of the workload.
func New(owner owners.Owner, name string, data []byte, number int64, labels, annotations map[string]string) *appsv1.ControllerRevision {
	return &appsv1.ControllerRevision{
		TypeMeta: metav1.TypeMeta{APIVersion: "apps/v1", Kind: "ControllerRevision"},
		ObjectMeta: metav1.ObjectMeta{
			Namespace:       owner.Ref().Namespace,
			Name:            name,
			Labels:          labels,
			Annotations:     annotations,
			OwnerReferences: []metav1.OwnerReference{owner.Reference()},
		},
		Data:     runtime.RawExtension{Raw: slices.Clone(data)},
		Revision: number,
	}
}

// FreeName returns a name that no other object of the kind has, and the collisionCount from which
// nameOf makes it. It raises the collisionCount while the name belongs to an observed object, or
// while the API server has refused the name with AlreadyExists. The status of the workload stores
// the collisionCount.
func FreeName[T plan.Object](nameOf func(collisionCount *int32) string, observed []T, undone []plan.Undone, collisionCount *int32) (name string, count *int32) {
	return firstFree(nameOf, collisionCount, func(name string) bool { return isTaken(name, observed, undone) })
}

// NameFor is FreeName for a revision that holds the template. exists is true if the revision of
// this name holds the template already. That revision has lost its labels, or it names a former
// owner, so it is missing in the history. It is used all the same: a second revision would replace
// all pods.
func NameFor(
	template *corev1.PodTemplateSpec, data []byte, nameOf func(collisionCount *int32) string,
	observed []*appsv1.ControllerRevision, undone []plan.Undone, collisionCount *int32,
) (name string, count *int32, exists bool) {
	holdsTemplate := func(name string) bool {
		named := generic.Filter(observed, func(r *appsv1.ControllerRevision) bool { return r.Name == name })
		return len(History(named).Matching(template, data)) > 0
	}
	name, count = firstFree(nameOf, collisionCount, func(name string) bool {
		return isTaken(name, observed, undone) && !holdsTemplate(name)
	})
	return name, count, holdsTemplate(name)
}

// firstFree raises the collisionCount until the name is free.
func firstFree(nameOf func(collisionCount *int32) string, collisionCount *int32, isTaken func(name string) bool) (name string, count *int32) {
	if collisionCount != nil {
		collisionCount = new(*collisionCount) // the given one belongs to the stored status
	}
	for name = nameOf(collisionCount); isTaken(name); name = nameOf(collisionCount) {
		next := int32(1)
		if collisionCount != nil {
			next = *collisionCount + 1
		}
		collisionCount = &next
	}
	return name, collisionCount
}

func isTaken[T plan.Object](name string, observed []T, undone []plan.Undone) bool {
	return slices.ContainsFunc(observed, func(obj T) bool { return obj.GetName() == name }) ||
		slices.ContainsFunc(undone, func(u plan.Undone) bool {
			create, _ := u.Action.(plan.Create)
			_, isKind := create.Object.(T)
			return isKind && create.Object.GetName() == name && u.Refusal != nil && u.Refusal.Reason == metav1.StatusReasonAlreadyExists
		})
}

// maxNameLength leaves room for a dash and the hash in a name of 253 characters.
const maxNameLength = 223

// Name is "<workload>-<hash>". A long name of the workload is cut.
func Name(workload, hash string) string {
	return workload[:min(len(workload), maxNameLength)] + "-" + hash
}

// Hash is the hash in the names of the revisions of a StatefulSet: FNV-1 (32 bits) over the data
// and the collision count. The revisions of a DaemonSet have the hash of package templates.
func Hash(data []byte, collisionCount *int32) string {
	hasher := fnv.New32()
	hasher.Write(data)
	if collisionCount != nil {
		hasher.Write([]byte(strconv.Itoa(int(*collisionCount))))
	}
	return rand.SafeEncodeString(strconv.FormatUint(uint64(hasher.Sum32()), 10))
}
