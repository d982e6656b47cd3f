package apply

import (
	"cmp"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/input/manifest"
	"github.com/kubeplan/kubeplan/internal/input/release"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/play"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/timeline"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/world"
)

// apply writes a batch of objects and deletes others. The objects that are no workloads come first.
// Then the workloads are played in groups that cannot affect each other. It returns the writes of
// their pods.
func (p *applier) apply(steps []*release.Step, pruned []plan.Ref) ([]timeline.PodWrite, error) {
	if len(steps)+len(pruned) == 0 {
		return nil, nil
	}
	var deleted []plan.Ref
	var leaving []plan.Object
	for _, ref := range pruned {
		if live := p.FindCurrent(ref); live != nil && world.IsWorkload(ref) {
			leaving = append(leaving, live)
		} else {
			deleted = append(deleted, ref)
		}
	}
	if p.Release.Tool.PrunesFirst {
		p.Remove(deleted)
	}
	batch := p.player.NewBatch()
	var others []*play.Write
	for _, step := range steps {
		if earlier := p.RolloutOf(step); earlier != nil && !earlier.IsDone() {
			continue // the first run of the hook has failed
		}
		p.AddMaker(step)
		w := p.prepare(step)
		switch {
		case w == nil:
		case world.IsWorkload(step.Ref):
			if err := batch.Add(w); err != nil {
				return nil, err
			}
		default:
			others = append(others, w)
		}
	}
	if err := p.store(others); err != nil {
		return nil, err
	}
	for _, w := range p.scaledBy(others) {
		if err := batch.Add(w); err != nil {
			return nil, err
		}
	}
	for _, workload := range leaving {
		batch.Delete(workload)
	}
	if !p.Release.Tool.PrunesFirst {
		p.Remove(deleted)
	}
	outcomes, writes, err := batch.Play()
	if err != nil {
		return nil, err
	}
	p.record(outcomes)
	return writes, nil
}

// store writes the objects that are no workloads. A quota or a limit counts only for the objects
// that the tool writes after it.
func (p *applier) store(writes []*play.Write) error {
	isLimit := func(w *play.Write) bool { return w.Ref.Kind == "ResourceQuota" || w.Ref.Kind == "LimitRange" }
	limits := generic.Filter(writes, isLimit)
	var early, late []*play.Write
	for _, w := range writes {
		comesLater := func(limit *play.Write) bool { return limit.Ref.Namespace == w.Ref.Namespace && !limit.Precedes(w.Step) }
		if p.Release.IsCertain && !p.IsBase && !isLimit(w) && slices.ContainsFunc(limits, comesLater) {
			early = append(early, w)
		} else {
			late = append(late, w)
		}
	}
	if err := cmp.Or(p.player.Store(early), p.player.Store(late)); err != nil {
		return err
	}
	for _, w := range slices.Concat(early, late) {
		if p.note(w); w.Refusal == nil {
			p.Written = append(p.Written, w.Step)
		}
	}
	return nil
}

// record adds the outcomes of a batch to the result.
func (p *applier) record(outcomes []*play.Outcome) {
	longest := time.Duration(0)
	for _, o := range outcomes {
		// Of a hook that runs twice, the second run counts.
		p.Rollouts = slices.DeleteFunc(p.Rollouts, func(other *Rollout) bool { return other.Write.Step == o.Write.Step })
		if p.note(o.Write); o.Write.Refusal != nil {
			continue
		}
		p.Rollouts = append(p.Rollouts, &Rollout{o, p.delay})
		if o.IsDone() {
			longest = max(longest, o.Took())
		}
	}
	p.delay += longest
}

// prepare returns what a step writes into the simulation. It returns nil if the object is refused,
// or of a kind that is not simulated.
func (p *applier) prepare(step *release.Step) *play.Write {
	key := release.Key(step.Ref)
	w := &play.Write{Step: step, IsRecreated: step.IsRecreated}
	w.Object, w.IsAccepted = p.Stored[key]
	if p.invalid[step] {
		return nil
	}
	if !world.IsStored(step.Ref) {
		p.tryHookPod(step)
		return nil
	}
	w.IsStrict = !w.IsAccepted && !p.IsBase && !p.IsMerged
	var err error
	switch {
	case w.IsAccepted && !step.TakesOver():
		return w
	case p.IsMerged:
		w.Object, err = release.Decode(step.Manifest)
	case step.IsForced && step.TakesOver() && isInvalidAtFirst(step):
		w.IsRecreated = true
		w.Object, err = release.Decode(step.Manifest)
	default:
		w.Object, err = step.Merged()
	}
	if err != nil {
		p.Refusals = append(p.Refusals, Refusal{Step: step, Message: err.Error()})
		return nil
	}
	play.MirrorAccount(w.Object)
	if p.IsBase && objects.IsWorkload(w.Object) {
		setDefaults(w.Object)
	}
	return w
}

func isInvalidAtFirst(step *release.Step) bool {
	first, err := step.MergedBeforeTakeover()
	return err == nil && play.RefusalOf(first, step.Live) != nil
}

// note records whether a write has deleted its object, and whether it was refused.
func (p *applier) note(w *play.Write) {
	if w.IsRecreated && w.Live != nil {
		p.Recreated = append(p.Recreated, w.Step)
	}
	if w.Refusal != nil {
		isAsBefore := w.Previous != nil && w.Live == nil && isRefusedAlike(w)
		p.Refusals = append(p.Refusals, Refusal{w.Step, w.Refusal.Error(), isAsBefore})
	}
}

func isRefusedAlike(w *play.Write) bool {
	previous, err := release.Decode(w.Previous)
	if err == nil {
		err = play.RefusalOf(previous, nil)
	}
	return err != nil && err.Error() == w.Refusal.Error()
}

// tryHookPod finds a pod that is a hook, and cannot start when its turn comes.
func (p *applier) tryHookPod(step *release.Step) {
	if step.Ref.Kind != "Pod" || !step.IsHook {
		return
	}
	obj, _ := release.Decode(step.Manifest)
	if pod, isPod := obj.(*corev1.Pod); isPod {
		for _, n := range world.NeedsOf(pod.Namespace, &pod.Spec) {
			if !p.IsMet(n) {
				p.BlockedHooks = append(p.BlockedHooks, blockedHook{step.Ref, n})
				return
			}
		}
	}
}

// scaledBy returns a write that changes nothing for each workload that is no part of the change,
// and that an autoscaler among some objects scales. So the workload gets a forecast.
func (p *applier) scaledBy(written []*play.Write) (writes []*play.Write) {
	for _, w := range written {
		scaler, old := world.AsAutoscaler(w.Object), world.AsAutoscaler(w.Live)
		if scaler == nil || slices.ContainsFunc(p.pruned(), scaler.HasTarget) {
			continue
		}
		isWritten := slices.ContainsFunc(slices.Concat(p.Release.Steps, p.scaled), func(step *release.Step) bool { return scaler.HasTarget(step.Ref) })
		live, isKnown := p.FindCurrent(scaler.Target), world.IsWorkload(scaler.Target)
		switch {
		case isKnown && live != nil && !isWritten && scaler.Scales(live):
			if asManifest, err := manifest.Unstructured(live); err == nil {
				step := &release.Step{Ref: scaler.Target, Manifest: asManifest, Previous: asManifest, Live: live, Tool: w.Tool, Phase: release.Main}
				p.scaled, writes = append(p.scaled, step), append(writes, &play.Write{Step: step, Object: live, IsAccepted: true})
			}
		case isKnown && (live != nil || isWritten || p.Observed.HasAll(scaler.Target.Kind)):
		case old == nil && !isWritten, old != nil && (!scaler.HasTarget(old.Target) || scaler.Least > old.Least || scaler.Most < old.Most):
			p.Unscaled = append(p.Unscaled, scaler)
		}
	}
	return writes
}
