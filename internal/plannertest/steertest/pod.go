package steertest

import (
	"cmp"
	"reflect"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// State is a pod at one moment: what the API server shows, and what is true.
type State struct {
	*corev1.Pod // nil once the pod is gone. Each change makes a new one.
	Release     Release

	// ReadySince is zero unless the status says that the pod is ready.
	ReadySince time.Time
	// Runs is true if a container has a process. HasRun is true if one has ever had a process.
	Runs, HasRun bool
	// RunsSince is zero unless the main container has a process.
	RunsSince time.Time
	// SteadyAt is when each container will have run for twice as long as before its last crash, plus
	// a minute. It is zero if no container has crashed since the last boot.
	SteadyAt time.Time
	// ReportedSteadyAt is SteadyAt at the last report. Nobody can know of a crash on a lost node.
	ReportedSteadyAt time.Time
	// WorkedUntil is when the pod was last ready and steady, or else when it was created.
	WorkedUntil time.Time
	// BootedAt is the last reboot after which the kubelet has reported the pod, or zero.
	BootedAt time.Time
	// HasCrashed is true if the kubelet counts a failure of the main container toward its back-off.
	HasCrashed bool
	// HasLongestBackOff is true if a container has crashed so often that its back-off is five minutes.
	HasLongestBackOff bool
}

// IsReady reports whether the status says that the pod is ready.
func (s State) IsReady() bool { return !s.ReadySince.IsZero() }

// DownFor returns how long the pod has had the chance to work, and has not.
func (s State) DownFor(now time.Time) time.Duration {
	return min(now.Sub(s.WorkedUntil), now.Sub(s.BootedAt))
}

// Kubelet says how a node differs from those of the recordings. These statuses are written from the
// source of the kubelet.
type Kubelet struct {
	// LosesContainers is a runtime that removes all containers at boot, as CRI-O does.
	LosesContainers bool
	// MaxBackOff is crashLoopBackOff.maxContainerRestartPeriod. 0 means five minutes.
	MaxBackOff time.Duration
}

// Kubelets lists the kubelets from which a history draws.
var Kubelets = []Kubelet{
	{}, {}, {LosesContainers: true}, {MaxBackOff: 30 * time.Second}, {LosesContainers: true, MaxBackOff: time.Minute},
}

// NodeState says whether the kubelet of a pod runs, and reaches the API server.
type NodeState int

const (
	NodeIsUp          NodeState = iota
	NodeIsUnreachable           // the containers go on, but the status stays as it was
	NodeIsOff                   // the containers stop, and the status stays as it was
)

// Pod is a pod with its kubelet.
type Pod struct {
	State
	Kubelet

	// These faults take effect in the next [Pod.Sync].
	FailsProbe  bool // for example because the pod lacks a quorum
	LacksConfig bool // its ConfigMap is gone, so no container can be started
	Node        NodeState

	// NamesBackOffAtOnce is a kubelet that does not wait for its next look at the pod.
	NamesBackOffAtOnce bool

	now        time.Time
	init       *container // may be nil
	containers []*container
	bootedAt   time.Time
	sandboxAt  time.Time // zero without a sandbox
	node       NodeState // as of the last Sync
	lostAt     time.Time // of the node
	removesAt  time.Time // when the kubelet removes the terminating pod
}

// These delays are those of the recordings, rounded.
const (
	pullTime  = 2 * time.Second
	probeTime = 5 * time.Second
	stopTime  = 3 * time.Second
	bootTime  = 5 * time.Second // from the first status until the first container
	// nodeGracePeriod is after how long Kubernetes marks the pods of a silent node as not ready.
	nodeGracePeriod = 50 * time.Second
)

// NewPod gives a pod the containers of a release, and starts it at its creationTimestamp.
func NewPod(pod *corev1.Pod, release Release) *Pod {
	spec := release.Spec()
	pod.Spec.InitContainers, pod.Spec.Containers = spec.InitContainers, spec.Containers
	pod.Status = corev1.PodStatus{Phase: corev1.PodPending}
	created := pod.CreationTimestamp.Time
	p := &Pod{State: State{Pod: pod, Release: release, WorkedUntil: created}, now: created}
	reason := "ContainerCreating"
	if len(spec.InitContainers) > 0 {
		reason = "PodInitializing"
		p.init = newContainer(p, spec.InitContainers[0], reason)
	}
	for _, c := range spec.Containers {
		p.containers = append(p.containers, newContainer(p, c, reason))
	}
	p.startAfter(pullTime)
	return p
}

func (p *Pod) all() []*container {
	if p.init == nil {
		return p.containers
	}
	return append([]*container{p.init}, p.containers...)
}

func (p *Pod) startAfter(delay time.Duration) {
	if p.init != nil {
		p.init.after(delay, p.init.create)
		return
	}
	p.startContainersAfter(delay)
}

func (p *Pod) startContainersAfter(delay time.Duration) {
	for _, c := range p.containers {
		c.after(delay, c.create)
	}
}

// Sync lets the time pass until now. It returns when the pod changes next, or zero.
func (p *Pod) Sync(now time.Time) (next time.Time) {
	for next = p.nextChange(); !next.IsZero() && next.Before(now); next = p.nextChange() {
		p.advance(next)
	}
	if p.Pod != nil {
		p.now = now
		p.applyFaults()
		p.advance(now)
	}
	return p.nextChange()
}

func (p *Pod) nextChange() (next time.Time) {
	if p.Pod == nil {
		return time.Time{}
	}
	times := []time.Time{p.removesAt}
	if p.node != NodeIsUp && p.IsReady() {
		times = append(times, p.lostAt.Add(nodeGracePeriod))
	}
	for _, c := range p.all() {
		times = append(times, c.stepAt, c.probedAt)
	}
	for _, at := range times {
		if at.After(p.now) && (next.IsZero() || at.Before(next)) {
			next = at
		}
	}
	return next
}

func (p *Pod) applyFaults() {
	if p.node == NodeIsUp && p.Node != NodeIsUp {
		p.lostAt = p.now
	}
	switch wasOff, isOff := p.node == NodeIsOff, p.Node == NodeIsOff; {
	case isOff && !wasOff:
		for _, c := range p.all() {
			c.losePower()
		}
	case wasOff && !isOff:
		for _, c := range p.all() {
			c.boot()
		}
		p.bootedAt, p.sandboxAt = p.now, time.Time{}
		p.startAfter(bootTime)
	}
	p.node = p.Node
	for _, c := range p.all() {
		if c.awaitsConfig && !p.LacksConfig {
			c.awaitsConfig = false
			c.after(time.Second, c.create)
		}
	}
	if p.DeletionTimestamp != nil && p.node == NodeIsUp && p.removesAt.IsZero() {
		p.removesAt = p.now.Add(stopTime + time.Second)
		for _, c := range p.all() {
			c.beginToStop()
		}
	}
}

// advance takes the steps that are due at a time, and updates the State.
func (p *Pod) advance(now time.Time) {
	if p.IsReady() && !p.SteadyAt.After(now) {
		p.WorkedUntil = now
	}
	p.now = now
	for _, c := range p.all() {
		if c.stepAt.Equal(now) {
			c.stepAt = time.Time{}
			c.step()
		}
	}
	p.observeTruth()
	switch {
	case p.node == NodeIsUp && !p.removesAt.IsZero() && !now.Before(p.removesAt):
		p.State = State{Release: p.Release}
	case p.node == NodeIsUp:
		p.report()
	case p.IsReady() && !now.Before(p.lostAt.Add(nodeGracePeriod)):
		status := *p.Status.DeepCopy() // Kubernetes changes only this condition
		status.Conditions[0] = p.condition(corev1.PodReady, false)
		p.write(status)
	}
}

func (p *Pod) observeTruth() {
	p.RunsSince, p.HasCrashed = p.containers[0].runsSince, p.containers[0].failures > 0
	p.Runs, p.SteadyAt, p.HasLongestBackOff = false, time.Time{}, false
	for _, c := range p.all() {
		p.Runs = p.Runs || !c.runsSince.IsZero()
		p.HasLongestBackOff = p.HasLongestBackOff || c.backOff == longestBackOff
		if c.steadyAt.After(p.SteadyAt) {
			p.SteadyAt = c.steadyAt
		}
	}
}

// report writes the status as the kubelet sees it.
func (p *Pod) report() {
	status := corev1.PodStatus{Phase: p.phase(), StartTime: new(p.CreationTimestamp)}
	if p.init != nil {
		status.InitContainerStatuses = []corev1.ContainerStatus{p.init.report()}
	}
	isReady := true
	for _, c := range p.containers {
		reported := c.report()
		status.ContainerStatuses, isReady = append(status.ContainerStatuses, reported), isReady && reported.Ready
	}
	status.Conditions = []corev1.PodCondition{
		p.condition(corev1.PodReady, isReady),
		p.condition(corev1.ContainersReady, isReady),
		p.sandboxCondition(),
	}
	p.BootedAt, p.ReportedSteadyAt = p.bootedAt, p.SteadyAt
	if !reflect.DeepEqual(&status, &p.Status) {
		p.write(status)
	}
}

func (p *Pod) write(status corev1.PodStatus) {
	written := *p.Pod
	written.Status = status
	p.Pod, p.ReadySince = &written, time.Time{}
	if ready := status.Conditions[0]; ready.Status == corev1.ConditionTrue {
		p.ReadySince = ready.LastTransitionTime.Time
	}
}

// condition keeps the time of a condition that does not change. So after a reboot, Ready has the
// time at which the node was lost.
func (p *Pod) condition(kind corev1.PodConditionType, isTrue bool) corev1.PodCondition {
	condition := corev1.PodCondition{Type: kind, Status: corev1.ConditionFalse, LastTransitionTime: metav1.NewTime(p.now)}
	if isTrue {
		condition.Status = corev1.ConditionTrue
	}
	for _, stored := range p.Status.Conditions {
		if stored.Type == kind && stored.Status == condition.Status {
			return stored
		}
	}
	return condition
}

// sandboxCondition has the time of the kubelet, even if the API server learns of it much later.
func (p *Pod) sandboxCondition() corev1.PodCondition {
	status, since := corev1.ConditionTrue, p.sandboxAt
	if since.IsZero() {
		status, since = corev1.ConditionFalse, cmp.Or(p.bootedAt, p.CreationTimestamp.Time)
	}
	return corev1.PodCondition{Type: corev1.PodReadyToStartContainers, Status: status, LastTransitionTime: metav1.NewTime(since)}
}

func (p *Pod) phase() corev1.PodPhase {
	isNew := func(c *container) bool {
		return c.status.State.Waiting != nil && c.status.LastTerminationState.Terminated == nil
	}
	isLeft := func(c *container) bool { return !c.isStopped }
	switch {
	case !slices.ContainsFunc(p.all(), isLeft):
		return corev1.PodFailed
	case p.init != nil && p.init.status.State.Terminated == nil, slices.ContainsFunc(p.containers, isNew):
		return corev1.PodPending
	}
	return corev1.PodRunning
}

// AddRestarts gives the main container restarts that happened long ago.
func (p *Pod) AddRestarts(count int32) { p.containers[0].status.RestartCount += count }

// Crash lets the main container crash, if it has been running.
func Crash(p *Pod, now time.Time) {
	p.Sync(now)
	if main := p.containers[0]; !main.runsSince.IsZero() && main.runsSince.Before(now) && p.DeletionTimestamp == nil {
		main.exit(1)
	}
	p.Sync(now)
}

// Delete requests the deletion of the pod.
func Delete(p *Pod, now time.Time) {
	if p.Sync(now); p.Pod == nil || p.DeletionTimestamp != nil {
		return
	}
	const grace = corev1.DefaultTerminationGracePeriodSeconds
	deleted := *p.Pod
	deleted.DeletionTimestamp = &metav1.Time{Time: now.Add(grace * time.Second)}
	deleted.DeletionGracePeriodSeconds = new(int64(grace))
	p.Pod = &deleted
	p.Sync(now)
}

// RestartKubelet makes the kubelet forget the back-offs and the results of the probes. Kubelets
// before 1.35 report the pod as not ready until they have probed it again.
func RestartKubelet(p *Pod, now time.Time) {
	if p.Sync(now); p.Pod == nil || p.DeletionTimestamp != nil || p.node == NodeIsOff {
		return
	}
	for _, c := range p.all() {
		c.forget()
	}
	p.Sync(now)
}
