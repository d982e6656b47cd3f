package statefulset

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/plan"
)

// health says which pods of an application are down, and what the new template has shown so far.
type health struct {
	now            time.Time
	maxUnavailable int
	brokenAfter    time.Duration

	parts       []*part
	isUpdating  bool         // a pod is outdated
	unavailable int          // of all StatefulSets
	unfinished  replacements // of all StatefulSets
	// awaitingQuorum are new pods that are down, but count as finished. See awaitsQuorumFrom.
	awaitingQuorum replacements
	wake           time.Time // when these counts change next, even if no pod changes
}

// part is one StatefulSet of an application.
type part struct {
	set statefulSet
	// found counts each pod that is down as not available, for example a pod that is Behind. The
	// exception is found.firstUnavailable: it says which pod Kubernetes waits for.
	found     observedPods
	outdated  []podToDelete // in the order of the update
	isUpdated func(member) bool

	// assess fills in these fields.
	unavailable   int
	unfinished    replacements
	hasUpdatedPod bool // an updated pod is available
}

// replacements are those that have begun, and whose new pod is not available yet.
type replacements struct {
	withoutPod int         // the new pod does not exist yet
	created    []time.Time // of the other new pods, the oldest first
}

// countFor counts the replacements that an outdated pod has to wait for. Older pods do not count:
// in a rollback they are the survivors, and may be down only because of the outdated pods.
func (r replacements) countFor(outdated member) int {
	older, _ := slices.BinarySearchFunc(r.created, outdated.CreationTimestamp.Time, time.Time.Compare)
	return r.withoutPod + len(r.created) - older
}

// assess counts the pods that are down, and the unfinished replacements.
func assess(parts []*part, now time.Time, maxUnavailable int, brokenAfter time.Duration) health {
	h := health{now: now, maxUnavailable: maxUnavailable, brokenAfter: brokenAfter, parts: parts}
	h.isUpdating = slices.ContainsFunc(parts, func(p *part) bool { return len(p.outdated) > 0 })
	for _, p := range parts {
		p.unfinished.withoutPod = p.creatable()
		for i, pod := range p.found.replicas {
			if pods.IsFinished(pod.Pod) && p.isStranded(pod) {
				continue // Kubernetes replaces it only after the repair of a lower ordinal
			}
			// A pod that is not ready and has a DisruptionTarget must not wait for itself.
			if !pods.IsActive(pod.Pod) || pod.ready && pods.IsDisrupted(pod.Pod) {
				p.unfinished.withoutPod++
			} else if h.isUpdating && p.isUpdated(pod) {
				h.addUpdated(p, &p.found.replicas[i])
			}
		}
		slices.SortFunc(p.unfinished.created, time.Time.Compare)
		p.unavailable = countUnavailable(p.set, p.found)

		h.unavailable += p.unavailable
		h.unfinished.withoutPod += p.unfinished.withoutPod
		h.unfinished.created = append(h.unfinished.created, p.unfinished.created...)
	}
	slices.SortFunc(h.unfinished.created, time.Time.Compare)
	slices.SortFunc(h.awaitingQuorum.created, time.Time.Compare)
	return h
}

// addUpdated records what an updated pod shows about the template.
func (h *health) addUpdated(p *part, pod *member) {
	if h.mayCrashAgain(*pod) {
		pod.available = false
		h.wake = plan.Earliest(h.wake, steadyAt(*pod))
	}
	if pod.available {
		p.hasUpdatedPod = true
		return
	}
	created, quorumAt := pod.CreationTimestamp.Time, h.awaitsQuorumFrom(*pod)
	if h.isDue(quorumAt) {
		h.awaitingQuorum.created = append(h.awaitingQuorum.created, created)
		return
	}
	p.unfinished.created = append(p.unfinished.created, created)
	h.wake = plan.Earliest(h.wake, quorumAt)
}

// awaitsQuorumFrom returns when a new pod will have run for brokenAfter. If it is still down then,
// it may be waiting for the outdated pods, so the broken ones no longer wait for it. The time is
// zero if a container does not run. It is also zero after a crash: the status may be the last one
// that a dead node has reported, between two crashes.
func (h health) awaitsQuorumFrom(pod member) time.Time {
	since, hasCrashed := pods.RunningSince(pod.Pod), !steadyAt(pod).IsZero()
	if since.IsZero() || hasCrashed || pods.IsOutOfDate(pod.Pod) {
		return time.Time{}
	}
	return since.Add(h.brokenAfter)
}

// stallsAt returns when each pod that is down will have been down for brokenAfter, and each timer
// will have expired. From then on, waiting does not help. No object says since when a ready pod has
// been down, for example Behind. It counts from readyPodsSince at the earliest.
func (h health) stallsAt(readyPodsSince time.Time) (at time.Time) {
	for _, p := range h.parts {
		at = pods.Latest(at, p.found.nextAvailable)
		for _, pod := range p.down() {
			var since time.Time
			switch {
			case pod.DeletionTimestamp != nil:
				since = pod.DeletionTimestamp.Time
			case pod.ready:
				disrupted := pods.TrueSince(pod.Pod, corev1.DisruptionTarget)
				since = pods.Latest(readyPodsSince, pods.ReadySince(pod.Pod), disrupted)
				at = pods.Latest(at, steadyAt(pod))
			default:
				since = pods.DownSince(pod.Pod)
			}
			at = pods.Latest(at, since.Add(h.brokenAfter))
			if p.isUpdated(pod) {
				at = pods.Latest(at, h.awaitsQuorumFrom(pod))
			}
		}
	}
	return at
}

func steadyAt(pod member) time.Time {
	return pods.SteadyAtWith(pod.Pod, pod.template, pods.BackOffReset)
}

func (h health) mayCrashAgain(pod member) bool { return steadyAt(pod).After(h.now) }

func (h health) isDue(at time.Time) bool { return !at.IsZero() && !at.After(h.now) }

// ifAhead returns a time that is in the future, and zero for any other time.
func (h health) ifAhead(at time.Time) time.Time {
	if at.After(h.now) {
		return at
	}
	return time.Time{}
}

// down returns the pods in range that exist and are down, and the surplus pods that terminate.
func (p *part) down() []member {
	return slices.DeleteFunc(slices.Concat(p.found.replicas, p.found.surplus), func(pod member) bool {
		return pod.DeletionTimestamp == nil && (pod.available || !p.set.inRange(pod.ordinal))
	})
}

func (p *part) missing() int { return p.set.end - p.set.start - len(p.found.replicas) }

// creatable counts the missing pods that Kubernetes can create now.
func (p *part) creatable() int {
	if !p.set.ordered {
		return p.missing()
	}
	if _, exists := slices.BinarySearchFunc(p.found.replicas, p.found.firstUnavailable, compareOrdinal); exists {
		return 0
	}
	return min(1, p.missing())
}

// isStranded reports whether Kubernetes would not create the pod again, because OrderedReady waits
// for a lower ordinal.
func (p *part) isStranded(pod member) bool {
	return p.set.ordered && pod.ordinal > p.found.firstUnavailable
}
