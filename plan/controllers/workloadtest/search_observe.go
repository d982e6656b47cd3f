package workloadtest

import (
	"cmp"
	"maps"
	"reflect"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubeplan/kubeplan/plan/controllers/workloadtest/internal/cluster"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// observe is called after each write, whoever does it.
func (r *run) observe(kind schema.GroupVersionKind, before, after client.Object) {
	r.world.hasNews = true
	r.world.states.Observe(before, after)
	if kind.Kind == "Event" || kind.Kind == "Lease" {
		return // this wakes no operator, as otherwise it would never rest
	}
	if kind == cluster.PodKind {
		r.observePod(before, after)
	}
	if r.trace.current == nil {
		r.trace.noteOtherWrite(kind)
		if job, isJob := before.(*batchv1.Job); isJob && after == nil && job.Spec.TTLSecondsAfterFinished != nil &&
			!cluster.BelongsToWorkload(job) && r.phase.expiries != nil { // an initial Job can expire before the first phase
			r.phase.expiries[r.world.describe(job)]++
		}
	} else if !r.observeOperator(kind, before, after) {
		return
	}
	r.operator.Wake(r.world.store.All)
	if after == nil {
		r.operator.WakeFor(kind, client.ObjectKeyFromObject(before))
	}
}

// observeOperator notes a write of the operator. It reports whether the write has changed more than
// times, messages and what is ignored, or moves a generation: any other write triggers no reconcile.
func (r *run) observeOperator(kind schema.GroupVersionKind, before, after client.Object) bool {
	if r.ReadsOwnWrites {
		r.world.store.Refresh(kind)
	}
	changes := r.world.states.ObserveOperator(kind, before, after)
	if before != nil && after != nil {
		if len(changes) == 0 {
			return r.phase.isFirstMove(after, r.moveOfGeneration(before, after))
		}
		if !equality.Semantic.DeepEqual(workloads.Template(before), workloads.Template(after)) {
			r.phase.rollouts[r.world.describe(after)]++
		}
		if before.GetDeletionTimestamp() == nil && after.GetDeletionTimestamp() != nil {
			changes = nil // the verb says it
		}
	}
	r.trace.noteChange(r.trace.current, kind, changes)
	r.phase.noteChange(r.trace.current)
	return true
}

// moveOfGeneration says whether a write without a visible change has observed a generation, or has
// raised it with an empty struct. Another controller may wait for that. Otherwise it is empty.
func (r *run) moveOfGeneration(before, after client.Object) string {
	old, next := maps.Clone(r.world.store.Content(before)), maps.Clone(r.world.store.Content(after))
	oldStatus, _ := old["status"].(map[string]any)
	status, _ := next["status"].(map[string]any)
	delete(old, "metadata")
	delete(next, "metadata")
	switch {
	case !reflect.DeepEqual(oldStatus["observedGeneration"], status["observedGeneration"]):
		return "observed"
	case before.GetGeneration() != after.GetGeneration() && reflect.DeepEqual(old, next):
		return "raised"
	}
	return ""
}

// observePod notes what happens to a pod, for the history and the checks.
func (r *run) observePod(before, after client.Object) {
	was, _ := before.(*corev1.Pod)
	is, _ := after.(*corev1.Pod)
	pod := cmp.Or(is, was)
	if was == nil {
		r.trace.podsCreated++
	}
	old, next := stageOf(was), stageOf(is)
	oldCause, cause := r.world.stuck[pod.UID], r.world.whyStuck(is)
	r.world.stuck[pod.UID] = cause
	switch {
	case r.trace.current != nil: // the history tells the write of the operator
	case cause != "" && cause != oldCause:
		r.history.NotePod(pod.Name, stageStuck+" ("+cause+")")
	case old != next || cause != oldCause:
		r.history.NotePod(pod.Name, next)
	}
	if old == next {
		return
	}
	r.checks.hasLostPod = r.checks.hasLostPod || old == stageReady
	if pod.Spec.RestartPolicy == "" || pod.Spec.RestartPolicy == corev1.RestartPolicyAlways {
		r.phase.lastNovelty = time.Now() // work on a schedule does not replace the pods of a server
	}
}
