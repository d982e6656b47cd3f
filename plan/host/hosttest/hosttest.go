// Package hosttest tests the store of a host, as [testing/fstest] tests a file system. Run all
// three checks: [TestStore], [TestAdmission] and [TestConditionalDelete].
package hosttest

import (
	"context"
	"errors"
	"fmt"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/host"
)

// TestStore checks that a store does the first eight duties that package [host] lists. The error
// names each duty that the store breaks, and what happened. A store that passes only TestStore can
// still lose data, so also run [TestAdmission] and [TestConditionalDelete]:
//
//	if err := errors.Join(
//		hosttest.TestStore(t.Context(), server, view),
//		hosttest.TestAdmission(t.Context(), server),
//		hosttest.TestConditionalDelete(t.Context(), server),
//	); err != nil {
//		t.Fatal(err)
//	}
//
// TestStore writes ReplicaSets and pods whose names begin with "hosttest-" to the namespace
// "default", and leaves some behind. So use an empty store on which no planner runs. The view and
// the garbage collector may lag: TestStore waits up to 10 seconds for each, or until ctx is done.
// If your host collects garbage in its loop, let server do that after each Send.
//
// None of the three checks covers the following, so write your own tests:
//
//   - [plan.Bind], and the field Live of a [plan.Update]
//   - that a write changes only what differs between Before and After
//   - grace periods, the deletion of a finished pod, and the propagations Orphan and Foreground
//   - generateName, a missing namespace or kind, and a namespace that is being deleted
//   - the status of a new Node, who may write a status, and how a manifest becomes a patch
//   - all writes that do not go through Send
//   - several actions in one Send, concurrent writes, and what survives a crash
func TestStore(ctx context.Context, server host.Server, view host.View) error {
	var errs []error
	for i, duty := range duties {
		s := store{ctx, server, view, fmt.Sprintf("hosttest-%d", i+1)}
		if err := duty.check(s); err != nil {
			errs = append(errs, fmt.Errorf("duty %d, %s: %w", i+1, duty.name, err))
		}
	}
	return errors.Join(errs...)
}

// TestAdmission checks the ninth duty that package [host] lists: the store admits the writes of
// users as an API server does. The error has a line for each write that the store handles wrongly.
// The example has functions that follow all these rules. [TestStore] says what is not checked.
//
// TestAdmission sends the writes of users as [plan.Create] and [plan.Update]. If your users write in
// another way, let server take that way. A refusal must be the error Invalid, BadRequest or
// Forbidden. Of the many rules for a valid object, only four are tried.
//
// It writes the six kinds of workload, pods, a claim and a ControllerRevision to the namespace
// "default", and leaves them behind. Their names begin with "hosttest-". So use a store on which no
// planner runs, and use it only once. The other two checks may share that store.
func TestAdmission(ctx context.Context, server host.Server) error {
	var errs []error
	for i, rule := range admissionRules {
		for j, check := range rule.checks {
			s := store{ctx: ctx, server: server, name: fmt.Sprintf("hosttest-9-%d-%d", i+1, j+1)}
			if err := check(s); err != nil {
				errs = append(errs, fmt.Errorf("duty 9, %s: %w", rule.name, err))
			}
		}
	}
	return errors.Join(errs...)
}

// TestConditionalDelete checks that a store honors the ResourceVersion of a [plan.Delete]. A store
// that ignores the field works with all planners. But with the policies Keep and Hold, it may
// delete a pod that has got its label after the plan was made.
//
// TestConditionalDelete writes pods whose names begin with "hosttest-" to the namespace "default".
func TestConditionalDelete(ctx context.Context, server host.Server) error {
	s := store{ctx: ctx, server: server, name: "hosttest-conditional"}
	if err := checkConditionalDelete(s, s.pod("")); err != nil {
		return fmt.Errorf("a pod without a node: %w", err)
	}
	if err := checkConditionalDelete(s, s.boundPod()); err != nil { // a store may delete it in another way
		return fmt.Errorf("a pod with a node: %w", err)
	}
	return nil
}

// store is the store under test. name is the name of the objects of one duty.
type store struct {
	ctx    context.Context
	server host.Server
	view   host.View
	name   string
}

// send carries out one action. It returns the error of the store as it is.
func (s store) send(action plan.Action) error {
	answers := s.server.Send(s.ctx, []plan.Action{action})
	if len(answers) != 1 {
		return fmt.Errorf("%d answers to one action", len(answers))
	}
	return answers[0].Err
}

// write carries out an action that has to succeed, and reads its object again.
func write[T plan.Object](s store, action plan.Action) (stored T, err error) {
	if err := s.send(action); err != nil {
		return stored, fmt.Errorf("%q fails: %w", action, err)
	}
	obj, err := s.server.Get(s.ctx, action.Target())
	if err != nil {
		return stored, fmt.Errorf("after %q, the object cannot be read: %w", action, err)
	}
	stored, isTyped := obj.(T)
	if !isTyped {
		return stored, fmt.Errorf("after %q, Get returns a %T, and planners need a %T", action, obj, stored)
	}
	return generic.DeepCopy(stored), nil
}

func create[T plan.Object](s store, obj T) (T, error) { return write[T](s, plan.Create{Object: obj}) }

// isGone returns an error unless the store answers NotFound for the object.
func (s store) isGone(obj plan.Object) error {
	_, err := s.server.Get(s.ctx, plan.RefTo(obj))
	switch {
	case err == nil:
		return fmt.Errorf("%s still exists", plan.RefTo(obj))
	case !apierrors.IsNotFound(err):
		return fmt.Errorf("the error for the missing %s is not NotFound: %w", plan.RefTo(obj), err)
	}
	return nil
}

// isDeleted reports whether an object is gone or is being deleted.
func (s store) isDeleted(ref plan.Ref) (bool, error) {
	obj, err := s.server.Get(s.ctx, ref)
	switch {
	case apierrors.IsNotFound(err):
		return true, nil
	case err != nil:
		return false, fmt.Errorf("%s cannot be read: %w", ref, err)
	}
	return obj.GetDeletionTimestamp() != nil, nil
}

// eventually repeats a check until it passes, and returns its last error.
func (s store) eventually(check func() error) error {
	ctx, cancel := context.WithTimeout(s.ctx, 10*time.Second)
	defer cancel()
	for {
		err := check()
		if err == nil {
			return nil
		}
		select {
		case <-ctx.Done():
			return err
		case <-time.After(10 * time.Millisecond):
		}
	}
}

// scale is an Update of the spec, and count is an UpdateStatus.
func scale(rs *appsv1.ReplicaSet, replicas int32) plan.Update {
	after := rs.DeepCopy()
	after.Spec.Replicas = &replicas
	return plan.Update{Before: rs, After: after}
}

func count(rs *appsv1.ReplicaSet, replicas int32) plan.UpdateStatus {
	after := rs.DeepCopy()
	after.Status.Replicas = replicas
	return plan.UpdateStatus{Before: rs, After: after}
}
