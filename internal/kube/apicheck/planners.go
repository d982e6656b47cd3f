package apicheck

import (
	"errors"
	"slices"
	"sync"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	utilerrors "k8s.io/apimachinery/pkg/util/errors"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/kubeplan/kubeplan/cronjob"
	"github.com/kubeplan/kubeplan/daemonset"
	"github.com/kubeplan/kubeplan/job"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/replicaset"
	"github.com/kubeplan/kubeplan/rollout"
	"github.com/kubeplan/kubeplan/statefulset"
)

// Rejected returns the fields for which the built-in planner rejects a stored workload.
func Rejected(workload plan.Object) (errs field.ErrorList) {
	all, isList := errors.AsType[utilerrors.Aggregate](planWithoutTime(workload))
	if !isList {
		return nil
	}
	for _, err := range all.Errors() {
		if invalid, ok := errors.AsType[*field.Error](err); ok && invalid.Field != "observed.now" {
			errs = append(errs, invalid)
		}
	}
	return errs
}

// planWithoutTime makes a planner return after its validation, which costs far less than a plan.
func planWithoutTime(workload plan.Object) (err error) {
	switch workload := workload.(type) {
	case *appsv1.ReplicaSet:
		_, err = replicaset.Plan(workload, replicaset.Observed{}, replicaset.Policy{})
	case *appsv1.Deployment:
		_, err = rollout.Plan(workload, rollout.Observed{}, rollout.Policy{})
	case *appsv1.DaemonSet:
		_, err = daemonset.Plan(workload, daemonset.Observed{}, daemonset.Policy{})
	case *appsv1.StatefulSet:
		_, err = statefulset.Plan(workload, statefulset.Observed{}, statefulset.Policy{})
	case *batchv1.Job:
		_, err = job.Plan(workload, job.Observed{}, job.Policy{})
	case *batchv1.CronJob:
		_, err = cronjob.Plan(workload, cronjob.Observed{Zone: zoneOf(workload)}, cronjob.Policy{})
	}
	return err
}

// zones has the loaded time zones by name. To read their file costs more than the validation.
var zones sync.Map

func zoneOf(cj *batchv1.CronJob) *time.Location {
	name := cronjob.TimeZone(cj)
	if known, isKnown := zones.Load(name); isKnown {
		return known.(*time.Location)
	}
	zone, err := time.LoadLocation(name)
	if err != nil {
		return time.UTC // the planner reports the unknown zone. With nil, it would blame the caller
	}
	zones.Store(name, zone)
	return zone
}

// anyStored stands for the metadata of a stored workload, if only the spec is checked.
var anyStored = metav1.ObjectMeta{Name: "a", UID: "a"}

// RejectedInJobs returns the fields of a CronJob for which the planner would reject its Jobs.
func RejectedInJobs(cj *batchv1.CronJob) field.ErrorList {
	spec := cj.Spec.JobTemplate.Spec
	// The rules of the CronJob already check the selector, and the syntax of the metadata. So this
	// Job gets one short label, which is quicker to validate than the generated labels.
	label := map[string]string{"a": ""}
	spec.Template.ObjectMeta = metav1.ObjectMeta{Labels: label}
	spec.Selector, spec.ManualSelector = &metav1.LabelSelector{MatchLabels: label}, new(true)
	errs := Rejected(&batchv1.Job{ObjectMeta: anyStored, Spec: spec})
	for _, err := range errs {
		err.Field = "spec.jobTemplate." + err.Field
	}
	return errs
}

// rejectedInCronJob returns what the planners reject in a CronJob and in its Jobs. For the other
// kinds, the caller of [Refusal] stores the workload, and then calls [Rejected].
func rejectedInCronJob(cj *batchv1.CronJob) field.ErrorList {
	errs := Rejected(&batchv1.CronJob{ObjectMeta: anyStored, Spec: cj.Spec})
	errs = slices.DeleteFunc(errs, func(err *field.Error) bool {
		return err.Field == "spec.schedule" // checkCronJob reports it
	})
	if len(errs) > 0 {
		return errs
	}
	return RejectedInJobs(cj)
}
