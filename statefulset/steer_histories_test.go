package statefulset_test

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/internal/plannertest"
	"github.com/kubeplan/kubeplan/internal/plannertest/steertest"
	"github.com/kubeplan/kubeplan/plan"
)

// This file plays random histories with a clock. Package steertest writes the status of each
// pod, so Steer sees real back-offs and times. The search has no clock, but has the operator's races.

// history is an application at one moment of a history.
type history struct {
	*model
	state objects // what is true of the pods
	live  [2 * slots]livePod
	lost  podSet // see judgeCost
	now   time.Time
	plan  decision

	kubelet steertest.Kubelet
	random  *rand.Rand
	log     []string
	found   plannertest.Violations
}

type livePod struct {
	*steertest.Pod       // nil if it is missing
	fault          phase // isSealed, isBehind, isSilent, or zero
	workedUntil    time.Time
	nodeReturnsAt  time.Time
}

type steeringFault struct {
	name   string
	happen func(w *history, i int)
}

// steeringFaults each get a random active pod.
var steeringFaults = []steeringFault{
	{"a drain evicts", func(w *history, i int) { w.change(i, steertest.Delete) }},
	{"crashes once:", func(w *history, i int) { w.change(i, steertest.Crash) }},
	{"crashes three times in a row:", func(w *history, i int) {
		for range 3 {
			w.change(i, steertest.Crash)
			w.runFor(12 * time.Second)
		}
	}},
	{"all pods crash for two minutes, beginning with", func(w *history, i int) {
		for range 24 {
			for n := range w.live {
				w.change((i+n)%len(w.live), steertest.Crash)
			}
			w.runFor(5 * time.Second)
		}
	}},
	{"is sealed:", func(w *history, i int) { w.live[i].fault = isSealed }},
	{"falls behind:", func(w *history, i int) { w.live[i].fault = isBehind }},
	{"does not answer:", func(w *history, i int) { w.live[i].fault = isSilent }},
	{"recovers:", func(w *history, i int) { w.live[i].fault = 0 }},
	{"gets a hold:", func(w *history, i int) { w.state.pods[i].held = true }},
	{"needs a restart:", func(w *history, i int) { w.state.pods[i].restart = true }},
	{"the leadership moves to", func(w *history, i int) { w.state.elect(i) }},
	{"a rollback begins with the zone of", func(w *history, i int) { w.release(oldTemplate, i/slots) }},
	{"a release begins with the zone of", func(w *history, i int) { w.release(w.anyTemplate(), i/slots) }},
	{"a user deletes and later restores the zone of", func(w *history, i int) { w.loseZone(i / slots) }},
	{"a pause for the sake of", func(w *history, _ int) {
		w.state.isPaused = true
		w.runFor(w.anyDuration())
		w.state.isPaused = false
	}},
	{"the kubelet restarts beside", func(w *history, i int) { w.change(i, steertest.RestartKubelet) }},
	{"a power cut hits", func(w *history, i int) { w.loseNode(i, steertest.NodeIsOff) }},
	{"a power cut hits the whole zone of", func(w *history, i int) {
		for slot := range slots {
			w.loseNode(i/slots*slots+slot, steertest.NodeIsOff)
		}
	}},
	{"a network partition hits", func(w *history, i int) { w.loseNode(i, steertest.NodeIsUnreachable) }},
	{"loses its ConfigMap, and reboots:", func(w *history, i int) {
		w.live[i].LacksConfig = true
		w.loseNode(i, steertest.NodeIsOff)
	}},
	{"a second attempt begins with the zone of", func(w *history, i int) {
		w.release(oneOf(w.random, cannotStart, failsAtStart, missingCommand), i/slots)
	}},
}

// playSteering plays a release with faults, lets it come to rest, and then corrects the template.
func playSteering(_ *testing.T, seed uint64, bug steerBug) plannertest.Violations {
	w := newHistory(seed, bug)
	w.release(w.anyTemplate(), 0)
	for range w.random.IntN(8) {
		if i := w.random.IntN(w.zones * slots); w.state.pods[i].isActive() {
			fault := oneOf(w.random, steeringFaults...)
			w.note("%s %s", fault.name, modelPodNames[i])
			fault.happen(w, i)
		}
		w.runFor(w.anyDuration())
	}
	const enough = 3 * time.Hour // each of six pods may wait for BrokenAfter twice
	asks := w.runUntil(enough, func() bool { return w.state.outdated() == 0 || w.plan.asksFor != 0 })
	w.require("SteerStallAsks", asks || w.hasNoDeadline(), "the update has stalled, and nobody is asked")
	w.collectProblems()

	fix := oneOf(w.random, oldTemplate, fixedTemplate)
	for i, pod := range w.state.pods {
		if w.live[i].fault != isSealed || pod.template == fix { // Steer has to replace the others
			w.live[i].fault = 0
		}
		if w.live[i].Pod != nil {
			w.live[i].LacksConfig = false
		}
	}
	w.release(fix, 0)
	w.runUntil(enough, func() bool { return w.plan.isDone || w.plan.asksFor != 0 })
	w.helpWithQuorum()
	w.require("SteerConverges", w.runUntil(enough, func() bool { return w.plan.isDone }), "a good template is not rolled out")
	w.collectProblems()
	return w.found
}

// hasNoDeadline reports the stated limit of SteerStallAsks. With a limited back-off, crashing pods
// keep failing and recovering, and no object says since when a pod has needed a restart.
func (w *history) hasNoDeadline() bool {
	return w.kubelet.MaxBackOff > 0 && w.state.where(func(_ int, pod modelPod) bool { return pod.restart }) != 0
}

// helpWithQuorum does what an assumption of SteerConverges asks of a person: if a new pod has
// crashed while it waits for its quorum, the person deletes the outdated pods.
func (w *history) helpWithQuorum() {
	crashed := w.state.where(func(i int, pod modelPod) bool {
		return w.state.isUpdated(i) && pod.phase == awaitsQuorum && !w.live[i].SteadyAt.IsZero()
	})
	if !w.needsQuorum || crashed == 0 || w.plan.asksFor == 0 {
		return
	}
	for i, name := range modelPodNames {
		if w.state.isOutdated(i) {
			w.note("a person deletes %s", name)
			w.change(i, steertest.Delete)
		}
	}
}

// newHistory returns an application whose pods have run for a day, and have had some restarts.
func newHistory(seed uint64, bug steerBug) *history {
	random := rand.New(rand.NewPCG(seed, 0))
	scope := steeredScope{
		name:           fmt.Sprint("history ", seed),
		pods:           oneOf(random, "ooo", "ooo ooo", "oo o"),
		from:           oneOf(random, oldTemplate, oldTemplate, initializes, startsLate, hookHangs),
		ordered:        oneOf(random, false, false, true),
		maxUnavailable: oneOf(random, 1, 1, 2, 3),
		hasShard:       oneOf(random, false, true),
	}
	scope.to = scope.from
	scope.needsQuorum = !scope.ordered && oneOf(random, false, true)
	w := &history{model: newModel(scope, bug), now: now, kubelet: oneOf(random, steertest.Kubelets...), random: random}
	w.note("the kubelets are %+v", w.kubelet)
	w.found = plannertest.Violations{}
	w.state.sets = w.start.sets
	w.runFor(24 * time.Hour)
	w.state.elect(random.IntN(2))
	for _, pod := range w.live {
		if pod.Pod != nil {
			pod.AddRestarts(oneOf[int32](random, 0, 30))
		}
	}
	return w
}

func oneOf[T any](random *rand.Rand, values ...T) T { return values[random.IntN(len(values))] }

func (w *history) anyTemplate() int8 {
	return newTemplate + int8(w.random.IntN(len(releases)-int(newTemplate)))
}

func (w *history) anyDuration() time.Duration {
	return oneOf(w.random, time.Second, 4*time.Second, 30*time.Second, 2*time.Minute, 11*time.Minute)
}

func (w *history) note(format string, args ...any) {
	w.log = append(w.log, w.now.Format(time.TimeOnly)+" "+fmt.Sprintf(format, args...))
}

// release writes a template to one zone, and later to the other.
func (w *history) release(template int8, first int) {
	for n := range w.zones {
		z := (first + n) % w.zones
		w.note("zone %c gets template %d (%s)", 'a'+z, template, releases[template])
		w.state.sets[z].template = template
		if w.kubelet.MaxBackOff > 0 { // all other stalls have to show without the deadline
			w.managedFields = []metav1.ManagedFieldsEntry{{Time: &metav1.Time{Time: w.now}}}
		}
		w.runFor(w.anyDuration())
	}
}

// loseZone deletes one of two StatefulSets for a while. Its pods are deleted, too, or are left behind.
func (w *history) loseZone(z int) {
	if w.zones == 1 {
		return
	}
	w.state.sets[z].isGone = true
	if cascades := oneOf(w.random, true, false); cascades {
		for slot := range slots {
			w.change(z*slots+slot, steertest.Delete)
		}
	}
	w.runFor(w.anyDuration())
	w.state.sets[z].isGone = false
}

// loseNode takes the node of a pod away for a while, which may be longer than BrokenAfter.
func (w *history) loseNode(i int, state steertest.NodeState) {
	if pod := &w.live[i]; pod.Pod != nil {
		outage := oneOf(w.random, 30*time.Second, 2*time.Minute, 12*time.Minute, 25*time.Minute)
		w.note("the node of %s is away for %s", modelPodNames[i], outage)
		pod.Node, pod.nodeReturnsAt = state, w.now.Add(outage)
	}
}

func (w *history) change(i int, change func(*steertest.Pod, time.Time)) {
	if pod := w.live[i].Pod; pod != nil {
		change(pod, w.now)
	}
}

func (w *history) listPods() (all []*corev1.Pod) {
	for _, pod := range w.live {
		if pod.Pod != nil {
			all = append(all, pod.State.Pod)
		}
	}
	return all
}

// describe says what is true of the pods, and what their status says.
func (w *history) describe() (lines []string) {
	for i, pod := range w.live {
		if pod.Pod != nil {
			lines = append(lines, fmt.Sprintf("now %s (template %d, leads: %t) %s", modelPodNames[i],
				w.state.pods[i].template, w.state.pods[i].leads, pod.Describe()))
		}
	}
	return lines
}

func (w *history) runFor(duration time.Duration) { w.runUntil(duration, func() bool { return false }) }

// runUntil calls Steer only when something has changed, and at the time Wake.
func (w *history) runUntil(limit time.Duration, isReached func() bool) bool {
	for end := w.now.Add(limit); ; {
		next := w.syncCluster()
		var wake time.Time
		w.plan, wake = w.ask(w.state, w.listPods(), w.now)
		w.judge(w.state, w.plan)
		for i := range w.live {
			if w.plan.deletes.has(i) {
				w.lost = w.judgeCost(w.state, w.lost, i)
			}
		}
		w.collectProblems()
		w.carryOut()
		if w.plan.deletes|w.plan.names != 0 {
			continue
		}
		if isReached() || !w.now.Before(end) {
			return isReached()
		}
		next = plan.Earliest(next, wake, end)
		if next.Sub(w.now) > 10*time.Second {
			later, _ := w.ask(w.state, w.listPods(), next.Add(-time.Second))
			w.require("SteerWake", later == w.plan, "the plan changes before the time Wake")
		}
		w.require("SteerWake", next.After(w.now), "Wake is not in the future")
		w.now = w.now.Add(max(next.Sub(w.now), time.Second))
	}
}

func (w *history) collectProblems() {
	w.collect(w.found, func() []string {
		return slices.Concat(w.log, []string{w.now.Format(time.TimeOnly) + " the plan " + w.plan.String()}, w.describe())
	})
}

func (w *history) carryOut() {
	for i, name := range modelPodNames {
		if w.plan.deletes.has(i) {
			w.note("the operator deletes %s", name)
			w.change(i, steertest.Delete)
		}
		if w.plan.names.has(i) {
			w.note("the operator releases %s", name)
			w.state.pods[i].held = false
		}
	}
}

// syncCluster runs the controller of Kubernetes and the kubelet. It returns when a pod changes next.
func (w *history) syncCluster() (next time.Time) {
	for before := (objects{}); before != w.state; {
		before, next = w.state, time.Time{}
		for i := range w.zones * slots {
			set := &w.state.sets[i/slots]
			set.updateRevision, set.isObserved = set.template, !set.isGone
			if w.live[i].Pod == nil && !set.isGone && w.react(w.state, i/slots).creates.has(i) {
				w.create(i, set.template)
			}
			if w.live[i].Pod != nil {
				next = plan.Earliest(next, w.syncPod(i))
			}
		}
	}
	for i, pod := range w.live {
		if pod.Pod != nil {
			w.state.pods[i].label(pod.State.Pod)
		}
	}
	w.lost &= w.state.unrepaired()
	return next
}

func (w *history) create(i int, template int8) {
	pod := steeredPod(w.buildSet(w.state, i/slots), i%slots, 'o')
	pod.UID, pod.CreationTimestamp = types.UID(fmt.Sprint(i, "-", len(w.log))), metav1.NewTime(w.now)
	w.live[i] = livePod{Pod: steertest.NewPod(pod, releases[template]), workedUntil: w.now}
	w.live[i].Kubelet = w.kubelet
	w.state.pods[i] = modelPod{template: template}
}

// syncPod runs the kubelet, records what is true of the pod afterward, and returns when that
// changes.
func (w *history) syncPod(i int) time.Time {
	pod, truth := &w.live[i], &w.state.pods[i]
	if truth.phase == isWorking && truth.template <= fixedTemplate { // other pods are only before a crash
		pod.workedUntil = w.now
	}
	if !pod.nodeReturnsAt.After(w.now) {
		pod.Node, pod.nodeReturnsAt = steertest.NodeIsUp, time.Time{}
	}
	pod.FailsProbe = pod.fault == isSealed || w.needsQuorum && !w.state.hasQuorum()
	next := pod.Sync(w.now)
	if pod.State.Pod == nil {
		*pod, *truth = livePod{}, modelPod{}
		return time.Time{}
	}
	truth.phase, truth.born = w.phaseOf(*pod), 0
	for _, other := range w.live {
		if other.Pod != nil && other.CreationTimestamp.Before(&pod.CreationTimestamp) {
			truth.born++
		}
	}
	truth.isBroken = min(w.now.Sub(pod.workedUntil), w.now.Sub(pod.BootedAt)) >= 10*time.Minute || pod.HasLongestBackOff
	truth.hasRunLong = !pod.RunsSince.IsZero() && w.now.Sub(pod.RunsSince) >= 10*time.Minute
	main := pod.Status.ContainerStatuses[0]
	truth.isUnreported = main.State.Waiting != nil && main.State.Waiting.Reason == "ContainerCreating"
	showsLongRun := main.State.Running != nil && w.now.Sub(main.State.Running.StartedAt.Time) >= 10*time.Minute
	truth.seemsSteady = pod.Node != steertest.NodeIsUp && showsLongRun && pod.SteadyAt.IsZero() && !main.Ready
	isBackingOff := main.State.Waiting != nil && main.State.Waiting.Reason == "CrashLoopBackOff"
	truth.hidesCrashLoop = !isBackingOff || !showsCrash(main) || len(pod.Spec.Containers) > 1 ||
		!main.LastTerminationState.Terminated.FinishedAt.After(pod.BootedAt)
	truth.cannotRecover = pod.LacksConfig || pod.FailsProbe || truth.template > fixedTemplate
	return plan.Earliest(next, pod.nodeReturnsAt)
}

func (w *history) phaseOf(pod livePod) phase {
	switch {
	case pod.DeletionTimestamp != nil:
		return isTerminating
	case pod.IsReady() && pod.fault != 0 && pod.fault != isSealed:
		return pod.fault
	case pod.IsReady() && pod.ReportedSteadyAt.After(w.now):
		return isBetweenCrashes
	case pod.IsReady():
		return isWorking
	case !pod.HasRun:
		return isStarting
	case !pod.Runs && pod.Release.KeepsRunning() && !pod.HasCrashed:
		return isRebooting
	case !pod.Runs, showsCrash(pod.Status.ContainerStatuses[0]):
		return isCrashing
	case pod.Release == steertest.BrokenSidecar:
		return hasBrokenSidecar
	case pod.Release == steertest.HookHangs:
		return isInHook
	case pod.Release == steertest.NeverReady || pod.fault == isSealed:
		return isSealed
	}
	return awaitsQuorum
}

// showsCrash reports whether a status says that a container is down after a crash. The kubelet keeps
// that status during the hook of the next run, and while it cannot reach the API server.
func showsCrash(c corev1.ContainerStatus) bool {
	last := cmp.Or(c.State.Terminated, c.LastTerminationState.Terminated)
	return c.State.Running == nil && last != nil && last.Reason == "Error"
}

// In this history, an updated pod crashes behind a network partition, and still looks ready.
func TestSteerCannotSeeACrashOnALostNode(t *testing.T) {
	var healthy steerBug
	if err := playSteering(t, 507714470, healthy).Err(); err != nil {
		t.Error(err)
	}
}

// In this history, a second bad release replaces pods that the first one has left never ready.
func TestSteerLosesNothingWithAnEarlierAttempt(t *testing.T) {
	var healthy steerBug
	if err := playSteering(t, 88100297, healthy).Err(); err != nil {
		t.Error(err)
	}
}
