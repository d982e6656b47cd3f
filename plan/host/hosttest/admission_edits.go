package hosttest

import (
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// Each of these edits leaves a valid object, so only the stored object is a reason to refuse it.
var immutableFields = []check{
	immutable("spec.selector", replicaSet, changeSelector),
	immutable("spec.selector", store.deployment, changeSelector),
	immutable("spec.selector", store.daemonSet, changeSelector),
	immutable("spec.selector", store.statefulSet, changeSelector),
	immutable("spec.volumeClaimTemplates", store.statefulSet, func(set *appsv1.StatefulSet) {
		set.Spec.VolumeClaimTemplates[0].Name = "renamed"
	}),
	immutable("spec.serviceName", store.statefulSet, func(set *appsv1.StatefulSet) { set.Spec.ServiceName = "other" }),
	immutable("spec.podManagementPolicy", store.statefulSet, func(set *appsv1.StatefulSet) {
		set.Spec.PodManagementPolicy = appsv1.ParallelPodManagement
	}),
	immutable("spec.selector", store.jobWithSelector, func(job *batchv1.Job) {
		other := metav1.LabelSelectorRequirement{Key: "other", Operator: metav1.LabelSelectorOpDoesNotExist}
		job.Spec.Selector.MatchExpressions = []metav1.LabelSelectorRequirement{other}
	}),
	immutable("spec.template", store.job, changeImage),
	immutable("spec.completions", store.job, func(job *batchv1.Job) { job.Spec.Completions = new(int32(2)) }),
	immutable("spec.completionMode", store.job, func(job *batchv1.Job) { job.Spec.CompletionMode = new(batchv1.IndexedCompletion) }),
	immutable("spec.managedBy", store.job, func(job *batchv1.Job) { job.Spec.ManagedBy = new("example.com/other") }),
	immutable("spec.backoffLimitPerIndex", store.indexedJob, func(job *batchv1.Job) { job.Spec.BackoffLimitPerIndex = new(int32(1)) }),
	immutable("spec.successPolicy", store.indexedJob, func(job *batchv1.Job) {
		job.Spec.SuccessPolicy = &batchv1.SuccessPolicy{Rules: []batchv1.SuccessPolicyRule{{SucceededCount: new(int32(1))}}}
	}),
	immutable("spec.podFailurePolicy", store.job, func(job *batchv1.Job) {
		job.Spec.PodReplacementPolicy = new(batchv1.Failed)
		job.Spec.PodFailurePolicy = &batchv1.PodFailurePolicy{Rules: []batchv1.PodFailurePolicyRule{{
			Action:          batchv1.PodFailurePolicyActionIgnore,
			OnPodConditions: []batchv1.PodFailurePolicyOnPodConditionsPattern{{Type: corev1.DisruptionTarget, Status: corev1.ConditionTrue}},
		}}}
	}),
	immutable("spec.nodeName", store.boundPod, func(pod *corev1.Pod) { pod.Spec.NodeName = "other" }),
	immutable("spec.volumeName", store.boundClaim, func(claim *corev1.PersistentVolumeClaim) { claim.Spec.VolumeName = "other" }),
	immutable("data", store.revision, func(revision *appsv1.ControllerRevision) { revision.Data.Raw = []byte(`{"value":2}`) }),
}

// These are samples, since an API server has hundreds of such rules.
var validObjects = []check{
	invalid("spec.template.metadata.labels that the selector does not match", store.daemonSet, func(ds *appsv1.DaemonSet) {
		ds.Spec.Template.Labels = map[string]string{"app": "other"}
	}),
	invalid("negative spec.replicas", store.statefulSet, func(set *appsv1.StatefulSet) { set.Spec.Replicas = new(int32(-1)) }),
	invalid("a space in spec.template.spec.containers[0].name", store.deployment, func(d *appsv1.Deployment) {
		d.Spec.Template.Spec.Containers[0].Name = "two words"
	}),
	invalid("a wrong spec.schedule", store.cronJob, func(cj *batchv1.CronJob) { cj.Spec.Schedule = "sometimes" }),
}

// Without these, a store that refuses each edit of a kind would pass.
var ordinaryEdits = []check{
	ordinary(replicaSet, changeImage),
	ordinary(store.deployment, changeImage),
	ordinary(store.statefulSet, changeImage),
	ordinary(store.statefulSet, func(set *appsv1.StatefulSet) { set.Spec.Replicas = new(int32(3)) }),
	ordinary(store.job, func(job *batchv1.Job) { job.Spec.Parallelism = new(int32(2)) }),
	ordinary(store.cronJob, changeImage),
	ordinary(store.boundPod, addLabel),
	ordinary(store.boundClaim, addLabel),
	ordinary(store.revision, func(revision *appsv1.ControllerRevision) { revision.Revision = 2 }), // as in a rollback
}

func replicaSet(s store) *appsv1.ReplicaSet { return s.replicaSet("") }

func changeSelector[T plan.Object](workload T) {
	objects.WorkloadOf(workload).Selector.MatchLabels["app"] = "other"
	workloads.Template(workload).Labels["app"] = "other"
}

func changeImage[T plan.Object](workload T) {
	workloads.Template(workload).Spec.Containers[0].Image = "other"
}

func addLabel[T plan.Object](obj T) {
	obj.SetLabels(labels.Merge(obj.GetLabels(), labels.Set{"edited": "true"}))
}

func immutable[T plan.Object](field string, manifest func(store) T, change func(T)) check {
	return refusedEdit("a change of "+field, manifest, change)
}

func refusedEdit[T plan.Object](mistake string, manifest func(store) T, change func(T)) check {
	return func(s store) error {
		stored, err := create(s, manifest(s))
		if err != nil {
			return err
		}
		return s.refuses(mistake, edit(stored, change))
	}
}

// invalid makes a mistake first in a new object, and then in an edit.
func invalid[T plan.Object](mistake string, manifest func(store) T, change func(T)) check {
	return func(s store) error {
		wrong := manifest(s)
		change(wrong)
		if err := s.refuses("a new object with "+mistake, plan.Create{Object: wrong}); err != nil {
			return err
		}
		return refusedEdit("an edit with "+mistake, manifest, change)(s)
	}
}

func ordinary[T plan.Object](manifest func(store) T, change func(T)) check {
	return func(s store) error {
		before, err := create(s, manifest(s))
		if err != nil {
			return err
		}
		update := edit(before, change)
		after, err := write[T](s, update)
		if err == nil && !hasChange(after, change) {
			return fmt.Errorf("%q succeeds, but is not stored", update)
		}
		return err
	}
}

// edit returns the Update that makes a change.
func edit[T plan.Object](stored T, change func(T)) plan.Update {
	after := generic.DeepCopy(stored)
	change(after)
	return plan.Update{Before: stored, After: after}
}

// hasChange reports whether an object is already as the change would leave it.
func hasChange[T plan.Object](obj T, change func(T)) bool {
	return equality.Semantic.DeepEqual(obj, edit(obj, change).After)
}

// refuses returns an error unless the store refuses an action, and writes nothing.
func (s store) refuses(mistake string, action plan.Action) error {
	target := action.Target()
	before, err := s.versionOf(target)
	if err != nil {
		return err
	}
	if err := s.send(action); err == nil {
		return fmt.Errorf("%s: the store accepts %s", target.Kind, mistake)
	} else if !isRefusal(err) {
		return fmt.Errorf("%s: the error for %s is not Invalid: %w", target.Kind, mistake, err)
	}
	after, err := s.versionOf(target)
	if err == nil && after != before {
		return fmt.Errorf("%s: the store refuses %s, but has written the object", target.Kind, mistake)
	}
	return err
}

// versionOf returns an empty resourceVersion for an object that does not exist.
func (s store) versionOf(ref plan.Ref) (string, error) {
	obj, err := s.server.Get(s.ctx, ref)
	switch {
	case apierrors.IsNotFound(err):
		return "", nil
	case err != nil:
		return "", fmt.Errorf("%s cannot be read: %w", ref, err)
	}
	return obj.GetResourceVersion(), nil
}
