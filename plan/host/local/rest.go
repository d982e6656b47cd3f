package local

import (
	"reflect"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/job"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// rest is a plan of a built-in planner that had nothing to write and no event. A planner is a pure
// function, so its plan stays like that until its input changes, or until its Wake.
type rest struct {
	kind        *workloads.Kind
	workload    plan.Object
	seen        []seenGroup
	since, wake time.Time
}

func (r rest) lasts(now time.Time, kind *workloads.Kind, workload plan.Object, x *index) bool {
	isDue := now.Before(r.since) || !r.wake.IsZero() && !now.Before(r.wake)
	hasChanged := func(seen seenGroup) bool { return x.groups[seen.key].changedAt != seen.changedAt }
	return r.kind == kind && r.workload == workload && !isDue && !slices.ContainsFunc(r.seen, hasChanged)
}

// isAtRest reports whether the next plan would repeat a result that needs no work of the host.
func isAtRest(kind *workloads.Kind, observed workloads.Observed, result workloads.Result) bool {
	// While a CronJob waits for its Job, it sets no Wake. But it reports each run that it leaves out.
	hasEvents := len(result.Events) > 0 || kind.Name == "CronJob" && result.Wake.IsZero()
	keepsInput := len(observed.Undone) == 0 && reflect.DeepEqual(observed.Memory, result.Memory)
	return kind.IsBuiltIn() && result.Empty() && !hasEvents && keepsInput
}

// cleanupOfJobs is the Plan that removes the finalizer from the pods of deleted Jobs. It has
// nothing to do for a pod without a finalizer.
var cleanupOfJobs = workloads.Job(job.Policy{}).Cleanup(metav1.TypeMeta{}).Plan
