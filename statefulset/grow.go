package statefulset

import (
	"fmt"
	"maps"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/planner/owners"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/internal/planner/refusals"
	"github.com/kubeplan/kubeplan/plan"
)

// GrowClaims expands the claims of a StatefulSet to the sizes in its volumeClaimTemplates. The
// templates of a stored StatefulSet cannot change, so pass a copy with the sizes that you want, and
// do not store that copy. The claims may include those of other workloads.
//
// The plan has only Updates of spec.resources.requests.storage, and Waits. A plan without any
// action means that each existing claim in range is large enough. Call GrowClaims again when a
// claim has changed: Kubernetes creates the claims of new ordinals with the size in the stored
// template, so these claims have to be expanded, too. The claims that a scale-down has left behind
// are expanded when their ordinal is used again.
//
//   - A volume never shrinks. A claim is left alone if its volume is large enough already.
//   - A claim grows only if it has the matchLabels of the selector, and no other workload owns it.
//     The name is not enough: two StatefulSets can give their claims the same names. For any other
//     claim that is too small, a Wait of the type [plan.WaitPerson] says what is in the way.
//   - The API server expands only bound claims. Until then, the Wait is [plan.WaitClaimBound].
//   - After the Update, the Wait is [plan.WaitClaimResized] until status.capacity has the size. Some
//     drivers need a restart of the pod for that: see [PodFacts].Restart. If the driver reports
//     that the size is infeasible, the Wait is [plan.WaitPerson].
//   - If you then pass a smaller size, the Update lowers the infeasible request. Kubernetes accepts
//     that since 1.32, but only for a size above status.capacity.
//
// The API server refuses an Update if the StorageClass lacks allowVolumeExpansion, or if the size
// exceeds a ResourceQuota or a LimitRange. No Update relies on another, so send all of them. Send
// the resourceVersion, too, since somebody else may have asked for more in the meantime. After a
// refusal, wait before you send the Updates again: each call returns all of them.
//
// The error lists the fields that are invalid.
func GrowClaims(sts *appsv1.StatefulSet, claims []*corev1.PersistentVolumeClaim) (plan.Result, error) {
	if errs := validateGrowth(sts, claims); len(errs) > 0 {
		return plan.Result{}, errs.ToAggregate()
	}
	if sts.DeletionTimestamp != nil {
		return plan.Result{Actions: []plan.Action{waitForDeletion(sts)}}, nil
	}
	set := newStatefulSet(sts, Policy{})
	return pods.SummarizeWaits(plan.Assemble(growClaims(set, claimsByName(set, claims)))), nil
}

// growClaims returns one action for each claim in range that is smaller than its template.
func growClaims(set statefulSet, claims map[string]*corev1.PersistentVolumeClaim) plan.Result {
	var result plan.Result
	for _, name := range slices.Sorted(maps.Keys(claims)) {
		template, ordinal := parseClaimName(set, name)
		if template == nil || !set.inRange(ordinal) {
			continue
		}
		if size := template.Spec.Resources.Requests.Storage(); sizeOf(claims[name]).Cmp(*size) < 0 {
			result.Actions = append(result.Actions, growClaim(set, claims[name], ordinal, size))
		}
	}
	return result
}

// oneAfterRefusal leaves one expansion in the plan once the API server has refused any. The cause
// is usually a StorageClass or a quota, which refuses all claims alike, and a rolling update makes
// several plans for each pod. The claims take turns, so that a refused claim keeps no other small.
func oneAfterRefusal(growth plan.Result, undone []plan.Undone) plan.Result {
	if !slices.ContainsFunc(undone, func(u plan.Undone) bool { return u.Refusal != nil && isResize(u.Action) }) {
		return growth
	}
	resizes, waits := generic.Filter(growth.Actions, isResize), generic.Without(growth.Actions, isResize)
	places := refusals.ByTarget(undone)
	resizes = refusals.Sorted(resizes, func(a plan.Action) int { return places[a.Target()] })
	return plan.Result{Actions: slices.Concat(resizes[:min(1, len(resizes))], waits)}
}

// sizeOf returns the size of the volume of a claim, or else the size that the claim requests.
func sizeOf(claim *corev1.PersistentVolumeClaim) *resource.Quantity {
	if capacity := claim.Status.Capacity.Storage(); !capacity.IsZero() {
		return capacity
	}
	return requestOf(claim)
}

func requestOf(claim *corev1.PersistentVolumeClaim) *resource.Quantity {
	return claim.Spec.Resources.Requests.Storage()
}

// growClaim returns the next step for a claim that is too small.
func growClaim(set statefulSet, claim *corev1.PersistentVolumeClaim, ordinal int, size *resource.Quantity) plan.Action {
	if claim.DeletionTimestamp != nil {
		return waitFor(plan.WaitClaimGone, claim, "claim %s is being deleted", claim.Name)
	}
	if why := whyForeign(set, claim, ordinal); why != "" {
		return waitFor(plan.WaitPerson, claim, "claim %s does not grow to %s, since %s", claim.Name, size, why)
	}
	if claim.Status.Phase != corev1.ClaimBound {
		return waitFor(plan.WaitClaimBound, claim, "claim %s can grow to %s only when it is bound", claim.Name, size)
	}
	isCorrected := isInfeasible(claim) && requestOf(claim).Cmp(*size) > 0
	if requestOf(claim).Cmp(*size) >= 0 && !isCorrected {
		return waitForResize(claim)
	}
	after := claim.DeepCopy()
	if after.Spec.Resources.Requests == nil {
		after.Spec.Resources.Requests = corev1.ResourceList{}
	}
	after.Spec.Resources.Requests[corev1.ResourceStorage] = size.DeepCopy()
	return plan.Update{Before: claim.DeepCopy(), After: after, Events: plan.Events{
		Done:    plan.Normal("SuccessfulGrow", "Claim %s of StatefulSet %s now requests %s", claim.Name, set.Name, size),
		Refused: plan.Warning("FailedGrow", "Claim %s of StatefulSet %s cannot grow to %s: ", claim.Name, set.Name, size),
	}}
}

// whyForeign says why a claim may belong to another workload, or returns "". The StatefulSet "db-a"
// with the template "data" and the StatefulSet "a" with the template "data-db" both use the name
// "data-db-a-0". The claim has the labels of the StatefulSet that created it.
func whyForeign(set statefulSet, claim *corev1.PersistentVolumeClaim, ordinal int) string {
	operator := metav1.GetControllerOfNoCopy(set) // some operators make their resource the owner of the claims
	for _, r := range claim.OwnerReferences {
		isOurs := owners.RefersTo(r, set) || r.Kind == "Pod" && r.Name == set.podName(ordinal) ||
			operator != nil && owners.ID(r.UID, r.Name) == owners.ID(operator.UID, operator.Name)
		// Older versions of Kubernetes do not mark the StatefulSet as the controller.
		isWorkload := r.Controller != nil && *r.Controller || r.Kind == "StatefulSet"
		if isWorkload && !isOurs {
			return fmt.Sprintf("it belongs to another owner, %s %s", r.Kind, r.Name)
		}
	}
	if wanted := labels.Set(set.Spec.Selector.MatchLabels); !wanted.AsSelectorPreValidated().Matches(labels.Set(claim.Labels)) {
		return fmt.Sprintf("it lacks the labels %s: add them if it belongs to StatefulSet %s", wanted, set.Name)
	}
	return ""
}

// waitForResize returns a Wait that reports the progress of the storage driver in expanding a
// claim.
func waitForResize(claim *corev1.PersistentVolumeClaim) plan.Wait {
	requested := requestOf(claim)
	blocker, detail := plan.WaitClaimResized, ""
	if isInfeasible(claim) {
		blocker, detail = plan.WaitPerson, ", which its driver reports as infeasible"
	}
	for _, c := range claim.Status.Conditions {
		if c.Status == corev1.ConditionTrue && c.Message != "" && slices.Contains(resizeConditions, c.Type) {
			detail += ": " + c.Message
			break
		}
	}
	return waitFor(blocker, claim, "claim %s has %s and requests %s%s", claim.Name, sizeOf(claim), requested, detail)
}

// isInfeasible reports whether the driver has given up on the size that a claim requests.
func isInfeasible(claim *corev1.PersistentVolumeClaim) bool {
	switch claim.Status.AllocatedResourceStatuses[corev1.ResourceStorage] {
	case corev1.PersistentVolumeClaimControllerResizeInfeasible:
		// After a correction, the status is about the former size until the resizer tries again.
		tried := claim.Status.AllocatedResources.Storage()
		return tried.IsZero() || tried.Equal(*requestOf(claim))
	case corev1.PersistentVolumeClaimNodeResizeInfeasible:
		return true
	}
	return false
}

var resizeConditions = []corev1.PersistentVolumeClaimConditionType{
	corev1.PersistentVolumeClaimControllerResizeError,
	corev1.PersistentVolumeClaimNodeResizeError,
	corev1.PersistentVolumeClaimFileSystemResizePending,
}

// isResize reports whether an action changes the size that a claim requests.
func isResize(a plan.Action) bool {
	update, _ := a.(plan.Update)
	before, wasClaim := update.Before.(*corev1.PersistentVolumeClaim)
	after, isClaim := update.After.(*corev1.PersistentVolumeClaim)
	return wasClaim && isClaim && !requestOf(after).Equal(*requestOf(before))
}
