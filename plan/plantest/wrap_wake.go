package plantest

import (
	"errors"
	"slices"

	"k8s.io/apimachinery/pkg/labels"
	"pgregory.net/rapid"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/host"
)

// checkWakeAfterOwnEdits gives a drawn workload the user's edits of Start[0], even if that has
// another name. A correct wrapper may then miss its ConfigMap or its container. So an error, a
// panic and plans without an end are no failure here. Only work without a wake-up is one.
func (s Subject) checkWakeAfterOwnEdits(t *rapid.T) {
	if s.wrapped == nil {
		return
	}
	start, edits := s.ownEdits()
	if len(edits) == 0 {
		return
	}
	at := s.Draw(t)
	edits = generic.Filter(edits, func(Edit) bool { return rapid.Bool().Draw(t, "edit") })
	if catchPanic(func() error { return s.editAndRest(&at, start, edits) }) != nil {
		return
	}
	atRest := s.tryPlan(at)
	if atRest.err != nil || !atRest.Empty() {
		return
	}
	early := at
	for _, early.Now = range drawQuiet(t, at.Now, atRest.Wake) {
		if got := s.tryPlan(early); got.err == nil && !got.Empty() {
			t.Fatalf(missedWork, tellWake(atRest.Wake), s.tellTime(early), text(got.Result), at)
		}
	}
}

// ownEdits returns the stored workload of Start, and the edits that the user has written for it.
func (s Subject) ownEdits() (start plan.Object, edits []Edit) {
	first, err := Scope{Subject: Subject{Start: s.Start}}.startCluster()
	if err != nil {
		return nil, nil // the histories report that
	}
	return first.Workload, generic.Filter(s.Edits, func(e Edit) bool {
		return slices.Contains(e.targets(first.Server, first.Workload), first.Workload) && !e.isBuiltIn()
	})
}

// editAndRest edits the workload, and carries out plans until one is empty.
func (s Subject) editAndRest(at *Snapshot, start plan.Object, edits []Edit) error {
	for _, edit := range edits {
		// An edit may fail the test for a workload that it does not name. So it changes Start[0], and
		// the drawn workload gets the difference.
		edited := edit.tryOn(start)
		drawn := generic.DeepCopy(patched(at.Workload, start, edited))
		// The difference lacks a switch that is already on in Start.
		drawn.SetLabels(labels.Merge(drawn.GetLabels(), edited.GetLabels()))
		drawn.SetAnnotations(labels.Merge(drawn.GetAnnotations(), edited.GetAnnotations()))
		*at = s.afterEdit(*at, at.Workload, drawn)
	}
	*at = s.afterItsObjects(*at)
	var w host.Workload
	for range s.Rounds {
		turn := &turn{view: view{server: at.Server}, plan: guarded(s.Kind(at.Policy)), workload: plan.RefTo(at.Workload), now: *at}
		turn.run(&w)
		*at = turn.now
		at.Undone, at.Memory = w.Undone, w.Memory
		if err := turn.problem(); err != nil || turn.requests == 0 {
			return err
		}
	}
	return errors.New("the plans do not end")
}

func (s Subject) tryPlan(at Snapshot) outcome {
	kind := s.Kind(at.Policy)
	kind.Plan = guarded(kind)
	return outcomeOf(kind, at.Workload, at.observed())
}
