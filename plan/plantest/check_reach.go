package plantest

import (
	"fmt"
	"slices"

	"pgregory.net/rapid"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/plan"
)

// This file finds the edits that happen only in the cluster of Start.

// noteOnMissedEdits says in one line how the user's edits can reach the drawn snapshots. It is
// empty if they all do. The seeds are fixed, so the line is the same in each run.
func (s Scope) noteOnMissedEdits() string {
	const snapshots = 200 // some objects and fields are drawn rarely
	missed := generic.Without(s.Edits, Edit.isBuiltIn)
	first, _ := s.startCluster() // checkSetup has reported an error
	var drawn []Snapshot
	draw := catching(new(error), func(t *rapid.T) { // the rules report a Draw that fails
		at := s.Draw(t)
		missed = generic.Without(missed, func(e Edit) bool { return s.reaches(e, at, first) })
		drawn = append(drawn, at)
	})
	for seed := 0; seed < snapshots && len(missed) > 0; seed++ {
		draw.Example(seed)
	}
	if len(missed) == 0 || len(drawn) == 0 {
		return ""
	}
	edits := fmt.Sprintf("the edit %q", missed[0].Command)
	if len(missed) > 1 {
		edits += fmt.Sprintf(" and %d more", len(missed)-1)
	}
	return fmt.Sprintf("the test checks less, because the random clusters miss %s: %s", edits, s.howToReach(missed[0], drawn))
}

// reaches reports whether the edit can happen in a drawn snapshot as it does in Start.
func (s Scope) reaches(e Edit, at, first Snapshot) bool {
	targets := e.targets(at.Server, at.Workload)
	if len(targets) == 0 { // the planner may create the object in a history
		isInNamespace := e.Object.Namespace == "" || e.Object.Namespace == at.Workload.GetNamespace()
		isOfChild := e.Object.Kind != plan.KindOf(at.Workload).Kind && e.Object.Name == at.Workload.GetName()+"-*"
		return isInNamespace && isOfChild
	}
	changesStart := slices.ContainsFunc(e.targets(first.Server, first.Workload), e.changes)
	if !changesStart { // it may wait for a later state, so only a panic counts
		return slices.ContainsFunc(targets, func(current plan.Object) bool { return e.tryOn(current) != current })
	}
	undoesOther := func(other Edit) bool { return other.Object == e.Object && e.changes(other.tryOn(targets[0])) }
	return slices.ContainsFunc(targets, e.changes) || s.Budget.Edits > 1 && slices.ContainsFunc(s.Edits, undoesOther)
}

func (e Edit) changes(obj plan.Object) bool { return !isEquivalent(obj, e.tryOn(obj)) }

func (s Subject) howToReach(e Edit, drawn []Snapshot) string {
	if slices.ContainsFunc(drawn, func(at Snapshot) bool { return len(e.targets(at.Server, at.Workload)) > 0 }) {
		return "it needs a container or a field that only Start has, so add that in Draw"
	}
	// A few drawn workloads have a very long name.
	usual := slices.MinFunc(drawn, func(a, b Snapshot) int { return len(a.Workload.GetName()) - len(b.Workload.GetName()) }).Workload
	own := s.Start[0]
	isInOtherNamespace := own.GetNamespace() != "" && own.GetNamespace() != usual.GetNamespace()
	if own.GetName() != usual.GetName() || isInOtherNamespace {
		return fmt.Sprintf("in Start and Edits, give the workload the name %q, and use the namespace %q",
			usual.GetName(), usual.GetNamespace())
	}
	return fmt.Sprintf("they have no %s %q, so add it in Draw", e.Object.Kind, e.Object.Name)
}
