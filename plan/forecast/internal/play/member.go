package play

import (
	"cmp"
	"fmt"
	"slices"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/input/manifest"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/learn"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/timeline"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/world"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// member is a workload whose controller runs in a simulation.
type member struct {
	Outcome
	isCopy bool // it stands for a controller that is not simulated: see [copied]

	behaviors *learn.Behaviors
	waivers   []waiver
	admission admission
	shortcut  *shortcut // nil if the workload is played in full
}

// newMember returns a workload as it will be, with what its pods have shown so far. It is an error
// if the input contains only a part of what the workload controls.
func (p *Player) newMember(desired plan.Object) (*member, error) {
	if err := checkSize(desired); err != nil {
		return nil, err
	}
	m := p.memberFor(plan.RefTo(desired))
	if workload := p.FindCurrent(m.Ref); workload != nil {
		m.Existing = withRevision(append([]plan.Object{workload}, p.Current.Below(workload)...))
	}
	m.Desired = m.inZone(desired, p.Options.Zone)
	for _, obj := range m.Existing {
		if err := cmp.Or(checkSize(obj), p.Current.Incomplete(obj)); err != nil {
			return nil, err
		}
	}
	p.learnAbout(m)
	m.waivers = p.waiversOf(m)
	return m, p.checkPolicy(desired)
}

// leaving returns a workload that the change deletes.
func (p *Player) leaving(workload plan.Object) *member {
	m := p.memberFor(plan.RefTo(workload))
	m.Existing = append([]plan.Object{workload}, p.Current.Below(workload)...)
	p.learnAbout(m)
	return m
}

func (p *Player) memberFor(workload plan.Ref) *member {
	return &member{Outcome: Outcome{Workload: world.Workload{Ref: workload}, Timeline: timeline.Timeline{Start: p.Start}}}
}

// learnAbout gives a workload the behaviors that its pods have shown.
func (p *Player) learnAbout(m *member) {
	m.behaviors = p.learner.Learn(&m.Workload)
	for _, failure := range m.behaviors.Fixed {
		m.assume("whether the change fixes %s, whose pods are already failing. The forecast assumes that it does. Current failure: %s", m.Ref, failure)
	}
}

func checkSize(workload plan.Object) error {
	type limit struct {
		field string
		value *int32
		most  int32
	}
	limits := []limit{{"spec.replicas", workloads.Replicas(workload), world.MostReplicas}}
	switch workload := workload.(type) {
	case *batchv1.Job:
		limits = []limit{{"spec.parallelism", workload.Spec.Parallelism, world.MostReplicas}, {"spec.completions", workload.Spec.Completions, world.MostCompletions}}
	case *batchv1.CronJob:
		job := workload.Spec.JobTemplate.Spec
		limits = []limit{
			{"spec.jobTemplate.spec.parallelism", job.Parallelism, world.MostReplicas}, {"spec.jobTemplate.spec.completions", job.Completions, world.MostCompletions},
		}
	}
	for _, l := range limits {
		if generic.Deref(l.value, 0) > l.most {
			return fmt.Errorf("%s is %d, but the limit of a forecast is %d: use a smaller number", l.field, *l.value, l.most)
		}
	}
	return nil
}

// checkPolicy returns an error if a planner refuses a workload only because of its policy.
func (p *Player) checkPolicy(workload plan.Object) error {
	for _, kind := range p.Options.Kinds {
		if kind.Name != plan.KindOf(workload).Kind {
			continue
		}
		workload = generic.DeepCopy(workload)
		workload.SetUID("checked") // a planner takes only stored objects
		workload.SetCreationTimestamp(metav1.NewTime(p.Start))
		plain, _ := workloads.Find(kind.Name)
		if err := planAlone(kind, workload); err != nil && planAlone(plain, workload) == nil {
			return fmt.Errorf("the policy for %ss is invalid: %w", kind.Name, manifest.Flat(err))
		}
	}
	return nil
}

func (m *member) runsOn(node string) bool {
	return slices.ContainsFunc(m.Pods(), func(pod *corev1.Pod) bool { return pod.Spec.NodeName == node })
}

// planAlone returns the error of a planner for a workload that has nothing below it.
func planAlone(kind workloads.Kind, workload plan.Object) error {
	_, err := kind.Plan(workload, workloads.Observed{
		Now:  workload.GetCreationTimestamp().Time,
		List: func(string) []plan.Object { return nil },
	})
	return err
}
