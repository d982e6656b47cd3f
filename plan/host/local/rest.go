package local

import (
	"hash/fnv"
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
	seen        []slot // of the workload, and of each group that the plan has read
	count       int    // of the changes before the plan
	since, wake time.Time
}

func (r *rest) lasts(now time.Time, kind *workloads.Kind, c *changes) bool {
	isDue := now.Before(r.since) || !r.wake.IsZero() && !now.Before(r.wake)
	return r.kind == kind && !isDue && !slices.ContainsFunc(r.seen, func(s slot) bool { return c.last[s] > r.count })
}

// changes knows when each group has last changed. Groups share a fixed number of slots, so a
// lookup is fast, and a deleted workload leaves nothing behind. If two groups share a slot, the
// host only makes a plan that it could have skipped.
type changes struct {
	count int
	last  [slots]int // a value of count
}

type slot uint16

const slots = 1 << 14

func (c *changes) add(key indexKey) {
	c.count++
	c.last[slotOf(key)] = c.count
}

func slotOf(key indexKey) slot {
	hash := fnv.New32a()
	for _, part := range []string{key.kind, key.namespace, key.workload} {
		hash.Write([]byte(part))
	}
	return slot(hash.Sum32() % slots)
}

// ownKey stands for one object.
func ownKey(ref plan.Ref) indexKey {
	return indexKey{kind: ref.Kind, namespace: ref.Namespace, workload: ref.Name}
}

// isAtRest reports whether the next plan would repeat a result that needs no work of the host.
func isAtRest(kind *workloads.Kind, observed workloads.Observed, result workloads.Result) bool {
	// While a CronJob waits for its Job, it sets no Wake. But it reports each run that it leaves
	// out.
	hasEvents := len(result.Events) > 0 || kind.Name == "CronJob" && result.Wake.IsZero()
	keepsInput := len(observed.Undone) == 0 && reflect.DeepEqual(observed.Memory, result.Memory)
	return kind.IsBuiltIn() && result.Empty() && !hasEvents && keepsInput
}

// cleanupOfJobs is the Plan that removes the finalizer from the pods of deleted Jobs. It has
// nothing to do for a pod without a finalizer.
var cleanupOfJobs = workloads.Job(job.Policy{}).Cleanup(metav1.TypeMeta{}).Plan
