package controllers

import (
	"context"
	"errors"
	"fmt"
	"sync"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/controllers/internal/apicalls"
	"github.com/kubeplan/kubeplan/plan/controllers/internal/children"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// suspects are children that the cache may hide, by the name of their controller. A selector of the
// cache may leave a child out, and a transform may remove what the planner recognizes it by. The
// planner would then replace the child, and its replacement, without end. No setting of the manager
// tells that, so these children are compared with the API server before the next plan:
//
//   - those that the cache lacks at the start,
//   - those that leave the cache without a deletionTimestamp,
//   - one of each batch of new children. Package plan/host notices if the cache lacks one of them.
type suspects struct {
	mu           sync.Mutex
	byController map[types.NamespacedName][]suspect
}

type suspect struct {
	cache *cache
	known plan.Object // the last known version. It may have only metadata
}

func (s *suspects) add(controller types.NamespacedName, found ...suspect) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.byController == nil {
		s.byController = map[types.NamespacedName][]suspect{}
	}
	s.byController[controller] = append(s.byController[controller], found...)
}

func (s *suspects) take(controller types.NamespacedName) []suspect {
	s.mu.Lock()
	defer s.mu.Unlock()
	found := s.byController[controller]
	delete(s.byController, controller)
	return found
}

// suspect notes an object for the next plan of its controller, if that is one of the workloads.
func (r *reconciler) suspect(c *cache, obj plan.Object) {
	ref, owners := metav1.GetControllerOfNoCopy(obj), r.caches.workloads
	if ref == nil || obj.GetDeletionTimestamp() != nil || r.dryRun ||
		schema.FromAPIVersionAndKind(ref.APIVersion, ref.Kind).GroupKind() != owners.kind.GroupKind() {
		return
	}
	controller := types.NamespacedName{Name: ref.Name}
	if owners.isNamespaced {
		controller.Namespace = obj.GetNamespace()
	}
	r.suspects.add(controller, suspect{c, obj})
}

// errCacheBehind says that a check has to be repeated when the cache has caught up.
var errCacheBehind = errors.New("the cache is behind the API server")

// checkSuspects returns an error while the cache hides a child of an object.
func (r *reconciler) checkSuspects(ctx context.Context, obj plan.Object) error {
	name := client.ObjectKeyFromObject(obj)
	found := r.suspects.take(name)
	if len(found) == 0 {
		return nil
	}
	workload, err := r.workload(obj)
	if err != nil {
		r.suspects.add(name, found...)
		return err
	}
	for i, child := range found {
		if err := child.check(ctx, r.live, workload); err != nil {
			r.suspects.add(name, found[i:]...)
			return err
		}
	}
	return nil
}

// check returns an error if the workload counts on the child, and the cache does not show it as the
// API server has it.
func (s suspect) check(ctx context.Context, reader client.Reader, workload plan.Object) error {
	name := client.ObjectKeyFromObject(s.known)
	// The cache is read first. Otherwise it could show a deletion that came after the request.
	isCurrent := apicalls.IsAtLeast(s.cache.version(name.Namespace), s.known.GetResourceVersion())
	cached := s.cache.get(name.Namespace, name.Name)
	if cached != nil && looksAlike(workload, cached, s.known) {
		return nil
	}
	live := apicalls.Copy(s.cache.empty)
	if err := reader.Get(ctx, name, live); apierrors.IsNotFound(err) {
		return nil
	} else if err != nil {
		target := plan.Ref{Kind: s.cache.kind.Kind, Namespace: name.Namespace, Name: name.Name}
		return refusal{verb: "get", target: target, err: err}
	}
	switch {
	case live.GetUID() != s.known.GetUID() || !s.countsFor(workload, live):
		return nil
	case cached == nil && isCurrent:
		return fmt.Errorf("the cache lacks %s %s, which exists: "+
			"let the selectors in the cache options of the manager match all %s of this workload",
			s.cache.kind.Kind, name, s.cache.resource)
	case cached != nil && looksAlike(workload, cached, live):
		return nil
	case cached == nil || cached.GetResourceVersion() != live.GetResourceVersion():
		return errCacheBehind
	}
	return fmt.Errorf("the cache shows %s %s without fields that the planner needs: "+
		"let the transform in the cache options of the manager keep its metadata and its spec",
		s.cache.kind.Kind, name)
}

// countsFor reports whether the planner would miss a child. It replaces some children anyway, such
// as a pod that a user has relabeled. A cache may well hide those.
func (s suspect) countsFor(workload, child plan.Object) bool {
	if child.GetDeletionTimestamp() != nil || !metav1.IsControlledBy(child, workload) {
		return false
	}
	if s.cache.isAdded {
		return true
	}
	_, countsFinished := workload.(*batchv1.Job)
	if pod, isPod := child.(*corev1.Pod); isPod && !countsFinished {
		if pod.Status.Phase == corev1.PodSucceeded || pod.Status.Phase == corev1.PodFailed {
			return false
		}
	}
	return workloads.Selector(workload) == nil || children.Selects(workload, child)
}

// looksAlike compares two versions of a child by the fields that the planners recognize it by.
func looksAlike(workload, a, b plan.Object) bool {
	marks := func(child plan.Object) []any {
		marks := []any{
			child.GetUID(),
			metav1.IsControlledBy(child, workload),
			children.Selects(workload, child),
			child.GetLabels()[appsv1.ControllerRevisionHashLabelKey],
			child.GetLabels()[batchv1.ControllerUidLabel],
			child.GetAnnotations()[batchv1.JobCompletionIndexAnnotation],
		}
		switch child := child.(type) {
		case *appsv1.ReplicaSet:
			return append(marks, child.Annotations, child.Spec.Template)
		case *appsv1.ControllerRevision:
			return append(marks, string(child.Data.Raw))
		case *corev1.Pod:
			if _, isDaemon := workload.(*appsv1.DaemonSet); isDaemon { // the affinity names its node
				return append(marks, child.Spec.Affinity)
			}
		}
		return marks
	}
	return equality.Semantic.DeepEqual(marks(a), marks(b))
}
