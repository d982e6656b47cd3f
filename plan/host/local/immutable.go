package local

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	apivalidation "k8s.io/apimachinery/pkg/api/validation"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/kubeplan/kubeplan/plan"
)

// withAdvice adds how to go on, if the store has refused to change an immutable field of an invalid
// workload. That workload is a stub, or comes from Store.Create or from an earlier version.
func (h *Host) withAdvice(err error, stored plan.Object) error {
	refusal, isRefusal := errors.AsType[*apierrors.StatusError](err)
	if !isRefusal || !apierrors.IsInvalid(err) {
		return err
	}
	immutable := immutableFields(refusal)
	mistakes := append(h.mistakes(stored), h.missingContainers(stored)...)
	if len(immutable) == 0 || len(mistakes) == 0 {
		return err
	}
	refusal.ErrStatus.Message += fmt.Sprintf(". The stored %s has a mistake (%v). %s",
		plan.KindOf(stored).Kind, mistakes.ToAggregate(), h.advice(stored, mistakes, immutable))
	return refusal
}

func immutableFields(refusal *apierrors.StatusError) (paths []string) {
	for _, cause := range refusal.ErrStatus.Details.Causes {
		if strings.Contains(cause.Message, apivalidation.FieldImmutableErrorMsg) {
			paths = append(paths, cause.Field)
		}
	}
	return paths
}

// advice names a deletion only if that ends no process and loses no data.
func (h *Host) advice(stored plan.Object, mistakes field.ErrorList, immutable []string) string {
	kind := plan.KindOf(stored).Kind
	isImmutable := func(mistake *field.Error) bool {
		return slices.ContainsFunc(immutable, func(path string) bool { return strings.HasPrefix(mistake.Field, path) })
	}
	// The fields of a Job depend on each other, so its correction can be in any of them.
	needsReplacement := kind == "Job" || slices.ContainsFunc(mistakes, isImmutable)
	isCutOff := h.missingContainers(stored) != nil // it may have lost its claim templates, too
	switch {
	case (needsReplacement || isCutOff) && !h.ownsPodsOrClaims(stored):
		return "It has no pods and owns no claims, so delete it with Store.Delete and the propagation policy Background. " +
			"When it is gone, apply the manifest again, which starts a new " + kind
	case !needsReplacement:
		return "Correct that mistake, and undo the change of " + strings.Join(immutable, " and ")
	case kind == "StatefulSet":
		return "It has pods or owns claims, so keep it, and apply the manifest under another name. " +
			"That StatefulSet gets new claims, without the old data"
	}
	return "It has pods or owns claims, so keep it. Correct that mistake in a field that may change, " +
		"or apply the manifest under another name, which starts further pods"
}

// ownsPodsOrClaims also looks through the ReplicaSets of a workload.
func (h *Host) ownsPodsOrClaims(workload plan.Object) bool {
	owners := map[types.UID]bool{workload.GetUID(): true}
	isOwned := func(obj plan.Object) bool {
		return slices.ContainsFunc(obj.GetOwnerReferences(), func(owner metav1.OwnerReference) bool { return owners[owner.UID] })
	}
	namespace := workload.GetNamespace()
	for _, replicaSet := range h.Store.List("ReplicaSet", namespace) {
		if isOwned(replicaSet) {
			owners[replicaSet.GetUID()] = true
		}
	}
	return slices.ContainsFunc(h.Store.List("Pod", namespace), isOwned) ||
		slices.ContainsFunc(h.Store.List(claimKind, namespace), isOwned)
}
