package guard

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/daemonset"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/controllers/internal/apicalls"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// This file finds a pod template whose pods the API server would refuse. Otherwise an update would
// delete a pod, and only then learn that it cannot create the replacement.

const (
	// dryRunTimeout keeps a webhook that hangs from blocking the worker.
	dryRunTimeout = 3 * time.Second
	// retryInterval is when to ask again. No event says that a LimitRange or a role was corrected.
	retryInterval = 10 * time.Second
	// maxServerErrorWait is how long errors of the API server hold an update. They are common after
	// a restart of an operator that serves a webhook. But a webhook may also fail only in dry runs.
	maxServerErrorWait = 20 * time.Second
)

var (
	errNoPermission = errors.New("cannot create")
	errServer       = errors.New("the dry run of the new pod template has failed")
)

// dryRunResult is what the API server has said about the current templates.
type dryRunResult struct {
	hasPassed  bool
	err        error
	retryAt    time.Time
	generation int64 // of the resource. An edit may correct a field beside the template
}

// dryRunTemplates returns why the API server would refuse the new children, or nil.
func (r *round) dryRunTemplates(ctx context.Context, updates []call) error {
	last, generation := &r.update.dryRun, r.Resource.GetGeneration()
	if last.hasPassed || last.generation == generation && time.Now().Before(last.retryAt) {
		return last.err
	}
	ctx, cancel := context.WithTimeout(ctx, dryRunTimeout)
	defer cancel()
	var err error
	for _, update := range updates {
		if err = r.dryRunTemplate(ctx, update); err != nil {
			break
		}
	}
	wasRefused := last.err != nil && !errors.Is(last.err, errServer)
	switch {
	case !errors.Is(err, errServer):
		last.err = err
	case wasRefused:
		// The last answer still counts.
	case ctx.Err() == nil && time.Since(r.waitingSince) < maxServerErrorWait:
		last.err = err
	default: // a slow webhook would not stop a built-in workload either
		last.err = nil
	}
	last.hasPassed = last.err == nil
	last.generation, last.retryAt = generation, time.Now().Add(retryInterval)
	return last.err
}

// dryRunTemplate creates one child in a dry run. A refusal by a quota or a webhook holds nothing:
// the deleted pod may make room, and a built-in workload would go on, too.
func (r *round) dryRunTemplate(ctx context.Context, update call) error {
	sample := r.sampleOf(update.workload)
	if sample == nil {
		return nil
	}
	kind, err := plan.KindOf(sample).Kind, r.DryRun(ctx, sample)
	switch {
	case lacksPermission(err):
		return fmt.Errorf("%w %s: %w", errNoPermission, plan.RefTo(sample), err)
	case isServerError(err):
		return fmt.Errorf("%w: %w", errServer, err)
	}
	fields := invalidFields(err)
	if len(fields) == 0 {
		return nil
	}
	// An error that the stored template has, too, is caused by the cluster, or by the sample.
	if stored := r.sampleOf(update.held); stored != nil {
		known := invalidFields(r.DryRun(ctx, stored))
		fields = slices.DeleteFunc(fields, func(field string) bool { return slices.ContainsFunc(known, isSameError(field)) })
	}
	return errorFor(kind, fields)
}

// errorFor returns nil if no field is invalid.
func errorFor(kind string, fields []string) error {
	if len(fields) == 0 {
		return nil
	}
	return fmt.Errorf("the API server would refuse each new %s: %s", kind, strings.Join(fields, "; "))
}

var listIndex = regexp.MustCompile(`\[\d+\]`)

// isSameError ignores the positions in lists, which a new container or volume shifts.
func isSameError(field string) func(string) bool {
	return func(other string) bool {
		return listIndex.ReplaceAllString(field, "") == listIndex.ReplaceAllString(other, "")
	}
}

// lacksPermission reports whether the controller's role forbids a creation. Only the message tells
// that from a full quota.
func lacksPermission(err error) bool {
	return apierrors.IsForbidden(err) &&
		(strings.Contains(err.Error(), "cannot create resource") || strings.Contains(err.Error(), "blockOwnerDeletion"))
}

// isServerError reports whether the API server has not judged the object.
func isServerError(err error) bool {
	status, isStatus := errors.AsType[*apierrors.StatusError](err)
	return err != nil && (!isStatus || status.ErrStatus.Code >= 500 || apierrors.IsTooManyRequests(err))
}

// invalidFields returns the errors of the built-in validation. An admission policy answers with
// Invalid, too, but names no field.
func invalidFields(err error) (fields []string) {
	status, isStatus := errors.AsType[*apierrors.StatusError](err)
	if !isStatus || !apierrors.IsInvalid(err) || status.ErrStatus.Details == nil {
		return nil
	}
	for _, cause := range status.ErrStatus.Details.Causes {
		if cause.Field != "" {
			fields = append(fields, cause.Field+": "+cause.Message)
		}
	}
	slices.Sort(fields)
	return fields
}

// sampleOf returns a child as the host would send it, or nil. The planner makes the child, so that
// it has each label and volume that a webhook may read.
func (r *round) sampleOf(workload plan.Object) plan.Object {
	switch workload := workload.(type) {
	case *appsv1.Deployment:
		resumed := workload.DeepCopy()
		resumed.Spec.Paused = false
		if sets := firstChildren[*appsv1.ReplicaSet]("Deployment", resumed); len(sets) > 0 {
			return r.throughWrappers(sets[0])
		}
	case *appsv1.StatefulSet:
		if pods, _ := workloads.Pods(nil, lastReplicaOf(workload)); len(pods) > 0 {
			return r.throughWrappers(pods[0])
		}
	case *appsv1.DaemonSet:
		if revision, err := workloads.NewRevision(workload); err == nil {
			pod := daemonset.NewPod(workload, r.someNode())
			pod.Name = revision.Name
			metav1.SetMetaDataLabel(&pod.ObjectMeta, appsv1.DefaultDaemonSetUniqueLabelKey, revision.Hash)
			return r.throughWrappers(pod)
		}
	}
	return nil
}

// lastReplicaOf returns a new StatefulSet that has only the pod with which an update begins.
func lastReplicaOf(set *appsv1.StatefulSet) *appsv1.StatefulSet {
	start, end := ordinalsOf(set)
	one := set.DeepCopy()
	one.Spec.Replicas, one.Spec.Ordinals = new(int32(1)), &appsv1.StatefulSetOrdinals{Start: int32(max(start, end-1))}
	one.Status = appsv1.StatefulSetStatus{}
	return one
}

// firstChildren returns the objects of a type that the first plan of a workload creates.
func firstChildren[T plan.Object](kind string, workload plan.Object) []T {
	planner, _ := workloads.Find(kind)
	nothing := workloads.Observed{Now: time.Now(), List: func(string) []plan.Object { return nil }}
	result, _ := planner.Plan(workload, nothing) // the workload was planned before
	return ofType[T](createdBy(result.Actions))
}

// someNode returns a node on which a pod of the DaemonSet runs. A wrapper may look the node up.
func (r *round) someNode() string {
	for _, pod := range ofType[*corev1.Pod](r.controlled("Pod")) {
		if pod.Spec.NodeName != "" {
			return pod.Spec.NodeName
		}
	}
	return "kubeplan-dry-run"
}

// throughWrappers returns a new object as it leaves the wrappers, which may complete it. They get a
// plan that creates only this object.
func (r *round) throughWrappers(obj plan.Object) plan.Object {
	if r.isInterceptDropped {
		return obj
	}
	actions := []plan.Action{plan.Create{Object: apicalls.Copy(obj)}}
	result, err := r.planWith(r.Workload, func(plan.Object, workloads.Observed, planFunc) (workloads.Result, error) {
		result := workloads.Result{Result: plan.Result{Actions: actions}, Status: r.calls[0].status}
		actions = nil // for further calls
		return result, nil
	})
	for _, created := range createdBy(result.Actions) {
		if err == nil && reflect.TypeOf(created) == reflect.TypeOf(obj) {
			return created
		}
	}
	return obj
}

func createdBy(actions []plan.Action) (created []plan.Object) {
	for _, action := range actions {
		if create, creates := action.(plan.Create); creates {
			created = append(created, create.Object)
		}
	}
	return created
}

func ofType[T plan.Object](objects []plan.Object) (found []T) {
	for _, obj := range objects {
		if typed, isT := obj.(T); isT {
			found = append(found, typed)
		}
	}
	return found
}
