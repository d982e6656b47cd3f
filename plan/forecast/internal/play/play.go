package play

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/daemonset"
	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/text"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/timeline"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/world"
	"github.com/kubeplan/kubeplan/plan/snapshot"
	"github.com/kubeplan/kubeplan/plan/why"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// batch is the workloads that a tool writes or deletes at the same time.
type batch struct {
	player  *Player
	members []*member
}

// NewBatch returns a batch without workloads.
func (p *Player) NewBatch() *batch { return &batch{player: p} }

// Add adds a workload that is written. It is an error if the workload cannot be simulated.
func (b *batch) Add(request *Write) error {
	m, err := b.player.newMember(request.Object)
	if err != nil {
		return fmt.Errorf("%s: %w", request.Ref, err)
	}
	m.Write = request
	b.members = append(b.members, m)
	return nil
}

// Delete adds a workload that is deleted.
func (b *batch) Delete(workload plan.Object) {
	b.members = append(b.members, b.player.leaving(workload))
}

// Play simulates the batch, and moves the world to the end of it. It returns an outcome for each
// workload that is written, and the writes of pods in the order of time.
func (b *batch) Play() (outcomes []*Outcome, writes []timeline.PodWrite, err error) {
	p, changes := b.player, map[plan.Ref]plan.Object{}
	b.findSteering()
	p.progress.begin(podsOf(b.members))
	for _, group := range p.groups(b.members) {
		p.progress.next(podsOf(group))
		s, err := p.play(group)
		if err != nil {
			return nil, nil, err
		}
		for i, m := range group {
			m.Outcome = s.members[i].Outcome // the scene may have played copies
		}
		p.progress.reach(p.progress.part)
		maps.Copy(changes, s.changes())
		writes = append(writes, timeline.PodWrites(s.history.writes)...)
		p.End = slices.MaxFunc([]time.Time{p.End, s.lastWrite()}, time.Time.Compare)
	}
	slices.SortStableFunc(writes, func(a, b timeline.PodWrite) int { return a.At.Compare(b.At) })
	p.Update(changes)
	for _, m := range b.members {
		if m.Write != nil {
			outcomes = append(outcomes, &m.Outcome)
		}
	}
	return outcomes, writes, nil
}

// play plays a group of workloads. If the outcome may depend on which of several nodes the
// scheduler chooses, it tries the unlucky choice first, and keeps that outcome if a rollout hangs
// in it.
func (p *Player) play(group []*member) (*scene, error) {
	if !p.IsBase && slices.ContainsFunc(group, p.sharesDisk) {
		trial := cloneAll(group)
		s, err := p.playShort(trial, true)
		if err != nil {
			return nil, err
		}
		if slices.ContainsFunc(trial, s.waitsForDisk) {
			return s, nil
		}
	}
	if p.IsBase {
		return p.replay(group)
	}
	return p.playShort(group, false)
}

func cloneAll(group []*member) (clones []*member) {
	for _, m := range group {
		clone := *m
		clone.Assumptions = slices.Clone(m.Assumptions)
		if m.Write != nil {
			clone.Write = new(*m.Write)
		}
		clones = append(clones, &clone)
	}
	return clones
}

func (p *Player) playOnce(group []*member, steers bool) (*scene, error) {
	s, err := p.newScene(group, p.concerns(group))
	if err != nil {
		return nil, err
	}
	s.steers = steers
	stored := make([]plan.Object, len(group))
	for i, m := range group {
		if m.Desired == nil {
			s.delete(m.Before())
			continue
		}
		m.Write.Object = m.Desired
		if stored[i] = s.write(m.Write); stored[i] != nil {
			m.Ref.Name = stored[i].GetName() // it may be generated
			s.byOwner[stored[i].GetUID()] = m
		}
	}
	if cronJob, ok := stored[0].(*batchv1.CronJob); ok {
		before, _ := group[0].Before().(*batchv1.CronJob)
		if p.IsBase {
			s.runUntil(LastMinute, func() bool { return false })
		} else {
			group[0].playRuns(s, before, cronJob)
		}
	} else {
		s.autoscale(stored)
		s.settle(s.patience())
	}
	s.end()
	for i, m := range group {
		if stored[i] != nil {
			s.conclude(m, stored[i])
		}
	}
	return s, nil
}

// OutOfSteps is why a forecast ends before the workloads have settled: see [budget].
const OutOfSteps = "the simulation has reached its limit of steps"

// conclude reads the forecast of a workload from the history of the scene.
func (s *scene) conclude(m *member, stored plan.Object) {
	writes := s.history.of(append([]plan.Object{stored}, m.Existing...)...)
	existing := m.Existing
	if m.Write.IsRecreated && m.IsBatch() {
		existing = nil // an earlier run of the Job is no part of this one
	}
	if m.Runs == nil {
		m.Follow(stored, existing, writes)
	}
	if ds, ok := stored.(*appsv1.DaemonSet); ok && s.Observed.Knows("Node") {
		m.ChosenNodes = chosenNodes(ds, s.loaded.List("Node", ""))
	}
	// The scene alone shows that a workload is done. To name a cause takes all objects.
	last := s.get(m.Ref)
	if m.End = (why.Answer{}); last == nil || m.Runs != nil || workloads.Status(last).Done || s.IsBase {
		m.End = s.explain(m, stored, s.final(m, false))
	}
	if !m.IsDone() && !s.IsBase {
		m.End = s.explain(m, stored, s.final(m, true))
	}
	if !m.IsDone() && (s.isCutOff() || s.isOutOfTime(m)) {
		m.IsCutOff = true
		m.End = why.Answer{State: why.OnItsWay, Workload: m.Ref, Summary: OutOfSteps}
		if !s.isCutOff() {
			m.End.Summary = "the simulation ends after 24 hours, while the workload is still making progress"
		}
	}
	if !s.IsBase {
		m.repeatCompletions()
		s.noteAssumptions(m)
		s.noteEvents(m, writes)
	}
}

// explain says whether a workload is rolled out in the end.
func (s *scene) explain(m *member, stored plan.Object, last *snapshot.Cluster) why.Answer {
	if cronJob, ok := stored.(*batchv1.CronJob); ok {
		return m.explainRuns(last, cronJob)
	}
	if objects.WorkloadOf(stored).IsSuspended {
		return DoneOnPurpose(m.Ref, "the Job is suspended")
	}
	answer := s.why(last, m.Ref)
	switch {
	case answer.State == why.Done:
	case answer.State == why.OnItsWay && !m.HasNewPods && isRolledOut(last.Find(m.Ref)):
		return DoneOnPurpose(m.Ref, "the workload is rolled out") // a recent crash is no effect of the change
	case isWherePolicySays(s.Options.Kinds, last, m.Ref):
		return DoneOnPurpose(m.Ref, "the workload is rolled out as far as its policy allows")
	case waitsForDeletion(last.Find(m.Ref)):
		return DoneOnPurpose(m.Ref, "the pods are replaced when they are deleted")
	}
	return answer
}

// why is [why.Explain]. The answers about one cluster share their work.
func (s *scene) why(cluster *snapshot.Cluster, workload plan.Ref) why.Answer {
	if s.explainers[cluster] == nil {
		s.explainers[cluster] = why.Options{}.Explainer(cluster)
	}
	return s.explainers[cluster](workload)
}

func DoneOnPurpose(workload plan.Ref, summary string) why.Answer {
	return why.Answer{State: why.Done, Workload: workload, Summary: summary}
}

func isRolledOut(workload plan.Object) bool {
	status := workloads.Status(workload)
	return status.Done && status.Err == nil
}

// waitsForDeletion reports whether all pods of a workload are available, and its update strategy
// OnDelete keeps some of them old.
func waitsForDeletion(workload plan.Object) bool {
	w := objects.WorkloadOf(workload)
	return w.IsOnDelete && w.Current == w.Desired && w.Available == w.Desired && w.Updated < w.Desired
}

// isWherePolicySays reports whether a planner with its policy has nothing left to do or to wait
// for.
func isWherePolicySays(kinds []workloads.Kind, cluster *snapshot.Cluster, workload plan.Ref) bool {
	at, found := slices.IndexFunc(kinds, func(kind workloads.Kind) bool { return kind.Name == workload.Kind }), cluster.Find(workload)
	if at < 0 || found == nil {
		return false
	}
	result, err := kinds[at].Plan(found, workloads.Observed{Now: cluster.Now(), List: func(kind string) []plan.Object {
		if kind == "Node" {
			return cluster.Nodes()
		}
		return cluster.List(kind, workload.Namespace)
	}})
	return err == nil && len(result.Actions) == 0
}

// settled is how long nothing has changed in the end, at least for the diagnosis: pods that are not
// ready have had their time.
const settled = 9 * time.Minute

// final returns the scene as it is in the end, alone or with the rest of the world. A Job that was
// deleted some time after its end is still there.
func (s *scene) final(m *member, isWhole bool) *snapshot.Cluster {
	state, now := s.cluster.State(), s.cluster.Now().Add(settled)
	var kept []plan.Object
	if s.get(m.Ref) == nil {
		if last := timeline.LastVersion(s.cluster.Writes(), m.Ref); last != nil {
			last = generic.DeepCopy(last)
			last.SetDeletionTimestamp(nil)
			kept = append(kept, last)
		}
	}
	if !isWhole && kept != nil {
		return snapshot.New(now, append(all(state), kept...)...)
	}
	if !isWhole {
		if s.last == nil {
			s.last = snapshot.New(now, all(state)...)
		}
		return s.last
	}
	if kept != nil {
		return s.inWorld(now, kept)
	}
	if s.lastInWorld == nil {
		s.lastInWorld = s.inWorld(now, nil)
	}
	return s.lastInWorld
}

// inWorld returns the world with the changes of the scene, and with some more objects.
func (s *scene) inWorld(now time.Time, kept []plan.Object) *snapshot.Cluster {
	state, changes := s.cluster.State(), s.changes()
	if !s.Observed.Knows("Node") {
		for _, node := range s.Current.List("Node", "") {
			changes[world.KeyOf(node)] = nil
		}
		kept = append(kept, state.List("Node", "")...)
	}
	for _, obj := range all(state) {
		if s.standIns[world.KeyOf(obj)] {
			kept = append(kept, obj)
		}
	}
	for _, obj := range kept {
		changes[world.KeyOf(obj)] = obj
	}
	return world.Overlay(s.Current, now, changes).WithAll("Node")
}

func (s *scene) lastWrite() time.Time {
	if writes := s.history.writes; len(writes) > 0 {
		return writes[len(writes)-1].At
	}
	return s.Start
}

// chosenNodes says on how many nodes a DaemonSet runs, and what keeps it off the others.
func chosenNodes(ds *appsv1.DaemonSet, all []plan.Object) string {
	var excluded []string
	nodes := objects.OfType[*corev1.Node](all)
	for _, node := range nodes {
		if verdict := daemonset.ShouldRun(ds, node); !verdict.ShouldRun {
			excluded = append(excluded, fmt.Sprintf("not on %s: %s", node.Name, verdict.Message))
		}
	}
	lines := append([]string{fmt.Sprintf("runs on %d of %s", len(nodes)-len(excluded), text.Count(len(nodes), "node"))}, excluded...)
	return strings.Join(lines[:min(len(lines), 10)], "\n") + "\n"
}
