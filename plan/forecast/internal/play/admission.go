package play

import (
	"cmp"
	"errors"
	"net/http"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/nodematch"
	"github.com/kubeplan/kubeplan/internal/text"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/forecast/internal/world"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// admission is what the API server has said about the new pods and claims of a workload, and about
// the ReplicaSets and Jobs between them and the workload. It is asked about the first object of
// each version or template. The others are treated alike.
type admission struct {
	answers    map[string]answer
	injected   corev1.ResourceList // what webhooks have added to the requests of earlier pods
	isAnswered bool                // the API server has decided on a pod
}

// answer is what the API server says about an object. Both fields are empty if it was not asked.
type answer struct {
	admitted plan.Object
	refusal  string
}

// review changes or refuses a new object in the simulated cluster.
func (s *scene) review(obj plan.Object) error {
	m, version := s.versionOf(obj)
	if m == nil || m.Desired == nil {
		return nil
	}
	a := &m.admission
	if a.answers == nil {
		a.answers, a.injected = map[string]answer{}, injectedRequests(m.Existing, m.Desired)
	}
	found, isAsked := a.answers[version]
	if !isAsked {
		found = s.request(m, obj)
		a.answers[version] = found
	}
	pod, isPod := obj.(*corev1.Pod)
	first, _ := found.admitted.(*corev1.Pod)
	m.HasNewPods = m.HasNewPods || isPod
	a.isAnswered = a.isAnswered || first != nil || found.refusal != ""
	isOfRefusedKind := isPod != m.behaviors.IsOfClaims // a refusal is either for pods or for claims
	switch {
	case found.refusal != "":
		return forbidden(found.refusal)
	case found.admitted == nil && m.behaviors.Refusal != "" && isOfRefusedKind:
		return forbidden(m.behaviors.Refusal)
	case !isPod:
		return nil
	case first != nil:
		complete(pod, first)
	case len(a.injected) > 0:
		overhead := a.injected.DeepCopy()
		nodematch.Add(overhead, pod.Spec.Overhead)
		pod.Spec.Overhead = overhead
	}
	for _, waiver := range m.waivers {
		waiver.drop(&pod.Spec)
	}
	if s.steers {
		s.steer(pod)
	}
	return nil
}

// versionOf returns the workload of a new object, and names the objects that the API server treats
// alike: those that are made from the same template.
func (s *scene) versionOf(obj plan.Object) (*member, string) {
	switch obj := obj.(type) {
	case *corev1.Pod, *appsv1.ReplicaSet, *batchv1.Job:
		labels := obj.GetLabels()
		hash := cmp.Or(labels[appsv1.DefaultDeploymentUniqueLabelKey], labels[appsv1.ControllerRevisionHashLabelKey])
		return s.memberOf(obj), plan.KindOf(obj).Kind + " " + hash
	case *corev1.PersistentVolumeClaim:
		for _, m := range s.members {
			if template := m.ClaimTemplate(obj); template != "" {
				return m, "PersistentVolumeClaim " + template
			}
		}
	}
	return nil, ""
}

// request asks the API server about an object.
func (s *scene) request(m *member, obj plan.Object) answer {
	// A copy has been through the webhooks already, and some would add their containers again.
	if s.Options.Admit == nil || m.isCopy {
		return answer{}
	}
	obj = generic.DeepCopy(obj)
	owners := slices.Clone(obj.GetOwnerReferences())
	for i := range owners {
		owners[i].BlockOwnerDeletion = nil // a user may need another permission for it
	}
	obj.SetOwnerReferences(owners)
	obj.SetGenerateName(obj.GetName() + "-") // a pod of this name may still exist in the cluster
	obj.SetName("")
	if pod, ok := obj.(*corev1.Pod); ok {
		s.leaveOutNew(&pod.Spec, pod.Namespace)
	}
	admit := s.Options.Admit
	if s.IsNew("Namespace", "", obj.GetNamespace()) {
		admit = func(plan.Object) (plan.Object, string, error) {
			return nil, "", errors.New("the namespace does not exist yet")
		}
	}
	admitted, refusal, err := admit(obj)
	switch {
	case err != nil && isBetween(obj): // a user who may not create it usually may not create pods: one note is enough
		return answer{}
	case err != nil:
		m.assume("whether the API server admits new %s. A dry run was not possible: %s", text.Plural(plan.KindOf(obj).Kind), err)
		return answer{}
	case strings.Contains(refusal, "exceeded quota") && s.Observed.Knows("ResourceQuota"): // a dry run knows only what is used now
		return answer{}
	}
	if refusal != "" && s.Release != nil {
		if lifter := s.Release.Lifter(refusal, obj, nil); lifter != nil {
			if !world.IsSimulated(lifter.Ref) {
				m.assume(LiftedRefusal, "new "+text.Plural(plan.KindOf(obj).Kind), lifter.Ref)
			}
			return answer{}
		}
	}
	return answer{admitted, refusal}
}

// LiftedRefusal is the open question about objects, and about the one that has refused them so far.
const LiftedRefusal = "whether the API server admits %s. It refuses a dry run, but the change modifies the cause, %s"

// isBetween reports whether an object stands between a workload and its pods.
func isBetween(obj plan.Object) bool {
	switch obj.(type) {
	case *appsv1.ReplicaSet, *batchv1.Job:
		return true
	}
	return false
}

// leaveOutNew removes references to objects that the same change creates.
func (s *scene) leaveOutNew(pod *corev1.PodSpec, namespace string) {
	if s.IsNew("ServiceAccount", namespace, pod.ServiceAccountName) {
		pod.ServiceAccountName, pod.DeprecatedServiceAccount = "", ""
	}
	if s.IsNew("PriorityClass", "", pod.PriorityClassName) {
		pod.PriorityClassName = ""
	}
	if pod.RuntimeClassName != nil && s.IsNew("RuntimeClass", "", *pod.RuntimeClassName) {
		pod.RuntimeClassName = nil
	}
}

// complete gives a pod what the API server has added to the first pod of its version: containers
// and tolerations, for example. The pod keeps what only this pod has.
func complete(pod, first *corev1.Pod) {
	own := pod.Spec
	pod.Spec = *first.Spec.DeepCopy()
	pod.Spec.NodeName, pod.Spec.Hostname = own.NodeName, own.Hostname
	pod.Spec.ServiceAccountName = cmp.Or(own.ServiceAccountName, pod.Spec.ServiceAccountName)
	pod.Spec.PriorityClassName = cmp.Or(own.PriorityClassName, pod.Spec.PriorityClassName)
	pod.Spec.RuntimeClassName = cmp.Or(own.RuntimeClassName, pod.Spec.RuntimeClassName)
	if controller := metav1.GetControllerOfNoCopy(pod); controller != nil && controller.Kind == "DaemonSet" {
		pod.Spec.Affinity = own.Affinity // it names the node
	}
	for i, volume := range pod.Spec.Volumes {
		if mine := objects.Volume(&own, volume.Name); mine.Name != "" {
			pod.Spec.Volumes[i] = mine // a claim of its own
		}
	}
}

// injectedRequests returns what the newest pod of a workload requests for containers that are in no
// template: a webhook has added them. Existing are the workload and what it controls.
func injectedRequests(existing []plan.Object, desired plan.Object) corev1.ResourceList {
	newest := objects.Newest(objects.OfType[*corev1.Pod](existing))
	if newest == nil {
		return corev1.ResourceList{}
	}
	var own []corev1.Container
	for _, obj := range slices.Concat(existing, []plan.Object{desired}) {
		if template := workloads.Template(obj); template != nil {
			own = slices.Concat(own, template.Spec.InitContainers, template.Spec.Containers)
		}
	}
	isInjected := func(c corev1.Container) bool {
		return !slices.ContainsFunc(own, func(other corev1.Container) bool { return other.Name == c.Name })
	}
	pod := newest.Spec
	injected := nodematch.Requests(&pod)
	pod.InitContainers = generic.Without(pod.InitContainers, isInjected)
	pod.Containers = generic.Without(pod.Containers, isInjected)
	nodematch.Take(injected, nodematch.Requests(&pod))
	return injected
}

func forbidden(message string) error {
	return &apierrors.StatusError{ErrStatus: metav1.Status{
		Status: metav1.StatusFailure, Code: http.StatusForbidden, Reason: metav1.StatusReasonForbidden, Message: message,
	}}
}
