package workloadtest

import (
	"cmp"
	"maps"
	"reflect"
	"slices"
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
	if after != nil && slices.Contains(cluster.Simulated, kind) {
		r.must(cluster.CheckGoType(after))
	}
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
		if after == nil && hasOwnTTL(before) {
			r.phase.countExpiry(r.world.describe(before))
		}
	} else if !r.observeOperator(kind, before, after) {
		return
	}
	r.operator.Wake(r.world.store.All)
	if after == nil {
		r.operator.WakeFor(kind, client.ObjectKeyFromObject(before))
	}
}

// hasOwnTTL reports whether an object is a Job with a TTL that belongs to no CronJob.
func hasOwnTTL(obj client.Object) bool {
	job, isJob := obj.(*batchv1.Job)
	return isJob && job.Spec.TTLSecondsAfterFinished != nil && !cluster.BelongsToWorkload(job)
}

// observeOperator notes a write of the operator, and reports whether it triggers a reconcile. For
// that, it has to change more than times, messages and what is ignored, or move a generation.
func (r *run) observeOperator(kind schema.GroupVersionKind, before, after client.Object) bool {
	if r.ReadsOwnWrites {
		r.world.store.Refresh(kind)
	}
	changes := r.world.states.ObserveOperator(kind, before, after)
	if before != nil && after != nil {
		if len(changes) == 0 {
			return r.observeGeneration(before, after)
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

// observeGeneration notes a write without a visible change, and reports whether it triggers a
// reconcile. Another controller may wait for a generation, or for its observation.
func (r *run) observeGeneration(before, after client.Object) bool {
	old, next := r.world.store.Content(before), r.world.store.Content(after)
	isObserved := !reflect.DeepEqual(observedGeneration(old), observedGeneration(next))
	// A content has no empty structs. So if the contents are equal, such a struct is the change.
	isRaisedByEmptyStruct := before.GetGeneration() != after.GetGeneration() &&
		reflect.DeepEqual(withoutMetadata(old), withoutMetadata(next))
	if !isObserved && !isRaisedByEmptyStruct {
		return false
	}
	return r.phase.noteMove(generationMove{object: after.GetUID(), isObserved: isObserved})
}

func observedGeneration(content map[string]any) any {
	status, _ := content["status"].(map[string]any)
	return status["observedGeneration"]
}

func withoutMetadata(content map[string]any) map[string]any {
	content = maps.Clone(content)
	delete(content, "metadata")
	return content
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
