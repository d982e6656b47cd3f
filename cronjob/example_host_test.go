package cronjob_test

import (
	"cmp"
	"errors"
	"fmt"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/cronjob"
	"github.com/kubeplan/kubeplan/plan"
)

// plainHost keeps what the next plan of one CronJob has to know.
type plainHost struct {
	send   func(plan.Action) error
	memory cronjob.Memory
	undone []plan.Undone
}

// reconcile carries out one plan. Call it again at the time wake, or after a change.
func (h *plainHost) reconcile(cronJob *batchv1.CronJob, observed cronjob.Observed) (wake time.Time, err error) {
	observed.Memory, observed.Undone = h.memory, h.undone
	result, err := cronjob.Plan(cronJob, observed, cronjob.Policy{})
	if err != nil {
		return time.Time{}, err
	}
	h.memory, h.undone = result.Memory, nil
	for _, action := range result.Actions {
		if failure := h.send(action); failure != nil {
			h.undone = append(h.undone, plan.Undone{Action: action, Refusal: refusalOf(failure)})
			err = cmp.Or(err, failure)
		}
	}
	if err != nil {
		return observed.Now.Add(time.Second), err
	}
	return result.Wake, nil
}

// refusalOf returns nil if the action may still succeed, as after a conflict or a timeout.
func refusalOf(err error) *metav1.Status {
	isFinal := apierrors.IsForbidden(err) || apierrors.IsInvalid(err) || apierrors.IsBadRequest(err)
	if answer, hasAnswer := errors.AsType[*apierrors.StatusError](err); hasAnswer && isFinal {
		return &answer.ErrStatus
	}
	return nil
}

// A plain host passes Memory and Undone to the next plan. Here a quota refuses the Job once. With
// Memory alone, the run would count as started, and would never get a Job.
//
// A CronJob needs only the failures of the last plan, and only the final refusals. The other
// planners need all that [plan.Undone] describes. Package plan/host does that. It also backs off,
// records events, and finds out what has become of a write without an answer.
func Example_host() {
	backup := &batchv1.CronJob{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "backup"}}
	backup.CreationTimestamp = metav1.Date(2026, 1, 2, 9, 30, 0, 0, time.UTC)
	backup.Spec.Schedule = "@hourly"
	backup.Spec.JobTemplate.Spec.Template.Spec.RestartPolicy = corev1.RestartPolicyNever

	isQuotaFull := true
	host := plainHost{send: func(action plan.Action) error { // in a cluster, call controllers.Send
		if _, creates := action.(plan.Create); creates && isQuotaFull {
			return apierrors.NewForbidden(batchv1.Resource("jobs"), action.Target().Name, errors.New("exceeded quota"))
		}
		fmt.Println(action)
		return nil
	}}
	wake, err := host.reconcile(backup, cronjob.Observed{Now: time.Date(2026, 1, 2, 10, 0, 0, 0, time.UTC)})
	fmt.Println("first plan:", err)

	isQuotaFull = false
	_, err = host.reconcile(backup, cronjob.Observed{Now: wake}) // in a cluster, read the CronJob and its Jobs again
	fmt.Println("second plan:", err)
	// Output:
	// wait until 2026-01-02T11:00:00Z: the next run is due
	// first plan: jobs.batch "backup-29455800" is forbidden: exceeded quota
	// create Job default/backup-29455800
	// wait until 2026-01-02T11:00:00Z: the next run is due
	// second plan: <nil>
}
