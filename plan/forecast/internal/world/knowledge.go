package world

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/kubeplan/kubeplan/internal/generic"
	"github.com/kubeplan/kubeplan/internal/input/release"
	"github.com/kubeplan/kubeplan/internal/kube/kinds"
	"github.com/kubeplan/kubeplan/internal/objects"
	"github.com/kubeplan/kubeplan/internal/planner/pods"
	"github.com/kubeplan/kubeplan/internal/text"
	"github.com/kubeplan/kubeplan/plan"
	"github.com/kubeplan/kubeplan/plan/workloads"
)

// Need is an object without which a pod does not start, or a key of that object.
type Need struct {
	plan.Ref
	Key string
}

func NeedOf(kind, namespace, name string) Need { return Need{Ref: kinds.Ref(kind, namespace, name)} }

// NeedsOf returns what a pod needs. An object comes before its keys.
func NeedsOf(namespace string, pod *corev1.PodSpec) (needs []Need) {
	add := func(kind, name string, keys ...string) {
		n := NeedOf(kind, namespace, name)
		for _, key := range append([]string{""}, keys...) {
			if n.Key = key; name != "" && !slices.Contains(needs, n) {
				needs = append(needs, n)
			}
		}
	}
	add("ServiceAccount", cmp.Or(pod.ServiceAccountName, pod.DeprecatedServiceAccount))
	add("PriorityClass", pod.PriorityClassName)
	add("RuntimeClass", generic.Deref(pod.RuntimeClassName, ""))
	for _, volume := range pod.Volumes { // the scheduler waits also for a claim that is not mounted
		if claim := volume.PersistentVolumeClaim; claim != nil {
			add("PersistentVolumeClaim", claim.ClaimName)
		}
	}
	for _, volume := range objects.MountedVolumes(pod) {
		for _, source := range pods.VolumeSources(volume) {
			if !source.IsOptional {
				add(source.Kind, source.Name, source.Keys...)
			}
		}
	}
	for _, container := range pods.Containers(pod) {
		for _, source := range pods.EnvSources(container) {
			if !source.IsOptional {
				add(source.Kind, source.Name, source.Keys...)
			}
		}
	}
	return needs
}

// Needs reports whether the pods of a step need an object.
func Needs(step *release.Step, ref plan.Ref) bool {
	if !IsWorkload(step.Ref) {
		return false
	}
	pod := PodOf(step.Manifest)
	return pod != nil && slices.Contains(NeedsOf(step.Ref.Namespace, pod), Need{Ref: ref})
}

// knowledge is what is known about objects that a cluster does not show. All maps are by
// release.Key.
type knowledge struct {
	Added   map[plan.Ref]bool // by the change, and not applied yet
	Deleted map[plan.Ref]bool // by the change
	makers  []maker

	used map[string]sets.Set[Need] // by namespace, when first needed
	keys map[plan.Ref]keyAnswer
}

type keyAnswer struct {
	keys []string
	err  error
}

func newKnowledge() knowledge {
	return knowledge{
		Added: map[plan.Ref]bool{}, Deleted: map[plan.Ref]bool{},
		used: map[string]sets.Set[Need]{}, keys: map[plan.Ref]keyAnswer{},
	}
}

// LookUp reports whether a need may be met. Only a need that is known to be absent is not. If the
// answer is an assumption, doubt says why nothing is known.
func (w *World) LookUp(n Need) (isMet bool, doubt string) {
	obj, key := w.FindCurrent(n.Ref), release.Key(n.Ref)
	switch {
	case n.Key != "":
		return w.lookUpKey(n, obj)
	case obj != nil || w.IsBase || IsInEveryCluster(n.Ref):
		return true, ""
	case !w.Deleted[key] && w.IsUsed(n) && !w.Observed.HasAll(n.Kind):
		return true, ""
	}
	if maker := w.MakerOf(n.Ref); maker != "" {
		return true, maker + " may create it"
	}
	if w.Deleted[key] || w.Added[key] || w.HasAll(n.Kind, n.Namespace) {
		return false, ""
	}
	return true, "the input has no complete list of " + text.Plural(n.Kind) + ", or you may not list them"
}

func (w *World) lookUpKey(n Need, obj plan.Object) (isMet bool, doubt string) {
	_, hasKey := objects.DataOf(obj)[n.Key]
	old := w.FindObserved(n.Ref)
	_, hadKey := objects.DataOf(old)[n.Key]
	switch {
	case hasKey || w.IsBase:
		return true, ""
	case hadKey && obj != nil:
		return false, ""
	case w.IsUsed(n) && old != nil && !w.Observed.Knows(n.Kind):
		return true, "" // the old version is only a manifest, so something else has added the key
	}
	if maker := w.MakerOf(n.Ref); maker != "" {
		return true, maker + " may add the key"
	}
	if len(objects.DataOf(obj)) > 0 {
		return false, ""
	}
	// A chart often has an empty Secret that a controller fills.
	answer, isAsked := w.keys[n.Ref]
	if !isAsked {
		answer.err = errors.New("the input does not contain its keys")
		if w.Options.Keys != nil && (old != nil || obj == nil) {
			answer.keys, answer.err = w.Options.Keys(n.Ref)
		}
		w.keys[n.Ref] = answer
	}
	switch {
	case answer.err == nil:
		return slices.Contains(answer.keys, n.Key), ""
	case w.IsUsed(n):
		return true, ""
	}
	return true, answer.err.Error()
}

func (w *World) IsMet(n Need) bool {
	isMet, _ := w.LookUp(n)
	return isMet
}

// IsInEveryCluster reports whether Kubernetes creates an object by itself.
func IsInEveryCluster(ref plan.Ref) bool {
	return ref.Kind == "ServiceAccount" && ref.Name == "default" || ref.Kind == "ConfigMap" && ref.Name == "kube-root-ca.crt" ||
		ref.Kind == "PriorityClass" && (ref.Name == "system-cluster-critical" || ref.Name == "system-node-critical")
}

// HasAll reports whether the list of a kind in a namespace is complete. A saved file does not say
// which lists it contains. There a list counts as complete if it has an object, and if no working
// pod uses one that it lacks.
func (w *World) HasAll(kind, namespace string) bool {
	if w.Observed.HasAll(kind) {
		return true
	}
	if !w.Observed.Knows(kind) || len(w.Observed.List(kind, namespace)) == 0 {
		return false
	}
	for n := range w.usedIn(namespace) {
		if n.Kind == kind && !IsInEveryCluster(n.Ref) && w.FindObserved(n.Ref) == nil {
			return false
		}
	}
	return true
}

// LacksPods reports whether a namespace may have pods although the input shows none of them: a
// workload counts pods, or the input has neither pods nor workloads.
func (w *World) LacksPods(namespace string) bool {
	if w.Observed.HasAll("Pod") || len(w.Observed.List("Pod", namespace)) > 0 {
		return false
	}
	all := generic.Filter(w.Observed.List("", namespace), objects.IsWorkload)
	return slices.ContainsFunc(all, CountsPods) || len(all) == 0 && !w.Observed.Knows("Pod")
}

func CountsPods(obj plan.Object) bool {
	return objects.WorkloadOf(obj).Current > 0
}

// IsUsed reports whether a pod works that has this need.
func (w *World) IsUsed(n Need) bool { return w.usedIn(n.Namespace).Has(n) }

// usedIn returns the needs of the pods that work, in a namespace or in all. A CronJob has no pod
// between its runs, so its template counts.
func (w *World) usedIn(namespace string) sets.Set[Need] {
	if w.used[namespace] != nil {
		return w.used[namespace]
	}
	used := sets.New[Need]()
	for _, pod := range generic.Filter(objects.List[*corev1.Pod](w.Observed, namespace), Works) {
		used.Insert(NeedsOf(pod.Namespace, &pod.Spec)...)
	}
	for _, cronJob := range objects.List[*batchv1.CronJob](w.Observed, namespace) {
		used.Insert(NeedsOf(cronJob.Namespace, &workloads.Template(cronJob).Spec)...)
	}
	w.used[namespace] = used
	return used
}

func Works(pod *corev1.Pod) bool { return pods.IsReady(pod) || pod.Status.Phase == corev1.PodSucceeded }

// maker is an object of the change that may cause others to be created: a Certificate, an
// ExternalSecret, the resource of a database operator, or a Job that generates a certificate.
type maker struct {
	plan.Ref
	isCustom bool
	content  any // where it may name what it creates
	text     *string
	needs    []Need // a Job cannot create what it needs to start
}

func (w *World) AddMaker(step *release.Step) {
	m := maker{Ref: step.Ref, isCustom: !kinds.IsBuiltIn(step.Ref) && !IsWorkload(step.Ref), text: new(string)}
	switch {
	case m.isCustom:
		m.content = step.Manifest.Object
	case step.Ref.Kind == "Service": // OpenShift creates the serving certificate that an annotation names
		m.content = step.Manifest.GetAnnotations()
	case step.Ref.Kind == "Ingress": // cert-manager creates the Secrets that it names
		m.content = ValueAt(step.Manifest, "spec.tls")
	case step.Ref.Kind == "Job":
		pod := PodOf(step.Manifest)
		if pod == nil {
			return
		}
		var words []string
		for _, c := range pods.Containers(pod) {
			words = slices.Concat(words, c.Command, c.Args)
			for _, variable := range c.Env {
				words = append(words, variable.Value)
			}
		}
		m.content, m.needs = words, NeedsOf(step.Ref.Namespace, pod)
	default:
		return
	}
	w.makers = append(w.makers, m)
}

// MakerOf names an object that may create another one. Operators derive the names of their objects
// from that of the custom resource.
func (w *World) MakerOf(ref plan.Ref) string {
	if ref.Namespace == "" {
		return ""
	}
	for _, m := range w.makers {
		if *m.text == "" {
			data, _ := json.Marshal(m.content) // it was read from JSON
			*m.text = string(data)
		}
		isDerived := m.isCustom && (strings.HasPrefix(ref.Name, m.Name+"-") || strings.HasSuffix(ref.Name, "-"+m.Name) || strings.Contains(ref.Name, "."+m.Name+"."))
		canMake := m.isCustom && !isObserver(m.Kind) ||
			!m.isCustom && (ref.Kind == "Secret" || ref.Kind == "ConfigMap") && !slices.Contains(m.needs, Need{Ref: ref})
		if canMake && (isDerived || HasWord(*m.text, ref.Name)) {
			return m.Ref.String()
		}
	}
	return ""
}

// isObserver reports whether a custom resource only watches or routes. Most charts have one with
// the name of the release, which is also the beginning of all their other names.
func isObserver(kind string) bool {
	return slices.ContainsFunc([]string{"Monitor", "Rule", "Route", "Policy", "Autoscaler", "ScaledObject"}, func(suffix string) bool {
		return strings.HasSuffix(kind, suffix)
	})
}

// HasWord reports whether a text contains a name that is not a part of a longer name.
func HasWord(text, name string) bool {
	isPart := func(b byte) bool { return b == '-' || b == '.' || 'a' <= b && b <= 'z' || '0' <= b && b <= '9' }
	for at := 0; ; at++ {
		found := strings.Index(text[at:], name)
		if found < 0 {
			return false
		}
		at += found
		if end := at + len(name); (at == 0 || !isPart(text[at-1])) && (end == len(text) || !isPart(text[end])) {
			return true
		}
	}
}

// MayMissPods reports whether nodes say how much they have, but not how much is left: all pods that
// were read are of one namespace.
func (w *World) MayMissPods() bool {
	if w.Observed.HasAll("Pod") || !w.HasFiniteNodes() {
		return false
	}
	all := w.Observed.List("Pod", "") // sorted by namespace
	return len(all) == 0 || all[0].GetNamespace() == all[len(all)-1].GetNamespace()
}

// IsNew reports whether an object exists by now, or may, although the API server does not have it.
func (w *World) IsNew(kind, namespace, name string) bool {
	ref := kinds.Ref(kind, namespace, name)
	return w.FindObserved(ref) == nil && (w.FindCurrent(ref) != nil || w.MakerOf(ref) != "")
}

func (n Need) Missing() string {
	if n.Key != "" {
		return fmt.Sprintf("%s has no key %s", n.Ref, n.Key)
	}
	return n.Ref.String() + " does not exist"
}
