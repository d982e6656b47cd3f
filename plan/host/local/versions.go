package local

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// The store keeps all apiVersions of a kind together, unless their API group has a dot. So a
// manifest with "app/v1" would replace the object of "apps/v1". The garbage collector would then
// find no owner for its pods and claims.

// checkVersion refuses the wrong apiVersions that do harm. stored may be nil.
func (h *Host) checkVersion(obj, stored plan.Object) error {
	ref := plan.RefTo(obj)
	if kinds.IsCustom(ref) {
		return nil
	}
	const unsupported = "apiVersion: %q is not supported: write %q"
	builtIn, _ := kinds.Named(ref.Kind)
	isWrong := !hasRightVersion(ref) && !h.plans(ref)
	changesVersion := stored != nil && plan.KindOf(stored).APIVersion != ref.APIVersion
	if changesVersion && h.plans(plan.RefTo(stored)) {
		return fmt.Errorf(unsupported, ref.APIVersion, plan.KindOf(stored).APIVersion)
	}
	// Each program takes the Go types of these kinds for granted, and each planner that of its own.
	isReadByProgram := ref.Kind == "Pod" || ref.Kind == claimKind || ref.Kind == volumeKind
	if isWrong && (isReadByProgram || changesVersion && kinds.IsWorkload(ref)) {
		return fmt.Errorf(unsupported, ref.APIVersion, builtIn.APIVersion)
	}
	needsItsType := stored == nil && hasRightVersion(ref) && (isReadByProgram || kinds.IsWorkload(ref))
	if kind, _ := kindOfType(obj); needsItsType && kind.Name != ref.Kind {
		return fmt.Errorf("kind: the Go type is %T: correct the kind, or use the Go type of a %s of %s", obj, ref.Kind, ref.APIVersion)
	}
	return nil
}

// plans reports whether the host has a planner for the kind and the apiVersion of an object.
func (h *Host) plans(ref plan.Ref) bool {
	return slices.ContainsFunc(h.kinds, func(kind workloads.Kind) bool {
		return kind.Name == ref.Kind && kind.APIVersion == ref.APIVersion
	})
}

// hasRightVersion reports whether an object is of a built-in kind, in the version that we read.
func hasRightVersion(ref plan.Ref) bool {
	kind, isBuiltIn := kinds.Named(ref.Kind)
	return isBuiltIn && kind.APIVersion == ref.APIVersion
}

// kindOfType returns the built-in kind of an object by its Go type, whatever its fields say.
func kindOfType(obj plan.Object) (kind kinds.Kind, isBuiltIn bool) {
	t := reflect.TypeOf(obj).Elem()
	if !strings.HasPrefix(t.PkgPath(), "k8s.io/api/") || !strings.HasSuffix(t.PkgPath(), "/v1") {
		return kinds.Kind{}, false
	}
	return kinds.Named(t.Name())
}

// withImpliedVersion corrects the apiVersions that do no harm at first: a missing one in an update,
// and one such as "core/v1" for an object that has a Go type of the core group. That object would
// lose its Go type when the store is restored. stored may be nil.
func withImpliedVersion(obj, stored plan.Object) plan.Object {
	ref := plan.RefTo(obj)
	kind, isTyped := kindOfType(obj)
	if !isTyped && stored != nil {
		kind, isTyped = kindOfType(stored)
	}
	isImplied := isTyped && kind.Name == ref.Kind && (ref.APIVersion == "" || kind.APIVersion == "v1")
	if !isImplied || hasRightVersion(ref) || kinds.IsCustom(ref) {
		return obj
	}
	if written, ok := obj.(*unstructured.Unstructured); ok { // its DeepCopy panics for an int
		obj = &unstructured.Unstructured{Object: maps.Clone(written.Object)}
	} else {
		obj = generic.DeepCopy(obj)
	}
	obj.GetObjectKind().SetGroupVersionKind(schema.FromAPIVersionAndKind(kind.APIVersion, kind.Name))
	return obj
}

// correctVersion prepares a stored object with a wrong apiVersion for its corrected manifest. An
// object that may have been in use keeps its UID, and so its pods and claims. Any other object is
// removed, since the store has never checked it. The result is then nil.
func (h *Host) correctVersion(now time.Time, stored plan.Object, apiVersion string) (plan.Object, error) {
	ref := plan.RefTo(stored)
	fields := maps.Clone(objects.Fields(stored))
	fields["apiVersion"] = apiVersion
	// Of the kinds that the planners write, only an object that has had its Go type has a status.
	mayBeInUse := fields["status"] != nil || !kinds.IsWorkload(ref) && indexedKinds[ref.Kind] == ""
	if mayBeInUse && h.Store.Load(&unstructured.Unstructured{Object: fields}) == nil {
		return h.Store.Get(ref)
	}
	stored = generic.DeepCopy(stored)
	stored.SetFinalizers(nil)
	if err := h.Store.Load(stored); err != nil {
		return nil, err
	}
	return h.Store.Delete(now, ref, metav1.DeleteOptions{})
}
