package plantest

import (
	"errors"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"pgregory.net/rapid"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/plannertest/violation"
	"github.com/kubeplan/kubeplan/plan"
)

// This file has the rules about the actions of one plan.

func (s Subject) checkCompleteActions(t *rapid.T) {
	at := s.draw(t)
	result := s.mustPlan(t, at)
	written := map[plan.Ref]bool{}
	waiting := false
	for _, a := range result.Actions {
		target := a.Target()
		target.UID = ""
		err := checkAction(at, a, result.Wake)
		switch {
		case isWait(a):
			waiting = true
		case waiting:
			err = errors.New("stands behind a Wait: put each Wait last, as plan.Assemble does")
		case written[target]:
			err = errors.New("writes an object for the second time: join both writes, or leave one to the next plan")
		default:
			written[target] = true
		}
		if err != nil {
			t.Fatalf("%q %v\nThe plan is\n%s\nIt is made for %#v", a, err, text(result), at)
		}
	}
	for _, e := range result.Events {
		if e.Type == "" || e.Reason == "" || e.Message == "" {
			t.Fatalf("the event %+v lacks its Type, Reason or Message", e)
		}
	}
}

// checkAction says what a host needs and the action lacks.
func checkAction(at Snapshot, a plan.Action, wake time.Time) error {
	switch a := a.(type) {
	case plan.Create:
		if a.Object.GetName() == "" || a.Object.GetUID() != "" || a.Object.GetResourceVersion() != "" {
			return errors.New("must have a full name, and neither a UID nor a resourceVersion")
		}
	case plan.Update:
		return checkChange(at, a.Before, a.After)
	case plan.UpdateStatus:
		return checkChange(at, a.Before, a.After)
	case plan.Delete:
		if a.Object.UID == "" {
			return errors.New("has no UID: use plan.RefTo")
		}
		current, err := at.Server.Get(a.Object)
		if err == nil && a.ResourceVersion != "" && a.ResourceVersion != current.GetResourceVersion() {
			return errors.New("has another resourceVersion than the object that was observed")
		}
	case plan.Wait:
		if a.For == "" || a.Reason == "" {
			return errors.New("lacks For or Reason")
		}
		if !a.Until.IsZero() && (wake.IsZero() || wake.After(a.Until)) {
			return fmt.Errorf("ends at %s, and %s: keep Result.Wake, and shift it only together with Wait.Until", a.Until, tellWake(wake))
		}
	}
	return nil
}

func checkChange(at Snapshot, before, after plan.Object) error {
	current, err := at.Server.Get(plan.RefTo(before))
	switch {
	case err != nil:
		return errors.New("changes an object that does not exist")
	case !equality.Semantic.DeepEqual(current, before):
		return fmt.Errorf("does not begin with what was observed: %s", differences("Before", before, current))
	case plan.RefTo(before) != plan.RefTo(after):
		return errors.New("makes one object another")
	case equality.Semantic.DeepEqual(before, after):
		return errors.New("changes nothing")
	case after.GetResourceVersion() == before.GetResourceVersion():
		return nil
	}
	withoutFinalizers := generic.DeepCopy(before)
	withoutFinalizers.SetFinalizers(after.GetFinalizers())
	withoutFinalizers.SetResourceVersion("")
	if !equality.Semantic.DeepEqual(withoutFinalizers, after) {
		return errors.New("relies on what was read, and does not send its resourceVersion")
	}
	return nil
}

func (s Subject) checkFormulas(t *rapid.T) { s.checkPlan(t, s.Formulas) }

func (s Subject) checkOrder(t *rapid.T) { s.checkPlan(t, s.Order) }

func (s Subject) checkPlan(t *rapid.T, check planCheck) {
	at := s.Draw(t)
	result := s.mustPlan(t, at)
	if check == nil {
		return
	}
	if err := check(at, result); err != nil {
		violation.Fatal(t, fmt.Errorf("%w\nThe plan is\n%s\nIt is made for %#v", err, text(result), at))
	}
}

// checkSubsets carries out some of the actions, in any order. The bounds hold after each, and the
// API server accepts each.
func (s Subject) checkSubsets(t *rapid.T) {
	before := s.Draw(t)
	result := s.mustPlan(t, before)
	if len(result.Actions) == 0 {
		return
	}
	if s.Step == nil {
		t.Fatal("Subject.Step is nil: set it to a function that checks the bounds of your kind")
	}
	after := before
	for _, a := range rapid.Permutation(result.Actions).Draw(t, "order") {
		if Rarely(t, "left out", 3) {
			continue
		}
		if _, err := after.Server.Send(after.Now, a); err != nil {
			t.Fatalf("%q is refused: %v\nThe plan is\n%s\nIt is made for %#v", a, err, text(result), before)
		}
		after = after.refresh()
		if err := s.Step(before, after); err != nil {
			violation.Fatal(t, fmt.Errorf("%w\nThe plan is\n%s\nIt is made for %#v", blameWrite(a, err), text(result), before))
		}
	}
}

// checkOwnership looks whose the objects are that a plan writes.
func (s Subject) checkOwnership(t *rapid.T) {
	at := s.Draw(t)
	result := s.mustPlan(t, at)
	for _, a := range result.Actions {
		if err := at.permits(a); err != nil {
			t.Fatalf("%q %v\nThe plan is\n%s\nIt is made for %#v", a, err, text(result), at)
		}
	}
}

// permits says why the workload is not allowed to take an action.
func (s Snapshot) permits(a plan.Action) error {
	workload := plan.RefTo(s.Workload)
	if isWait(a) || a.Target() == workload {
		return nil
	}
	deleting := s.Workload.GetDeletionTimestamp() != nil
	if creation, creates := a.(plan.Create); creates {
		isClaim := plan.KindOf(creation.Object).Kind == "PersistentVolumeClaim" // by default claims outlive their StatefulSet
		if deleting || !isClaim && !isControlledBy(creation.Object, s.Workload) {
			return errors.New("creates an object that the workload does not control, or while the workload is being deleted")
		}
		return nil
	}
	obj, err := s.Server.Get(a.Target())
	if err != nil {
		return err
	}
	controller := metav1.GetControllerOf(obj)
	ours := isControlledBy(obj, s.Workload) || controller != nil && s.controlsPod(controller)
	if controller != nil && !ours {
		return fmt.Errorf("writes an object that %s %s controls", controller.Kind, controller.Name)
	}
	update, updates := a.(plan.Update)
	_, binds := a.(plan.Bind)
	switch {
	case binds && controller == nil: // by default the claims of a StatefulSet have no controller
		return nil
	case !updates && !ours:
		return errors.New("deletes or binds an object that the workload does not control")
	case !updates && deleting:
		return errors.New("does the work of the garbage collector")
	case !updates || isControlledBy(update.After, s.Workload) == isControlledBy(obj, s.Workload):
		return nil
	case deleting || obj.GetDeletionTimestamp() != nil:
		return errors.New("adopts or releases, and one of the two is being deleted")
	case !ours && (update.Live == nil || *update.Live != workload):
		return errors.New("adopts without a look whether the workload still exists")
	}
	return nil
}

// controlsPod holds for the controller of a claim that goes with its pod.
func (s Snapshot) controlsPod(controller *metav1.OwnerReference) bool {
	pod, err := s.Server.Get(plan.Ref{Kind: controller.Kind, Namespace: s.Workload.GetNamespace(), Name: controller.Name})
	return err == nil && pod.GetUID() == controller.UID && isControlledBy(pod, s.Workload)
}
