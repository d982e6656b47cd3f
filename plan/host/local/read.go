package local

import (
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/input/manifest"
	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/internal/planner/reservations"
	"github.com/kubeplan/kubeplan/internal/text"
	"github.com/kubeplan/kubeplan/plan"
)

// Read returns the manifests in all files that match a pattern of [fs.Glob], for [Host.Apply]. It
// reads all files or none: after an error, it returns no object. A file has YAML or JSON, and may
// have several documents and Lists. The objects have the Go types of [plan.Decode], and the
// namespace "default" if they name none.
//
// The error names the file and the place of each of these mistakes:
//
//   - a misspelled field, a misspelled workload kind, or a wrong apiVersion
//   - a workload with "replicas:" and no value, as some charts render it. That would mean one pod.
//   - an object without a name
//   - a key or an object that appears twice, also in two files
//   - a pattern that matches no file, or a file of zero bytes. A file of only comments is fine.
//
// Read does not check the fields of objects without a Go type, such as custom resources. It also
// cannot see that a file is cut off between two fields, so replace your files atomically.
//
// # The output of kubectl get
//
// Read removes what belongs to the other cluster: UIDs, resourceVersions, owner references and the
// finalizers of Kubernetes. It leaves out the objects that a workload in the files creates again,
// such as its pods, but it keeps claims. A finished Job runs again.
//
// A bound volume stays reserved for the name of its claim. A released volume keeps the UID in its
// claimRef, so no claim gets its data. If that UID is from a local host, Read refuses the volume,
// because [Host.Reclaim] could wipe it.
func Read(fsys fs.FS, patterns ...string) ([]plan.Object, error) {
	inputs, err := manifest.ReadFiles(fsys, patterns...)
	items := manifest.Exact(inputs...)
	read := readObjects{}
	for _, item := range items {
		read[item.Ref] = item.Object
	}
	errs := []error{err}
	for _, item := range items {
		if volume, isVolume := item.Object.(*corev1.PersistentVolume); isVolume && item.Err == nil {
			item.Err = read.prepareVolume(volume)
		}
		errs = append(errs, item.Failure())
	}
	if err := errors.Join(errs...); err != nil {
		return nil, plainError{err}
	}
	all := generic.Without(manifest.Objects(items, ""), read.isCreatedAgain)
	for _, obj := range all {
		forgetCluster(obj)
	}
	return all, nil
}

// plainError keeps the control characters of a file away from a terminal.
type plainError struct{ error }

func (e plainError) Error() string { return text.Plain(e.error.Error()) }
func (e plainError) Unwrap() error { return e.error }

// readObjects has the objects of all files. Its keys have no UID.
type readObjects map[plan.Ref]plan.Object

// isCreatedAgain reports whether a planner replaces an object, because its workload was read, too.
func (r readObjects) isCreatedAgain(obj plan.Object) bool {
	controller, ref := metav1.GetControllerOfNoCopy(obj), plan.RefTo(obj)
	if controller == nil || indexedKinds[ref.Kind] != ref.APIVersion || ref.Kind == claimKind {
		return false
	}
	owner := plan.Ref{APIVersion: controller.APIVersion, Kind: controller.Kind, Namespace: ref.Namespace, Name: controller.Name}
	return kinds.IsWorkload(owner) && r[owner] != nil
}

var reclaimPolicies = []corev1.PersistentVolumeReclaimPolicy{
	corev1.PersistentVolumeReclaimRetain, corev1.PersistentVolumeReclaimDelete, corev1.PersistentVolumeReclaimRecycle,
}

// prepareVolume checks the fields that decide about the data of a volume. It removes the UID of a
// claim that this host is going to create again.
func (r readObjects) prepareVolume(volume *corev1.PersistentVolume) error {
	if policy := volume.Spec.PersistentVolumeReclaimPolicy; policy != "" && !slices.Contains(reclaimPolicies, policy) {
		return field.Invalid(field.NewPath("spec", "persistentVolumeReclaimPolicy"), string(policy), "write Retain or Delete")
	}
	delete(volume.Annotations, reservations.ByController)
	ref := volume.Spec.ClaimRef
	if ref == nil {
		return nil
	}
	if ref.Namespace == "" || ref.Name == "" {
		return errors.New("spec.claimRef: write the namespace and the name of the claim, as in {namespace: default, name: data-db-0}")
	}
	phase := volume.Status.Phase
	isBound := phase == corev1.VolumeBound && !isLocalUID(ref.UID)
	if claim := r[kinds.Ref(claimKind, ref.Namespace, ref.Name)]; claim != nil {
		isReleased := phase == corev1.VolumeReleased || phase == corev1.VolumeFailed
		isBound = claim.GetUID() == ref.UID || claim.GetUID() == "" && !isReleased
	}
	if isBound {
		ref.UID, ref.ResourceVersion = "", ""
	}
	if isLocalUID(ref.UID) {
		return fmt.Errorf("spec.claimRef.uid: the volume has the data of a claim %s/%s that is not in these files: "+
			"add that claim, or remove the uid to give the data to the next claim of that name", ref.Namespace, ref.Name)
	}
	return nil
}

func forgetCluster(obj plan.Object) {
	obj.SetUID("")
	obj.SetResourceVersion("")
	obj.SetManagedFields(nil)
	obj.SetOwnerReferences(nil) // or the object would be garbage at once
	isOfKubernetes := func(finalizer string) bool { return strings.Contains(finalizer, "kubernetes.io/") }
	obj.SetFinalizers(slices.DeleteFunc(obj.GetFinalizers(), isOfKubernetes))
}
