package play

import (
	"maps"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/nodematch"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/internal/text"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/sim"
	"github.com/kubeplan/kubeplan/plan/why"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// A plan costs as much as the workload has pods. So to play many pods, a few at a time, costs the
// square of their number. A shortcut gives the planner an edited workload that needs few plans, and
// extrapolates the duration:
//
//   - A DaemonSet replaces its pods on all nodes at once. So the API server, the scheduler and the
//     kubelet judge the new pod on each node. Afterward the nodes are put one after the other.
//   - A Job runs its first completions, which are then repeated.

const (
	// A workload is played in full up to this product of its pods and its rounds, which takes some
	// seconds. A pod of a Job needs more plans than others.
	mostPlayed, mostPlayedOfJob = 500 * 500, 300 * 300
	// playedCompletions is how many completions of a larger Job are played at least.
	playedCompletions = 100
)

// shortcut is how a large workload is played.
type shortcut struct {
	width int               // how many pods the workload really starts at a time
	edit  func(plan.Object) // changes the copy of the workload that the planner gets
}

// shortcutFor returns nil for a workload that is played in full. A policy may change the pace.
func (p *Player) shortcutFor(m *member) *shortcut {
	if m.Desired == nil || p.isCustom(m.Ref.Kind) || m.Desired.GetAnnotations()[workloads.PolicyAnnotation] != "" {
		return nil
	}
	switch workload := m.Steering.AsRollingUpdate(m.Desired).(type) {
	case *appsv1.DaemonSet:
		return allNodesAtOnce(workload, len(m.Pods()))
	case *appsv1.StatefulSet:
		if replicas := m.Replicas(); p.IsBase && replicas*replicas > mostPlayed { // of a base, only the end counts
			return &shortcut{replicas, func(obj plan.Object) {
				obj.(*appsv1.StatefulSet).Spec.PodManagementPolicy = appsv1.ParallelPodManagement
			}}
		}
	case *batchv1.Job:
		if m.Before() == nil || m.Write.IsRecreated {
			return firstCompletions(workload)
		}
	}
	return nil
}

func allNodesAtOnce(ds *appsv1.DaemonSet, nodes int) *shortcut {
	strategy := generic.Deref(ds.Spec.UpdateStrategy.RollingUpdate, appsv1.RollingUpdateDaemonSet{})
	scaled := func(limit *intstr.IntOrString, otherwise int32) int {
		value := generic.Deref(limit, intstr.FromInt32(otherwise))
		number, _ := intstr.GetScaledValueFromIntOrPercent(&value, nodes, true) // an invalid value is refused later
		return number
	}
	all, none := new(intstr.FromString("100%")), new(intstr.FromInt32(0))
	width, atOnce := scaled(strategy.MaxUnavailable, 1), appsv1.RollingUpdateDaemonSet{MaxUnavailable: all}
	if surge := scaled(strategy.MaxSurge, 0); surge > 0 {
		width, atOnce = surge, appsv1.RollingUpdateDaemonSet{MaxUnavailable: none, MaxSurge: all}
	}
	if ds.Spec.UpdateStrategy.Type == appsv1.OnDeleteDaemonSetStrategyType || width < 1 || nodes*(nodes/width) <= mostPlayed {
		return nil
	}
	return &shortcut{width, func(obj plan.Object) { obj.(*appsv1.DaemonSet).Spec.UpdateStrategy.RollingUpdate = &atOnce }}
}

func firstCompletions(job *batchv1.Job) *shortcut {
	completions, width := int(generic.Deref(job.Spec.Completions, 0)), int(generic.Deref(job.Spec.Parallelism, 1))
	if width < 1 || job.Spec.SuccessPolicy != nil || generic.Deref(job.Spec.Suspend, false) {
		return nil
	}
	played := (playedCompletions + width - 1) / width * width // whole rounds
	if completions <= played || completions*(completions/width) <= mostPlayedOfJob {
		return nil
	}
	return &shortcut{width, func(obj plan.Object) { obj.(*batchv1.Job).Spec.Completions = new(int32(played)) }}
}

// playShort plays a group with shortcuts, if a workload has one. If such a workload is not done in
// the end, the group is played in full, which shows where it stops.
func (p *Player) playShort(group []*member, steers bool) (*scene, error) {
	trial := cloneAll(group)
	for _, m := range trial {
		m.shortcut = p.shortcutFor(m)
	}
	if !slices.ContainsFunc(trial, func(m *member) bool { return m.shortcut != nil }) {
		return p.playOnce(group, steers)
	}
	s, err := p.playOnce(trial, steers)
	if err != nil {
		return nil, err
	}
	hasFailed := func(m *member) bool { return m.shortcut != nil && (!m.IsDone() || m.exceedsDeadline()) }
	if !slices.ContainsFunc(trial, hasFailed) {
		for i, m := range group {
			*m = *trial[i]
		}
		return s, nil
	}
	if s, err = p.playOnce(group, steers); err != nil {
		return nil, err
	}
	for i, m := range group {
		if m.IsCutOff && trial[i].shortcut != nil && trial[i].End.State == why.Stuck {
			m.IsCutOff, m.End = false, trial[i].End
			m.assume("how far %s gets before it stops. The forecast plays the first nodes in their order, and checks the others all at once", m.Ref)
		}
	}
	return s, nil
}

// exceedsDeadline reports whether a Job would fail in the time that was extrapolated.
func (m *member) exceedsDeadline() bool {
	job, isJob := m.Desired.(*batchv1.Job)
	return isJob && job.Spec.ActiveDeadlineSeconds != nil && m.Took().Seconds() >= float64(*job.Spec.ActiveDeadlineSeconds)
}

// planned returns a workload as its planner sees it.
func (s *scene) planned(workload plan.Object) plan.Object {
	m := s.byOwner[workload.GetUID()]
	if m == nil || !objects.IsWorkload(workload) {
		return workload
	}
	if workload = m.Steering.AsRollingUpdate(workload); m.shortcut != nil {
		workload = generic.DeepCopy(workload)
		m.shortcut.edit(workload)
	}
	return workload
}

// repeatCompletions extrapolates the timeline of a Job that is done.
func (m *member) repeatCompletions() {
	if job, isJob := m.Desired.(*batchv1.Job); isJob && m.shortcut != nil && m.IsDone() {
		m.assume("the duration of %s, which is extrapolated from its first %s", m.Ref, text.Count(len(m.Lives), "completion"))
		m.Repeat(int(*job.Spec.Completions))
	}
}

// oneAfterTheOther returns a history in which a DaemonSet has replaced only as many pods at a time
// as its strategy allows. Each node keeps its own writes, and waits until another node is done.
func (s *scene) oneAfterTheOther(m *member, writes []sim.Write) (retimed []sim.Write) {
	byNode := map[string][]sim.Write{}
	for _, write := range writes {
		if pod, isPod := write.Object().(*corev1.Pod); isPod && s.memberOf(pod) == m {
			byNode[nodematch.TargetNode(pod)] = append(byNode[nodematch.TargetNode(pod)], write)
		} else {
			retimed = append(retimed, write)
		}
	}
	minReady := workloads.MinReadySeconds(m.Desired)
	delays := make([]time.Duration, m.shortcut.width) // until each of the places is free
	replaced := 0
	for _, node := range slices.Sorted(maps.Keys(byNode)) {
		own := byNode[node]
		last := lastReady(own)
		if last == nil || !slices.ContainsFunc(own, func(w sim.Write) bool { return w.After == nil }) {
			retimed = append(retimed, own...) // the node only gets or loses a pod, and need not wait
			continue
		}
		place := slices.Index(delays, slices.Min(delays))
		for _, write := range own {
			retimed = append(retimed, delayed(write, delays[place]))
		}
		available := pods.AvailableAt(last.After.(*corev1.Pod), minReady)
		delays[place] += max(last.At.Sub(s.Start), available.Sub(s.Start))
		replaced++
	}
	if replaced > len(delays) {
		m.assume("the duration of %s, which is extrapolated. The forecast checks the new pod on all %d nodes at once", m.Ref, replaced)
	}
	slices.SortStableFunc(retimed, func(a, b sim.Write) int { return a.At.Compare(b.At) })
	return retimed
}

// lastReady returns the last write by which a pod becomes ready, or nil.
func lastReady(writes []sim.Write) *sim.Write {
	isReady := func(obj plan.Object) bool { return obj != nil && pods.IsReady(obj.(*corev1.Pod)) }
	for i, write := range slices.Backward(writes) {
		if isReady(write.After) && !isReady(write.Before) {
			return &writes[i]
		}
	}
	return nil
}

// delayed returns the write of a pod at a later time. The pod says itself since when it is ready.
func delayed(write sim.Write, delay time.Duration) sim.Write {
	write.At = write.At.Add(delay)
	if pod, ok := write.After.(*corev1.Pod); ok && pods.IsReady(pod) && pod.DeletionTimestamp == nil {
		later := *pod
		later.Status.Conditions = slices.Clone(pod.Status.Conditions)
		for i := range later.Status.Conditions {
			since := &later.Status.Conditions[i].LastTransitionTime
			since.Time = since.Add(delay)
		}
		write.After = &later
	}
	return write
}
