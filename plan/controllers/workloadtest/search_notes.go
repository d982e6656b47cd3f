package workloadtest

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/controllers/workloadtest/internal/cluster"
	"github.com/kubeplan/kubeplan/plan/controllers/workloadtest/internal/state"
)

// noteLeftOut says which runs the budget has left no time for.
func (s *search) noteLeftOut(left []fault, all int) {
	counts := map[string]int{}
	for _, f := range left {
		counts[f.prefix]++
	}
	var parts []string
	for _, name := range slices.Sorted(maps.Keys(counts)) {
		parts = append(parts, fmt.Sprintf("%d %s", counts[name], name))
	}
	s.note("Search ran out of time, and skipped %d of %d faults: %s. Raise Budget or -timeout, or split the scenario.",
		len(left), all, strings.Join(parts, ", "))
}

// noteWaits says which workloads are not rolled out at the end. A pod that never starts hides bugs.
func (s *search) noteWaits(r *run) {
	s.Notes = append(s.Notes, cluster.Waits(r.world.cluster.state(), r.world.cluster.images, r.world.cluster.Now())...)
}

// noteFieldSelectors says which bounds count more pods than the user has selected.
func (s *search) noteFieldSelectors() {
	for _, b := range s.first.bounds {
		if fields := b.pods.FieldSelector; fields != nil && !fields.Empty() {
			s.note("%s ignores the field selector %s. Select the pods by their labels, or count them in Check.", b, fields)
		}
	}
}

// noteIdleness says where the operator has hardly done anything, so that the search proves little.
func (s *search) noteIdleness() {
	r := s.first
	s.noteWaits(r)
	hasWorked, hasReacted, unattended := false, map[int]bool{}, map[string]bool{}
	for _, a := range r.trace.attempts {
		if a.hasChanged || a.isExternal {
			hasReacted[a.edit] = true
			hasWorked = hasWorked || !a.isBookkeeping()
		}
	}
	for _, c := range r.trace.calls {
		for kind := range c.written {
			ref := plan.Ref{APIVersion: kind.GroupVersion().String(), Kind: kind.Kind}
			isCustom := kind != state.ExternalKind && !cluster.IsBuiltIn(kind)
			if isCustom && !r.operator.Reconciles(ref) && r.trace.reads[kind] {
				unattended[kind.Kind] = true
			}
		}
	}
	if !hasWorked {
		s.note("The operator has written nothing except a status or a finalizer, so the search proves little. " +
			"Does it wait for an object or a controller that the scenario lacks? " +
			"Set Final to check the expected result.")
	}
	if len(unattended) > 0 {
		s.note("No controller of the scenario reconciles the %s objects that the operator writes. "+
			"If the operator waits for these objects, use AddController.",
			strings.Join(slices.Sorted(maps.Keys(unattended)), " and "))
	}
	for i, edit := range r.Edits {
		if !hasReacted[i+1] && !r.isDeletion(i+1) {
			s.note("The operator changes nothing after Edits[%d], which changes %s.", i, r.world.nameInHistory(edit))
		}
	}
	hasExternalFields := func(s state.State) bool { return len(s[len(s)-1].Fields) > 0 }
	if r.External != nil && !slices.ContainsFunc(r.rests, hasExternalFields) {
		s.note("The result of External is always empty as JSON. Are its fields exported?")
	}
}
