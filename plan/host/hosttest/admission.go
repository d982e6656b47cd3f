package hosttest

import (
	"errors"
	"fmt"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/plan"
)

// check tests one write, on objects of its own.
type check func(store) error

// admissionRules have the order and the names of the list in package host.
var admissionRules = []struct {
	name   string
	checks []check
}{
	{"immutable fields", immutableFields},
	{"valid objects", validObjects},
	{"a fresh start", freshStart},
	{"assigned metadata", []check{checkAssignedMetadata, checkLastingDeletion, checkLateFinalizer}},
	{"template generations", []check{checkTemplateGenerations}},
	{"default completions", []check{checkDefaultCompletions}},
	{"ordinary edits", ordinaryEdits},
}

// isRefusal tells the verdict of a store from a failure, such as a lost connection.
func isRefusal(err error) bool {
	return apierrors.IsInvalid(err) || apierrors.IsBadRequest(err) || apierrors.IsForbidden(err)
}

// ignoreRefusal is for a write that a store may correct or refuse. Both prevent the harm.
func ignoreRefusal(err error) error {
	if isRefusal(err) {
		return nil
	}
	return err
}

// foreignUID is the UID that a copied object had in another store.
const foreignUID = "0f0f0f0f-0f0f-4f0f-8f0f-0f0f0f0f0f0f"

var longAgo = metav1.Date(2015, time.July, 21, 1, 2, 3, 0, time.UTC)

// Each field has its own check, since a store may refuse one of them and keep another.
var freshStart = []check{
	dropped("metadata.uid", store.deployment, func(d *appsv1.Deployment) { d.UID = foreignUID }),
	dropped("metadata.creationTimestamp", store.cronJob, func(cj *batchv1.CronJob) { cj.CreationTimestamp = longAgo }),
	dropped("metadata.deletionTimestamp", store.cronJob, func(cj *batchv1.CronJob) { cj.DeletionTimestamp = new(longAgo) }),
	checkCopiedStatus,
	checkCopiedSelector,
	checkPending,
}

// dropped sets a field that a new object must not keep.
func dropped[T plan.Object](field string, manifest func(store) T, set func(T)) check {
	return func(s store) error {
		copied := manifest(s)
		copied.SetFinalizers([]string{finalizer}) // or a store may remove a deleted object at once
		set(copied)
		stored, err := create(s, copied)
		if err == nil && hasChange(stored, set) {
			return fmt.Errorf("a new %s keeps the %s that was sent", plan.KindOf(stored).Kind, field)
		}
		return ignoreRefusal(err)
	}
}

func checkCopiedStatus(s store) error {
	copied := s.job()
	copied.Status.Succeeded = *copied.Spec.Completions
	copied.Status.Conditions = []batchv1.JobCondition{{Type: batchv1.JobComplete, Status: corev1.ConditionTrue}}
	stored, err := create(s, copied)
	if err == nil && (stored.Status.Succeeded > 0 || len(stored.Status.Conditions) > 0) {
		return errors.New("a new Job keeps the status that was sent")
	}
	return ignoreRefusal(err)
}

// checkCopiedSelector also accepts a Job without a selector, since its planner generates one.
func checkCopiedSelector(s store) error {
	keys := []string{batchv1.ControllerUidLabel, "controller-uid"}
	copied := s.job()
	copied.Spec.Selector = &metav1.LabelSelector{MatchLabels: map[string]string{keys[0]: foreignUID}}
	copied.Spec.Template.Labels = map[string]string{keys[0]: foreignUID, keys[1]: foreignUID}
	stored, err := create(s, copied)
	if err != nil {
		return ignoreRefusal(err)
	}
	selector := generic.Deref(stored.Spec.Selector, metav1.LabelSelector{})
	for _, labels := range []map[string]string{selector.MatchLabels, stored.Spec.Template.Labels} {
		for _, key := range keys {
			if uid, isSet := labels[key]; isSet && uid != string(stored.UID) {
				return fmt.Errorf("a new Job has the UID %q, but its selector or template has the label %s=%q", stored.UID, key, uid)
			}
		}
	}
	return nil
}

func checkPending(s store) error {
	pod, err := create(s, s.pod(""))
	if err == nil && pod.Status.Phase != corev1.PodPending {
		return fmt.Errorf("a new pod has the status.phase %q, not Pending", pod.Status.Phase)
	}
	return err
}

func checkAssignedMetadata(s store) error {
	before, err := create(s, s.deployment())
	if err != nil {
		return err
	}
	after, err := write[*appsv1.Deployment](s, edit(before, func(d *appsv1.Deployment) {
		d.UID, d.CreationTimestamp, d.Generation = "", metav1.Time{}, 0 // as in a manifest
		d.Spec.MinReadySeconds = 10
	}))
	switch {
	case err != nil:
		return ignoreRefusal(err)
	case after.UID != before.UID:
		return errors.New("an Update without metadata.uid has changed that field")
	case !after.CreationTimestamp.Equal(&before.CreationTimestamp):
		return errors.New("an Update without metadata.creationTimestamp has changed that field")
	case after.Generation <= before.Generation:
		return errors.New("an Update of the spec without metadata.generation has not raised that field")
	}
	return nil
}

func checkLastingDeletion(s store) error {
	pod, err := deleteInSteps(s, s.boundPod())
	if err != nil {
		return err
	}
	pod, err = write[*corev1.Pod](s, edit(pod, func(pod *corev1.Pod) { pod.DeletionTimestamp = nil }))
	if err == nil && pod.DeletionTimestamp == nil {
		return errors.New("an Update has removed metadata.deletionTimestamp")
	}
	return ignoreRefusal(err)
}

func checkLateFinalizer(s store) error {
	pod, err := deleteInSteps(s, s.boundPod())
	if err != nil {
		return err
	}
	return s.refuses("a new entry in metadata.finalizers after the deletion", edit(pod, func(pod *corev1.Pod) {
		pod.Finalizers = append(pod.Finalizers, finalizer)
	}))
}

// checkTemplateGenerations edits the output of "kubectl get" several times, so each write has the
// same number. A store may also drop the annotation, since the planner then compares the templates.
func checkTemplateGenerations(s store) error {
	const key = appsv1.DeprecatedTemplateGeneration
	export := func(ds *appsv1.DaemonSet, image string) {
		metav1.SetMetaDataAnnotation(&ds.ObjectMeta, key, "3")
		ds.Spec.Template.Spec.Containers[0].Image = image
	}
	ds := s.daemonSet()
	export(ds, "none:1")
	ds, err := create(s, ds)
	if err != nil {
		return err
	}
	imageOf := map[string]string{ds.Annotations[key]: "none:1"}
	for _, image := range []string{"none:2", "none:2", "none:3"} {
		ds, err = write[*appsv1.DaemonSet](s, edit(ds, func(ds *appsv1.DaemonSet) { export(ds, image) }))
		if err != nil {
			return err
		}
		number := ds.Annotations[key]
		if other, isTaken := imageOf[number]; number != "" && isTaken && other != image {
			return fmt.Errorf("two templates of a DaemonSet have got the annotation %s=%q", key, number)
		}
		imageOf[number] = image
	}
	return nil
}

func checkDefaultCompletions(s store) error {
	job := s.job()
	job.Spec.Completions = nil
	job, err := create(s, job)
	if err != nil {
		return err
	}
	job, err = write[*batchv1.Job](s, edit(job, func(job *batchv1.Job) { job.Spec.Parallelism = new(int32(3)) }))
	if err == nil && generic.Deref(job.Spec.Completions, 0) != 1 {
		return errors.New("a Job has lost the default of spec.completions, which is 1, when it got a spec.parallelism")
	}
	return ignoreRefusal(err)
}
