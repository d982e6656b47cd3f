package workloadtest

import (
	"context"
	"fmt"
	"slices"
	"strings"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/controllers/workloadtest/internal/cluster"
	"github.com/kubeplan/kubeplan/plan/controllers/workloadtest/internal/operator"
	"github.com/kubeplan/kubeplan/plan/controllers/workloadtest/internal/state"
)

// podFailure lets a node evict a pod before a call. The operator sees the pod before the cluster
// reacts.
var podFailure = &faultType{
	prefix: "pod-fails",
	places: podPlaces,
	inject: func(r *run, at place) hooks {
		e := &eviction{run: r}
		return hooks{
			atCall: func(it *operator.Item) {
				e.evict(at.pod)
				r.call(it)
			},
			atRest: e.cleanUp,
		}
	},
}

// mostPods is how many pods of a cluster at rest fail, one in each run.
const mostPods = 5

// podPlaces lets the first pod fail whenever the pods have changed, and each pod at the end of a
// phase.
func podPlaces(s survey) (places []place) {
	if s.Check != nil && !s.Evictions {
		return nil
	}
	for i, c := range s.calls {
		count := 0
		if i == 0 || s.calls[i-1].pods != c.pods || s.calls[i-1].edit != c.edit {
			count = 1
		}
		if i == len(s.calls)-1 || s.calls[i+1].edit != c.edit {
			count = mostPods
		}
		for pod := 0; pod < min(count, len(c.running)) && !c.isTooLate; pod++ {
			places = append(places, place{edit: c.edit, name: c.running[pod], call: i + 1, pod: pod})
		}
	}
	return places
}

// eviction is the failure of a pod in a run.
type eviction struct {
	run *run
	pod *corev1.Pod // from the eviction until the end of its phase

	expires     bool // the pod goes with its Job, when the TTL is over
	podsCreated int  // until the eviction
}

// evict evicts one of the pods that run.
func (e *eviction) evict(index int) {
	r, c := e.run, e.run.world.cluster
	running := r.world.runningPods()
	if index >= len(running) {
		return
	}
	e.pod, e.podsCreated = running[index], r.trace.podsCreated
	if owner := metav1.GetControllerOf(e.pod); owner != nil {
		job, isJob := cluster.Find(c.state(), plan.Ref{
			Kind: owner.Kind, Namespace: e.pod.Namespace, Name: owner.Name,
		}).(*batchv1.Job)
		e.expires = isJob && job.Spec.TTLSecondsAfterFinished != nil
	}
	r.happen("  !! pod %s fails: its node evicts it", client.ObjectKeyFromObject(e.pod))
	c.check(c.sim.Evict(e.pod.Namespace, e.pod.Name, "The node was low on memory."))
	c.push()
	r.history.ForgetPods()
	r.checks.excuseFailure()
}

// cleanUp deletes the evicted pod, as a user eventually would. The state must be correct before
// that deletion, too. Only the status of the custom resource may mention the pod.
func (e *eviction) cleanUp() verdict {
	if e.pod == nil {
		return goOn
	}
	if e.isOrphan() || e.hasGivenUp() {
		return endRun
	}
	r := e.run
	if e.isStored() {
		c := r.comparison()
		c.Skips = r.inStatus
		r.require(c, r.state())
		r.history.Tell("a user deletes the failed pod")
		r.must(e.deletePod())
		r.rest()
	}
	e.pod, r.checks.hasFailedPod = nil, false
	return goOn
}

// deletePod deletes the evicted pod, even if the scheme of the client lacks pods.
func (e *eviction) deletePod() error {
	w := &e.run.world
	err := w.writing.Delete(context.Background(), e.pod.DeepCopy())
	if runtime.IsNotRegisteredError(err) {
		w.store.Remove(e.pod)
		return nil
	}
	return err
}

// isOrphan reports whether nobody has to replace the pod: it has no owner, and the operator has not
// created it.
func (e *eviction) isOrphan() bool {
	w := &e.run.world
	if !e.isStored() || w.states.IsOfOperator(e.pod) {
		return false
	}
	return len(w.store.Get(cluster.PodKind, client.ObjectKeyFromObject(e.pod)).GetOwnerReferences()) == 0
}

func (e *eviction) isStored() bool {
	stored := e.run.world.store.Get(cluster.PodKind, client.ObjectKeyFromObject(e.pod))
	return stored != nil && stored.GetUID() == e.pod.UID
}

// hasGivenUp reports whether the operator has decided that the failure of its own pod, or of the
// pod of a Job, is the result: its status says Failed, or has a true condition that it has in no
// run without faults. That behavior is intended, unlike a failed pod that the operator does not
// notice.
func (e *eviction) hasGivenUp() bool {
	isReplacedByCluster := cluster.BelongsToWorkload(e.pod) && metav1.GetControllerOf(e.pod).Kind != "Job"
	r := e.run
	isReplacedByOperator := !e.isStored() && !e.expires && r.trace.podsCreated > e.podsCreated
	if isReplacedByCluster || isReplacedByOperator {
		return false
	}
	usual := r.search.first.rests[r.phase.edit]
	for _, obj := range r.state() {
		for path, values := range obj.Fields {
			isTrue := state.OfConditions(path) && strings.HasSuffix(path, ".status") && values[0] == "True"
			isFailed := state.TellsOutcome(path) && strings.Contains(strings.ToLower(values[0]), "fail")
			isSame := func(other state.Object) bool {
				return other.Ref == obj.Ref && slices.Equal(other.Fields[path], values)
			}
			if (isTrue || isFailed) && r.operator.Reconciles(obj.Ref) && !slices.ContainsFunc(usual, isSame) {
				r.search.givenUp = fmt.Sprintf("%s: %s is %s", obj.Ref, path, values[0])
				return true
			}
		}
	}
	return false
}
