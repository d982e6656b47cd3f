// Package cluster has what envtest, the fake client and Search share: the kinds that are simulated,
// the controllers that plan/sim lacks, and the answers to what a cluster waits for.
package cluster

import (
	"cmp"
	"encoding/json"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"sync"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	policyv1 "k8s.io/api/policy/v1"
	storagev1 "k8s.io/api/storage/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"

	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// Name is the name of workloadtest for the API server.
const Name = "workloadtest"

// Simulated are the kinds that the simulation runs. Owners come before what they own.
var Simulated = []schema.GroupVersionKind{
	NodeKind,
	corev1.SchemeGroupVersion.WithKind("PersistentVolume"),
	appsv1.SchemeGroupVersion.WithKind("Deployment"),
	appsv1.SchemeGroupVersion.WithKind("StatefulSet"),
	appsv1.SchemeGroupVersion.WithKind("DaemonSet"),
	appsv1.SchemeGroupVersion.WithKind("ReplicaSet"),
	batchv1.SchemeGroupVersion.WithKind("CronJob"),
	batchv1.SchemeGroupVersion.WithKind("Job"),
	appsv1.SchemeGroupVersion.WithKind("ControllerRevision"),
	corev1.SchemeGroupVersion.WithKind("PersistentVolumeClaim"),
	PodKind,
}

var (
	NodeKind   = corev1.SchemeGroupVersion.WithKind("Node")
	ClassKind  = storagev1.SchemeGroupVersion.WithKind("StorageClass")
	PodKind    = corev1.SchemeGroupVersion.WithKind("Pod")
	BudgetKind = policyv1.SchemeGroupVersion.WithKind("PodDisruptionBudget")

	// FromPods are the kinds that tell others about pods.
	FromPods = []schema.GroupVersionKind{
		corev1.SchemeGroupVersion.WithKind("Service"),
		discoveryv1.SchemeGroupVersion.WithKind("EndpointSlice"),
		BudgetKind,
	}
	// Typed are the kinds of which the components see more than the metadata.
	Typed = slices.Concat(Simulated, FromPods,
		[]schema.GroupVersionKind{ClassKind, corev1.SchemeGroupVersion.WithKind("Namespace")})
)

var builtIn = sync.OnceValue(func() *runtime.Scheme {
	scheme := runtime.NewScheme()
	_ = clientgoscheme.AddToScheme(scheme) // it fails only for a kind that is registered already
	return scheme
})

// IsBuiltIn reports whether a kind belongs to Kubernetes.
func IsBuiltIn(kind schema.GroupVersionKind) bool { return builtIn().Recognizes(kind) }

// BuiltInKindOf returns the kind of a Go type of Kubernetes. It is empty for any other type.
func BuiltInKindOf(obj runtime.Object) schema.GroupVersionKind {
	kind, _ := apiutil.GVKForObject(obj, builtIn())
	return kind
}

// CheckGoType returns an error for an Unstructured that the components cannot read. A fake client
// stores an object in that form only if its scheme lacks the Go type.
func CheckGoType(obj plan.Object) error {
	if _, isUnstructured := obj.(runtime.Unstructured); !isUnstructured {
		return nil
	}
	kind := obj.GetObjectKind().GroupVersionKind()
	isOfWorkloads := kind.Group == appsv1.GroupName || kind.Group == batchv1.GroupName
	if isOfWorkloads || !slices.Contains(Typed, kind) { // the planners accept an Unstructured
		return nil
	}
	return fmt.Errorf("the simulated cluster needs the Go type of %s: %s", kind.Kind, adviceOnScheme(kind))
}

// adviceOnScheme names the function that adds a built-in kind to a scheme.
func adviceOnScheme(kind schema.GroupVersionKind) string {
	group, _, _ := strings.Cut(cmp.Or(kind.Group, "core"), ".")
	return fmt.Sprintf("the scheme lacks %s%s.AddToScheme. For all built-in kinds, "+
		"add clientgoscheme.AddToScheme to the scheme of the client", group, kind.Version)
}

// RefOf names an object without its UID.
func RefOf(obj plan.Object) plan.Ref {
	ref := plan.RefTo(obj)
	ref.UID = ""
	return ref
}

// BelongsToWorkload reports whether the controller of an object is a workload.
func BelongsToWorkload(obj plan.Object) bool {
	owner := metav1.GetControllerOfNoCopy(obj)
	return owner != nil && slices.ContainsFunc(workloads.All(), func(kind workloads.Kind) bool {
		return owner.APIVersion == kind.APIVersion && owner.Kind == kind.Name
	})
}

// HasEnded reports whether a pod has succeeded or failed.
func HasEnded(pod *corev1.Pod) bool {
	return pod.Status.Phase == corev1.PodSucceeded || pod.Status.Phase == corev1.PodFailed
}

// StatusOf returns the status of an object. The value is not valid if the kind has no status.
func StatusOf(obj plan.Object) reflect.Value { return FieldOf(obj, "Status") }

// FieldOf returns a field of the struct of an object.
func FieldOf(obj plan.Object, name string) reflect.Value {
	return reflect.ValueOf(obj).Elem().FieldByName(name)
}

// AsJSON returns a value as it is after a trip through JSON.
func AsJSON[T any](value any) (decoded T, err error) {
	data, err := json.Marshal(value)
	if err == nil {
		err = json.Unmarshal(data, &decoded)
	}
	return decoded, err
}
