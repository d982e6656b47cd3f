package apiserver

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/plan"
)

// receive reads an object as it arrives at the server: as its Go type if there is one, with its
// kind, with times in whole seconds, without empty lists and maps, and as a copy.
func receive(sent plan.Object) (plan.Object, error) {
	kind := plan.KindOf(sent)
	if kind.Kind == "" || kind.APIVersion == "" {
		return nil, apierrors.NewBadRequest(fmt.Sprintf("%T: apiVersion and kind are required", sent))
	}
	obj, err := decode(sent, encode(sent))
	if err != nil {
		return nil, apierrors.NewBadRequest(err.Error())
	}
	if secret, ok := obj.(*corev1.Secret); ok {
		encodeStringData(secret)
	}
	obj.GetObjectKind().SetGroupVersionKind(kind.GroupVersionKind())
	obj.SetNamespace(namespaceFor(kind, obj.GetNamespace()))
	return obj, nil
}

// protobuf is the form in which the types of Kubernetes are stored. It takes a fifth of the time of
// JSON.
type protobuf interface {
	Marshal() ([]byte, error)
	Unmarshal([]byte) error
}

// asProtobuf returns a value as protobuf if its Go type is one of Kubernetes. It is not enough that
// the value has the methods: a struct that embeds a type of Kubernetes has them too, and they leave
// out all other fields of that struct.
func asProtobuf(v any) (protobuf, bool) {
	message, hasMethods := v.(protobuf)
	return message, hasMethods && hasBuiltInType(v)
}

// hasBuiltInType reports whether v points to a Go type of k8s.io/api.
func hasBuiltInType(v any) bool {
	t := reflect.TypeOf(v)
	return t.Kind() == reflect.Pointer && strings.HasPrefix(t.Elem().PkgPath(), "k8s.io/api/")
}

func encode(v any) []byte {
	var data []byte
	var err error
	if message, ok := asProtobuf(v); ok {
		data, err = message.Marshal()
	} else {
		data, err = json.Marshal(v)
	}
	if err != nil {
		panic(fmt.Sprintf("apiserver: an object that cannot be written: %s", err))
	}
	return data
}

// decode reads what encode has written.
func decode(like plan.Object, data []byte) (plan.Object, error) {
	if _, ok := like.(*unstructured.Unstructured); ok {
		return plan.Decode(data)
	}
	obj := reflect.New(reflect.TypeOf(like).Elem()).Interface().(plan.Object)
	if message, ok := asProtobuf(obj); ok {
		return obj, message.Unmarshal(data)
	}
	return obj, json.Unmarshal(data, obj)
}

// convert returns an object as the Go type of another one: an object keeps the type with which it
// was created, whoever updates it.
func convert(obj, like plan.Object) (plan.Object, error) {
	if reflect.TypeOf(obj) == reflect.TypeOf(like) {
		return obj, nil
	}
	data, err := json.Marshal(obj)
	if err != nil {
		return nil, apierrors.NewBadRequest(err.Error())
	}
	converted := reflect.New(reflect.TypeOf(like).Elem()).Interface().(plan.Object)
	if err := json.Unmarshal(data, converted); err != nil {
		return nil, apierrors.NewBadRequest(err.Error())
	}
	return converted, nil
}

// equal reports whether two values of one type are stored in the same way.
func equal(a, b any) bool { return bytes.Equal(encode(a), encode(b)) }

// hasSameStatus compares what an update of the status can change.
func hasSameStatus(a, b plan.Object) bool {
	return equal(part(a, "Status", "status"), part(b, "Status", "status")) &&
		maps.Equal(a.GetAnnotations(), b.GetAnnotations())
}

// nextVersion returns a copy in which fields can be replaced. It shares their content with the
// stored object, so the many versions of a pod have one spec.
func nextVersion(obj plan.Object) plan.Object {
	if _, isCustom := obj.(*unstructured.Unstructured); isCustom {
		return generic.DeepCopy(obj)
	}
	next := reflect.New(reflect.TypeOf(obj).Elem())
	next.Elem().Set(reflect.ValueOf(obj).Elem())
	return next.Interface().(plan.Object)
}

// withoutSpec leaves out the largest part of an object, which an update of the status ignores.
func withoutSpec(obj plan.Object) plan.Object {
	if _, isCustom := obj.(*unstructured.Unstructured); isCustom || spec(obj) == nil {
		return obj
	}
	obj = nextVersion(obj)
	reflect.ValueOf(spec(obj)).Elem().SetZero()
	return obj
}

// spec returns a pointer to the spec of an object, or nil if the kind has none.
func spec(obj plan.Object) any { return part(obj, "Spec", "spec") }

func part(obj plan.Object, name, key string) any {
	if u, ok := obj.(*unstructured.Unstructured); ok {
		return u.Object[key]
	}
	if field := reflect.ValueOf(obj).Elem().FieldByName(name); field.IsValid() {
		return field.Addr().Interface()
	}
	return nil
}

// setStatus copies the status of another object of the same type. If from is nil, the status
// becomes empty.
func setStatus(obj, from plan.Object) {
	if u, ok := obj.(*unstructured.Unstructured); ok {
		delete(u.Object, "status")
		if from != nil {
			if status := part(from, "Status", "status"); status != nil {
				u.Object["status"] = status
			}
		}
		return
	}
	status := reflect.ValueOf(obj).Elem().FieldByName("Status")
	switch {
	case !status.IsValid():
	case from == nil:
		status.SetZero()
	default:
		status.Set(reflect.ValueOf(from).Elem().FieldByName("Status"))
	}
}

// setDefaults fills in what the server decides about a new object.
func setDefaults(obj plan.Object) {
	if _, isNode := obj.(*corev1.Node); !isNode {
		setStatus(obj, nil)
	}
	switch obj := obj.(type) {
	case *corev1.Pod:
		obj.Status.Phase, obj.Status.QOSClass = corev1.PodPending, pods.QOSClass(obj)
	case *corev1.PersistentVolumeClaim:
		obj.Status.Phase = corev1.ClaimPending
	case *corev1.PersistentVolume:
		obj.Status.Phase = corev1.VolumePending
	case *corev1.Namespace:
		obj.Spec.Finalizers = []corev1.FinalizerName{corev1.FinalizerKubernetes}
		obj.Status.Phase = corev1.NamespaceActive
	case *batchv1.Job:
		if !generic.Deref(obj.Spec.ManualSelector, false) {
			selectByUID(obj)
		}
	}
}

// countTemplates keeps an annotation of DaemonSets from old times: the number of the template. Pods
// that are labeled with the number are up to date.
func countTemplates(obj, current plan.Object) {
	ds, ok := obj.(*appsv1.DaemonSet)
	if !ok || current.GetAnnotations()[appsv1.DeprecatedTemplateGeneration] == "" {
		return
	}
	number, _ := strconv.ParseInt(current.GetAnnotations()[appsv1.DeprecatedTemplateGeneration], 10, 64)
	if !equal(&ds.Spec.Template, &current.(*appsv1.DaemonSet).Spec.Template) {
		number++
	}
	metav1.SetMetaDataAnnotation(&ds.ObjectMeta, appsv1.DeprecatedTemplateGeneration, strconv.FormatInt(number, 10))
}

// uidPrefix is how the UIDs begin that a Server chooses. The number of the write follows.
const uidPrefix = "00000000-0000-4000-8000-"

// numberOf returns the write in which a Server has chosen a UID. It is 0 for other UIDs.
func numberOf(uid types.UID) int64 {
	number, err := strconv.ParseInt(strings.TrimPrefix(string(uid), uidPrefix), 10, 64)
	if err != nil {
		return 0
	}
	return number
}

// keepCompletions writes down the default of a Job's completions, before an update with a
// parallelism changes that default. A real API server has stored the default at the creation.
func keepCompletions(obj, current plan.Object) {
	job, isJob := obj.(*batchv1.Job)
	if !isJob || job.Spec.Parallelism == nil {
		return
	}
	if old := current.(*batchv1.Job).Spec; old.Completions == nil && old.Parallelism == nil {
		generic.SetDefault(&job.Spec.Completions, 1)
	}
}

// selectByUID makes a Job select exactly the pods that are created for it. A Job that was read from
// another server, or that a dry run has returned, selects by the UID that it had there.
func selectByUID(job *batchv1.Job) {
	uid := string(job.UID)
	labels := map[string]string{"job-name": job.Name, batchv1.JobNameLabel: job.Name}
	maps.Copy(labels, job.Spec.Template.Labels)
	labels["controller-uid"], labels[batchv1.ControllerUidLabel] = uid, uid
	job.Spec.Template.Labels = labels
	selector := metav1.LabelSelector{MatchLabels: map[string]string{}}
	if job.Spec.Selector != nil {
		maps.Copy(selector.MatchLabels, job.Spec.Selector.MatchLabels)
		selector.MatchExpressions = job.Spec.Selector.MatchExpressions
	}
	delete(selector.MatchLabels, "controller-uid") // so named before Kubernetes 1.27
	selector.MatchLabels[batchv1.ControllerUidLabel] = uid
	job.Spec.Selector = &selector
}

func (s *Server) newUID() types.UID {
	return types.UID(fmt.Sprintf(uidPrefix+"%012d", s.writes+2))
}

// isFinished reports whether an object that is being deleted has nothing left to wait for.
func isFinished(obj plan.Object) bool {
	if namespace, ok := obj.(*corev1.Namespace); ok && len(namespace.Spec.Finalizers) > 0 {
		return false
	}
	grace := generic.Deref(obj.GetDeletionGracePeriodSeconds(), 0)
	return obj.GetDeletionTimestamp() != nil && len(obj.GetFinalizers()) == 0 && grace == 0
}

// propagationFinalizers returns the finalizers of an object that is being deleted. They tell the
// garbage collector what to do with its dependents.
func propagationFinalizers(obj plan.Object, policy *metav1.DeletionPropagation) []string {
	const orphan, foreground = metav1.FinalizerOrphanDependents, metav1.FinalizerDeleteDependents
	_, isJob := obj.(*batchv1.Job)
	if policy == nil && (!isJob || slices.Contains(obj.GetFinalizers(), foreground)) {
		return obj.GetFinalizers()
	}
	finalizers := generic.Without(obj.GetFinalizers(), func(f string) bool { return f == orphan || f == foreground })
	switch {
	case policy == nil, *policy == metav1.DeletePropagationOrphan:
		return append(finalizers, orphan)
	case *policy == metav1.DeletePropagationForeground:
		return append(finalizers, foreground)
	}
	return finalizers
}

// gracePeriod is how many seconds a pod has to stop. It is 0 for a pod that does not run, and for
// everything else.
func gracePeriod(obj plan.Object, asked *int64) int64 {
	pod, ok := obj.(*corev1.Pod)
	if !ok || pod.Spec.NodeName == "" || pods.IsFinished(pod) {
		return 0
	}
	seconds := cmp.Or(asked, pod.Spec.TerminationGracePeriodSeconds)
	return max(generic.Deref(seconds, corev1.DefaultTerminationGracePeriodSeconds), 0)
}

// HasNamespaces reports whether the objects of a kind are in namespaces.
func HasNamespaces(kind string) bool { return kinds.HasNamespaces(kind) }

// namespaceFor returns the namespace in which an object is stored.
func namespaceFor(kind metav1.TypeMeta, namespace string) string {
	switch {
	case HasNamespaces(kind.Kind):
		return cmp.Or(namespace, metav1.NamespaceDefault)
	case isBuiltIn(kind):
		return ""
	}
	return namespace // a custom kind with a name such as Node can have either scope
}

// countsGenerations reports whether the server counts the changes of the spec. It does so for every
// kind that has one, but a few old ones.
func countsGenerations(obj plan.Object) bool {
	old := []string{"Node", "Namespace", "Service", "PersistentVolume", "PersistentVolumeClaim"}
	kind := plan.KindOf(obj)
	return spec(obj) != nil && !(isBuiltIn(kind) && slices.Contains(old, kind.Kind))
}
