package workloadtest

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/controllers/workloadtest/internal/cluster"
	"github.com/kubeplan/kubeplan/plan/forecast"
)

// Why explains why a workload is not rolled out, or why a Job is not complete. The result is empty
// if there is no problem.
func (c *Cluster) Why(workload client.Object) string {
	c.t.Helper()
	ref := cluster.WorkloadRef(c.t, workload)
	view := c.read(cluster.Simulated)
	why := c.why(view, ref)
	if why == "" {
		c.logUnchecked(view, ref)
	}
	return why
}

func (c *Cluster) logUnchecked(view cluster.View, ref plan.Ref) {
	c.t.Helper()
	c.mu.Lock()
	defer c.mu.Unlock()
	cluster.LogUnchecked(c.t, view, ref, c.kubelets.Images)
}

func (c *Cluster) why(view cluster.View, ref plan.Ref) string {
	c.mu.Lock()
	defer c.mu.Unlock()
	return cluster.WhyNot(view, c.history, ref, c.kubelets.Images, time.Now())
}

const (
	// patience is how long RolledOut waits if nothing happens and nothing is about to.
	patience = 3 * time.Second
	// slowestWrite is how long RolledOut waits for a write that the API server may refuse forever.
	slowestWrite = 10 * time.Second
	// limit is how long something may be about to happen.
	limit = time.Minute
)

// Settle waits until the cluster is idle: all pods have started or finished, rollouts have ended or
// are stuck, and the dependents of deleted owners are gone. Settle does not wait for deadlines, for
// retries after failures, for CronJob runs, or for the controllers that the test runs. Settle logs
// the workloads that are not rolled out.
//
// Settle fails if the API server does not serve the kind of a workload's owner. Install its CRD.
func (c *Cluster) Settle() {
	c.t.Helper()
	for start := time.Now(); ; time.Sleep(50 * time.Millisecond) {
		next, at := c.next()
		if next == "" {
			break
		}
		if c.idle(start, at) > limit {
			c.t.Fatalf("workloadtest: the cluster does not settle: nothing has changed for %s, "+
				"and the next action is still: %s", limit, next)
		}
	}
	cluster.LogWaits(c.t, c.read(cluster.Simulated), c.images(), time.Now())
	c.report()
}

// images returns a copy of the behaviors of the images.
func (c *Cluster) images() map[string]Behavior {
	c.mu.Lock()
	defer c.mu.Unlock()
	return maps.Clone(c.kubelets.Images)
}

// RolledOut waits until a workload is rolled out, or a Job is complete. The test fails if the
// cluster becomes idle before that. The failure message shows what happened to the workload.
// With the update strategy OnDelete, all pods have to be ready, but may have an old template.
//
// Earlier calls, such as SetPodReady or the deletion of a pod, take effect on the workload first.
// If that needs a write that is refused, or a stop of more than a minute, RolledOut logs a warning
// and goes on. It does not wait for other workloads to roll out, or for the controllers of the
// test.
func (c *Cluster) RolledOut(workload client.Object) {
	c.t.Helper()
	ref := cluster.WorkloadRef(c.t, workload)
	for start := time.Now(); ; time.Sleep(50 * time.Millisecond) {
		view := c.readUpToDate(ref)
		why := c.why(view, ref)
		c.report()
		if why == "" {
			c.logUnchecked(view, ref)
			return
		}
		refusal := c.refusal(ref)
		if refusal != "" {
			why = refusal
		}
		if isFinal := strings.Contains(refusal, " is invalid: "); !isFinal && c.idle(start) < patience {
			continue
		} else if refusal != "" {
			c.t.Fatalf("%s is not rolled out: %s", ref, why)
		}
		next, at := c.next()
		isIdle := next == "" && c.idle(start) >= patience // the rollout may have ended during that read
		if isIdle || c.idle(start, at) > limit {
			c.report()
			c.mu.Lock()
			defer c.mu.Unlock()
			c.t.Fatalf("%s is not rolled out: %s\n%s", ref, why, forecast.Past(c.history, ref))
		}
	}
}

// readUpToDate reads the cluster. It reads again while the status says that a workload is rolled
// out, but something is on its way that may change the status.
func (c *Cluster) readUpToDate(ref plan.Ref) cluster.View {
	c.t.Helper()
	start, timeout := time.Now(), slowestWrite
	for ; ; time.Sleep(50 * time.Millisecond) {
		view, now := c.read(cluster.Simulated), time.Now()
		workload := cluster.Find(view, ref)
		if workload == nil || !cluster.IsRolledOut(workload) {
			return view
		}
		pending := cluster.PendingReplacement(view, workload, now)
		if pending != "" {
			timeout = limit // a container may use its grace period
		} else {
			pending = c.pendingWrite(view, workload, now)
		}
		if pending == "" {
			return view
		}
		if now.Sub(start) > timeout {
			c.t.Logf("workloadtest: %s: the status may be outdated. After %s, the next action is still: %s", ref, timeout, pending)
			return view
		}
	}
}

// pendingWrite describes a write that is due for a workload or its pods. It is empty if there is
// none.
func (c *Cluster) pendingWrite(view cluster.View, workload plan.Object, now time.Time) string {
	all, byUID := c.cached() // it takes long to read the other kinds
	maps.Copy(all, view)
	// The garbage collector plans to delete a workload whose owner has a kind that is not served.
	// But send drops that action, so waiting for it would never end.
	isNeverSent := func(action plan.Action) bool {
		return action.Target().UID == workload.GetUID() && c.hasNewOwner(workload, byUID)
	}
	others := c.plan(all, now)
	others.Actions = slices.DeleteFunc(others.Actions, isNeverSent)
	return cluster.PendingWrite(view, workload, others, now)
}

// refusal returns the last answer of the API server if it refuses the pods of a workload.
func (c *Cluster) refusal(ref plan.Ref) string {
	c.t.Helper()
	workload := cluster.Find(c.read(cluster.Simulated), ref)
	if workload == nil || cluster.IsRolledOut(workload) {
		return ""
	}
	var events corev1.EventList
	c.check(c.client.List(c.ctx, &events, client.InNamespace(ref.Namespace)))
	return cluster.RefusedPods(c.read(cluster.Simulated), events.Items, workload)
}

// idle is how long nothing has happened, at most since the latest of the given times.
func (c *Cluster) idle(since ...time.Time) time.Duration {
	c.mu.Lock()
	defer c.mu.Unlock()
	if len(c.history) > 0 {
		since = append(since, c.history[len(c.history)-1].At)
	}
	return time.Since(slices.MaxFunc(since, time.Time.Compare))
}

// next says what will happen next by itself. at is zero if it happens at once. what is empty if
// nothing will happen.
func (c *Cluster) next() (what string, at time.Time) {
	if write := cluster.NextWrite(c.read(cluster.Simulated), time.Now()); write != nil { // these are few kinds
		return write.String(), at
	}
	// A kubelet may have written since then, so the controllers have to be idle in this view, too.
	view, now := c.read(c.allKinds()), time.Now()
	if write := cluster.NextWrite(view, now); write != nil {
		return write.String(), at
	}
	if result := c.plan(view, now); !result.Empty() {
		return result.Actions[0].String(), at
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	at = cluster.NextChange(view, c.kubelets.Images, view.HasSource, now)
	if run := cluster.NextRun(view, now); at.IsZero() || !run.IsZero() && run.Before(at) {
		return "", time.Time{}
	}
	return fmt.Sprintf("change a pod at %s", at), at
}

func (c *Cluster) allKinds() (kinds []schema.GroupVersionKind) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for kind := range c.kinds {
		kinds = append(kinds, kind)
	}
	return kinds
}

// read lists the objects of some kinds from the API server.
func (c *Cluster) read(kinds []schema.GroupVersionKind) cluster.View {
	c.t.Helper()
	lists, errs := make([][]plan.Object, len(kinds)), make([]error, len(kinds))
	var reading sync.WaitGroup
	for i, kind := range kinds {
		reading.Go(func() { lists[i], errs[i] = cluster.List(c.ctx, c.client, kind) })
	}
	reading.Wait()
	c.check(errors.Join(errs...))
	view := cluster.View{}
	for i, kind := range kinds {
		view.Add(kind, lists[i])
	}
	return view
}
