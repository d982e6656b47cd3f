package local

import (
	"cmp"
	"reflect"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/json"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/planner/reservations"
	"github.com/kubeplan/kubeplan/internal/planner/revisions"
	"github.com/kubeplan/kubeplan/plan"
)

// Apply creates an object, or replaces the stored object of the same name. The status stays as it
// is. An object without a resourceVersion is a manifest, and also keeps what the store, the
// planners and Store.Bind have assigned:
//
//   - the selector of a Job, and the revision of a Deployment
//   - the node of a pod, the volume of a claim, and the claim of a volume
//   - the controller that has adopted the object, and the finalizers of Kubernetes
//
// So applying an unchanged manifest changes nothing. But Apply undoes your own edits, such as a
// cordon or workloads.Restart, and it creates a Job again that its TTL has removed. To remove an
// assigned field, edit a copy of the stored object.
func (h *Host) Apply(now time.Time, obj plan.Object) error {
	_, err := h.Store.Update(h.withAssigned(obj))
	if apierrors.IsNotFound(err) {
		_, err = h.Store.Create(now, obj)
	}
	return err
}

// withAssigned adds to a manifest what the stored object was given.
func (h *Host) withAssigned(manifest plan.Object) plan.Object {
	stored, err := h.Store.Get(plan.RefTo(manifest))
	if err != nil || manifest.GetResourceVersion() != "" {
		return manifest
	}
	// The copy has the Go type of the stored object, even if the manifest is unstructured.
	obj := reflect.New(reflect.TypeOf(stored).Elem()).Interface().(plan.Object)
	if data, err := json.Marshal(manifest); err != nil || json.Unmarshal(data, obj) != nil {
		return manifest // the store says what is wrong
	}
	keepMetadata(obj, stored)
	keepSpec(obj, stored)
	return obj
}

// These keys and finalizers are written by the store and the planners.
var (
	assignedAnnotations = []string{
		revisions.NumberAnnotation, revisions.FormerNumbersAnnotation, revisions.DesiredReplicasAnnotation,
		revisions.MaxReplicasAnnotation, revisions.RolloutAnnotation, reservations.ByController,
	}
	assignedFinalizers = []string{metav1.FinalizerDeleteDependents, metav1.FinalizerOrphanDependents, batchv1.JobTrackingFinalizer}
	assignedJobLabels  = []string{"job-name", "controller-uid", batchv1.JobNameLabel, batchv1.ControllerUidLabel}
	assignedPodLabels  = []string{corev1.LabelTopologyZone, corev1.LabelTopologyRegion, appsv1.StatefulSetPodNameLabel, appsv1.PodIndexLabel}
)

func keepMetadata(obj, stored plan.Object) {
	obj.SetAnnotations(withKeys(obj.GetAnnotations(), stored.GetAnnotations(), assignedAnnotations))
	for _, finalizer := range stored.GetFinalizers() {
		if slices.Contains(assignedFinalizers, finalizer) && !slices.Contains(obj.GetFinalizers(), finalizer) {
			obj.SetFinalizers(append(obj.GetFinalizers(), finalizer))
		}
	}
	switch stored.(type) {
	case *corev1.Pod, *corev1.PersistentVolumeClaim, *appsv1.ReplicaSet, *appsv1.ControllerRevision: // planners adopt these
		if controller := metav1.GetControllerOf(stored); controller != nil && metav1.GetControllerOf(obj) == nil {
			obj.SetOwnerReferences(append(obj.GetOwnerReferences(), *controller))
		}
	}
}

// keepSpec gets two objects of the same Go type.
func keepSpec(obj, stored plan.Object) {
	switch obj := obj.(type) {
	case *batchv1.Job:
		keepJobSpec(&obj.Spec, &stored.(*batchv1.Job).Spec)
	case *corev1.Pod:
		obj.Spec.NodeName = cmp.Or(obj.Spec.NodeName, stored.(*corev1.Pod).Spec.NodeName)
		obj.Labels = withKeys(obj.Labels, stored.GetLabels(), assignedPodLabels)
	case *corev1.PersistentVolumeClaim:
		obj.Spec.VolumeName = cmp.Or(obj.Spec.VolumeName, stored.(*corev1.PersistentVolumeClaim).Spec.VolumeName)
	case *corev1.PersistentVolume:
		// Without the UID, the next claim would get the data of the last one.
		used, wanted := stored.(*corev1.PersistentVolume).Spec.ClaimRef, obj.Spec.ClaimRef
		if used != nil && used.UID != "" && (wanted == nil || wanted.UID == "") {
			obj.Spec.ClaimRef = used
		}
	case *corev1.Namespace:
		obj.Spec = stored.(*corev1.Namespace).Spec // it has only finalizers
	}
}

func keepJobSpec(spec, stored *batchv1.JobSpec) {
	// The store has written down the default of completions when the Job got a parallelism.
	if spec.Completions == nil && generic.Deref(stored.Completions, 0) == 1 {
		spec.Completions = stored.Completions
	}
	if generic.Deref(spec.ManualSelector, false) || stored.Selector == nil {
		return
	}
	generic.SetDefault(&spec.Selector, metav1.LabelSelector{})
	delete(spec.Selector.MatchLabels, "controller-uid") // a manifest may have the UID of another cluster
	spec.Selector.MatchLabels = withKeys(spec.Selector.MatchLabels, stored.Selector.MatchLabels, assignedJobLabels)
	spec.Template.Labels = withKeys(spec.Template.Labels, stored.Template.Labels, assignedJobLabels)
}

// withKeys copies some keys of the stored map.
func withKeys(own, stored map[string]string, keys []string) map[string]string {
	for _, key := range keys {
		if value, isSet := stored[key]; isSet {
			own = labels.Merge(own, labels.Set{key: value})
		}
	}
	return own
}
