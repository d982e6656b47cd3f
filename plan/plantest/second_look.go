package plantest

import (
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// withSecondLook lets the built-in rules pass if they hold for exactly the stored workload.
//
// Without [Wrap], the rules cannot know what the planner is shown. So they first ignore the
// annotation with the policy, and tell templates apart only by what is drawn. But Start may have
// that annotation, and an edit may change any field of the template.
func (s Subject) withSecondLook() Subject {
	step, goal := s.Step, s.Goal
	s.Step = func(before, after Snapshot) error {
		err := step(before, after)
		if err != nil && !before.isShown && step(before.asShown(), after.asShown()) == nil {
			return nil
		}
		return err
	}
	s.Goal = func(at Snapshot) error { return lookTwice(at, goal) }
	s.Formulas = lookingTwice(s.Formulas)
	return s
}

func lookingTwice(check planCheck) planCheck {
	return func(at Snapshot, result workloads.Result) error {
		return lookTwice(at, func(at Snapshot) error { return check(at, result) })
	}
}

func lookTwice(at Snapshot, rule func(Snapshot) error) error {
	err := rule(at)
	if err != nil && !at.isShown && rule(at.asShown()) == nil {
		return nil
	}
	return err
}

// asShown returns the snapshot as a wrapper shows it that changes nothing. Whole templates count
// only after an edit that needs it: if a wrapper adds a sidecar, no pod has the stored template,
// and the rules about updated pods would check nothing.
func (s Snapshot) asShown() Snapshot {
	s.isShown, s.Policy = s.hadSubtleEdit, annotatedPolicy(plan.KindOf(s.Workload).Kind, s.Policy, s.Workload)
	return s
}

// isSubtleEdit reports whether an edit changes more of a pod template than its first image.
func isSubtleEdit(current, edited plan.Object) bool {
	before, after := workloads.Template(current), workloads.Template(edited).DeepCopy()
	if before == nil || len(before.Spec.Containers) == 0 || len(after.Spec.Containers) == 0 {
		return false
	}
	after.Spec.Containers[0].Image = before.Spec.Containers[0].Image
	return !isEquivalent(before, after)
}
