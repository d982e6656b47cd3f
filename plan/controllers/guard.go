package controllers

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// guard stands in for the validation of the API server, which never sees the workload of a custom
// resource. It refuses only what would lose pods or claims, or can never work:
//
//	Kubernetes validates                 here
//	the name, numbers and strategies     the planner does the same
//	the pod and claim templates          checkTemplates
//	that the name stays                  checkReleased
//	that the namespace stays             checkNamespace
//	that the selector stays              checkReleased
//	that the claim templates stay        checkClaimNames. Other changes affect only new claims.
//	that a Job's completionMode stays    checkCompletionMode
//	that serviceName stays               not checked: a change affects only new pods
//	that a Job's template stays          not checked, for the same reason
//	that other immutable fields stay     not checked: the planner follows the new value
//
// Nobody stores the old workload, so the children show what has changed. The guard runs after the
// planner, because a wrapper may complete the workload or hide children.
type guard struct {
	*reconciler
	*guardMemory
	resource plan.Object
	given    plan.Object // the result of Workload
	planned  plan.Object // the workload as the planner saw it, or nil if a wrapper conceals that
	actions  []plan.Action
}

// guardMemory is what the guard remembers of one resource.
type guardMemory struct {
	accepted  plan.Object   // the last result of Workload that passed all checks
	validated []plan.Object // the samples that passed the last dry run

	pending      plan.Object // a result of Workload whose new pod template has to last for a second
	pendingSince time.Time
}

// guardPlan returns an error if the plan for a custom resource must not be carried out.
func (r *reconciler) guardPlan(ctx context.Context, state *state, obj, given plan.Object, actions []plan.Action) error {
	if !r.isCustom() || given.GetDeletionTimestamp() != nil {
		return nil
	}
	g := guard{reconciler: r, guardMemory: &state.guard, resource: obj, given: given, actions: actions}
	if r.planner.IsBuiltIn() {
		g.planned = given
	}
	for _, action := range actions {
		if update, isStatus := r.statusOf(obj, action); isStatus {
			g.planned = update.After
		}
	}
	checks := []func() error{g.checkOwnerReferences}
	if childKinds[r.planner.Name] != "" {
		checks = append(checks,
			g.checkPredecessor,
			g.checkNamespace,
			g.checkReleases,
			g.checkClaimNames,
			g.checkCompletionMode,
			g.checkTTL,
			g.checkFeedback,
			g.checkRepeatable,
			func() error { return g.checkTemplates(ctx) },
		)
	}
	for _, check := range checks {
		if err := check(); err != nil {
			return err
		}
	}
	g.accepted = given
	return nil
}

// childKinds has the kind through which each of the six planners runs its pods.
var childKinds = map[string]string{
	"ReplicaSet":  "Pod",
	"StatefulSet": "Pod",
	"DaemonSet":   "Pod",
	"Job":         "Pod",
	"Deployment":  "ReplicaSet",
	"CronJob":     "Job",
}

// controlled returns the objects of a kind that the resource controls, in all namespaces.
func (g guard) controlled(kind string) []plan.Object {
	return sortedByName(g.caches.named(kind).having(g.resource.GetNamespace(), controlledBy(g.resource.GetUID())))
}

// sortedByName sorts objects, so that each plan names the same one in its error.
func sortedByName(objects []plan.Object) []plan.Object {
	slices.SortFunc(objects, func(a, b plan.Object) int { return strings.Compare(a.GetName(), b.GetName()) })
	return objects
}

// runsPods reports whether a child is a pod that has not ended, or a ReplicaSet that wants pods.
func runsPods(child plan.Object) bool {
	switch child := child.(type) {
	case *corev1.Pod:
		phase := child.Status.Phase
		return child.DeletionTimestamp == nil && phase != corev1.PodSucceeded && phase != corev1.PodFailed
	case *appsv1.ReplicaSet:
		return child.DeletionTimestamp == nil && (child.Spec.Replicas == nil || *child.Spec.Replicas > 0)
	}
	return false
}

// checkOwnerReferences refuses new children that the garbage collector would delete.
func (g guard) checkOwnerReferences() error {
	for _, action := range g.actions {
		create, creates := action.(plan.Create)
		if !creates {
			continue
		}
		for _, ref := range create.Object.GetOwnerReferences() {
			if ref.UID == g.resource.GetUID() && (ref.Name != g.resource.GetName() || ref.Kind != g.kind.Kind) {
				return fmt.Errorf("the plan names the owner %s %s, which does not exist: "+
					"put no owner reference into a template, and let Planner.Plan keep the workload's kind and name",
					ref.Kind, ref.Name)
			}
		}
	}
	return nil
}

// checkNamespace refuses to move the workload of a cluster-scoped resource away from its pods.
func (g guard) checkNamespace() error {
	if g.caches.workloads.isNamespaced {
		return nil
	}
	children := g.controlled(childKinds[g.planner.Name])
	isHere := func(child plan.Object) bool { return child.GetNamespace() == g.given.GetNamespace() }
	if slices.ContainsFunc(children, isHere) {
		return nil
	}
	for _, child := range children {
		if runsPods(child) && selects(g.given, child) {
			return fmt.Errorf("metadata.namespace: the workload has moved to %q, and would abandon %s: "+
				"restore the namespace, or delete the old %ss",
				g.given.GetNamespace(), plan.RefTo(child), childKinds[g.planner.Name])
		}
	}
	return nil
}

func (g guard) checkReleases() error {
	for _, action := range g.actions {
		update, updates := action.(plan.Update)
		if updates && metav1.IsControlledBy(update.Before, g.resource) && !metav1.IsControlledBy(update.After, g.resource) {
			if err := g.checkReleased(update.Before); err != nil {
				return err
			}
		}
	}
	return nil
}

// checkReleased refuses to release a child because the workload has changed. A user may still take
// a pod out of the workload by changing the labels of the pod.
func (g guard) checkReleased(child plan.Object) error {
	_, isStatefulSet := g.given.(*appsv1.StatefulSet)
	hasOrdinal := child.GetLabels()[appsv1.StatefulSetPodNameLabel] == child.GetName()
	switch {
	case !runsPods(child):
		return nil
	case g.competitor() != nil:
		return g.competitionError()
	case isStatefulSet && hasOrdinal && namePrefix(child.GetName()) != g.given.GetName():
		return fmt.Errorf("metadata.name: the workload is now named %q, and would abandon %s and its claims: "+
			"let Workload return the name %q", g.given.GetName(), plan.RefTo(child), namePrefix(child.GetName()))
	case g.hasSelectorChanged(child):
		return fmt.Errorf("spec.selector: the selector has changed, and would abandon %s: "+
			"restore the selector, and put labels that change only into the pod template", plan.RefTo(child))
	}
	return nil
}

// hasSelectorChanged reports whether the selector rejects the labels with which a child was created.
func (g guard) hasSelectorChanged(child plan.Object) bool {
	if workloads.Selector(g.given) == nil || selects(g.given, child) {
		return false
	}
	switch g.given.(type) {
	case *appsv1.Deployment:
		return !selects(g.given, workloads.Template(child))
	case *appsv1.StatefulSet, *appsv1.DaemonSet:
		hash := child.GetLabels()[appsv1.ControllerRevisionHashLabelKey]
		return hash != "" && slices.ContainsFunc(g.controlled("ControllerRevision"), func(revision plan.Object) bool {
			return strings.HasSuffix(revision.GetName(), hash) && !selects(g.given, revision)
		})
	}
	// A ReplicaSet or a Job has no revisions. After a restart, the only sign is that no pod matches.
	if g.accepted != nil {
		return selects(g.accepted, child)
	}
	isSelected := func(pod plan.Object) bool { return selects(g.given, pod) }
	return child.GetGenerateName() != "" && !slices.ContainsFunc(g.controlled("Pod"), isSelected)
}

// checkClaimNames refuses a renamed claim template. Each pod would restart with an empty volume.
func (g guard) checkClaimNames() error {
	set, isStatefulSet := g.planned.(*appsv1.StatefulSet)
	if !isStatefulSet || len(set.Spec.VolumeClaimTemplates) == 0 || wantsNoPods(set) {
		return nil
	}
	var wanted []string
	for _, template := range set.Spec.VolumeClaimTemplates {
		wanted = append(wanted, template.Name)
	}
	for _, pod := range g.controlled("Pod") {
		used := claimTemplatesOf(pod.(*corev1.Pod))
		removed := slices.IndexFunc(used, func(name string) bool { return !slices.Contains(wanted, name) })
		added := slices.IndexFunc(wanted, func(name string) bool { return !slices.Contains(used, name) })
		if removed >= 0 && added >= 0 {
			return fmt.Errorf("spec.volumeClaimTemplates: %q replaces %q, so the pods would restart with empty volumes: "+
				"restore the name, or scale to 0 first", wanted[added], used[removed])
		}
	}
	return nil
}

// claimTemplatesOf returns the names of the claim templates with which a pod was created.
func claimTemplatesOf(pod *corev1.Pod) (names []string) {
	for _, volume := range pod.Spec.Volumes {
		if claim := volume.PersistentVolumeClaim; claim != nil && claim.ClaimName == volume.Name+"-"+pod.Name {
			names = append(names, volume.Name)
		}
	}
	return names
}

func wantsNoPods(workload plan.Object) bool {
	replicas := workloads.Replicas(workload)
	return replicas != nil && *replicas == 0
}

// checkCompletionMode refuses to make a running Job indexed. The planner would delete all its pods.
func (g guard) checkCompletionMode() error {
	job, isJob := g.planned.(*batchv1.Job)
	if !isJob || job.Spec.CompletionMode == nil || *job.Spec.CompletionMode != batchv1.IndexedCompletion {
		return nil
	}
	for _, pod := range g.controlled("Pod") {
		isTracked := slices.Contains(pod.GetFinalizers(), batchv1.JobTrackingFinalizer)
		if runsPods(pod) && isTracked && pod.GetAnnotations()[batchv1.JobCompletionIndexAnnotation] == "" {
			return fmt.Errorf("spec.completionMode: the mode has changed, and %s has no index: restore NonIndexed",
				plan.RefTo(pod))
		}
	}
	return nil
}

// checkTTL refuses a TTL that would delete the pods of other workloads, too.
func (g guard) checkTTL() error {
	job, isJob := g.planned.(*batchv1.Job)
	if isJob && job.Spec.TTLSecondsAfterFinished != nil && len(g.sibling.others()) > 0 {
		return errors.New("spec.ttlSecondsAfterFinished: the TTL would delete this resource, " +
			"and with it the pods of its other workloads: remove the field")
	}
	return nil
}
