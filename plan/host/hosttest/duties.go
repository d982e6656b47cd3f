package hosttest

import (
	"errors"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/resourceversion"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/plan"
)

// duties have the order and the names of the list in package host.
var duties = []struct {
	name  string
	check func(store) error
}{
	{"unique UIDs", checkUIDs},
	{"creation time", checkCreationTime},
	{"generations", checkGenerations},
	{"resource versions", checkVersions},
	{"unique names", checkNames},
	{"spec and status apart", checkStatus},
	{"deletion in two steps", checkDeletion},
	{"garbage collection", checkGarbage},
}

func checkUIDs(s store) error {
	first, err := create(s, s.pod(""))
	if err != nil {
		return err
	}
	if first.UID == "" {
		return errors.New("a new pod has no metadata.uid")
	}
	deletion := plan.Delete{Object: plan.RefTo(first)}
	if err := s.send(deletion); err != nil {
		return fmt.Errorf("%q fails: %w", deletion, err)
	}
	second, err := create(s, s.pod(""))
	if err != nil {
		return fmt.Errorf("a deleted pod without a node has to go at once, but %w", err)
	}
	other, err := create(s, s.pod("-other"))
	if err != nil {
		return err
	}
	if second.UID == first.UID || second.UID == other.UID {
		return fmt.Errorf("two pods got the UID %q", second.UID)
	}
	_ = s.send(deletion) // both Conflict and NotFound are right
	if s.isGone(second) == nil {
		return errors.New("a repeated Delete has deleted a later pod of the same name: compare the UID")
	}
	return nil
}

func checkCreationTime(s store) error {
	rs, err := create(s, s.replicaSet(""))
	if err != nil {
		return err
	}
	if rs.CreationTimestamp.IsZero() {
		return errors.New("a new ReplicaSet has no metadata.creationTimestamp")
	}
	scaled, err := write[*appsv1.ReplicaSet](s, scale(rs, 1))
	if err == nil && !scaled.CreationTimestamp.Equal(&rs.CreationTimestamp) {
		return errors.New("an Update has changed metadata.creationTimestamp")
	}
	return err
}

func checkGenerations(s store) error {
	rs, err := create(s, s.replicaSet(""))
	if err != nil {
		return err
	}
	if rs.Generation != 1 {
		return fmt.Errorf("a new ReplicaSet has metadata.generation %d, not 1", rs.Generation)
	}
	scaled, err := write[*appsv1.ReplicaSet](s, scale(rs, 1))
	if err != nil {
		return err
	}
	if scaled.Generation <= rs.Generation {
		return errors.New("a change of the spec has not raised metadata.generation")
	}
	counted, err := write[*appsv1.ReplicaSet](s, count(scaled, 1))
	if err == nil && counted.Generation != scaled.Generation {
		return errors.New("an UpdateStatus has changed metadata.generation, so observedGeneration never catches up")
	}
	return err
}

func checkVersions(s store) error {
	// The versions rise across the objects of a kind, since a View has one version for the kind.
	first, err := create(s, s.replicaSet(""))
	if err != nil {
		return err
	}
	scaled, err := write[*appsv1.ReplicaSet](s, scale(first, 1))
	if err != nil {
		return err
	}
	counted, err := write[*appsv1.ReplicaSet](s, count(scaled, 1))
	if err != nil {
		return err
	}
	other, err := create(s, s.replicaSet("-other"))
	if err != nil {
		return err
	}
	versions := []string{first.ResourceVersion, scaled.ResourceVersion, counted.ResourceVersion, other.ResourceVersion}
	for i := 1; i < len(versions); i++ {
		if order, err := resourceversion.CompareResourceVersion(versions[i-1], versions[i]); err != nil || order >= 0 {
			return fmt.Errorf("four writes of ReplicaSets got the versions %q, which are no rising decimal numbers", versions)
		}
	}
	for _, stale := range []plan.Action{scale(first, 2), count(first, 2)} {
		if err := s.send(stale); !apierrors.IsConflict(err) {
			return fmt.Errorf("%q has an old resourceVersion, and its error is %v, not Conflict", stale, err)
		}
	}
	return s.eventually(func() error {
		shown := s.view.Version("ReplicaSet")
		if order, err := resourceversion.CompareResourceVersion(shown, other.ResourceVersion); err != nil || order < 0 {
			return fmt.Errorf("the View stays at the version %q, after a write of the version %s", shown, other.ResourceVersion)
		}
		if s.view.Get(plan.RefTo(other)) == nil {
			return fmt.Errorf("the View has reached the version %s, and lacks %s", shown, plan.RefTo(other))
		}
		return nil
	})
}

func checkNames(s store) error {
	if _, err := create(s, s.pod("")); err != nil {
		return err
	}
	if err := s.send(plan.Create{Object: s.pod("")}); !apierrors.IsAlreadyExists(err) {
		return fmt.Errorf("the error for a second pod of the same name is %v, not AlreadyExists", err)
	}
	return nil
}

func checkStatus(s store) error {
	rs, err := create(s, s.replicaSet(""))
	if err != nil {
		return err
	}
	ofStatus := count(rs, 1)
	ofStatus.After.(*appsv1.ReplicaSet).Spec.Replicas = new(int32(5))
	ofStatus.After.SetAnnotations(map[string]string{"example.com/revision": "2"})
	rs, err = write[*appsv1.ReplicaSet](s, ofStatus)
	switch {
	case err != nil:
		return err
	case generic.Deref(rs.Spec.Replicas, 1) != 0:
		return errors.New("an UpdateStatus has changed the spec")
	case rs.Status.Replicas != 1 || rs.Annotations["example.com/revision"] != "2":
		return errors.New("an UpdateStatus has not written both the status and the annotations")
	}
	ofSpec := scale(rs, 2)
	ofSpec.After.(*appsv1.ReplicaSet).Status.Replicas = 5
	rs, err = write[*appsv1.ReplicaSet](s, ofSpec)
	switch {
	case err != nil:
		return err
	case rs.Status.Replicas != 1:
		return errors.New("an Update has changed the status")
	case generic.Deref(rs.Spec.Replicas, 1) != 2:
		return errors.New("an Update has not written the spec")
	}
	return nil
}

func checkDeletion(s store) error {
	if _, err := deleteInSteps(s, s.boundPod()); err != nil {
		return fmt.Errorf("a pod has a node: %w", err)
	}
	tracked := s.pod("-finalizer")
	tracked.Finalizers = []string{finalizer}
	tracked, err := deleteInSteps(s, tracked)
	if err != nil {
		return fmt.Errorf("a pod has a finalizer: %w", err)
	}
	// This is how a Job lets go of a finished pod: see plan.Update.
	after := tracked.DeepCopy()
	after.Finalizers, after.ResourceVersion = nil, ""
	if err := s.send(plan.Update{Before: tracked, After: after}); err != nil {
		return fmt.Errorf("an Update without a resourceVersion cannot remove a finalizer: %w", err)
	}
	if err := s.eventually(func() error { return s.isGone(tracked) }); err != nil {
		return fmt.Errorf("the last finalizer of a deleted pod is removed, and %w", err)
	}
	return nil
}

// deleteInSteps creates and deletes a pod that has to stay for now.
func deleteInSteps(s store, pod *corev1.Pod) (*corev1.Pod, error) {
	pod, err := create(s, pod)
	if err != nil {
		return nil, err
	}
	pod, err = write[*corev1.Pod](s, plan.Delete{Object: plan.RefTo(pod)})
	if err == nil && pod.DeletionTimestamp == nil {
		return nil, errors.New("a Delete has not set metadata.deletionTimestamp")
	}
	return pod, err
}

func checkGarbage(s store) error {
	owner, lost, err := createFamily(s, "")
	if err != nil {
		return err
	}
	_, kept, err := createFamily(s, "-other")
	if err != nil {
		return err
	}
	deletion := plan.Delete{Object: plan.RefTo(owner), Propagation: metav1.DeletePropagationBackground}
	if err := s.send(deletion); err != nil {
		return fmt.Errorf("%q fails: %w", deletion, err)
	}
	if err := s.eventually(func() error { return s.isGone(lost) }); err != nil {
		return fmt.Errorf("a ReplicaSet is deleted, and its %w", err)
	}
	if s.isGone(kept) == nil {
		return errors.New("a ReplicaSet is deleted, and the pod of another ReplicaSet is gone")
	}
	return nil
}

// createFamily creates a ReplicaSet, and a pod that it owns.
func createFamily(s store, suffix string) (*appsv1.ReplicaSet, *corev1.Pod, error) {
	rs, err := create(s, s.replicaSet(suffix))
	if err != nil {
		return nil, nil, err
	}
	pod := s.pod(suffix)
	pod.OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(rs, appsv1.SchemeGroupVersion.WithKind("ReplicaSet"))}
	pod, err = create(s, pod)
	return rs, pod, err
}

// checkConditionalDelete labels a pod, and deletes it first with the old version and then with the
// new one.
func checkConditionalDelete(s store, pod *corev1.Pod) error {
	seen, err := create(s, pod)
	if err != nil {
		return err
	}
	busy := seen.DeepCopy()
	metav1.SetMetaDataLabel(&busy.ObjectMeta, "state", "busy")
	busy, err = write[*corev1.Pod](s, plan.Update{Before: seen, After: busy})
	if err != nil {
		return err
	}
	ref := plan.RefTo(seen)
	answer := s.send(plan.Delete{Object: ref, ResourceVersion: seen.ResourceVersion})
	isDeleted, err := s.isDeleted(ref)
	switch {
	case err != nil:
		return err
	case isDeleted:
		return errors.New("a Delete with an old ResourceVersion has deleted the pod: compare the version")
	case !apierrors.IsConflict(answer):
		return fmt.Errorf("the error for a Delete with an old ResourceVersion is %v, not Conflict", answer)
	}
	if err := s.send(plan.Delete{Object: ref, ResourceVersion: busy.ResourceVersion}); err != nil {
		return fmt.Errorf("a Delete with the current ResourceVersion fails: %w", err)
	}
	if isDeleted, err = s.isDeleted(ref); err == nil && !isDeleted {
		return errors.New("a Delete with the current ResourceVersion has not deleted the pod")
	}
	return err
}
