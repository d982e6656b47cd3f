package steering

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubeplan/kubeplan/daemonset"
	"github.com/kubeplan/kubeplan/plan"
)

// This file asks a person if an update makes no progress. The planners have no clock of progress,
// so they cannot notice each stall. One deadline covers all causes.

// updateID tells the updates of all workloads apart.
type updateID struct {
	workload types.UID
	revision string
}

// update describes a workload on its way to a revision. That way may have ended.
type update struct {
	updateID
	minReadySeconds int32
	deadline        time.Duration // for the next deletion

	// A slot is what a pod shares with its replacement: the name in a StatefulSet, and the node in
	// a DaemonSet.
	slots map[string]slot
	// needsPod reports whether a slot without a pod may get one again.
	needsPod func(slot string) bool
}

// slot is the state of the pod in a slot. The zero value stands for an updated pod that is not
// ready, or for no pod.
type slot struct {
	isOutdated bool      // a pod that is terminating counts, because it can hang
	settlesAt  time.Time // from then on, a failure of this ready pod is not one of the update
}

// settleTime is how long a new pod has to stay available. A container that crashes at its start may
// be ready for a moment each time.
const settleTime = time.Minute

// complete adds the deadline and the slots. It returns no update while the revision is unknown.
func (u update) complete(
	template *corev1.PodSpec, pods []*corev1.Pod, slotOf func(*corev1.Pod) string, brokenAfter time.Duration,
) []update {
	const (
		defaultBrokenAfter = 10 * time.Minute // as in the planners
		margin             = 10 * time.Minute // for a pod to be scheduled and to start
		longest            = 1 << 30          // in seconds, so that the sum cannot overflow
	)
	if u.revision == "" {
		return nil
	}
	grace, minReady := gracePeriod(template), time.Duration(u.minReadySeconds)*time.Second
	u.slots = make(map[string]slot, len(pods))
	for _, pod := range pods {
		name := slotOf(pod)
		state := u.slots[name] // a node can have two pods
		if pod.Labels[appsv1.ControllerRevisionHashLabelKey] != u.revision {
			grace, state = max(grace, gracePeriod(&pod.Spec)), slot{isOutdated: true}
		} else if isReady(pod) && pod.DeletionTimestamp == nil && !state.isOutdated {
			state.settlesAt = readiness(pod).LastTransitionTime.Add(minReady + settleTime)
		}
		u.slots[name] = state
	}
	// A planner may wait for brokenAfter twice in a row: for a new pod, and then for an old one.
	u.deadline = 2*min(cmp.Or(brokenAfter, defaultBrokenAfter), longest*time.Second) + margin +
		minReady + time.Duration(min(grace, longest))*time.Second
	return []update{u}
}

func (u update) hasOutdatedPod() bool {
	for _, state := range u.slots {
		if state.isOutdated {
			return true
		}
	}
	return false
}

func gracePeriod(pod *corev1.PodSpec) (seconds int64) {
	return *cmp.Or(pod.TerminationGracePeriodSeconds, new(int64(corev1.DefaultTerminationGracePeriodSeconds)))
}

func (s steeringStep) updates() (updates []update) {
	for _, set := range s.app.StatefulSets {
		pods := controlledBy(set, s.app.Pods)
		lacksPods := len(pods) < int(*cmp.Or(set.Spec.Replicas, new(int32(1))))
		u := update{
			updateID:        updateID{workload: set.UID, revision: set.Status.UpdateRevision},
			minReadySeconds: set.Spec.MinReadySeconds,
			needsPod:        func(string) bool { return lacksPods },
		}
		updates = append(updates, u.complete(&set.Spec.Template.Spec, pods, (*corev1.Pod).GetName, s.app.BrokenAfter)...)
	}
	return updates
}

func updatesOfFleet(fleet daemonset.Fleet) []update {
	ds := fleet.DaemonSet
	if ds == nil { // its annotation is invalid
		return nil
	}
	revisions := controlledBy(ds, fleet.Revisions)
	if len(revisions) == 0 {
		return nil
	}
	newest := slices.MaxFunc(revisions, func(a, b *appsv1.ControllerRevision) int { return cmp.Compare(a.Revision, b.Revision) })
	u := update{
		updateID:        updateID{workload: ds.UID, revision: newest.Labels[appsv1.ControllerRevisionHashLabelKey]},
		minReadySeconds: ds.Spec.MinReadySeconds,
		needsPod: func(name string) bool {
			return slices.ContainsFunc(fleet.Nodes, func(node *corev1.Node) bool { return node.Name == name })
		},
	}
	return u.complete(&ds.Spec.Template.Spec, controlledBy(ds, fleet.Pods), daemonset.NodeOf, fleet.BrokenAfter)
}

func controlledBy[T metav1.Object](owner metav1.Object, all []T) []T {
	return slices.DeleteFunc(slices.Clone(all), func(obj T) bool { return !metav1.IsControlledBy(obj, owner) })
}

// progress is the clock of a workload. The members of a group each have one, and they run alike.
type progress struct {
	updates []updateID // of the last step
	// open has the slots whose pod was outdated, until their new pod has settled. No object tells
	// such a pod from one that fails long after the update, so a new process knows only the slots
	// that are still outdated.
	open      map[slotID]slot
	since     time.Time // zero while the clock stands still
	warnedFor updateID  // the last one that got the Warning about minReadySeconds
}

type slotID struct {
	workload types.UID
	name     string
}

// advance sets the clock after a step, whose events are lasting. It returns when the next deletion
// is overdue, or zero.
func (p *progress) advance(outcome steerOutcome, lasting []plan.Event, now time.Time) time.Time {
	if len(outcome.updates) == 0 { // the step has not seen the pods
		p.since = time.Time{}
		return time.Time{}
	}
	// No step runs while all is well, so this one may come long after the pods have settled.
	p.closeSettled(now)
	wasOpen := len(p.open) > 0
	isIdle := len(outcome.done.Actions) == 0 && outcome.err == nil
	p.observe(outcome.updates, isIdle)
	p.closeSettled(now)

	var ids []updateID
	var deadline time.Duration
	for _, u := range outcome.updates {
		ids, deadline = append(ids, u.updateID), max(deadline, u.deadline)
	}
	switch {
	case len(p.open) == 0, hasReason(lasting, reasonPaused), hasReason(lasting, reasonHeld):
		p.since = time.Time{}
	case p.since.IsZero(), !wasOpen, !outcome.done.Empty(), !slices.Equal(p.updates, ids):
		p.since, p.updates = now, ids
	}
	if p.since.IsZero() || isIdle {
		return time.Time{}
	}
	return p.since.Add(deadline)
}

// observe opens the slots of outdated pods, and notes what has become of those that are open.
func (p *progress) observe(updates []update, isIdle bool) {
	open := map[slotID]slot{}
	for _, u := range updates {
		for name, state := range u.slots {
			id := slotID{workload: u.workload, name: name}
			if _, wasOpen := p.open[id]; wasOpen || state.isOutdated {
				open[id] = state
			}
		}
		for id := range p.open {
			if _, hasPod := u.slots[id.name]; id.workload == u.workload && !hasPod && u.needsPod(id.name) {
				open[id] = slot{}
			}
		}
	}
	if isIdle { // the planner wants no pod there, or ignores the node
		maps.DeleteFunc(open, func(_ slotID, state slot) bool { return state.settlesAt.IsZero() })
	}
	p.open = open
}

func (p *progress) closeSettled(now time.Time) {
	maps.DeleteFunc(p.open, func(_ slotID, state slot) bool { return !state.settlesAt.IsZero() && !now.Before(state.settlesAt) })
}

// beginsWithoutMinReady is true once for each update of a workload without minReadySeconds.
func (p *progress) beginsWithoutMinReady(workload types.UID, updates []update) bool {
	for _, u := range updates {
		if u.workload == workload && u.minReadySeconds == 0 && u.updateID != p.warnedFor && u.hasOutdatedPod() {
			p.warnedFor = u.updateID
			return true
		}
	}
	return false
}

var noMinReady = plan.Warning(reasonNoMinReady,
	"a release that crashes after it was ready can reach all pods: set spec.minReadySeconds to the time in which it would fail")

func noProgress(kind string, workload client.Object, deadline time.Duration) plan.Event {
	return plan.Warning(reasonManualAction, "the update has made no progress for %s. To see why, run: kubectl kubeplan why -n %s %s/%s",
		deadline, workload.GetNamespace(), strings.ToLower(kind), workload.GetName())
}
