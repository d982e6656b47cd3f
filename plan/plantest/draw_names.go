package plantest

import (
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/validation"
	"pgregory.net/rapid"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/planner/revisions"
	"github.com/kubeplan/kubeplan/plan"
)

// This file draws trouble with the names of the objects that a planner creates.

// withNameTrouble sometimes gives the workload the longest name, and sometimes takes the names that
// its plan needs.
func (s Subject) withNameTrouble(t *rapid.T, at Snapshot) Snapshot {
	if len(at.Undone) > 0 {
		return at // these actions name the objects as they are
	}
	if s.wrapped == nil && shortensNames(at.Workload) && Rarely(t, "longest name", 10) {
		at = withLongestName(at)
	}
	// The second plan may create what the first could not, such as the pods of a new revision.
	for range Pick(t, "plans whose objects exist", 0, 0, 0, 0, 1, 1, 2) {
		at = s.withTakenNames(t, at)
	}
	return at
}

// withTakenNames stores objects that the plan would create, under any owner. They may have another
// content.
func (s Subject) withTakenNames(t *rapid.T, at Snapshot) Snapshot {
	result, _ := s.Plan(at) // each rule reports this error itself
	for i, obj := range deepCopies(createdBy[plan.Object](result)) {
		if i > 0 && rapid.Bool().Draw(t, "free") {
			continue
		}
		meta := DrawMetadata(t, obj.GetName(), controllerRef(at.Workload), map[string]string{"app": "web"})
		obj.SetUID(meta.UID)
		obj.SetGeneration(meta.Generation)
		obj.SetCreationTimestamp(meta.CreationTimestamp)
		obj.SetDeletionTimestamp(meta.DeletionTimestamp)
		if len(obj.GetFinalizers()) == 0 {
			obj.SetFinalizers(meta.Finalizers)
		}
		if len(obj.GetOwnerReferences()) > 0 {
			obj.SetOwnerReferences(meta.OwnerReferences)
		}
		if meta.Labels == nil {
			obj.SetLabels(nil)
		}
		if Rarely(t, "other content", 3) {
			changeContent(obj)
		}
		if pod, isPod := obj.(*corev1.Pod); isPod {
			pod.Status.Phase, pod.DeletionGracePeriodSeconds = corev1.PodPending, meta.DeletionGracePeriodSeconds
		}
		keepDeleted(obj)
		if err := at.Server.Load(obj); err != nil {
			t.Fatal(err)
		}
	}
	return at
}

// changeContent turns an object into one that has the same name only by chance.
func changeContent(obj plan.Object) {
	delete(obj.GetAnnotations(), revisions.RequestedAnnotation)
	switch obj := obj.(type) {
	case *appsv1.ReplicaSet:
		obj.Spec.Template.Spec.Containers[0].Image = "other"
	case *appsv1.ControllerRevision:
		other := webTemplate()
		other.Spec.Containers[0].Image = "other"
		obj.Data.Raw, _ = revisions.Data(&other)
	case *batchv1.Job:
		obj.Annotations = nil
	}
}

// shortensNames reports whether the name of a workload may be too long to be a part of other names.
// The API server allows only short names for the other kinds.
func shortensNames(workload plan.Object) bool {
	switch workload.(type) {
	case *appsv1.ReplicaSet, *appsv1.Deployment, *appsv1.DaemonSet:
		return true
	}
	return false
}

var longestName = strings.Repeat("w", validation.DNS1123SubdomainMaxLength)

func withLongestName(at Snapshot) Snapshot {
	var others []plan.Object
	for _, obj := range deepCopies(allObjects(at.Server)) {
		for i, owner := range obj.GetOwnerReferences() {
			if owner.Name == at.Workload.GetName() {
				obj.GetOwnerReferences()[i].Name = longestName
			}
		}
		if obj.GetUID() != at.Workload.GetUID() {
			others = append(others, obj)
		}
	}
	workload := generic.DeepCopy(at.Workload)
	workload.SetName(longestName)
	renamed := NewSnapshot(at.Policy, workload, others...)
	renamed.Now, renamed.Memory = at.Now, at.Memory
	return renamed
}
